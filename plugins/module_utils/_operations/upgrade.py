# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module `upgrade`: upgrade a member's packages, under the guard."""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._cluster import guard, guard_spec, member, refusals, upgrade
from .._cluster.hooks import Services
from .._host import packages
from .._host.run import Failed
from .member import predict

ARGUMENTS: dict[str, Any] = {
    "service": {"type": "str", "required": True},
    "packages": {"type": "dict", "required": True},
    "units": {"type": "list", "elements": "str", "required": True},
    "state": {"type": "str", "choices": ["fetched", "upgraded"], "default": "upgraded"},
    "guard": guard_spec.OPTION,
    "stops": {"type": "bool", "default": False},
    "timeout": {"type": "int", "default": 300},
}


def read(params: Mapping[str, Any], services: Services, *, check: bool) -> upgrade.Pending:
    """Read the pending work from the host. check: the package lists were not updated beforehand. Raises Failed."""
    read_pending = upgrade.preview if check else upgrade.read
    pending = read_pending(params["packages"], params["units"], services)
    if not params["stops"]:
        return pending
    # A stopped unit may be left over from an upgrade that was interrupted before the restart.
    stopped = {unit.name for unit in member.read_units(sorted(set(params["packages"].values()))) if not unit.is_running}
    return replace(pending, units=[unit for unit in params["units"] if unit in {*pending.units, *stopped}])


def install_and_restart(params: Mapping[str, Any], due: upgrade.Pending) -> None:
    """Install the pending packages and restart their units. Raises Failed."""
    if due.packages:
        for unit in reversed(due.units if params["stops"] else ()):
            member.apply_step(member.Step("stop", unit), params["timeout"])
        upgrade.install(due.packages)
    for unit in due.units:
        member.apply_step(member.Step("restart", unit), params["timeout"])
    member.require_running(member.read_units(params["units"]))


def upgrade_guarded(params: Mapping[str, Any], due: upgrade.Pending, services: Services) -> str:
    """Upgrade the member under the guard. Returns the new leader, if any."""
    if not params["guard"]:
        install_and_restart(params, due)
        return ""
    adapter, lock = services.adapter(params["guard"]), services.lock(params["guard"])
    request = guard.Stop(
        params["guard"]["name"], leader=bool(set(due.units) & adapter.units), timeout=params["timeout"]
    )
    return guard.stop(adapter, lock, request, lambda: install_and_restart(params, due))


def execute(module: AnsibleModule, params: Mapping[str, Any], services: Services) -> None:
    """Run the operation and end the module."""
    options, start = params["guard"], time.monotonic()
    extra: dict[str, Any] = {}
    try:
        if params["state"] == "fetched":
            if not module.check_mode:
                packages.allow_services()  # a run that was killed during installation may have left starts blocked
                pending = upgrade.fetch(params["packages"], params["units"], services)
            else:
                pending = read(params, services, check=True)
            extra["leads"] = bool(options) and services.adapter(options).load().is_leader(options["name"])
            changed = False
        else:
            pending = read(params, services, check=module.check_mode)
            changed = bool(pending.packages or pending.units)
            if changed and module.check_mode:
                predict(module, options, services)
            extra["successor"] = upgrade_guarded(params, pending, services) if changed and not module.check_mode else ""
    except guard.Refused as refusal:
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
