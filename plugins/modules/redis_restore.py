#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_restore
short_description: Restore one member of a Redis cluster from a backup
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs the steps of the C(restore) operation. Each step must finish on all members before the next one starts.
  - V(planned) reads the backup's manifest and returns the role of each member. It fails if the backup cannot be
    restored on these members.
  - V(prepared) stages the member's new data next to the current data. With O(file), it downloads and verifies that file
    of the backup. The running cluster is not touched. All preflight checks run, and their problems are reported
    together. M(holdfast.platform.redis_member) then writes the remaining files, such as the current users, into
    RV(place).
  - V(swapped) stops the member, moves the previous data aside, and moves the staged data into place.
  - V(counted) fails if the started server has not loaded O(count) keys.
attributes:
  check_mode:
    support: full
    description: Reports a change without making it.
  diff_mode:
    support: none
    description: Data is not shown as a diff.
options:
  state:
    description: The step to run.
    type: str
    choices: [planned, prepared, swapped, counted]
    required: true
  settings:
    description: Path of the backup settings file.
    type: path
    required: true
  backup:
    description: The backup, as selected by M(holdfast.platform.restic).
    type: dict
    required: true
  data_dir:
    description: The server's data directory.
    type: path
    required: true
  address:
    description: This member's address, C(host:port).
    type: str
    required: true
  primary:
    description: Address of the primary after the restore. With Redis Cluster, this member's own address.
    type: str
    required: true
  file:
    description: The file in the backup that this member loads. Empty for a replica.
    type: str
    default: ''
  size:
    description: Size of this member's restored data in bytes, as returned by V(planned).
    type: int
    default: 0
  count:
    description: Number of keys that the server must have loaded, as returned by V(prepared).
    type: int
    default: 0
  ca:
    description: File with the CAs that sign the members' certificates.
    type: path
    default: /etc/holdfast/pki/redis/ca.crt
  user:
    description: User to authenticate as.
    type: str
    default: holdfast
  passwords:
    description: Candidate passwords of the user.
    type: list
    elements: str
    default: []
  nodes:
    description: Initial C(nodes.conf) of a Redis Cluster node, as returned by V(planned).
    type: str
    default: ''
  members:
    description: Address of each member, by name. Required for V(planned).
    type: dict
    default: {}
  zones:
    description:
      - Zone of each member, by name. V(planned) requires it for Redis Cluster. Without it, one primary is restored.
    type: dict
    default: {}
  replicas:
    description: Number of replicas for each primary.
    type: int
    default: 1
  bus:
    description: Cluster bus port.
    type: int
    default: 16379
  token:
    description: A unique identifier of this restore.
    type: str
    required: true
  owner:
    description: System user that owns the data.
    type: str
    default: redis
  units:
    description: Units to stop, in this order.
    type: list
    elements: str
    default: [redis-sentinel.service, redis-server.service]
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Stage the restored data
  holdfast.platform.redis_restore:
    state: prepared
    settings: /etc/holdfast/backup/redis/settings.json
    backup: "{{ __redis_selected.chosen }}"
    data_dir: /var/lib/redis/holdfast
    address: 10.77.1.11:6379
    primary: 10.77.1.11:6379
    file: dump.rdb
    token: 20261121T100000
"""

RETURN = r"""
statistics:
  description: The summary from the backup's manifest.
  type: dict
  returned: state is planned, or prepared with O(file)
count:
  description: Number of keys in the file, including expired ones.
  type: int
  returned: state is prepared
place:
  description: The staging directory.
  type: str
  returned: state is prepared
plan:
  description: For each member, the backup C(file) that it loads, its C(size), and its C(nodes) configuration.
  type: dict
  returned: state is planned
leaders:
  description: The primaries after the restore.
  type: list
  elements: str
  returned: state is planned
