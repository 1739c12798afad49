# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The loss of all hosts of a site that keeps its secrets in its own Vault. This test replaces the lab's hosts."""

from __future__ import annotations

from pathlib import Path

from molecule.sso.conftest import add_people, status, visiting
from molecule.vault.conftest import Vault, read
from tests import disasters
from tests.lab.running import RunningLab


def test_one_command_brings_back_vault_the_people_and_their_logins(lab: RunningLab, tmp_path: Path) -> None:
    with visiting(lab, tmp_path) as site:
        add_people(site.keycloak)
        site.vault.holdfast("deploy", "vault", *site.vault.as_backend(tmp_path))
        site.vault.admin().secrets.kv.v2.create_or_update_secret("safe", {"key": "sesame"})
        site.vault.holdfast("backup")
    vault = Vault(disasters.wipe(lab), site.vault.ca)

    output = vault.holdfast("restore", "--all", "--yes", *vault.as_backend(tmp_path))

    print(output[output.rindex("SERVICE") :])
    assert "using the secrets in" in " ".join(output.split())
    with visiting(vault.lab, tmp_path) as site:
        assert status(site.open("prometheus", "dev"), "/api/v1/rules") == 200
        admin = site.log_in_to_vault("olga", "admin")
        assert read(admin, "safe") == {"key": "sesame"}
        assert read(admin, "holdfast/lab/keycloak")["admin"]["current"] == vault.lab.secret("keycloak/admin")
