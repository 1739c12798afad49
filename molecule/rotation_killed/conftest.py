# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures from the `rotation` scenario."""

from __future__ import annotations

from molecule.rotation.conftest import rotation

__all__ = ["rotation"]
