# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The authorized_keys filter: SSH key files of administrators."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.filter.keys import FilterModule, authorized_keys

KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ1"


@pytest.mark.parametrize(
    ("users", "files"),
    [
        ({}, {}),
        ({"ada": {"keys": [KEY]}}, {"/keys/ada": {"content": f"{KEY}\n", "mode": "0644"}}),
        (
            {"ada": {"keys": [KEY, f"{KEY} ada@home"], "sudo": True}, "_bob-2": {"keys": [KEY]}},
            {
                "/keys/ada": {"content": f"{KEY}\n{KEY} ada@home\n", "mode": "0644"},
                "/keys/_bob-2": {"content": f"{KEY}\n", "mode": "0644"},
            },
        ),
    ],
)
def test_each_user_gets_an_authorized_keys_file(users: dict[str, Any], files: dict[str, Any]) -> None:
    assert authorized_keys(users, "/keys") == files


@pytest.mark.parametrize(
    "key",
    [
        KEY,
        f"{KEY} ada",
        f"{KEY}\tada at home",
        "ssh-rsa AAAAB3NzaC1yc2E+/AA==",
        "ecdsa-sha2-nistp256 AAAAE2VjZHNh=",
        "ecdsa-sha2-nistp521 AAAAE2VjZHNh",
        "sk-ssh-ed25519@openssh.com AAAAGnNr ada",
        "sk-ecdsa-sha2-nistp256@openssh.com AAAAGnNr",
        f"restrict {KEY}",
        f'from="10.0.0.0/8,fd00::/64",command="echo \\"hi there\\"" {KEY} ada',
    ],
)
def test_valid_public_key_is_accepted(key: str) -> None:
    assert authorized_keys({"ada": {"keys": [key]}}, "/k")["/k/ada"]["content"] == f"{key}\n"


def test_keys_from_a_yaml_block_scalar_are_accepted() -> None:
    users = {"anna.schmidt": {"keys": [f"{KEY}\n", f"{KEY} a\n{KEY} b\n"]}}
    assert authorized_keys(users, "/k")["/k/anna.schmidt"]["content"] == f"{KEY}\n{KEY} a\n{KEY} b\n"


@pytest.mark.parametrize(
    "key",
    [
        "",
        "ssh-ed25519",
        "ssh-ed25519 ",
        "ssh-dss AAAAB3NzaC1kc3M",
        "-----BEGIN OPENSSH PRIVATE KEY-----",
        "ssh-ed25519 AAAA!",
        "AAAAC3NzaC1lZDI1NTE5AAAAIJ1",
        f" {KEY}",
        "\n",
        f"{KEY}\nroot-for-everybody",
        f"x\n{KEY}",
        None,
        7,
        {"key": KEY},
    ],
)
def test_invalid_public_key_is_rejected(key: Any) -> None:
    with pytest.raises(AnsibleFilterError) as caught:
        authorized_keys({"ada": {"keys": [KEY, key]}}, "/k")
    assert f"authorized_keys: ada.keys[1] is not an SSH public key: {str(key)[:40]!r}" in str(caught.value)


@pytest.mark.parametrize("user", [{}, {"keys": []}, {"keys": None}, None])
def test_user_without_keys_is_rejected(user: Any) -> None:
    with pytest.raises(AnsibleFilterError, match="ada has no `keys`: specify a list of SSH public keys"):
        authorized_keys({"ada": user}, "/k")


@pytest.mark.parametrize(
    "name",
    ["Ada", "a da", "../ada", "ada/x", "", "1ada", "-ada", "ada\n", "\N{LATIN SMALL LETTER A WITH DIAERESIS}", 7],
)
def test_invalid_user_name_is_rejected(name: Any) -> None:
    with pytest.raises(
        AnsibleFilterError, match=r"is not a valid user name: use lowercase letters, digits, _, \. and -"
    ) as caught:
        authorized_keys({name: {"keys": [KEY]}}, "/k")
    assert repr(name) in str(caught.value)


def test_filter_is_registered() -> None:
    assert FilterModule().filters()["authorized_keys"] is authorized_keys
