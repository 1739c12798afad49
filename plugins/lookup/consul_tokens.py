# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up Consul ACL tokens and their secrets."""

from __future__ import annotations

DOCUMENTATION = r"""
name: consul_tokens
short_description: Get Consul ACL tokens with their currently valid secrets
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Takes tokens by name. Each has a C(secret) with the alphabet C(uuid), and is granted C(policies), C(roles) and
    C(services) (service identities, for registration and discovery). Each of these lists can also be a string.
  - During a rotation, there is one token with the old secret and one with the new secret.
options:
  _terms:
    description: The mapping of tokens.
    type: list
    elements: dict
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: List the token names
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.consul_tokens', tokens) | map(attribute='name') }}"
  vars:
    tokens: {shop: {secret: consul/shop, policies: [shop]}}
"""

RETURN = r"""
_raw:
  description:
    - One item, the list of tokens in the format of M(holdfast.platform.consul_state).
  type: list
  elements: list
"""

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret, SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import reader
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import words

GRANTS = ("policies", "roles", "services")


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.consul_tokens', tokens)`."""

    def run(
        self, terms: list[Any], variables: dict[str, Any] | None = None, **kwargs: Any
    ) -> list[list[dict[str, Any]]]:
        """Return a list that holds the list of tokens."""
        self.set_options(var_options=variables, direct=kwargs)
        if len(terms) != 1 or not isinstance(terms[0], Mapping):
            raise AnsibleError("expected one mapping of tokens")
        with reader(variables or {}, self._templar, self._loader) as read:
            return [
                [
                    _token(str(name), definition or {}, read(_path(name, definition)))
                    for name, definition in terms[0].items()
                ]
            ]


def _path(name: str, definition: Any) -> str:
    if not isinstance(definition, Mapping) or not definition.get("secret"):
        raise SecretsError(f"consul_tokens.{name}.secret: must name a secret as <owner>/<name>")
    return str(definition["secret"])


def _token(name: str, definition: Mapping[str, Any], secret: Secret) -> dict[str, Any]:
    where = f"consul_tokens.{name}"
    unknown = sorted(set(definition) - {"secret", *GRANTS})
    if unknown:
        raise SecretsError(f"{where}.{unknown[0]}: unknown key; a token takes secret, {', '.join(GRANTS)}")
    policy = secret.policy
    if policy is not None and (policy.alphabet != "uuid" or policy.rotation == "alternate"):
        raise SecretsError(
            f"{where}.secret: Consul tokens are UUIDs, and several can be valid at once: declare "
            f"{definition['secret']} with `alphabet: uuid` and `rotation: dual`"
        )
    return {
        "name": name,
        "secrets": rotation.passwords(secret),
        "former": [secret.retired] if secret.retired is not None else [],
        **{key: words(definition.get(key) or [], f"{where}.{key}") for key in GRANTS},
    }
