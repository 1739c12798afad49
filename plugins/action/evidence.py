# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Record operations in the site's audit log, store its chain head on the hosts, and verify it."""

from __future__ import annotations

import getpass
import os
import socket
import subprocess
import uuid
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.utils.display import Display

from ..modules.evidence import ARGUMENTS
from ..plugin_utils._runs import evidence, evidence_file
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._site.problems import plain

COLLECTION = Path(__file__).resolve().parents[2]

display = Display()


class ActionModule(SecretsAction):
    """Action `holdfast.platform.evidence`."""

    _requires_connection = False  # the states that run on a host open the connection themselves
    argument_spec = ARGUMENTS
    required_if = (("state", "recorded", ("operation", "outcome")),)

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Run the operation that `state` selects."""
        params = plain(arguments)
        try:
            path = evidence_file.path(self.variables, self._templar)
            if params["state"] == "recorded":
                return self._record(path, params)
            if params["state"] == "verified":
                return self._verify(path, params)
            lines, _ = evidence.read(path)
            records = evidence.valid_records(lines)
            module: dict[str, Any] = {"state": params["state"]}
            if params["state"] == "witnessed":
                if not records:
                    return {"changed": False}  # check mode did not start a chain
                head = records[-1]
                module |= {"chain": evidence.chain_name(records), "sequence": head["sequence"], "hash": head["hash"]}
            return dict(self._execute_module("holdfast.platform.evidence", module, task_vars=self.variables))
        except evidence.EvidenceError as error:
            raise AnsibleActionFail(f"evidence: {error}") from None

    def _record(self, path: Path, params: Mapping[str, Any]) -> dict[str, Any]:
        now = datetime.now(UTC)
        operation = params["id"] or uuid.uuid4().hex[:12]
        content: dict[str, Any] = {
            "time": now.isoformat(timespec="milliseconds"),
            "id": operation,
            "operation": params["operation"],
            "service": params["service"],
            "outcome": params["outcome"],
            "who": f"{getpass.getuser()}@{socket.gethostname()}",
            "job": evidence.ci_job_url(os.environ),
            "commits": _commits(self.variables.get("site_directory", self.variables.get("inventory_dir"))),
            "hosts": sorted(params["hosts"]),
            "figures": {},
            "unreachable": sorted(params["unreachable"]),
            "reason": "",
        }
        if params["reasons"] or params["metrics"]:
            secrets = self._secrets()
            reason = evidence.reason(evidence.redact(params["reasons"], secrets))
            # Redact before truncating: a truncated secret would not be recognized.
            metrics = evidence.normalize_metrics(evidence.redact(params["metrics"], secrets))
            content |= {"figures": metrics, "reason": reason}
        if self._task.check_mode:
            return {"changed": False, "id": operation, "sequence": 0, "file": str(path)}

        def build_record(records: Sequence[evidence.Record]) -> evidence.Record:
            seconds = evidence.seconds_since(records, operation, now) if params["outcome"] != "started" else None
            full = content | ({} if seconds is None else {"seconds": seconds})
            return {key: value for key, value in full.items() if value not in ("", [], {})}

        record, repaired = evidence.append(path, build_record)
        if repaired:
            display.warning(f"{path}: {repaired}")
        # A record is not a change to the site. The operation reports its own changes.
        return {"changed": False, "id": operation, "sequence": record["sequence"], "file": str(path)}

    def _secrets(self) -> list[str]:
        """Return all values that must be redacted from the audit log."""
        try:
            return [value for secret in self.all_secrets().values() for value in secret.versions()]
        except self.errors as error:
            raise evidence.EvidenceError(f"cannot check the record for secrets: {error}") from error

    def _verify(self, path: Path, params: Mapping[str, Any]) -> dict[str, Any]:
        lines, partial_line = evidence.read(path)
        records = evidence.valid_records(lines)
        chain = evidence.chain_name(records)
        for line in evidence.table(records, params["last"]) if records else [f"{path}: no operations recorded yet"]:
            display.display(line)
        faults = evidence.check(
            lines, {host: chains[chain] for host, chains in params["witnessed"].items() if chain in chains}
        )
        other_chains = sorted({name for chains in params["witnessed"].values() for name in chains} - {chain})
        if other_chains:
            display.warning(
                f"hosts have witnessed an audit log other than {path}: chains {', '.join(other_chains)}. "
                "Another controller has that log, or this file was moved or deleted"
            )
        if partial_line:
            display.warning(
                f"{path}: the last line is incomplete because its writer died. The next write moves it out of the log"
            )
        if faults:
            raise AnsibleActionFail(f"{path} failed the integrity check:\n" + "\n".join(map(str, faults)))
        return {"changed": False, "file": str(path), "records": len(records)}


def _commits(inventory: str | None) -> dict[str, str]:
    """Return the Git commits of the collection and the inventory, if any. `-dirty` marks uncommitted changes."""
    directories = {"collection": COLLECTION} if (COLLECTION / ".git").exists() else {}
    directories |= {"inventory": Path(inventory)} if inventory else {}
    commits = {name: _commit(directory) for name, directory in directories.items()}
    return {name: commit for name, commit in commits.items() if commit}


def _commit(directory: Path) -> str:
    command = ["git", "-c", "safe.directory=*", "-C", str(directory), "describe", "--always", "--dirty", "--abbrev=40"]
    try:
        process = subprocess.run(  # noqa: S603 - an argv list, no shell
            [*command, "--exclude=*"], capture_output=True, text=True, timeout=20, check=False
        )
    except (OSError, subprocess.TimeoutExpired):
        return ""
    return process.stdout.strip()
