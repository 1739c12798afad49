#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: elasticsearch_copies
short_description: Make, judge and bring back the copies of an Elasticsearch cluster
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Copies are Elasticsearch's own snapshots, in repositories that M(holdfast.platform.elasticsearch_state) has
    registered.
  - With O(state=made) a copy is made in each of O(repositories) now, and one index is read back from it. Such a copy is
    kept for 14 days, beside those of the timer.
  - With O(state=begun) the same is done where a repository has no copy yet.
  - With O(state=vacant) it fails when one of O(directories) holds copies already. It is called before a cluster is
    founded.
  - With O(state=verified) it fails when a member can't write into a repository, or when its newest copy is older than
    one and a half times what O(every) says.
  - With O(state=restored) it restores the indices of a snapshot that the cluster lacks, or those of O(indices). An
    existing index is never replaced. It fails if the snapshots that fit are of several clusters.
  - With O(state=listed) it returns the snapshots, or those that contain O(indices).
extends_documentation_fragment:
  - holdfast.platform.elasticsearch
attributes:
  check_mode:
    support: full
    description: Reads, makes no copy, and brings none back.
  diff_mode:
    support: none
    description: A copy has no diff.
options:
  state:
    description: What to do.
    type: str
    choices: [made, begun, vacant, verified, restored, listed]
    required: true
  repositories:
    description: Names of the repositories.
    type: list
    elements: str
    default: []
  directories:
    description: With O(state=vacant), the directories of repositories that members share.
    type: list
    elements: str
    default: []
  give_up:
    description: With O(state=vacant), copies beside which a new cluster may begin, by the names that a refusal gave.
    type: list
    elements: str
    default: []
  every:
    description: Seconds between two copies.
    type: int
    default: 3600
  keep:
    description:
      - How many snapshots are kept of each period, V(last), V(hourly), V(daily), V(weekly), V(monthly) and V(yearly).
        Without any count, no scheduled snapshot is deleted.
    type: dict
    default: {}
  exclude:
    description: Patterns of indices and data streams that new snapshots leave out.
    type: list
    elements: str
    default: []
  cluster:
    description: With O(state=restored), the UUID of the cluster whose snapshot is restored, or V(current).
    type: str
    default: ''
  global_state:
    description:
      - With O(state=restored), whether users, roles, API keys, templates, policies and settings are restored too.
      - V(auto) does that in a complete restore of another cluster's snapshot onto a cluster without indices and
        API keys.
      - Users and roles that the cluster has keep their current passwords and privileges.
    type: str
    choices: [auto, always, never]
    default: auto
  copy:
    description:
      - With O(state=restored), the name of a copy, or a time such as V(2026-11-21T10:00:00Z), which means the newest
        copy before it. Empty is the newest.
    type: str
    default: ''
  indices:
    description:
      - Names of indices and data streams to restore or to look for, which may have C(*). None means all.
      - Indices that are restored by name or with O(prefix) lose their lifecycle policy.
    type: list
    elements: str
    default: []
  prefix:
    description: With O(state=restored), what is put before the names, to have indices beside those that are there.
    type: str
    default: ''
"""

EXAMPLES = r"""
- name: Have yesterday's orders beside those of today
  holdfast.platform.elasticsearch_copies:
    state: restored
    repositories: [shared]
    copy: '2026-11-21T10:00:00Z'
    indices: [orders-2026]
    prefix: restored-
    members: {data-a1: "https://10.77.1.11:9200"}
    ca: /etc/elasticsearch/pki/ca.crt
    user: holdfast
    password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"
"""

RETURN = r"""
repositories:
  description: What was done in each repository, with C(id), C(time), C(seconds), C(bytes) and C(error).
  type: dict
  returned: with O(state=made) and O(state=begun)
chosen:
  description: The chosen copy, with C(repository), C(id) and C(time) (seconds since 1970).
  type: dict
  returned: with O(state=restored)
names:
  description: Indices and data streams that came back, as the copy has them.
  type: list
  elements: str
  returned: with O(state=restored)
left:
  description: Those that stayed as they are, for the cluster has them.
  type: list
  elements: str
  returned: with O(state=restored)
cluster:
  description: The UUID of the cluster that made the snapshot.
  type: str
  returned: with O(state=restored)
documents:
  description: The number of documents in the restored indices; 0 in check mode.
  type: int
  returned: with O(state=restored)
global_state:
  description: Whether the global state was restored.
  type: bool
  returned: with O(state=restored)
recovered:
  description: Whether the cluster now has all indices of another cluster's snapshot, and so continues that cluster.
  type: bool
  returned: with O(state=restored)
snapshots:
  description: One line for each snapshot, newest first.
  type: list
  elements: str
  returned: with O(state=listed)
