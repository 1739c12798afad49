# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the CPU that a running lab uses, by systemd unit: ``python -m tests.bench.idle [SECONDS]``.

Start it on a site that has been idle for a minute. The results are percent of one core, summed over all hosts.
"""

from __future__ import annotations

import json
import sys
import time
from collections import Counter

from tests.lab.running import RunningLab, running

#: Prints the CPU time of a host (cgroup v1 or v2) and of each service's processes, in nanoseconds.
READ = r"""
import json, os, pathlib, re
root = pathlib.Path("/sys/fs/cgroup")
if (root / "cpuacct").exists():
    used = {"total": int((root / "cpuacct/cpuacct.usage").read_text())}
else:
    used = {"total": 1000 * int((root / "cpu.stat").read_text().split()[1])}
for process in pathlib.Path("/proc").glob("[0-9]*"):
    try:
        ticks = sum(map(int, (process / "stat").read_text().rpartition(")")[2].split()[11:15]))
        unit = re.search(r"[^/]+\.service|init\.scope", (process / "cgroup").read_text())
    except OSError:
        continue
    if unit:
        used[unit[0]] = used.get(unit[0], 0) + ticks * 10**9 // os.sysconf("SC_CLK_TCK")
print(json.dumps(used))
"""


def cpu_usage(lab: RunningLab) -> Counter[str]:
    """Return the CPU time used so far in nanoseconds, by unit and as `total`."""
    usage: Counter[str] = Counter()
    for host in lab.containers:
        usage.update(json.loads(lab.run(host, "python3 -S -", READ)))
    return usage


def main(seconds: float) -> None:
    lab = running()
    start, before = time.monotonic(), cpu_usage(lab)
    time.sleep(seconds)
    elapsed, after = time.monotonic() - start, cpu_usage(lab)
    for name, nanoseconds in (after - before).most_common():
        if (percent := nanoseconds / elapsed / 1e7) >= 0.1:
            print(f"{percent:6.1f} %  {name}")


if __name__ == "__main__":
    main(float(sys.argv[1]) if sys.argv[1:] else 120)
