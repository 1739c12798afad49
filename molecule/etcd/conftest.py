# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The etcd cluster fixture for this scenario's tests."""

from __future__ import annotations

import json
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from tests import audit_log
from tests.integration.conftest import BIN_DIRECTORY, ROOT, RunningLab

MEMBERS = ("data-a1", "data-b1", "data-c1")


@dataclass(frozen=True)
class Etcd:
    """The cluster of a running lab."""

    lab: RunningLab

    def ctl(self, command: str, host: str = "data-a1", *, login: bool = True) -> str:
        """Run etcdctl on a member as the administrator. Without `login`, the command must supply the user."""
        unset = "" if login else "unset ETCDCTL_USER; "
        return self.lab.run(host, f"set -a; . /etc/holdfast/etcd/etcdctl.env; {unset}etcdctl {command}")

    def password(self) -> str:
        """Return the administrator's password from the root-only environment file."""
        return self.lab.run("data-a1", ". /etc/holdfast/etcd/etcdctl.env; echo ${ETCDCTL_USER#root:}").strip()

    def leader(self) -> str:
        """Return the name of the leader."""
        statuses = json.loads(self.ctl("endpoint status -w json"))
        names = {item["ID"]: item["name"] for item in json.loads(self.ctl("member list -w json"))["members"]}
        return str(names[statuses[0]["Status"]["leader"]])

    def last_backup(self, host: str = "") -> dict[str, Any]:
        """Return the result of the last backup run on a member, by default the leader."""
        return dict(json.loads(self.lab.run(host or self.leader(), "cat /var/lib/holdfast/backup/etcd/last.json")))

    def record(self, operation: str) -> dict[str, Any]:
        """Return the last audit log record of an operation."""
        return audit_log.records(self.lab, operation)[-1]

    def argv(self, name: str, *options: str, inventory: Path | None = None) -> list[str]:
        """Return the command line that runs one of the site's playbooks for etcd only."""
        program, playbook = BIN_DIRECTORY / "ansible-playbook", ROOT / "playbooks" / f"{name}.yml"
        return [str(program), "-i", str(inventory or self.lab.inventory), str(playbook), "--tags", "etcd", *options]

    def play(self, name: str, *options: str, inventory: Path | None = None) -> subprocess.CompletedProcess[str]:
        """Run one of the site's playbooks for etcd only."""
        return subprocess.run(
            self.argv(name, *options, inventory=inventory), cwd=ROOT, env=self.lab.environment(),
            stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False, timeout=900,
        )  # fmt: skip

    def killed(self, name: str, task: str, *options: str) -> None:
        """Run a playbook, and kill the controller and its child processes one second after `task` starts."""
        self.lab.play_and_kill(ROOT / "playbooks" / f"{name}.yml", "--tags", "etcd", *options, when=task, after=1)


@pytest.fixture(scope="session")
def etcd(lab: RunningLab) -> Etcd:
    return Etcd(lab)
