# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fixtures of the scenario `kong_database`."""

from __future__ import annotations

from molecule.kong_database.conftest import everywhere, front, gate

__all__ = ["everywhere", "front", "gate"]
