# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The API key settings that a host receives."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.lookup.credentials import api_key_declaration
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Policy, Secret, SecretsError

ENTRY = {"secret": "elasticsearch/shop", "path": "/etc/shop/key.json", "api_key": {"expiration": "90d"}}


def test_api_key_is_named_after_its_host_and_file() -> None:
    found = api_key_declaration("app-c1", ENTRY, Secret("x", "", policy=Policy(rotation="alternate")))
    assert found == {"expiration": "90d", "name": "app-c1:/etc/shop/key.json"}


def test_api_key_requires_a_secret_with_alternating_users() -> None:
    with pytest.raises(SecretsError, match="elasticsearch/shop: an API key is rotated with its user"):
        api_key_declaration("app-c1", ENTRY, Secret("x", "", policy=Policy(rotation="replace")))
