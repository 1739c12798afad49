# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller's half of `backup_list`: ask one host, or merge what all hosts read."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from ansible.errors import AnsibleActionFail

from ansible_collections.holdfast.platform.plugins.module_utils._copies.repository import Repository
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import contact, result_file
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import backup_list, plays
from ansible_collections.holdfast.platform.plugins.plugin_utils._status.action import MembersAction

#: Seconds until a host counts as unreachable, and seconds for it to read its repositories.
REACH, READ = 10, 300


class ActionModule(MembersAction):
    """Action `holdfast.platform.backup_list`."""

    ARGUMENTS = {  # noqa: RUF012
        "operation": {"type": "str", "choices": ["locate", "collect", "report"], "required": True},
        "services": {"type": "list", "elements": "str", "default": []},
        "survey": {"type": "dict", "default": {}},
    }

    def perform(self, given: Mapping[str, Any]) -> dict[str, Any]:
        """Do what `operation` says."""
        plays.selected(given["services"], self.catalogue, "backup")
        only = self.selected(given["services"])
        services = [one.name for one in self.services(self.target, only) if "backup" in one.verbs]
        if given["operation"] == "locate":
            clusters, error = self._execute("locate", services, REACH)
            return {"changed": False, "host": {"clusters": clusters, "error": error}}
        if given["operation"] == "collect":
            return {"changed": False, "host": self._collect(services, given["survey"])}
        repositories = backup_list.merge(given["survey"])
        asked = {service for host in given["survey"].values() for service in host}
        unconfigured = sorted(asked - {one["service"] for one in repositories})
        lines = backup_list.lines(repositories, unconfigured, detailed=bool(only))
        if repositories and all(one["error"] for one in repositories):
            raise AnsibleActionFail("\n".join(["No backup repository could be read.", *lines]))
        result = {"repositories": repositories, "lines": lines}
        return result | result_file.deliver(result, self.variables, self._templar)

    def _execute(self, operation: str, services: list[str], seconds: int) -> tuple[dict[str, Any], str]:
        if not services:
            return {}, ""
        arguments = {"operation": operation, "services": services}
        result, error = contact.execute(self, "holdfast.platform.backup_list", arguments, self.variables, seconds)
        return result.get("host", {}), error

    def _collect(self, services: list[str], located: Mapping[str, Any]) -> dict[str, Any]:
        if not (error := located[self.target]["error"]):
            services = backup_list.assigned(self.target, located)
            found, error = self._execute("collect", services, READ)
            if not error:
                return found
        return {service: [asdict(Repository("", error=f"{self.target}: {error}"))] for service in services}
