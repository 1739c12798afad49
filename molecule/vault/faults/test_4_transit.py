# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new cluster with a transit seal. Another server on one of the hosts is the other site's Vault."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from datetime import UTC, datetime

import pytest

from molecule.vault.conftest import Vault, read
from tests.drills import Drills
from tests.runs import assert_succeeded
from tests.waiting import eventually

pytestmark = pytest.mark.full
HOST, PORT, PKI = "data-c1", 8300, "/etc/holdfast/pki/vault"
#: The permissions that the manual requires.
POLICY = {"path": {f"transit/{action}/north": {"capabilities": ["update"]} for action in ("encrypt", "decrypt")}}


@pytest.fixture
def transit(vault: Vault) -> Iterator[dict[str, str]]:
    """Start the other site's Vault, and yield `vault_transit`."""
    address, binary = f"{vault.lab.address(HOST)}:{PORT}", "bao" if vault.static else "vault"
    listener = {"address": address, "tls_cert_file": f"{PKI}/vault.crt", "tls_key_file": f"{PKI}/vault.key"}
    settings = {"storage": {"inmem": {}}, "listener": [{"tcp": listener}], "disable_clustering": True}
    start = f"cat > /run/south.json; systemd-run --collect -u south {binary} server -config=/run/south.json"
    vault.lab.run(HOST, start, json.dumps(settings | ({} if vault.static else {"disable_mlock": True})))
    try:
        vault.lab.run(HOST, f"nft insert rule inet holdfast declared tcp dport {PORT} accept")
        eventually(lambda: vault.lab.run(HOST, f"ss -Hltn sport = :{PORT}"), 60, "the server listens")
        south = vault.client(HOST, port=PORT)
        initialized = south.sys.initialize(1, 1)
        south.sys.submit_unseal_keys(initialized["keys"])
        south.token = initialized["root_token"]
        south.sys.enable_secrets_engine("transit")
        south.secrets.transit.create_key("north")
        south.sys.create_or_update_policy("north", POLICY)
        token = south.auth.token.create(policies=["north"], period="24h", no_parent=True)["auth"]["client_token"]
        yield {"url": south.url, "key": "north", "token": token, "ca": vault.ca.read_text()}
    finally:
        vault.lab.run(HOST, "systemctl stop south")


def test_members_unseal_themselves_and_their_backup_opens(vault: Vault, transit: dict[str, str]) -> None:
    sealed = {"vault_unseal": "transit", "vault_transit": transit}
    vault.wipe()
    previous = re.findall(r"site_confirm_data_loss=(vault/\w+)", vault.deploy(**sealed).stdout)[0]
    assert_succeeded(vault.deploy(**sealed, site_confirm_data_loss=previous))
    vault.shop().secrets.kv.v2.create_or_update_secret("shop/sealed", {"by": "south"})

    process = vault.processes()[0]
    vault.lab.run("data-a1", "systemctl kill -s KILL vault")
    eventually(lambda: vault.processes()[0] not in ("0", process), 60, "systemd restarts the member")
    eventually(lambda: vault.holdfast.services()["vault"]["state"] == "healthy", 90, "the member is unsealed")

    drills = Drills(vault.lab, "vault", "vault")
    drills.back_up()
    drills.passes()
    vault.wipe()
    # The stores now have backups of two clusters, so the restore needs a time.
    now = f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%SZ}"
    vault.holdfast("restore", "vault", "--to", now, "--yes", "-e", json.dumps(sealed))
    assert read(vault.shop(), "shop/sealed") == {"by": "south"}
