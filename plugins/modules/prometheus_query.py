#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: prometheus_query
short_description: Ask a Prometheus for the course of expressions over the last hours
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Asks for all expressions in one go. One that Prometheus refuses spoils no other one.
extends_documentation_fragment:
  - holdfast.platform.prometheus
attributes:
  check_mode:
    support: full
    description: It only reads.
  diff_mode:
    support: none
    description: It only reads.
options:
  url:
    description: Base URL of the Prometheus.
    type: str
    required: true
  queries:
    description: Expressions, as Prometheus writes them. The variable C($zone) in one stands for all zones.
    type: list
    elements: str
    required: true
  hours:
    description: How far to look back.
    type: float
    default: 6
  trim:
    description: Whether to start at the oldest data if Prometheus has less than O(hours) of them.
    type: bool
    default: false
    version_added: 0.2.0
  points:
    description: How many values a series has at most.
    type: int
    default: 360
  limit:
    description: How many series an expression gives at most. Those that came highest are taken.
    type: int
    default: 40
"""

EXAMPLES = r"""
- name: Ask how full the disks were
  holdfast.platform.prometheus_query:
    url: https://10.77.1.61:9090
    user: admin
    password: "{{ lookup('holdfast.platform.secret', 'prometheus/web') }}"
    ca: /etc/holdfast/ca.crt
    queries: ["max by (host) (1 - node_filesystem_avail_bytes / node_filesystem_size_bytes)"]
"""

RETURN = r"""
start:
  description: The first time, in seconds since 1970.
  type: int
  returned: success
step:
  description: Seconds between two times.
  type: int
  returned: success
count:
  description: The number of times.
  type: int
  returned: success
answers:
  description:
    - By expression, C(series) with C(labels) and C(values) each, C(more), which is the number of series beyond
      O(limit), and C(problem), which says why there is no answer.
    - A series has a value for each time, none where it had none.
  type: dict
  returned: success
  sample: {up: {series: [{labels: {host: data-a1}, values: [1, null, 1]}], more: 0, problem: ""}}
"""

import time
from typing import Any
from urllib.parse import urlencode

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import AbsentError, Client, FailedError
from ansible_collections.holdfast.platform.plugins.module_utils._prometheus.access import ACCESS
from ansible_collections.holdfast.platform.plugins.module_utils._prometheus.course import course, grid, highest, since


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            **ACCESS,
            "queries": {"type": "list", "elements": "str", "required": True},
            "hours": {"type": "float", "default": 6},
            "trim": {"type": "bool", "default": False},
            "points": {"type": "int", "default": 360},
            "limit": {"type": "int", "default": 40},
        },
        supports_check_mode=True,
    )
    given = module.params
    if given["hours"] <= 0 or given["points"] < 2:
        module.fail_json(msg="hours, points: give a time to look back, and at least two points")
    client = Client([given["url"]], ca_path=given["ca"], username=given["user"], password=given["password"])
    now, seconds = int(time.time()), given["hours"] * 3600
    start, step, count = grid(now, seconds, given["points"])

    def matrix(query: str) -> Any:
        asked = {"query": query.replace("$zone", ".*"), "start": start, "end": now, "step": step}
        return client.request(given["url"], f"/api/v1/query_range?{urlencode(asked)}", timeout=30)["data"]["result"]

    def ask(query: str) -> dict[str, Any]:
        try:
            result = matrix(query)
        except FailedError as error:
            if error.status not in (400, 422):  # the expression's own fault
                raise
            return {"series": [], "more": 0, "problem": str(error)}
        series = course(result, start, step, count)
        return {"series": highest(series, given["limit"]), "more": max(0, len(series) - given["limit"]), "problem": ""}

    try:
        if given["trim"]:
            start, step, count = grid(now, since(matrix("count(up)"), now, seconds, step), given["points"])
        answers = {query: ask(query) for query in given["queries"]}
    except (AbsentError, FailedError) as error:
        module.fail_json(msg=f"prometheus: {error}")
    module.exit_json(changed=False, start=start, step=step, count=count, answers=answers)


if __name__ == "__main__":
    main()
