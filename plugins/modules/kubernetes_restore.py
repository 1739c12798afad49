#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_restore
short_description: Restore one control plane node of a Kubernetes cluster from a backup
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs the steps of the C(restore) operation. Each step must finish on all control plane nodes before the next starts.
  - V(prepared) downloads and verifies the backup, and restores the etcd member's data next to the old data on the same
    disk. Every problem that could block the later steps is reported at once. The running cluster is not affected. On a
    host that lost its control plane, a new one is set up from O(config).
  - V(closed) stops the API server. V(swapped) stops the etcd member, moves its old data aside, and starts it with the
    restored data. Retired keys that encrypted the backup's Secrets are added as decryption keys.
  - V(opened) waits for the etcd member, starts the API server, and restarts the components that watched the old
    history.
  - Revisions are bumped by 1,000,000,000 from those in the backup, so that no client sees the revision decrease.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.etcd
attributes:
  check_mode:
    support: full
    description: Downloads and verifies the backup, and changes nothing else.
  diff_mode:
    support: none
    description: The module does not return a diff.
options:
  state:
    description: The step to run.
    type: str
    choices: [prepared, closed, swapped, opened]
    required: true
  settings:
    description: Path of the service's backup settings file.
    type: path
    default: /etc/holdfast/backup/kubernetes/settings.json
  backup:
    description: The backup to restore, as returned by M(holdfast.platform.restic).
    type: dict
    required: true
  name:
    description: Name of this control plane node.
    type: str
    required: true
  members:
    description: Peer URLs of all etcd members, by name.
    type: dict
    required: true
  token:
    description: Token of the new etcd cluster. Its last part is used in the name of the directory with the old data.
    type: str
    required: true
  server:
    description: Base URL of this host's API server.
    type: str
    required: true
  config:
    description:
      - The kubeadm configuration, as in M(holdfast.platform.kubernetes_member), for a host without a control plane.
    type: str
    default: ""
  timeout:
    description: Seconds to wait for a component to stop or to become ready again.
    type: int
    default: 180
"""

EXAMPLES = r"""
- name: Stop the API servers
  holdfast.platform.kubernetes_restore:
    state: closed
    backup: "{{ selected.chosen }}"
    name: control-a1
    members: {control-a1: "https://192.0.2.11:2380"}
    token: holdfast-20261227T050000
    server: https://127.0.0.1:6443
    endpoints: ["https://127.0.0.1:2379"]
    ca: /etc/kubernetes/pki/etcd/ca.crt
    certificate: /etc/kubernetes/pki/apiserver-etcd-client.crt
    key: /etc/kubernetes/pki/apiserver-etcd-client.key
"""

RETURN = r"""
statistics:
  description: Statistics from the backup's manifest, such as C(revision), C(keys) and C(bytes).
  type: dict
  returned: with O(state=prepared)
aside:
  description: Directory where the old data is kept.
  type: str
  returned: with O(state=swapped)
older_keys:
  description: Whether the backup's Secrets were encrypted with keys that are no longer in use.
  type: bool
  returned: with O(state=swapped)
"""

from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import restic
from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._etcd import restore as etcd_restore
from ..module_utils._etcd.client import ACCESS, create_client
from ..module_utils._etcd.snapshot import SNAPSHOT
from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import kubeadm as kubernetes_kubeadm
from ..module_utils._kubernetes import restore as kube_restore
from ..module_utils._kubernetes import static


class Restore:
    """The restore steps and their shared state. Each method is named after a value of the `state` option."""

    def __init__(self, module: AnsibleModule) -> None:
        params = module.params
        self.given, self.dry = params, module.check_mode
        host = kubernetes_kubeadm.read_host_state()
        self.lost = bool(params["config"]) and (not host.joined or bool(host.unfinished))
        data = kubernetes_kubeadm.etcd_data_dir() or (
            self.lost and kubernetes_kubeadm.configured_data_dir(params["config"])
        )
        if not data:
            raise Failed("nothing was changed: this host has no etcd member; deploy the site first")
        self.plan = etcd_restore.Plan(params["name"], params["members"], params["token"], Path(data))
        self.settings = restic.load(params["settings"])
        self.copy = restic.StoredBackup.of(params["backup"])
        self.place = self.settings.home / "restore" / self.copy.id

    def prepared(self) -> dict[str, Any]:
        manifest = restic.fetch(self.settings, self.copy, self.place)
        keys = self.place / kube_restore.ENCRYPTION.name
        if not self.dry:
            if self.lost:
                kube_restore.prepare_control_plane(
                    kubernetes_kubeadm.Kubeadm(self.given["config"]), self.given["members"]
                )
            etcd_restore.prepare(
                self.plan, self.place / SNAPSHOT, "root", lambda: kube_restore.preflight_problems(keys)
            )
        return {"statistics": manifest["figures"]}

    def closed(self) -> dict[str, Any]:
        if not self.dry:
            static.stop(["kube-apiserver"], self.given["timeout"], kill=True)
        return {}

    def swapped(self) -> dict[str, Any]:
        if self.dry:
            return {"aside": str(self.plan.aside), "older_keys": False}
        static.stop(["etcd"], self.given["timeout"], kill=True)
        etcd_restore.exchange(self.plan)
        older = kube_restore.import_backup_keys(self.place / kube_restore.ENCRYPTION.name)
        static.restart("etcd")
        return {"aside": str(self.plan.aside), "older_keys": older}

    def opened(self) -> dict[str, Any]:
        if not self.dry:
            etcd_restore.wait(create_client(self.given, self.given["endpoints"], user=None), self.given["timeout"])
            kube_restore.start_api_server(self.given["server"], self.given["timeout"])
            if self.lost:
                kubeadm = kubernetes_kubeadm.Kubeadm(self.given["config"])
                kube_restore.finalize_control_plane(kubeadm, self.given["name"], self.given["timeout"])
        return {}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["prepared", "closed", "swapped", "opened"], "required": True},
            "settings": {"type": "path", "default": "/etc/holdfast/backup/kubernetes/settings.json"},
            "backup": {"type": "dict", "required": True},
            "name": {"type": "str", "required": True},
            "members": {"type": "dict", "required": True},
            "token": {"type": "str", "required": True, "no_log": False},
            "server": {"type": "str", "required": True},
            "config": {"type": "str", "default": ""},
            "timeout": {"type": "int", "default": 180},
            **ACCESS,
        },
        supports_check_mode=True,
    )
    try:
        restore = Restore(module)
        with restore_lock("kubernetes"):
            module.exit_json(changed=True, **getattr(restore, module.params["state"])())
    except (Failed, OSError, restic.BackupError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
