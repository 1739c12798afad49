# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of the trust module: issue the probe certificates that test which CAs a host trusts."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import authority, site_ca
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import open_store
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import flows
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

#: The CA version that each state tests.
VERSIONS = {"accepted": "next", "served": "current", "refused": "retired"}
ARGUMENTS = {"state": {"type": "str", "choices": list(VERSIONS), "required": True}}
PROBE_LIFETIME = timedelta(minutes=15)


class ActionModule(ActionBase):
    """Action `holdfast.platform.trust`."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Issue the probe certificates and test them on the host."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, arguments = self.validate_argument_spec(ARGUMENTS)
        variables = task_vars or {}
        state = arguments["state"]
        try:
            stored = open_store(variables, self._templar, self._loader).read(site_ca.OWNER)
            current_ca, tested_ca = (site_ca.authority_of(stored, version) for version in ("current", VERSIONS[state]))
            if current_ca is None or tested_ca is None:
                raise AnsibleActionFail(f"pki: has no {VERSIONS[state]} CA, so there is nothing to test")
            ports = self._ports(variables)
            result["ports"] = [port["name"] for port in ports]
            if state == "refused" and tested_ca.roots[0] in current_ca.roots:
                return result
            names = self._names(variables)
            probes = {
                "probe": authority.probe(tested_ca.intermediate, names, datetime.now(UTC), PROBE_LIFETIME),
                "current": authority.probe(current_ca.intermediate, names, datetime.now(UTC), PROBE_LIFETIME),
                "stranger": authority.probe(
                    authority.make_root("nobody", datetime.now(UTC)), names, datetime.now(UTC), PROBE_LIFETIME
                ),
            }
        except (SecretsError, InvalidError, authority.PkiError) as error:
            raise AnsibleActionFail(str(error)) from error
        payload = {"ports": ports, "probes": probes, "issuer": current_ca.intermediate.certificate}
        host_result = self._execute_module(module_args={"state": state, "payload": payload}, task_vars=task_vars)
        return {**result, **host_result}

    def _ports(self, variables: Mapping[str, Any]) -> list[dict[str, Any]]:
        """Return the ports on which this host's services serve their certificates, as {name, address, number}.

        Ports without any allowed client are skipped, as they may be closed: exporters run only at Prometheus sites.
        """
        catalogue = services_catalogue.load(check=False)
        inventory = Inventory(variables, self._templar)
        this_host = next(
            host for host in inventory.hosts("site", catalogue) if host["name"] == str(variables["inventory_hostname"])
        )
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

    def _names(self, variables: Mapping[str, Any]) -> tuple[str, ...]:
        """Return this host's names. Servers may compare a client certificate's names with the source address."""
        domain = self._templar.template(variables.get("site_domain"))
        address = self._templar.template(variables.get("address") or variables.get("ansible_host"))
        return authority.host_names(str(variables["inventory_hostname"]), domain, address)
