# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new cluster with a transit seal. Another server on the application host is the other site's Vault."""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import hvac
import pytest
import requests

from molecule.vault.conftest import Vault, read
from tests.drills import Drills
from tests.runs import assert_succeeded, data_loss_name
from tests.waiting import eventually

pytestmark = pytest.mark.full
HOST, PORT, HOME = "app-c1", 8300, "/opt/south"
#: The permissions that the manual requires.
POLICY = {"path": {f"transit/{action}/north": {"capabilities": ["update"]} for action in ("encrypt", "decrypt")}}


def start_south(vault: Vault) -> str:
    """Start an uninitialized server with the members' binary and a CA of its own, and return that CA."""
    lab, address = vault.lab, vault.lab.address(HOST)
    binary = "bao" if vault.static else "vault"
    lab.run(HOST, f"mkdir -p {HOME}")
    lab.containers[HOST].put_archive(HOME, b"".join(lab.containers["data-a1"].get_archive(f"/usr/bin/{binary}")[0]))
    lab.run(
        HOST,
        f"openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=south -keyout {HOME}/key -out {HOME}/crt"
        f" -addext subjectAltName=IP:{address} -addext keyUsage=digitalSignature,keyCertSign",
    )
    listener = {"address": f"{address}:{PORT}", "tls_cert_file": f"{HOME}/crt", "tls_key_file": f"{HOME}/key"}
    settings = {"storage": {"inmem": {}}, "listener": [{"tcp": listener}], "disable_clustering": True}
    start = f"cat > {HOME}/south.json; systemd-run --collect -u south {HOME}/{binary} server -config={HOME}/south.json"
    lab.run(HOST, start, json.dumps(settings | ({} if vault.static else {"disable_mlock": True})))
    lab.run(HOST, f"nft insert rule inet holdfast declared tcp dport {PORT} accept")
    eventually(lambda: lab.run(HOST, f"ss -Hltn sport = :{PORT}"), 60, "the server listens")
    return lab.run(HOST, f"cat {HOME}/crt")


@pytest.fixture
def transit(vault: Vault, tmp_path: Path) -> Iterator[dict[str, str]]:
    """Start the other site's Vault, and yield `vault_transit`."""
    try:
        ca = tmp_path / "south.crt"
        ca.write_text(start_south(vault))
        session = requests.Session()
        session.trust_env, session.verify = False, str(ca)
        south = hvac.Client(f"https://{vault.lab.address(HOST)}:{PORT}", session=session)
        initialized = south.sys.initialize(1, 1)
        south.sys.submit_unseal_keys(initialized["keys"])
        south.token = initialized["root_token"]
        south.sys.enable_secrets_engine("transit")
        south.secrets.transit.create_key("north")
        south.sys.create_or_update_policy("north", POLICY)
        token = south.auth.token.create(policies=["north"], period="24h", no_parent=True)["auth"]["client_token"]
        yield {"url": south.url, "key": "north", "token": token, "ca": ca.read_text()}
    finally:
        vault.lab.run(HOST, "systemctl stop south", check=False)


def test_members_unseal_themselves_and_their_backup_opens(vault: Vault, transit: dict[str, str]) -> None:
    sealed = {"vault_unseal": "transit", "vault_transit": transit}
    vault.wipe()
    previous = data_loss_name(vault.deploy(**sealed), "vault")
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
