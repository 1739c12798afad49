#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: neo4j_drill
short_description: Test the latest Neo4j backup on a temporary server
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Loads the dump, runs Neo4j's consistency check, counts the nodes and relationships, and tests a write.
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
  holdfast.platform.neo4j_drill:
"""

RETURN = r"""
statistics:
  description: The backup and its age, the numbers of C(nodes) and C(relationships), and the durations of the steps.
  type: dict
  returned: success
summary:
  description: RV(statistics) as one line.
  type: str
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import drill
from ..module_utils._neo4j.drill import DISK_FACTOR, check


def main() -> None:
    drill.execute(AnsibleModule(argument_spec=drill.ARGUMENTS), "neo4j", check, disk_factor=DISK_FACTOR)


if __name__ == "__main__":
    main()
