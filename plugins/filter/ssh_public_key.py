# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Derive the public key from an SSH private key."""

from __future__ import annotations

DOCUMENTATION = r"""
name: ssh_public_key
short_description: Derive the public key from an SSH private key
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Derives the public key from a secret of kind V(ssh_key). Runs on the controller.
options:
  _input:
    description: The content of the private key file. The key must not have a passphrase.
    type: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the public host key of the backup stores
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.secret', 'backup_store/host_key') | holdfast.platform.ssh_public_key }}"
"""

RETURN = r"""
_value:
  description: The public key in OpenSSH format, without a comment.
  type: str
  sample: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAA
"""

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import model


def ssh_public_key(private: str) -> str:
    """Return the public key for a private key. Raises AnsibleFilterError if the input is not a private key."""
    try:
        return model.ssh_public_key(str(private))
    except model.SecretsError as error:
        raise AnsibleFilterError(f"ssh_public_key: {error}") from error


class FilterModule:
    """Ansible filter plugin entry point."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"ssh_public_key": ssh_public_key}
