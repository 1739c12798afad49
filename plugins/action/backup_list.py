# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `backup_list`: query one host, or merge the results of all hosts."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from ansible.errors import AnsibleActionFail

from ..module_utils._backup.repository import Repository
from ..plugin_utils._runs import contact, result_file
from ..plugin_utils._services import backup_list, hooks, plays
from ..plugin_utils._status.action import MembersAction

#: Timeouts in seconds: for reaching a host, and for reading its repositories.
CONNECT_TIMEOUT, READ_TIMEOUT = 10, 300


class ActionModule(MembersAction):
    """Action `holdfast.platform.backup_list`."""

    ARGUMENTS = {  # noqa: RUF012
        "operation": {"type": "str", "choices": ["locate", "collect", "report"], "required": True},
        "services": {"type": "list", "elements": "str", "default": []},
        "survey": {"type": "dict", "default": {}},
    }

    def perform(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Run the requested `operation`."""
        plays.selected(params["services"], self.catalogue, "backup")
        selected = self.selected(params["services"])
        services = [item.name for item in self.services(self.target, selected) if "backup" in item.operations]
        if params["operation"] == "locate":
            clusters, error = self._execute("locate", services, CONNECT_TIMEOUT)
            return {"changed": False, "host": {"clusters": clusters, "error": error}}
        if params["operation"] == "collect":
            return {"changed": False, "host": self._collect(services, params["survey"])}
        repositories = backup_list.merge(params["survey"])
        queried = {service for host in params["survey"].values() for service in host}
        unconfigured = sorted(queried - {item["service"] for item in repositories})
        lines = backup_list.lines(repositories, unconfigured, detailed=bool(selected))
        if repositories and all(item["error"] for item in repositories):
            raise AnsibleActionFail("\n".join(["No backup repository could be read.", *lines]))
        result = {"repositories": repositories, "lines": lines}
        return result | result_file.deliver(result, self.variables, self._templar)

    def _execute(self, operation: str, services: list[str], seconds: int) -> tuple[dict[str, Any], str]:
        if not services:
            return {}, ""
        merged: dict[str, Any] = {}
        for module, own in hooks.group(services, lambda name: self.catalogue.service(name).hooks).items():
            invocation = hooks.invocation("backup_list", {"operation": operation, "services": own}, module)
            result, error = contact.execute(self, *invocation, self.variables, seconds)
            if error:
                return {}, error
            merged |= result.get("host", {})
        return merged, ""

    def _collect(self, services: list[str], located: Mapping[str, Any]) -> dict[str, Any]:
        if not (error := located[self.target]["error"]):
            services = backup_list.assigned(self.target, located)
            repositories, error = self._execute("collect", services, READ_TIMEOUT)
            if not error:
                return repositories
        return {service: [asdict(Repository("", error=f"{self.target}: {error}"))] for service in services}
