# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run initdb, pg_upgrade and vacuumdb for a major upgrade (PostgreSQL manual, reference page of pg_upgrade).

pg_upgrade copies the data, so an interrupted or failed conversion is discarded and repeated.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from .._host.as_owner import as_owner, make_directory, remove
from .._host.run import Failed, run
from . import guc, recovery
from .installation import SOCKETS, Installation

UNIT = "holdfast-postgresql-upgrade.service"
OUTPUT = Path("/run/holdfast-postgresql-upgrade.log")
#: Configuration that only the data directory has. Patroni generates postgresql.conf and pg_hba.conf.
CARRIED_FILES = ("postgresql.base.conf", "postgresql.auto.conf", "pg_ident.conf", "patroni.dynamic.json")
#: From this version, initdb enables checksums by default and pg_upgrade keeps most planner statistics.
VERSION_18 = 18


def initdb_options(control: Mapping[str, str], version: int) -> list[str]:
    """Return the options for a cluster that is compatible with the old one's control file data.

    The locale and encoding are placeholders: pg_upgrade replaces them with those of the old cluster.
    """
    options = ["--username=postgres", "--auth-local=peer", "--auth-host=scram-sha-256", "--encoding=UTF8"]
    options += ["--locale=C.UTF-8", f"--wal-segsize={int(control['Bytes per WAL segment']) >> 20}"]
    if control["Data page checksum version"] != "0":
        options.append("--data-checksums")
    elif version >= VERSION_18:
        options.append("--no-data-checksums")
    return options


def conversion_settings(control: Mapping[str, str], parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings that restoring the schema needs. Others, such as timeouts, could only make it fail."""
    limits = {name: control[label] for name, label in recovery.MINIMUMS.items()}
    needed = ("shared_preload_libraries", "max_replication_slots", "max_active_replication_origins", "wal_level")
    return {**limits, **{name: parameters[name] for name in needed if name in parameters}}


def configuration(settings: Mapping[str, Any]) -> str:
    """Render a postgresql.conf with the same structure as Patroni's."""
    lines = ["include_if_exists 'postgresql.base.conf'"]
    for name, value in settings.items():
        if value is not None:
            escaped = guc.render(value).replace("\\", "\\\\").replace("'", "''")
            lines.append(f"{name} = '{escaped}'")
    return "\n".join(lines) + "\n"


def analyze_passes(version: int) -> list[list[str]]:
    """Return the options of each vacuumdb run. A staged run must not overwrite statistics that pg_upgrade kept."""
    if version >= VERSION_18:
        return [["--analyze-in-stages", "--missing-stats-only"], ["--analyze-only"]]
    return [["--analyze-in-stages"]]


def in_unit(properties: Sequence[str], argv: Sequence[str]) -> list[str]:
    """Wrap a command in a transient unit, so that a later run can find all of its processes."""
    options = [f"--property={one}" for one in properties]
    return ["systemd-run", "--quiet", "--collect", f"--unit={UNIT}", *options, "--", *argv]


def stop() -> None:
    """Stop a pg_upgrade that an interrupted run left behind, and the servers that it started."""
    run(["systemctl", "stop", UNIT], check=False)
    if run(["systemctl", "show", "-P", "ActiveState", UNIT]).out.strip() not in ("inactive", "failed"):
        raise Failed(f"{UNIT} did not stop")


def initialize(old: Installation, new: Installation, parameters: Mapping[str, Any]) -> None:
    """Create an empty cluster in the scratch directory. Raises Failed if the new version rejects a parameter."""
    stop()
    remove(new.work)
    make_directory(new.work, "postgres")
    control = old.controldata()
    run([f"{new.bin}/initdb", *initdb_options(control, new.version), str(new.staging)], user="postgres")
    file = new.staging / "postgresql.conf"
    with as_owner(new.staging):
        file.rename(new.staging / "postgresql.base.conf")
        for name in CARRIED_FILES:
            if (old.data / name).exists():
                shutil.copy(old.data / name, new.staging / name)
        file.touch(mode=0o600)
        file.write_text(configuration(parameters), encoding="utf-8")
    parsed = run([f"{new.bin}/postgres", "-D", str(new.staging), "-C", "port"], user="postgres", check=False)
    if parsed.status:
        raise Failed(
            f"PostgreSQL {new.version} rejects the configuration; correct postgresql_parameters, or the file of the "
            f"same name in {old.data}: {parsed.err.strip()}"
        )
    with as_owner(new.staging):
        file.write_text(configuration(conversion_settings(control, parameters)), encoding="utf-8")


def check(old: Installation, new: Installation, port: int, timeout: int) -> None:
    """Run pg_upgrade --check against the running server. Raises Failed with its findings."""
    _run(old, new, ["--check", f"--old-port={port}"], timeout)


def convert(old: Installation, new: Installation, timeout: int) -> None:
    """Copy the stopped cluster into the initialized one. Raises Failed."""
    if old.controldata()["Database cluster state"] != "shut down":
        # pg_upgrade needs a clean shutdown. Single-user mode performs crash recovery without accepting clients.
        run([f"{old.bin}/postgres", "--single", "-D", str(old.data), "template1"], user="postgres", timeout=timeout)
    _run(old, new, [f"--jobs={_jobs()}"], timeout)


def analyze(new: Installation, port: int, timeout: int) -> None:
    """Collect planner statistics in every database. Raises Failed."""
    argv = [f"{new.bin}/vacuumdb", f"--host={SOCKETS}", f"--port={port}", "--all", f"--jobs={_jobs()}"]
    settings = "-c synchronous_commit=local -c statement_timeout=0 -c lock_timeout=0 -c vacuum_cost_delay=0"
    for options in analyze_passes(new.version):
        run([*argv, *options], user="postgres", env={"PGOPTIONS": settings}, timeout=timeout)


def _jobs() -> int:
    return min(os.cpu_count() or 1, 8)


def _run(old: Installation, new: Installation, options: list[str], timeout: int) -> None:
    """Run pg_upgrade. Raises Failed with its findings."""
    properties = ("Type=oneshot", "User=postgres", f"WorkingDirectory={new.work}", "Environment=LC_ALL=C.UTF-8",
                  f"StandardOutput=truncate:{OUTPUT}", "UMask=0077")  # fmt: skip
    argv = [
        *(f"{new.bin}/pg_upgrade", f"--old-bindir={old.bin}", f"--new-bindir={new.bin}"),
        *(f"--old-datadir={old.data}", f"--new-datadir={new.staging}", "--new-options=-c archive_mode=off", *options),
    ]
    OUTPUT.unlink(missing_ok=True)
    result = run(in_unit(properties, argv), check=False, timeout=timeout)
    if not result.status:
        return
    output = OUTPUT.read_text(encoding="utf-8", errors="replace") if OUTPUT.exists() else result.err
    lines = [line for line in output.splitlines() if line.strip("- ") and not line.endswith(" ok")][-20:]
    with as_owner(new.staging):
        # The reports list the offending objects. The logs next to them can contain password hashes.
        for report in sorted(new.staging.glob("pg_upgrade_output.d/*/*.txt")):
            lines += report.read_text(encoding="utf-8", errors="replace").splitlines()[:20]
    raise Failed("\n".join(["pg_upgrade failed:", *lines]))
