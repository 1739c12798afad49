# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up Redis users and their passwords."""

from __future__ import annotations

DOCUMENTATION = r"""
name: redis_users
short_description: Redis users with their currently valid passwords
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Takes a mapping of users by name. Each user has a C(secret) and the C(keys) patterns that it can access.
    C(channels) lists its Pub/Sub channels, and defaults to none. C(commands) uses C(ACL SETUSER) syntax, and defaults
    to all commands that are neither dangerous nor administrative. C(discovery) lists its commands on the Sentinels, and
    defaults to those that a client needs to discover the primary.
  - Each of these lists can also be a space-separated string.
  - A Redis user can have several passwords. During a rotation, it has both the old and the new one.
options:
  _terms:
    description: The mapping of users.
    type: list
    elements: dict
    required: true
  drained:
    description:
      - Return a mapping of user names to cutoff times (ISO 8601, in UTC) instead of the users. It contains each user
        whose secret this run is rotating and is in the V(drained) phase. Connections opened before the cutoff used the
        old password.
    type: bool
    default: false
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the users that can log in
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.redis_users', users) | map(attribute='name') }}"
  vars:
    users: {shop: {secret: redis/shop, keys: ["shop:*"]}}
"""

RETURN = r"""
_raw:
  description:
    - A single item, either the list of users for M(holdfast.platform.redis_state) or the mapping of cutoff times.
  type: list
  elements: raw
"""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import controller
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret, SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import reader
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import words

KEYS = ("secret", "keys", "channels", "commands", "discovery")
COMMANDS = ("+@all", "-@admin", "-@dangerous", "+info", "+role")
#: Commands that key patterns do not limit: functions run with their callers' permissions; the rest see all key names.
DENIED_GLOBAL_COMMANDS = ("-function", "-scan", "-randomkey", "-dbsize")
#: The commands that clients send to a Sentinel, https://redis.io/docs/latest/develop/reference/sentinel-clients/.
DISCOVERY = (
    "+ping",
    "+role",
    "+client|setname",
    "+client|id",
    "+subscribe",
    "+psubscribe",
    "+unsubscribe",
    "+punsubscribe",
    "+sentinel|get-master-addr-by-name",
    "+sentinel|master",
    "+sentinel|masters",
    "+sentinel|replicas",
    "+sentinel|slaves",
    "+sentinel|sentinels",
)


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.redis_users', users)`."""

    def run(
        self, terms: list[Any], variables: dict[str, Any] | None = None, **kwargs: Any
    ) -> list[list[dict[str, Any]]] | list[dict[str, str]]:
        """Return a single-item list with the users or the cutoff times."""
        self.set_options(var_options=variables, direct=kwargs)
        if len(terms) != 1 or not isinstance(terms[0], Mapping):
            raise AnsibleError("expected one mapping of users")
        with reader(variables or {}, self._templar, self._loader) as read:
            if self.get_option("drained"):
                return [_cutoff_times(terms[0], read)]
            return [[_build_user(str(name), spec or {}, read) for name, spec in terms[0].items()]]


def _build_user(name: str, spec: Mapping[str, Any], read: Callable[[str], Secret]) -> dict[str, Any]:
    key_path = f"redis_users.{name}"
    unknown = sorted(set(spec) - set(KEYS))
    if unknown:
        raise SecretsError(f"{key_path}.{unknown[0]}: unknown key; valid keys are {', '.join(KEYS)}")
    if not spec.get("secret"):
        raise SecretsError(f"{key_path}.secret: must name a secret, as <owner>/<name>")
    secret = read(str(spec["secret"]))
    if secret.policy is not None and secret.policy.rotation == "alternate":
        raise SecretsError(
            f"{key_path}.secret: {spec['secret']} uses alternate rotation, but Redis supports two passwords: use 'dual'"
        )
    keys = words(spec.get("keys") or [], f"{key_path}.keys")
    commands = COMMANDS if "*" in keys else (*COMMANDS, *DENIED_GLOBAL_COMMANDS)
    return {
        "name": name,
        "passwords": rotation.passwords(secret),
        "keys": keys,
        "channels": words(spec.get("channels") or [], f"{key_path}.channels"),
        "commands": words(spec.get("commands", commands), f"{key_path}.commands"),
        "discovery": words(spec.get("discovery", DISCOVERY), f"{key_path}.discovery"),
    }


def _cutoff_times(users: Mapping[str, Any], read: Callable[[str], Secret]) -> dict[str, str]:
    secrets = {str(name): read(str(spec["secret"])) for name, spec in users.items()}
    draining = {
        name: secret for name, secret in secrets.items() if rotation.is_at_phase(secret, "drained", controller.name())
    }
    return {name: secret.journal.switched for name, secret in sorted(draining.items()) if secret.journal}
