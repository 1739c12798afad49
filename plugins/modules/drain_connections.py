#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: drain_connections
short_description: Wait until the connections that use old credentials are closed
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - During a rotation, applications switch to a new user or password. The old one can be retired once no connection uses
    it. After the timeout, the module fails with the source of each remaining connection. It closes none itself.
  - For PostgreSQL, checks the server and PgBouncer on the target host for sessions of O(users). PgBouncer's pooled
    server connections count only while a client uses them.
  - For RabbitMQ, checks the whole cluster for connections of O(users).
  - Redis reports the user and age of a connection, and Elasticsearch its source and age, but neither reports the
    password. A connection that was opened before its application received the new password used the old one. All
    members are checked.
extends_documentation_fragment:
  - holdfast.platform.internal
attributes:
  check_mode:
    support: full
    description: Checks once, without waiting. Remaining connections are an error only for PostgreSQL.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  service:
    description: The service whose connections must close.
    type: str
    choices: [elasticsearch, postgresql, rabbitmq, redis]
    required: true
  timeout:
    description: Seconds to wait.
    type: int
    default: 600
  quiet:
    description:
      - Seconds that must pass without a connection, because a client may have just read the old credential.
      - Defaults to 5 for PostgreSQL, and otherwise to 0.
    type: int
  users:
    description: The users whose connections must close. Required for PostgreSQL and RabbitMQ.
    type: list
    elements: str
  since:
    description: Cutoff time (ISO 8601, in UTC) for each user. Later connections are ignored. Required for Redis.
    type: dict
  hosts:
    description: Addresses of the hosts whose applications received the new password. Required for Elasticsearch.
    type: list
    elements: str
  hosts_since:
    description: Unix timestamp. Later connections from O(hosts) are ignored. Required for Elasticsearch.
    type: float
  ignore:
    description:
      - For Elasticsearch, connections that are known to use other credentials, each as a source and a destination,
        such as V(10.0.9.1:4001 10.0.0.1:9200).
    type: list
    elements: str
    default: []
  members:
    description:
      - Base URL of each member's API by member name, or C(host:port) for Redis.
      - Required except for PostgreSQL, as are O(ca), O(user), and O(password) or O(passwords).
    type: dict
  ca:
    description: File with the CAs that sign the members' certificates.
    type: path
  user:
    description: Name of an administrator.
    type: str
  password:
    description: The administrator's password.
    type: str
  passwords:
    description: Candidate passwords of the Redis administrator. During a rotation, there are two.
    type: list
    elements: str
  name:
    description: The member to query. Required for RabbitMQ.
    type: str
  pooler_port:
    description: Port of PgBouncer on this host.
    type: int
    default: 6432
  local:
    description: Whether to count PostgreSQL's local Unix socket connections, which include those of the pooler.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Wait until the old role has no sessions
  holdfast.platform.drain_connections:
    service: postgresql
    users: [orders_a]

- name: Wait until the old connections are closed
  holdfast.platform.drain_connections:
    service: redis
    since: {shop: "2026-11-21T10:00:00Z"}
    members: {data-a1: "10.77.1.11:6379"}
    ca: /etc/holdfast/ca.crt
    user: holdfast
    passwords: "{{ query('holdfast.platform.secret', 'redis/admin', version='accepted') }}"
"""

RETURN = r"""
connections:
  description: Descriptions of the remaining connections.
  type: list
  elements: str
  returned: unless a query fails
seconds:
  description: Seconds until no connections remained.
  type: float
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import drain
from ..module_utils._elasticsearch.clients import DRAIN as ELASTICSEARCH
from ..module_utils._postgresql.sessions import DRAIN as POSTGRESQL
from ..module_utils._rabbitmq.clients import DRAIN as RABBITMQ
from ..module_utils._redis.clients import DRAIN as REDIS

SERVICES = {"elasticsearch": ELASTICSEARCH, "postgresql": POSTGRESQL, "rabbitmq": RABBITMQ, "redis": REDIS}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "service": {"type": "str", "choices": list(SERVICES), "required": True},
            "timeout": {"type": "int", "default": 600},
            "quiet": {"type": "int"},
            "users": {"type": "list", "elements": "str"},
            "since": {"type": "dict"},
            "hosts": {"type": "list", "elements": "str"},
            "hosts_since": {"type": "float"},
            "ignore": {"type": "list", "elements": "str", "default": []},
            "members": {"type": "dict"},
            "ca": {"type": "path"},
            "user": {"type": "str"},
            "password": {"type": "str", "no_log": True},
            "passwords": {"type": "list", "elements": "str", "no_log": True},
            "name": {"type": "str"},
            "pooler_port": {"type": "int", "default": 6432},
            "local": {"type": "bool", "default": False},
        },
        required_if=[("service", name, service.required) for name, service in SERVICES.items()],
        supports_check_mode=True,
    )
    drain.run(module, SERVICES[module.params["service"]])


if __name__ == "__main__":
    main()
