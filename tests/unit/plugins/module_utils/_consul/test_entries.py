# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Configuration entries are sent as they are declared, and compared as Consul returns them."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._consul import entries, model
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


def declared(entry: dict[str, Any]) -> tuple[model.Form, model.Form]:
    """The form that is compared, and the body that is sent."""
    empty = {key: {} for key in ("policies", "roles", "intentions", "queries", "kv", "acl_tokens")}
    wishes = model.declared({**empty, "config_entries": [entry]}, "north")
    key = model.entry_key(entry)
    return wishes.forms[key], wishes.bodies[key]


def test_the_peer_of_a_source_is_kept() -> None:
    source = {"Name": "shop", "Peer": "south", "Action": "allow"}
    form, body = declared({"Kind": "service-intentions", "Name": "billing", "Sources": [{**source, "Precedence": 9}]})
    assert body["Sources"] == [source]
    assert form["Sources"] == [{**source, "Type": "consul"}]


def test_zero_and_false_are_sent() -> None:
    config = {"local_request_timeout_ms": 0, "trace": False}
    form, body = declared({"Kind": "proxy-defaults", "Name": "global", "Config": config, "Expose": {"Checks": False}})
    assert form["Config"] == body["Config"] == config
    assert body["Expose"] == {"Checks": False}
    assert "Expose" not in form


@pytest.mark.parametrize(
    ("written", "read"),
    [("90s", "1m30s"), ("60s", "1m0s"), ("0.25s", "250ms"), ("1500ms", "1.5s"), ("120m", "2h0m0s"), ("0s", None)],
)
def test_timeouts_are_compared_as_go_prints_them(written: str, read: str | None) -> None:
    assert entries.normalized({"ConnectTimeout": written}).get("ConnectTimeout") == read


def test_the_mark_of_an_earlier_release_stays_valid() -> None:
    live = {
        "Kind": "service-resolver",
        "Name": "web",
        "ConnectTimeout": "1m30s",
        "Subsets": {"v1": {"OnlyPassing": True}},
    }
    live["Meta"] = {"holdfast": "north f77dc0c4d044"}
    assert model.intact(model.entry_key(live), entries.normalized(live), "north")


@pytest.mark.parametrize(
    ("more", "message"),
    [
        ({"Namespace": "team"}, r"\[0\].Namespace: namespaces and partitions are not supported"),
        ({"Sources": [{"Name": "a", "Partition": "b"}]}, r"Sources\[0\].Partition: namespaces"),
        ({"Sources": ["a"]}, "Sources: must be a list of mappings"),
        ({"Meta": {"version": 1}}, "Meta: must be a mapping of strings"),
    ],
)
def test_what_would_be_misread_is_refused(more: dict[str, Any], message: str) -> None:
    with pytest.raises(Failed, match=message):
        declared({"Kind": "service-intentions", "Name": "db", **more})
