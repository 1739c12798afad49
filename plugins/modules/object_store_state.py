#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: object_store_state
short_description: Reconcile the object store's buckets
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.object_store
description:
  - Waits until a member works, and then creates buckets and sets their versioning, object lock, lifecycle rules and
    policy through the S3 API. Also makes the volume servers flush each write to disk.
  - Lifecycle rules and a policy that are no longer declared are removed if the bucket's tags prove that this module
    wrote them. A bucket is deleted only if it is declared as absent, and is empty.
attributes:
  check_mode:
    support: full
    description: If no member works, everything is reported as a change.
  diff_mode:
    support: full
    description: Shows the documents that change.
options:
  access_key:
    description: Access key ID of an administrator.
    type: str
    required: true
  secret_key:
    description: Secret of O(access_key).
    type: str
    required: true
  buckets:
    description: The buckets by name, in the format of the role variable C(object_store_buckets).
    type: dict
    default: {}
  timeout:
    description: Seconds to wait for a working member.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Create a versioned bucket
  holdfast.platform.object_store_state:
    members:
      data-a1: https://10.77.1.11:9333
      data-b1: https://10.77.2.11:9333
      data-c1: https://10.77.3.11:9333
    ports: {volume: 9340, filer: 9350, s3: 8333}
    ca: /etc/holdfast/pki/object_store/ca.crt
    certificate: /etc/holdfast/pki/object_store/seaweedfs.crt
    key: /etc/holdfast/pki/object_store/seaweedfs.key
    access_key: holdfast
    secret_key: "{{ lookup('holdfast.platform.secret', 'object_store/admin') }}"
    buckets: {uploads: {versioning: Enabled}}
"""

RETURN = r"""
steps:
  description: The changes.
  type: list
  elements: str
  returned: success
  sample: [add bucket uploads, add versioning uploads]
kept:
  description: Documents that are no longer declared, but were left in place because someone else changed them.
  type: list
  elements: str
  returned: success
"""

from contextlib import closing
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import check_mode
from ..module_utils._cluster.s3 import Credentials
from ..module_utils._host.run import Failed
from ..module_utils._object_store import buckets, cluster, durability, plan, s3


def reconcile(module: AnsibleModule) -> dict[str, Any]:
    """Return the module's result. Raises Failed."""
    params, check = module.params, module.check_mode
    access = cluster.Access(params["members"], params["ports"], params)
    if check and not check_mode.cluster_exists(
        "the object store",
        access.members.values(),
        lambda seconds: bool(cluster.wait_for_members(access, seconds)),
        ca=access.ca,
        timeout=params["timeout"],
        warn=module.warn,
    ):
        return {**buckets.summary(plan.changes(params["buckets"], {})), "changed": True}
    working = cluster.wait_for_members(access, params["timeout"])
    flushed = durability.ensure(access, working[0], check=check)
    key = Credentials(params["access_key"], params["secret_key"])
    with closing(s3.Client([access.url(name, "s3") for name in working], access.ca, key)) as client:
        result = buckets.summary(buckets.reconcile(client, params["buckets"], check=check))
    for name in result["kept"]:
        module.warn(f"{name} is no longer declared, but was kept because someone else changed it")
    return {**result, "changed": True, "steps": ["enable fsync", *result["steps"]]} if flushed else result


def main() -> None:
    options = {"buckets": {"type": "dict", "default": {}}, "timeout": {"type": "int", "default": 120}}
    module = AnsibleModule(argument_spec={**cluster.ACCESS, **s3.KEY, **options}, supports_check_mode=True)
    try:
        result = reconcile(module)
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
