#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_drill
short_description: Test the latest Elasticsearch snapshot in a hidden index
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Restores each index of the cluster's latest snapshot in turn to the hidden index C(holdfast-drill), without
    replicas, aliases or lifecycle policy. Searches all of its shards, and deletes it. System indices are left out.
  - Fails before the first restore if an index would not fit below the low disk watermark.
  - Deletes the index that a killed drill left, but no other index of that name.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.elasticsearch
attributes:
  check_mode:
    support: none
    description: A drill makes no lasting changes.
  diff_mode:
    support: none
    description: The module does not return a diff.
options:
  repositories:
    description: The names of the snapshot repositories.
    type: list
    elements: str
    required: true
  timeout:
    description: Seconds to wait for each index.
    type: int
    default: 900
"""

EXAMPLES = r"""
- name: Test the latest snapshot
  holdfast.platform.elasticsearch_drill:
    repositories: [shared]
  run_once: true
"""

RETURN = r"""
statistics:
  description:
    - The backup's ID (C(copy)), its C(repository), its age (C(rpo_seconds)),
      and the numbers of C(indices) and C(documents).
    - The durations C(recover_seconds) and C(verify_seconds).
  type: dict
  returned: success
summary:
  description: RV(statistics) as one line.
  type: str
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup.drill import ARGUMENTS
from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._elasticsearch import client as elasticsearch
from ..module_utils._elasticsearch.drill import drill
from ..module_utils._host.run import Failed


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **elasticsearch.ACCESS,
            **ARGUMENTS,
            "repositories": {"type": "list", "elements": "str", "required": True},
        },
    )
    params = module.params
    try:
        with restore_lock("elasticsearch"):
            result, warnings = drill(elasticsearch.create_client(params), params["repositories"], params["timeout"])
    except Failed as error:
        module.fail_json(msg=str(error))
    for warning in warnings:
        module.warn(f"drill of elasticsearch: {warning}")
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
