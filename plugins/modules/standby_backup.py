#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: standby_backup
short_description: Import the active site's latest backup of a service at its standby
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - V(import) downloads and verifies the latest backup in the other site's bucket, and adds it to a repository of this
    site. V(record) notes that it was restored, and V(inspect) returns that note.
attributes:
  check_mode:
    support: full
    description: Only reads the bucket.
  diff_mode:
    support: none
    description: The module returns no diff.
options:
  operation:
    description: The step to run.
    type: str
    choices: [import, record, inspect]
    required: true
  service:
    description: The service. With V(import), it must have restic backups.
    type: str
    required: true
  passphrase:
    description: With V(import), the other site's backup passphrase.
    type: str
  backup:
    description: With V(record), the RV(backup) that V(import) returned.
    type: dict
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.bucket
"""

EXAMPLES = r"""
- name: Read the age of the Redis data
  holdfast.platform.standby_backup:
    operation: inspect
    service: redis
"""

RETURN = r"""
backup:
  description:
    - The C(id) and C(time) of the other site's backup.
    - V(import) adds its ID at this site as C(imported), which is empty if there is nothing to restore. V(inspect) adds
      whether a restore is C(pending).
  type: dict
  returned: always
"""

from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import bucket, restic, standby


def perform(params: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    """Run the step. Raises BackupError or OSError."""
    service = params["service"]
    if params["operation"] == "import":
        settings = restic.load(f"/etc/holdfast/backup/{service}/settings.json")
        backup = standby.import_latest(settings, params["bucket"], params["passphrase"], check=check)
        return {"changed": bool(backup["imported"]), "backup": backup}
    before = record = standby.read_record(service)
    if params["operation"] == "record":
        record = {"id": params["backup"]["id"], "time": params["backup"]["time"], "pending": False}
    if record != before and not check:
        standby.write_record(service, record)
    return {"changed": record != before, "backup": record}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "operation": {"type": "str", "choices": ["import", "record", "inspect"], "required": True},
            "service": {"type": "str", "required": True},
            "bucket": {"type": "dict", "options": bucket.OPTIONS},
            "passphrase": {"type": "str", "no_log": True},
            "backup": {"type": "dict"},
        },
        required_if=[("operation", "import", ["bucket", "passphrase"]), ("operation", "record", ["backup"])],
        supports_check_mode=True,
    )
    try:
        module.exit_json(**perform(module.params, check=module.check_mode))
    except (restic.BackupError, OSError) as error:
        module.fail_json(msg=f"{module.params['service']}: the active site's backup: {error}")


if __name__ == "__main__":
    main()
