# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose paths on a host for files from the inventory."""

from __future__ import annotations

import itertools
import re
from collections.abc import Container
from pathlib import PurePath


def target(source: str, directory: str, suffix: str, taken: Container[str]) -> str:
    """Return an unused path that resembles the source name, so that the service's messages identify the file."""
    stem = re.sub(r"[^A-Za-z0-9_-]+", "_", PurePath(source).stem)[:100]
    names = itertools.chain([stem], (f"{stem}-{number}" for number in itertools.count(2)))
    return next(path for name in names if (path := f"{directory}/{name}{suffix}") not in taken)
