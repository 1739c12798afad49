#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_drill
short_description: Test a Kubernetes backup without affecting the cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on a control plane node. Downloads and verifies the backup, then restores it to a separate etcd member and API
    server. These run from the local images with CPU and memory limits, and listen only on 127.0.0.1.
  - Reads all objects through that API server, which decrypts Secrets with the keys saved in the backup. Every object in
    the live cluster that predates the backup must be in it. Events and Leases are excluded.
  - Writes an object to the restored cluster and checks that a watch reports it. Then removes everything that it
    created, including leftovers of a drill that was killed.
  - Access to the live cluster is read-only.
attributes:
  check_mode:
    support: none
    description: A drill makes no lasting changes.
  diff_mode:
    support: none
    description: The module does not return a diff.
options:
  settings:
    description: Path of the service's backup settings file.
    type: path
    default: /etc/holdfast/backup/kubernetes/settings.json
  backup:
    description: The backup to test, as returned by M(holdfast.platform.restic).
    type: dict
    required: true
  timeout:
    description: Seconds to wait for the drill's API server to become ready.
    type: int
    default: 180
seealso:
  - module: holdfast.platform.restic
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Select the latest backup
  holdfast.platform.restic:
    settings: /etc/holdfast/backup/kubernetes/settings.json
    operation: select
  register: newest

- name: Test the backup
  holdfast.platform.kubernetes_drill:
    backup: "{{ newest.chosen }}"
"""

RETURN = r"""
statistics:
  description:
    - The numbers of C(objects), C(secrets) and C(kinds) that were read, and C(rpo_seconds), the age of the backup.
    - The durations C(fetch_seconds), C(recover_seconds) (until the API was ready) and C(verify_seconds).
    - C(copy) and C(repository) identify the backup.
  type: dict
  returned: success
summary:
  description: The statistics in one line.
  type: str
  returned: success
"""

import shutil
import time

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import restic
from ..module_utils._backup.drill import metrics
from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import drill


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "settings": {"type": "path", "default": "/etc/holdfast/backup/kubernetes/settings.json"},
            "backup": {"type": "dict", "required": True},
            "timeout": {"type": "int", "default": 180},
        },
    )
    params = module.params
    try:
        settings, backup = restic.load(params["settings"]), restic.StoredBackup.of(params["backup"])
        directory = settings.home / "drill" / backup.id
        with restore_lock("kubernetes"):
            try:
                started_at = time.monotonic()
                restic.fetch(settings, backup, directory)
                fetch_seconds = time.monotonic() - started_at
                results = drill.drill(directory, backup.time, params["timeout"])
            finally:
                shutil.rmtree(directory.parent, ignore_errors=True)
    except (Failed, OSError, restic.BackupError) as error:
        module.fail_json(msg=str(error))
    counts = {key: int(results.pop(key)) for key in ("objects", "kinds", "secrets")}
    seconds = {"rpo_seconds": time.time() - backup.time, "fetch_seconds": fetch_seconds, **results}
    module.exit_json(changed=False, **metrics(backup, counts, seconds))


if __name__ == "__main__":
    main()
