# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Configuration entries are sent as they are declared, and compared as Consul returns them."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._consul import entries, model
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


def declared(entry: dict[str, Any]) -> tuple[model.Spec, model.Spec]:
    """Return the normalized form used for comparison, and the request body."""
    empty = {key: {} for key in ("policies", "roles", "intentions", "queries", "kv", "acl_tokens")}
    desired = model.parse_desired_state({**empty, "config_entries": [entry]}, "north")
    key = model.entry_key(entry)
    return desired.forms[key], desired.bodies[key]


def test_intention_source_keeps_its_peer() -> None:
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
    ("written", "normalized"),
    [("90s", "1m30s"), ("60s", "1m0s"), ("0.25s", "250ms"), ("1500ms", "1.5s"), ("120m", "2h0m0s"), ("0s", None)],
)
def test_timeouts_are_normalized_to_go_duration_format(written: str, normalized: str | None) -> None:
    assert entries.normalized({"ConnectTimeout": written}).get("ConnectTimeout") == normalized


def test_ownership_marker_from_an_earlier_release_stays_valid() -> None:
    live = {
        "Kind": "service-resolver",
        "Name": "web",
        "ConnectTimeout": "1m30s",
        "Subsets": {"v1": {"OnlyPassing": True}},
    }
    live["Meta"] = {"holdfast": "north f77dc0c4d044"}
    assert model.is_unmodified(model.entry_key(live), entries.normalized(live), "north")


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"Namespace": "team"}, r"\[0\].Namespace: namespaces and partitions are not supported"),
        ({"Sources": [{"Name": "a", "Partition": "b"}]}, r"Sources\[0\].Partition: namespaces"),
        ({"Sources": ["a"]}, "Sources: must be a list of mappings"),
        ({"Meta": {"version": 1}}, "Meta: must be a mapping of strings"),
    ],
)
def test_unsupported_or_malformed_entry_fields_are_rejected(fields: dict[str, Any], message: str) -> None:
    with pytest.raises(Failed, match=message):
        declared({"Kind": "service-intentions", "Name": "db", **fields})
