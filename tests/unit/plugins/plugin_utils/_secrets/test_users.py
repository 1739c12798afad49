# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Users that a site declares, and the accounts derived from their secrets."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Policy, Secret, SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.users import accounts, validate_user

KEYS = ("secret", "roles")


@pytest.mark.parametrize(
    ("declaration", "reason"),
    [
        pytest.param(None, r"mq\.shop\.secret: must name a secret", id="no declaration"),
        pytest.param({"roles": ["a"]}, r"mq\.shop\.secret: must name a secret", id="no secret"),
        pytest.param(
            {"secret": "a/b", "rolls": 1},
            r"mq\.shop\.rolls: is unknown; valid keys for a user are secret, roles",
            id="misspelled key",
        ),
    ],
)
def test_invalid_user_declaration_is_rejected(declaration: Any, reason: str) -> None:
    with pytest.raises(SecretsError, match=reason):
        validate_user("mq.shop", declaration, KEYS)


@pytest.mark.parametrize(
    ("rotation", "expected"),
    [
        ("replace", [{"roles": ["a"], "name": "shop", "password": "today's"}]),
        (
            "alternate",
            [
                {"roles": ["a"], "name": "shop_a", "password": "today's"},
                {"roles": ["a"], "name": "shop_b"},
            ],
        ),
    ],
)
def test_only_accounts_that_may_log_in_have_a_password(rotation: str, expected: list[dict[str, Any]]) -> None:
    secret = Secret("today's", "", policy=Policy(rotation=rotation))
    assert accounts("mq.shop", "MQ", {"roles": ["a"]}, "mq/shop", secret) == expected


def test_user_secret_with_dual_rotation_is_rejected() -> None:
    secret = Secret("today's", "", policy=Policy(rotation="dual"))
    with pytest.raises(
        SecretsError, match="mq/shop is 'dual', but MQ allows only one password per user: use 'alternate'"
    ):
        accounts("mq.shop", "MQ", {}, "mq/shop", secret)
