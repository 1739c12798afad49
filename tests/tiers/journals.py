# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Save the hosts' journals before a failed scenario's lab is removed: ``python -m tests.tiers.journals REPORTS``."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

from tests.lab.machine import LabError
from tests.lab.running import running
from tests.tiers import report

#: The newest entries of each host, across reboots, and then those of its pods.
COMMAND = (
    "journalctl --merge --lines=50000 --output=short-iso-precise --no-hostname"
    " && { tail --verbose --lines=2000 /var/log/pods/*/*/*.log 2>/dev/null || true; }"
)


def save(reports: Path) -> None:
    """Write one file per host if the reports have a failure. A host that is down gets the error instead."""
    if not report.read("", reports, 0, 0).failed:
        return
    try:
        lab = running()
    except LabError:  # the scenario failed before it had hosts
        return
    (reports / report.JOURNALS).mkdir(exist_ok=True)
    for host in lab.containers:
        try:
            text = lab.run(host, COMMAND)
        except (LabError, subprocess.TimeoutExpired) as error:
            text = f"{error}\n"
        (reports / report.JOURNALS / f"{host}.log").write_text(text, encoding="utf-8")


if __name__ == "__main__":
    save(Path(sys.argv[1]))
