# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's variables against a real server: what is created, repaired, pruned and refused."""

from __future__ import annotations

import copy
import time
from pathlib import Path

import hvac
import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._vault import model, state
from ansible_collections.holdfast.platform.plugins.module_utils._vault.client import LoginRefused
from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import authority
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Policy, generate
from ansible_collections.holdfast.platform.plugins.plugin_utils._vault import declarations
from tests.integration.api_server import api_server
from tests.lab.running import ROOT

pytestmark = pytest.mark.full
SHOP = yaml.safe_load((ROOT / "inventories/vault/group_vars/all/shop.yml").read_text())
#: The header and claims of a token, without its signature.
JWT = "eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJ2YXVsdCJ9"
REVIEWER = "--serviceaccount=default:vault"


class Site:
    """A cluster with the lab's declarations, which a test can change."""

    def __init__(self, vault) -> None:
        self.vault, self.admin = vault, vault.admin()
        self.declared = copy.deepcopy(SHOP) | {"vault_databases": {}, "vault_auth": {}}
        self.account = {"name": "shop", "policies": ["shop"], "secret_ids": ["one"], "settings": {"token_ttl": "1h"}}

    def apply(self, *, check: bool = False) -> dict:
        objects = declarations.objects(self.declared, accounts=[self.account], postgresql={})
        desired = state.by_key([*model.own_objects(self.vault.params), *(model.Object(**one) for one in objects)])
        reconciler = state.Reconciler(self.vault.admin, desired)
        return state.summary(reconciler.converge(check=check)) | {"warnings": reconciler.warnings}


@pytest.fixture
def site(start) -> Site:
    created = Site(start().bootstrap())
    assert "add mount sys/mounts/secret" in created.apply()["steps"]
    return created


def test_only_drift_is_a_change(site) -> None:
    site.admin.call("POST", "transit/keys/orders/rotate", {})
    assert site.apply()["steps"] == []
    site.admin.call("POST", "auth/approle/role/shop", {"token_policies": ["holdfast-admin"]})
    assert site.apply(check=True)["steps"] == site.apply()["steps"] == ["change role auth/approle/role/shop"]
    assert site.admin.read("auth/approle/role/shop")["token_policies"] == ["shop"]


def test_a_removed_setting_is_emptied_or_reported(site) -> None:
    site.account["settings"] = {"token_bound_cidrs": ["10.0.0.0/8"], "token_no_default_policy": True}
    site.declared["vault_mounts"]["pki"]["max_lease_ttl"] = "100h"
    site.apply()
    assert site.admin.call("GET", "sys/mounts")["pki/"]["config"]["max_lease_ttl"] == 360_000
    site.account["settings"] = {}
    del site.declared["vault_mounts"]["pki"]["max_lease_ttl"]
    (warning,) = site.apply()["warnings"]
    assert warning.startswith("vault_approles.shop.settings.token_no_default_policy is no longer declared")
    role = site.admin.read("auth/approle/role/shop")
    assert (role["token_bound_cidrs"], role["token_ttl"]) == ([], 0)
    assert site.admin.call("GET", "sys/mounts")["pki/"]["config"]["max_lease_ttl"] == 0


def test_only_unchanged_objects_of_the_site_are_pruned(site) -> None:
    rules = {"policy": 'path "a" { capabilities = ["read"] }'}
    site.declared["vault_policies"] |= {"edited": rules["policy"] + "\n\n# first", "plain": rules["policy"]}
    site.apply()
    for name in ("edited", "manual"):
        site.admin.call("POST", f"sys/policies/acl/{name}", rules)
    manual = site.admin.call("POST", "auth/approle/role/shop/secret-id", {})["secret_id"]
    site.declared |= {"vault_policies": SHOP["vault_policies"], "vault_mounts": {}}
    site.account["secret_ids"] = ["two"]
    result = site.apply()
    assert result["kept"] == ["policy sys/policies/acl/edited"]
    assert {"edited", "manual", "plain"} & {*site.admin.names("sys/policies/acl")} == {"edited", "manual"}
    assert (site.admin.names("pki/roles"), site.admin.names("transit/keys")) == ([], ["orders"])
    for secret in ("two", manual):
        site.admin.log_in([("shop", secret)], "approle")
    with pytest.raises(LoginRefused):
        site.admin.log_in([("shop", "one")], "approle")


