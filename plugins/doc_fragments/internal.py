# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Marks a plugin that is not part of the public API."""

    DOCUMENTATION = r"""
options: {}
notes:
  - B(Internal.) This plugin exists for the collection's roles and playbooks, and is not designed for use on its own.
"""
