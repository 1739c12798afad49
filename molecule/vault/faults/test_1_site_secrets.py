# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site keeps its secrets in its own Vault, and still gets that Vault back after the loss of all members."""

from __future__ import annotations

from pathlib import Path

from molecule.vault.conftest import Vault, read
from tests.drills import Drills


def test_a_secret_that_is_newer_than_vaults_backup_survives_its_restore(vault: Vault, tmp_path: Path) -> None:
    backend = vault.as_backend(tmp_path)

    def holdfast(*command: str) -> str:
        return " ".join(vault.holdfast(*command, *backend).split())

    def stored() -> str:
        return read(vault.admin(), "holdfast/lab/shop")["session_key"]["current"]

    assert "using the secrets in" not in holdfast("deploy", "vault")
    owners = set(vault.admin().secrets.kv.v2.list_secrets("holdfast/lab")["data"]["keys"])
    assert {"pki", "postgresql", "vault"} - owners == {"vault"}
    old = stored()
    Drills(vault.lab, "vault", "vault").back_up()
    holdfast("rotate", "shop/session_key", "--yes")
    new = stored()
    assert old != new == vault.lab.secret("shop/session_key")

    vault.wipe()
    assert "using the secrets in" in holdfast("restore", "vault", "--yes")
    assert stored() == old
    assert "using the secrets in" not in holdfast("deploy", "vault")
    assert stored() == new == vault.lab.secret("shop/session_key")
