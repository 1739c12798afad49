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

#: Seconds until a host counts as unreachable, and how many more a host that is alive gets for its repositories.
REACH, READ = 10, 300


class ActionModule(MembersAction):
    """Action `holdfast.platform.backup_list`."""

    ARGUMENTS = {  # noqa: RUF012
        "operation": {"type": "str", "choices": ["collect", "report"], "default": "collect"},
        "services": {"type": "list", "elements": "str", "default": []},
        "survey": {"type": "dict", "default": {}},
    }

    def perform(self, given: Mapping[str, Any]) -> dict[str, Any]:
        """Do what `operation` says."""
        plays.selected(given["services"], self.catalogue, "backup")
        only = self.selected(given["services"])
        if given["operation"] == "collect":
            return self._collect([one.name for one in self.services(self.target, only) if "backup" in one.verbs])
        repositories = backup_list.merge(given["survey"])
        asked = {service for host in given["survey"].values() for service in host}
        unconfigured = sorted(asked - {one["service"] for one in repositories})
        lines = backup_list.lines(repositories, unconfigured, detailed=bool(only))
        if repositories and all(one["error"] for one in repositories):
            raise AnsibleActionFail("\n".join(["No backup repository could be read.", *lines]))
        result = {"repositories": repositories, "lines": lines}
        return result | result_file.deliver(result, self.variables, self._templar)

    def _collect(self, services: list[str]) -> dict[str, Any]:
        if not services:
            return {"changed": False, "round_trips": 0, "host": {}}
        # First a call that returns at once: behind a jump host, a slow listing could not be told from a dead host.
        error = contact.execute(self, "ansible.builtin.ping", {}, self.variables, REACH)[1]
        if not error:
            module = "holdfast.platform.backup_list"
            result, error = contact.execute(self, module, {"services": services}, self.variables, READ)
        if error:
            unread = asdict(Repository("", error=f"{self.target}: {error}"))
            return {"changed": False, "host": {service: [unread] for service in services}}
        return {"changed": False, "round_trips": 2, "host": result["host"]}
