# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Delete the orders that are older than a year."""

from __future__ import annotations

from .database import execute

deleted = execute("DELETE FROM orders WHERE at < now() - interval '1 year' RETURNING id")
print(f"deleted {len(deleted)} orders")  # noqa: T201 - the job's log
