#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: secrets_import
short_description: Import existing values into the site's secrets backend
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads a file of passwords, keys or CA parts that are already in use, and stores them as the current values
    of the site's secrets, with the policies that the descriptors and O(extra) declare.
  - The whole file is validated before anything changes. Undeclared secrets are rejected by name.
  - Runs once per play, on the controller, without connecting to any host.
attributes:
  check_mode:
    description: Reports which secrets would be created and replaced.
    support: full
  diff_mode:
    description: Lists the names of the secrets. Values are never shown.
    support: full
options:
  file:
    description:
      - A file on the controller, either plain or encrypted with Ansible Vault.
      - It contains YAML or JSON that maps each owner to a mapping of names to values, which may be C(!vault), or
        lines of the form C(OWNER_NAME=value).
    type: path
    required: true
  replace:
    description: Whether to overwrite existing values. The next deployment applies the new values to the services.
    type: bool
    default: false
  extra:
    description: Secrets that no descriptor declares, as for M(holdfast.platform.secrets).
    type: dict
    default: {}
seealso:
  - module: holdfast.platform.secrets
  - module: holdfast.platform.secrets_move
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Import the secrets of the old site
  holdfast.platform.secrets_import:
    file: ~/old-site.yml

# Example file, which may also be encrypted with ansible-vault:
#
#   postgresql:
#     superuser: first-password
#   etcd:
#     root: second-password
"""

RETURN = r"""
created:
  description: Names of the secrets that did not exist before.
  type: list
  elements: str
  returned: always
  sample: [etcd/root]
replaced:
  description: Names of the secrets that had a different value.
  type: list
  elements: str
  returned: always
unchanged:
  description: Names of the secrets that already had the imported value.
  type: list
  elements: str
  returned: always
"""
