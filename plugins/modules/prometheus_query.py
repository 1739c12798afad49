#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: prometheus_query
short_description: Run Prometheus range queries over the last few hours
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs all queries in one task. A query that Prometheus rejects does not affect the others.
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
  queries:
    description: PromQL expressions. The variable C($zone) matches all zones.
    type: list
    elements: str
    required: true
  hours:
    description: Length of the time range in hours, ending now.
    type: float
    default: 6
  trim:
    description: Whether to start at the oldest sample if Prometheus has less than O(hours) of history.
    type: bool
    default: false
    version_added: 0.2.0
  points:
    description: Maximum number of values per series.
    type: int
    default: 360
  limit:
    description: Maximum number of series per expression. The series with the highest peak values are returned.
    type: int
    default: 40
"""

EXAMPLES = r"""
- name: Query the disk usage history
  holdfast.platform.prometheus_query:
    url: https://10.77.1.61:9090
    user: admin
    password: "{{ lookup('holdfast.platform.secret', 'prometheus/web') }}"
    ca: /etc/holdfast/ca.crt
    queries: ["max by (host) (1 - node_filesystem_avail_bytes / node_filesystem_size_bytes)"]
"""

RETURN = r"""
start:
  description: The first timestamp, in Unix time.
  type: int
  returned: success
step:
  description: Seconds between two timestamps.
  type: int
  returned: success
count:
  description: The number of timestamps.
  type: int
  returned: success
answers:
  description:
    - The results by expression. Each has C(series) (with C(labels) and C(values)), C(more) (the number of series beyond
      O(limit)) and C(problem) (the error, if the query was rejected).
    - A series has one value per timestamp, or null where a sample is missing.
  type: dict
  returned: success
  sample: {up: {series: [{labels: {host: data-a1}, values: [1, null, 1]}], more: 0, problem: ""}}
"""

import time
from typing import Any
from urllib.parse import urlencode

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.rest import Client, FailedError, UnreachableError
from ..module_utils._prometheus.access import ACCESS
from ..module_utils._prometheus.range_query import align_series, grid, top_series, trim_range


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
    params = module.params
    if params["hours"] <= 0 or params["points"] < 2:
        module.fail_json(msg="hours, points: specify a positive time range and at least two points")
    client = Client([params["url"]], ca_path=params["ca"], username=params["user"], password=params["password"])
    now, seconds = int(time.time()), params["hours"] * 3600
    start, step, count = grid(now, seconds, params["points"])

    def query_range(query: str) -> Any:
        args = {"query": query.replace("$zone", ".*"), "start": start, "end": now, "step": step}
        return client.request(params["url"], f"/api/v1/query_range?{urlencode(args)}", timeout=30)["data"]["result"]

    def run_query(query: str) -> dict[str, Any]:
        try:
            result = query_range(query)
        except FailedError as error:
            if error.status not in (400, 422):  # these statuses mean that the expression is at fault
                raise
            return {"series": [], "more": 0, "problem": str(error)}
        series = align_series(result, start, step, count)
        return {
            "series": top_series(series, params["limit"]),
            "more": max(0, len(series) - params["limit"]),
            "problem": "",
        }

    try:
        if params["trim"]:
            start, step, count = grid(now, trim_range(query_range("count(up)"), now, seconds, step), params["points"])
        answers = {query: run_query(query) for query in params["queries"]}
    except (UnreachableError, FailedError) as error:
        module.fail_json(msg=f"prometheus: {error}")
    module.exit_json(changed=False, start=start, step=step, count=count, answers=answers)


if __name__ == "__main__":
    main()
