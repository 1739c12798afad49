# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `rollout`: describe the host's members and guards, check its peers, and wait for it to boot."""

from __future__ import annotations

import time
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure, AnsibleError

from ..plugin_utils._rollout import plan
from ..plugin_utils._runs import contact, deadline
from ..plugin_utils._services import hooks
from ..plugin_utils._status.action import MembersAction
from ..plugin_utils._status.summary import member_state

#: Seconds for one attempt to reach a host that is booting.
CONNECT_TIMEOUT = 15


class ActionModule(MembersAction):
    """Action `holdfast.platform.rollout`."""

    ARGUMENTS = {  # noqa: RUF012
        "step": {
            "type": "str",
            "choices": ["enqueue", "check", "reboot", "restart", "switchover", "recover", "abort", "finish"],
            "required": True,
        },
        "name": {"type": "str", "default": ""},
        "services": {"type": "list", "elements": "str", "default": []},
        "entry": {"type": "dict", "default": {}},
        "peers": {"type": "dict", "default": {}},
        "survey": {"type": "dict", "default": {}},
        "healthy": {"type": "list", "elements": "str", "default": []},
        "target": {"type": "str", "default": ""},
        "timeout": {"type": "int", "default": 600},
    }

    def perform(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Run the requested step. A lost connection fails the task, so that the play can still clean up."""
        host, step = str(self.variables["inventory_hostname"]), params["step"]
        arguments = {key: params[key] for key in ("step", "name", "entry", "healthy", "target", "timeout")}
        if step not in ("enqueue", "finish"):
            members = self.members(host, params["services"])
            arguments["members"] = [{**member, "guard": self.guard(member)} for member in members]
        if step == "check":
            self._check_peers(host, params["peers"], params["survey"])
        try:
            return self._reboot(arguments) if step == "reboot" else self._module(arguments)
        except AnsibleConnectionFailure as error:
            raise AnsibleActionFail(f"{self.target} is unreachable: {contact.reason(error)}") from None

    def _module(self, arguments: Mapping[str, Any]) -> dict[str, Any]:
        modules = hooks.group(arguments.get("members", ()), lambda member: hooks.named_by(member, "guard"))
        if len(modules) > 1:
            raise AnsibleActionFail(
                f"{self.target}: one process must hold all guards of a host, but they are in {', '.join(modules)}; "
                "bring the hooks of these services in one module"
            )
        return dict(self._execute_module(*hooks.invocation("rollout", arguments, *modules), task_vars=self.variables))

    def _check_peers(self, host: str, peers: Mapping[str, list[str]], survey: Mapping[str, Any]) -> None:
        """Guard the services that have no guard of their own: their other members must be up."""
        reasons = [
            plan.objection(
                self.catalogue.service(service),
                {name: member_state(survey[name], service) in plan.SERVING for name in names},
            )
            for service, names in peers.items()
        ]
        if any(reasons):
            raise AnsibleActionFail(f"{host} cannot go down: {'; '.join(filter(None, reasons))}")

    def _boot_id(self) -> str:
        """Return the host's boot ID; empty while it cannot be read."""
        with suppress(AnsibleError, deadline.Expired), deadline.within(CONNECT_TIMEOUT):
            result = self._low_level_execute_command("cat /proc/sys/kernel/random/boot_id", sudoable=False)
            if result["rc"] == 0 and result["stdout"].strip():
                return str(result["stdout"].split()[-1])
        with suppress(AnsibleError, deadline.Expired), deadline.within(CONNECT_TIMEOUT):
            self._connection.reset()  # a multiplexed connection outlives its host
        return ""

    def _reboot(self, arguments: Mapping[str, Any]) -> dict[str, Any]:
        before = self._boot_id()
        if not before:
            raise AnsibleActionFail(f"{self.target} is unreachable, and was not rebooted")
        try:
            result = self._module(arguments)
        except AnsibleConnectionFailure:  # the reboot may be in progress: poll, and do not request it again
            result = {"changed": True}
        if result.get("failed"):
            return result
        end = time.monotonic() + arguments["timeout"]
        while (now := self._boot_id()) in ("", before):
            if time.monotonic() > end:
                state = "has not rebooted" if now else "is still unreachable"
                raise AnsibleActionFail(f"{self.target} {state} after {arguments['timeout']} s; check its console")
            time.sleep(2)
        # sshd accepts logins early, and the first connections may still be dropped.
        while error := contact.execute(self, "ansible.builtin.ping", {}, self.variables, CONNECT_TIMEOUT)[1]:
            if time.monotonic() > end:
                raise AnsibleActionFail(f"{self.target} has not finished booting: {error}")
            time.sleep(2)
        return result
