# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis users with their default ACL rules, in the format of the `redis_state` module."""

from __future__ import annotations

from typing import Any

from .._secrets.users import Users
from .._site.inputs import words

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


def accounts(users: Users) -> list[dict[str, Any]]:
    """Return the users. Raises SecretsError or InvalidValueError."""
    return [_with_rules(account) for account in users.accounts()]


def _with_rules(account: dict[str, Any]) -> dict[str, Any]:
    where = f"redis_users.{account['name']}"
    commands = COMMANDS if "*" in account["keys"] else (*COMMANDS, *DENIED_GLOBAL_COMMANDS)
    return {
        **{key: account[key] for key in ("name", "passwords", "keys", "channels")},
        "commands": words(account.get("commands", commands), f"{where}.commands"),
        "discovery": words(account.get("discovery", DISCOVERY), f"{where}.discovery"),
    }
