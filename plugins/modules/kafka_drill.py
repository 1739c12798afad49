#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_drill
short_description: Test the latest Kafka backup on a temporary server
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Restores the topics, ACLs, quotas and offsets, reads them back, and compares them with the backup.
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
  holdfast.platform.kafka_drill:
"""

RETURN = r"""
statistics:
  description: The backup and its age, the number of objects of each kind, and the durations of the steps.
  type: dict
  returned: success
summary:
  description: RV(statistics) as one line.
  type: str
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import drill
from ..module_utils._kafka.drill import DISK_FACTOR, check


def main() -> None:
    drill.execute(AnsibleModule(argument_spec=drill.ARGUMENTS), "kafka", check, disk_factor=DISK_FACTOR)


if __name__ == "__main__":
    main()
