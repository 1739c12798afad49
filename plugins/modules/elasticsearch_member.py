#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_member
short_description: Bootstrap an Elasticsearch cluster, or remove a member
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Restarts a member that has never joined a cluster, so that it bootstraps one with O(initial_masters). The run must
    query all members first, as M(holdfast.platform.elasticsearch_state) does.
  - A member that is already in a cluster is left alone.
  - Does not stop a member. Use M(holdfast.platform.member) for that, between O(state=leaving) and O(state=absent).
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.elasticsearch
attributes:
  check_mode:
    support: full
    description: Reports whether anything would change.
  diff_mode:
    support: none
    description: Membership has no diff.
options:
  name:
    description: Name of the member. For a removal, the member to remove, whichever host runs the module.
    type: str
    required: true
  state:
    description:
      - V(present) bootstraps a cluster.
      - V(leaving) relocates the member's shards, and excludes it from voting and from shard allocation.
      - V(absent) checks that the member has stopped, and clears the exclusions that V(leaving) set.
    type: str
    choices: [present, leaving, absent]
    default: present
  initial_masters:
    description: Names of all master-eligible members. Required with O(state=present).
    type: list
    elements: str
  unit:
    description: The systemd unit of the server.
    type: str
    default: elasticsearch.service
  timeout:
    description: Seconds to wait for a master or, with O(state=leaving), for the shards to relocate.
    type: int
    default: 300
"""

EXAMPLES = r"""
- name: Bootstrap the cluster
  holdfast.platform.elasticsearch_member:
    name: "{{ inventory_hostname }}"
    initial_masters: [data-a1, data-b1, data-c1]
    members: {data-a1: "https://10.77.1.11:9200"}
    ca: /etc/elasticsearch/pki/ca.crt
    user: holdfast
    password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"
"""

RETURN = r"""
members:
  description: Names of the remaining members.
  type: list
  elements: str
  returned: with O(state=absent)
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._elasticsearch import bootstrap, removal
from ..module_utils._elasticsearch import client as elasticsearch
from ..module_utils._host.run import Failed


def apply_state(client: elasticsearch.Client, params: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Apply the requested state. Raises Failed."""
    name = params["name"]
    if params["state"] == "leaving":
        return {"changed": removal.drain(client, name, params["timeout"], check=check)}
    if params["state"] == "absent":
        return {
            "changed": not check and removal.finish_removal(client, name),
            "members": sorted(removal.members(client).roles),
        }
    view = elasticsearch.get_view(client, name)
    if view.never_joined and not check:
        bootstrap.bootstrap_cluster(params["unit"], params["initial_masters"])
        bootstrap.wait_for_master(client, name, params["timeout"])
    return {"changed": view.never_joined}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **elasticsearch.ACCESS,
            "name": {"type": "str", "required": True},
            "state": {"type": "str", "choices": ["present", "leaving", "absent"], "default": "present"},
            "initial_masters": {"type": "list", "elements": "str"},
            "unit": {"type": "str", "default": "elasticsearch.service"},
            "timeout": {"type": "int", "default": 300},
        },
        required_if=[("state", "present", ("initial_masters",))],
        supports_check_mode=True,
    )
    try:
        result = apply_state(elasticsearch.create_client(module.params), module.params, check=module.check_mode)
    except Failed as error:
        module.fail_json(msg=f"elasticsearch: {error}")
    module.exit_json(**result)


if __name__ == "__main__":
    main()
