# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the backends of a reverse proxy's paths."""

from __future__ import annotations

DOCUMENTATION = r"""
name: edge_sites
short_description: Resolve the sites of a reverse proxy and their backends
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Validates C(nginx_sites), and looks up the members of the referenced services in the service catalog and the
    inventory.
  - Adds the routes of the site's applications.
options:
  _terms:
    description: The value of C(nginx_sites).
    type: list
    elements: dict
    required: true
  headers:
    description: Response headers of all sites, C(nginx_headers).
    type: dict
    default: {}
  directives:
    description: Extra directives of the C(http) block, C(nginx_directives).
    type: raw
    default: ''
  trusted_proxies:
    description: Networks of proxies in front of nginx, C(nginx_trusted_proxies).
    type: list
    elements: str
    default: []
  sso:
    version_added: 1.0.0
    description: If the host has single sign-on, the C(Authorization) header for each service that needs a login.
    type: dict
  resolver:
    description:
      - The contents of the host's C(/etc/resolv.conf) and C(/etc/hosts).
      - Without them, no backend name is resolved per request.
    type: str
    default: ''
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the backends of a site
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.edge_sites', {'shop': {'paths': {'/': {'service': 'shop'}}}}) }}"
"""

RETURN = r"""
_raw:
  description:
    - One item with C(sites) (a list, each with C(name), C(names), C(own) and C(paths)) and C(upstreams), by name, each
      with C(servers), C(scheme), C(server_name), and C(dynamic) if its name is resolved per request.
    - The item, each site and each path have C(headers), C(request_headers) (pairs of name and quoted value) and
      C(directives) (lines). A path also has its declared keys, C(location) and C(upstream). Its C(sso) is URL-encoded.
    - The item also has C(trusted_proxies), C(resolvers), C(dns_names) (backend names that depend on O(resolver)) and
      C(secret) (whether a request header looks like a credential).
  type: list
  elements: dict
"""

from typing import Any

from ..plugin_utils._edge.backends import SiteContext
from ..plugin_utils._edge.resolver import Resolver
from ..plugin_utils._edge.routes import with_routes
from ..plugin_utils._edge.sites import resolve_sites
from ..plugin_utils._services.lookup import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.edge_sites', nginx_sites)`."""

    def find(self, terms: list[Any]) -> list[dict[str, Any]]:
        """Return a one-item list with the sites and their upstreams."""
        settings = {name: self.get_option(name) for name in ("headers", "directives", "trusted_proxies", "sso")}
        resolver = Resolver.parse(self.get_option("resolver"))
        declared = with_routes(terms[0], self.site_services())
        return [resolve_sites(declared, SiteContext.from_inventory(self.inventory), resolver, settings)]
