# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fixture of the `elasticsearch` scenario."""

from __future__ import annotations

from molecule.elasticsearch.conftest import search

__all__ = ["search"]
