# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `site_restore`."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Any

from ansible import context
from ansible.errors import AnsibleActionFail

from ..module_utils._backup.restic import BackupError, parse_target_time
from ..module_utils._cluster import data_loss
from ..modules.site_restore import ARGUMENTS
from ..plugin_utils._pki import site_ca
from ..plugin_utils._runs import human, result_file
from ..plugin_utils._secrets.model import SecretsError
from ..plugin_utils._secrets.store import open_store
from ..plugin_utils._services import backup_list, role_variables, site_restore
from ..plugin_utils._services.catalogue import Service
from ..plugin_utils._site.inputs import listed
from ..plugin_utils._status.action import MembersAction


class ActionModule(MembersAction):
    """Action `holdfast.platform.site_restore`."""

    ARGUMENTS = ARGUMENTS

    def perform(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Run the requested `operation`."""
        if absent := sorted(set(self.carriers()["base"]) - set(self.variables["ansible_play_hosts"])):
            raise AnsibleActionFail(
                f"the restore cannot continue without {human.abbreviate(absent)}: failed, unreachable or excluded by "
                "--limit. Fix the cause, or remove the hosts from the site, and rerun the same command"
            )
        steps = {"inspect": self._inspect, "check": self._check, "plan": self._plan, "summarize": self._summarize}
        try:
            return steps.get(params["operation"], self._on_host)(params)
        except SecretsError as error:
            raise AnsibleActionFail(str(error)) from None

    def _on_host(self, params: Mapping[str, Any]) -> dict[str, Any]:
        return dict(self._execute_module("holdfast.platform.site_restore", dict(params), task_vars=self.variables))

    def _restorable(self) -> list[Service]:
        return [service for service in self.placed() if service.has_own_restore]

    def _time(self, variable: str) -> float | None:
        text = self.inventory.setting(variable, "")
        try:
            return parse_target_time(str(text)) if text else None
        except BackupError as error:
            raise AnsibleActionFail(f"{variable}: {error}") from None

    def _confirmed(self) -> list[str]:
        return listed(self.inventory.setting(data_loss.VARIABLE, []))

    def _refuse(self, reasons: list[str]) -> None:
        if reasons:
            raise AnsibleActionFail("\n".join(["No data was changed:", *reasons]))

    def _inspect(self, params: Mapping[str, Any]) -> dict[str, Any]:
        services = [service for service in self.services(self.target, ()) if service.has_own_restore]
        signs = {
            # `prepare` writes the files in /etc.
            one.name: {"data": [p for p in one.data if not p.startswith("/etc/")], "unit": (one.units or [""])[0]}
            for one in services
        }
        result = self._on_host({**params, "services": signs})
        if "host" in result:
            result["host"]["unconfigured"] = [
                one.name
                for one in services
                if not one.backup  # the plan reads the repositories of the others
                and role_variables.read(one, "backups", self.variables, self._templar, self._loader) is False
            ]
        return result

    def _check(self, params: Mapping[str, Any]) -> dict[str, Any]:
        now, to, survey = time.time(), self._time("site_restore_time"), params["survey"]
        self._time("site_restore_failed_at")
        journal = site_restore.merge_journals([host["journal"] for host in survey.values()])
        reasons = site_restore.refusals(journal, {name: host["occupied"] for name, host in survey.items()}, to)
        selective = set(context.CLIARGS.get("tags", ())) - {"all"} or context.CLIARGS.get("skip_tags")
        if selective or self.inventory.setting("site_service", ""):
            reasons.append("the restore of a site includes every service: remove --tags, --skip-tags and site_service")
        store = open_store(self.variables, self._templar, self._loader)
        if not store.read(site_ca.OWNER):
            self._refuse([f"{store.describe(site_ca.OWNER)}: missing. The backups need the site's own secrets"])
        losses = {
            name: site_restore.empty_start(name, "it has no backup repository")
            for host in survey.values()
            for name in host["unconfigured"]
        }
        for name in (one.name for one in self._restorable() if one.backup and "backup" not in store.read(one.name)):
            losses[name] = site_restore.empty_start(name, f"{store.describe(name)} has no backup passphrase")
        unplanned = [loss for name, loss in losses.items() if name not in journal.get("services", ())]
        self._refuse(reasons + data_loss.unconfirmed(unplanned, self._confirmed()))
        if not journal or journal["to"] != to:
            started = journal.get("started") or float(self.inventory.setting("site_plan_started", now))
            journal = {"started": started, "cutoff": journal.get("cutoff", now), "to": to, "services": {}}
        listable = [one.name for one in self._restorable() if one.backup and "prepare" in one.operations]
        return {"changed": False, "journal": journal, "listed": [] if self._task.check_mode else listable}

    def _plan(self, params: Mapping[str, Any]) -> dict[str, Any]:
        if self._task.check_mode:
            return {"changed": False, "lines": ["Check mode installs nothing, so it cannot read the backups."]}
        services, repositories = self._restorable(), backup_list.merge(params["survey"])
        requested = {
            one.name: str(self.inventory.setting_of(one.name, f"{one.name}_restore_time", "")) for one in services
        }
        by_service = {
            name: [entry for entry in repositories if entry["service"] == name]
            for name in self.variables["site_restore_checked"]["listed"]
        }
        journal, losses = site_restore.plan(params["journal"], requested, by_service, self._confirmed())
        self._refuse(data_loss.unconfirmed(losses, ()))
        journal["saved"] = time.time()
        lines = site_restore.plan_lines(journal, time.time())
        result = {"changed": False, "journal": journal, "lines": lines}
        if self.inventory.setting("site_plan_only", False):
            plan = {"hosts": self.carriers()["base"], "services": journal["services"], "lines": lines}
            result |= result_file.deliver(plan, self.variables, self._templar)
        return result

    def _summarize(self, params: Mapping[str, Any]) -> dict[str, Any]:
        inspected = self._on_host({**params, "operation": "inspect"})
        if inspected.get("failed"):
            return inspected
        failed_at = self._time("site_restore_failed_at")
        metrics, lines = site_restore.summarize(inspected["host"]["journal"], failed_at, time.time())
        return {"metrics": metrics} | result_file.deliver({**metrics, "lines": lines}, self.variables, self._templar)
