# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller side of `assess`: builds the request, evaluates the host's facts and prints the report."""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import asdict
from functools import partial
from typing import Any

from ansible import context
from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils._cluster.data_loss import Loss, unconfirmed
from ..plugin_utils._artifacts import lock, site_versions
from ..plugin_utils._assess import binaries, desired_state, findings, table
from ..plugin_utils._runs import result_cache
from ..plugin_utils._services import catalogue, plays
from ..plugin_utils._site.inventory import Inventory
from ..plugin_utils._site.problems import InvalidError

ARGUMENTS = {
    "state": {"type": "str", "choices": ["inspected", "reported", "managed"], "default": "inspected"},
    "service": {"type": "str", "default": ""},
    "bootstrap": {"type": "bool", "default": False},
    "findings": {"type": "dict", "default": {}},
    "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
    "adopt": {"type": "list", "elements": "str", "default": []},
}

display = Display()


class ActionModule(ActionBase):
    """Action `holdfast.platform.assess`."""

    _requires_connection = False  # the states that run on a host connect on demand

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the operation that `state` selects."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, arguments = self.validate_argument_spec(ARGUMENTS)
        if arguments["state"] == "reported":
            return result | self._report(arguments)
        try:
            if arguments["state"] == "managed":
                return result | self._require_managed(task_vars or {}, arguments["service"])
            return result | self._inspect(task_vars or {}, bootstrap=arguments["bootstrap"])
        except InvalidError as error:
            raise AnsibleActionFail(str(error)) from None

    def _inspect(self, variables: Mapping[str, Any], *, bootstrap: bool) -> dict[str, Any]:
        """Inspect and evaluate the host. Without `bootstrap`, a failed inspection is a finding and not an error."""
        service_catalogue = catalogue.load(check=False)
        inventory = Inventory(variables, self._templar)
        requested = plays.selected_by_tags(service_catalogue, context.CLIARGS.get("tags", ())) - {
            *context.CLIARGS.get("skip_tags", ())
        }
        requested &= plays.DEPLOYED or requested
        name = str(variables["inventory_hostname"])
        site, services = desired_state.for_host(service_catalogue, inventory, requested, name)
        key = result_cache.new_key() if bootstrap else ""
        module = {
            "bootstrap": bootstrap,
            "services": desired_state.request(services, site.files, variables, self._templar, self._loader),
            "peers": desired_state.peers(site.site, name),
            "key": key,
        }
        started = time.time()
        try:
            response = self._execute_module("holdfast.platform.assess", module_args=module, task_vars=variables)
        except AnsibleError as error:  # the login failed, or the sudo password is missing
            if bootstrap:
                raise
            return {"changed": False, "rows": [asdict(findings.unreachable(str(error)))]}
        finished = time.time()
        result_cache.store_results(name, key, response.pop("settled", {}))
        if response.get("failed"):
            if bootstrap:
                return dict(response)
            return {"changed": False, "rows": [asdict(findings.unreachable(str(response.get("msg", response))))]}
        result = {"changed": False, "known": response["known"], "name": response["name"]}
        directory, file = (inventory.setting(name, "") for name in ("mirror_directory", "mirror_lock"))
        load_lock = partial(lock.load, file, chosen=site_versions.chooser(variables, self._templar))
        mismatched = binaries.mismatched(services, directory, load_lock)
        if "seen" not in response:
            return {**result, "rows": [asdict(row) for row in mismatched]}
        rows = findings.evaluate(site.without(response["known"]), response["seen"], started, finished)
        machine = response["seen"]["system"]["machine"]
        rows += mismatched or binaries.missing(services, response["known"], machine, directory, load_lock)
        result |= {"rows": [asdict(row) for row in rows], "seen": response["seen"]}
        if bootstrap:
            result["packages"] = desired_state.combined_packages(
                services, response["seen"], variables, self._templar, self._loader
            )
        return result

    def _require_managed(self, variables: Mapping[str, Any], only: str) -> dict[str, Any]:
        """Fail if the host has an unmanaged server. Services that share data, like Kubernetes nodes, count as one."""
        service_catalogue = catalogue.load(check=False)
        services = {
            name: {"data": list(service.data), "files": [], "requires": {}}
            for name, service in service_catalogue.services.items()
            if name in variables["group_names"]
            if {*service.data} & {*service_catalogue.service(only or name).data}
            and desired_state.applies_bundle(service)
        }
        if not services:
            return {"changed": False, "round_trips": 0}
        module = {"bootstrap": True, "services": services}
        try:
            response = self._execute_module("holdfast.platform.assess", module_args=module, task_vars=variables)
        except AnsibleConnectionFailure:
            return {"changed": False}
        if directories := sorted(set().union(*response.get("seen", {}).get("data", {}).values())):
            raise AnsibleActionFail(
                f"nothing was changed: the data in {', '.join(directories)} belongs to a server that the site does not "
                "manage; run `holdfast assess` for the remedy, or exclude this host with --limit"
            )
        return dict(response) if response.get("failed") else {"changed": False}

    def _report(self, arguments: Mapping[str, Any]) -> dict[str, Any]:
        """Print the report. Before a deployment that nothing blocks, print only the "in the way" findings."""
        rows_by_host = {
            host: [findings.Row(**row) for row in host_result.get("rows", ())]
            for host, host_result in arguments["findings"].items()
        }
        rows = [row for rows in rows_by_host.values() for row in rows if row.loss]
        losses: dict[str, list[str]] = {}
        for row in rows:
            if not (row.adoptable and row.loss in arguments["adopt"]):
                losses.setdefault(row.loss, []).append(row.what)
        for name in {row.loss for row in rows if row.adoptable} & {*losses}:
            losses[name].append(f"use site_adopt={name} (holdfast: --adopt {name}) to adopt its data into the site")
        named_losses = [Loss(name, f"{name}: {'; '.join(descriptions)}") for name, descriptions in losses.items()]
        reasons = unconfirmed(named_losses, arguments["confirm_data_loss"])
        reasons += dict.fromkeys(
            f"{row.what}; {row.way}" for rows in rows_by_host.values() for row in rows if row.stops
        )
        if arguments["bootstrap"] and not reasons:
            rows_by_host = {
                host: [row for row in rows if row.effect == "in the way"] for host, rows in rows_by_host.items()
            }
        for line in table.lines(rows_by_host) if any(rows_by_host.values()) else []:
            display.display(line)
        if arguments["bootstrap"] and reasons:
            raise AnsibleActionFail("nothing was changed: " + "\n".join(reasons))
        return {"changed": False, "round_trips": 0}
