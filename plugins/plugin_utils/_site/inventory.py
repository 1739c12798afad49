# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inventory queries for lookups: hosts with their addresses, zones and tiers, without templating every host.

A lookup runs in a separate process for every host and task, so its queries must be cheap. With the site plugin, the
address is a plain host variable, and zone and tier are groups. In other inventories they may come from host_vars,
group_vars or templates, so Ansible has to resolve them for each host that is needed.

The hosts of the site are not always the hosts of the inventory. Controllers omit hosts from a run (AWX omits disabled
hosts and those of other job slices), but these hosts remain members, and firewalls must still allow them. The run's
other inventories may add hosts that are not part of the site.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from functools import cached_property
from typing import Any

from .._runs import ansible_internals
from .._services.catalogue import Catalogue, Service, load
from . import networks
from .facts import reject_overriding_facts
from .host_names import full_name, is_address
from .inputs import coerce, listed
from .problems import InvalidError, InvalidValueError, Problem, boolean_hint, nearest

#: The default pod network, which is the range in flannel's documentation.
POD_NETWORK = "10.244.0.0/16"
#: The default network for a cluster's services.
SERVICE_NETWORK = "10.96.0.0/16"
#: A group without hosts. Its only variable has the same name and lists the site's hosts (`Site.plan`). As a variable of
#: all hosts, it would be repeated for each host in an inventory listing.
PLAN = "site_plan"


def _invalid(key: str, value: Any, reason: str, fix: str) -> InvalidError:
    """Return the error for something that a lookup needs and the inventory lacks."""
    return InvalidError([Problem("inventory", key, value, reason, fix)])


