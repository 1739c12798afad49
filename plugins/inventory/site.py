# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
name: site
short_description: Hosts, groups, addresses and ports of a site from one short file
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads C(site.yml), which names a site's zones and their networks, its pools of hosts and the services that these
    carry.
  - Every host gets the variables C(ansible_host), C(address), C(zone), C(tier) and C(pool), and is in one group for
    each of its services and in C(zone_<zone>), C(pool_<pool>) and C(tier_<tier>).
  - All hosts get C(site_name), C(site_domain), C(site_directory), C(site_network), C(site_zones), C(site_admin) and
    C(site_ports).
  - The group C(site_plan) has no hosts. Its variable tells lookups who is in the site, also where a controller leaves
    hosts out of a run.
  - What can't work is refused, with file, key, value, reason and fix of every problem; for instance an unknown
    service, a duplicate host or address, overlapping networks, an address outside of its zone, two services on one
    port, an even quorum, or one with its majority in a single zone.
  - A lab's hosts are generated. Their addresses move to the network of the running lab that E(HOLDFAST_LAB) names,
    whose state is below E(HOLDFAST_LAB_HOME).
requirements: [jsonschema, netaddr]
options:
  plugin:
    description: The name of this plugin.
    type: str
    required: true
    choices: [holdfast.platform.site]
  name:
    description: The site's name.
    type: str
    required: true
  domain:
    description: The DNS domain of the hosts.
    type: str
    required: true
  backups:
    description: Whether the site wants copies of its data. Then a site without a C(backup_store) causes a warning.
    type: bool
    default: true
  lab:
    description: Whether this is a lab. Its hosts may be generated.
    type: bool
    default: false
  network:
    description: The network that holds every zone. A lab needs a C(/16).
    type: str
  admin:
    description: The addresses and networks that administrators come from.
    type: list
    elements: str
  zones:
    description: The failure zones, each with C(cidr), one network or a mapping of one for each tier.
    type: dict
    required: true
  pools:
    description:
      - Sets of like hosts, each with C(tier), C(services), C(vars) and either C(hosts) (a list of C(name), C(zone),
        C(address), C(vars)) or, in a lab, C(generate) (C(zones), C(per_zone), C(first)).
    type: dict
    required: true
  ports:
    description: Ports that differ from the catalogue's, as C(service), C(port name), C(number).
    type: dict
"""

EXAMPLES = r"""
---
plugin: holdfast.platform.site
name: north
domain: north.example.org
admin: [172.31.0.5]
zones:
  a: {cidr: {data: 172.22.0.0/26, app: 172.21.0.0/26}}
  b: {cidr: {data: 172.22.0.64/26, app: 172.21.0.64/26}}
  c: {cidr: {data: 172.22.0.128/26, app: 172.21.0.128/26}}
pools:
  data:
    tier: data
    services: [etcd, postgresql]
    hosts:
      - {name: db1, zone: a, address: 172.22.0.11}
      - {name: db2, zone: b, address: 172.22.0.75}
      - {name: db3, zone: c, address: 172.22.0.139}
  app:
    tier: app
    hosts:
      - {name: app1, zone: a, address: 172.21.0.11, vars: {app_workers: 8}}
  backup:
    tier: data
    services: [backup_store]
    hosts:
      - {name: store1, zone: a, address: 172.22.0.12}
      - {name: store2, zone: b, address: 172.22.0.76}
ports: {postgresql: {server: 10000}}
"""

import contextlib
import os
import re
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError, AnsibleParserError
from ansible.inventory.host import Host
from ansible.plugins.inventory import BaseInventoryPlugin
from ansible.plugins.vars.host_group_vars import VarsModule
from ansible.template import Templar

try:
    from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import store
    from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
    from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs, model, variable_files
    from ansible_collections.holdfast.platform.plugins.plugin_utils._site import lab as site_lab
    from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import (
        PLAN,
        POD_NETWORK,
        SERVICE_NETWORK,
    )
    from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, read

    LACKING = None
except ImportError as problem:  # Ansible passes over a plugin that can't be loaded
    LACKING = problem

REQUIREMENTS = Path(__file__).parents[2] / "requirements.txt"

NAMES = ("site.yml", "site.yaml")


def _meant(path: Path) -> bool:
    """Tell whether a file of another name is a site file."""
    if path.suffix.lower() not in (".yml", ".yaml"):
        return False
    return re.search(rb"^plugin:\s*[\"']?holdfast\.platform\.site\b", path.read_bytes(), re.MULTILINE) is not None


class NoSiteError(AnsibleParserError):
    """The file is an ordinary inventory, or another plugin's."""


