#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_state
short_description: Reconcile what an Elasticsearch cluster keeps about itself with what is declared
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Cluster settings, repositories, lifecycles, pipelines, templates, roles, role mappings and users, all in one call.
    Bodies are those of Elasticsearch's own interface.
  - What was declared before and is declared no more is removed, unless somebody has changed it since. What was never
    declared is left alone. Indices are none of its business.
  - Fails, and says which, when something is declared that the installed distribution does not have.
extends_documentation_fragment:
  - holdfast.platform.elasticsearch
attributes:
  check_mode:
    support: full
    description: Says what would be done. Works before the cluster is there, too.
  diff_mode:
    support: full
    description: Shows all but passwords.
options:
  owner:
    description:
      - The service that declares these, when it is another one than Elasticsearch itself. Each owner's objects are
        told apart, and nobody removes what others declare.
    type: str
    default: ''
  settings:
    description:
      - Persistent cluster settings, with dotted names or nested. They take effect without a restart.
      - A transient value of a declared setting is cleared, because it would override the declared one.
    type: dict
    default: {}
  repositories:
    description:
      - Repositories of snapshots by name, with C(type) and C(settings) each. All members have to reach them.
      - The directory of one of type V(fs) is made if it is missing, by this member for all.
    type: dict
    default: {}
  snapshot_lifecycles:
    description: Policies of snapshot lifecycle management by name.
    type: dict
    default: {}
  lifecycles:
    description: Policies of index lifecycle management by name, with C(policy) each.
    type: dict
    default: {}
  pipelines:
    description: Ingest pipelines by name.
    type: dict
    default: {}
  component_templates:
    description: Component templates by name.
    type: dict
    default: {}
  index_templates:
    description: Index templates by name.
    type: dict
    default: {}
  roles:
    description: Roles by name.
    type: dict
    default: {}
  role_mappings:
    description: Role mappings by name.
    type: dict
    default: {}
  users:
    description: Users, as the lookup P(holdfast.platform.elasticsearch_users#lookup) gives them.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The user's name.
        type: str
        required: true
      password:
        description: The user's password. Without one the user is there, and can't log in.
        type: str
      roles:
        description: Names of roles.
        type: list
        elements: str
        default: []
      full_name:
        description: What people call the user.
        type: str
        default: ''
  timeout:
    description: Seconds until the cluster has to have a master.
    type: int
    default: 180
"""

EXAMPLES = r"""
- name: Declare a template, and who writes
  holdfast.platform.elasticsearch_state:
    members: {data-a1: "https://10.77.1.11:9200"}
    ca: /etc/elasticsearch/pki/ca.crt
    user: holdfast
    password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"
    index_templates:
      orders: {index_patterns: ["orders-*"], template: {settings: {number_of_replicas: 1}}}
    roles:
      shop: {indices: [{names: ["orders-*"], privileges: [read, write, create_index]}]}
    users: "{{ lookup('holdfast.platform.elasticsearch_users', elasticsearch_users) }}"
"""

RETURN = r"""
formed:
  description: Whether there is a cluster. Nothing is done when there is none.
  type: bool
  returned: success
steps:
  description: What was changed, in words.
  type: list
  elements: str
  returned: success
  sample: [add index template orders, set the password of user shop]
left:
  description: What was declared before, and stays, for somebody has changed it since.
  type: list
  elements: str
  returned: success
"""

import json
import shutil
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import client as elasticsearch
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import founding, plan, state
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

#: Who the server runs as.
OWNER = "elasticsearch"
BODIES = [section for section in plan.KINDS if section != "users"]


def accounts(users: list[dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """Return what Elasticsearch has of the users, by name, without their passwords."""
    return {
        user["name"]: {"roles": user["roles"], "full_name": user["full_name"], "enabled": user["password"] is not None}
        for user in users
    }


def share(repositories: dict[str, Any]) -> None:
    """Make the directories of repositories. Raises Failed where a file server lets nobody do that from here."""
    for name, body in repositories.items():
        place = Path(str((body.get("settings") or {}).get("location", "")))
        if body.get("type") != "fs" or not place.is_absolute() or place.exists():
            continue
        try:
            place.mkdir(mode=0o750)
            shutil.chown(place, OWNER, OWNER)
        except (OSError, LookupError) as error:
            raise Failed(
                f"elasticsearch_repositories.{name}: {place} can't be made: {error}. Mount what is above it, or "
                f"make it there for the user {OWNER}"
            ) from error


def reconcile(given: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Do what is missing. Raises Failed."""
    wanted = plan.declared({**{section: given[section] for section in BODIES}, "users": accounts(given["users"])})
    client = elasticsearch.client(given)
    try:
        formed = founding.formed(client, 0 if check else given["timeout"])
    except Failed:
        if not check:
            raise
        formed = False  # nothing runs yet
    wrong: list[str] = []
    if formed:
        if not check:
            share(given["repositories"])
        member = elasticsearch.serving(elasticsearch.views(client))[0]
        passwords = {user["name"]: user["password"] for user in given["users"] if user["password"] is not None}
        done, found = state.reconcile(
            client, member, wanted, passwords, check=check, owner=given["owner"], seconds=given["timeout"]
        )
        wrong = list(found)
    else:
        done = plan.plan(wanted, {})
    steps = [*done.steps, *(f"set the password of user {name}" for name in wrong)]
    before, after = (json.dumps(side, indent=1, sort_keys=True) + "\n" for side in (done.before, done.after))
    left = [plan.told(key) for key in done.left]
    return {
        "changed": bool(steps) and (formed or check),
        "formed": formed,
        "steps": steps,
        "left": left,
        "diff": {"before": before, "after": after},
    }


def main() -> None:
    body = {"type": "dict", "default": {}}
    module = AnsibleModule(
        argument_spec={
            **elasticsearch.ACCESS,
            "owner": {"type": "str", "default": ""},
            **dict.fromkeys(BODIES, body),
            "users": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "name": {"type": "str", "required": True},
                    "password": {"type": "str", "no_log": True},
                    "roles": {"type": "list", "elements": "str", "default": []},
                    "full_name": {"type": "str", "default": ""},
                },
            },
            "timeout": {"type": "int", "default": 180},
        },
        supports_check_mode=True,
    )
    try:
        done = reconcile(module.params, check=module.check_mode)
    except Failed as error:
        module.fail_json(msg=f"elasticsearch: {error}")
    for name in done["left"]:
        module.warn(f"elasticsearch: {name} is declared no more, and stays: somebody has changed it since")
    module.exit_json(**done)


if __name__ == "__main__":
    main()
