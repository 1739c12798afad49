#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: upgrade
short_description: Upgrade the packages of one member of a service, under the guard
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Pending work is read from the host, so an interrupted upgrade resumes. A package is pending if apt has a newer
    version, and a unit is pending if it started before its package was unpacked.
  - The sequence is that of a restart by M(holdfast.platform.member). The module acquires the lock, checks that the
    cluster tolerates losing the member, and performs a switchover if needed. It then upgrades the packages while the
    service is still running, restarts the units, and waits until the member is back in sync.
extends_documentation_fragment:
  - holdfast.platform.guard
attributes:
  check_mode:
    support: full
    description:
      - Reports the pending work according to fresh package lists, and warns if the guard would currently refuse it.
      - Downloads no packages, and does not change the host's package lists.
  diff_mode:
    support: none
    description: Packages have no diff.
options:
  service:
    description: The service's name in the service catalog.
    type: str
    required: true
  packages:
    description: The service's packages, each mapped to the unit that runs it.
    type: dict
    required: true
  units:
    description: Units of the service, in start order.
    type: list
    elements: str
    required: true
  state:
    description:
      - V(fetched) updates the package lists, downloads the pending packages, and changes nothing else.
      - V(upgraded) installs the pending packages.
    type: str
    choices: [fetched, upgraded]
    default: upgraded
  stops:
    description:
      - Whether to stop the units before upgrading their packages. Needed for applications that load code lazily, such
        as Java applications.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for the member to be back in sync.
    type: int
    default: 300
"""

EXAMPLES = r"""
- name: Download the pending packages
  holdfast.platform.upgrade:
    service: postgresql
    packages: {postgresql-17: patroni.service, patroni: patroni.service, pgbouncer: pgbouncer.service}
    units: [patroni.service, pgbouncer.service]
    state: fetched
"""

RETURN = r"""
packages:
  description: Packages that are pending or were just upgraded, each with its old and new version.
  type: list
  elements: str
  returned: always
  sample: [patroni 4.0.6-1 -> 4.0.7-3]
units:
  description: Units that need a restart or were just restarted.
  type: list
  elements: str
  returned: always
leads:
  description: Whether the member is the leader of its cluster.
  type: bool
  returned: state is fetched
successor:
  description: The new leader if this member was the leader. Empty if there was no switchover.
  type: str
  returned: state is upgraded
seconds:
  description: Duration in seconds.
  type: float
  returned: always
"""

import time
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import (
    guard as cluster_guard,
)
from ansible_collections.holdfast.platform.plugins.module_utils._cluster import (
    guard_options,
    member,
    refusals,
)
from ansible_collections.holdfast.platform.plugins.module_utils._cluster import (
    upgrade as cluster_upgrade,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host import packages
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


def read(params: Mapping[str, Any], *, check: bool) -> cluster_upgrade.Pending:
    """Read the pending work from the host. check: the package lists were not updated beforehand. Raises Failed."""
    read_pending = cluster_upgrade.preview if check else cluster_upgrade.read
    pending = read_pending(params["packages"], params["units"])
    if not params["stops"]:
        return pending
    # A stopped unit may be left over from an upgrade that was interrupted before the restart.
    stopped = {unit.name for unit in member.read_units(sorted(set(params["packages"].values()))) if not unit.is_running}
    return replace(pending, units=[unit for unit in params["units"] if unit in {*pending.units, *stopped}])


def install_and_restart(params: Mapping[str, Any], due: cluster_upgrade.Pending) -> None:
    """Install the pending packages and restart their units. Raises Failed."""
    if due.packages:
        for unit in reversed(due.units if params["stops"] else ()):
            member.apply_step(member.Step("stop", unit), params["timeout"])
        cluster_upgrade.install(due.packages)
    for unit in due.units:
        member.apply_step(member.Step("restart", unit), params["timeout"])
    member.require_running(member.read_units(params["units"]))


def upgrade(params: Mapping[str, Any], due: cluster_upgrade.Pending) -> str:
    """Upgrade the member under the guard. Returns the new leader, if any."""
    if not params["guard"]:
        install_and_restart(params, due)
        return ""
    adapter, lock = guard_options.adapter(params["guard"]), guard_options.lock(params["guard"])
    request = cluster_guard.Stop(
        params["guard"]["name"], leader=bool(set(due.units) & adapter.units), timeout=params["timeout"]
    )
    return cluster_guard.stop(adapter, lock, request, lambda: install_and_restart(params, due))


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "service": {"type": "str", "required": True},
            "packages": {"type": "dict", "required": True},
            "units": {"type": "list", "elements": "str", "required": True},
            "state": {"type": "str", "choices": ["fetched", "upgraded"], "default": "upgraded"},
            "guard": guard_options.OPTION,
            "stops": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    params, start = module.params, time.monotonic()
    extra: dict[str, Any] = {}
    try:
        if params["state"] == "fetched":
            if not module.check_mode:
                packages.allow_services()  # a run that was killed during installation may have left starts blocked
                pending = cluster_upgrade.fetch(params["packages"], params["units"])
            else:
                pending = read(params, check=True)
            guard = params["guard"]
            extra["leads"] = bool(guard) and guard_options.adapter(guard).load().is_leader(guard["name"])
            changed = False
        else:
            pending = read(params, check=module.check_mode)
            changed = bool(pending.packages or pending.units)
            if changed and module.check_mode:
                guard_options.warn_if_refused(module, params["guard"])
            extra["successor"] = upgrade(params, pending) if changed and not module.check_mode else ""
    except cluster_guard.Refused as refusal:
        refusals.fail(module, params["service"], refusal)
    except Failed as error:
        module.fail_json(msg=f"{params['service']}: {error}")
    module.exit_json(
        changed=changed,
        packages=[f"{name} {change}" for name, change in pending.packages.items()],
        units=list(pending.units),
        seconds=round(time.monotonic() - start, 1),
        **extra,
    )


if __name__ == "__main__":
    main()
