# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The audit log of real runs that succeed, fail or are killed, and the detection of tampering."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import time
from pathlib import Path
from typing import Any

import pytest

from tests.integration.conftest import BIN_DIRECTORY, ROOT, RunningLab

# etcd's `verify` operation fails on a host without etcd.
PLAY = """---
- name: Record
  hosts: app-c1,backup-a1
  gather_facts: false
  become: true
  tasks:
    - name: Start
      holdfast.platform.evidence:
        operation: sleep
        service: etcd
        outcome: started
        hosts: "{{ ansible_play_hosts_all }}"
      register: started
      run_once: true
    - name: Witness
      holdfast.platform.evidence: {state: witnessed}
    - name: Sleep
      ansible.builtin.command: sleep {{ seconds }}
      changed_when: false
    - name: End
      holdfast.platform.evidence:
        id: "{{ started.id }}"
        operation: sleep
        service: etcd
        outcome: succeeded
        metrics:
          asleep: "{{ seconds | int }}"
          secret: "it is {{ lookup('holdfast.platform.secret', 'pki/root_key') }}"
      run_once: true
    - name: Witness
      holdfast.platform.evidence: {state: witnessed}
    - name: Verify
      ansible.builtin.import_role: {name: holdfast.platform._common, tasks_from: recorded.yml}
      vars: {recorded_service: etcd, recorded_role: holdfast.platform.etcd, recorded_operation: verify}
      when: run_verify | default(false) | bool
"""


class Evidence:
    """Runs playbooks with a separate audit log file."""

    def __init__(self, lab: RunningLab, directory: Path) -> None:
        self.lab, self.file, self.playbook = lab, directory / "evidence.jsonl", directory / "play.yml"
        self.playbook.write_text(PLAY, encoding="utf-8")

    def play(self, *options: str, playbook: Path | None = None) -> subprocess.CompletedProcess[str]:
        return self.lab.play(playbook or self.playbook, "-e", f"evidence_file={self.file}", *options)

    def show(self) -> subprocess.CompletedProcess[str]:
        return self.play("--limit", "app-c1,backup-a1", playbook=ROOT / "playbooks/evidence.yml")

    def records(self) -> list[dict[str, Any]]:
        return [json.loads(line) for line in self.file.read_text(encoding="utf-8").splitlines()]


@pytest.fixture(scope="module")
def evidence(lab: RunningLab, tmp_path_factory: pytest.TempPathFactory) -> Evidence:
    setup = lab.play(ROOT / "playbooks/site.yml", "--tags", "never")  # only generates the secrets
    assert setup.returncode == 0, setup.stdout
    return Evidence(lab, tmp_path_factory.mktemp("evidence"))


def test_successful_run_records_start_and_end_with_secrets_masked(evidence: Evidence) -> None:
    result = evidence.play("-e", "seconds=1")
    assert result.returncode == 0, result.stdout
    first, last = evidence.records()
    assert (first["outcome"], last["outcome"]) == ("started", "succeeded")
    assert first["id"] == last["id"]
    assert last["figures"]["asleep"] == 1
    assert set(last["figures"]["secret"].removeprefix("it is ").split()) == {"********"}
    assert last["seconds"] >= 1
    assert first["hosts"] == ["app-c1", "backup-a1"]
    assert evidence.show().returncode == 0


def test_failed_run_records_the_reason_for_each_host(evidence: Evidence) -> None:
    result = evidence.play("-e", "seconds=0", "-e", "run_verify=true")
    assert result.returncode == 2, result.stdout
    last = evidence.records()[-1]
    assert (last["operation"], last["outcome"]) == ("verify", "failed")
    assert re.search(r"(^|; )app-c1: Check the backups: .* does not exist", last["reason"])  # one member checks for all
    assert re.search(r"(^|; )backup-a1: Check the cluster: ", last["reason"])


def test_killed_run_is_shown_without_an_outcome(evidence: Evidence) -> None:
    before = len(evidence.records())
    run = subprocess.Popen(
        [
            BIN_DIRECTORY / "ansible-playbook",
            *(
                "-i",
                evidence.lab.inventory,
                evidence.playbook,
                "-e",
                "seconds=60",
                "-e",
                f"evidence_file={evidence.file}",
            ),
        ],
        cwd=ROOT,
        env=evidence.lab.environment(),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        start_new_session=True,
    )
    deadline = time.monotonic() + 120
    while len(evidence.records()) == before:
        assert time.monotonic() < deadline
        time.sleep(0.2)
    os.killpg(run.pid, signal.SIGKILL)
    run.wait()
    shown = evidence.show()
    assert shown.returncode == 0, shown.stdout
    assert "no outcome: killed or still running" in shown.stdout


def test_edited_or_truncated_audit_log_is_detected(evidence: Evidence) -> None:
    original = evidence.file.read_text(encoding="utf-8")
    lines = original.splitlines(keepends=True)
    for tampered, message in [
        ([lines[0].replace("backup-a1", "nobody"), *lines[1:]], "line 1: record 1"),
        ([lines[0], *lines[2:]], "line 2: record 3"),
        (lines[:2], "record 3 is missing; it was witnessed by app-c1, backup-a1"),
    ]:
        evidence.file.write_text("".join(tampered), encoding="utf-8")
        shown = evidence.show()
        assert shown.returncode != 0
        assert message in shown.stdout, shown.stdout
    evidence.file.write_text(original, encoding="utf-8")
    assert evidence.show().returncode == 0
