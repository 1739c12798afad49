#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: secrets_move
short_description: Migrate the site's secrets to the other backend
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Copies all secrets, with every version, policy and journal, from Ansible Vault files to a key-value server or
    back. It then reads the target and fails unless it matches the source.
  - The source changes only if O(remove) is set, and only after that comparison. Rerun an interrupted migration.
  - Runs once per play, on the controller, without connecting to any host.
  - Does not change which backend is in use. Set the variable V(secrets_backend) for that.
attributes:
  check_mode:
    description: Reports which owners' secrets would be moved.
    support: full
  diff_mode:
    description: There is no diff to show.
    support: none
options:
  to:
    description: The target backend.
    type: str
    choices: [files, kv]
    required: true
  replace:
    description: Whether to overwrite different values that already exist in the target.
    type: bool
    default: false
  remove:
    description: Whether to remove the secrets from the source after verifying the target.
    type: bool
    default: false
seealso:
  - module: holdfast.platform.secrets
  - module: holdfast.platform.secrets_import
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Copy all secrets to the key-value server in secrets_kv
  holdfast.platform.secrets_move:
    to: kv
"""

RETURN = r"""
moved:
  description: Owners whose secrets were written.
  type: list
  elements: str
  returned: always
  sample: [etcd, pki]
equal:
  description: Owners whose secrets were already in the target.
  type: list
  elements: str
  returned: always
kept:
  description: Owners that exist only in the target. Their secrets are unchanged.
  type: list
  elements: str
  returned: always
removed:
  description: Owners whose secrets were removed from the source.
  type: list
  elements: str
  returned: always
"""
