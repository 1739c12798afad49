#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_refresh
short_description: Replace a standby's Elasticsearch indices with those of the active site
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Restores the matching indices and data streams from the latest snapshot of another cluster, and B(overwrites)
    those that exist. They lose their lifecycle policy.
  - Deletes those that an earlier run restored and that the snapshot no longer has.
  - Leaves out system indices, and the site's own logs and traces.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.elasticsearch
attributes:
  check_mode:
    support: full
    description: Only compares the cluster with the snapshot.
  diff_mode:
    support: none
    description: The module does not return a diff.
options:
  repository:
    description: The name of the snapshot repository that the other cluster writes.
    type: str
    required: true
  indices:
    description: Patterns of index and data stream names.
    type: list
    elements: str
    default: ["*"]
"""

EXAMPLES = r"""
- name: Follow the active site
  holdfast.platform.elasticsearch_refresh:
    repository: peer
  run_once: true
"""

RETURN = r"""
backup:
  description: The C(id) and C(time) of the snapshot.
  type: dict
  returned: success
restored:
  description: The indices and data streams that were restored.
  type: list
  elements: str
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import standby
from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._elasticsearch import client as elasticsearch
from ..module_utils._elasticsearch import refresh
from ..module_utils._host.run import Failed


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **elasticsearch.ACCESS,
            "repository": {"type": "str", "required": True},
            "indices": {"type": "list", "elements": "str", "default": ["*"]},
        },
        supports_check_mode=True,
    )
    client, patterns = elasticsearch.create_client(module.params), module.params["indices"]
    try:
        with restore_lock("elasticsearch"):
            snapshot = refresh.choose(client, module.params["repository"])
            plan = refresh.prepare(client, snapshot, patterns)
            changed = bool(plan.delete or plan.restore)
            if changed and not module.check_mode:
                standby.write_record("elasticsearch", {**standby.read_record("elasticsearch"), "pending": True})
                refresh.apply(client, snapshot, patterns, plan)
    except (Failed, OSError) as error:
        module.fail_json(msg=f"refresh of elasticsearch: {error}")
    module.exit_json(
        changed=changed, backup={"id": snapshot.copy.id, "time": snapshot.copy.time}, restored=plan.restore
    )


if __name__ == "__main__":
    main()
