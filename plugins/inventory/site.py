# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
name: site
short_description: Build a site's hosts, groups, addresses and ports from one file
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads C(site.yml), which defines a site's zones and their networks, its host pools and the services that each pool
    runs.
  - Every host gets the variables C(ansible_host), C(address), C(zone), C(tier) and C(pool), and is in one group for
    each of its services and in C(zone_<zone>), C(pool_<pool>) and C(tier_<tier>).
  - All hosts get C(site_name), C(site_domain), C(site_directory), C(site_network), C(site_zones), C(site_admin) and
    C(site_ports).
  - The group C(site_plan) has no hosts. Its variable lists the site's hosts for lookups, even when a controller omits
    hosts from a run.
  - If C(files/mirror/artifacts.lock.yml) exists next to the site file, it is the default for C(mirror_lock).
  - An invalid site is rejected, with the file, key, value, cause and fix of every problem. Examples are an unknown
    service, a duplicate host or address, overlapping networks, an address outside its zone, two services on one port,
    an even number of voters, and a quorum majority in a single zone.
  - Lab hosts are generated. Their addresses are moved to the network of the running lab that E(HOLDFAST_LAB) selects.
    The lab's state is in E(HOLDFAST_LAB_HOME).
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
    version_added: 0.2.0
    description: Whether the site needs backups. If so, a site without a C(backup_store) causes a warning.
    type: bool
    default: true
  standby:
    version_added: 1.0.0
    description: The inventory directory of this site's standby, relative to the parent of this site's directory.
    type: str
  standby_of:
    version_added: 1.0.0
    description: In a standby, the inventory directory of its primary site. Both sites then get C(site_peer).
    type: str
  lab:
    description: Whether this is a lab. Its hosts may be generated.
    type: bool
    default: false
  network:
    description: The network that contains all zones. A lab needs a C(/16).
    type: str
  admin:
    description: The addresses and networks that administrators connect from.
    type: list
    elements: str
  zones:
    description: The failure domains. Each has C(cidr), which is one network or a mapping with one network per tier.
    type: dict
    required: true
  pools:
    description:
      - Sets of similar hosts, each with C(tier), C(services), C(vars) and either C(hosts) (a list of C(name), C(zone),
        C(address), C(vars)) or, in a lab, C(generate) (C(zones), C(per_zone), C(first)).
    type: dict
    required: true
  ports:
    description: Overrides of the catalog's default ports, as C(service), C(port name), C(number).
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
from dataclasses import replace
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError, AnsibleParserError
from ansible.inventory.host import Host
from ansible.plugins.inventory import BaseInventoryPlugin
from ansible.plugins.vars.host_group_vars import VarsModule
from ansible.template import Templar

try:
    from ..plugin_utils._artifacts.lock import SITE_LOCK
    from ..plugin_utils._runs import ansible_internals
    from ..plugin_utils._secrets import store
    from ..plugin_utils._services import catalogue as services_catalogue
    from ..plugin_utils._site import inputs, model, pair, variable_files
    from ..plugin_utils._site import lab as site_lab
    from ..plugin_utils._site.inventory import PLAN, POD_NETWORK, SERVICE_NETWORK
    from ..plugin_utils._site.problems import InvalidError, read

    IMPORT_ERROR = None
except ImportError as problem:  # Ansible skips a plugin that fails to load
    IMPORT_ERROR = problem

REQUIREMENTS = Path(__file__).parents[2] / "requirements.txt"

SITE_FILE_NAMES = ("site.yml", "site.yaml")


def _is_site_file(path: Path) -> bool:
    """Return whether a file is a site file by its content, whatever its name."""
    if path.suffix.lower() not in (".yml", ".yaml"):
        return False
    return re.search(rb"^plugin:\s*[\"']?holdfast\.platform\.site\b", path.read_bytes(), re.MULTILINE) is not None


class NotASiteFileError(AnsibleParserError):
    """The file is an ordinary inventory, or belongs to another plugin."""


