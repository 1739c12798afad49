# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Elasticsearch member removal, upgrade paths, and connections that predate a credential rotation."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import clients, removal, versions

ALL_ROLES = ("data", "ingest", "master")


def members(roles: dict[str, tuple[str, ...]], voters: str) -> removal.Members:
    """Return parsed members whose node IDs are their names in uppercase."""
    nodes = {"nodes": {name.upper(): {"name": name, "roles": list(node_roles)} for name, node_roles in roles.items()}}
    state = {"metadata": {"cluster_coordination": {"last_committed_config": list(voters)}}}
    return removal.parse_members(nodes, state)


@pytest.mark.parametrize(
    ("roles", "obstacle"),
    [
        pytest.param({"a": ALL_ROLES, "b": ALL_ROLES, "c": ALL_ROLES}, "", id="all members have all roles"),
        pytest.param(
            {"a": ALL_ROLES, "b": ("data_hot",)},
            "a is the only member that can be master",
            id="the only master-eligible node",
        ),
        pytest.param(
            {"a": ALL_ROLES, "b": ("master",)}, "a is the only member that can hold data", id="the only data node"
        ),
        pytest.param({"a": (), "b": ALL_ROLES}, "", id="coordinating-only node"),
        pytest.param({"b": ALL_ROLES, "c": ALL_ROLES}, "", id="dead member"),
        pytest.param({"a": ALL_ROLES}, "a is the only member that can be master", id="last member"),
    ],
)
def test_member_may_leave_only_if_others_cover_its_roles(roles: dict[str, tuple[str, ...]], obstacle: str) -> None:
    assert members(roles, "ABC").removal_blocker("a") == obstacle


@pytest.mark.parametrize(("voters", "absent"), [("ABC", "C"), ("AB", ""), ("ABCD", "")])
def test_absent_voter_is_identified_only_if_exactly_one_is_absent(voters: str, absent: str) -> None:
    assert members({"a": ALL_ROLES, "b": ALL_ROLES}, voters).absent_voter() == absent


@pytest.mark.parametrize(
    ("before", "after", "reason"),
    [
        ("8.19.21", "8.19.22", ""),
        ("8.11.0", "8.19.21", ""),
        ("8.19.3", "9.2.0", ""),
        ("7.17.29", "8.0.0", ""),
        ("8.18.2", "9.0.4", ""),
        (
            "8.19.3",
            "9.0.4",
            "Elasticsearch 8.19.3 cannot be upgraded to 9.0.4, which was released before it: upgrade to 9.1 or later",
        ),
        ("8.19.21", "8.19.20", "Elasticsearch 8.19.21 cannot be downgraded to 8.19.20"),
        ("9.2.0", "10.0.0", "a newer Holdfast is needed to determine the upgrade path from Elasticsearch 9 to 10.0.0"),
    ],
)
def test_unsupported_version_changes_are_refused(before: str, after: str, reason: str) -> None:
    assert versions.upgrade_error(before, after) == reason


@pytest.mark.parametrize(
    ("before", "after", "step"),
    [
        ("8.11.0", "9.2.0", "8.19"),
        ("8.18.2", "9.1.0", "8.19"),
        ("8.11.0", "9.0.1", "8.18"),
        ("7.10.2", "9.0.1", "7.17"),
        ("7.17.29", "9.2.0", "8.19"),
        ("7.17.29", "9.0.1", "8.18"),
        ("8.19.3", "10.0.0", "9"),
    ],
)
def test_unsupported_upgrade_names_the_intermediate_version(before: str, after: str, step: str) -> None:
    assert versions.upgrade_error(before, after).endswith(
        f'upgrade to {step} first, with elasticsearch_version: "{step}"'
    )


@pytest.mark.parametrize(("target", "found"), [("8.19.21", ["six"]), ("9.2.0", ["seven", "six"])])
def test_indices_too_old_for_the_target_version_are_listed(target: str, found: list[str]) -> None:
    created_by = {"six": "6082399", "seven": "7172999", "kept": "7172999", "eight": "8536000"}
    indices = {name: {"settings": {"index.version.created": number}} for name, number in created_by.items()}
    indices["kept"]["settings"]["index.verified_read_only"] = "true"
    assert versions.unreadable(indices, target) == found


def connection(remote: str, opened: int, **extra: Any) -> dict[str, Any]:
    """Return a connection to the member at 10.0.0.1, as 8.19.21 reports it."""
    endpoints = {"local_address": "10.0.0.1:9200", "remote_address": remote}
    return {**endpoints, "opened_time_millis": opened * 1000, "last_uri": "/orders/_doc/1", "agent": "shop/1", **extra}


def test_open_client_connections_older_than_the_rotation_are_listed() -> None:
    connections = [
        connection("10.0.9.1:4001", 10),
        connection("10.0.9.1:4002", 30),
        connection("10.0.9.1:4003", 10, closed_time_millis=15000),
        connection("10.0.9.2:4004", 10),
        connection("10.0.0.1:4005", 10, last_uri="/_nodes/stats"),
        connection("[fd00::1]:4006", 10, agent=None),
        {"id": 7, "opened_time_millis": 10000},
    ]
    found = clients.opened_before(
        {"nodes": {"x": {"name": "a", "http": {"clients": connections}}}}, ["10.0.9.1", "10.0.0.1", "fd00::1"], 20
    )
    assert found == ["10.0.9.1:4001 at a (shop/1)", "[fd00::1]:4006 at a (no name)"]


def test_a_connection_is_ignored_only_if_source_and_destination_match() -> None:
    stats = {
        "nodes": {"x": {"name": "a", "http": {"clients": [connection(f"10.0.9.1:{port}", 10) for port in (1, 2)]}}}
    }
    ignore = ["10.0.9.1:1   10.0.0.1:9200", "10.0.9.1:2 10.0.0.2:9200"]
    assert clients.opened_before(stats, ["10.0.9.1"], 20, ignore) == ["10.0.9.1:2 at a (shop/1)"]
