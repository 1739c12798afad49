# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Consul tokens derived from a secret, and the secrets that cannot be used as tokens."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.lookup.consul_tokens import _path, _token
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Policy, Secret, SecretsError

UUID = Policy(alphabet="uuid", rotation="dual")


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
    found = _token("shop", {"secret": "consul/shop", "policies": "shop base", "services": ["shop"]}, secret)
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
            "consul_tokens.shop.policy: unknown key; a token takes secret, ",
        ),
        ({"secret": "consul/shop"}, Policy(rotation="dual"), "declare consul/shop with `alphabet: uuid`"),
        ({"secret": "consul/shop"}, Policy(alphabet="uuid", rotation="alternate"), "and `rotation: dual`"),
    ],
)
def test_invalid_token_declaration_or_secret_policy_is_rejected(declaration: Any, policy: Policy, message: str) -> None:
    with pytest.raises(SecretsError, match=message):
        _token("shop", declaration, Secret(_path("shop", declaration), "", policy=policy))
