#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: deploy_key
short_description: Manage the SSH key that the controller logs in with
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - The key is the secret C(base/deploy_key). The module runs only on the controller, and contacts the host only to test
    a login.
attributes:
  check_mode:
    support: full
    description: Does not write the file. Test logins never change anything.
  diff_mode:
    support: none
    description: A diff would reveal the keys.
options:
  state:
    description:
      - V(present) writes the key to O(file) with mode 0600. It fails if the file contains a key that is not a version
        of the secret.
      - V(accepted) fails unless a new login with the key succeeds, using all settings of the connection.
      - V(refused) fails unless the server rejects the key. An unresponsive server does not count as a rejection.
    type: str
    choices: [present, accepted, refused]
    default: present
  version:
    description: The version of the secret to log in with.
    type: str
    choices: [current, next, retired]
    default: current
  file:
    description: Path of the key file on the controller, the same as C(ansible_ssh_private_key_file).
    type: path
notes:
  - Test logins require the C(ssh) connection plugin.
seealso:
  - module: holdfast.platform.ssh_host_keys
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Write the current deploy key
  holdfast.platform.deploy_key:
    file: ~/.ssh/north
  run_once: true
"""

RETURN = r"""#"""
