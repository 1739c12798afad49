# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `status`: query one host, or aggregate the reports of all hosts."""

from __future__ import annotations

import time
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._runs import contact, evidence, evidence_file, human, result_file
from ..plugin_utils._services import hooks
from ..plugin_utils._status import screen, summary
from ..plugin_utils._status.action import MembersAction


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

    def perform(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Run the requested operation."""
        only = self.selected(params["services"], tags=True)
        if params["operation"] == "collect":
            return {"changed": False, "host": self._collect(only, params["timeout"])}
        if params["operation"] == "report":
            return self._report(only, params)
        down = [host for host, item in params["survey"].items() if item["error"]]
        skipped = summary.unverifiable(self.placed(), self.carriers(), down)
        return {
            "changed": False,
            "round_trips": 0,
            "skipped_services": [item for item in skipped if not only or item in only],
        }

    def _query(self, members: list[dict[str, Any]], timeout: int) -> tuple[dict[str, Any], str]:
        """Return the merged results of the modules that have the members' hooks, or the first error."""
        merged: dict[str, Any] = {}
        for module, own in hooks.group(members, lambda member: hooks.named_by(member, "guard")).items():
            invocation = hooks.invocation("status", {"members": own, "timeout": timeout}, module)
            result, error = contact.execute(self, *invocation, self.variables, timeout)
            if error:
                return {}, error
            merged = result | {key: merged.get(key, {}) | result.get(key, {}) for key in ("members", "certificates")}
        return merged, ""

    def _collect(self, only: list[str], timeout: int) -> dict[str, Any]:
        host = self.target
        members, login_errors = self.members(host, only), {}
        for member in members if host == self.variables["inventory_hostname"] else ():
            try:
                member["guard"] = self.guard(member, lock=False)
            except AnsibleError as error:  # such as a secret that no deployment has created yet
                login_errors[member["service"]] = f"cannot log in: {error}"
        result, error_text = self._query(members, timeout)
        reports = result.get("members", {})
        for service in login_errors.keys() & reports.keys():
            reports[service]["problems"].append(login_errors[service])
        return {
            "zone": str(self.setting(host, "zone") or ""),
            "error": error_text,
            "expected": [service.name for service in self.services(host, only) if service.observable],
            "members": reports,
            "backups": result.get("backups", []),
            "offsite_synced": result.get("offsite_synced", {}),
            "certificates": result.get("certificates", {}),
            "reboot": result.get("reboot", ""),
            "journal": result.get("journal", {}),
        }

    def _report(self, only: list[str], params: Mapping[str, Any]) -> dict[str, Any]:
        records = []
        with suppress(evidence.EvidenceError):
            records = evidence.valid_records(evidence.read(evidence_file.path(self.variables, self._templar))[0])
        failed: dict[str, list[str]] = {}
        for host, services in params["failures"].items():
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
            (entry for entry in self.placed() if not only or entry.name in only), params["survey"], site
        )
        unlisted = sorted(failed.keys() - {entry["name"] for entry in status["services"]})
        notes = [f"{name}: verification failed on {human.abbreviate(failed[name])}" for name in unlisted]
        if params["skipped"]:
            notes.append(f"not verified in depth while hosts are unreachable: {', '.join(params['skipped'])}")
        lines = screen.lines(status, params["width"], notes)
        return {**result_file.deliver({**status, "lines": lines}, self.variables, self._templar), "status": status}
