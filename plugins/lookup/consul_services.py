# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the services that a host registers in the Consul catalog."""

from __future__ import annotations

DOCUMENTATION = r"""
name: consul_services
short_description: Get the Consul service definitions for this host
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Includes the site's services on this host whose descriptor has C(login) or C(probe). Each is registered with its
    client port.
  - Each has a health check that requests C(probe) over HTTPS every 10 seconds. If there is no probe, or the probe needs
    a password, a TCP check of the port is used instead.
  - Custom services are added, and override site services of the same name. Their checks start as passing, unless they
    have C(status) or C(ttl).
options:
  _terms:
    description: Custom Consul service definitions, by name.
    type: list
    elements: dict
    required: true
  host:
    description: This host, as returned by P(holdfast.platform.hosts#lookup).
    type: dict
    required: true
  token:
    description: The ACL token that registers the services.
    type: str
    default: ""
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the services of this host
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.consul_services', {}, host=self) | map(attribute='name') }}"
  vars:
    self: "{{ lookup('holdfast.platform.hosts', 'site') | selectattr('name', 'equalto', inventory_hostname) | first }}"
"""

RETURN = r"""
_raw:
  description:
    - One item, the list of services, sorted by name.
  type: list
  elements: list
"""

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._services import catalogue as services_catalogue
from ..plugin_utils._services.lookup import SiteLookup

#: Consul's servers register themselves under this name.
SERVER_SERVICE = "consul"


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.consul_services', services, host=host)`."""

    def find(self, terms: list[Any]) -> list[list[dict[str, Any]]]:
        """Return a list that holds the list of services."""
        if len(terms) != 1 or not isinstance(terms[0], Mapping):
            raise AnsibleError("expected one mapping of services")
        overrides = self.inventory.overrides()
        services = {}
        for service in self.inventory.host_services(self.catalogue):
            ports = {port: self.catalogue.port(service.name, port, overrides) for port in service.ports}
            if service.name != SERVER_SERVICE and (
                generated := service_definition(service, self.get_option("host"), ports)
            ):
                services[service.name] = generated
        token = {"token": self.get_option("token")} if self.get_option("token") else {}
        services |= {name: with_passing_checks(definition) for name, definition in terms[0].items()}
        return [[{"name": name, **token, **definition} for name, definition in sorted(services.items())]]


def with_passing_checks(service: Mapping[str, Any]) -> dict[str, Any]:
    """Make a service's checks start as passing.

    Consul starts them as critical, so each agent restart would remove the service from DNS for up to one interval. TTL
    checks are left alone, because the agent persists their state.
    """

    def passing(check: Any) -> Any:
        return {"status": "passing", **check} if isinstance(check, Mapping) and "ttl" not in check else check

    result = dict(service)
    if result.get("check"):
        result["check"] = passing(result["check"])
    if isinstance(result.get("checks"), list):
        result["checks"] = [passing(check) for check in result["checks"]]
    return result


def service_definition(
    service: services_catalogue.Service, host: Mapping[str, str], ports: Mapping[str, int]
) -> dict[str, Any]:
    """Return the Consul definition of a site service; empty if the service has neither a login nor a probe.

    ports: the numbers of the service's ports, by name.
    """
    entry, probe = service.login or service.probe, service.probe
    if entry is None:
        return {}
    # The check passes until its first result. Otherwise, DNS answers would be empty while the Consul servers restart.
    check = {"name": "serves", "interval": "10s", "timeout": "5s", "status": "passing"}
    if probe and not any(metrics.port == probe.port and metrics.user for metrics in service.metrics):
        check["http"] = f"https://{host['address']}:{ports[probe.port]}{probe.path}"
        check["tls_server_name"] = host["fqdn"]
    else:
        check["tcp"] = f"{host['address']}:{ports[entry.port]}"
    return {"port": ports[entry.port], "checks": [check]}
