# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class for actions that operate on a host's members, as the descriptors and the roles' guards describe them."""

from __future__ import annotations

import json
from collections.abc import Collection, Container, Mapping
from typing import Any

from ansible import context
from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from .._services import plays, probes, role_variables
from .._services.catalogue import Endpoint, Service, load
from .._site.inventory import Inventory
from .._site.problems import InvalidError, Problem, nearest

#: Guard keys that are slow to evaluate and that a status check does not need.
STOP_ONLY_KEYS = ("lock", "controller", "sentinels", "zones", "cluster", "program")


class MembersAction(ActionBase):  # type: ignore[misc]
    """An action that validates its arguments and loads the service catalog and the inventory."""

    _requires_connection = False  # actions that need the host connect on demand
    ARGUMENTS: Mapping[str, Any]

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Call `perform`. An error in the inventory or the arguments fails the task."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, validated = self.validate_argument_spec(dict(self.ARGUMENTS))
        self.variables: Mapping[str, Any] = task_vars or {}
        try:
            self.catalogue = load(check=False)
            self.inventory = Inventory(self.variables, self._templar)
            return result | self.perform(json.loads(json.dumps(validated)))
        except InvalidError as error:
            raise AnsibleActionFail(str(error)) from None

    def perform(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Run the action and return its result."""
        raise NotImplementedError

    @property
    def target(self) -> str:
        """The host that the module runs on."""
        return str(self._task.delegate_to or self.variables["inventory_hostname"])

    def setting(self, host: str, name: str) -> Any:
        """Return a host variable, or None if it is not set."""
        if host == self.variables["inventory_hostname"]:
            return self.inventory.setting(name, None)
        return self.inventory.settings([host], name).get(host)

    def placed(self) -> list[Service]:
        """Return the site's services in dependency order."""
        return self._services_in(self.inventory.groups_with_hosts())

    def selected(self, names: object, *, tags: bool = False) -> list[str]:
        """Return the services that an option selects; empty means all. tags: fall back to `--tags` without names."""
        chosen = plays.selected(names, self.catalogue)
        placed = [service.name for service in self.placed()]
        if len(chosen) == len(self.catalogue.services):
            return []
        if absent := [name for name in chosen if name not in placed]:
            reason = "the service is not part of this site"
            raise InvalidError(
                [Problem("the command line", "site_service", one, reason, nearest(one, placed)) for one in absent]
            )
        tagged = plays.selected_by_tags(self.catalogue, context.CLIARGS.get("tags", ()) if tags else ())
        return chosen or ([] if len(tagged) == len(self.catalogue.services) else sorted(tagged))

    def carriers(self) -> dict[str, list[str]]:
        """Return the hosts of each service of the site."""
        return {service.name: self.inventory.host_names(service.name, self.catalogue) for service in self.placed()}

    def services(self, host: str, only: Collection[str]) -> list[Service]:
        """Return the services of a host. only: empty for all."""
        groups = {group for group, hosts in self.variables["groups"].items() if host in hosts}
        return [service for service in self._services_in(groups) if not only or service.name in only]

    def _services_in(self, groups: Container[str]) -> list[Service]:
        """Return the services of a host in these groups, in dependency order."""
        site = self.inventory.groups_with_hosts()
        carried = {
            service.name
            for service in self.catalogue.host_services(groups, site)
            if not service.everywhere or service.is_in_inventory(site)
        }
        return [self.catalogue.services[name] for name in self.catalogue.order() if name in carried]

    def members(self, host: str, only: Collection[str]) -> list[dict[str, Any]]:
        """Return the module option `members` of a host, without guards."""
        address = str(self.setting(host, "address") or self.setting(host, "ansible_host") or host)
        return [
            {
                "service": service.name,
                "units": [f"{service.name}.service"] if service.units is None else list(service.units),
                # An agent such as the node exporter is installed on every host only at sites that use it.
                "optional": service.units is None or service.everywhere,
                "probe": self._endpoint(service, service.probe, address),
                "leader": self._endpoint(service, service.leader, address),
            }
            for service in self.services(host, only)
            if service.units is None or service.observable
        ]

    def _endpoint(self, service: Service, spec: Endpoint | None, address: str) -> dict[str, str] | None:
        if spec is None:
            return None
        port = self.catalogue.port(service.name, spec.port, self.inventory.overrides())
        pki = f"/etc/holdfast/pki/{service.name}"
        client_cert = next((cert.name for cert in service.certificates if "client" in cert.usage), None)
        own_ca = any(spec.port in cert.ports for cert in service.certificates)
        return {
            "url": f"https://{probes.host_port({'address': address}, port)}{spec.path}",
            **({"ca": f"{pki}/ca.crt"} if own_ca else {}),
            **({"certificate": f"{pki}/{client_cert}.crt", "key": f"{pki}/{client_cert}.key"} if client_cert else {}),
        }

    def guard(self, member: Mapping[str, Any], *, lock: bool = True) -> Any:
        """Return the role's `__<service>_guard` for a member on the current host, or None.

        Raises AnsibleError when it cannot be evaluated.
        """
        service, without = self.catalogue.service(member["service"]), () if lock else STOP_ONLY_KEYS
        guard = role_variables.read(service, "guard", self.variables, self._templar, self._loader, without=without)
        return guard or None
