#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: logs
short_description: Search the logs of all hosts
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Searches the site's log backend, using any member that responds.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module changes nothing.
options:
  store:
    description: The site's log backend.
    type: str
    choices: [elasticsearch, loki]
    default: elasticsearch
  members:
    description: Maps the names of the backend's members to their base URLs, such as V(https://10.77.1.11:9200).
    type: dict
    required: true
  ca:
    description: CA file for verifying the members' certificates.
    type: path
    required: true
  user:
    description: User name, with O(store=elasticsearch).
    type: str
  password:
    description: Password of O(user).
    type: str
  certificate:
    description: Client certificate file, with O(store=loki).
    type: path
  key:
    description: Private key file for O(certificate).
    type: path
  tenant:
    description: Tenant to query, with O(store=loki). Leave empty if Loki runs in single-tenant mode.
    type: str
    default: ''
  state:
    description:
      - V(read) returns log records.
      - V(verified) fails if one of O(hosts) has sent no record in the last ten minutes. If O(text) is set, only records
        with that text count.
    type: str
    choices: [read, verified]
    default: read
  since:
    description: Start time, as a relative duration such as V(90m) or as a timestamp. The default time zone is UTC.
    type: str
    default: 1h
  last:
    description: Maximum number of records. The latest are returned.
    type: int
    default: 200
  level:
    description: Minimum severity, one of V(trace), V(debug), V(info), V(warn), V(error) or V(fatal).
    type: str
    default: ''
  service:
    description: Return only records from this service.
    type: str
    default: ''
  host:
    description: Return only records from this host.
    type: str
    default: ''
  zone:
    description: Return only records from this zone.
    type: str
    default: ''
  request:
    description: Return only records with this request ID or trace ID. If it is the only filter, also return the spans.
    type: str
    default: ''
  text:
    description: Return only records that contain this phrase.
    type: str
    default: ''
  hosts:
    description: Hosts whose logs must arrive.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for logs from O(hosts).
    type: int
    default: 0
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Search the PostgreSQL logs for errors
  holdfast.platform.logs:
    members: {data-a1: "https://10.77.1.11:9200"}
    ca: /etc/holdfast/ca.crt
    user: holdfast-logs-keeper
    password: "{{ lookup('holdfast.platform.secret', 'logs/keeper') }}"
    service: postgresql
    level: error
"""

RETURN = r"""
lines:
  description: The formatted log records, oldest first.
  type: list
  elements: str
  returned: with O(state=read)
silent:
  description: Hosts that have sent no log record in the last ten minutes.
  type: list
  elements: str
  returned: with O(state=verified)
"""

from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._elasticsearch import client as elasticsearch
from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until
from ..module_utils._logs import loki, search

#: Every host is expected to log at least once in this many minutes.
WINDOW_MINUTES = 10


def search_logs(params: Mapping[str, Any]) -> list[str]:
    """Return the matching log records. Raises Failed."""
    if params["store"] == "loki":
        return loki.search(loki.Client(params), params)
    return search.search(elasticsearch.create_client(params), params)


def silent_hosts(params: Mapping[str, Any]) -> list[str]:
    """Return the hosts that send no logs. Raises Failed."""
    # Callers omit dead hosts from `hosts`. Try such members last, because each costs a connection timeout.
    members = sorted(params["members"].items(), key=lambda member: member[0] not in params["hosts"])
    params = {**params, "members": dict(members)}
    if params["store"] == "loki":
        return loki.silent_hosts(loki.Client(params), params["hosts"], WINDOW_MINUTES, params["text"])
    return search.silent_hosts(elasticsearch.create_client(params), params["hosts"], WINDOW_MINUTES, params["text"])


def main() -> None:
    text = {"type": "str", "default": ""}
    module = AnsibleModule(
        argument_spec={
            "store": {"type": "str", "choices": ["elasticsearch", "loki"], "default": "elasticsearch"},
            "members": {"type": "dict", "required": True},
            "ca": {"type": "path", "required": True},
            "user": {"type": "str"},
            "password": {"type": "str", "no_log": True},
            "certificate": {"type": "path"},
            "key": {"type": "path", "no_log": False},
            "tenant": {"type": "str", "default": ""},
            "state": {"type": "str", "choices": ["read", "verified"], "default": "read"},
            "since": {"type": "str", "default": "1h"},
            "last": {"type": "int", "default": 200},
            **dict.fromkeys(("level", "service", "host", "zone", "request", "text"), text),
            "hosts": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int", "default": 0},
        },
        required_if=[("store", "elasticsearch", ["user", "password"]), ("store", "loki", ["certificate", "key"])],
        supports_check_mode=True,
    )
    params = module.params
    if not 0 < params["last"] <= search.MAX_RECORDS:
        module.fail_json(msg=f"last: {params['last']} is not between 1 and {search.MAX_RECORDS}")
    try:
        if params["state"] == "read":
            module.exit_json(changed=False, lines=search_logs(params))
        silent = until(lambda: silent_hosts(params), params["timeout"], pause=1)
    except Failed as error:
        module.fail_json(msg=f"logs: {error}")
    if silent:
        text_filter = f" with the text {params['text']!r}" if params["text"] else ""
        message = (
            f"logs: no records received in the last {WINDOW_MINUTES} minutes from {', '.join(silent)}{text_filter}"
        )
        module.fail_json(msg=message, silent=silent)
    module.exit_json(changed=False, silent=[])


if __name__ == "__main__":
    main()
