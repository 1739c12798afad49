#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_state
short_description: Manage the settings, templates, roles and users of an Elasticsearch cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Manages cluster settings, repositories, lifecycle policies, pipelines, templates, roles, role mappings and users in
    one call. Values are Elasticsearch API request bodies.
  - Objects that are no longer declared are deleted, unless they were changed manually. Objects that were never declared
    are left alone. Indices are not managed.
  - Fails, naming the feature, if the installed distribution does not support a declared object.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.elasticsearch
attributes:
  check_mode:
    support: full
    description: Reports the planned changes. If the cluster cannot be read, warns and reports everything as a change.
  diff_mode:
    support: full
    description: Shows everything except passwords.
options:
  owner:
    description:
      - The service that declares the objects, if not Elasticsearch itself. Objects are tracked per owner, so one owner
        never deletes another's.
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
      - Snapshot repositories by name, each with C(type) and C(settings). All members must be able to reach them.
      - If the shared directory of an V(fs) repository is missing, this member creates it.
    type: dict
    default: {}
  snapshot_lifecycles:
    description: Snapshot lifecycle management (SLM) policies by name.
    type: dict
    default: {}
  lifecycles:
    description: Index lifecycle management (ILM) policies by name, each with C(policy).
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
    description: Users, as returned by the lookup P(holdfast.platform.accounts#lookup).
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The user's name.
        type: str
        required: true
      password:
        description: The user's password. Without one, the user exists but is disabled.
        type: str
      roles:
        description: Names of roles.
        type: list
        elements: str
        default: []
      full_name:
        description: The user's display name.
        type: str
        default: ''
  timeout:
    description: Seconds to wait for the cluster to have a master.
    type: int
    default: 180
"""

EXAMPLES = r"""
- name: Declare an index template, a role and users
  holdfast.platform.elasticsearch_state:
    members: {data-a1: "https://10.77.1.11:9200"}
    ca: /etc/elasticsearch/pki/ca.crt
    user: holdfast
    password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"
    index_templates:
      orders: {index_patterns: ["orders-*"], template: {settings: {number_of_replicas: 1}}}
    roles:
      shop: {indices: [{names: ["orders-*"], privileges: [read, write, create_index]}]}
    users: "{{ lookup('holdfast.platform.accounts', 'elasticsearch', elasticsearch_users) }}"
"""

RETURN = r"""
formed:
  description: Whether a cluster exists. If not, nothing is changed.
  type: bool
  returned: success
steps:
  description: Descriptions of the changes.
  type: list
  elements: str
  returned: success
  sample: [add index template orders, set the password of user shop]
left:
  description: Objects that are no longer declared, but were kept because they were changed manually.
  type: list
  elements: str
  returned: success
"""

import shutil
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import check_mode
from ..module_utils._elasticsearch import bootstrap, plan, state
from ..module_utils._elasticsearch import client as elasticsearch
from ..module_utils._host.run import Failed

#: The system user that runs the server.
OWNER = "elasticsearch"
BODIES = [section for section in plan.KINDS if section != "users"]


def accounts(users: list[dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """Return the users' request bodies by name, without passwords."""
    return {
        user["name"]: {"roles": user["roles"], "full_name": user["full_name"], "enabled": user["password"] is not None}
        for user in users
    }


def create_directories(repositories: dict[str, Any]) -> None:
    """Create missing repository directories. Raises Failed if the file server does not allow that from this host."""
    for name, body in repositories.items():
        directory = Path(str((body.get("settings") or {}).get("location", "")))
        if body.get("type") != "fs" or not directory.is_absolute() or directory.exists():
            continue
        try:
            directory.mkdir(mode=0o750)
            shutil.chown(directory, OWNER, OWNER)
        except (OSError, LookupError) as error:
            raise Failed(
                f"elasticsearch_repositories.{name}: cannot create {directory}: {error}. Mount its parent directory, "
                f"or create it on the file server, owned by the user {OWNER}"
            ) from error


def reconcile(given: dict[str, Any], warn: Callable[[str], None], *, check: bool) -> dict[str, Any]:
    """Apply the declared state. Raises Failed."""
    desired = plan.declared({**{section: given[section] for section in BODIES}, "users": accounts(given["users"])})
    client = elasticsearch.create_client(given)
    probe = partial(bootstrap.cluster_exists, client)
    if check:
        formed = check_mode.cluster_exists(
            "Elasticsearch", client.urls, probe, ca=given["ca"], timeout=given["timeout"], warn=warn
        )
    else:
        formed = probe(given["timeout"])
    reset_users: list[str] = []
    if formed:
        if not check:
            create_directories(given["repositories"])
        member = elasticsearch.serving(elasticsearch.views(client))[0]
        passwords = {user["name"]: user["password"] for user in given["users"] if user["password"] is not None}
        changes, reset_users = state.reconcile(
            client, member, desired, passwords, check=check, owner=given["owner"], seconds=given["timeout"]
        )
    else:
        changes = plan.plan(desired, {})
    steps = [*changes.steps, *(f"set the password of user {name}" for name in reset_users)]
    return {
        "changed": bool(steps) and (formed or check),
        "formed": formed,
        "steps": steps,
        "left": [plan.display_name(key) for key in changes.kept],
        "diff": changes.diff,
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
        result = reconcile(module.params, module.warn, check=module.check_mode)
    except Failed as error:
        module.fail_json(msg=f"elasticsearch: {error}")
    for name in result["left"]:
        module.warn(f"elasticsearch: {name} is no longer declared, but was kept because it was changed manually")
    module.exit_json(**result)


if __name__ == "__main__":
    main()
