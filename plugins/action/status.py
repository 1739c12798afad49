# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller's half of `status`: ask one host, or add up what all hosts reported."""

from __future__ import annotations

import time
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import (
    contact,
    evidence,
    evidence_file,
    human,
    result_file,
    warm,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._status import request, screen, summary, unverifiable
from ansible_collections.holdfast.platform.plugins.plugin_utils._status.action import MembersAction

# Ansible imports this file before it forks. A status has no generated plays, whose lookup would do this.
warm.caches()


class ActionModule(MembersAction):
    """Action `holdfast.platform.status`."""

    ARGUMENTS = {  # noqa: RUF012
        "operation": {"type": "str", "choices": ["collect", "triage", "report"], "default": "collect"},
        "services": {"type": "list", "elements": "str", "default": []},
        "timeout": {"type": "int", "default": 5},
        "survey": {"type": "dict", "default": {}},
        "width": {"type": "int", "default": 80},
        "failures": {"type": "dict", "default": {}},
        "skipped": {"type": "list", "elements": "str", "default": []},
    }

    def perform(self, given: Mapping[str, Any]) -> dict[str, Any]:
        """Do what `operation` says."""
        only = self.selected(given["services"], tags=True)
        if given["operation"] == "collect":
            return {"changed": False, "host": self._collect(only, given["timeout"])}
        if given["operation"] == "report":
            return self._report(only, given)
        down = [host for host, one in given["survey"].items() if one["error"]]
        skipped = unverifiable.services(self.placed(), self.carriers(), down)
        return {
            "changed": False,
            "round_trips": 0,
            "skipped_services": [one for one in skipped if not only or one in only],
        }

    def _collect(self, only: list[str], timeout: int) -> dict[str, Any]:
        host = self.target
        members, unasked = self.members(host, only), {}
        for member in members if host == self.variables["inventory_hostname"] else ():
            try:
                member.update(self.guarded([member], lock=False)[0])
            except AnsibleError as error:  # such as a secret that no deployment has created yet
                unasked[member["service"]] = f"cannot log in: {error}"
        arguments = {"members": members, "timeout": timeout}
        result, error_text = contact.execute(self, "holdfast.platform.status", arguments, self.variables, timeout)
        reports = result.get("members", {})
        for service in unasked.keys() & reports.keys():
            reports[service]["problems"].append(unasked[service])
        return {
            "zone": str(self.setting(host, "zone") or ""),
            "error": error_text,
            "expected": [one.name for one in self.services(host, only) if request.observable(one)],
            "members": reports,
            "backups": result.get("backups", []),
            "certificates": result.get("certificates", {}),
            "reboot": result.get("reboot", ""),
            "journal": result.get("journal", {}),
        }

    def _report(self, only: list[str], given: Mapping[str, Any]) -> dict[str, Any]:
        records = []
        with suppress(evidence.EvidenceError):
            records = evidence.readable(evidence.read(evidence_file.path(self.variables, self._templar))[0])
        failed: dict[str, list[str]] = {}
        for host, services in given["failures"].items():
            for service in services:
                failed.setdefault(service, []).append(host)
        site = {
            "name": str(self.inventory.setting("site_name", "holdfast")),
            "now": time.time(),
            "carriers": self.carriers(),
            "restore_tests": summary.restore_tests(records),
            "failed": failed,
        }
        status = summary.summarize(
            (one for one in self.placed() if not only or one.name in only), given["survey"], site
        )
        unlisted = sorted(failed.keys() - {one["name"] for one in status["services"]})
        notes = [f"{name}: verification failed on {human.some(failed[name])}" for name in unlisted]
        if given["skipped"]:
            notes.append(f"not verified in depth while hosts are unreachable: {', '.join(given['skipped'])}")
        lines = screen.lines(status, given["width"], notes)
        return {**result_file.deliver({**status, "lines": lines}, self.variables, self._templar), "status": status}
