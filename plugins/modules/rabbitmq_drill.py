#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_drill
short_description: Test the latest RabbitMQ backup on a temporary server
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Imports the definitions into a single node with the member's plugins, and checks that every object exists.
  - Then publishes and consumes a message.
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
  holdfast.platform.rabbitmq_drill:
  run_once: true
"""

RETURN = r"""
statistics:
  description:
    - The backup's ID (C(copy)), its C(repository), its age (C(rpo_seconds)),
      and the numbers of C(objects) by kind.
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
from ..module_utils._rabbitmq.drill import DISK_FACTOR, check


def main() -> None:
    module = AnsibleModule(argument_spec=drill.ARGUMENTS)
    drill.execute(module, "rabbitmq", check, disk_factor=DISK_FACTOR)


if __name__ == "__main__":
    main()
