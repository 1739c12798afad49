# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a restore takes from a backup."""

from __future__ import annotations

import json

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kafka import restore

NOTHING = {"topics": [], "users": [], "groups": []}
EMPTY = {"topics": {}, "acls": [], "quotas": {}, "groups": {}}


def acl(user: str) -> list[object]:
    return [f"User:{user}", 3, 3, 2, 3, "orders", "*"]


SAVED = {
    "topics": {"orders": {"id": "1"}, "events": {"id": "2"}},
    "acls": [acl("guest"), acl("shop_a")],
    "quotas": {"guest": {"consumer_byte_rate": 1.0}, "shop_a": {"consumer_byte_rate": 2.0}},
    "groups": {"till": [["orders", 0, 5], ["orders", 1, 6], ["events", 0, 7]]},
    "declared_users": ["shop_a"],
}


def test_an_intact_cluster_needs_nothing() -> None:
    assert restore.missing(SAVED, SAVED, NOTHING) == EMPTY


def test_the_permissions_of_a_user_that_the_inventory_has_dropped_do_not_return() -> None:
    part = restore.missing(SAVED, EMPTY, NOTHING)
    assert (part["acls"], list(part["quotas"])) == ([acl("guest")], ["guest"])


def test_the_inventory_decides_on_its_topics_and_users() -> None:
    part = restore.missing(SAVED, EMPTY, {**NOTHING, "topics": ["orders"], "users": ["guest"]})
    assert part == {**EMPTY, "topics": {"events": {"id": "2"}}}


@pytest.mark.parametrize(
    ("groups", "rows"), [([], [["orders", 1, 6]]), (["till"], [["orders", 0, 5], ["orders", 1, 6]])]
)
def test_offsets_return_only_to_the_same_topic_and_replace_others_only_on_request(groups, rows) -> None:
    live = {**EMPTY, "topics": {"orders": {"id": "1"}, "events": {"id": "new"}}, "groups": {"till": [["orders", 0, 9]]}}
    assert restore.missing(SAVED, live, {**NOTHING, "groups": groups})["groups"] == {"till": rows}


def test_an_unknown_group_is_refused() -> None:
    with pytest.raises(Failed, match=r"kafka_restore_groups \(til\): the backup has no offsets"):
        restore.missing(SAVED, EMPTY, {**NOTHING, "groups": ["til"]})


def test_a_newer_format_is_refused(tmp_path) -> None:
    (tmp_path / "kafka.json").write_text(json.dumps({"format": 2}))
    with pytest.raises(Failed, match="a newer version of Holdfast"):
        restore.load(tmp_path)
