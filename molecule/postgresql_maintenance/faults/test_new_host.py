# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With one new, empty host in a running site, check mode predicts how it joins, and a real run adds it."""

from __future__ import annotations

import re

import pytest

from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded

SITE, VERIFY = ROOT / "playbooks/site.yml", ROOT / "playbooks/verify.yml"
HOST = "data-b1"


@pytest.mark.full
def test_check_mode_predicts_how_a_new_host_joins(lab: RunningLab) -> None:
    lab.renew(HOST)
    for limit in ([], ["--limit", HOST]):
        output = assert_succeeded(lab.play(SITE, "--check", "--diff", *limit))
        assert re.search(f"changed +{HOST} +Join the live cluster", output), output[-5000:]
        assert len(re.findall(f"changed +{HOST} +Start or restart the member", output)) == 3, output[-5000:]
        assert not re.search("changed .* Bootstrap (or join )?the cluster", output), output[-5000:]
    assert_succeeded(lab.play(SITE))
    assert_succeeded(lab.play(VERIFY))
