#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_snapshot
short_description: Take, verify and restore snapshots of an Elasticsearch cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Works on snapshot repositories that M(holdfast.platform.elasticsearch_state) has registered.
  - O(operation=backup) takes a snapshot in each of O(repositories) and test-restores one index from it. Such snapshots
    are kept for 14 days, in addition to the scheduled ones.
  - O(operation=initial_backup) does the same, but only in repositories that have no snapshot yet.
  - O(operation=assert_empty) fails if one of O(directories) already contains snapshots. Use it before bootstrapping a
    cluster.
  - O(operation=verify) fails if a member cannot write to a repository, or if a repository's latest snapshot is older
    than 1.5 times O(every).
  - O(operation=restore) restores all missing indices from a snapshot, or those in O(indices). An existing index is
    never replaced. It fails if snapshots of several clusters match.
  - O(operation=list) returns all snapshots, or those that contain O(indices).
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.elasticsearch
attributes:
  check_mode:
    support: full
    description: Reads the repositories, but neither takes nor restores a snapshot.
  diff_mode:
    support: none
    description: Snapshots have no diff.
options:
  operation:
    description: The operation to perform.
    type: str
    choices: [backup, initial_backup, assert_empty, verify, restore, list]
    required: true
  repositories:
    description: Names of the repositories.
    type: list
    elements: str
    default: []
  directories:
    description: With O(operation=assert_empty), the directories of the shared file system repositories.
    type: list
    elements: str
    default: []
  confirm_data_loss:
    description:
      - With O(operation=assert_empty), the snapshots of previous clusters that may be abandoned to bootstrap a new one.
        Use the names from the error message.
    type: list
    elements: str
    default: []
  every:
    description: Interval between snapshots, in seconds.
    type: int
    default: 3600
  keep:
    description:
      - Number of snapshots to keep per period, V(last), V(hourly), V(daily), V(weekly), V(monthly) and V(yearly).
        Without any count, no scheduled snapshot is deleted.
    type: dict
    default: {}
  exclude:
    description: Patterns of indices and data streams to exclude from new snapshots.
    type: list
    elements: str
    default: []
  cluster:
    description: With O(operation=restore), the UUID of the cluster whose snapshot is restored, or V(current).
    type: str
    default: ''
  global_state:
    description:
      - With O(operation=restore), whether users, roles, API keys, templates, policies and settings are restored too.
      - V(auto) restores them only in a full restore of another cluster's snapshot onto a cluster without indices or
        API keys.
      - Existing users and roles keep their current passwords and privileges.
    type: str
    choices: [auto, always, never]
    default: auto
  snapshot:
    description:
      - With O(operation=restore), a snapshot name, or a time such as V(2026-11-21T10:00:00Z) to select the latest
        snapshot before it. Empty selects the latest snapshot.
    type: str
    default: ''
  indices:
    description:
      - Indices and data streams to restore or to search for, with optional C(*) wildcards. Empty means all.
      - Indices that are restored by name or with O(prefix) lose their lifecycle policy.
    type: list
    elements: str
    default: []
  prefix:
    description: With O(operation=restore), a prefix for the restored names, to restore alongside existing indices.
    type: str
    default: ''
"""

EXAMPLES = r"""
- name: Restore yesterday's orders alongside the current index
  holdfast.platform.elasticsearch_snapshot:
    operation: restore
    repositories: [shared]
    snapshot: '2026-11-21T10:00:00Z'
    indices: [orders-2026]
    prefix: restored-
    members: {data-a1: "https://10.77.1.11:9200"}
    ca: /etc/elasticsearch/pki/ca.crt
    user: holdfast
    password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"
"""

RETURN = r"""
repositories:
  description: The result for each repository, with C(id), C(time), C(seconds), C(bytes) and C(error).
  type: dict
  returned: with O(operation=backup) and O(operation=initial_backup)
chosen:
  description: The selected snapshot, with C(repository), C(id) and C(time) (a Unix timestamp).
  type: dict
  returned: with O(operation=restore)
names:
  description: The restored indices and data streams, by their names in the snapshot.
  type: list
  elements: str
  returned: with O(operation=restore)
left:
  description: The indices and data streams that were skipped because they already exist.
  type: list
  elements: str
  returned: with O(operation=restore)
cluster:
  description: The UUID of the cluster that took the snapshot.
  type: str
  returned: with O(operation=restore)
documents:
  description: The number of documents in the restored indices; 0 in check mode.
  type: int
  returned: with O(operation=restore)
global_state:
  description: Whether the global state was restored.
  type: bool
  returned: with O(operation=restore)
recovered:
  description: Whether the cluster now has all indices of another cluster's snapshot, and so continues that cluster.
  type: bool
  returned: with O(operation=restore)
snapshots:
  description: One line for each snapshot, newest first.
  type: list
  elements: str
  returned: with O(operation=list)
