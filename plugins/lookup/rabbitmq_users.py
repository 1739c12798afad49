# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the users of RabbitMQ that secrets stand for."""

from __future__ import annotations

DOCUMENTATION = r"""
name: rabbitmq_users
short_description: Users of RabbitMQ, with the passwords that it has to accept now
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Takes users by name. Each names its C(secret), and has C(tags), C(limits), C(permissions) and C(topic_permissions)
    as M(holdfast.platform.rabbitmq_state) takes them.
  - A secret that alternates stands for two users with the same rights, C(<name>_a) and C(<name>_b). In the middle of a
    rotation both can log in, otherwise the one that clients use; see P(holdfast.platform.credentials#lookup).
  - With the key C(own), for the users that services have among themselves, they are C(<name>) and C(<name>_b).
  - With the key C(certificate) instead of C(secret), the user has no password and logs in with a client certificate.
options:
  _terms:
    description: The mapping of users.
    type: list
    elements: dict
    required: true
  drained:
    description:
      - Instead of the users, the names of those that give way in a rotation that is at the phase V(drained), in the
        hands of this run.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Show who may log in
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.rabbitmq_users', users) | map(attribute='name') }}"
  vars:
    users: {shop: {secret: rabbitmq/shop, permissions: {shop: {write: orders, read: orders}}}}
"""

RETURN = r"""
_raw:
  description: One item, the list of users, or of names.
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
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import truth

KEYS = ("secret", "certificate", "own", "tags", "limits", "permissions", "topic_permissions")


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.rabbitmq_users', users)`."""

    def run(self, terms: list[Any], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[list[Any]]:
        """Return a list that holds the list of users, or of names."""
        self.set_options(var_options=variables, direct=kwargs)
        if len(terms) != 1 or not isinstance(terms[0], Mapping):
            raise AnsibleError("give one mapping of users")
        make = _leaving if self.get_option("drained") else _accounts
        found: list[Any] = []
        with reader(variables or {}, self._templar, self._loader) as read:
            for name, given in terms[0].items():
                if isinstance(given, Mapping) and truth(given.get("certificate", False)) and not given.get("secret"):
                    found += [] if self.get_option("drained") else [{**_rights(given), "name": str(name)}]
                    continue
                entry = users.judged(f"rabbitmq_users.{name}", given, KEYS)
                found += make(str(name), entry, read(str(entry["secret"])))
        return [found]


def _rights(given: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in given.items() if key not in ("secret", "certificate", "own")}


def _accounts(name: str, given: Mapping[str, Any], secret: Secret) -> list[dict[str, Any]]:
    own = truth(given.get("own", False))
    return users.accounts(f"rabbitmq_users.{name}", "RabbitMQ", _rights(given), given["secret"], secret, own=own)


def _leaving(name: str, given: Mapping[str, Any], secret: Secret) -> list[str]:
    if not rotation.alternates(secret) or not rotation.at(secret, "drained", controller.name()):
        return []
    old = rotation.credential(name, secret, "previous", own=truth(given.get("own", False)))
    return [old.user] if old else []
