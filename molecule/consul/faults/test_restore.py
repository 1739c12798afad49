# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore recovers keys, preserves the current credentials, and does not guess between two clusters."""

from __future__ import annotations

import re

import pytest

from molecule.consul.conftest import MEMBERS, WIPE_DATA, Consul, shop_token
from tests.runs import assert_succeeded, confirm_data_loss


def test_a_restore_recovers_keys_and_preserves_current_tokens(consul: Consul) -> None:
    consul.cli("kv put test/restored before")
    deleted = consul.api("acl/token", "PUT", {"Description": "deleted since"})
    narrowed = consul.api("acl/token", "PUT", {"Policies": [{"Name": "shop"}]})
    assert_succeeded(consul.play("backup"))
    keys = len(consul.api("kv/?keys"))
    consul.cli("kv put test/restored after")
    consul.api(f"acl/token/{deleted['AccessorID']}", "DELETE")
    consul.api(f"acl/token/{narrowed['AccessorID']}", "PUT", {"Description": "narrowed"})
    consul.api("acl/policy", "PUT", {"Name": "by-hand", "Rules": 'key_prefix "test/" { policy = "read" }'})
    consul.api("acl/role", "PUT", {"Name": "by-hand", "Policies": [{"Name": "by-hand"}]})
    new = consul.api("acl/token", "PUT", {"Roles": [{"Name": "by-hand"}]})

    result = consul.play("restore")
    output = assert_succeeded(result) + result.stderr
    assert consul.cli("kv get test/restored", token=new["SecretID"]) == "before"
    assert consul.cli("kv get shop/limits/orders", token=shop_token(consul)) == "100"
    assert "Permission denied" in consul.cli("kv get shop/limits/orders", token=narrowed["SecretID"], check=False)
    assert deleted["AccessorID"] in output
    assert deleted["SecretID"] not in output
    assert re.search(rf'\bkeys"?: "?{keys}\b', output), output
    assert consul.lab.run("data-a1", "ls /var/lib/holdfast/backup/consul/restore") == ""


@pytest.mark.full
def test_restore_after_total_data_loss(consul: Consul) -> None:
    consul.cli("kv put test/restored before")
    assert_succeeded(consul.play("backup"))
    for host in MEMBERS:
        consul.lab.run(host, WIPE_DATA)
    refused = consul.play("site")
    assert refused.returncode == 2
    assert "the backup stores have backups of a previous consul cluster" in refused.stdout
    assert_succeeded(consul.play("restore"))
    assert consul.cli("kv get test/restored") == "before"
    assert_succeeded(consul.play("site"))
    assert_succeeded(consul.play("verify"))


@pytest.mark.full
def test_a_new_empty_cluster_backup_is_not_restored_by_default(consul: Consul) -> None:
    consul.cli("kv put test/restored before")
    assert_succeeded(consul.play("backup"))
    for host in MEMBERS:
        consul.lab.run(host, WIPE_DATA)
    assert_succeeded(consul.play("site", *confirm_data_loss(consul.play("site"), "consul")))
    assert_succeeded(consul.play("backup"))
    refused = consul.play("restore")
    assert refused.returncode == 2
    assert "backups of more than one Consul cluster" in refused.stdout
    assert_succeeded(consul.play("restore", "-e", re.findall(r"consul_restore_time=\w+", refused.stdout)[0]))
    assert consul.cli("kv get test/restored") == "before"
