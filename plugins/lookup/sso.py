# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the settings of single sign-on."""

from __future__ import annotations

DOCUMENTATION = r"""
name: sso
short_description: Get a service's settings for single sign-on
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Validates C(site_sso), and derives the OpenID Connect clients of the site's services from it.
options:
  _terms:
    description: A client (V(grafana), V(kubernetes), V(pages) or V(vault)), or V(keycloak) for the whole realm.
    type: list
    elements: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the issuer
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.sso', 'kubernetes').issuer | default('none') }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, which is empty if the site has no C(site_sso).
    - For a client, it has the C(issuer), its C(ca) as PEM (empty for the system's CAs), the C(client) ID, its
      C(secret), its C(callbacks), the C(claim) with its roles, and the C(api_clients).
    - For V(keycloak), it has the format of C(keycloak_realms).
  type: list
  elements: dict
"""

from collections.abc import Iterator, Mapping
from typing import Any

from ..plugin_utils._edge.kong import protected_hosts
from ..plugin_utils._edge.routes import with_routes
from ..plugin_utils._edge.sites import protected_names
from ..plugin_utils._keycloak import sso
from ..plugin_utils._site.problems import InvalidError, Problem, plain, schema_problems
from .trusted_roots import LookupModule as TrustedRoots

#: The service that each client belongs to.
CLIENTS = {"grafana": "grafana", "kubernetes": "kubernetes", "pages": "oauth2_proxy", "vault": "vault"}


class LookupModule(TrustedRoots):
    """`lookup('holdfast.platform.sso', client)`."""

    def find(self, terms: list[str]) -> list[Any]:
        """Return the settings as a single item."""
        (name,) = self.exact_terms(terms, 1, "one client")
        setting = plain(self.inventory.setting("site_sso", {}))
        if not setting:
            return [{}]
        url = self.inventory.setting_of("keycloak", "keycloak_url", "")
        problems = schema_problems({"site_sso": setting}, "sso", "inventory")
        if not url:
            fix = "add the service keycloak to site.yml, and set keycloak_url"
            problems.append(Problem("inventory", "site_sso", None, "needs Keycloak's public address", fix))
        if problems := problems or list(self._api_client_problems(setting)):
            raise InvalidError(problems)
        if name == "keycloak":
            clients = [client for client, service in CLIENTS.items() if self.hosts(service)]
            return [{setting["realm"]: sso.realm(setting, {one: self._callbacks(one, setting) for one in clients})}]
        ca = setting.get("ca", "site")
        return [
            {
                "issuer": f"{url}/realms/{setting['realm']}",
                "ca": super().find([])[0] if ca == "site" else "" if ca == "system" else ca,
                "client": name,
                "secret": "" if name == sso.PUBLIC else self.read(sso.secret(name)).current,
                "callbacks": self._callbacks(name, setting),
                "claim": sso.claim(name),
                "api_clients": setting.get("api_clients", []),
            }
        ]

    def _api_client_problems(self, setting: Mapping[str, Any]) -> Iterator[Problem]:
        for number, client in enumerate(setting.get("api_clients", ())):
            key, realm = f"site_sso.api_clients[{number}]", setting["realm"]
            declared = self.inventory.setting_of("keycloak", "keycloak_realms", {}).get(realm) or {}
            if client in CLIENTS or client not in (declared.get("clients") or ()):
                fix = f"declare a client of your own in keycloak_realms.{realm}.clients"
                yield Problem("inventory", key, client, "not an application's client", fix)
            elif not self.hosts(CLIENTS[sso.PAGES]):
                yield Problem("inventory", key, client, "no host checks tokens", "add the service oauth2_proxy")

    def _urls(self, names: list[str], service: str, port: str) -> list[str]:
        number = self.catalogue.port(service, port, self.inventory.overrides())
        return [f"https://{name}:{number}".removesuffix(":443") for name in names]

    def _callbacks(self, client: str, setting: Mapping[str, Any]) -> list[str]:
        """Return the addresses to which Keycloak may send a person back."""
        domain, members = (
            self.inventory.setting("site_domain", "internal"),
            [one["fqdn"] for one in self.hosts(CLIENTS[client])],
        )
        if client == sso.PAGES:
            sites = with_routes(self.inventory.setting_of("nginx", "nginx_sites", {}), self.site_services())
            names = protected_names(sites, domain)
            hosts = protected_hosts(self.inventory.setting_of("kong", "kong_services", {}), domain)
            urls = [*self._urls(names, "nginx", "https"), *self._urls(hosts, "kong", "https")]
            urls += [f"https://{host}" for host in hosts]  # through a load balancer in front of Kong
            return [f"{url}/oauth2/callback" for url in dict.fromkeys(urls)]
        if client == "grafana":
            root = self.inventory.setting_of("grafana", "grafana_settings", {}).get("server", {}).get("root_url")
            urls = [root.rstrip("/")] if root else self._urls(members, "grafana", "web")
            return [f"{url}/login/generic_oauth" for url in urls]
        if client == "vault":
            urls = [*self._urls([f"vault.{domain}", *members], "vault", "api"), *setting.get("vault_urls", ())]
            return ["http://localhost:8250/oidc/callback", *(f"{url}/ui/vault/auth/sso/oidc/callback" for url in urls)]
        return ["http://localhost:8000", "http://localhost:18000"]  # kubelogin
