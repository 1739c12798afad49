# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module `credentials`: write or test the credential files of this host's applications."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._certificate import credentials
from .._cluster.hooks import Services
from .._host.run import Failed

ARGUMENTS: dict[str, Any] = {
    "state": {"type": "str", "choices": ["present", "accepted", "refused"], "default": "present"},
    "credentials": {
        "type": "list",
        "elements": "dict",
        "required": True,
        "options": credentials.OPTIONS,
    },
}


def execute(module: AnsibleModule, params: Mapping[str, Any], services: Services) -> None:
    """Run the operation and end the module."""
    state = params["state"]
    try:
        entries = credentials.parse(params["credentials"], services)
        if state == "present":
            changed, written = credentials.ensure_present(entries, check=module.check_mode)
            module.exit_json(changed=changed, paths=[str(credential.path) for credential in written])
        check_login = credentials.check_accepted if state == "accepted" else credentials.check_rejected
        problems = [f"{entry.secret}: {reason}" for entry in entries for reason in [check_login(entry)] if reason]
        if state == "accepted":
            problems += [
                f"{unit}: does not exist on this host, so it cannot be notified of a new password"
                for unit in credentials.missing_units(entries)
            ]
    except Failed as failure:
        module.fail_json(msg=str(failure))
    if problems:
        module.fail_json(msg="; ".join(problems))
    module.exit_json(changed=False)
