# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Destroy a lab and its off-site backups, and type the runbooks that recover them."""

from __future__ import annotations

import json
import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pexpect

from ansible_collections.holdfast.platform.plugins.module_utils._backup.bucket import Bucket
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import offsite
from tests.documented_commands import page_commands
from tests.lab import bucket, machine
from tests.lab.running import BIN_DIRECTORY, ROOT, RunningLab, running

#: The time in the runbooks' examples.
EXAMPLE_TIME = "2026-11-21 14:00:00+00:00"


def documented(page: str, line: str, time: str = "") -> list[str]:
    """Return the arguments of a `holdfast` command, which the runbook must contain. TIME stands for its example."""
    words = line.split()
    expected = ["holdfast", *(EXAMPLE_TIME if word == "TIME" else word for word in words)]
    assert expected in page_commands(ROOT / f"docs/operations/{page}.md"), f"{page}.md does not show {expected}"
    return [time if word == "TIME" else word for word in words]


def confirm(lab: RunningLab, arguments: list[str]) -> tuple[str, str]:
    """Run a command in a terminal and confirm it. Return its output before and after the question."""
    environment = lab.environment(NO_COLOR="1", TERM="dumb", COLUMNS="160")
    argv = ["--site", lab.site, *arguments]
    shell = pexpect.spawn(str(BIN_DIRECTORY / "holdfast"), argv, cwd=ROOT, env=environment, encoding="utf-8")
    try:
        assert shell.expect([r"Continue\? \[y/N\]", pexpect.EOF], timeout=1800) == 0, shell.before
        plan = str(shell.before)
        shell.sendline("y")
        shell.expect(pexpect.EOF, timeout=3600)
    finally:
        shell.close(force=True)
    assert shell.exitstatus == 0, shell.before
    return plan, str(shell.before)


def settings(lab: RunningLab) -> dict[str, Any]:
    """Return the lab's `site_offsite`."""
    return dict(json.loads((lab.lab.home / "lab.json").read_text(encoding="utf-8"))["offsite"])


def hosts_view(lab: RunningLab) -> Bucket:
    """Return the bucket, with the key that every host with backups has."""
    return Bucket(offsite.bucket({"site_offsite": settings(lab), "site_name": lab.evaluate("site_name")}.get))


@contextmanager
def frozen_bucket(lab: RunningLab) -> Iterator[None]:
    """Let the bucket accept connections and never respond, which is worse than being down."""
    pid = machine.started(bucket.process_name(lab.name))
    assert pid
    os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(pid, signal.SIGCONT)


def wipe(lab: RunningLab) -> RunningLab:
    """Destroy every host, and return the lab with its new, empty hosts."""
    before = {lab.address(host) for host in lab.containers}
    lab.lab.wipe()
    new = running(lab.name)
    assert before.isdisjoint(new.address(host) for host in new.containers)
    return new
