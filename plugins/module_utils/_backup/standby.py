# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bring the active site's latest off-site backup of a service to its standby, and record which one was restored."""

from __future__ import annotations

import json
import shutil
import tempfile
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from .._host import durable
from . import restic
from .bucket import restic_repository
from .restic import OFFSITE, BackupError, Settings

STATE = Path(Settings.state)
RECORD = "standby.json"
NEVER: Mapping[str, Any] = {"id": "", "time": 0, "pending": False}


def read_record(service: str) -> dict[str, Any]:
    """Return the `id` and `time` of the last restored backup, and whether another restore is `pending`."""
    try:
        return dict(json.loads((STATE / service / RECORD).read_text(encoding="utf-8")))
    except (OSError, ValueError):
        return dict(NEVER)


def write_record(service: str, record: Mapping[str, Any]) -> None:
    """Save the record, and export its time for Prometheus."""
    metrics = STATE / "metrics" / f"standby-{service}.prom"
    name = "holdfast_standby_restored_timestamp_seconds"
    lines = [f"# HELP {name} When the active site took the restored backup.", f"# TYPE {name} gauge"]
    lines.append(f'{name}{{service="{service}"}} {record["time"]:.0f}')
    metrics.parent.mkdir(parents=True, exist_ok=True)
    (STATE / service).mkdir(mode=0o700, exist_ok=True)
    durable.write(STATE / service / RECORD, json.dumps(record) + "\n")
    durable.write(metrics, "\n".join(lines) + "\n", 0o644)


def import_latest(settings: Settings, bucket: Mapping[str, str], passphrase: str, *, check: bool) -> dict[str, Any]:
    """Add the other site's latest backup to one of this site's repositories, where an ordinary restore finds it.

    Returns its `id` and `time` at the other site, and its ID here as `imported`. That is empty if the backup was
    already restored, and in check mode. Raises BackupError.
    """
    record = read_record(settings.service)
    with tempfile.TemporaryDirectory(dir="/run") as private:
        Path(private, "passphrase").write_text(passphrase, encoding="utf-8")
        Path(private, "ca.crt").write_text(bucket["ca"], encoding="utf-8")
        url, s3 = restic_repository(bucket, f"/{bucket['prefix']}/{settings.service}", f"{private}/ca.crt")
        # An empty cluster name selects the backups of any.
        source = replace(
            settings, cluster="", repositories={OFFSITE: url}, password_file=f"{private}/passphrase", s3=s3
        )
        latest, _ = restic.select(restic.list_all_backups(source))
        result = {"id": latest.id, "time": latest.time, "imported": ""}
        if check or (latest.id == record["id"] and not record["pending"]):
            return result
        with restic.backup_lock(settings):
            directory = settings.home / "copy"
            shutil.rmtree(directory, ignore_errors=True)
            try:
                restic.fetch(source, latest, directory)
                result["imported"] = _upload(settings)
            finally:
                shutil.rmtree(directory, ignore_errors=True)  # it is not encrypted
    write_record(settings.service, {**record, "pending": True})
    return result


def _upload(settings: Settings) -> str:
    errors = []
    for repository in sorted(settings.repositories, key=lambda name: name == OFFSITE):
        try:
            return restic.upload_backup(settings, repository)
        except BackupError as error:
            errors.append(f"repository {repository}: {error}")
    raise BackupError("; ".join(errors))
