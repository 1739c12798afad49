# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters that derive public keys, and build the administrators' authorized_keys files."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ..plugin_utils._pki import authority
from ..plugin_utils._secrets import model
from ..plugin_utils._site.filter_errors import filter_errors
from ..plugin_utils._site.inputs import lines

# `[options] type base64 [comment]`, as sshd(8) reads AUTHORIZED_KEYS.
KEY = re.compile(
    r"(\S.*[ \t])?(ssh-(rsa|ed25519)|ecdsa-sha2-nistp(256|384|521)|sk-\S+@openssh\.com) [A-Za-z0-9+/]+=*([ \t].*)?"
)
NAME = re.compile(r"[a-z_][a-z0-9_.-]*")


def authorized_keys(users: Mapping[str, Mapping[str, Any] | None], directory: str) -> dict[str, dict[str, str]]:
    """Return {path: {content, mode}} with one file for each user.

    Raises AnsibleFilterError for an invalid name, missing keys or an invalid key.
    """
    files = {}
    for name, user in users.items():
        keys = lines((user or {}).get("keys") or [])
        if not NAME.fullmatch(str(name)):
            raise AnsibleFilterError(
                f"authorized_keys: {name!r} is not a valid user name: use lowercase letters, digits, _, . and -"
            )
        if not keys:
            raise AnsibleFilterError(f"authorized_keys: {name} has no `keys`: specify a list of SSH public keys")
        content = ""
        for number, key in enumerate(keys):
            key_lines = [line for line in str(key).splitlines() if line]  # a YAML block scalar ends with a newline
            if not key_lines or not all(map(KEY.fullmatch, key_lines)):
                raise AnsibleFilterError(
                    f"authorized_keys: {name}.keys[{number}] is not an SSH public key: {str(key)[:40]!r}"
                )
            content += "".join(f"{line}\n" for line in key_lines)
        files[f"{directory}/{name}"] = {"content": content, "mode": "0644"}
    return files


def public_key(private: str) -> str:
    """Return the public key of a private key. Raises AnsibleFilterError for an invalid key."""
    with filter_errors(authority.PkiError, prefix="public_key: "):
        return authority.public_key_pem(str(private))


def ssh_public_key(private: str) -> str:
    """Return the public key for a private key. Raises AnsibleFilterError if the input is not a private key."""
    with filter_errors(model.SecretsError, prefix="ssh_public_key: "):
        return model.ssh_public_key(str(private))


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"authorized_keys": authorized_keys, "public_key": public_key, "ssh_public_key": ssh_public_key}
