#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module holdfast.platform.postgresql_bootstrap_check."""

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_bootstrap_check
short_description: Refuse to bootstrap a PostgreSQL cluster if backups of a previous one exist
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Run it on members without data, before Patroni starts. If the cluster has no leader and the backup stores contain
    backups of a previous cluster, fails until they are restored or the data loss is confirmed by name. The backups
    stay in the stores either way.
  - Removes the abandoned cluster's keys from etcd, because Patroni would otherwise wait for its leader forever.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
options:
  stanza:
    description: The pgBackRest stanza, which is the cluster's name in the backup stores.
    type: str
    required: true
  prefix:
    description: Prefix of the cluster's Patroni keys in etcd, with a trailing slash.
    type: str
    required: true
  offsite:
    description: The number of the off-site repository, which must be readable. V(0) if there is none.
    type: int
    default: 0
    version_added: 1.0.0
  confirm_data_loss:
    description:
      - Names for which permanent data loss is confirmed. This module uses C(postgresql/) followed by the identifier
        from the error message.
    type: list
    elements: str
    default: []
attributes:
  check_mode:
    support: full
    description: Does nothing, because access to the backup stores may not be configured yet.
  diff_mode:
    support: none
    description: The module's changes have no diff.
"""

EXAMPLES = r"""
- name: Check for backups of a previous cluster
  holdfast.platform.postgresql_bootstrap_check:
    stanza: lab
    prefix: /holdfast/postgresql/lab/
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
    guard: "{{ __postgresql_guard }}"
"""

RETURN = r"""
given_up:
  description: Names of the confirmed losses.
  type: list
  elements: str
  returned: always
"""

import json
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import data_loss, guard_spec
from ..module_utils._host.run import Failed, run
from ..module_utils._postgresql import backup, restore_steps

AS_POSTGRES = ["runuser", "-u", "postgres", "--"]


def find_previous_clusters(params: Mapping[str, Any]) -> list[data_loss.Loss]:
    """Return the previous clusters that have backups in the stores. Raises Failed."""
    argv = ["pgbackrest", "--log-level-console=off", f"--stanza={params['stanza']}", "--output=json", "info"]
    output = run([*AS_POSTGRES, *argv], timeout=300).out
    try:
        return backup.abandoned_clusters(json.loads(output, strict=False), params["offsite"])
    except ValueError as error:
        raise Failed(f"pgbackrest info: output is not JSON (is the key wrong?): {output[:300]}") from error


def prepare_bootstrap(params: Mapping[str, Any]) -> list[str]:
    """Prepare the bootstrap and return the confirmed losses. Raises Failed if a loss is not confirmed."""
    # If the cluster has a leader, a new member joins as a replica.
    has_leader = any(one.get("role") == "leader" for one in restore_steps.cluster_members(params))
    losses = [] if has_leader else find_previous_clusters(params)
    reasons = data_loss.unconfirmed(losses, params["confirm_data_loss"])
    if reasons:
        raise Failed("; ".join(reasons))
    for loss in losses:
        run([*AS_POSTGRES, backup.SCRIPT, "give-up", loss.name.removeprefix("postgresql/")])
    if losses:
        restore_steps.delete_dcs_keys(params)
    return [loss.name for loss in losses]


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "stanza": {"type": "str", "required": True},
            "prefix": {"type": "str", "required": True},
            "offsite": {"type": "int", "default": 0},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
            "guard": guard_spec.OPTION,
        },
        supports_check_mode=True,
    )
    if module.check_mode:
        module.exit_json(changed=False, given_up=[])
    try:
        confirmed = prepare_bootstrap(module.params)
    except Failed as error:
        module.fail_json(msg=f"postgresql: {error}")
    module.exit_json(changed=bool(confirmed), given_up=confirmed)


if __name__ == "__main__":
    main()
