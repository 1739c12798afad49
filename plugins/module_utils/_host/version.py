# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Version parsing for numeric comparison."""

from __future__ import annotations

import re

from .run import Failed

Version = tuple[int, int, int]


def parse(version: str) -> Version:
    """Return (major, minor, patch) for a version such as v1.36.3 or 3.6.8-0. Raises Failed."""
    match = re.match(r"v?(\d+)\.(\d+)\.(\d+)", version)
    if not match:
        raise Failed(f"'{version}' is not a valid version; expected a version such as v1.36.3")
    major, minor, patch = map(int, match.groups())
    return major, minor, patch
