# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Initialization, rekeying and restores with each kind of seal, interrupted between their steps."""

from __future__ import annotations

import base64
import json
import os

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._vault import (
    cluster,
    keys,
    membership,
    model,
    restore,
    snapshot,
    state,
)
from ansible_collections.holdfast.platform.plugins.module_utils._vault.client import LoginRefused
from tests.waiting import eventually

pytestmark = pytest.mark.full


@pytest.fixture(params=["shamir", "transit", "static"])
def seal(request, start, product) -> dict:
    if request.param == "static":
        if product[0] == "vault":
            pytest.skip("only OpenBao has a static seal")
        return {"static": {"current_key_id": "one", "current_key": base64.b64encode(os.urandom(32)).decode()}}
    if request.param == "shamir":
        return {}
    other = start().bootstrap()
    admin = other.admin()
    admin.call("POST", "sys/mounts/transit", {"type": "transit"})
    admin.call("POST", "transit/keys/north", {})
    settings = {"address": admin.url, "token": admin.token, "tls_ca_cert": other.params["ca"]}
    return {"transit": {**settings, "key_name": "north", "mount_path": "transit", "disable_renewal": "true"}}


def test_initialization_survives_a_kill_at_each_step(start, seal) -> None:
    vault = start(**seal)
    lost = vault.initialize()
    vault.pending.write_text("{}")  # killed before the response was written
    shares = vault.initialize()
    assert shares != lost
    assert vault.initialize() == shares  # killed before the controller stored them
    assert cluster.query(vault.access.server("a")).seal == next(iter(seal), "shamir")
    response = vault.pending.read_text()
    for _ in range(2):  # killed after the root token was revoked
        vault.pending.write_text(response)
        keys.finish_initialization(vault.access, vault.params, vault.pending)
    assert not vault.pending.exists()
    assert keys.is_in_use(vault.admin(), shares)
    with pytest.raises(Failed, match="HTTP 403"):
        vault.admin().with_token(json.loads(response)["root_token"]).call("GET", "sys/mounts")
    with pytest.raises(Failed, match="initialized by someone else"):
        vault.initialize()


def test_no_cluster_is_bootstrapped_while_a_member_is_unreachable(start) -> None:
    vault = start(2)
    vault.kill("b")
    with pytest.raises(Failed, match="needs every member, because one may have data: b is unreachable"):
        vault.initialize()
    assert not cluster.query(vault.access.server("a")).initialized


def test_an_interrupted_rekey_leaves_working_shares(start) -> None:
    vault = start().bootstrap()
    first, product = vault.params["unseal_keys"][0], vault.params["product"]
    keys.start_rekey(vault.admin(), product, [first])  # killed before the controller stored the shares
    vault.params["unseal_keys"].insert(0, keys.start_rekey(vault.admin(), product, [first]))  # and just after it
    assert not keys.is_in_use(vault.admin(), vault.params["unseal_keys"][0])
    vault.kill("a")
    vault.start("a")
    membership.unseal(vault.access.server("a"), vault.params["unseal_keys"])
    vault.rekey()
    vault.kill("a")
    vault.start("a")
    with pytest.raises(Failed, match="no set of key shares"):
        membership.unseal(vault.access.server("a"), vault.params["unseal_keys"][1:])
    membership.unseal(vault.access.server("a"), vault.params["unseal_keys"][:1])
    assert keys.is_in_use(vault.admin(), vault.params["unseal_keys"][0])


def test_a_snapshot_from_before_a_rotation_is_restored_to_a_new_cluster(start, seal, tmp_path) -> None:
    old, file = start(**seal).bootstrap(), tmp_path / snapshot.SNAPSHOT
    old.admin().call("POST", "holdfast/test", {"state": "before"})
    restore.save(old.admin(), file)
    assert snapshot.inspect(file)["index"] > 0
    new = start(3, **seal)
    new.params |= {"admin_secrets": ["admin-2"], "recovery_secrets": ["recovery-2", "recovery-1"]}
    new.params["unseal_keys"] = old.params["unseal_keys"]
    new.bootstrap()
    assert restore.load(new.access, new.admin(), file, 90).read("holdfast/test") == {"state": "before"}
    for name in "abc":  # as the role does
        new.kill(name)
        new.start(name)
        membership.unseal_if_needed(new.access.server(name), new.params["unseal_keys"])
    state.Reconciler(new.admin, state.by_key(model.own_objects(new.params))).converge(check=False)
    with pytest.raises(LoginRefused):
        new.admin().log_in(old.access.logins)
    assert not keys.is_in_use(new.admin(), new.params["unseal_keys"][0])
    new.rekey()
    standby = max(set("abc") - {cluster.read(new.access).active})
    new.wipe(standby)
    new.params["unseal_keys"][1:] = []
    membership.join(new.access, standby, 60)
    eventually(lambda: cluster.problems(cluster.read(new.access)) == [], 60, "the cluster is healthy")


@pytest.mark.parametrize("size", [100, -200, -1])
def test_a_truncated_snapshot_is_detected(start, tmp_path, size) -> None:
    restore.save(start().bootstrap().admin(), file := tmp_path / snapshot.SNAPSHOT)
    file.write_bytes(file.read_bytes()[:size])
    with pytest.raises(ValueError, match="is incomplete"):
        snapshot.inspect(file)