"""

import time
from dataclasses import asdict, replace
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.give_up import withheld
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import path
from ansible_collections.holdfast.platform.plugins.module_utils._copies import restic
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import (
    catalog,
    founding,
    health,
    restoring,
    snapshots,
)
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import client as elasticsearch
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until

#: Seconds for documents to get through again.
PATIENCE = 60


def _probe(client: elasticsearch.Client) -> list[str]:
    """Write the documents that are read back. A cluster that lacks replicas needs its backup all the more."""
    return health.probe(client, elasticsearch.serving(elasticsearch.views(client)), replicated=False)


def make(module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings) -> dict[str, Any]:
    """A copy now, which is read back."""
    if module.check_mode:
        return {"changed": True, "repositories": {}}
    # A member may be on its way back, by an operation whose controller is gone.
    if problems := until(lambda: _probe(client), PATIENCE, 1):
        raise Failed("; ".join(problems))
    expected = restoring.documents(client, health.INDEX)
    done = snapshots.backup(client, settings, demanded=True)
    for repository, result in done.items():
        if not result["error"]:
            restoring.prove(client, restic.Copy(repository, result["id"], result["time"]), expected)
    if complaints := restic.complaints({"repositories": done}):
        raise Failed("; ".join(complaints))
    return {"changed": True, "repositories": done}


def begin(module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings) -> dict[str, Any]:
    """The first copy, where one is missing."""
    found = snapshots.all_copies(client, settings, snapshots.identity(client))
    settings = replace(settings, repositories=[name for name, kept in found.items() if not kept])
    if not settings.repositories:
        return {"changed": False, "repositories": {}}
    for uuid, newest in {one.cluster: one for one in catalog.load(client, settings.repositories)[0]}.items():
        module.warn(
            f"elasticsearch: the repositories have snapshots of another cluster, {uuid} (newest: {newest}). If this "
            "cluster replaces it, restore it before applications write"
        )
    return make(module, client, settings)


def stay_vacant(module: AnsibleModule, _client: elasticsearch.Client, _settings: snapshots.Settings) -> dict[str, Any]:
    """Is there no older cluster that people would rather have back?"""
    if problems := withheld(founding.older(module.params["directories"]), module.params["give_up"]):
        raise Failed(f"elasticsearch was not founded: {'; and '.join(problems)}")
    return {"changed": False}


def verify(_module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings) -> dict[str, Any]:
    """Can all members write there, and is there a fresh copy?"""
    found: dict[str, list[restic.Copy] | str] = dict(snapshots.all_copies(client, settings, snapshots.identity(client)))
    for name in settings.repositories:
        try:
            elasticsearch.write(client, f"{path('_snapshot', name)}/_verify", "POST")
        except Failed as error:
            found[name] = str(error)
    if problems := restic.judge(settings.shared, found, since=0, now=time.time()):
        raise Failed("; ".join(problems))
    return {"changed": False}


def _load(module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings) -> list[catalog.Snapshot]:
    """Read the repositories, and warn about those that cannot be read."""
    found, errors = catalog.load(client, settings.repositories)
    if errors and not found:
        raise Failed("; ".join(errors))
    for error in errors:
        module.warn(f"elasticsearch: {error}")
    return found


def show(module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings) -> dict[str, Any]:
    """List the snapshots."""
    lines = catalog.listing(_load(module, client, settings), snapshots.identity(client), module.params["indices"])
    return {"changed": False, "snapshots": lines}


def restore(module: AnsibleModule, client: elasticsearch.Client, settings: snapshots.Settings) -> dict[str, Any]:
    """Restore what the options select."""
    given = module.params
    wish = restoring.Wish(given["indices"], given["prefix"], given["global_state"])
    found, cluster = _load(module, client, settings), restoring.inspect(client)
    snapshot = catalog.choose(found, cluster.uuid, target=given["copy"], cluster=given["cluster"], patterns=wish.names)
    planned = restoring.plan(wish, snapshot, cluster)
    skipped = [name for name in planned.left if catalog.is_data(name) and not catalog.matches(name, catalog.TELEMETRY)]
    recovered = snapshot.cluster != cluster.uuid and bool(planned.names) and not (wish.names or wish.prefix or skipped)
    documents = 0
    if not module.check_mode:
        documents = restoring.restore(client, snapshot, planned, wish.prefix)
        if recovered:
            restoring.supersede(client, snapshot)
    for note in planned.notes:
        module.warn(f"elasticsearch: {note}")
    return {
        "changed": bool(planned.names or planned.whole),
        "chosen": asdict(snapshot.copy),
        "cluster": snapshot.cluster,
        "names": list(planned.names),
        "left": list(planned.left),
        "documents": documents,
        "global_state": planned.whole,
        "recovered": recovered,
    }


ACTS = {"made": make, "begun": begin, "vacant": stay_vacant, "verified": verify, "restored": restore, "listed": show}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **elasticsearch.ACCESS,
            "state": {"type": "str", "choices": list(ACTS), "required": True},
            "repositories": {"type": "list", "elements": "str", "default": []},
            "directories": {"type": "list", "elements": "str", "default": []},
            "give_up": {"type": "list", "elements": "str", "default": []},
            "every": {"type": "int", "default": 3600},
            "keep": {"type": "dict", "default": {}},
            "exclude": {"type": "list", "elements": "str", "default": []},
            "cluster": {"type": "str", "default": ""},
            "global_state": {"type": "str", "choices": ["auto", "always", "never"], "default": "auto"},
            "copy": {"type": "str", "default": ""},
            "indices": {"type": "list", "elements": "str", "default": []},
            "prefix": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    given = module.params
    settings = snapshots.Settings(given["repositories"], given["every"], given["keep"], given["exclude"])
    try:
        module.exit_json(**ACTS[given["state"]](module, elasticsearch.client(given), settings))
    except (Failed, restic.BackupError) as error:
        module.fail_json(msg=f"copies of elasticsearch: {error}")


if __name__ == "__main__":
    main()
