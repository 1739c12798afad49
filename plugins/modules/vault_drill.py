#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: vault_drill
short_description: Test the latest Vault backup on a temporary server
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.vault
attributes:
  check_mode:
    support: none
    description: A drill makes no lasting changes.
  diff_mode:
    support: none
    description: The module does not return a diff.
description:
  - Restores the snapshot to a single server, unseals it with the site's keys, and logs in. Compares the numbers of
    secrets engines and policies with the manifest, and tests a write.
  - The server has its own user and network namespace, so it cannot revoke leases in real databases. With a transit
    seal, it can reach that one address.
  - O(timeout) is the time for the server to start and load the backup.
"""

EXAMPLES = r"""
- name: Test the latest backup
  holdfast.platform.vault_drill:
    members: {data-a1: "https://10.77.1.11:8200"}
    ca: /etc/holdfast/ca.crt
    admin_secrets: ["{{ lookup('holdfast.platform.secret', 'vault/admin') }}"]
    unseal_keys: "{{ key_sets }}"
"""

RETURN = r"""
statistics:
  description:
    - The backup's ID (C(copy)), its C(repository), its age (C(rpo_seconds)), and the numbers of C(mounts) and
      C(policies).
    - The durations C(fetch_seconds), C(recover_seconds) and C(verify_seconds).
  type: dict
  returned: success
summary:
  description: RV(statistics) as one line.
  type: str
  returned: success
"""

from functools import partial

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import drill
from ..module_utils._vault.client import ACCESS
from ..module_utils._vault.drill import DISK_FACTOR, check


def main() -> None:
    module = AnsibleModule(argument_spec=ACCESS)
    drill.execute(module, "vault", partial(check, params=module.params), disk_factor=DISK_FACTOR)


if __name__ == "__main__":
    main()
