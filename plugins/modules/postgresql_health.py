#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_health
short_description: Check a PostgreSQL cluster from a client's point of view
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Queries Patroni for the members, and connects over the network like a client, with TLS and a password. Fails with
    all problems found. Changes nothing.
  - Opens each database on the local server, whether leader or replica, and loads the libraries that its functions use.
    This detects a locale or package that only the leader has before the next failover does.
  - Detects members that are missing, not streaming, lagging, on another timeline or pending a restart; no leader or
    several; no synchronous standby; a path that routes to the wrong member or to none; a path that accepts connections
    without TLS; and settings that are not in effect.
requirements:
  - psycopg2 on the host
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  members:
    description: Names of the declared members.
    type: list
    elements: str
    required: true
  patroni_urls:
    description: Base URLs of the members' REST APIs. The first member that responds is used.
    type: list
    elements: str
    required: true
  ca:
    description: File with the CA certificates used to verify server certificates.
    type: path
    required: true
  synchronous:
    description: Whether commits wait for a standby.
    type: bool
    default: true
  timeout:
    version_added: 0.2.0
    description: Seconds to wait for the cluster to become healthy before reporting a problem.
    type: int
    default: 15
  paths:
    description: Client connection paths to check.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the path in messages.
        type: str
        required: true
      host:
        description: Name or address, checked against the server's certificate.
        type: str
        required: true
      port:
        description: Port number.
        type: int
        required: true
      replica:
        description: Whether the path must route to a replica instead of the leader.
        type: bool
        default: false
  server:
    version_added: 0.2.0
    description: The local server and a superuser on it. If omitted, the databases are not checked.
    type: dict
    suboptions:
      host:
        description: Name or address, checked against the server's certificate.
        type: str
        required: true
      port:
        description: Port number.
        type: int
        default: 5432
      user:
        description: A superuser.
        type: str
        default: postgres
      password:
        description: The superuser's password.
        type: str
        required: true
  database:
    description: Database to connect to.
    type: str
    default: postgres
  user:
    description: User to connect as.
    type: str
    required: true
  password:
    description: The password of O(user).
    type: str
    required: true
  settings:
    description: Settings that must be in effect, in any spelling that PostgreSQL accepts.
    type: dict
    default: {}
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Check the cluster
  holdfast.platform.postgresql_health:
    members: [data-a1, data-b1, data-c1]
    patroni_urls: [https://10.77.1.11:8008]
    ca: /etc/holdfast/pki/postgresql/ca.crt
    user: pgbouncer
    password: "{{ postgresql_pgbouncer_password }}"
    paths:
      - {name: leader, host: postgresql.lab.internal, port: 5000}
    settings: {data_checksums: "on"}
"""

RETURN = r"""
problems:
  description: The problems found.
  type: list
  elements: str
  returned: always
leader:
  description: Name of the leader.
  type: str
  returned: when a member responds
"""


from ansible.module_utils.basic import AnsibleModule

from ..module_utils._postgresql import driver, view
from ..module_utils._postgresql import health as rules


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "members": {"type": "list", "elements": "str", "required": True},
            "patroni_urls": {"type": "list", "elements": "str", "required": True},
            "ca": {"type": "path", "required": True},
            "synchronous": {"type": "bool", "default": True},
            "timeout": {"type": "int", "default": 15},
            "paths": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "name": {"type": "str", "required": True},
                    "host": {"type": "str", "required": True},
                    "port": {"type": "int", "required": True},
                    "replica": {"type": "bool", "default": False},
                },
            },
            "server": {
                "type": "dict",
                "options": {
                    "host": {"type": "str", "required": True},
                    "port": {"type": "int", "default": 5432},
                    "user": {"type": "str", "default": "postgres"},
                    "password": {"type": "str", "required": True, "no_log": True},
                },
            },
            "database": {"type": "str", "default": "postgres"},
            "user": {"type": "str", "required": True},
            "password": {"type": "str", "required": True, "no_log": True},
            "settings": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    params = module.params
    driver.require(module)
    leader, problems = view.wait_for_healthy(params)
    for path in params["paths"]:
        result = view.probe(params, path)
        problems += rules.check_client(path["name"], result, replica=path["replica"], settings=params["settings"])
        problems += [] if isinstance(result, str) else view.check_tls_required(params, path)
    problems += view.check_databases(params) if params["server"] else []
    if problems:
        module.fail_json(msg="postgresql: " + "; ".join(problems), problems=problems, leader=leader)
    module.exit_json(changed=False, problems=[], leader=leader)


if __name__ == "__main__":
    main()
