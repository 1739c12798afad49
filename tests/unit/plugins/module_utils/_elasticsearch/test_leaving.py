# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who may leave an Elasticsearch cluster, what may become of its version, and which connections are old."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import clients, leaving, versions

ALL = ("data", "ingest", "master")


def members(roles: dict[str, tuple[str, ...]], voters: str) -> leaving.Members:
    """What is read of members whose identities are their names in capitals."""
    nodes = {"nodes": {name.upper(): {"name": name, "roles": list(does)} for name, does in roles.items()}}
    state = {"metadata": {"cluster_coordination": {"last_committed_config": list(voters)}}}
    return leaving.read_members(nodes, state)


@pytest.mark.parametrize(
    ("roles", "obstacle"),
    [
        pytest.param({"a": ALL, "b": ALL, "c": ALL}, "", id="all do all"),
        pytest.param({"a": ALL, "b": ("data_hot",)}, "a is the only member that can be master", id="the only master"),
        pytest.param(
            {"a": ALL, "b": ("master",)}, "a is the only member that can hold data", id="the only one with data"
        ),
        pytest.param({"a": (), "b": ALL}, "", id="one that passes requests on"),
        pytest.param({"b": ALL, "c": ALL}, "", id="dead"),
        pytest.param({"a": ALL}, "a is the only member that can be master", id="the last one"),
    ],
)
def test_a_member_leaves_when_others_can_do_what_it_does(roles: dict[str, tuple[str, ...]], obstacle: str) -> None:
    assert members(roles, "ABC").obstacle("a") == obstacle


@pytest.mark.parametrize(("voters", "silent"), [("ABC", "C"), ("AB", ""), ("ABCD", "")])
def test_the_vote_of_a_dead_member_is_known_when_it_is_the_only_one(voters: str, silent: str) -> None:
    assert members({"a": ALL, "b": ALL}, voters).silent_voter() == silent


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
        ("8.19.21", "8.19.20", "Elasticsearch has 8.19.21, and never goes back to 8.19.20"),
        ("9.2.0", "10.0.0", "which minor version of Elasticsearch 9 can become 10.0.0 is known to a newer Holdfast"),
    ],
)
def test_steps_that_elastic_forbids(before: str, after: str, reason: str) -> None:
    assert versions.refusal(before, after) == reason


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
def test_an_unsupported_jump_names_the_next_step(before: str, after: str, step: str) -> None:
    assert versions.refusal(before, after).endswith(f'upgrade to {step} first, with elasticsearch_version: "{step}"')


@pytest.mark.parametrize(("target", "found"), [("8.19.21", ["six"]), ("9.2.0", ["seven", "six"])])
def test_indices_that_a_version_can_not_read(target: str, found: list[str]) -> None:
    made = {"six": "6082399", "seven": "7172999", "kept": "7172999", "eight": "8536000"}
    indices = {name: {"settings": {"index.version.created": number}} for name, number in made.items()}
    indices["kept"]["settings"]["index.verified_read_only"] = "true"
    assert versions.unreadable(indices, target) == found


def connection(remote: str, opened: int, **more: Any) -> dict[str, Any]:
    """A connection to the member at 10.0.0.1, as 8.19.21 tells of it."""
    ends = {"local_address": "10.0.0.1:9200", "remote_address": remote}
    return {**ends, "opened_time_millis": opened * 1000, "last_uri": "/orders/_doc/1", "agent": "shop/1", **more}


def test_connections_from_before_programs_were_told() -> None:
    said = [
        connection("10.0.9.1:4001", 10),
        connection("10.0.9.1:4002", 30),
        connection("10.0.9.1:4003", 10, closed_time_millis=15000),
        connection("10.0.9.2:4004", 10),
        connection("10.0.0.1:4005", 10, last_uri="/_nodes/stats"),
        connection("[fd00::1]:4006", 10, agent=None),
        {"id": 7, "opened_time_millis": 10000},
    ]
    found = clients.older(
        {"nodes": {"x": {"name": "a", "http": {"clients": said}}}}, ["10.0.9.1", "10.0.0.1", "fd00::1"], 20
    )
    assert found == ["10.0.9.1:4001 at a (shop/1)", "[fd00::1]:4006 at a (no name)"]
