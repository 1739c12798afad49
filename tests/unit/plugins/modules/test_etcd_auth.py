# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check mode warns about an etcd cluster that it cannot read, but not about one that was never deployed."""

from __future__ import annotations

import json

import pytest

from tests.unit.module_process import check_module


@pytest.mark.parametrize(
    ("has_certificate", "listening", "warning"),
    [
        pytest.param(False, False, "", id="first deployment"),
        pytest.param(True, False, "etcd is not running on any member", id="all members down"),
        pytest.param(False, True, "cannot read the current state of etcd", id="new member of a running cluster"),
    ],
)
def test_check_mode_warning(has_certificate, listening, warning, *, serve, closed_url, certificate, tmp_path):
    files = dict.fromkeys(("ca", "certificate", "key"), str(certificate if has_certificate else tmp_path / "missing"))
    options = {**files, "endpoints": [serve({}).url if listening else closed_url], "password": "swordfish"}
    result = json.loads(check_module("etcd_auth", options).stdout)
    assert "enable authentication" in result["steps"]
    warnings = str(result.get("warnings"))
    assert warning in warnings
    assert ("everything is reported as a change" in warnings) is bool(warning)