class InventoryModule(BaseInventoryPlugin):
    """Load a site into Ansible's inventory."""

    NAME = "holdfast.platform.site"
    # Allow templates in the operator's variables: the site file is as trusted as group_vars.
    trusted_by_default = True

    def verify_file(self, path: str) -> bool:
        return bool(super().verify_file(path)) and (Path(path).name in SITE_FILE_NAMES or _is_site_file(Path(path)))

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        super().parse(inventory, loader, path, cache)
        try:
            self._parse(inventory, loader, path)
        except NotASiteFileError:
            raise
        except ImportError as error:
            self.display.error(f"{error}: a Python package is missing on the controller; pip install -r {REQUIREMENTS}")
            raise SystemExit(1) from None
        except Exception as error:
            # Ansible would only warn and continue without the site's hosts, so the run would do nothing and succeed.
            self.display.error(error)
            raise SystemExit(1) from None

    def _parse(self, inventory: Any, loader: Any, path: str) -> None:
        if IMPORT_ERROR:
            raise IMPORT_ERROR
        ansible_internals.check_version()
        if Path(path).name not in SITE_FILE_NAMES:
            raise AnsibleParserError(f"{path}: invalid name for a site file; name it site.yml, in its own directory")
        directory = Path(path).parent.resolve()
        existing = inventory.groups["all"].get_vars()
        if existing.get("site_directory", str(directory)) != str(directory):
            raise AnsibleParserError(
                f"{path}: this run already has the site {existing['site_name']} from {existing['site_directory']}, "
                "and the two sites would be merged; run once for each site"
            )
        try:
            services_catalogue.add_role_directory(directory / "roles")
            document, catalogue = read(Path(path)), services_catalogue.load()
            if not document.keys() & {"zones", "pools"} and "holdfast" not in str(document.get("plugin")):
                raise NotASiteFileError(f"{path}: is not a site file")
            site = model.build(document, catalogue, path, self._cluster_networks(directory))
            groups = {*inventory.groups, *catalogue.services, *site.children, *site.variables}
            hosts = {*inventory.hosts, *(host.name for host in site.hosts)}
            for warning in variable_files.check(directory, loader, model.RESERVED_VARIABLES, groups, hosts):
                self.display.warning(warning)
            peer = pair.find(document, site, Path(path), catalogue)
            lab = site_lab.find(os.environ) if site.lab else None
            if lab and lab.state:
                site = model.rebase(site, str(lab.state.get("network")))
                peer = peer and replace(peer, site=model.rebase(peer.site, str(lab.state.get("network"))))
        except InvalidError as error:
            count = len(error.problems)
            summary = "a problem" if count == 1 else f"{count} problems"
            raise AnsibleParserError(f"{summary} in the site model:\n{error}") from None
        sources = {parent for source in inventory.processed_sources for parent in Path(str(source)).resolve().parents}
        if misparsed := sorted(map(str, sources & {directory / "secrets", directory / "roles"})):
            self.display.warning(
                f"Ansible parsed {' and '.join(misparsed)} as inventory sources, and created groups from their "
                f"contents: pass the file, -i {path}, instead of its directory, or set ignore_patterns (docs/site.md)"
            )
        for dependency, dependents in model.missing_dependencies(site, catalogue).items():
            self.display.warning(
                f"{path}: {', '.join(dependents)}: requires {dependency}, which no host runs; "
                "members cannot be restarted"
            )
        if document.get("backups", True) and (services := model.services_without_backups(site, catalogue)):
            self.display.warning(
                f"{path}: no backups are configured for {', '.join(services)}: add the service backup_store to a pool, "
                "or set `backups: false`"
            )
        inventory.add_group(PLAN)
        inventory.set_variable(PLAN, PLAN, self._plan(site, directory, catalogue))
        variables = lab.variables(standby=bool(peer and peer.primary)) if lab else {}
        if peer:
            variables[pair.VARIABLE] = peer.variable(catalogue, lab.variables(standby=not peer.primary) if lab else {})
        self._populate(site, directory, lab, variables)
        # Add empty groups too: Ansible warns about a play for an unknown group.
        for service in sorted(catalogue.services.keys() - inventory.hosts.keys()):
            inventory.add_group(service)
        store.preload(directory, {"site_name": site.name, **variables}, loader)

    def _cluster_networks(self, directory: Path) -> dict[str, list[str]]:
        """Return the pod and service networks by variable, or nothing if group_vars cannot be read yet."""
        networks = {"site_pod_network": POD_NETWORK, "site_service_network": SERVICE_NETWORK}
        try:
            variables = store.common_variables(directory, {}, self.loader)
            templar = Templar(self.loader, variables=variables)
            values = {name: templar.template(variables.get(name, default)) for name, default in networks.items()}
        except AnsibleError:
            return {}
        return {name: inputs.listed(value) for name, value in values.items()}

    def _plan(self, site: model.Site, directory: Path, catalogue: services_catalogue.Catalogue) -> dict[str, Any]:
        """Return the site data that a run needs if a controller passes it a partial inventory without this plugin."""
        plan = site.plan()
        for host in site.hosts:
            files = {}
            with contextlib.suppress(AnsibleError):  # Ansible reports the error when it reads the file itself
                files = VarsModule().get_vars(self.loader, str(directory), [Host(host.name)])
            plan["hosts"][host.name] = {**host.variables, **files, **plan["hosts"][host.name]}
        deployed = model.populated_groups(site)
        return {
            **plan,
            "services": sorted(
                name for name, service in catalogue.services.items() if service.is_in_inventory(deployed)
            ),
        }

    def _populate(self, site: model.Site, directory: Path, lab: site_lab.Lab | None, more: dict[str, Any]) -> None:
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
        if (directory / SITE_LOCK).exists() and "mirror_lock" not in inventory.groups["all"].get_vars():
            shared["mirror_lock"] = str(directory / SITE_LOCK)
        for name, value in (shared | more).items():
            inventory.set_variable("all", name, value)
        # Add parent groups first, so that a host added to a group joins all of its ancestors at once.
        for group, children in site.children.items():
            inventory.add_group(group)
            for child in children:
                inventory.add_group(child)
                inventory.add_child(group, child)
        for group, variables in site.variables.items():
            inventory.add_group(group)
            for name, value in variables.items():
                inventory.set_variable(group, name, value)
        for pool, distribution in lab.state.get("distributions", {}).items() if lab else ():
            if f"pool_{pool}" in site.variables:
                inventory.set_variable(f"pool_{pool}", "site_distribution", distribution)
        pools = {pool: self._pool_variables(site, directory, pool) for pool in {host.pool for host in site.hosts}}
        for host in site.hosts:
            inventory.add_host(host.name)
            host_vars = {**pools[host.pool], **host.variables}
            for name, value in {"ansible_host": host.address, **host_vars, "address": host.address}.items():
                inventory.set_variable(host.name, name, value)
            inventory.add_child(f"zone_{host.zone}", host.name)
            inventory.add_child(f"pool_{host.pool}", host.name)

    def _pool_variables(self, site: model.Site, directory: Path, pool: str) -> dict[str, Any]:
        """Return the pool variables to set on each host, because group_vars/all overrides a plugin's group variables.

        Variables in the pool's own group_vars file are omitted, so that this file keeps its precedence.
        """
        group = f"pool_{pool}"
        pool_vars = {
            name: value for name, value in site.variables[group].items() if name not in model.RESERVED_VARIABLES
        }
        if not pool_vars:
            return {}
        with contextlib.suppress(AnsibleError):  # Ansible reports the error when it reads the file itself
            for name in store.group_vars(directory, group, self.loader):
                pool_vars.pop(name, None)
        return pool_vars
