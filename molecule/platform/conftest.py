# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures from other scenarios."""

from __future__ import annotations

from molecule.applications.conftest import shop
from molecule.logs.conftest import logs
from molecule.operations.conftest import holdfast

__all__ = ["holdfast", "logs", "shop"]