@pytest.mark.parametrize(
    ("mount", "declared", "error"),
    [
        ("pki", {"type": "pki", "roles": {"a": {"alowed_domains": ["a"]}}}, "vault_mounts.pki.roles.a.alowed_domains"),
        ("secret", {"type": "kv", "config": {"versions": 1}}, "vault_mounts.secret.config.versions: unknown key"),
        ("secret", {"type": "transit"}, "vault_mounts.secret: sys/mounts/secret exists with the type kv"),
        ("transit", {"type": "transit", "keys": {"orders": {"type": "ed25519"}}}, "cannot change to ed25519"),
    ],
)
def test_what_the_server_would_ignore_is_refused_before_any_change(site, mount, declared, error) -> None:
    site.declared["vault_mounts"] |= {mount: declared, "new": {"type": "kv"}}
    with pytest.raises(Failed, match=f"(?s)nothing was changed.*{error}"):
        site.apply()
    assert "new/" not in site.admin.call("GET", "sys/mounts")


def test_auth_methods_are_configured_without_showing_their_secrets(site) -> None:
    key = authority.public_key_pem(generate(Policy(kind="ec_key")))
    ca = Path(site.vault.params["ca"]).read_text()
    role = {"role_type": "jwt", "user_claim": "sub", "bound_audiences": ["vault"], "token_policies": ["shop"]}
    pod = {"bound_service_account_names": ["shop"], "bound_service_account_namespaces": ["shop"], "token_ttl": "10m"}
    config = {
        "kubernetes_host": "https://127.0.0.1:6443",
        "kubernetes_ca_cert": ca,
        "token_reviewer_jwt": f"{JWT}.c2VzYW1l",
    }
    site.declared["vault_auth"] = {
        "ci": {"type": "jwt", "config": {"jwt_validation_pubkeys": [key]}, "roles": {"deploy": role}},
        "kubernetes": {"type": "kubernetes", "config": config, "roles": {"shop": pod}},
    }
    assert JWT not in str(site.apply())
    assert site.admin.read("auth/kubernetes/role/shop")["token_ttl"] == 600
    assert site.apply()["steps"] == []
    config["token_reviewer_jwt"] = f"{JWT}.b3RoZXIx"
    assert site.apply()["steps"] == ["change config auth/kubernetes/config"]


def test_many_unchanged_policies(site) -> None:
    site.declared["vault_policies"] |= {f"team-{n}": {f"secret/data/{n}/*": ["read"]} for n in range(500)}
    assert len(site.apply()["steps"]) == 500
    started = time.monotonic()
    assert site.apply()["steps"] == []
    print(f"500 policies with nothing to change: {time.monotonic() - started:.2f} s")


def test_only_the_bound_service_account_logs_in_from_kubernetes(site, tmp_path) -> None:
    with api_server(tmp_path / "cluster") as cluster:

        def token(account: str) -> str:
            cluster.kubectl("create", "serviceaccount", account)
            return cluster.kubectl("create", "token", account).stdout

        cluster.kubectl("create", "clusterrolebinding", "vault", "--clusterrole=system:auth-delegator", REVIEWER)
        config = {
            "kubernetes_host": f"https://127.0.0.1:{cluster.port}",
            "kubernetes_ca_cert": (cluster.directory / "ca.crt").read_text(),
            "token_reviewer_jwt": token("vault"),
        }
        role = {"bound_service_account_names": ["shop"], "bound_service_account_namespaces": ["default"]}
        roles = {"shop": {**role, "token_policies": ["shop"]}}
        site.declared["vault_auth"] = {"kubernetes": {"type": "kubernetes", "config": config, "roles": roles}}
        site.apply()
        assert site.apply()["steps"] == []
        pod = hvac.Client(site.vault.params["members"]["a"], verify=site.vault.params["ca"])
        pod.auth.kubernetes.login("shop", token("shop"))
        pod.secrets.kv.v2.create_or_update_secret("shop/pod", {"from": "kubernetes"})
        assert site.admin.read("secret/data/shop/pod")["data"] == {"from": "kubernetes"}
        with pytest.raises(hvac.exceptions.Forbidden, match="service account name not authorized"):
            pod.auth.kubernetes.login("shop", token("other"))
