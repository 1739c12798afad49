# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default Redis ACL commands of an application user, and how a site overrides them."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._redis.accounts import (
    COMMANDS,
    DENIED_GLOBAL_COMMANDS,
    accounts,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.users import Users
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue


@pytest.mark.parametrize(
    ("declaration", "commands"),
    [
        pytest.param({"keys": ["shop:*"]}, [*COMMANDS, *DENIED_GLOBAL_COMMANDS], id="key prefix"),
        pytest.param({"keys": ["*"]}, [*COMMANDS], id="all keys"),
        pytest.param({"keys": ["shop:*"], "commands": ["+@read"]}, ["+@read"], id="explicit commands"),
    ],
)
def test_default_acl_denies_global_commands_unless_user_has_all_keys(
    declaration: dict[str, Any], commands: list[str]
) -> None:
    declared = {"shop": {"secret": "redis/shop", **declaration}}
    [account] = accounts(Users(catalogue.load().service("redis"), declared, lambda _: Secret("x", "")))
    assert account["commands"] == commands
