# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the contents of the Secrets that namespaces ask for."""

from __future__ import annotations

DOCUMENTATION = r"""
name: kubernetes_credentials
short_description: Get the credentials and endpoints that a cluster's namespaces ask for
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Validates C(kubernetes_apps_credentials), and completes each entry from the site's secrets and the descriptor of
    the secret's owner.
options:
  _terms:
    description: The value of C(kubernetes_apps_credentials).
    type: list
    elements: list
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Deliver the credentials
  holdfast.platform.kubernetes_credentials:
    entries: "{{ lookup('holdfast.platform.kubernetes_credentials', kubernetes_apps_credentials).entries }}"
    ca: /etc/holdfast/ca.crt
"""

RETURN = r"""
_raw:
  description:
    - One item with C(entries), for M(holdfast.platform.kubernetes_credentials), and C(logins), the terms for
      P(holdfast.platform.credentials#lookup).
  type: list
  elements: dict
"""

from string import Template
from typing import Any

from ..plugin_utils._helm.declarations import validate
from ..plugin_utils._pki import site_ca
from ..plugin_utils._secrets import rotation
from ..plugin_utils._secrets.lookup import SecretsLookup
from ..plugin_utils._secrets.model import split_path
from ..plugin_utils._services import client_settings, provided
from ..plugin_utils._site.problems import InvalidValueError, nearest, plain

VARIABLE = "kubernetes_apps_credentials"
_LOGIN = ("secret", "user", "database")


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.kubernetes_credentials', list)`."""

    def find(self, terms: list[Any]) -> list[dict[str, Any]]:
        """Return the entries and the logins as a single item."""
        declared = plain(terms[0])
        validate({VARIABLE: declared})
        entries, logins = [], []
        for number, written in enumerate(declared):
            key = f"{VARIABLE}[{number}]"
            if "create" in written and (extra := [one for one in _LOGIN if one in written]):
                raise InvalidValueError(f"{key}.{extra[0]}", None, "cannot be combined with `create`", "remove it")
            entry = provided.complete(self.catalogue, written, key)
            if "secret" not in entry:
                raise InvalidValueError(f"{key}.create", None, "missing", "write `create`, or a declared `secret`")
            entry |= entry.get("settings", {})
            entries.append(self._entry(key, entry))
            if entries[-1]["addresses"]:
                logins.append({one: entry[one] for one in _LOGIN if one in entry})
        return [{"entries": entries, "logins": logins}]

    def _entry(self, key: str, declared: dict[str, Any]) -> dict[str, Any]:
        owner, name = split_path(declared["secret"])
        secret = self.read(declared["secret"])
        account = rotation.credential(declared.get("user", name), secret, "current")
        data = {"type": owner, "username": account.user, "password": account.password} if account else {}
        data |= {"database": declared["database"]} if "database" in declared else {}
        data |= declared.get("settings", {})
        service, addresses, ports = self.catalogue.services.get(owner), [], {}
        if service and service.login and service.connect:
            addresses = [host["address"] for host in self.hosts(owner)]
            if not addresses:
                given = "create" if "create" in declared else "secret"
                raise InvalidValueError(
                    f"{key}.{given}", declared[given], f"no host runs {owner}", "add it to site.yml"
                )
            data |= client_settings.read(service, self.catalogue, self.inventory, self._templar, self._loader)
            ports = client_settings.ports(service, self.catalogue, self.inventory)
        for extra, template in declared.get("keys", {}).items():
            try:
                data[extra] = Template(template).substitute(data)
            except (KeyError, ValueError) as error:
                fix = f"write $$ for a dollar sign; {nearest(error.args[0], data)}"
                raise InvalidValueError(f"{key}.keys.{extra}", None, "has an unknown placeholder", fix) from None
        return {
            "namespace": declared["namespace"],
            "name": declared["name"],
            "data": data,
            "addresses": addresses,
            "ports": list(ports.values()),
            "rotating": any(one.journal for one in (secret, *self.store.read(site_ca.OWNER).values())),
        }