"""

from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import restic
from ..module_utils._cluster.host_lock import hold, restore_lock
from ..module_utils._cluster.preflight import check_free_space, require
from ..module_utils._host.run import Failed, run
from ..module_utils._redis import cluster, data, member, snapshot
from ..module_utils._redis import restore as rules

#: Free space that a member needs in addition to its data, in bytes.
HEADROOM = 64 * 1024 * 1024


def load_backup(params: dict[str, Any]) -> tuple[restic.Settings, restic.StoredBackup]:
    """Load the backup settings and the selected backup."""
    return restic.load(params["settings"]), restic.StoredBackup.of(params["backup"])


def plan_restore(params: dict[str, Any]) -> dict[str, Any]:
    """Plan the role of each member. Raises Failed and BackupError."""
    manifest = restic.read_manifest(*load_backup(params))
    summary = manifest["figures"]
    sizes = {name: file["bytes"] for name, file in manifest["files"].items()}
    if params["zones"]:
        members = {name: params["zones"][name] for name in params["members"]}
        roles = rules.assign_roles(summary, members, params["replicas"], params["token"])
        with_shard_ids = rules.supports_shard_ids(run(["redis-server", "--version"]).out)
        plan = {
            name: {
                "file": role.file,
                "size": sizes[role.file or roles[role.primary].file],
                "nodes": rules.nodes_file(roles, name, params["members"], params["bus"], with_shards=with_shard_ids),
            }
            for name, role in roles.items()
        }
    else:
        if "shards" in summary:
            raise Failed(
                "this backup is from a Redis Cluster, but redis_topology is sentinel; choose a Sentinel backup"
            )
        plan = {
            name: {
                "file": snapshot.SNAPSHOT if address == params["primary"] else "",
                "size": sizes[snapshot.SNAPSHOT],
                "nodes": "",
            }
            for name, address in params["members"].items()
        }
    return {"statistics": summary, "plan": plan, "leaders": sorted(name for name in plan if plan[name]["file"])}


def stage_data(params: dict[str, Any], plan: rules.Plan) -> dict[str, Any]:
    """Run the preflight checks, then stage the restored data. Raises Failed and BackupError."""
    settings, backup = load_backup(params)
    download_dir = settings.home / "restore" / f"{backup.id}-{Path(params['file']).stem}"
    result: dict[str, Any] = {"count": 0, "place": str(plan.staging_dir)}

    def check_backup() -> list[str]:
        if not params["file"]:
            return []
        if not (download_dir / restic.MANIFEST).exists() and (
            no_space := check_free_space(settings.home, params["size"] + HEADROOM)
        ):
            return no_space  # a full disk would stop the running member
        try:
            result["statistics"] = restic.fetch(settings, backup, download_dir, params["file"])["figures"]
        except restic.BackupError as error:
            return [str(error)]
        result["count"] = snapshot.parse_key_count(run(["redis-check-rdb", str(download_dir / params["file"])]).out)
        return []

    require(
        "restore of redis",
        lambda: rules.move_problems(plan),
        check_backup,
        lambda: check_free_space(plan.data.parent, 2 * params["size"] + HEADROOM),
    )
    file = download_dir / params["file"] if params["file"] else None
    rules.prepare(plan, file, params["owner"], data.read_settings(), params["nodes"])
    return result


def run_step(params: dict[str, Any], plan: rules.Plan) -> dict[str, Any]:
    """Run a step that changes the member. Raises Failed and BackupError."""
    if params["state"] == "prepared":
        return stage_data(params, plan)
    if plan.staging_dir.exists() and not (plan.staging_dir / member.SERVER).exists():
        raise Failed(f"{plan.staging_dir} is incomplete: redis_member has not written its files; nothing was changed")
    hold("redis", params["units"])
    for unit in params["units"]:
        run(["systemctl", "stop", "--", unit])
    rules.swap(plan)
    return {}


def verify_key_count(params: dict[str, Any], plan: rules.Plan) -> None:
    """Verify that the server loaded every key of the backup. Raises Failed."""
    output = cluster.access_from_params(params).call(params["address"], "INFO", "persistence")
    if mismatch := rules.key_count_problem(output, params["count"]):
        raise Failed(
            f"{params['address']} was not restored correctly: {mismatch}. The previous data is in {plan.previous_dir}"
        )


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["planned", "prepared", "swapped", "counted"], "required": True},
            "settings": {"type": "path", "required": True},
            "backup": {"type": "dict", "required": True},
            "data_dir": {"type": "path", "required": True},
            "address": {"type": "str", "required": True},
            "primary": {"type": "str", "required": True},
            "file": {"type": "str", "default": ""},
            "size": {"type": "int", "default": 0},
            "count": {"type": "int", "default": 0},
            "ca": {"type": "path", "default": "/etc/holdfast/pki/redis/ca.crt"},
            "user": {"type": "str", "default": "holdfast"},
            "passwords": {"type": "list", "elements": "str", "default": [], "no_log": True},
            "nodes": {"type": "str", "default": ""},
            "members": {"type": "dict", "default": {}},
            "zones": {"type": "dict", "default": {}},
            "replicas": {"type": "int", "default": 1},
            "bus": {"type": "int", "default": 16379},
            "token": {"type": "str", "required": True, "no_log": False},
            "owner": {"type": "str", "default": "redis"},
            "units": {
                "type": "list",
                "elements": "str",
                "default": ["redis-sentinel.service", "redis-server.service"],
            },
        },
        supports_check_mode=True,
    )
    params = module.params
    plan = rules.Plan(Path(params["data_dir"]), params["token"])
    try:
        if params["state"] == "planned":
            module.exit_json(changed=False, **plan_restore(params))
        if params["state"] == "counted":
            verify_key_count(params, plan)
            module.exit_json(changed=False)
        if module.check_mode:
            module.exit_json(changed=True)
        with restore_lock("redis"):
            module.exit_json(changed=True, **run_step(params, plan))
    except (Failed, restic.BackupError) as error:
        module.fail_json(msg=f"redis: {error}")


if __name__ == "__main__":
    main()
