#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: offsite_bucket
short_description: Check the off-site bucket, or roll it back to an earlier time
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - With O(operation=check), fails if the endpoint rejects the settings. An unreachable endpoint and missing protection
    against deletion cause warnings.
  - With O(operation=require), also fails if the endpoint is unreachable or the site's prefix is empty.
  - With O(operation=rollback), makes the object versions of O(time) current again, and hides newer objects behind
    delete markers. No version is removed, so another rollback can undo it.
attributes:
  check_mode:
    support: full
    description: A rollback only counts the objects that it would change.
  diff_mode:
    support: none
    description: The module returns no diff.
options:
  operation:
    description: The operation to perform.
    type: str
    choices: [check, require, rollback]
    required: true
  bucket:
    required: true
  time:
    description: With O(operation=rollback), the time to return to, with a time zone.
    type: str
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.bucket
"""

EXAMPLES = r"""
- name: Check the off-site bucket
  holdfast.platform.offsite_bucket:
    operation: check
    bucket: "{{ lookup('holdfast.platform.offsite') }}"
"""

RETURN = r"""
restored:
  description: The number of objects that were deleted or overwritten after O(time), and are current again.
  type: int
  returned: with O(operation=rollback)
hidden:
  description: The number of objects that were created after O(time).
  type: int
  returned: with O(operation=rollback)
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup.bucket import OPTIONS, Bucket, plan_rollback
from ..module_utils._backup.restic import BackupError, parse_target_time
from ..module_utils._cluster.rest import FailedError, UnreachableError


def check(module: AnsibleModule, bucket: Bucket) -> dict[str, Any]:
    """Fail on wrong settings. An outage of the bucket must not block work on the site."""
    try:
        bucket.is_empty()
        if weaknesses := list(bucket.weaknesses()):
            module.warn(f"{bucket} may not survive a compromised host: {'; '.join(weaknesses)}")
    except UnreachableError as error:
        module.warn(f"the off-site bucket is unreachable: {error}")
    return {"changed": False}


def require(_module: AnsibleModule, bucket: Bucket) -> dict[str, Any]:
    """Fail unless the bucket has objects of this site."""
    if bucket.is_empty():
        raise BackupError(
            f"{bucket} has no backups. Check site_offsite.bucket and site_offsite.prefix; if the backups were deleted, "
            "recover them with `holdfast backup rollback --to TIME`"
        )
    return {"changed": False}


def rollback(module: AnsibleModule, bucket: Bucket) -> dict[str, Any]:
    """Return the objects to an earlier time. A rerun compares again, so it repeats no write."""
    moment = parse_target_time(module.params["time"])
    bucket.is_empty()
    # Without versioning, hiding an object would destroy it.
    if bucket.request("GET", "", {"versioning": ""}).findtext("Status") != "Enabled":
        raise BackupError(f"{bucket} cannot be rolled back: versioning is not enabled")
    restored, hidden = plan_rollback(bucket.versions(), moment)
    if not module.check_mode:
        bucket.apply(restored, hidden)
    return {"changed": bool(restored or hidden), "restored": len(restored), "hidden": len(hidden)}


HANDLERS = {"check": check, "require": require, "rollback": rollback}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "operation": {"type": "str", "choices": list(HANDLERS), "required": True},
            "bucket": {"type": "dict", "required": True, "options": OPTIONS},
            "time": {"type": "str"},
        },
        required_if=[("operation", "rollback", ["time"])],
        supports_check_mode=True,
    )
    try:
        module.exit_json(**HANDLERS[module.params["operation"]](module, Bucket(module.params["bucket"])))
    except BackupError as error:
        module.fail_json(msg=str(error))
    except (FailedError, UnreachableError) as error:
        module.fail_json(msg=f"off-site bucket: {error}")


if __name__ == "__main__":
    main()
