#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: logs
short_description: Read the logs of all hosts
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Finds lines where the site keeps them, whichever member answers.
attributes:
  check_mode:
    support: full
    description: It only reads.
  diff_mode:
    support: none
    description: It changes nothing.
options:
  store:
    description: Where the site keeps its lines.
    type: str
    choices: [elasticsearch, loki]
    default: elasticsearch
  members:
    description: Names of the store's members, and the base URL of each one, such as V(https://10.77.1.11:9200).
    type: dict
    required: true
  ca:
    description: File of the authorities that the members' certificates are checked against.
    type: path
    required: true
  user:
    description: Who reads, with O(store=elasticsearch).
    type: str
  password:
    description: Password of O(user).
    type: str
  certificate:
    description: File of the certificate to show, with O(store=loki).
    type: path
  key:
    description: File of its key.
    type: path
  tenant:
    description: Whose lines they are, with O(store=loki); empty where Loki knows one tenant alone.
    type: str
    default: ''
  state:
    description:
      - V(read) returns lines.
      - V(verified) fails when one of O(hosts) has sent none for ten minutes, or none with O(text) if that is given.
    type: str
    choices: [read, verified]
    default: read
  since:
    description: Beginning, as a duration before now such as V(90m), or a time; UTC where it names no zone.
    type: str
    default: 1h
  last:
    description: How many lines at most, the newest ones.
    type: int
    default: 200
  level:
    description: V(trace), V(debug), V(info), V(warn), V(error) or V(fatal); worse ones come, too.
    type: str
    default: ''
  service:
    description: Only lines of this service.
    type: str
    default: ''
  host:
    description: Only lines of this host.
    type: str
    default: ''
  zone:
    description: Only lines of this zone.
    type: str
    default: ''
  request:
    description: Only lines of this request, by its id or that of its trace. Alone, it brings the request's spans, too.
    type: str
    default: ''
  text:
    description: Only lines with these words, one after the other.
    type: str
    default: ''
  hosts:
    description: Hosts whose lines have to arrive.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for the lines of O(hosts).
    type: int
    default: 0
"""

EXAMPLES = r"""
- name: Read what went wrong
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
  description: The lines, the oldest first.
  type: list
  elements: str
  returned: with O(state=read)
silent:
  description: Hosts of which no line has come for ten minutes.
  type: list
  elements: str
  returned: with O(state=verified)
"""

from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import client as elasticsearch
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until
from ansible_collections.holdfast.platform.plugins.module_utils._logs import loki, reading

#: Minutes in which each host has something to tell.
MINUTES = 10


def lines(given: Mapping[str, Any]) -> list[str]:
    """Return the lines that are wanted. Raises Failed."""
    if given["store"] == "loki":
        return loki.lines(loki.Client(given), given)
    return reading.lines(elasticsearch.client(given), given)


def missing(given: Mapping[str, Any]) -> list[str]:
    """Name the hosts that send nothing. Raises Failed."""
    # A caller leaves dead hosts out of `hosts`. Such members come last, because each costs a connection timeout.
    members = sorted(given["members"].items(), key=lambda member: member[0] not in given["hosts"])
    given = {**given, "members": dict(members)}
    if given["store"] == "loki":
        return loki.silent(loki.Client(given), given["hosts"], MINUTES, given["text"])
    return reading.silent(elasticsearch.client(given), given["hosts"], MINUTES, given["text"])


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
    given = module.params
    if not 0 < given["last"] <= reading.MOST:
        module.fail_json(msg=f"last: {given['last']} is not between 1 and {reading.MOST}")
    try:
        if given["state"] == "read":
            module.exit_json(changed=False, lines=lines(given))
        silent = until(lambda: missing(given), given["timeout"], pause=1)
    except Failed as error:
        module.fail_json(msg=f"logs: {error}")
    if silent:
        wanted = f" with the text {given['text']!r}" if given["text"] else ""
        message = f"logs: nothing has come for {MINUTES} minutes from {', '.join(silent)}{wanted}"
        module.fail_json(msg=message, silent=silent)
    module.exit_json(changed=False, silent=[])


if __name__ == "__main__":
    main()
