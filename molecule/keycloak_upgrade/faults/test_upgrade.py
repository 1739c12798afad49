# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Both kinds of upgrade, between real releases, and a rollback."""

from __future__ import annotations

import re

from molecule.keycloak.conftest import MEMBERS, Keycloak, keycloak, load, runbook
from tests import audit_log
from tests.lab.running import ROOT
from tests.runs import assert_unchanged

__all__ = ["keycloak"]


def running(keycloak: Keycloak) -> set[str]:
    """Return the versions of the members' processes."""
    commands = " ".join(keycloak.lab.run(member, "ps -ww -o args= -C java") for member in MEMBERS)
    return set(re.findall(r"/opt/keycloak/([0-9.]+)-", commands))


def upgrade(keycloak: Keycloak, version: str) -> dict:
    """Type the manual's command, and return the metrics from the audit log."""
    keycloak.holdfast(*runbook("Upgrades")[-1], "--yes", "-e", f"keycloak_version={version}")
    assert running(keycloak) == {version}
    return audit_log.records(keycloak.lab, "upgrade")[-1]["figures"]


def test_a_deployment_keeps_the_clusters_version(keycloak: Keycloak) -> None:
    assert_unchanged(keycloak.deploy())
    assert running(keycloak) == {"26.5.6"}


def test_a_minor_upgrade_stops_all_members_and_resumes_after_a_kill(keycloak: Keycloak) -> None:
    keycloak.add_user("early")
    session = keycloak.log_in("early")
    options = ("--tags", "keycloak", "-e", "keycloak_version=26.7.0")
    keycloak.lab.play_and_kill(ROOT / "playbooks/upgrade.yml", *options, when="Issue the certificates")
    assert keycloak.processes() == ["0"] * 3
    assert upgrade(keycloak, "26.7.0")["strategy"] == "recreate"
    assert keycloak.refresh(session)


def test_a_patch_upgrade_fails_no_request(keycloak: Keycloak) -> None:
    keycloak.add_user("late")
    with load(keycloak.tokens) as ledger:
        assert upgrade(keycloak, "26.7.3")["strategy"] == "rolling"
    assert ledger.errors == []
    keycloak.holdfast("verify", "keycloak")


def test_only_a_restore_goes_back_to_the_earlier_version(keycloak: Keycloak) -> None:
    old = ("--yes", "-e", "keycloak_version=26.5.6")
    assert "older than the cluster's 26.7.3" in " ".join(keycloak.holdfast("upgrade", "keycloak", *old, code=2).split())
    assert "belonged to Keycloak 26.7" in " ".join(keycloak.holdfast("restore", "keycloak", *old, code=2).split())
    (moment,) = (
        record["figures"]["restore_time"]
        for record in audit_log.records(keycloak.lab, "upgrade")
        if record.get("figures", {}).get("strategy") == "recreate"
    )
    keycloak.holdfast("restore", "keycloak", "--to", moment, *old)
    assert running(keycloak) == {"26.5.6"}
    assert keycloak.users() == {"early"}
    assert keycloak.log_in("early")