class InventoryModule(BaseInventoryPlugin):
    """Put a site into Ansible's inventory."""

    NAME = "holdfast.platform.site"
    # Templates in the operator's own variables work: the site file is as much theirs as group_vars are.
    trusted_by_default = True

    def verify_file(self, path: str) -> bool:
        return bool(super().verify_file(path)) and (Path(path).name in NAMES or _meant(Path(path)))

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        super().parse(inventory, loader, path, cache)
        try:
            self._parse(inventory, loader, path)
        except NoSiteError:
            raise
        except ImportError as error:
            self.display.error(f"{error}: this controller lacks a Python package; pip install -r {REQUIREMENTS}")
            raise SystemExit(1) from None
        except Exception as error:
            # Ansible would warn and go on without the site's hosts: a run that does nothing, and is fine.
            self.display.error(error)
            raise SystemExit(1) from None

    def _parse(self, inventory: Any, loader: Any, path: str) -> None:
        if LACKING:
            raise LACKING
        if Path(path).name not in NAMES:
            raise AnsibleParserError(f"{path}: has another name; name it site.yml, in a directory of its own")
        directory = Path(path).parent.resolve()
        other = inventory.groups["all"].get_vars()
        if other.get("site_directory", str(directory)) != str(directory):
            raise AnsibleParserError(
                f"{path}: this run has the site {other['site_name']} of {other['site_directory']} already, and the two "
                "would become one; run once for each site"
            )
        try:
            services_catalogue.bring(directory / "roles")
            document, catalogue = read(Path(path)), services_catalogue.load()
            if not document.keys() & {"zones", "pools"} and "holdfast" not in str(document.get("plugin")):
                raise NoSiteError(f"{path}: is no site file")
            site = model.build(document, catalogue, path, self._inner(directory))
            groups = {*inventory.groups, *catalogue.services, *site.children, *site.variables}
            hosts = {*inventory.hosts, *(host.name for host in site.hosts)}
            for warning in variable_files.check(directory, loader, model.OWN, groups, hosts):
                self.display.warning(warning)
            lab = site_lab.find(os.environ) if site.lab else None
            if lab and lab.state:
                site = model.rebase(site, str(lab.state.get("network")))
        except InvalidError as error:
            count = len(error.problems)
            what = "a problem" if count == 1 else f"{count} problems"
            raise AnsibleParserError(f"{what} in the site model:\n{error}") from None
        sources = {parent for source in inventory.processed_sources for parent in Path(str(source)).resolve().parents}
        if found := sorted(map(str, sources & {directory / "secrets", directory / "roles"})):
            self.display.warning(
                f"Ansible took {' and '.join(found)} for inventories, and made groups of the names in there: "
                f"give the file, -i {path}, and not its directory, or set ignore_patterns (docs/site.md)"
            )
        for used, users in model.without_used(site, catalogue).items():
            self.display.warning(
                f"{path}: {', '.join(users)}: can't do without {used}, which no host has; no run could restart a member"
            )
        if document.get("backups", True) and (services := model.without_copies(site, catalogue)):
            self.display.warning(
                f"{path}: nothing keeps copies of {', '.join(services)}: give hosts the service backup_store, "
                "or say `backups: false`"
            )
        inventory.add_group(PLAN)
        inventory.set_variable(PLAN, PLAN, self._plan(site, directory, catalogue))
        self._fill(site, directory, lab)
        # Empty ones as well: Ansible warns of a play whose group nobody knows.
        for service in sorted(catalogue.services.keys() - inventory.hosts.keys()):
            inventory.add_group(service)
        variables = lab.variables() if lab else {}
        store.preload(directory, {"site_name": site.name, **variables}, loader)

    def _inner(self, directory: Path) -> dict[str, list[str]]:
        """The networks of pods and of their services, by variable: none where group_vars can't be read yet."""
        networks = {"site_pod_network": POD_NETWORK, "site_service_network": SERVICE_NETWORK}
        try:
            known = store.of_all_hosts(directory, {}, self.loader)
            templar = Templar(self.loader, variables=known)
            given = {name: templar.template(known.get(name, default)) for name, default in networks.items()}
        except AnsibleError:
            return {}
        return {name: inputs.listed(value) for name, value in given.items()}

    def _plan(self, site: model.Site, directory: Path, catalogue: services_catalogue.Catalogue) -> dict[str, Any]:
        """What a run has to know of the site when a controller hands it a part of this inventory, and no plugin."""
        plan = site.plan()
        for host in site.hosts:
            files = {}
            with contextlib.suppress(AnsibleError):  # Ansible tells it when it reads the file itself
                files = VarsModule().get_vars(self.loader, str(directory), [Host(host.name)])
            plan["hosts"][host.name] = {**host.variables, **files, **plan["hosts"][host.name]}
        carried = model.carried_by(site)
        return {**plan, "services": sorted(name for name, one in catalogue.services.items() if one.concerns(carried))}

    def _fill(self, site: model.Site, directory: Path, lab: site_lab.Lab | None) -> None:
        inventory = self.inventory
        shared = {
            "site_directory": str(directory),
            "site_name": site.name,
            "site_domain": site.domain,
            "site_zones": site.zones,
            "site_admin": list(site.admin),
            "site_ports": site.ports,
        }
        if site.network:
            shared["site_network"] = site.network
        for name, value in (shared | (lab.variables() if lab else {})).items():
            inventory.set_variable("all", name, value)
        # Parents first: a host that joins a group then takes its place in all of them at once.
        for group, children in site.children.items():
            inventory.add_group(group)
            for child in children:
                inventory.add_group(child)
                inventory.add_child(group, child)
        for group, variables in site.variables.items():
            inventory.add_group(group)
            for name, value in variables.items():
                inventory.set_variable(group, name, value)
        pools = {pool: self._of_pool(site, directory, pool) for pool in {host.pool for host in site.hosts}}
        for host in site.hosts:
            inventory.add_host(host.name)
            own = {**pools[host.pool], **host.variables}
            for name, value in {"ansible_host": host.address, **own, "address": host.address}.items():
                inventory.set_variable(host.name, name, value)
            inventory.add_child(f"zone_{host.zone}", host.name)
            inventory.add_child(f"pool_{host.pool}", host.name)

    def _of_pool(self, site: model.Site, directory: Path, pool: str) -> dict[str, Any]:
        """The pool's own variables that each of its hosts needs: group_vars/all wins over those of a plugin's group.

        The pool's own file in group_vars is as near, and goes on winning.
        """
        group = f"pool_{pool}"
        own = {name: value for name, value in site.variables[group].items() if name not in model.OWN}
        if not own:
            return {}
        with contextlib.suppress(AnsibleError):  # Ansible tells it when it reads the file itself
            for name in store.group_vars(directory, group, self.loader):
                own.pop(name, None)
        return own
