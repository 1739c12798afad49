#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: application
short_description: Run one step of an application's deployment, release or rollback
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - The release history and the lock are in etcd. The controller uploads an artifact when a host needs it.
  - An unreachable host fails the task, so that the other hosts can still roll back.
extends_documentation_fragment:
  - holdfast.platform.internal
attributes:
  check_mode:
    support: partial
    description: Changes nothing in check mode.
    details: Only V(fetch), V(begin), V(converge) and the read-only steps can run in check mode.
  diff_mode:
    support: none
    description: There is no diff.
options:
  name:
    description: The application.
    type: str
    required: true
  step:
    description:
      - On the controller, V(fetch) gets an artifact and runs the gates, and V(report) formats the history.
      - V(inspect) reads the history, V(verify) compares the host with it, and V(converge) applies it.
      - V(begin) records an attempt to release O(release), or without it to roll back, and returns its RV(steps).
      - V(abort) undoes the attempt on a host, and V(finish) ends it.
    type: str
    choices:
      [fetch, report, inspect, verify, converge, begin, install, migrate, stage, split, judge, switch, commit, retire,
       abort, finish]
    required: true
  release:
    description: The release, with C(version), C(sha256) and C(source). With V(fetch), only C(version) is required.
    type: dict
    default: {}
  gates:
    description: With V(fetch), the settings C(cosign_key), C(trivy) and C(checkov).
    type: dict
    default: {}
  strategy:
    description: The strategy. The default is the declared one.
    type: str
    default: ""
  migration:
    description: What to do with a migration whose result is unknown, V(rerun) or V(skip).
    type: str
    default: ""
  restore_point:
    description: With V(migrate), the name of the PostgreSQL restore point, for the history.
    type: str
    default: ""
  percent:
    description: With V(split) and V(judge), the canary's share of the requests.
    type: int
    default: 0
  reason:
    description: With V(finish), why the attempt failed.
    type: str
    default: ""
  survey:
    description: With V(report), the result of V(inspect) by host.
    type: dict
    default: {}
  spec:
    description: Internal. The application's settings, from the action plugin.
    type: dict
  artifact:
    description: Internal. The uploaded artifact.
    type: path
  etcd:
    description: Internal. The access to etcd, and the identity of the run.
    type: dict
    suboptions:
      endpoints: {description: The members' URLs., type: list, elements: str, required: true}
      ca: {description: The CA file., type: path, required: true}
      certificate: {description: The client certificate file., type: path, required: true}
      key: {description: The key file of that certificate., type: path, required: true}
      user: {description: The user., type: str, required: true}
      password: {description: The user's password., type: str, required: true}
      controller: {description: The run., type: str, required: true}
      host: {description: This host., type: str, required: true}
  prometheus:
    description: Internal. With V(judge), the access to Prometheus.
    type: dict
    suboptions:
      urls: {description: The servers' URLs., type: list, elements: str, required: true}
      ca: {description: The CA file., type: path, required: true}
      user: {description: The user., type: str, required: true}
      password: {description: The user's password., type: str, required: true}
"""

EXAMPLES = r"""
- name: Run the current release
  holdfast.platform.application:
    name: shop
    step: converge
"""

RETURN = r"""
release:
  description: The release, with C(version), C(sha256) and C(source).
  type: dict
  returned: with V(fetch) and V(begin)
steps:
  description: The steps of the attempt, each with C(title), C(step), C(hosts) and C(percent).
  type: list
  elements: dict
  returned: with V(begin)
lines:
  description: The plan or the history as text.
  type: list
  elements: str
  returned: with V(begin) and V(report)
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._application.installation import Missing
from ..module_utils._application.steps import Steps
from ..module_utils._etcd.lock import create_lock
from ..module_utils._host.run import Failed

_TEXT = {"type": "str", "required": True}
_FILE = {"type": "path", "required": True}
_URLS = {"type": "list", "elements": "str", "required": True}
_LOGIN = {"ca": _FILE, "user": _TEXT, "password": {**_TEXT, "no_log": True}}
_ETCD = {
    "endpoints": _URLS,
    "certificate": _FILE,
    "key": {**_FILE, "no_log": False},
    "controller": _TEXT,
    "host": _TEXT,
}
_STEPS = (
    "fetch report inspect verify converge begin install migrate stage split judge switch commit retire abort finish"
)
ARGUMENTS: dict[str, Any] = {
    "name": _TEXT,
    "step": {**_TEXT, "choices": _STEPS.split()},
    "release": {"type": "dict", "default": {}},
    "gates": {"type": "dict", "default": {}},
    "strategy": {"type": "str", "default": ""},
    "migration": {"type": "str", "default": ""},
    "restore_point": {"type": "str", "default": ""},
    "percent": {"type": "int", "default": 0},
    "reason": {"type": "str", "default": ""},
    "survey": {"type": "dict", "default": {}},
    "spec": {"type": "dict"},
    "artifact": {"type": "path"},
    "etcd": {"type": "dict", "options": {**_LOGIN, **_ETCD}},
    "prometheus": {"type": "dict", "options": {**_LOGIN, "urls": _URLS}},
}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    params, etcd = module.params, module.params["etcd"]
    access = {**etcd, "prefix": f"/holdfast/{params['name']}/guard/"}
    try:
        lock = create_lock({"lock": access, "controller": etcd["controller"], "name": etcd["host"]})
        result = getattr(Steps(params, lock, check=module.check_mode), params["step"])()
    except Missing as missing:
        module.exit_json(changed=False, missing=missing.release)
    except (Failed, OSError) as error:
        if module.check_mode and params["step"] == "converge":  # the certificate or the etcd user may not exist yet
            module.exit_json(changed=True, notes=[f"cannot compare the host with the current release: {error}"])
        module.fail_json(msg=f"{params['name']}: {error}")
    module.exit_json(**{"changed": False, **result})


if __name__ == "__main__":
    main()
