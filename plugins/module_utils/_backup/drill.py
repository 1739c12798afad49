# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The restore drill of a service with restic backups: download the latest backup and test it in a sandbox.

A service provides a `check` that starts its server on the backup and compares the data with the manifest.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .._cluster.host_lock import restore_lock
from .._cluster.preflight import check_free_space, require
from .._host.run import Failed
from . import restic
from .sandbox import Sandbox, sandbox

#: Module options, documented in the `drill` doc fragment.
ARGUMENTS: dict[str, dict[str, Any]] = {"timeout": {"type": "int", "default": 900}}
#: Bytes for a server's own files, and to spare for the live services on the same disk.
DISK_RESERVE = 2**30


@dataclass
class Trial:
    """What a check works with.

    backup: the directory with the verified files. statistics: what the manifest recorded about the data.
    timeout: seconds for a server to start or load the data.
    """

    sandbox: Sandbox
    backup: Path
    statistics: Mapping[str, Any]
    timeout: float
    verify_seconds: float = field(default=0, init=False)

    @contextmanager
    def verifying(self) -> Iterator[None]:
        """Count the time in this block as verification. All other time of a check counts as recovery."""
        started = time.monotonic()
        yield
        self.verify_seconds += time.monotonic() - started


#: Runs in the sandbox's network. Returns counts of what it verified, or raises Failed.
Check = Callable[[Trial], Mapping[str, int]]


def disk_needed(manifest: Mapping[str, Any], disk_factor: int) -> int:
    """Return the bytes needed for the download and for `disk_factor` times the uncompressed data."""
    download = sum(int(file["bytes"]) for file in manifest["files"].values())
    return download + disk_factor * max(download, int(manifest["figures"].get("bytes", 0))) + DISK_RESERVE


def drill(service: str, check: Check, *, disk_factor: int, timeout: float) -> tuple[dict[str, Any], list[str]]:
    """Test a service's latest backup, and return the metrics and warnings. Raises Failed and BackupError."""
    path = Path("/etc/holdfast/backup", service, "settings.json")
    if not path.exists():
        raise Failed(f"{service} has no backups on this host: add a backup repository, and deploy")
    settings = restic.load(str(path))
    with restore_lock(service):
        backup, warnings = restic.select(restic.list_all_backups(settings))
        age = time.time() - backup.time
        settings.home.mkdir(mode=0o700, parents=True, exist_ok=True)
        with sandbox(f"holdfast-drill-{service}", settings.home / "drill") as box:
            needed = disk_needed(restic.read_manifest(settings, backup), disk_factor)
            require(f"drill of {service}", lambda: check_free_space(box.directory, needed))
            started = time.monotonic()
            manifest = restic.fetch(settings, backup, box.directory / "backup")
            fetched = time.monotonic()
            trial = Trial(box, box.directory / "backup", manifest["figures"], timeout)
            try:
                with box.network():
                    counts = check(trial)
            except (Failed, ValueError) as error:  # ValueError: a file is not valid JSON
                raise Failed(f"backup {backup} failed the drill: {error}") from error
            checked = time.monotonic()
    seconds = {
        "rpo_seconds": age,
        "fetch_seconds": fetched - started,
        "recover_seconds": checked - fetched - trial.verify_seconds,
        "verify_seconds": trial.verify_seconds,
    }
    return metrics(backup, counts, seconds), warnings


def metrics(backup: restic.StoredBackup, counts: Mapping[str, int], seconds: Mapping[str, float]) -> dict[str, Any]:
    """Return a drill's result: `statistics` for the audit log, and a one-line `summary`."""
    name = backup.id[:8] if len(backup.id) == 64 else backup.id
    rounded = {key: round(value, 1) for key, value in seconds.items()}
    verified = ", ".join(f"{key}: {count}" for key, count in counts.items())
    steps = [f"{key.removesuffix('_seconds')} {value} s" for key, value in rounded.items() if key != "rpo_seconds"]
    source = f"backup {name} in {backup.repository}, {rounded['rpo_seconds']} s old"
    return {
        "statistics": {"copy": name, "repository": backup.repository, **counts, **rounded},
        "summary": " | ".join([source, verified, *steps]),
    }


def execute(module: Any, service: str, check: Check, *, disk_factor: int) -> None:
    """Run a drill for an AnsibleModule with ARGUMENTS, and exit. disk_factor: see `disk_needed`."""
    try:
        result, warnings = drill(service, check, disk_factor=disk_factor, timeout=module.params["timeout"])
    except (Failed, OSError, restic.BackupError) as error:
        module.fail_json(msg=str(error))
    for warning in warnings:
        module.warn(f"drill of {service}: {warning}")
    module.exit_json(changed=False, **result)
