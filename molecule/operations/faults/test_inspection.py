# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`status`, `backup list` and `connect`, against what the services themselves say."""

from __future__ import annotations

import pytest

from tests.chaos import services
from tests.operating import Holdfast
from tests.waiting import eventually


@pytest.mark.smoke
def test_status_names_the_real_leaders_and_their_replicas(holdfast: Holdfast) -> None:
    found = holdfast.services()
    for name in {"postgresql", "redis", "consul", "elasticsearch"} & found.keys():
        assert found[name]["leader"] == services.load(name, holdfast.lab).leader()
        assert [one["zone"] for one in found[name]["members"]] == ["a", "b", "c"]
        assert found[name]["last_backup"]
        assert found[name]["certificate_expires"]
    for name in ("etcd", "postgresql", "redis"):
        assert [one["lag"] is None for one in found[name]["members"]] == [
            one["leader"] for one in found[name]["members"]
        ]


@pytest.mark.smoke
def test_backup_list_has_every_repository_and_the_recovery_window(holdfast: Holdfast) -> None:
    found = {(one["service"], one["repository"]): one for one in holdfast.json("backup", "list")["repositories"]}
    for service in ("etcd", "postgresql", "redis"):
        for repository in ("backup-a1", "backup-b1"):
            one = found[service, repository]
            assert one["backups"]
            assert one["earliest"] <= one["backups"][0]["time"] <= one["latest"]
            assert one["point_in_time"] == (service == "postgresql")
    assert not [one for one in found.values() if one["error"] or not one["backups"]]


@pytest.mark.smoke
def test_connect_prints_a_command_that_works_and_the_password_only_on_request(holdfast: Holdfast) -> None:
    shown = holdfast.json("connect", "postgresql", "--user", "app_rw", "--show-password")
    assert shown["password"] not in holdfast("connect", "postgresql", "--user", "app_rw", "-vvvv")
    command = (
        f"read -r PGPASSWORD; export PGPASSWORD; {shown['example']} -Atc 'SELECT session_user, pg_is_in_recovery()'"
    )
    assert holdfast.lab.run("data-a1", command, f"{shown['password']}\n").strip() == f"{shown['user']}|f"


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


def test_status_and_verify_say_that_the_site_serves_without_a_zone(holdfast: Holdfast) -> None:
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
