# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Prometheus metric for files that were changed manually."""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._bundle import drifted


@pytest.mark.parametrize(
    ("change", "count"),
    [
        (lambda _: None, 0),
        (lambda file: file.write_text("other", encoding="utf-8"), 1),
        (lambda file: file.chmod(0o600), 1),
        (lambda file: file.unlink(), 1),
    ],
)
def test_drift_metric_counts_changed_files(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], change: Callable[[Path], None], count: int
) -> None:
    file = tmp_path / "etc/demo.conf"
    file.parent.mkdir()
    file.write_text("a", encoding="utf-8")
    file.chmod(0o644)
    recorded = {
        "type": "file",
        "sha256": hashlib.sha256(b"a").hexdigest(),
        "mode": 0o644,
        "uid": os.getuid(),
        "gid": os.getgid(),
    }
    for name, generation, files in (("demo", 3, {str(file): recorded}), ("gone", 0, {})):
        (tmp_path / f"bundles/{name}/generations").mkdir(parents=True)
        (tmp_path / f"bundles/{name}/current").write_text(json.dumps({"generation": generation}), encoding="utf-8")
        (tmp_path / f"bundles/{name}/generations/3.json").write_text(json.dumps({"files": files}), encoding="utf-8")
    change(file)
    assert drifted.main(str(tmp_path / "metrics/drift.prom"), str(tmp_path / "bundles")) == 0
    lines = (tmp_path / "metrics/drift.prom").read_text(encoding="utf-8").splitlines()
    assert lines[2:] == [f'holdfast_drifted_files{{bundle="demo"}} {count}', 'holdfast_drifted_files{bundle="gone"} 0']
    assert capsys.readouterr().out == (f"changed by hand: {file}\n" if count else "")
