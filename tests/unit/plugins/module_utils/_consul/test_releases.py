# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The version of a new member, and the upgrades that are refused."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._consul import releases


def cluster(servers: str, agents: str = "") -> list[releases.Member]:
    return [
        releases.Member(f"{kind}{number}", version, kind == "server")
        for kind, versions in (("server", servers), ("agent", agents))
        for number, version in enumerate(versions.split(), 1)
    ]


@pytest.mark.parametrize(
    ("servers", "for_server", "for_agent"),
    [("", "1.22.0", "1.22.0"), ("1.14.11 1.14.11", "1.14.11", "1.14.11"), ("1.14.9 1.14.11", "1.14.11", "1.14.9")],
)
def test_a_new_member_gets_the_version_of_the_servers(servers: str, for_server: str, for_agent: str) -> None:
    members = cluster(servers, "1.13.0")
    assert releases.for_new_member("1.22.0", members, server=True) == for_server
    assert releases.for_new_member("1.22.0", members, server=False) == for_agent


@pytest.mark.parametrize(
    ("servers", "agents", "target", "reason"),
    [
        ("1.14.11", "1.14.11", "1.14.11", ""),
        ("1.14.11 1.16.4", "1.14.11", "1.16.4", ""),
        ("1.14.11", "1.16.4", "1.15.0", ""),
        ("1.21.3", "", "2.0.1", ""),
        ("1.14.11", "", "1.17.0", "to 1.16 first"),
        ("1.20.1", "", "2.0.1", "to 1.22 first"),
        ("1.22.0", "", "3.0.0", "to 2.1 first"),
        (
            "1.14.11 1.16.4",
            "",
            "1.14.11",
            "server2 runs Consul 1.16.4 and the site selects 1.14.11: Consul does not",
        ),
        ("1.16.4", "1.14.11", "1.18.0", "the agents on agent1 would be more than 2"),
        ("", "", "1.18.0", "no Consul server reports"),
    ],
)
def test_unsupported_server_upgrades_are_refused(servers: str, agents: str, target: str, reason: str) -> None:
    refusals = releases.server_refusals(target, cluster(servers, agents))
    assert [reason in refusal for refusal in refusals] == ([True] if reason else [])


def test_agent_upgrade_is_refused_until_all_servers_are_upgraded() -> None:
    assert "server2 runs 1.14.11" in releases.agent_refusals("1.16.4", cluster("1.16.4 1.14.11"))[0]
    assert releases.agent_refusals("1.16.4", cluster("1.16.4 1.16.4", "1.14.11")) == []
