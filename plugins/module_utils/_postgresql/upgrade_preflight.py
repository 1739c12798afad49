# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks on each member before a major upgrade stops anything."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from .._cluster import preflight
from .._host import minimum_versions, packages
from .._host.as_owner import remove
from .._host.run import run
from . import driver, guard, installation, pg_upgrade, recovery, upgrade_rehearsal
from .installation import Installation
from .upgrade import Operation

#: The first Patroni release that supports a major version (Patroni's release notes), if the role accepts older ones.
PATRONI_MINIMUM = {18: "4.0.7"}
UPDATE_FIRST = "update it first: run `holdfast upgrade postgresql` with the old postgresql_version"


def check(params: Mapping[str, Any], operation: Operation, *, check_mode: bool) -> None:
    """Raise PreflightError with all problems. In check mode, skip the checks that need a scratch cluster."""
    old, new = Installation(operation.old), Installation(operation.new)
    title, port = f"upgrade to PostgreSQL {new.version}", params["port"]
    is_primary = params["guard"]["name"] == operation.primary
    preflight.require(
        title,
        lambda: _directory_problems(old, new),
        lambda: preflight.check_free_space(new.data, int(recovery.directory_bytes(str(old.data)) * 1.1) + 2**29),
        lambda: _patroni_problems(new),
        lambda: _upgrade_mode_problems(old),
        lambda: _content_problems(port) if is_primary else (),
        lambda: _missing_packages(params) if check_mode else (),
        lambda: () if packages.read_missing(params["packages"]) else _missing_extensions(params, new),
    )
    if not check_mode:
        preflight.require(title, lambda: _rehearse(params, old, new, is_primary=is_primary))
        with installation.session(port) as session:  # shortens the shutdown
            driver.query(session, "CHECKPOINT")
    if is_primary:
        state = guard.create_adapter(params["guard"]).load()
        preflight.require(title, lambda: cluster_problems(state, operation.primary, params["guard"]["members"]))


def cluster_problems(state: guard.State, primary: str, declared: Mapping[str, str]) -> list[str]:
    """Return the guard's objections, and those that only apply when the whole cluster stops."""
    problems = [f"{name} is in the cluster but not in the inventory" for name in state.members if name not in declared]
    if state.down(primary) or not state.is_leader(primary):
        problems.append(f"{primary} is no longer the leader")
    return problems + state.reasons(primary)


def _directory_problems(old: Installation, new: Installation) -> Iterator[str]:
    for directory in (new.data, old.kept):
        if os.path.lexists(directory):
            yield f"{directory} already exists: move or remove it"
    if os.path.ismount(old.data) or old.data.is_symlink():
        yield f"{old.data} is a mount point or a symbolic link: mount that disk at {installation.HOME}"
    if (old.data / "pg_wal").is_symlink():
        yield f"{old.data}/pg_wal is a symbolic link, which the new data directory would not keep: move the WAL back"


def _patroni_problems(new: Installation) -> Iterator[str]:
    oldest = max((release for major, release in PATRONI_MINIMUM.items() if major <= new.version), default="0")
    minimum = {"service": f"PostgreSQL {new.version}", "versions": {"patroni": oldest}}
    installed = packages.read_versions(["patroni"]).get("patroni", "")
    if problem := minimum_versions.too_old(minimum, {"patroni": (installed, "")}):
        yield f"{problem[0]}; {UPDATE_FIRST}"


def _upgrade_mode_problems(old: Installation) -> Iterator[str]:
    # pg_upgrade starts the old server with -b, but not when it checks a running one. Early releases of 17 reject
    # max_slot_wal_keep_size in that mode.
    parsed = run([f"{old.bin}/postgres", "-b", "-D", str(old.data), "-C", "port"], user="postgres", check=False)
    if parsed.status:
        yield f"PostgreSQL {old.version} would not start for pg_upgrade ({parsed.err.strip()}); {UPDATE_FIRST}"


def _content_problems(port: int) -> Iterator[str]:
    # Both versions would share a tablespace's directory, but a replica can only be cloned into an empty one.
    if names := installation.column(port, "SELECT spcname FROM pg_tablespace WHERE oid >= 16384"):
        yield f"the cluster has tablespaces ({', '.join(names)}): move their objects to pg_default, and drop them"
    # pg_upgrade rejects a slot with unconsumed changes, but can only detect them after the shutdown.
    if names := installation.column(port, "SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'logical'"):
        yield f"the cluster has logical replication slots ({', '.join(names)}): drain and drop them"


def _missing_packages(params: Mapping[str, Any]) -> list[str]:
    versions = {name.partition("=")[0]: "0" for name in packages.read_missing(params["packages"])}
    problems = minimum_versions.read([{"service": "the upgrade", "versions": versions}]) if versions else []
    return [f"{cause}: add its repository to base_repositories" for cause, _ in problems]


def _missing_extensions(params: Mapping[str, Any], new: Installation) -> Iterator[str]:
    used = installation.column_by_database(params["port"], "SELECT extname FROM pg_extension")
    missing = {name for names in used.values() for name in names if not (new.extensions / f"{name}.control").exists()}
    for entry in str(params["parameters"].get("shared_preload_libraries") or "").split(","):
        name = entry.strip(" \"'").removeprefix("$libdir/").removesuffix(".so")
        if name and not Path(new.bin.parent, "lib", f"{name}.so").exists():
            missing.add(name)
    if missing:
        yield (
            f"PostgreSQL {new.version} lacks extensions that the cluster uses ({', '.join(sorted(missing))}): "
            "add their packages to postgresql_packages"
        )


def _rehearse(params: Mapping[str, Any], old: Installation, new: Installation, *, is_primary: bool) -> list[str]:
    """Try the configuration, pgBackRest and pg_upgrade on a scratch cluster, which a failure leaves for its logs."""
    pg_upgrade.initialize(old, new, params["parameters"])
    if params["stores"]:
        paths = [f"--pg1-path={new.staging}", f"--repo1-path={new.work}/repository", f"--lock-path={new.work}"]
        argv = ["pgbackrest", "--no-config", "--log-level-file=off", "--stanza=check", *paths, "--no-online"]
        result = run([*argv, "stanza-create"], user="postgres", check=False)
        if result.status:
            output = " ".join((result.out + result.err).split())
            return [f"pgBackRest cannot back up PostgreSQL {new.version} ({output}); {UPDATE_FIRST}"]
    if is_primary:
        pg_upgrade.check(old, new, params["port"], params["timeout"])
        if problems := upgrade_rehearsal.problems(new, params["port"], params["timeout"]):
            return problems
    remove(new.work)
    return []
