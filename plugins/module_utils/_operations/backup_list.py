# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module `backup_list`: locate or list the backups that this host can read."""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import asdict
from functools import partial
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._backup import repository, restic
from .._cluster.hooks import Services
from .._host.run import Failed

ARGUMENTS: dict[str, Any] = {
    "operation": {"type": "str", "choices": ["locate", "collect", "report"], "required": True},
    "services": {"type": "list", "elements": "str", "default": []},
}


def read(service: str, services: Services) -> list[dict[str, Any]]:
    """Return the repositories of one service, or one unnamed entry with the error if they cannot be listed."""
    lister = services.find(service).listings.get(service, repository.list_restic_repositories)
    try:
        return [asdict(entry) for entry in lister(service)]
    except (Failed, restic.BackupError) as error:
        return [asdict(repository.Repository("", error=str(error)))]


def execute(module: AnsibleModule, params: Mapping[str, Any], services: Services) -> None:
    """Run the operation and end the module."""
    handler = repository.restic_cluster if params["operation"] == "locate" else partial(read, services=services)
    os.nice(19)  # yield the CPU to the services on this host
    module.exit_json(changed=False, host={service: handler(service) for service in params["services"]})
