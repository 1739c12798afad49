# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Derive the public key from a private key."""

from __future__ import annotations

DOCUMENTATION = r"""
name: public_key
short_description: Derive the public key from a PEM private key
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Derives the public key of a secret of kind V(ec_key), on the controller.
options:
  _input:
    description: The private key, not protected by a passphrase.
    type: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the key that verifies service account tokens
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.secret', 'kubernetes/service_account') | holdfast.platform.public_key }}"
"""

RETURN = r"""
_value:
  description: The public key, PEM (SubjectPublicKeyInfo).
  type: str
"""

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import authority


def public_key(private: str) -> str:
    """Return the public key of a private key. Raises AnsibleFilterError for an invalid key."""
    try:
        return authority.public_key_pem(str(private))
    except authority.PkiError as error:
        raise AnsibleFilterError(f"public_key: {error}") from error


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"public_key": public_key}
