# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Elasticsearch users and their currently valid passwords."""

from __future__ import annotations

DOCUMENTATION = r"""
name: elasticsearch_users
short_description: List Elasticsearch users and their currently valid passwords
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Takes a mapping of users by name. Each has a C(secret), C(roles) as a list or a space-separated string, and an
    optional C(full_name).
  - An Elasticsearch user has only one password. A secret with alternating rotation therefore yields two users,
    C(<name>_a) and C(<name>_b). One of them is enabled, or both during a rotation.
options:
  _terms:
    description: The mapping of users.
    type: list
    elements: dict
    required: true
  drained:
    description:
      - Instead of the users, return the hosts that may still use an old password, for the secrets whose rotation this
        run has taken to the phase V(drained). C(hosts) are the addresses of the hosts that have such a secret in
        C(credentials_files), and C(since) is the Unix timestamp at which they received the new password.
    type: bool
    default: false
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the user names
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.elasticsearch_users', users) | map(attribute='name') }}"
  vars:
    users: {shop: {secret: elasticsearch/shop, roles: [shop]}}
"""

RETURN = r"""
_raw:
  description: A single item, the list of users in the format of M(holdfast.platform.elasticsearch_state).
  type: list
  elements: raw
"""

from collections.abc import Callable, Mapping
from datetime import datetime
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import controller
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation, users
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import reader
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import words
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory

KEYS = ("secret", "roles", "full_name")


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.elasticsearch_users', users)`."""

    def run(
        self, terms: list[Any], variables: dict[str, Any] | None = None, **kwargs: Any
    ) -> list[list[dict[str, Any]]] | list[dict[str, Any]]:
        """Return a list that holds the list of users, or the mapping."""
        self.set_options(var_options=variables, direct=kwargs)
        if len(terms) != 1 or not isinstance(terms[0], Mapping):
            raise AnsibleError("expected exactly one mapping of users")
        accounts: list[dict[str, Any]] = []
        with reader(variables or {}, self._templar, self._loader) as read:
            if self.get_option("drained"):
                since = draining_secrets(terms[0], read)
                inventory = Inventory(variables or {}, self._templar)
                return [{"hosts": inventory.credential_holders(since), "since": min(since.values(), default=0.0)}]
            for name, entry in terms[0].items():
                location = f"elasticsearch_users.{name}"
                path = str(users.validate_user(location, entry, KEYS)["secret"])
                attributes = {
                    "roles": words(entry.get("roles") or [], f"{location}.roles"),
                    "full_name": str(entry.get("full_name") or ""),
                }
                accounts += users.accounts(location, "Elasticsearch", attributes, path, read(path))
        return [accounts]


def draining_secrets(declared: Mapping[str, Any], read: Callable[[str], Secret]) -> dict[str, float]:
    """Return the secrets that this run is draining, each with the time at which clients got the new value."""
    paths = [
        str(users.validate_user(f"elasticsearch_users.{name}", entry, KEYS)["secret"])
        for name, entry in declared.items()
    ]
    secrets = {path: read(path) for path in paths}
    return {
        path: datetime.fromisoformat(secret.journal.switched).timestamp()
        for path, secret in secrets.items()
        if secret.journal and rotation.is_at_phase(secret, "drained", controller.name())
    }
