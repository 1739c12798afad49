#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: restic
short_description: Create, verify, select and restore a service's backups in its restic repositories
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Uses the settings that the service's role installed on the member, which the backup timer also uses.
  - With O(operation=backup), takes a backup now. If only one member of the service takes backups, the others do
    nothing. A failing repository does not block the others, but the module then fails and names it.
    These backups are kept for 14 days, in addition to the scheduled ones.
  - With O(operation=initial_backup), takes a backup if a repository has none yet, or only those named in
    O(confirm_data_loss). A failing repository causes only a warning, as long as another one receives the backup.
  - With O(operation=assert_empty), fails if a repository has backups or cannot be read. Use it before bootstrapping a
    cluster.
  - With O(operation=verify), fails if a repository cannot be read, or if its latest backup is older than 1.5 times the
    service's backup interval.
  - With O(operation=select), returns the backup that O(backup) selects.
  - With O(operation=restore), replaces O(directory) with that backup, all or nothing. The previous contents are kept as
    C(<directory>.before-<time>).
attributes:
  check_mode:
    support: full
    description: Only reads, and does not create or restore a backup.
  diff_mode:
    support: none
    description: A backup has no diff.
options:
  settings:
    description: Path to the service's backup settings.
    type: path
    required: true
  operation:
    description: The operation to perform.
    type: str
    choices: [backup, initial_backup, assert_empty, verify, select, restore]
    required: true
  confirm_data_loss:
    description:
      - With O(operation=assert_empty) and O(operation=initial_backup), the backups that a new cluster may replace.
        Use the names from the error message.
    type: list
    elements: str
    default: []
  backup:
    description:
      - A backup ID (8 or more hexadecimal digits), or a time such as V(2026-11-21T10:00:00Z), which selects the latest
        backup before it. An empty string selects the latest backup.
    type: str
    default: ''
  directory:
    description: The directory to restore with O(operation=restore). Its parent directory must be owned by root.
    type: path
  unit:
    description: The systemd unit that uses O(directory). It is stopped while the directory is replaced.
    type: str
    default: ''
"""

EXAMPLES = r"""
- name: Select the latest backup before 10:00
  holdfast.platform.restic:
    settings: /etc/holdfast/backup/etcd.json
    operation: select
    backup: '2026-11-21T10:00:00Z'
  register: __etcd_copy

- name: Restore the shop data from the latest backup
  holdfast.platform.restic:
    settings: /etc/holdfast/backup/shop/settings.json
    operation: restore
    directory: /var/lib/shop
    unit: shop.service
"""

RETURN = r"""
repositories:
  description: The result for each repository, with C(id), C(time), C(seconds) and C(error).
  type: dict
  returned: with O(operation=backup) and O(operation=initial_backup)
bytes:
  description: Size of the backup in bytes.
  type: int
  returned: with O(operation=backup) and O(operation=initial_backup)
statistics:
  description: Statistics that the service reports about the backup.
  type: dict
  returned: with O(operation=backup) and O(operation=initial_backup)
chosen:
  description: The selected backup, with C(repository), C(id) and C(time) (Unix time).
  type: dict
  returned: with O(operation=select) and O(operation=restore)
kept:
  description: The new path of the directory's previous contents. Empty if the directory did not exist.
  type: str
  returned: with O(operation=restore)
problems:
  description: The problems with the repositories.
  type: list
  elements: str
  returned: with all states except O(operation=backup) and O(operation=initial_backup)
"""

import time
from dataclasses import asdict
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import directory
from ..module_utils._backup import restic as rules
from ..module_utils._cluster.bootstrap import needs_initial_backup, previous_cluster_losses
from ..module_utils._cluster.data_loss import unconfirmed
from ..module_utils._host.run import Failed

EMPTY_RESULT: dict[str, Any] = {"repositories": {}, "bytes": 0, "statistics": {}}


def take_backup(module: AnsibleModule, settings: rules.Settings) -> dict[str, Any]:
    """Take a backup now."""
    initial = module.params["operation"] == "initial_backup"
    if module.check_mode:
        return {"changed": True, **EMPTY_RESULT}
    report = rules.backup(settings, demanded=not initial)
    if report is None:
        return {"changed": False, **EMPTY_RESULT}
    errors = rules.repository_errors(report)
    if len(errors) == len(settings.repositories) or (errors and not initial):
        raise rules.BackupError("; ".join(errors))
    for error in errors:
        module.warn(f"the initial backup of {settings.service} failed for {error}")
    statistics = report["manifest"]["figures"]
    return {"changed": True, "repositories": report["repositories"], "bytes": report["bytes"], "statistics": statistics}


def take_initial_backup(module: AnsibleModule, settings: rules.Settings) -> dict[str, Any]:
    """Take the initial backup if a repository needs one."""
    if not needs_initial_backup(settings, rules.list_all_backups(settings), module.params["confirm_data_loss"]):
        return {"changed": False, **EMPTY_RESULT}
    return take_backup(module, settings)


def assert_no_backups(module: AnsibleModule, settings: rules.Settings) -> dict[str, Any]:
    """Fail if a new cluster would replace a previous one."""
    problems = unconfirmed(
        previous_cluster_losses(settings, rules.list_all_backups(settings)), module.params["confirm_data_loss"]
    )
    if problems:
        module.fail_json(msg=f"{settings.service} was not bootstrapped: {'; and '.join(problems)}", problems=problems)
    return {"changed": False, "problems": []}


def verify(module: AnsibleModule, settings: rules.Settings) -> dict[str, Any]:
    """Fail unless every repository has a recent backup."""
    since = Path(module.params["settings"]).stat().st_mtime
    problems = rules.find_problems(settings, rules.list_all_backups(settings), since=since, now=time.time())
    if problems:
        module.fail_json(msg=f"backup of {settings.service}: {'; '.join(problems)}", problems=problems)
    return {"changed": False, "problems": []}


def select_backup(module: AnsibleModule, settings: rules.Settings) -> dict[str, Any]:
    """Select the requested backup. An unreadable repository is tolerated if another one has the backup."""
    snapshot, problems = rules.select(rules.list_all_backups(settings), module.params["backup"])
    return {"changed": False, "chosen": asdict(snapshot), "problems": problems}


def restore_backup(module: AnsibleModule, settings: rules.Settings) -> dict[str, Any]:
    """Replace a directory with a backup."""
    selection, kept = select_backup(module, settings), ""
    if not module.check_mode:
        destination, unit = Path(module.params["directory"]), module.params["unit"]
        kept = directory.restore_directory(settings, rules.StoredBackup.of(selection["chosen"]), destination, unit)
    return {**selection, "changed": True, "kept": kept}


HANDLERS = {
    "backup": take_backup,
    "initial_backup": take_initial_backup,
    "assert_empty": assert_no_backups,
    "verify": verify,
    "select": select_backup,
    "restore": restore_backup,
}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "settings": {"type": "path", "required": True},
            "operation": {"type": "str", "choices": list(HANDLERS), "required": True},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
            "backup": {"type": "str", "default": ""},
            "directory": {"type": "path"},
            "unit": {"type": "str", "default": ""},
        },
        required_if=[("operation", "restore", ["directory"])],
        supports_check_mode=True,
    )
    params = module.params
    if (
        module.check_mode
        and params["operation"] in ("initial_backup", "assert_empty")
        and not Path(params["settings"]).exists()
    ):
        module.exit_json(changed=False, **EMPTY_RESULT, problems=[])  # nothing is installed on this host yet
    try:
        module.exit_json(**HANDLERS[params["operation"]](module, rules.load(params["settings"])))
    except (rules.BackupError, Failed) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
