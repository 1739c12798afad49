# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Summarize the restore drills of a run."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible import context

from ..plugin_utils._services import drills, plays
from ..plugin_utils._status.action import MembersAction


class ActionModule(MembersAction):
    """Action `holdfast.platform.drill_summary`."""

    ARGUMENTS = {  # noqa: RUF012
        "services": {"type": "list", "elements": "str", "default": []},
        "outcomes": {"type": "dict", "required": True},
    }

    def perform(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Compare the outcomes with the services that the run selected."""
        everything = params["services"] == ["all"]
        selected = plays.selected(params["services"], self.catalogue, "drill") or context.CLIARGS.get("tags", ())
        if not everything:
            self.selected(params["services"])  # refuses a service that the site does not have
        summary = drills.summarize(
            self.placed(), selected, params["outcomes"], everything=everything, check_mode=self._task.check_mode
        )
        return {"changed": False, "round_trips": 0, **summary}
