# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of the trust module: issue the probe certificates that test which CAs a host trusts."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any

from ansible.errors import AnsibleActionFail

from ..plugin_utils._pki import authority, site_ca
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._services import catalogue as services_catalogue
from ..plugin_utils._site import flows
from ..plugin_utils._site.inventory import Inventory

#: The CA version that each state tests.
VERSIONS = {"accepted": "next", "served": "current", "refused": "retired"}
ARGUMENTS = {"state": {"type": "str", "choices": list(VERSIONS), "required": True}}
PROBE_LIFETIME = timedelta(minutes=15)


class ActionModule(SecretsAction):
    """Action `holdfast.platform.trust`."""

    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Issue the probe certificates and test them on the host."""
        state = arguments["state"]
        stored = self.store.read(site_ca.OWNER)
        current_ca, tested_ca = (site_ca.authority_of(stored, version) for version in ("current", VERSIONS[state]))
        if current_ca is None or tested_ca is None:
            raise AnsibleActionFail(f"pki: has no {VERSIONS[state]} CA, so there is nothing to test")
        ports = self._ports()
        result = {"ports": [port["name"] for port in ports]}
        if state == "refused" and tested_ca.roots[0] in current_ca.roots:
            return result
        names, now = self._names(), datetime.now(UTC)
        probes = {
            "probe": authority.probe(tested_ca.intermediate, names, now, PROBE_LIFETIME),
            "current": authority.probe(current_ca.intermediate, names, now, PROBE_LIFETIME),
            "stranger": authority.probe(authority.make_root("nobody", now), names, now, PROBE_LIFETIME),
        }
        payload = {"ports": ports, "probes": probes, "issuer": current_ca.intermediate.certificate}
        host_result = self._execute_module(module_args={"state": state, "payload": payload}, task_vars=self.variables)
        return {**result, **host_result}

    def _ports(self) -> list[dict[str, Any]]:
        """Return the ports on which this host's services serve their certificates, as {name, address, number}.

        Ports without any allowed client are skipped, as they may be closed: exporters run only at Prometheus sites.
        """
        catalogue = services_catalogue.load(check=False)
        inventory = Inventory(self.variables, self._templar)
        hostname = str(self.variables["inventory_hostname"])
        this_host = next(host for host in inventory.hosts("site", catalogue) if host["name"] == hostname)
        return [
            {
                "name": f"{service.name}/{port}",
                "address": this_host["address"],
                "number": catalogue.port(service.name, port, inventory.overrides()),
            }
            for service in inventory.host_services(catalogue)
            for port in sorted({port for certificate in service.certificates for port in certificate.ports})
            if flows.sources(catalogue, inventory, service.name, port)
        ]

    def _names(self) -> tuple[str, ...]:
        """Return this host's names. Servers may compare a client certificate's names with the source address."""
        address = self.setting("address" if self.variables.get("address") else "ansible_host")
        return authority.host_names(str(self.variables["inventory_hostname"]), self.setting("site_domain"), address)
