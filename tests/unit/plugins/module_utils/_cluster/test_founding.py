# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When empty hosts are no reason to begin an empty cluster."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.founding import older, uncopied
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.give_up import withheld
from ansible_collections.holdfast.platform.plugins.module_utils._copies.restic import Copy, Settings

SETTINGS = Settings("etcd", "north-etcd", ["true"], {"a": "sftp:a:", "b": "sftp:b:"}, "/p", "/s", 3600, {"hourly": 24})
COPIES = [Copy("b", "cccccccc33", 5002.0), Copy("b", "aaaaaaaa11", 1000.0)]


@pytest.mark.parametrize(
    ("copies", "names"),
    [
        pytest.param({"a": [], "b": []}, [], id="the first day of a site"),
        pytest.param({"a": [], "b": COPIES}, ["etcd/cccccccc"], id="a store was replaced"),
        pytest.param({"a": [Copy("a", "bbbbbbbb22", 5000.0)], "b": COPIES}, ["etcd/cccccccc"], id="both"),
        pytest.param({"a": "no route to host", "b": []}, ["etcd/a"], id="a store that is silent may have some"),
        pytest.param({"a": "no route", "b": COPIES}, ["etcd/cccccccc", "etcd/a"], id="all is told"),
    ],
)
def test_an_older_cluster(copies: dict[str, list[Copy] | str], names: list[str]) -> None:
    losses = older(SETTINGS, copies)
    assert [loss.name for loss in losses] == names
    assert withheld(losses, names) == []


def test_both_ways_out_are_named() -> None:
    (said,) = withheld(older(SETTINGS, {"a": [], "b": COPIES}), ["etcd/aaaaaaaa"])
    assert "copies of an older etcd, the newest of 1970-01-01T01:23:22Z in b" in said
    assert "holdfast restore etcd" in said
    assert "site_give_up=etcd/cccccccc" in said


@pytest.mark.parametrize(
    ("copies", "given_up", "lacks"),
    [
        pytest.param({"a": [], "b": []}, [], True, id="the first day of a site"),
        pytest.param({"a": [], "b": COPIES}, [], True, id="a new store"),
        pytest.param({"a": "no route", "b": COPIES}, [], True, id="a silent store"),
        pytest.param({"a": COPIES, "b": COPIES}, [], False, id="a member that joins"),
        pytest.param({"a": COPIES, "b": COPIES}, ["etcd/cccccccc"], True, id="in the place of one that was given up"),
        pytest.param({"a": COPIES, "b": COPIES}, ["etcd/aaaaaaaa"], False, id="it has a newer copy already"),
    ],
)
def test_who_needs_a_first_copy(copies: dict[str, list[Copy] | str], given_up: list[str], *, lacks: bool) -> None:
    assert uncopied(SETTINGS, copies, given_up) is lacks
