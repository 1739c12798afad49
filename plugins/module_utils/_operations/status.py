# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module `status`: report on this host's members, backups and certificates."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._cluster.hooks import Services
from .._host.run import Failed
from .._rollout import journal
from .._status import host, members

ARGUMENTS: dict[str, Any] = {"members": members.OPTION, "timeout": {"type": "int", "default": 5}}


def execute(module: AnsibleModule, params: Mapping[str, Any], services: Services) -> None:
    """Run the operation and end the module."""
    try:
        reports = members.check(params["members"], params["timeout"], services)
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(
        changed=False,
        members={service: asdict(report) for service, report in reports.items()},
        backups=host.backups(),
        offsite_synced=host.offsite_synced(),
        certificates=host.certificates(params["members"]),
        reboot=host.reboot_reason(),
        journal=journal.read(),
    )
