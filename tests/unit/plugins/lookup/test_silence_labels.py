# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The labels of a silence must name hosts, zones and services that exist in the site."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.roles import evaluate_in_role, site

pytestmark = pytest.mark.ansible

LOOKUP = "{{{{ lookup('holdfast.platform.silence_labels', {}) }}}}"
SITE = site("etcd", "postgresql", "prometheus")


def test_unknown_label_values_are_rejected_unless_check_is_disabled(tmp_path: Path) -> None:
    cases = {
        "several": "{'host': 'db1, db2', 'zone': '', 'service': 'postgresql'}",
        "unknown": "{'host': 'db1,db9', 'zone': 'x', 'service': 'postgres'}",
        "ended": "{'host': 'db9'}, check=false",
    }
    found = evaluate_in_role(
        tmp_path, "alertmanager", SITE, {name: LOOKUP.format(case) for name, case in cases.items()}
    )
    assert found["several"] == {"host": ["db1", "db2"], "service": ["postgresql"]}
    assert found["ended"] == {"host": ["db9"]}
    for message in ('("db9"): the site has no such host', "no such zone", "no such service; did you mean 'postgresql'"):
        assert message in found["unknown"]


def test_extra_prometheus_jobs_can_be_silenced(tmp_path: Path) -> None:
    templates = {"own": LOOKUP.format("{'service': 'switch'}")}
    found = evaluate_in_role(tmp_path, "alertmanager", SITE, templates, prometheus_extra_jobs=[{"job_name": "switch"}])
    assert found["own"] == {"service": ["switch"]}
