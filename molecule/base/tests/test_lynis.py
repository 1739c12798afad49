# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every Lynis warning must be justified in docs/security-benchmarks.md."""

from __future__ import annotations

import re

import pytest

from tests.integration.conftest import ROOT, RunningLab

HOST = "app-c1"
AUDIT = """
DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends lynis >&2
lynis audit system --quick --no-colors >&2
cat /var/log/lynis-report.dat
"""


@pytest.mark.full
def test_every_warning_has_a_documented_reason(lab: RunningLab, capsys: pytest.CaptureFixture[str]) -> None:
    page = (ROOT / "docs/security-benchmarks.md").read_text(encoding="utf-8")
    reasons = set(re.findall(r"^\| `([A-Z]+-\d+)` \| .+ \|$", page, re.MULTILINE))
    report = lab.run(HOST, AUDIT, timeout=900)
    (index,) = re.findall(r"^hardening_index=(\d+)$", report, re.MULTILINE)
    warnings = dict(re.findall(r"^warning\[\]=(\S+?)\|([^|]*)", report, re.MULTILINE))
    with capsys.disabled():
        print(f"\nLynis: hardening index {index} of 100, {len(warnings)} warnings")
    assert {name: text for name, text in warnings.items() if name not in reasons} == {}
