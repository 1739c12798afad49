# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The loss of all hosts. This test replaces them."""

from __future__ import annotations

import re

from molecule.kubernetes_addons.conftest import WORKLOADS, Site
from tests import disasters
from tests.lab.running import RunningLab
from tests.operating import Holdfast


def test_one_command_brings_back_the_cluster_and_its_volumes(lab: RunningLab) -> None:
    site = Site(lab)
    for namespace in WORKLOADS:
        site.shell(namespace, "head -c 100000 /dev/urandom > last")
    files = site.files()
    site.holdfast("backup")
    lab = disasters.wipe(lab)

    output = Holdfast(lab)("restore", "--all", "--yes")

    print(summary := output[output.rindex("SERVICE") :])
    assert re.search(r"velero +\S+Z +\d+ min", summary), "the summary has no RPO for the volumes"
    restored = Site(lab)
    assert restored.files() == files
    assert restored.certificate("restored")["tls.crt"]
    restored.holdfast("backup", "velero")
    restored.holdfast("verify", "kubernetes_apps,velero")
