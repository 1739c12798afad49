# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The roles apply every setting that docs/security-benchmarks.md lists as kept."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.roles import ROOT, evaluate_in_role, site

pytestmark = pytest.mark.ansible

PAGE = (ROOT / "docs/security-benchmarks.md").read_text(encoding="utf-8")
KEPT = re.findall(r"^\| .+ \| kept \| (.*) \|$", PAGE, re.MULTILINE)
CLUSTER, DATABASE = site("kubernetes_node", "kubernetes"), site("etcd", "postgresql")
SETTINGS = {
    "kubernetes": (
        CLUSTER,
        "{{ __kubernetes_api_arguments }}",
        "{{ __kubernetes_controller_manager_arguments }}",
        "{{ __kubernetes_scheduler_arguments }}",
        "{{ {'kubernetes_pod_security_enforce': kubernetes_pod_security_enforce} }}",
    ),
    "kubernetes_node": (CLUSTER, "{{ __kubernetes_node_kubelet }}"),
    "postgresql": (
        DATABASE,
        "{{ __postgresql_dynamic.postgresql.parameters | combine(__postgresql_member_parameters) }}",
    ),
}


def test_roles_apply_the_settings_of_controls_documented_as_kept(tmp_path: Path) -> None:
    written = set()
    for role, (inventory, *expressions) in SETTINGS.items():
        for settings in evaluate_in_role(
            tmp_path / role, role, inventory, dict(zip("abcd", expressions, strict=False))
        ).values():
            written |= {f"{name}: {value}".lower().strip() for name, value in settings.items()}
    documented = {setting.strip().lower() for row in KEPT for setting in re.findall(r"`([\w-]+: .+?)`", row)}
    assert len(documented) > 20
    assert documented - written == set()
