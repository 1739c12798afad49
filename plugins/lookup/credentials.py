# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the credentials of a host's applications."""

from __future__ import annotations

DOCUMENTATION = r"""
name: credentials
short_description: Get the user, password and servers for a host's applications
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Completes a list of credentials for M(holdfast.platform.credentials). Each entry names one of the site's secrets.
    The lookup adds the user and password, and also the servers if the service's descriptor has the key C(login).
  - For an alternating secret, the user is C(user) with the suffix C(_a) or C(_b), whichever belongs to the requested
    version. With C(own), meant for users that services use internally, the two users are C(user) and C(user_b).
  - An entry that already has a C(login) keeps it.
  - An API key is named after its host and file. The user's next and old passwords are tested without the API key.
options:
  _terms:
    description: The list of credentials.
    type: list
    elements: list
    required: true
  phase:
    description:
      - Return only the credentials that this run is rotating and that are at this phase.
    type: str
    choices: [added, verified, switched, drained, retired]
  version:
    description: The version of the value. Entries whose secret lacks this version are omitted.
    type: str
    choices: [current, next, retired]
    default: current
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Write the application credential files
  holdfast.platform.credentials:
    credentials: "{{ lookup('holdfast.platform.credentials', credentials_files) }}"
"""

RETURN = r"""
_raw:
  description: A single item, the list of credentials.
  type: list
  elements: list
"""

from collections.abc import Mapping
from typing import Any

from ..plugin_utils._runs import controller
from ..plugin_utils._secrets import rotation
from ..plugin_utils._secrets.lookup import SecretsLookup
from ..plugin_utils._secrets.model import Secret, SecretsError, split_path
from ..plugin_utils._secrets.users import is_own

CA = "/etc/holdfast/ca.crt"  # role base


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.credentials', list)`."""

    def find(self, terms: list[Any]) -> list[list[dict[str, Any]]]:
        """Return the completed credentials, wrapped in a one-item list."""
        phase, version = self.get_option("phase"), self.get_option("version")
        credentials = []
        for number, entry in enumerate(terms[0] if len(terms) == 1 else terms):
            if not isinstance(entry, Mapping) or not entry.get("secret"):
                raise SecretsError(f"credentials[{number}].secret: must name a secret as <owner>/<name>")
            path = str(entry["secret"])
            secret = self.read(path)
            if phase and not rotation.is_at_phase(secret, phase, controller.name()):
                continue
            user = str(entry.get("user") or split_path(path)[1])
            account = rotation.credential(user, secret, version, own=is_own(entry))
            if account:
                completed = {key: value for key, value in entry.items() if key not in ("own", "api_key")}
                completed |= {"user": account.user, "password": account.password}
                if version == "current" and entry.get("api_key") is not None:
                    completed["api_key"] = api_key_declaration(self.variables["inventory_hostname"], entry, secret)
                credentials.append(completed if "login" in completed else self._with_login(completed, path))
        return [credentials]

    def _with_login(self, entry: dict[str, Any], path: str) -> dict[str, Any]:
        """Return the entry with the servers that accept the credential, if the owner's descriptor has a login."""
        owner, _ = split_path(path)
        service = self.catalogue.services.get(owner)
        if service is None or service.login is None:
            return entry
        standby_port = service.standby.login if service.standby and self.variables.get("site_peer") else ""
        login = {
            "kind": owner,
            **({"hooks": service.hooks} if service.hooks else {}),
            "name": f"{owner}.{self.inventory.setting('site_domain', 'internal')}",
            "hosts": [host["address"] for host in self.hosts(owner)],
            "port": self.catalogue.port(owner, standby_port or service.login.port, self.inventory.overrides()),
            "ca": CA,
            "database": entry.get("database", ""),
            **({"kind": service.login.auth, "path": service.login.path} if service.login.auth else {}),
        }
        return {key: value for key, value in entry.items() if key != "database"} | {"login": login}


def api_key_declaration(host: str, entry: Mapping[str, Any], secret: Secret) -> dict[str, Any]:
    """Return an entry's API key declaration, with the key's name added. Raises SecretsError."""
    if secret.policy is not None and secret.policy.rotation == "replace":
        raise SecretsError(
            f"{entry['secret']}: an API key is rotated with its user, so the secret must have `rotation: alternate`"
        )
    return {**entry["api_key"], "name": f"{host}:{entry.get('path', '')}"}
