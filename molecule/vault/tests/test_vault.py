# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An application's view of Vault after one deployment."""

from __future__ import annotations

import base64
import re
import subprocess
from pathlib import Path

import hvac
import pytest
import yaml

from molecule.vault.conftest import MEMBERS, Vault, read
from tests.lab.running import ROOT
from tests.runs import assert_unchanged
from tests.waiting import eventually

#: Scrapes the URL in its argument as Prometheus does. With a second argument, it presents the member's certificate.
SCRAPE = """import ssl, sys, urllib.request as http
tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
if sys.argv[2:]:
    tls.load_cert_chain("/etc/holdfast/pki/vault/vault.crt", "/etc/holdfast/pki/vault/vault.key")
request = http.Request(sys.argv[1], headers={"Accept": "application/openmetrics-text;version=1.0.0"})
print(http.urlopen(request, context=tls).read().decode())"""


def test_an_application_reaches_only_its_own_secrets(vault: Vault) -> None:
    shop = vault.shop()
    shop.secrets.kv.v2.create_or_update_secret("shop/payment", {"key": "sesame"})
    for path in ("secret/data/other", "holdfast/ledger", "sys/policies/acl/shop"):
        with pytest.raises(hvac.exceptions.Forbidden):
            shop.read(path)
    text = base64.b64encode(b"order").decode()
    ciphertext = shop.secrets.transit.encrypt_data("orders", text)["data"]["ciphertext"]
    assert shop.secrets.transit.decrypt_data("orders", ciphertext)["data"]["plaintext"] == text
    for file in ("audit.log", "secondary/audit.log"):
        log = vault.lab.run(vault.active(), f"cat /var/log/vault/{file}")
        assert "secret/data/shop/payment" in log
        assert "sesame" not in log


def test_every_member_returns_the_latest_write(vault: Vault) -> None:
    token = vault.shop().token
    for member in MEMBERS:
        client = vault.client(member, token)
        for number in range(20):
            client.secrets.kv.v2.create_or_update_secret("shop/counter", {"number": number})
            assert read(client, "shop/counter") == {"number": number}, member


def test_no_root_token_or_key_share_is_left(vault: Vault) -> None:
    admin = vault.admin()
    accessors = (admin.list("auth/token/accessors") or {"data": {"keys": []}})["data"]["keys"]
    assert [one for one in accessors if "root" in admin.auth.token.lookup_accessor(one)["data"]["policies"]] == []
    secrets = "\n".join([*vault.key_sets()[0], vault.lab.secret("vault/admin")])
    search = "cat > /run/patterns; { journalctl; grep -rs '' /etc /var/lib/holdfast /var/log/vault /root /home /tmp; }"
    for member in MEMBERS:
        assert vault.lab.run(member, f"{search} | grep -acFf /run/patterns; rm /run/patterns", secrets) == "0\n"


def test_the_site_trusts_certificates_only_for_the_declared_domains(vault: Vault, tmp_path: Path) -> None:
    def verify(issued: dict) -> subprocess.CompletedProcess[str]:
        (tmp_path / "leaf").write_text(issued["data"]["certificate"])
        (tmp_path / "issuer").write_text(issued["data"]["issuing_ca"])
        argv = ["openssl", "verify", "-CAfile", vault.ca, "-untrusted", tmp_path / "issuer", tmp_path / "leaf"]
        return subprocess.run(argv, capture_output=True, text=True, check=False)

    assert verify(vault.shop().write("pki/issue/shop", common_name="shop.apps.internal", ttl="1h")).returncode == 0
    admin = vault.admin()
    admin.write("pki/roles/any", allow_any_name=True, ttl="1h")
    assert "permitted subtree" in verify(admin.write("pki/issue/any", common_name="etcd.secrets.internal")).stderr
    admin.delete("pki/roles/any")


def test_a_temporary_database_user_works_until_it_is_revoked(vault: Vault) -> None:
    lease = vault.shop().read("database/creds/shop")
    assert vault.sql(lease["data"], "CREATE TABLE IF NOT EXISTS orders (id int); SELECT current_user") == "shop"
    assert_unchanged(vault.lab.play(ROOT / "playbooks/site.yml", "--tags", "postgresql"))
    vault.admin().sys.revoke_lease(lease["lease_id"])
    eventually(lambda: "FATAL" in vault.sql(lease["data"], "SELECT 1"), 20, "the user is rejected")
    assert vault.sql(vault.shop().read("database/creds/shop")["data"], "SELECT count(*) FROM orders") == "0"


def test_the_metrics_of_the_alerts_and_panels_exist_and_need_a_certificate(vault: Vault) -> None:
    member = vault.active()
    url = f"https://{vault.lab.address(member)}:8202/v1/sys/metrics"
    assert "ssl.SSL" in vault.lab.run(member, f"python3 - {url} 2>&1", SCRAPE, check=False)
    text = "".join(
        yaml.safe_dump(yaml.safe_load((ROOT / f"roles/vault/meta/{name}.yml").read_text()))
        for name in ("alerts", "dashboard")
    )
    used = set(re.findall(r"\bvault_\w+", text))

    def exported() -> bool:
        metrics = vault.lab.run(member, f"python3 - {url} certificate", SCRAPE)
        assert used - set(re.findall(r"^vault_\w+", metrics, re.MULTILINE)) == set()
        return True

    eventually(exported, 30, "all metrics are exported")


def test_status_shows_one_active_member(vault: Vault) -> None:
    service = vault.holdfast.services()["vault"]
    assert service["state"] == "healthy"
    assert sorted(member["role"] for member in service["members"]) == ["active", "standby", "standby"]
    for member in MEMBERS:
        status = vault.lab.run(member, "cat /proc/$(systemctl show -P MainPID vault)/status")
        print(member, re.findall(r"^(?:VmRSS|RssAnon):\s+\d+ kB", status, re.MULTILINE))
