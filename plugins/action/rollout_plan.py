# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan a rolling reboot, a rolling restart or a switchover from the status of the hosts."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleActionFail

from ..plugin_utils._rollout import plan, switchover
from ..plugin_utils._runs import result_file
from ..plugin_utils._services import role_variables
from ..plugin_utils._status.action import MembersAction


class ActionModule(MembersAction):
    """Action `holdfast.platform.rollout_plan`."""

    ARGUMENTS = {  # noqa: RUF012
        "operation": {"type": "str", "choices": ["reboot", "restart", "switchover"], "required": True},
        "survey": {"type": "dict", "required": True},
        "service": {"type": "list", "elements": "str", "default": []},
        "zones": {"type": "list", "elements": "str", "default": []},
        "hosts": {"type": "list", "elements": "str", "default": []},
        "needed": {"type": "bool", "default": False},
        "all": {"type": "bool", "default": False},
        "target": {"type": "str", "default": ""},
    }

    def perform(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Return the plan, or fail with the reasons for refusing the operation."""
        placed = self.placed()
        guarded = [service.name for service in placed if role_variables.defines(service, "guard")]
        site = plan.Site(placed, self.carriers(), guarded, params["survey"], time.time())
        try:
            planned = self._plan(params, site)
        except plan.Refused as refusal:
            raise AnsibleActionFail(
                f"The {params['operation']} was refused, and nothing was changed.\n{refusal}"
            ) from None
        delivered = result_file.deliver(
            {key: planned[key] for key in ("hosts", "lines")}, self.variables, self._templar
        )
        return {**delivered, "plan": planned}

    def _plan(self, params: Mapping[str, Any], site: plan.Site) -> dict[str, Any]:
        zones, hosts = ([name.strip() for name in params[key] if name.strip()] for key in ("zones", "hosts"))
        if params["operation"] == "reboot":
            return plan.plan(plan.Request("", zones, hosts, params["needed"], params["all"]), site)
        names = self.selected(params["service"])
        if len(names) != 1:
            raise plan.Refused("site_service: specify exactly one service")
        service = self.catalogue.service(names[0])
        if params["operation"] == "switchover":
            return switchover.plan(service, params["target"], site)
        if service.units == ():
            raise plan.Refused(f"{service.name} has no systemd units of its own to restart; reboot its hosts instead")
        return plan.plan(plan.Request(service.name, zones, hosts), site)
