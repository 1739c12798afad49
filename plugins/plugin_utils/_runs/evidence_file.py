# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Locate a site's audit log."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .._secrets.store import beside_site
from .evidence import EvidenceError


def path(variables: Mapping[str, Any], templar: Any) -> Path:
    """Return the path from a run's variables. Raises EvidenceError if it cannot be determined."""
    configured = templar.template(variables.get("evidence_file"))
    if configured:
        return Path(str(configured)).expanduser()
    secrets = templar.template(variables.get("secrets_dir"))
    name = "evidence.jsonl"
    default = Path(str(secrets)).expanduser().parent / name if secrets else beside_site(variables, name)
    if default is None:
        raise EvidenceError("evidence_file: is not set, and this inventory has no directory; set it")
    return default
