# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resolve declared RabbitMQ users and their secrets to accounts."""

from __future__ import annotations

DOCUMENTATION = r"""
name: rabbitmq_users
short_description: Return RabbitMQ users with their currently valid passwords
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Takes a mapping of users by name. Each user has a C(secret), and can have C(tags), C(limits), C(permissions) and
    C(topic_permissions) as in M(holdfast.platform.rabbitmq_state).
  - An alternating secret yields two users with the same permissions, C(<name>_a) and C(<name>_b). During a rotation
    both can log in; otherwise only the active one can. See P(holdfast.platform.credentials#lookup).
  - With the key C(own), which marks a service's internal users, the names are C(<name>) and C(<name>_b).
  - With the key C(certificate) instead of C(secret), the user has no password and logs in with a client certificate.
options:
  _terms:
    description: The mapping of users.
    type: list
    elements: dict
    required: true
  drained:
    description:
      - Return only the names of the users being retired by a rotation that this run controls and that is in the
        V(drained) phase.
    type: bool
    default: false
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the user names
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.rabbitmq_users', users) | map(attribute='name') }}"
  vars:
    users: {shop: {secret: rabbitmq/shop, permissions: {shop: {write: orders, read: orders}}}}
"""

RETURN = r"""
_raw:
  description: A single item, which is the list of users or user names.
  type: list
  elements: raw
"""

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import controller
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation, users
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import reader
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import to_bool

KEYS = ("secret", "certificate", "own", "tags", "limits", "permissions", "topic_permissions")


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.rabbitmq_users', users)`."""

    def run(self, terms: list[Any], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[list[Any]]:
        """Return a single-item list that contains the list of users or user names."""
        self.set_options(var_options=variables, direct=kwargs)
        if len(terms) != 1 or not isinstance(terms[0], Mapping):
            raise AnsibleError("expected exactly one mapping of users")
        build = _retiring_users if self.get_option("drained") else _accounts
        results: list[Any] = []
        with reader(variables or {}, self._templar, self._loader) as read:
            for name, spec in terms[0].items():
                if isinstance(spec, Mapping) and to_bool(spec.get("certificate", False)) and not spec.get("secret"):
                    results += [] if self.get_option("drained") else [{**_user_attributes(spec), "name": str(name)}]
                    continue
                entry = users.validate_user(f"rabbitmq_users.{name}", spec, KEYS)
                results += build(str(name), entry, read(str(entry["secret"])))
        return [results]


def _user_attributes(spec: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in spec.items() if key not in ("secret", "certificate", "own")}


def _accounts(name: str, spec: Mapping[str, Any], secret: Secret) -> list[dict[str, Any]]:
    own = to_bool(spec.get("own", False))
    return users.accounts(f"rabbitmq_users.{name}", "RabbitMQ", _user_attributes(spec), spec["secret"], secret, own=own)


def _retiring_users(name: str, spec: Mapping[str, Any], secret: Secret) -> list[str]:
    if not rotation.alternates(secret) or not rotation.is_at_phase(secret, "drained", controller.name()):
        return []
    old = rotation.credential(name, secret, "previous", own=to_bool(spec.get("own", False)))
    return [old.user] if old else []
