#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: host_health
short_description: Check a host's foundation in one call
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Checks units, kernel settings, the output of programs and answers over HTTP, and fails with all that is wrong.
  - Changes nothing.
attributes:
  check_mode:
    support: full
    description: It only reads.
  diff_mode:
    support: none
    description: It only reads.
options:
  units:
    description: Units that have to be active. For a timer, the service of the same name must not have failed.
    type: list
    elements: str
    default: []
  failed_units:
    description: Whether to report every failed unit of the host along with O(units), whichever service it belongs to.
    type: bool
    default: false
  settings:
    description: Kernel settings that have to be in force.
    type: dict
    default: {}
  checks:
    description: Programs whose output has to look a certain way.
    type: list
    elements: dict
    default: []
    suboptions:
      argv:
        description: Program and arguments. It must not change anything.
        type: list
        elements: str
        required: true
      expect:
        description: Regular expression that some line of the output has to match.
        type: str
        required: true
      says:
        description: The complaint when it does not.
        type: str
        required: true
  certificates:
    description:
      - Where M(holdfast.platform.certificate) keeps the certificates of all services.
        One is a problem when five sixths of its life are over.
    type: path
  urls:
    description: Addresses that have to answer a GET request with status 200.
    type: list
    elements: dict
    default: []
    suboptions:
      url:
        description: The address.
        type: str
        required: true
      ca:
        description: File of the authorities that the answer's certificate is checked against.
        type: path
      certificate:
        description: File of the certificate to show.
        type: path
      key:
        description: File of its key.
        type: path
      says:
        description: The complaint when it does not.
        type: str
        required: true
"""

EXAMPLES = r"""
- name: Check the host
  holdfast.platform.host_health:
    units: [ssh.service]
    settings: {net.ipv4.tcp_syncookies: 1}
    checks:
      - {argv: [sshd, -T], expect: ^passwordauthentication no$, says: sshd takes passwords}
"""

RETURN = r"""
problems:
  description: What is wrong, in words.
  type: list
  elements: str
  returned: always
"""

import time
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import member
from ansible_collections.holdfast.platform.plugins.module_utils._host import checks
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "units": {"type": "list", "elements": "str", "default": []},
            "failed_units": {"type": "bool", "default": False},
            "settings": {"type": "dict", "default": {}},
            "checks": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "argv": {"type": "list", "elements": "str", "required": True},
                    "expect": {"type": "str", "required": True},
                    "says": {"type": "str", "required": True},
                },
            },
            "certificates": {"type": "path"},
            "urls": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "url": {"type": "str", "required": True},
                    "ca": {"type": "path"},
                    "certificate": {"type": "path"},
                    "key": {"type": "path"},
                    "says": {"type": "str", "required": True},
                },
            },
        },
        supports_check_mode=True,
    )
    given = module.params
    problems = []
    try:
        if given["units"]:
            states = run(["systemctl", "is-active", "--", *given["units"]], check=False).out
            failed = run(["systemctl", "list-units", "--failed", "--plain", "--no-legend"]).out
            problems += checks.judge_units(given["units"], states, failed, any_unit=given["failed_units"])
    except Failed as error:
        problems.append(str(error))
    problems += checks.judge_settings(given["settings"], checks.read_setting)
    for entry in given["checks"]:
        check = checks.Check(tuple(entry["argv"]), entry["expect"], entry["says"])
        problems += filter(None, [checks.judge_check(check, checks.attempt(check))])
    for path in sorted(Path(given["certificates"]).glob("*/*.crt")) if given["certificates"] else []:
        if path.name != "ca.crt":
            dates = run(["openssl", "x509", "-in", str(path), "-noout", "-dates"], check=False)
            problems += filter(None, [checks.judge_certificate(str(path), dates, time.time())])
    for entry in given["urls"]:
        reason = member.ask(member.Ready(entry["url"], entry["ca"], entry["certificate"], entry["key"]))
        problems += [f"{entry['says']} ({reason})"] if reason else []
    if problems:
        module.fail_json(msg="; ".join(problems), problems=problems)
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
