#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_drill
short_description: Test the latest etcd backup on a temporary server
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Restores the snapshot to a cluster of one member, and logs in with the credentials in the backup.
  - Compares the revision with the manifest, reads all keys, and tests a write.
attributes:
  check_mode:
    support: none
    description: A drill makes no lasting changes.
  diff_mode:
    support: none
    description: The module does not return a diff.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.drill
"""

EXAMPLES = r"""
- name: Test the latest backup
  holdfast.platform.etcd_drill:
  run_once: true
"""

RETURN = r"""
statistics:
  description:
    - The backup's ID (C(copy)), its C(repository), its age (C(rpo_seconds)),
      and the number of C(keys) at its C(revision).
    - The durations C(fetch_seconds), C(recover_seconds) and C(verify_seconds).
  type: dict
  returned: success
summary:
  description: RV(statistics) as one line.
  type: str
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import drill
from ..module_utils._etcd.drill import DISK_FACTOR, check


def main() -> None:
    module = AnsibleModule(argument_spec=drill.ARGUMENTS)
    drill.execute(module, "etcd", check, disk_factor=DISK_FACTOR)


if __name__ == "__main__":
    main()
