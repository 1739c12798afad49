# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Users that a site declares, and the accounts derived from their secrets."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import (
    Journal,
    Policy,
    Secret,
    SecretsError,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.users import Users, accounts, validate_user
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue

KEYS = ("secret", "roles")
UUID = Policy(alphabet="uuid", rotation="dual")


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


@pytest.mark.parametrize(
    ("secret", "secrets", "former"),
    [
        pytest.param(Secret("old", "", policy=UUID), ["old"], [], id="no rotation"),
        pytest.param(Secret("old", "", next="new", policy=UUID), ["old", "new"], [], id="added"),
        pytest.param(Secret("new", "", previous="old", policy=UUID), ["new", "old"], [], id="switched"),
        pytest.param(Secret("new", "", retired="old", policy=UUID), ["new"], ["old"], id="retired"),
        pytest.param(Secret("theirs", ""), ["theirs"], [], id="written to the secrets backend manually"),
    ],
)
def test_token_values_follow_the_rotation_phase(secret: Secret, secrets: list[str], former: list[str]) -> None:
    declared = {"shop": {"secret": "consul/shop", "policies": "shop base", "services": ["shop"]}}
    [found] = Users(catalogue.load().service("consul"), declared, lambda _: secret).accounts()
    assert found == {
        "name": "shop",
        "secrets": secrets,
        "former": former,
        "policies": ["shop", "base"],
        "roles": [],
        "services": ["shop"],
    }


@pytest.mark.parametrize(
    ("declaration", "policy", "message"),
    [
        ({}, UUID, "consul_tokens.shop.secret: must name a secret"),
        (None, UUID, "consul_tokens.shop.secret: must name a secret"),
        (
            {"secret": "consul/shop", "policy": "x"},
            UUID,
            "consul_tokens.shop.policy: is unknown; valid keys for a user are secret, ",
        ),
        ({"secret": "consul/shop"}, Policy(rotation="dual"), "declare consul/shop with `alphabet: uuid`"),
        (
            {"secret": "consul/shop"},
            Policy(alphabet="uuid", rotation="alternate"),
            "Consul supports two passwords: use 'dual'",
        ),
    ],
)
def test_invalid_token_declaration_or_secret_policy_is_rejected(declaration: Any, policy: Policy, message: str) -> None:
    users = Users(catalogue.load().service("consul"), {"shop": declaration}, lambda _: Secret("x", "", policy=policy))
    with pytest.raises(SecretsError, match=message):
        users.accounts()


@pytest.mark.parametrize(
    ("service", "expected"),
    [
        ("rabbitmq", ["shop_b"]),
        ("redis", {"shop": "2026-11-21T10:00:00+00:00"}),
        ("elasticsearch", {"hosts": ["holder of mq/shop"], "since": 1795255200.0}),
    ],
)
def test_run_waits_only_for_the_secrets_it_is_about_to_drain(service: str, expected: Any) -> None:
    policy = Policy(rotation="alternate")
    journal = Journal(
        id="x", phase="switched", began="", before="", controller="this", until="", token=1,
        switched="2026-11-21T10:00:00+00:00",
    )  # fmt: skip
    secrets = {
        "mq/shop": Secret("new", "", policy=policy, previous="old", journal=journal),
        "mq/still": Secret("new", "", policy=policy),
        "mq/later": Secret("old", "", policy=policy, next="new", journal=replace(journal, phase="added")),
        "mq/theirs": Secret("new", "", policy=policy, previous="old", journal=replace(journal, controller="other")),
    }
    declared = {path.partition("/")[2]: {"secret": path} for path in secrets} | {"device": {"certificate": True}}
    users = Users(catalogue.load().service(service), declared, secrets.__getitem__)
    assert users.drained("this", lambda paths: [f"holder of {path}" for path in paths]) == expected


def test_custom_service_gets_accounts_without_describing_them(tmp_path: Path) -> None:
    (tmp_path / "shop/meta").mkdir(parents=True)
    (tmp_path / "shop/meta/service.yml").write_text(
        "{tier: app, kind: stateless, operations: [main]}", encoding="utf-8"
    )
    secret = Secret("old", "", next="new", policy=Policy(rotation="alternate"))
    declared = {"till": {"secret": "shop/till", "own": "yes", "role": "sales"}, "scanner": {"certificate": True}}
    assert Users(catalogue.load([tmp_path]).service("shop"), declared, lambda _: secret).accounts() == [
        {"name": "till", "role": "sales", "password": "old"},
        {"name": "till_b", "role": "sales", "password": "new"},
        {"name": "scanner"},
    ]