class Inventory:
    """The inventory as the current host sees it. `variables` are a lookup's variables, `templar` its templar."""

    def __init__(self, variables: Mapping[str, Any], templar: Any) -> None:
        reject_overriding_facts(variables)
        self._variables = variables
        self._templar = templar
        self._groups: Mapping[str, list[str]] = variables["groups"]
        self._hostvars = variables["hostvars"]
        self._planned = "site_zones" in variables  # set by the site plugin

    def setting(self, name: str, default: Any) -> Any:
        """Return a variable of the current host, with its templates resolved."""
        value = self._variables.get(name)
        return default if value is None else self._templar.template(value)

    def setting_of(self, service: str, name: str, default: Any) -> Any:
        """Return a variable of a service's first host. The current host may not have that variable."""
        value = next((self._host_variable(host, name) for host in self._names(service)), None)
        return default if value is None else value

    def settings(self, hosts: Iterable[str], name: str) -> dict[str, Any]:
        """Return a variable of these hosts, by host. Hosts without the variable are omitted."""
        return {host: value for host in hosts if (value := self._host_variable(host, name)) is not None}

    def omitted_hosts(self) -> list[str]:
        """Return the hosts of the site that the controller omitted from this run's inventory."""
        return sorted(self._absent)

    def variables_of(self, host: str) -> Mapping[str, Any]:
        """Return all variables of any host of the site, with their templates unresolved."""
        if host not in self._absent:
            raw: Mapping[str, Any] = ansible_internals.raw_variables(self._hostvars, host)
            return raw
        # Controllers keep the groups, with their variables.
        own = self._absent[host]
        groups = ("all", f"pool_{own['pool']}", f"zone_{own['zone']}")
        run = {"inventory_hostname": host, "groups": self._groups, "hostvars": self._hostvars}
        return ansible_internals.variables_in_groups(self._hostvars, groups, own) | run

    def overrides(self) -> Mapping[str, Mapping[str, int]]:
        """Return the site's port overrides, {service: {port: number}}.

        :raises InvalidError: the overrides are malformed.
        """
        overrides: dict[str, dict[str, int]] = {}
        try:
            for service, ports in coerce(self.setting("site_ports", {}), {"type": "dict"}, "site_ports").items():
                key = f"site_ports.{service}"
                numbers = coerce(ports, {"type": "dict"}, key)
                overrides[service] = {
                    port: coerce(number, {"type": "int"}, f"{key}.{port}") for port, number in numbers.items()
                }
        except InvalidValueError as error:
            raise _invalid(*error.args) from None
        return overrides

    def groups_of_host(self) -> list[str]:
        """Return the groups that the current host is in."""
        return list(self._variables.get("group_names", ()))

    def groups_with_hosts(self) -> list[str]:
        """Return the groups of the whole site that have hosts."""
        return [group for group in {**self._groups, **self._plan["groups"]} if self._names(group)]

    def host_services(self, catalogue: Catalogue) -> list[Service]:
        """Return the services of the current host."""
        return catalogue.host_services(self.groups_of_host(), self.groups_with_hosts())

    def hosts(self, group: str, catalogue: Catalogue) -> list[dict[str, str]]:
        """Return the hosts of a group, or of the whole `site`, as {name, address, zone, fqdn}, sorted by name.

        The list is empty for a service that no host runs.

        :raises InvalidError: no such group or service; a host without address or zone.
        """
        if group == "site":
            names = self._site
        elif group in self._groups or group in self._plan["groups"]:
            names = self._names(group)
        elif group in catalogue.services:
            names = self._site if catalogue.services[group].runs_on_all_hosts(self.groups_with_hosts()) else []
        else:
            raise _invalid("groups", group, "no such group or service", nearest(group, self._groups))
        if group in catalogue.services and catalogue.services[group].kind != "stateless":
            self._require_ipv4(group, names)
        domain = self.setting("site_domain", "")
        return [
            {
                "name": name,
                "address": self._address(name),
                "zone": self._zone(name),
                "fqdn": full_name(name, domain),
            }
            for name in sorted(names)
        ]

    def host_names(self, service: str, catalogue: Catalogue) -> list[str]:
        """Return the names of the hosts that run a service, or of the whole `site`. Empty for any other name."""
        descriptor = catalogue.services.get(service)
        if service == "site" or (descriptor and descriptor.runs_on_all_hosts(self.groups_with_hosts())):
            return sorted(self._site)
        return sorted(self._names(service)) if descriptor else []

    def credential_holders(self, secrets: Collection[str]) -> list[str]:
        """Return the addresses of the hosts that have a credentials file with one of these secrets."""
        files = self.settings(self._site, "credentials_files") if secrets else {}
        return [
            self._address(name)
            for name, entries in files.items()
            if any(str(entry.get("secret")) in secrets for entry in entries)
        ]

    def everyone(self) -> Iterator[str]:
        """Return the addresses of all hosts."""
        return map(self._address, self._site)

    def members(self, service: str) -> Iterator[str]:
        """Return the addresses of the hosts in a service's group."""
        return map(self._address, self._names(service))

    def peer_members(self, service: str) -> list[str]:
        """Return the addresses of a streamed service's members at the other site of a standby pair."""
        members = self._variables.get("site_peer", {}).get("members", {})
        return [member["address"] for member in members.get(service, ())]

    def tier(self, tier: str) -> Iterator[str]:
        """Return the addresses of the hosts in a tier."""
        names = self._names(f"tier_{tier}")
        if not names and not self._planned:
            names = [name for name in self._groups["all"] if self._host_variable(name, "tier") == tier]
        return map(self._address, names)

    def admin(self) -> list[str]:
        """Return the addresses and networks that administrators connect from."""
        return self._networks("site_admin", [])

    def clients(self) -> list[str]:
        """Return the networks that the site's clients connect from."""
        return self._networks("site_clients", ["0.0.0.0/0"])

    def pods(self) -> list[str]:
        """Return the pod networks of a Kubernetes cluster."""
        return self._networks("site_pod_network", POD_NETWORK)

    def _networks(self, name: str, default: str | list[str]) -> list[str]:
        try:
            return [one for source in listed(self.setting(name, default)) for one in networks.parse(source, name)]
        except InvalidValueError as error:
            raise _invalid(*error.args) from None

    @cached_property
    def _plan(self) -> Mapping[str, Any]:
        """Return the hosts and groups of the site file, as from `Site.plan`. Empty for an ordinary inventory.

        :raises InvalidError: the site has services that this run cannot find, so firewalls would close their ports.
        """
        group = ansible_internals.inventory_variables(self._hostvars, "groups")(PLAN) if self._planned else {}
        plan: Mapping[str, Any] = group.get(PLAN, {"hosts": {}, "groups": {}})
        if unknown := [name for name in plan.get("services", ()) if name not in load(check=False).services]:
            fix = f"set their directory in ansible.cfg: roles_path = {self._variables['site_directory']}/roles"
            raise _invalid("services", ", ".join(unknown), "not found in this run", fix)
        return plan

    @cached_property
    def _absent(self) -> Mapping[str, Mapping[str, str]]:
        """Return the hosts of the site that the controller omitted from this run."""
        planned = self._plan["hosts"]
        return {name: planned[name] for name in planned.keys() - set(self._groups["all"])}

    @cached_property
    def _site(self) -> list[str]:
        """Return the hosts of the site: those in the site file, and others that run a service or have a zone."""
        planned = self._plan["hosts"]
        others = [name for name in self._groups["all"] if name not in planned]
        services = load(check=False).services.keys() & self._groups.keys() if others else ()
        members = {name for service in services for name in self._groups[service]}
        return [
            *planned,
            *(name for name in others if name in members or self._host_variable(name, "zone") not in (None, "")),
        ]

    def _names(self, group: str) -> list[str]:
        """Return the hosts of a group, including those that the controller omitted."""
        pools = self._plan["groups"].get(group, ())
        absent = [name for name, host in self._absent.items() if host["pool"] in pools]
        return [*self._groups.get(group, ()), *absent]

    @cached_property
    def _own_variables(self) -> Callable[[str], Mapping[str, Any]]:
        return ansible_internals.inventory_variables(self._hostvars, "hosts")

    def _host_variable(self, host: str, name: str) -> Any:
        """Return a variable of any host. The site plugin's address is read directly; Ansible merges all others."""
        if host in self._absent:
            if name in ("address", "zone", "pool"):
                return self._absent[host][name]
            raw = self.variables_of(host)
            return self._templar.copy_with_new_env(available_variables=raw).template(raw.get(name))
        if name == "address" and self._planned and name in (own := self._own_variables(host)):
            return own[name]
        if host not in self._hostvars:
            raise _invalid("hosts", host, "no such host", nearest(host, self._site))
        merged = self._hostvars[host]
        reject_overriding_facts(merged, host)
        return merged.get(name)

    def _address(self, host: str) -> str:
        address = self._host_variable(host, "address") or self._host_variable(host, "ansible_host") or host
        if not is_address(address):
            reason = "a host needs an IP address, and this is not one" if address != host else "a host needs an address"
            raise _invalid(f"hosts.{host}.address", address, reason, f"set the variable `address` of {host}")
        return str(address)

    def _require_ipv4(self, service: str, hosts: Iterable[str]) -> None:
        reason, fix = f"members of {service} need an IPv4 address", "set the variable `address` to an IPv4 address"
        addresses = {f"hosts.{host}.address": self._address(host) for host in hosts}
        if problems := [Problem("inventory", key, one, reason, fix) for key, one in addresses.items() if ":" in one]:
            raise InvalidError(problems)

    def _zone(self, host: str) -> str:
        zone = self._zones[host] if host in self._zones else self._host_variable(host, "zone")
        key = f"hosts.{host}.zone"
        if zone is None or zone == "":
            raise _invalid(key, None, "missing", f"set the variable `zone` of {host}")
        if isinstance(zone, bool):
            raise _invalid(key, zone, *boolean_hint(zone))
        return str(zone)

    @cached_property
    def _zones(self) -> dict[str, str]:
        """Return {host: zone} for an inventory from the site plugin, where each zone is a group."""
        names = [name for name in self._groups if name.startswith("zone_")] if self._planned else []
        return {host: name.removeprefix("zone_") for name in names for host in self._groups[name]}