"""

import time
from dataclasses import asdict, replace
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import restic
from ..module_utils._cluster.data_loss import unconfirmed
from ..module_utils._cluster.members import path
from ..module_utils._elasticsearch import bootstrap, catalog, health, restore, snapshots
from ..module_utils._elasticsearch import client as elasticsearch
from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until

#: Seconds to wait for the write probe to succeed.
PROBE_TIMEOUT = 60


def _probe(client: elasticsearch.Client) -> list[str]:
    """Write the documents for the test restore, without requiring replicas: a degraded cluster needs a backup most."""
    return health.probe(client, elasticsearch.serving(elasticsearch.views(client)), replicated=False)


def take_backup(module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings) -> dict[str, Any]:
    """Take a snapshot and test-restore it."""
    if module.check_mode:
        return {"changed": True, "repositories": {}}
    # A member may still be restarting after an interrupted run.
    if problems := until(lambda: _probe(client), PROBE_TIMEOUT, 1):
        raise Failed("; ".join(problems))
    expected = restore.documents(client, health.INDEX)
    results = snapshots.backup(client, settings, demanded=True)
    for repository, result in results.items():
        if not result["error"]:
            restore.verify_snapshot(client, restic.StoredBackup(repository, result["id"], result["time"]), expected)
    if errors := restic.repository_errors({"repositories": results}):
        raise Failed("; ".join(errors))
    return {"changed": True, "repositories": results}


def take_initial_backup(
    module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings
) -> dict[str, Any]:
    """Take the initial snapshot in repositories that have none."""
    existing = snapshots.own_snapshots(client, settings)
    settings = replace(settings, repositories=[name for name, entries in existing.items() if not entries])
    if not settings.repositories:
        return {"changed": False, "repositories": {}}
    others = {snapshot.cluster: snapshot for snapshot in catalog.load(client, settings.repositories)[0]}
    for uuid, latest in others.items():
        module.warn(
            f"elasticsearch: the repositories have snapshots of another cluster, {uuid} (latest: {latest}). If this "
            "cluster replaces it, restore it before applications write"
        )
    return take_backup(module, client, settings)


def assert_empty(module: AnsibleModule, _client: elasticsearch.Client, _settings: snapshots.Settings) -> dict[str, Any]:
    """Fail if snapshots of a previous cluster exist and the data loss is not confirmed."""
    if problems := unconfirmed(
        bootstrap.previous_clusters(module.params["directories"]), module.params["confirm_data_loss"]
    ):
        raise Failed(f"refusing to bootstrap elasticsearch: {'; and '.join(problems)}")
    return {"changed": False}


def verify(_module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings) -> dict[str, Any]:
    """Check that all members can write to each repository, and that each has a recent snapshot."""
    existing = snapshots.own_snapshots(client, settings)
    for name in settings.repositories:
        try:
            elasticsearch.write(client, f"{path('_snapshot', name)}/_verify", "POST")
        except Failed as error:
            existing[name] = str(error)
    if problems := restic.find_problems(settings.shared, existing, since=0, now=time.time()):
        raise Failed("; ".join(problems))
    return {"changed": False}


def _load(module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings) -> list[catalog.Snapshot]:
    """Read the repositories, and warn about those that cannot be read."""
    available, errors = catalog.load(client, settings.repositories)
    if errors and not available:
        raise Failed("; ".join(errors))
    for error in errors:
        module.warn(f"elasticsearch: {error}")
    return available


def show(module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings) -> dict[str, Any]:
    """List the snapshots."""
    lines = catalog.listing(_load(module, client, settings), snapshots.cluster_uuid(client), module.params["indices"])
    return {"changed": False, "snapshots": lines}


def restore_snapshot(
    module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings
) -> dict[str, Any]:
    """Restore what the options select."""
    params = module.params
    request = restore.RestoreRequest(params["indices"], params["prefix"], params["global_state"])
    available, cluster = _load(module, client, settings), restore.inspect(client)
    snapshot = catalog.choose(
        available, cluster.uuid, target=params["snapshot"], cluster=params["cluster"], patterns=request.names
    )
    planned = restore.plan(request, snapshot, cluster)
    skipped = [name for name in planned.left if catalog.is_data(name) and not catalog.matches(name, catalog.TELEMETRY)]
    recovered = (
        snapshot.cluster != cluster.uuid and bool(planned.names) and not (request.names or request.prefix or skipped)
    )
    documents = 0
    if not module.check_mode:
        documents = restore.restore(client, snapshot, planned, request.prefix)
        if recovered:
            restore.supersede(client, snapshot)
    for note in planned.notes:
        module.warn(f"elasticsearch: {note}")
    return {
        "changed": bool(planned.names or planned.global_state),
        "chosen": asdict(snapshot.copy),
        "cluster": snapshot.cluster,
        "names": list(planned.names),
        "left": list(planned.left),
        "documents": documents,
        "global_state": planned.global_state,
        "recovered": recovered,
    }


OPERATIONS = {
    "backup": take_backup,
    "initial_backup": take_initial_backup,
    "assert_empty": assert_empty,
    "verify": verify,
    "restore": restore_snapshot,
    "list": show,
}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **elasticsearch.ACCESS,
            "operation": {"type": "str", "choices": list(OPERATIONS), "required": True},
            "repositories": {"type": "list", "elements": "str", "default": []},
            "directories": {"type": "list", "elements": "str", "default": []},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
            "every": {"type": "int", "default": 3600},
            "keep": {"type": "dict", "default": {}},
            "exclude": {"type": "list", "elements": "str", "default": []},
            "cluster": {"type": "str", "default": ""},
            "global_state": {"type": "str", "choices": ["auto", "always", "never"], "default": "auto"},
            "snapshot": {"type": "str", "default": ""},
            "indices": {"type": "list", "elements": "str", "default": []},
            "prefix": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    params = module.params
    settings = snapshots.Settings(params["repositories"], params["every"], params["keep"], params["exclude"])
    try:
        module.exit_json(**OPERATIONS[params["operation"]](module, elasticsearch.create_client(params), settings))
    except (Failed, restic.BackupError) as error:
        module.fail_json(msg=f"elasticsearch snapshots: {error}")


if __name__ == "__main__":
    main()
