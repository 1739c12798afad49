# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up a view of the service catalog."""

from __future__ import annotations

DOCUMENTATION = r"""
name: catalog
short_description: What the site's services declare, such as metrics endpoints and DNS names
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Collects one kind of declaration from the services that have hosts in this inventory. The views V(logs) and
    V(guarded_packages) cover only the services of the current host.
  - Uses only the service catalog and the inventory, never facts or secrets.
options:
  _terms:
    description:
      - The name of one view.
      - V(metrics) lists the endpoints in each descriptor's C(metrics).
      - V(names) lists the DNS names of services, which are the additional names in their certificates. Every member
        serves them.
      - V(probes) lists the blackbox probe targets, from C(probe), or C(login) as a fallback. Each host of a service
        with C(probes) probes the members in other zones.
      - V(alert_rules) reads C(meta/alerts.yml) or C(meta/alerts.yaml) next to each descriptor, without templating. The
        file has Prometheus rule groups or PrometheusRule objects. A further group records the virtual IPs of each
        keepalived host as C(holdfast_virtual_ip_info).
      - V(dashboards) reads C(meta/dashboard.yml) next to each descriptor, without templating.
      - V(logs) collects the log sources in each descriptor's C(logs).
      - V(guarded_packages) lists the packages that only a service upgrade may change, and automatic updates exclude.
    type: list
    elements: str
    required: true
notes:
  - Each view also works as a lookup of that name, such as C(holdfast.platform.metrics).
  - The views V(metrics) and V(names) are public. The others exist for the collection's roles and playbooks.
"""

EXAMPLES = r"""
- name: Show the scrape targets
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.catalog', 'metrics') }}"

- name: Show the titles of all panels
  ansible.builtin.debug:
    msg: "{{ dashboards | map(attribute='panels') | flatten | map(attribute='title') }}"
  vars:
    dashboards: "{{ lookup('holdfast.platform.catalog', 'dashboards') }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, the view. With C(query), use the first item.
    - V(metrics) is a list of endpoints. An endpoint has C(job) (the service name, plus the endpoint name if there are
      several), C(service), C(port), C(path), C(params) (query parameters, each a list of values), C(scheme),
      C(server_name) (the name in its certificate, if that is not the address), C(user), C(secret), C(ca) and C(hosts)
      (as returned by P(holdfast.platform.hosts#lookup)).
    - An endpoint's C(secret) is the owner and name of the password, as P(holdfast.platform.secret#lookup) expects them,
      or of a token if C(user) is empty. Both are empty if the endpoint needs no authentication. C(ca) likewise
      identifies the CA that signs the endpoint's certificate, if that is not the site CA.
    - V(names) is a list of entries with C(name) and C(address). A name appears once for each member.
    - V(probes) is a list of members. A member has C(service), C(host), C(zone), C(target) (the probed address, with the
      path for HTTP), C(way) (the probe type) and C(askers) (the address and port of each prober). The probe type is
      C(http), C(http_foreign) if the certificate is not signed by the site CA, C(tls), or C(tcp) if nothing else is
      known about the port.
    - V(alert_rules) is a list of rule groups in Prometheus format.
    - V(dashboards) is a list that starts with the site overview. A dashboard has C(name), C(title) and C(panels). A
      panel has C(title), C(description) (how to read the panel), C(unit) and C(query), in which C($zone) is a
      placeholder for the selected zones.
    - V(logs) is a dictionary. C(units) maps each systemd unit that logs to the journal to its service. C(files) maps
      each log file to its service, and C(audit) does the same for audit logs. C(containers) lists the container log
      files. Paths may contain V(*).
    - V(guarded_packages) is a sorted list of regular expressions that match package names.
  type: list
  elements: raw
  sample:
    - - job: etcd
        service: etcd
        port: 2379
        path: /metrics
        params: {}
        scheme: https
        server_name: ""
        user: ""
        secret: ""
        ca: ""
        hosts: [{name: data-a1, address: 10.77.1.11, zone: a, fqdn: data-a1.lab.internal}]
"""

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._compat.deprecated_names import CATALOG_LOOKUPS
from ..plugin_utils._dashboards import panels
from ..plugin_utils._edge import vrrp
from ..plugin_utils._services import metrics, probes
from ..plugin_utils._services.lookup import SiteLookup


def _names(site: SiteLookup) -> list[dict[str, str]]:
    return [
        {"name": name, "address": host["address"]}
        for service in site.site_services()
        for name in sorted({name for certificate in service.certificates for name in certificate.names})
        for host in site.hosts(service.name)
    ]


def _logs(site: SiteLookup) -> dict[str, Any]:
    services = site.inventory.host_services(site.catalogue)
    units = {
        unit: service.name
        for service in services
        for unit in (f"{service.name}.service", f"holdfast-backup-{service.name}.service", *service.logs.units)
    }
    return {
        "units": units,
        "files": {path: service.name for service in services for path in service.logs.files},
        "audit": {path: service.name for service in services for path in service.logs.audit},
        "containers": sorted({path for service in services for path in service.logs.containers}),
    }


def _guarded_packages(site: SiteLookup) -> list[str]:
    services = site.inventory.host_services(site.catalogue)
    return sorted({package for service in services for package in service.packages})


VIEWS: dict[str, Callable[[SiteLookup], Any]] = {
    "metrics": lambda site: metrics.jobs(site.catalogue, site.site_services(), site.hosts, site.inventory.overrides()),
    "names": _names,
    "probes": lambda site: probes.probes(site.catalogue, site.site_services(), site.hosts, site.inventory.overrides()),
    "alert_rules": lambda site: metrics.rules(site.site_services()) + vrrp.rule_groups(site.inventory, site.catalogue),
    "dashboards": lambda site: panels.dashboards(site.site_services()),
    "logs": _logs,
    "guarded_packages": _guarded_packages,
}


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.catalog', view)`."""

    def find(self, terms: list[Any]) -> list[Any]:
        """Return the view as a single item."""
        views = [*self.implied_terms(CATALOG_LOOKUPS), *map(str, terms)]
        if len(views) != 1 or views[0] not in VIEWS:
            raise AnsibleError(f"expected one of the views {', '.join(VIEWS)}, got {' and '.join(views) or 'none'}")
        return [VIEWS[views[0]](self)]
