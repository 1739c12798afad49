#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: host_health
short_description: Run a host's health checks in one call
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Checks systemd units, kernel settings, command output and HTTP endpoints, and fails with a list of all problems.
  - Changes nothing.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  units:
    description: Units that must be active. For a timer, the service of the same name must not have failed.
    type: list
    elements: str
    default: []
  failed_units:
    version_added: 0.2.0
    description: Whether to report every failed unit on the host when checking O(units), regardless of its service.
    type: bool
    default: false
  settings:
    description: Kernel settings and their expected values.
    type: dict
    default: {}
  checks:
    description: Commands whose output must match a pattern.
    type: list
    elements: dict
    default: []
    suboptions:
      argv:
        description: The command and its arguments. The command must not change anything.
        type: list
        elements: str
        required: true
      expect:
        description: Regular expression that at least one line of the output must match.
        type: str
        required: true
      failure_message:
        description: The error message if the check fails.
        type: str
        required: true
  certificates:
    version_added: 0.2.0
    description:
      - The directory where M(holdfast.platform.certificate) stores the certificates of all services.
        A certificate is reported once it is past five sixths of its lifetime.
    type: path
  urls:
    version_added: 0.2.0
    description: URLs that must respond to a GET request with status 200.
    type: list
    elements: dict
    default: []
    suboptions:
      url:
        description: The URL to request.
        type: str
        required: true
      ca:
        description: CA file for verifying the server certificate.
        type: path
      certificate:
        description: Client certificate file.
        type: path
      key:
        description: Client private key file.
        type: path
      failure_message:
        description: The error message if the request fails.
        type: str
        required: true
"""

EXAMPLES = r"""
- name: Check the host
  holdfast.platform.host_health:
    units: [ssh.service]
    settings: {net.ipv4.tcp_syncookies: 1}
    checks:
      - {argv: [sshd, -T], expect: "(?i)^passwordauthentication no$", failure_message: sshd takes passwords}
"""

RETURN = r"""
problems:
  description: A message for each problem found.
  type: list
  elements: str
  returned: always
"""

import time
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._certificate import expiry
from ..module_utils._cluster import member
from ..module_utils._host import checks
from ..module_utils._host.run import Failed, run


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
                    "failure_message": {"type": "str", "required": True},
                },
            },
            "certificates": {"type": "path"},
            "urls": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {**member.ENDPOINT, "failure_message": {"type": "str", "required": True}},
            },
        },
        supports_check_mode=True,
    )
    params = module.params
    problems = []
    try:
        if params["units"]:
            states = run(["systemctl", "is-active", "--", *params["units"]], check=False).out
            failed = run(["systemctl", "list-units", "--failed", "--plain", "--no-legend"]).out
            problems += checks.evaluate_units(params["units"], states, failed, any_unit=params["failed_units"])
    except Failed as error:
        problems.append(str(error))
    problems += checks.evaluate_settings(params["settings"], checks.read_setting)
    problems += filter(None, (checks.run_check(**entry) for entry in params["checks"]))
    for path in expiry.certificates(Path(params["certificates"])) if params["certificates"] else []:
        dates = run(["openssl", "x509", "-in", str(path), "-noout", "-dates"], check=False)
        problems += filter(None, [checks.evaluate_certificate(str(path), dates, time.time())])
    for entry in params["urls"]:
        reason = member.probe(member.Ready(entry["url"], entry["ca"], entry["certificate"], entry["key"]))
        problems += [f"{entry['failure_message']} ({reason})"] if reason else []
    if problems:
        module.fail_json(msg="; ".join(problems), problems=problems)
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
