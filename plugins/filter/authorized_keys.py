# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the administrators' authorized_keys files for a bundle."""

from __future__ import annotations

DOCUMENTATION = r"""
name: authorized_keys
short_description: Build the administrators' authorized_keys files for a bundle
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns one file of public keys for each user, in the format of a bundle's
    O(holdfast.platform.bundle#module:files).
positional: directory
options:
  _input:
    description: Users by name. Each has C(keys), a list of public keys or a string with one key per line.
    type: dict
    required: true
  directory:
    description: The directory for the files.
    type: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Apply the configuration
  holdfast.platform.bundle:
    name: base
    files: "{{ base_users | holdfast.platform.authorized_keys('/etc/ssh/authorized_keys') }}"
"""

RETURN = r"""
_value:
  description: The C({content, mode}) of each user's file, by path.
  type: dict
"""

import re
from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import lines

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


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"authorized_keys": authorized_keys}
