# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The PostgreSQL roles of a declared role with a secret."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.plugin_utils._postgresql.accounts import accounts
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Policy, Secret
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.users import Users
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue


def test_own_flag_of_a_postgresql_role_accepts_boolean_strings() -> None:
    secret = Secret(current="right", created="2026-11-21T09:00:00Z", policy=Policy(rotation="alternate"))
    service = catalogue.load().service("postgresql")
    expanded = {
        own: accounts(Users(service, {"x": {"secret": "a/b", "own": own}}, lambda _: secret))
        for own in (False, "no", True, "yes")
    }
    assert expanded[False] == expanded["no"] != expanded[True] == expanded["yes"]
