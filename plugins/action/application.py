# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `application`: fetch and upload artifacts, plan an attempt, and supply the logins."""

from __future__ import annotations

from functools import cached_property
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure
from ansible.utils.display import Display

from ..filter.network import endpoints
from ..module_utils._host.run import Failed
from ..modules.application import ARGUMENTS
from ..plugin_utils._application import artifacts, gates, layout, plan
from ..plugin_utils._artifacts import mirror
from ..plugin_utils._runs import contact, controller, result_file
from ..plugin_utils._secrets import etcd_login
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.model import Secret
from ..plugin_utils._secrets.store import read_secret
from ..plugin_utils._services.catalogue import Service, load
from ..plugin_utils._site.inventory import Inventory
from ..plugin_utils._site.problems import plain

STRATEGIES = ("rolling", "blue-green", "canary")


class ActionModule(SecretsAction):
    """Action `holdfast.platform.application`."""

    _requires_connection = False
    argument_spec = ARGUMENTS
    errors = (*SecretsAction.errors, Failed)

    @cached_property
    def inventory(self) -> Inventory:
        """The inventory as the current host sees it."""
        return Inventory(self.variables, self._templar)

    @property
    def cache(self) -> Path:
        """The controller's directory of artifacts."""
        return mirror.resolve_directory(self.setting("mirror_directory")) / "applications"

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Run the requested `step`."""
        arguments = {key: value for key, value in plain(arguments).items() if value is not None}
        service = load(check=False).service(arguments["name"])
        if not (application := service.application):
            raise AnsibleActionFail(f"{service.name} is not an application")
        if arguments["step"] == "fetch":
            release = artifacts.resolve(application, arguments["release"])
            file, site = artifacts.fetch(release, self.cache), Path(application["file"]).parents[1]
            passed = gates.check(release, file, arguments["gates"], site)
            return {"changed": False, "round_trips": 0, "release": release, "gates": passed}
        if arguments["step"] == "report":
            if not any("history" in one for one in arguments["survey"].values()):
                raise AnsibleActionFail("\n".join(one.get("msg", "") for one in arguments["survey"].values()))
            return result_file.deliver(plan.report(service.name, arguments["survey"]), self.variables, self._templar)
        if arguments["step"] == "begin":
            return self._begin(service, arguments)
        return self._on_host(service, arguments)

    def _begin(self, service: Service, arguments: dict[str, Any]) -> dict[str, Any]:
        settings = (service.application or {})["release"]
        strategy = arguments["strategy"] or settings["strategy"]
        if strategy not in (STRATEGIES if service.ports else STRATEGIES[:1]):
            reason = "needs an application with a port" if strategy in STRATEGIES else "unknown strategy"
            raise AnsibleActionFail(f"release_strategy ({strategy}): {reason}; use rolling")
        if arguments["migration"] not in ("", "rerun", "skip"):
            raise AnsibleActionFail(f"release_migration ({arguments['migration']}): must be rerun or skip")
        if arguments["release"] and strategy == "canary" and not self._prometheus_urls():
            raise AnsibleActionFail(f"{service.name}: a canary is judged by prometheus, which no host runs")
        begun = self._on_host(service, arguments | {"strategy": strategy})
        if begun.get("failed"):
            return begun
        hosts = self.inventory.hosts(service.name, load(check=False))
        zones = {host["name"]: host["zone"] for host in hosts if host["name"] in self.variables["ansible_play_hosts"]}
        steps = plan.steps(begun, zones, settings["steps"], beside=bool(service.ports))
        return begun | {"steps": steps, "lines": [step["title"] for step in steps]}

    def _prometheus_urls(self) -> list[str]:
        catalogue = load(check=False)
        port = catalogue.port("prometheus", "web", self.inventory.overrides())
        return list(endpoints(self.inventory.hosts("prometheus", catalogue), port))

    def _read(self, path: str) -> Secret:
        return read_secret(self.store, path, check=bool(self._task.check_mode))

    def _on_host(self, service: Service, arguments: dict[str, Any]) -> dict[str, Any]:
        name, host, catalogue = service.name, self.variables["inventory_hostname"], load(check=False)
        etcd = etcd_login.access(service, catalogue, self.inventory, self._read)
        if not etcd["endpoints"]:
            raise AnsibleActionFail(f"{name}: the release history needs etcd, which no host runs")
        arguments = arguments | {
            "spec": layout.specification(service, catalogue, self.inventory.overrides()),
            "etcd": etcd | {"controller": controller.name(), "host": host},
        }
        if arguments["step"] == "judge":
            login = {"user": "admin", "password": self._read("prometheus/web").current}
            arguments["prometheus"] = login | {"urls": self._prometheus_urls(), "ca": etcd["ca"]}
        try:
            result = self._execute_with_artifact(arguments)
        except AnsibleConnectionFailure as error:
            raise AnsibleActionFail(f"{host} is unreachable: {contact.reason(error)}") from None
        for note in result.pop("notes", ()):
            Display().warning(f"{name}: {note}")
        if "summary" in result:
            Display().display(f"{name}: {result['summary']}")
        return result

    def _execute_with_artifact(self, arguments: dict[str, Any]) -> dict[str, Any]:
        result = dict(self._execute_module(module_args=arguments, task_vars=self.variables))
        if "missing" not in result:
            return result
        file, shell = artifacts.fetch(result["missing"], self.cache), self._connection._shell
        remote = shell.join_path(shell.tmpdir or self._make_tmp_path(), file.name)
        try:
            self._transfer_file(str(file), remote)
            result = self._execute_module(module_args=arguments | {"artifact": remote}, task_vars=self.variables)
        finally:
            self._remove_tmp_path(shell.tmpdir)
        return {**result, "round_trips": 3}
