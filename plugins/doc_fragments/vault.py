# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Options shared by all modules that connect to Vault or OpenBao."""

    DOCUMENTATION = r"""
options:
  members:
    description: The API base URL of each member, by name, such as V(https://10.77.1.11:8200).
    type: dict
    required: true
  ca:
    description: File with the CA certificates that the members are verified against.
    type: path
    required: true
  product:
    description: The server that the members run.
    type: str
    choices: [openbao, vault]
    default: openbao
  admin_secrets:
    description: The valid secret IDs of Holdfast's administrator, the current one first.
    type: list
    elements: str
    default: []
  recovery_secrets:
    description: The secret IDs of the recovery login, the current one first. A restored snapshot needs an earlier one.
    type: list
    elements: str
    default: []
  unseal_keys:
    description: The site's sets of key shares, the newest first, each as one space-separated string.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for the cluster.
    type: int
    default: 120
"""
