# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The public interface for a service that brings its own guard, status, login check, backup listing or objects.

The service has one module, which calls `main` with its hooks, and may have others that call `reconcile`.
docs/own-services.md has examples.
"""

from __future__ import annotations

from ansible.module_utils.basic import AnsibleModule

from ._backup.repository import Backup, Repository
from ._builtin import SERVICES
from ._cluster.guard import Adapter, State, TransientReason
from ._cluster.hooks import Hooks, Options, Services
from ._cluster.rest import Client, FailedError, UnreachableError
from ._host.login import Login, Refused
from ._host.run import Failed
from ._operations import backup_list, credentials, member, rollout, status, upgrade
from ._reconcile.objects import reconcile
from ._reconcile.plan import Change, Claim
from ._reconcile.run import Kind
from ._status.report import Report

__all__ = [
    "Adapter",
    "Backup",
    "Change",
    "Claim",
    "Client",
    "Failed",
    "FailedError",
    "Hooks",
    "Kind",
    "Login",
    "Options",
    "Refused",
    "Report",
    "Repository",
    "State",
    "TransientReason",
    "UnreachableError",
    "main",
    "reconcile",
]

_OPERATIONS = {
    "backup_list": backup_list,
    "credentials": credentials,
    "member": member,
    "rollout": rollout,
    "status": status,
    "upgrade": upgrade,
}


def main(hooks: Hooks) -> None:
    """Run a shared module with these hooks besides the built-in ones. Its action passes its options under its name."""
    module = AnsibleModule(
        argument_spec={name: {"type": "dict", "options": one.ARGUMENTS} for name, one in _OPERATIONS.items()},
        required_one_of=[list(_OPERATIONS)],
        mutually_exclusive=[list(_OPERATIONS)],
        supports_check_mode=True,
    )
    name = next(name for name in _OPERATIONS if module.params[name] is not None)
    if name == "rollout" and module.check_mode:
        module.exit_json(skipped=True, msg="rollout does not support check mode")
    own = {key for functions in vars(hooks).values() for key in functions}
    services = Services(lambda key: hooks if key in own else SERVICES.find(key), SERVICES.lock)
    _OPERATIONS[name].execute(module, module.params[name], services)
