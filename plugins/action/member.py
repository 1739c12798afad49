# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `member`: run it in the module that has the service's guard."""

from __future__ import annotations

from ..plugin_utils._services.hooks import HookedAction


class ActionModule(HookedAction):
    """Action `holdfast.platform.member`."""

    OPERATION = "member"
