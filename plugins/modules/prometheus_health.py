#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: prometheus_health
short_description: Check Prometheus scrape targets, rules and alert delivery
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Fails with a list of all problems. It reports targets that return no metrics, each with the reason, rules that fail
    to evaluate, and Alertmanagers that do not have the always-firing C(Watchdog) alert.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.prometheus
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  url:
    description: Base URL of the Prometheus server.
    type: str
    required: true
  jobs:
    description: The hosts that must return metrics, by job.
    type: dict
    required: true
  alerts_to:
    description: Base URLs of the Alertmanagers that must receive the alerts.
    type: list
    elements: str
    default: []
  alerts_user:
    description: User name for the Alertmanagers.
    type: str
  alerts_password:
    description: Password of O(alerts_user).
    type: str
  timeout:
    description:
      - Seconds to wait for problems to clear before failing. A new host needs its first scrape, and Prometheus resends
        an alert after a minute.
    type: int
    default: 90
"""

EXAMPLES = r"""
- name: Check that Prometheus scrapes all etcd members
  holdfast.platform.prometheus_health:
    url: https://10.77.1.61:9090
    user: admin
    password: "{{ lookup('holdfast.platform.secret', 'prometheus/web') }}"
    ca: /etc/holdfast/ca.crt
    jobs: {etcd: [data-a1, data-b1, data-c1]}
"""

RETURN = r"""
problems:
  description: A message for each problem.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.rest import Client, FailedError, UnreachableError
from ..module_utils._host.wait import until
from ..module_utils._prometheus import health as rules
from ..module_utils._prometheus.access import ACCESS


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            **ACCESS,
            "jobs": {"type": "dict", "required": True},
            "alerts_to": {"type": "list", "elements": "str", "default": []},
            "alerts_user": {"type": "str"},
            "alerts_password": {"type": "str", "no_log": True},
            "timeout": {"type": "int", "default": 90},
        },
        supports_check_mode=True,
    )
    params = module.params

    def client(url: str, prefix: str = "") -> Client:
        login = {"username": params[f"{prefix}user"], "password": params[f"{prefix}password"]}
        return Client([url], ca_path=params["ca"], **login)

    def find_problems() -> list[str]:
        prometheus = client(params["url"])
        try:
            active = prometheus.request(params["url"], "/api/v1/targets?state=active")["data"]["activeTargets"]
            problems = rules.targets(params["jobs"], active)
            problems += rules.rules(prometheus.request(params["url"], "/api/v1/rules")["data"]["groups"])
        except (UnreachableError, FailedError) as error:
            return [str(error)]
        for url in params["alerts_to"]:
            try:
                problems += rules.check_watchdog(url, client(url, "alerts_").request(url, "/api/v2/alerts"))
            except (UnreachableError, FailedError) as error:
                problems.append(str(error))
        return problems

    problems = until(find_problems, params["timeout"], 2)
    if problems:
        module.fail_json(msg=f"prometheus: {'; '.join(problems)}", problems=problems)
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
