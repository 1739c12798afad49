# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""External checks of a member: access control and installed files."""

from __future__ import annotations

import json

import pytest

from tests.integration.conftest import RunningLab

MEMBERS = ("data-a1", "data-b1", "data-c1")


@pytest.mark.parametrize("host", MEMBERS)
def test_secrets_are_readable_only_by_root(lab: RunningLab, host: str) -> None:
    listing = lab.ssh(host, "sudo stat -c '%a %U %n' /etc/holdfast/backup/etcd/* /etc/holdfast/etcd/etcdctl.env").stdout
    assert len(listing.splitlines()) == 6
    token = lab.ssh(host, "sudo stat -c '%a %U %G' /etc/holdfast/etcd/token.key").stdout
    assert token == "600 etcd etcd\n"
    assert all(line.startswith("600 root ") for line in listing.splitlines()), listing


def test_client_without_password_cannot_read(lab: RunningLab) -> None:
    environment = "set -a; . /etc/holdfast/etcd/etcdctl.env; unset ETCDCTL_USER"
    result = lab.ssh("data-a1", f"sudo sh -c '{environment}; etcdctl get --prefix /'", check=False)
    assert result.returncode != 0
    assert "permission denied" in result.stderr  # the name in the client certificate is not an etcd user


@pytest.mark.parametrize("unit", ["holdfast-backup-etcd.timer", "holdfast-maintain-etcd.timer"])
def test_timers_are_scheduled(lab: RunningLab, unit: str) -> None:
    state = lab.ssh("data-c1", f"systemctl show --value -p SubState {unit}").stdout.strip()
    assert state in ("waiting", "running")  # running: its service is active; an "elapsed" timer would never fire again


def test_first_deploy_writes_backup_to_each_store(lab: RunningLab) -> None:
    reports = [lab.run(host, "cat /var/lib/holdfast/backup/etcd/last.json || true") for host in MEMBERS]
    repositories = next(json.loads(text)["repositories"] for text in reports if text)
    assert {name for name, result in repositories.items() if result["id"]} == {"backup-a1", "backup-b1"}
