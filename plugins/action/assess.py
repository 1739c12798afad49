# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller's half of `assess`: what to look for, the judgement, and the table."""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from ansible import context
from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.give_up import Loss, withheld
from ansible_collections.holdfast.platform.plugins.plugin_utils._assess import judge, packages, programs, table, wanted
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import settled
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue, plays
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

ARGUMENTS = {
    "state": {"type": "str", "choices": ["looked", "told", "ours"], "default": "looked"},
    "service": {"type": "str", "default": ""},
    "founding": {"type": "bool", "default": False},
    "found": {"type": "dict", "default": {}},
    "give_up": {"type": "list", "elements": "str", "default": []},
    "adopt": {"type": "list", "elements": "str", "default": []},
}

display = Display()


class ActionModule(ActionBase):
    """Action `holdfast.platform.assess`."""

    _requires_connection = False  # what works on a host connects by itself

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Do what `state` says."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, given = self.validate_argument_spec(ARGUMENTS)
        if given["state"] == "told":
            return result | self._tell(given)
        try:
            if given["state"] == "ours":
                return result | self._ours(task_vars or {}, given["service"])
            return result | self._look(task_vars or {}, founding=given["founding"])
        except InvalidError as error:
            raise AnsibleActionFail(str(error)) from error

    def _look(self, variables: Mapping[str, Any], *, founding: bool) -> dict[str, Any]:
        """Look at the host, and judge. Without `founding` a host that can't be looked at is a finding, no failure."""
        known = catalogue.load(check=False)
        inventory = Inventory(variables, self._templar)
        asked = plays.asked(known, context.CLIARGS.get("tags", ())) - {*context.CLIARGS.get("skip_tags", ())}
        asked &= plays.DEPLOYED or asked
        name = str(variables["inventory_hostname"])
        site, services = wanted.wanted(known, inventory, asked, name)
        key = settled.new_key() if founding else ""
        module = {
            "founding": founding,
            "services": wanted.request(services, site.files, variables, self._templar, self._loader),
            "peers": wanted.peers(site.site, name),
            "key": key,
        }
        began = time.time()
        try:
            done = self._execute_module("holdfast.platform.assess", module_args=module, task_vars=variables)
        except AnsibleError as error:  # no way in, or no password for sudo
            if founding:
                raise
            return {"changed": False, "rows": [asdict(judge.unreachable(str(error)))]}
        ended = time.time()
        settled.keep(name, key, done.pop("settled", {}))
        if done.get("failed"):
            if founding:
                return dict(done)
            return {"changed": False, "rows": [asdict(judge.unreachable(str(done.get("msg", done))))]}
        told = {"changed": False, "known": done["known"], "name": done["name"]}
        if "seen" not in done:
            return {**told, "rows": []}
        given = [inventory.setting(name, "") for name in ("mirror_directory", "mirror_lock")]
        rows = judge.judge(site.without(done["known"]), done["seen"], began, ended)
        rows += programs.missing(services, done["known"], done["seen"]["system"]["machine"], *given)
        told |= {"rows": [asdict(row) for row in rows], "seen": done["seen"]}
        if founding:
            told["packages"] = packages.together(services, done["seen"], variables, self._templar, self._loader)
        return told

    def _ours(self, variables: Mapping[str, Any], only: str) -> dict[str, Any]:
        """Refuse a host with a server of others. Services that share data count as one, such as Kubernetes' nodes."""
        known = catalogue.load(check=False)
        services = {
            name: {"data": list(service.data), "files": [], "requires": {}}
            for name, service in known.services.items()
            if name in variables["group_names"]
            if {*service.data} & {*known.service(only or name).data} and wanted.is_known_by_files(service)
        }
        if not services:
            return {"changed": False, "round_trips": 0}
        module = {"founding": True, "services": services}
        try:
            done = self._execute_module("holdfast.platform.assess", module_args=module, task_vars=variables)
        except AnsibleConnectionFailure:
            return {"changed": False}
        if places := sorted({place for found in done.get("seen", {}).get("data", {}).values() for place in found}):
            raise AnsibleActionFail(
                f"nothing was changed: the data in {', '.join(places)} are of a server that the site has not set up; "
                "`holdfast assess` says what to do, or leave this host out with --limit"
            )
        return dict(done) if done.get("failed") else {"changed": False}

    def _tell(self, given: Mapping[str, Any]) -> dict[str, Any]:
        """Print the table; of a run that is about to change hosts only what is in its way, if nothing is lost."""
        found = {host: [judge.Row(**row) for row in one.get("rows", ())] for host, one in given["found"].items()}
        rows = [row for rows in found.values() for row in rows if row.loss]
        losses: dict[str, list[str]] = {}
        for row in rows:
            if not (row.adoptable and row.loss in given["adopt"]):
                losses.setdefault(row.loss, []).append(row.what)
        for name in {row.loss for row in rows if row.adoptable} & {*losses}:
            losses[name].append(f"with site_adopt={name} (holdfast: --adopt {name}) the site has its data")
        named = [Loss(name, f"{name}: {'; '.join(what)}") for name, what in losses.items()]
        reasons = withheld(named, given["give_up"])
        reasons += dict.fromkeys(f"{row.what}; {row.way}" for rows in found.values() for row in rows if row.stops)
        if given["founding"] and not reasons:
            found = {host: [row for row in rows if row.effect == "in the way"] for host, rows in found.items()}
        for line in table.lines(found) if any(found.values()) else []:
            display.display(line)
        if given["founding"] and reasons:
            raise AnsibleActionFail("nothing was changed: " + "\n".join(reasons))
        return {"changed": False, "round_trips": 0}
