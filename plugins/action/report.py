# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the disaster recovery report from the results of `status`, `backup_list`, `rotation` and `evidence`."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail

from ..module_utils._host import durable
from ..plugin_utils._report import findings, page, targets
from ..plugin_utils._runs import ansible_internals, evidence, evidence_file
from ..plugin_utils._services import backup_list
from ..plugin_utils._status.action import MembersAction


class ActionModule(MembersAction):
    """Action `holdfast.platform.report`."""

    ARGUMENTS = {  # noqa: RUF012
        "path": {"type": "path", "required": True},
        "targets": {"type": "raw", "default": {}},
        "status": {"type": "dict", "required": True},
        "secrets": {"type": "dict", "required": True},
        "survey": {"type": "dict", "required": True},
    }

    def perform(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Render the page and write it."""
        values, path = page.content(self._sources(params)), Path(params["path"])
        try:
            if not self._task.check_mode:
                durable.write(path, page.render(values))
        except OSError as error:
            raise AnsibleActionFail(f"report_file: cannot write {path}: {error.strerror}") from error
        lines = [f"{title}: {finding.text}" for title, finding in values["summary"].items()]
        written = f"Check mode: {path} was not written" if self._task.check_mode else str(path)
        return {"changed": False, "round_trips": 0, "lines": [*lines, written]}

    def _sources(self, params: Mapping[str, Any]) -> page.Sources:
        def by_host(key: str) -> dict[str, Any]:
            return {host: entry[key] for host, entry in params["survey"].items()}

        services = [service for service in self.placed() if "backup" in service.operations]
        declared = {one.name: one.backup.rpo if one.backup else one.rpo for one in services}
        rpos = {name: rpo.total_seconds() if rpo else None for name, rpo in declared.items()}
        issued = [pair for own in by_host("issued").values() for pair in own.items()]
        records, verdict = self._audit_log(by_host("chains"))
        return page.Sources(
            status=params["status"],
            repositories=backup_list.merge(by_host("repositories")),
            secrets=params["secrets"].get("rotations", []),
            secrets_error=params["secrets"].get("msg", ""),
            records=records,
            audit_log=verdict,
            targets=targets.resolve(params["targets"], rpos, self._defining_file(targets.VARIABLE)),
            intervals={one.name: one.backup.every.total_seconds() for one in services if one.backup},
            issued=dict(sorted(issued, key=lambda pair: -pair[1])),
            agents=[service.name for service in self.placed() if service.everywhere],
        )

    def _defining_file(self, variable: str) -> str:
        """Return where a variable of the whole site is set, for an error message."""
        if variable in ansible_internals.extra_variables(self._loader):
            return "--extra-vars"
        directory = self.variables.get("site_directory") or self.variables.get("inventory_dir")
        files = self._loader.find_vars_files(f"{directory}/group_vars", "all") if directory else []
        defining = [file for file in files if variable in (ansible_internals.file_variables(self._loader, file) or ())]
        return str(defining[-1]) if defining else "the inventory"

    def _audit_log(self, chains: Mapping[str, Mapping[str, Any]]) -> tuple[list[dict[str, Any]], findings.Finding]:
        try:
            lines = evidence.read(evidence_file.path(self.variables, self._templar))[0]
        except evidence.EvidenceError as error:
            return [], findings.Finding(findings.UNKNOWN, "cannot be read", str(error))
        records = evidence.valid_records(lines)
        chain = evidence.chain_name(records)
        witnessed = {host: own[chain] for host, own in chains.items() if chain in own}
        faults = [str(fault) for fault in evidence.check(lines, witnessed)]
        return records, findings.audit_log(len(records), faults, len(witnessed))
