# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role's templates make of an inventory."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

from tests.roles import shown, site

pytestmark = pytest.mark.ansible


@pytest.mark.parametrize(
    ("names", "lines", "own"),
    [
        (["db1", "db2"], ["db1.example.org db1", "db2.example.org db2"], "db1"),
        (["db1.example.org", "db2.example.com"], ["db1.example.org db1", "db2.example.com db2"], "db1"),
        (["10.0.1.11", "10.0.2.11"], ["10.0.1.11.example.org 10-0-1-11"], "10-0-1-11"),
    ],
)
def test_hosts_know_their_names(tmp_path: Path, names: list[str], lines: list[str], own: str) -> None:
    hosts = {name: {"address": f"10.0.{number}.11", "zone": "a"} for number, name in enumerate(names, 1)}
    inventory = {"all": {"vars": {"site_domain": "example.org"}, "children": {"etcd": {"hosts": hosts}}}}
    known = shown(tmp_path, "base", inventory, {"file": "etc/hosts.j2", "name": "{{ __base_name }}"})
    assert known["name"] == own
    for number, line in enumerate(lines, 1):
        assert f"\n10.0.{number}.11 {line}\n" in known["file"]


@pytest.mark.parametrize(("users", "who"), [({}, "*"), ({"ann": {"keys": []}, "bob": {"keys": []}}, "*,!ann,!bob")])
def test_who_was_an_administrator_is_out(tmp_path: Path, users: dict[str, Any], who: str) -> None:
    """What sshd makes of it, `test_an_administrator_comes_and_goes` of the scenario shows on a host."""
    shows = {"file": "etc/ssh/sshd_config.d/10-holdfast.conf.j2"}
    given = {"base_users": users, "base_deploy_user": "", "__base_host_keys": {"files": []}}
    known = shown(tmp_path, "base", site("etcd"), shows, **given)
    assert known["file"].endswith(f"Match Group holdfast-administrators User {who}\nDenyUsers *\n")


@pytest.mark.parametrize(
    ("given", "who"),
    [
        ({}, []),
        ({"base_ssh_others": "no"}, ["AllowUsers ann bob"]),
        ({"base_ssh_others": False, "ansible_user": "run"}, ["AllowUsers ann bob run"]),
        ({"base_ssh_others": False, "__base_asked": {"stdout": "run"}}, ["AllowUsers ann bob run"]),
    ],
)
def test_only_declared_people_log_in_where_a_site_wants_that(
    tmp_path: Path, given: dict[str, Any], who: list[str]
) -> None:
    shows = {"file": "etc/ssh/sshd_config.d/10-holdfast.conf.j2"}
    people = {"base_users": {"bob": {"keys": []}, "ann": {"keys": []}}, "__base_host_keys": {"files": []}}
    known = shown(tmp_path, "base", site("etcd"), shows, **people, **given)
    assert re.findall(r"^AllowUsers.*$", known["file"].partition("\nMatch")[0], re.M) == who


@pytest.mark.parametrize(
    ("variables", "ports"),
    [
        ({}, []),  # the default of sshd
        ({"site_ports": {"base": {"ssh": 2222}}}, [2222, 22]),
        ({"site_ports": {"base": {"ssh": 2222}}, "ansible_port": 2222}, [2222]),
    ],
)
def test_sshd_and_firewall_follow_a_moved_port(tmp_path: Path, variables: dict[str, Any], ports: list[int]) -> None:
    """The way of the run stays open until it comes through the new port."""
    shows = {"sshd": "etc/ssh/sshd_config.d/10-holdfast.conf.j2", "firewall": "etc/nftables.d/holdfast.nft.j2"}
    given = {"base_deploy_user": "", "__base_host_keys": {"files": []}} | variables
    known = shown(tmp_path, "base", site("etcd"), shows, **given)
    assert re.findall(r"^Port (\d+)$", known["sshd"], re.M) == [str(port) for port in ports]
    assert re.findall(r"192\.0\.2\.0/24 } tcp dport (\d+) accept", known["firewall"]) == [
        str(port) for port in ports or [22]
    ]
