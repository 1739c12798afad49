#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: grafana_health
short_description: Check Grafana's database, dashboards and data sources
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Logs in, counts the dashboards, and queries through each of O(data_sources). Fails with the causes.
  - Any other data source gets its plugin's connection test, and a failure is only a warning.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.prometheus
attributes:
  check_mode:
    support: full
    description: The module changes nothing.
  diff_mode:
    support: none
    description: The module changes nothing.
options:
  url:
    description: Base URL of Grafana.
    type: str
    required: true
  data_sources:
    description: UIDs of the data sources that must exist and answer a query.
    type: list
    elements: str
    required: true
  dashboards:
    description: Minimum number of dashboards with the tag C(holdfast).
    type: int
    required: true
"""

EXAMPLES = r"""
- name: Query through the data sources
  holdfast.platform.grafana_health:
    url: https://10.77.1.61:3000
    user: admin
    password: "{{ lookup('holdfast.platform.secret', 'grafana/admin') }}"
    ca: /etc/holdfast/ca.crt
    data_sources: [prometheus-mon1]
    dashboards: 5
"""

RETURN = r"""
problems:
  description: Each problem with its cause.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.rest import FailedError, UnreachableError
from ..module_utils._grafana import health
from ..module_utils._prometheus.access import ACCESS


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            "data_sources": {"type": "list", "elements": "str", "required": True},
            "dashboards": {"type": "int", "required": True},
            **ACCESS,
        },
        supports_check_mode=True,
    )
    params = module.params
    try:
        client = health.Client(
            [params["url"]], username=params["user"], password=params["password"], ca_path=params["ca"]
        )
        report = health.check(client, params["data_sources"], params["dashboards"])
    except (UnreachableError, FailedError, ValueError) as error:
        report = health.Report([f"cannot query Grafana: {error}"])
    for warning in report.warnings:
        module.warn(warning)
    if report.problems:
        module.fail_json(msg="; ".join(report.problems), problems=report.problems)
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
