# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check `status`, `backup list` and `connect` against the state that the services report."""

from __future__ import annotations

import pytest

from tests.chaos import services
from tests.operating import Holdfast
from tests.waiting import eventually


@pytest.mark.smoke
def test_status_reports_the_actual_leaders_and_their_replicas(holdfast: Holdfast) -> None:
    status = holdfast.services()
    for name in {"postgresql", "redis", "consul", "elasticsearch"} & status.keys():
        assert status[name]["leader"] == services.load(name, holdfast.lab).leader()
        assert [member["zone"] for member in status[name]["members"]] == ["a", "b", "c"]
        assert status[name]["last_backup"]
        assert status[name]["certificate_expires"]
    for name in ("etcd", "postgresql", "redis"):
        assert [member["lag"] is None for member in status[name]["members"]] == [
            member["leader"] for member in status[name]["members"]
        ]


@pytest.mark.smoke
def test_backup_list_has_every_repository_and_the_recovery_window(holdfast: Holdfast) -> None:
    repositories = {
        (entry["service"], entry["repository"]): entry for entry in holdfast.json("backup", "list")["repositories"]
    }
    for service in ("etcd", "postgresql", "redis"):
        for repository in ("backup-a1", "backup-b1"):
            entry = repositories[service, repository]
            assert entry["backups"]
            assert entry["earliest"] <= entry["backups"][0]["time"] <= entry["latest"]
            assert entry["point_in_time"] == (service == "postgresql")
    assert not [entry for entry in repositories.values() if entry["error"] or not entry["backups"]]


@pytest.mark.smoke
def test_connect_prints_a_command_that_works_and_the_password_only_on_request(holdfast: Holdfast) -> None:
    details = holdfast.json("connect", "postgresql", "--user", "app_rw", "--show-password")
    assert details["password"] not in holdfast("connect", "postgresql", "--user", "app_rw", "-vvvv")
    command = (
        f"read -r PGPASSWORD; export PGPASSWORD; {details['example']} -Atc 'SELECT session_user, pg_is_in_recovery()'"
    )
    assert holdfast.lab.run("data-a1", command, f"{details['password']}\n").strip() == f"{details['user']}|f"


def test_backups_are_listed_while_postgresql_is_down(holdfast: Holdfast) -> None:
    members = holdfast.lab.group("postgresql")
    leader = holdfast.services()["postgresql"]["leader"]
    try:
        for host in sorted(members, key=lambda host: host == leader):
            holdfast.lab.run(host, "systemctl stop patroni", timeout=120)
        assert "Not serving: postgresql" in holdfast("status", code=2)
        assert "PITR" in holdfast("backup", "list", "postgresql")
    finally:
        for host in members:
            holdfast.lab.run(host, "systemctl start patroni")


def test_status_and_verify_report_a_degraded_site_when_a_zone_is_down(holdfast: Holdfast) -> None:
    holdfast.lab.lab.zone_kill("b")
    try:
        eventually(lambda: holdfast.run("status").returncode == 1, 120, "new leaders are elected", 10)
        screen = holdfast("status", code=1)
        assert screen.startswith("Site lab is degraded. Every service is serving; unreachable: zone b.\n")
        assert max(map(len, screen.splitlines())) <= 80
        assert "\nAlerts " in screen
        assert "no Alertmanager responded" not in screen
        verified = holdfast("verify", code=2)
        assert "Every service is serving; unreachable: zone b." in verified
        assert "not verified in depth" in verified
        assert "data-b1 is unreachable" in holdfast("reboot", "--zone", "b", "--yes", code=2)
        assert "data-a1 cannot go down: etcd is not serving on data-b1" in holdfast(
            "reboot", "--zone", "a", "--yes", code=2
        )
    finally:
        holdfast.lab.lab.zone_heal("b")
