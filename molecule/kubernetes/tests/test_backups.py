# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup exists from the first deployment on."""

from __future__ import annotations

import json

from ansible_collections.holdfast.platform.plugins.module_utils._backup import restic
from molecule.kubernetes.conftest import CONTROL, Cluster

LIST_BACKUPS = """
import runpy
restic = runpy.run_path("/usr/local/lib/holdfast/kubernetes/backup")
found = restic["list_all_backups"](restic["load"]("/etc/holdfast/backup/kubernetes/settings.json"))
print(restic["json"].dumps({name: [backup.time for backup in backups] for name, backups in found.items()}))
"""


def test_bootstrap_takes_the_initial_backups(cluster: Cluster) -> None:
    """The timer does not fire until the next full hour."""
    bootstrapped = restic.parse_time(cluster.get_json("namespace kube-system")["metadata"]["creationTimestamp"])
    backups = json.loads(cluster.lab.run(CONTROL[0], "python3 -", LIST_BACKUPS))
    assert len(backups) == 2
    assert all(min(times) < bootstrapped + 900 for times in backups.values()), (bootstrapped, backups)
