#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_health
short_description: Check an Elasticsearch cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Queries every member, indexes a document on each and searches for it on another. Fails with a list of all problems.
  - The documents, one per member, are stored in the dedicated index C(holdfast-verify). Nothing else is changed.
  - Warns if the other zones lack the disk space to rebuild the shards of a failed zone.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.elasticsearch
options:
  becomes:
    description:
      - The target version of an upgrade. If set, the check also fails on indices that this version cannot read, but
        tolerates mixed versions and replicas that wait for an upgraded member.
    type: str
    default: ''
  timeout:
    description: Seconds to wait for problems to clear, such as shards recovering on a restarted member.
    type: int
    default: 15
attributes:
  check_mode:
    support: full
    description: Does not index documents.
  diff_mode:
    support: none
    description: The module changes nothing that a diff could show.
"""

EXAMPLES = r"""
- name: Check the cluster
  holdfast.platform.elasticsearch_health:
    members: {data-a1: "https://10.77.1.11:9200"}
    ca: /etc/elasticsearch/pki/ca.crt
    user: holdfast
    password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"
"""

RETURN = r"""
problems:
  description: Descriptions of the problems found.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._elasticsearch import capacity, health
from ..module_utils._elasticsearch import client as elasticsearch
from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until


def find_problems(client: elasticsearch.Client, becomes: str, *, check: bool) -> list[str]:
    """Return all problems of the cluster."""
    problems: list[str] = []
    try:
        views = elasticsearch.views(client)
        problems = health.membership_problems(views)
        if serving := elasticsearch.serving(views):
            problems += health.problems(client, serving[0], becomes)
            problems += [] if check else health.probe(client, serving, replicated=not becomes)
    except Failed as error:
        problems.append(str(error))
    return problems


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **elasticsearch.ACCESS,
            "becomes": {"type": "str", "default": ""},
            "timeout": {"type": "int", "default": 15},
        },
        supports_check_mode=True,
    )
    params = module.params
    client = elasticsearch.create_client(params)
    problems = until(lambda: find_problems(client, params["becomes"], check=module.check_mode), params["timeout"], 1)
    if problems:
        module.fail_json(msg=f"Elasticsearch: {'; '.join(problems)}", problems=problems)
    try:
        for warning in capacity.warnings(client, next(iter(client.members))):
            module.warn(f"Elasticsearch: {warning}")
    except Failed as error:
        module.warn(f"Elasticsearch: disk space was not checked: {error}")
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
