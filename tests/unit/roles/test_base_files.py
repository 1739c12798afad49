# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The templates of the base role, rendered for an inventory."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

from tests.roles import evaluate_in_role, site

pytestmark = pytest.mark.ansible


@pytest.mark.parametrize(
    ("names", "lines", "hostname"),
    [
        (["db1", "db2"], ["db1.example.org db1", "db2.example.org db2"], "db1"),
        (["db1.example.org", "db2.example.com"], ["db1.example.org db1", "db2.example.com db2"], "db1"),
        (["10.0.1.11", "10.0.2.11"], ["10.0.1.11.example.org 10-0-1-11"], "10-0-1-11"),
    ],
)
def test_hostname_and_etc_hosts_are_derived_from_inventory_names(
    tmp_path: Path, names: list[str], lines: list[str], hostname: str
) -> None:
    hosts = {name: {"address": f"10.0.{number}.11", "zone": "a"} for number, name in enumerate(names, 1)}
    inventory = {"all": {"vars": {"site_domain": "example.org"}, "children": {"etcd": {"hosts": hosts}}}}
    rendered = evaluate_in_role(tmp_path, "base", inventory, {"file": "etc/hosts.j2", "name": "{{ __base_name }}"})
    assert rendered["name"] == hostname
    for number, line in enumerate(lines, 1):
        assert f"\n10.0.{number}.11 {line}\n" in rendered["file"]


@pytest.mark.parametrize(
    ("users", "expected"), [({}, "*"), ({"ann": {"keys": []}, "bob": {"keys": []}}, "*,!ann,!bob")]
)
def test_sshd_denies_administrators_who_are_no_longer_declared(
    tmp_path: Path, users: dict[str, Any], expected: str
) -> None:
    """molecule/base/faults/test_base_faults.py tests the effect on a real sshd."""
    templates = {"file": "etc/ssh/sshd_config.d/10-holdfast.conf.j2"}
    role_vars = {"base_users": users, "base_deploy_user": "", "__base_host_keys": {"files": []}}
    rendered = evaluate_in_role(tmp_path, "base", site("etcd"), templates, **role_vars)
    assert rendered["file"].endswith(f"Match Group holdfast-administrators User {expected}\nDenyUsers *\n")


@pytest.mark.parametrize(
    ("role_vars", "expected"),
    [
        ({}, []),
        ({"base_ssh_others": "no"}, ["AllowUsers ann bob"]),
        ({"base_ssh_others": False, "ansible_user": "run"}, ["AllowUsers ann bob run"]),
        ({"base_ssh_others": False, "__base_login_result": {"stdout": "run"}}, ["AllowUsers ann bob run"]),
    ],
)
def test_allow_users_is_set_only_when_base_ssh_others_is_false(
    tmp_path: Path, role_vars: dict[str, Any], expected: list[str]
) -> None:
    templates = {"file": "etc/ssh/sshd_config.d/10-holdfast.conf.j2"}
    user_vars = {"base_users": {"bob": {"keys": []}, "ann": {"keys": []}}, "__base_host_keys": {"files": []}}
    rendered = evaluate_in_role(tmp_path, "base", site("etcd"), templates, **user_vars, **role_vars)
    assert re.findall(r"^AllowUsers.*$", rendered["file"].partition("\nMatch")[0], re.M) == expected


@pytest.mark.parametrize(
    ("variables", "ports"),
    [
        ({}, []),  # the default of sshd
        ({"site_ports": {"base": {"ssh": 2222}}}, [2222, 22]),
        ({"site_ports": {"base": {"ssh": 2222}}, "ansible_port": 2222}, [2222]),
    ],
)
def test_sshd_and_firewall_follow_a_changed_ssh_port(
    tmp_path: Path, variables: dict[str, Any], ports: list[int]
) -> None:
    """The port that Ansible connects to stays open until Ansible uses the new port."""
    templates = {"sshd": "etc/ssh/sshd_config.d/10-holdfast.conf.j2", "firewall": "etc/nftables.d/holdfast.nft.j2"}
    role_vars = {"base_deploy_user": "", "__base_host_keys": {"files": []}} | variables
    rendered = evaluate_in_role(tmp_path, "base", site("etcd"), templates, **role_vars)
    assert re.findall(r"^Port (\d+)$", rendered["sshd"], re.M) == [str(port) for port in ports]
    assert re.findall(r"192\.0\.2\.0/24 } tcp dport (\d+) accept", rendered["firewall"]) == [
        str(port) for port in ports or [22]
    ]
