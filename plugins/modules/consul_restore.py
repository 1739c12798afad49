#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: consul_restore
short_description: Bring a Consul cluster to the state of a copy
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Steps of the verb C(restore) of the role C(consul), each of which can be run again.
  - The cluster runs all the time. What it held before is kept in a file on the host that does it.
extends_documentation_fragment:
  - holdfast.platform.consul
attributes:
  check_mode:
    support: full
    description: The copy is read and checked. Nothing else is done.
  diff_mode:
    support: none
    description: A copy has no diff.
options:
  state:
    description:
      - V(prepared) fetches the copy and checks it.
      - V(restored) restores it and ends all sessions. Today's tokens, roles and policies stay as they are.
    type: str
    choices: [prepared, restored]
    required: true
  settings:
    description: File with the settings of the service's copies.
    type: path
    required: true
  copy:
    description: The copy, as M(holdfast.platform.restic) has chosen it.
    type: dict
    required: true
  named:
    description:
      - Whether somebody chose the backup by ID or time. If not, V(prepared) fails when the repositories hold backups of
        more than one cluster.
    type: bool
    default: true
  token:
    description: A word for this restore, for the name of the file with what was there before.
    type: str
    required: true
  timeout:
    description: Seconds until somebody has to lead.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Fetch and check the copy
  holdfast.platform.consul_restore:
    state: prepared
    settings: /etc/holdfast/backup/consul/settings.json
    copy: "{{ chosen.chosen }}"
    token: 20261121T100000
    members: {data-a1: "https://10.77.1.11:8501"}
    ca: /etc/holdfast/ca.crt
    tokens: ["{{ lookup('holdfast.platform.secret', 'consul/management') }}"]
  run_once: true
"""

RETURN = r"""
figures:
  description: What the manifest says of the copy, such as C(index) and C(keys).
  type: dict
  returned: with O(state=prepared)
aside:
  description: Where the state of before is kept.
  type: str
  returned: with O(state=restored)
counts:
  description:
    - The C(keys) and C(services) that the cluster has after the restore, C(tokens_kept) from before it, and
      C(tokens_returned), undeclared ones which only the backup had.
  type: dict
  returned: with O(state=restored)
sessions:
  description: How many sessions were ended.
  type: int
  returned: with O(state=restored)
"""

import shutil
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.alone import restoring
from ansible_collections.holdfast.platform.plugins.module_utils._consul import credentials, founding, lineage
from ansible_collections.holdfast.platform.plugins.module_utils._consul import restore as rules
from ansible_collections.holdfast.platform.plugins.module_utils._consul.client import ACCESS
from ansible_collections.holdfast.platform.plugins.module_utils._consul.cluster import Access
from ansible_collections.holdfast.platform.plugins.module_utils._consul.snapshot import ACCESS as LOGIN
from ansible_collections.holdfast.platform.plugins.module_utils._consul.snapshot import SNAPSHOT
from ansible_collections.holdfast.platform.plugins.module_utils._copies import restic
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run

COUNTS = ("keys", "services", "tokens_kept", "tokens_returned")


def refuse_ambiguity(settings: restic.Settings) -> None:
    """Raise Failed if the repositories that answer hold backups of more than one cluster."""
    listed = [found for found in restic.all_copies(settings).values() if not isinstance(found, str)]
    backups = [backup for found in listed for backup in found]

    def describe(backup: restic.Copy) -> dict[str, Any]:
        return dict(restic.described(settings, backup)["figures"])

    if reason := lineage.ambiguity(backups, describe):
        raise Failed(f"Nothing was restored: {reason}")


def restored(module: AnsibleModule, place: Path, aside: Path) -> dict[str, Any]:
    """Restore the fetched backup, and return what came back."""
    given = module.params
    access, today = Access(given["ca"], given["tokens"]), given["tokens"][0]
    founding.wait(given["members"], access, given["timeout"])
    with access.client(list(given["members"].values()), timeout=600) as client:
        # A restore that was cut off has left the tokens of the copy's time.
        then = rules.access(place / LOGIN)
        founding.enter(client, [*given["tokens"], then])
        if not aside.exists():
            rules.keep(client, aside)
        rules.admit(client, today, then, given["timeout"])
        acls = credentials.save(client, place / "credentials.json")
        rules.restore(client, place / SNAPSHOT, today, then, given["timeout"])
        lost, returned = credentials.reapply(client, acls)
        counts = {**rules.count(client), "tokens_kept": len(acls["token"]), "tokens_returned": len(returned)}
        sessions = rules.end_sessions(client)
        rules.renew(client)
    counts["tokens_kept"] -= sum(1 for one in lost if one.startswith("token "))
    if lost:
        module.warn(f"Consul did not accept these again after the restore; recreate them: {', '.join(lost)}")
    if returned:
        module.warn(f"The backup brought back these tokens; delete any that were revoked: {', '.join(returned)}")
    shutil.rmtree(place)  # it holds tokens
    return {"counts": counts, "sessions": sessions}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **ACCESS,
            "state": {"type": "str", "choices": ["prepared", "restored"], "required": True},
            "settings": {"type": "path", "required": True},
            "copy": {"type": "dict", "required": True},
            "named": {"type": "bool", "default": True},
            "token": {"type": "str", "required": True, "no_log": False},
            "timeout": {"type": "int", "default": 120},
        },
        supports_check_mode=True,
    )
    given = module.params
    try:
        settings, copy = restic.load(given["settings"]), restic.Copy.of(given["copy"])
        place = settings.home / "restore" / copy.id
        aside = settings.home / f"before-{given['token']}.snap"
        with restoring("consul"):
            if given["state"] == "prepared":
                if not given["named"]:
                    refuse_ambiguity(settings)
                manifest = restic.fetch(settings, copy, place)
                run(["/usr/local/bin/consul", "snapshot", "inspect", str(place / SNAPSHOT)])
                module.exit_json(changed=False, figures=manifest["figures"])
            if module.check_mode:
                module.exit_json(changed=True, aside=str(aside), counts=dict.fromkeys(COUNTS, 0), sessions=0)
            module.exit_json(changed=True, aside=str(aside), **restored(module, place, aside))
    except (Failed, restic.BackupError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
