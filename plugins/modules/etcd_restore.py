#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_restore
short_description: Restore one member of an etcd cluster from a backup
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Performs the steps of the C(restore) operation. Each step must finish on all members before the next one starts.
  - V(prepared) downloads and verifies the backup, and creates the restored data next to the current data. The running
    cluster is not affected.
  - V(swapped) stops the member, moves the previous data aside, and starts the member with the restored data for local
    clients only. It does not wait for the start.
  - V(settled) runs on one member. It waits for the new cluster and clears the backup's stale state. All leases are
    revoked, keys that match O(forget) are deleted, and the administrator gets the current password.
  - V(opened) restarts the member for all clients, and waits until it is ready.
  - The new cluster has a new token, and its revision is 1,000,000,000 higher than that of the backup, so that no client
    sees the revision decrease.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.etcd
attributes:
  check_mode:
    support: full
    description: Downloads and verifies the backup without changing any member.
  diff_mode:
    support: none
    description: Restored data has no diff.
options:
  state:
    description: The step to perform.
    type: str
    choices: [prepared, swapped, settled, opened]
    required: true
  settings:
    description: Path to the service's backup settings.
    type: path
    default: /etc/holdfast/backup/etcd.json
  backup:
    description: The selected backup, as returned by M(holdfast.platform.restic).
    type: dict
    required: true
  name:
    description: Name of this member.
    type: str
    required: true
  members:
    description: Peer URLs of all members by name.
    type: dict
    required: true
  token:
    description: Token of the new cluster. Its last part is used to name the directory that keeps the previous data.
    type: str
    required: true
  forget:
    description: Keys to delete from the restored cluster, as shell patterns that match the entire key.
    type: list
    elements: str
    default: []
  data_dir:
    description: Data directory of the member.
    type: path
    default: /var/lib/etcd/holdfast
  unit:
    description: The member's systemd unit.
    type: str
    default: etcd.service
  owner:
    description: User and group that own the data.
    type: str
    default: etcd
  timeout:
    description: Seconds to wait for the new cluster to become ready.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Prepare the restored data
  holdfast.platform.etcd_restore:
    state: prepared
    backup: "{{ __etcd_copy.chosen }}"
    name: data-a1
    members: {data-a1: "https://10.77.1.11:2380"}
    token: north-etcd-20261121T100000
    endpoints: ["https://127.0.0.1:2379"]
    ca: /etc/holdfast/pki/etcd/ca.crt
    certificate: /etc/holdfast/pki/etcd/etcd.crt
    key: /etc/holdfast/pki/etcd/etcd.key
    password: "{{ etcd_root_password }}"
"""

RETURN = r"""
statistics:
  description: Statistics from the backup's manifest, such as C(revision), C(keys) and C(bytes).
  type: dict
  returned: with O(state=prepared)
aside:
  description: Path to the previous data.
  type: str
  returned: with O(state=swapped)
leases:
  description: Number of revoked leases.
  type: int
  returned: with O(state=settled)
forgotten:
  description: The deleted keys.
  type: list
  elements: str
  returned: with O(state=settled)
"""

from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import restic
from ..module_utils._cluster.host_lock import hold, release, restore_lock
from ..module_utils._etcd import restore as rules
from ..module_utils._etcd.client import ACCESS, Client, create_client
from ..module_utils._etcd.snapshot import ACCESS as LOGIN
from ..module_utils._etcd.snapshot import SNAPSHOT
from ..module_utils._host.run import Failed, run


class Restore:
    """The restore steps and their shared state."""

    def __init__(self, module: AnsibleModule) -> None:
        params = module.params
        self.given, self.dry = params, module.check_mode
        self.plan = rules.Plan(params["name"], params["members"], params["token"], Path(params["data_dir"]))
        self.settings = restic.load(params["settings"])
        self.backup = restic.StoredBackup.of(params["backup"])
        self.place = self.settings.home / "restore" / self.backup.id

    def client(self, user: str | None = None, password: str | None = None) -> Client:
        """Create a client for the endpoints. Without a user, it authenticates with its certificate only."""
        return create_client(self.given, self.given["endpoints"], user=user, password=password)

    def prepared(self) -> dict[str, Any]:
        manifest = restic.fetch(self.settings, self.backup, self.place)
        if not self.dry:
            rules.prepare(self.plan, self.place / SNAPSHOT, self.given["owner"])
        return {"statistics": manifest["figures"]}

    def swapped(self) -> dict[str, Any]:
        if not self.dry:
            hold("etcd", [self.given["unit"]])
            rules.swap(self.plan, self.given["unit"], self.given["endpoints"][0])
        return {"aside": str(self.plan.aside)}

    def settled(self) -> dict[str, Any]:
        if self.dry:
            return {"leases": 0, "forgotten": []}
        rules.wait(self.client(), self.given["timeout"])
        current = {"user": self.given["user"], "password": self.given["password"]}
        client = rules.first_authenticated(
            [self.client(**rules.read_credentials(self.place / LOGIN)), self.client(**current)]
        )
        return rules.clear_stale_state(client, **current, forget=self.given["forget"])

    def opened(self) -> dict[str, Any]:
        if not self.dry:
            run(["systemctl", "restart", "--", self.given["unit"]], timeout=self.given["timeout"])
            rules.wait(self.client(), self.given["timeout"])
            release([self.given["unit"]])
        return {}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["prepared", "swapped", "settled", "opened"], "required": True},
            "settings": {"type": "path", "default": "/etc/holdfast/backup/etcd.json"},
            "backup": {"type": "dict", "required": True},
            "name": {"type": "str", "required": True},
            "members": {"type": "dict", "required": True},
            "token": {"type": "str", "required": True, "no_log": False},
            "forget": {"type": "list", "elements": "str", "default": []},
            "data_dir": {"type": "path", "default": "/var/lib/etcd/holdfast"},
            "unit": {"type": "str", "default": "etcd.service"},
            "owner": {"type": "str", "default": "etcd"},
            "timeout": {"type": "int", "default": 120},
            **ACCESS,
        },
        supports_check_mode=True,
    )
    try:
        restore = Restore(module)
        with restore_lock("etcd"):
            module.exit_json(changed=True, **getattr(restore, module.params["state"])())
    except (Failed, restic.BackupError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
