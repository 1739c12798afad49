# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the audit log of a lab."""

from __future__ import annotations

import json
from typing import Any

from tests.lab.running import RunningLab


def records(lab: RunningLab, operation: str = "") -> list[dict[str, Any]]:
    """Return all records, or those of one operation, oldest first."""
    lines = (lab.lab.home / "evidence.jsonl").read_text(encoding="utf-8").splitlines()
    return [record for record in map(json.loads, lines) if operation in ("", record["operation"])]
