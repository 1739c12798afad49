# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up what a host has to tell Consul's catalogue."""

from __future__ import annotations

DOCUMENTATION = r"""
name: consul_services
short_description: The services of this host, as Consul defines services
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Takes the site's services on this host whose descriptor has C(login) or C(probe). The port is where programs log in.
  - Each has a check every 10 seconds, C(probe) over HTTPS. Where there is none, or it wants a password, the port has to
    take connections.
  - Services of one's own come on top, and count when both have a name. Their checks start as passing, unless
    they have C(status) or C(ttl).
options:
  _terms:
    description: Services of one's own by name, as Consul defines them.
    type: list
    elements: dict
    required: true
  host:
    description: This host, as P(holdfast.platform.hosts#lookup) gives it.
    type: dict
    required: true
  token:
    description: The token that registers them.
    type: str
    default: ""
"""

EXAMPLES = r"""
- name: Show what this host offers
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
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

#: Consul's servers register themselves under this name.
OWN = "consul"


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.consul_services', services, host=host)`."""

    def run(
        self, terms: list[Any], variables: dict[str, Any] | None = None, **kwargs: Any
    ) -> list[list[dict[str, Any]]]:
        """Return a list that holds the list of services."""
        self.set_options(var_options=variables, direct=kwargs)
        if len(terms) != 1 or not isinstance(terms[0], Mapping):
            raise AnsibleError("give one mapping of services")
        try:
            catalogue = services_catalogue.load(check=False)
            inventory = Inventory(variables or {}, self._templar)
            overrides = inventory.overrides()
            found = {}
            for service in inventory.carried(catalogue):
                ports = {port: catalogue.port(service.name, port, overrides) for port in service.ports}
                if service.name != OWN and (offered := offer(service, self.get_option("host"), ports)):
                    found[service.name] = offered
        except InvalidError as error:
            raise AnsibleError(str(error)) from error
        token = {"token": self.get_option("token")} if self.get_option("token") else {}
        found |= {name: starting_healthy(given) for name, given in terms[0].items()}
        return [[{"name": name, **token, **given} for name, given in sorted(found.items())]]


def starting_healthy(service: Mapping[str, Any]) -> dict[str, Any]:
    """Let checks pass until their first result. Consul starts them as critical, so each restart of an agent would take
    its services out of DNS for up to one interval. The agent remembers the state of a TTL check."""

    def passing(check: Any) -> Any:
        return {"status": "passing", **check} if isinstance(check, Mapping) and "ttl" not in check else check

    found = dict(service)
    if found.get("check"):
        found["check"] = passing(found["check"])
    if isinstance(found.get("checks"), list):
        found["checks"] = [passing(check) for check in found["checks"]]
    return found


def offer(service: services_catalogue.Service, host: Mapping[str, str], ports: Mapping[str, int]) -> dict[str, Any]:
    """Return a service of the site as Consul defines it; nothing for one that nobody asks for anything.

    ports: the numbers of the service's ports, by name.
    """
    entry, probe = service.login or service.probe, service.probe
    if entry is None:
        return {}
    # Until the first look the member counts as one that serves: or names would be empty while Consul's servers restart.
    check = {"name": "serves", "interval": "10s", "timeout": "5s", "status": "passing"}
    if probe and not any(metrics.port == probe.port and metrics.user for metrics in service.metrics):
        check["http"] = f"https://{host['address']}:{ports[probe.port]}{probe.path}"
        check["tls_server_name"] = host["fqdn"]
    else:
        check["tcp"] = f"{host['address']}:{ports[entry.port]}"
    return {"port": ports[entry.port], "checks": [check]}
