# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a major upgrade and its rollback on one member. Each step can be rerun after an interruption."""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from .._cluster import member, unfinished
from .._etcd.auth import range_end
from .._etcd.client import decode_field, encode_field
from .._etcd.lock import lock_client
from .._host import durable
from .._host.as_owner import as_owner, remove
from .._host.journal import last_log_lines
from .._host.run import Failed, run
from .._host.wait import until
from . import backup, driver, installation, pg_upgrade, recovery, restore_steps
from . import upgrade as rules
from .installation import Installation
from .pgbackrest_choice import parse_lsn
from .restore_steps import PATRONI

SERVICE = "postgresql"
RECORD = Path("/var/lib/holdfast/postgresql-upgrade.json")
BACKUP_UNITS = "holdfast-postgresql-backup@*.service"
SPOOL = Path("/var/spool/pgbackrest/archive")
#: Seconds to wait for a server to start or for a leader election.
START_SECONDS = 300

Params = Mapping[str, Any]


def read_record() -> rules.Operation | None:
    """Return this member's record, or None. Raises Failed if it is invalid."""
    try:
        return rules.Operation(**json.loads(RECORD.read_text(encoding="utf-8")))
    except FileNotFoundError:
        return None
    except (TypeError, ValueError) as error:
        raise Failed(f"{RECORD}: {error}") from error


def save(operation: rules.Operation) -> rules.Operation:
    """Write the record so that it survives a power loss, and return it."""
    durable.write(RECORD, json.dumps(asdict(operation)), 0o600)
    _sync(RECORD.parent)
    return operation


def _sync(directory: Path) -> None:
    descriptor = os.open(directory, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def inspect(params: Params) -> rules.Member:
    """Return this member's local state."""
    (patroni,), operation = member.read_units([PATRONI]), read_record()
    state = rules.Member(
        name=params["guard"]["name"],
        data=installation.clusters(installation.DATA),
        kept=installation.clusters(installation.KEPT),
        operation=operation,
        marked=unfinished.is_marked(SERVICE),
        restoring=restore_steps.RECORD.exists(),
        stopped=patroni.load == "masked" and not patroni.is_active,
    )
    if not (operation and operation.phase == "stopping" and str(operation.old) in state.data):
        return state
    control = Installation(operation.old).controldata()
    position = int(control["Latest checkpoint's TimeLineID"]), parse_lsn(control["Latest checkpoint location"])
    return replace(state, state=control["Database cluster state"], position=position)


def leader(params: Params) -> str:
    """Return the name of the running leader, or an empty string."""
    return str((restore_steps.running_leader(restore_steps.cluster_members(params)) or {}).get("name", ""))


def _for_version(params: Params, version: int) -> dict[str, Any]:
    """Return the parameters for the steps that are shared with a restore."""
    return {**params, "bin_dir": str(Installation(version).bin), "data_dir": str(Installation(version).data)}


def _stopped_members(params: Params) -> list[rules.Member]:
    members = [rules.load_member(one) for one in params["inspections"]]
    rules.require_stopped(members, params["guard"]["members"])
    return members


def begin(_params: Params, operation: rules.Operation) -> None:
    """Make other operations refuse."""
    unfinished.mark(SERVICE, operation.advice)


def stop(params: Params, operation: rules.Operation) -> None:
    """Stop everything that uses a data directory. Patroni stays masked, so that a reboot cannot start it."""
    pg_upgrade.stop()
    run(["systemctl", "stop", BACKUP_UNITS])
    restore_steps.stop_patroni()
    for version in (operation.old, operation.new):
        restore_steps.stop_server(_for_version(params, version))
    run(["systemctl", "reset-failed", BACKUP_UNITS], check=False)


def convert(params: Params, operation: rules.Operation) -> None:
    """On the primary, copy the data into the new version's scratch directory."""
    members = _stopped_members(params)
    if operation.phase == "stopping":
        rules.require_latest_data(operation, members)
        operation = save(replace(operation, phase="converting"))
    if operation.phase == "converting":
        old, new = Installation(operation.old), Installation(operation.new)
        pg_upgrade.initialize(old, new, params["parameters"])
        pg_upgrade.convert(old, new, params["timeout"])
        save(replace(operation, phase="converted", new_system=installation.system_identifier(new.staging)))


def switch(params: Params, operation: rules.Operation) -> None:
    """Move one version's data aside, and the other's into place. A replica has no data of the new version yet."""
    if operation.phase not in ("converted", "reverting") or not inspect(params).stopped:
        raise Failed(f"cannot switch the data directories in phase {operation.phase}, or while Patroni can run")
    old, new = Installation(operation.old), Installation(operation.new)
    if operation.is_rollback:
        _move(new.data, discarded_data(operation))
        _move(old.kept, old.data)
    else:
        if params["guard"]["name"] == operation.primary:
            _move(new.staging, new.data)
        _move(old.data, old.kept)
        if params["stores"]:  # a store that is down now must accept the new cluster later, from any leader
            run([backup.SCRIPT, "give-up", operation.old_system], user="postgres")
    remove(new.work)
    # pgBackRest acknowledges archived WAL by file name, and the two clusters use the same names.
    remove(SPOOL / params["stanza"])


def discarded_data(operation: rules.Operation) -> Path:
    """Return where a rollback keeps the new version's data."""
    return Installation(operation.new).data.with_name(f"holdfast.rolled-back-{operation.started}")


def _move(source: Path, target: Path) -> None:
    """Rename a directory if it exists. Raises OSError if the target has any content."""
    with as_owner(source):
        if source.exists():
            source.rename(target)
            _sync(target.parent)


def start(params: Params, operation: rules.Operation) -> None:
    """Start the primary before all other members, because only its data is complete."""
    if operation.phase == "canceling":  # etcd is untouched, so Patroni elects the leader
        restore_steps.start_patroni()
        _wait(lambda: _server_problem(params, writable=False))
        return
    if operation.phase in ("converted", "reverting"):
        _stopped_members(params)
        data = Installation(operation.version).data
        if installation.system_identifier(data) != operation.system:
            raise Failed(f"{data} does not contain the cluster {operation.system}")
        _reset_dcs(params, operation.system)
        _upgrade_stanzas(params)
        if operation.is_rollback:
            _set_passwords(_for_version(params, operation.old))
            operation = save(replace(operation, phase="restarting"))
        else:
            operation = save(replace(operation, phase="starting", opened=True))
    if operation.phase in ("starting", "restarting"):
        restore_steps.start_as_leader(params)
        _wait(lambda: _server_problem(params, writable=True))
        save(replace(operation, phase="reverted" if operation.is_rollback else "serving"))


def _set_passwords(params: Params) -> None:
    """Give the old data the current passwords, on an isolated server. It may predate a rotation.

    Patroni reads its timeline as the replication user, and does not become the leader if that login fails.
    """
    instance = restore_steps.recovery_instance(params)
    with recovery.temporary_server(instance, params["parameters"], "the old data") as session:
        restore_steps.set_passwords(session, params["passwords"], params["replication_user"])


def _wait(problem: Callable[[], str]) -> None:
    if reason := until(problem, START_SECONDS):
        raise Failed(f"after {START_SECONDS} s, {reason}\n{last_log_lines(PATRONI)}")


def _server_problem(params: Params, *, writable: bool) -> str:
    try:
        recovering = installation.column(params["port"], "SELECT pg_is_in_recovery()") == ["true"]
    except driver.Error as error:
        return f"PostgreSQL accepts no connection: {str(error).strip()}"
    return "PostgreSQL has not been promoted" if writable and recovering else ""


def _reset_dcs(params: Params, system: str) -> None:
    """Give Patroni's keys to another cluster. Only the dynamic configuration is kept.

    `initialize` is replaced and never absent, so that a member without data cannot bootstrap an empty cluster.
    """
    etcd, prefix = lock_client(params["guard"]), params["prefix"]
    everything = {"key": encode_field(prefix), "range_end": encode_field(range_end(prefix)), "keys_only": True}
    requests: list[dict[str, Any]] = [
        {"request_delete_range": {"key": entry["key"]}}
        for entry in etcd.post("kv/range", everything).get("kvs", ())
        if decode_field(entry["key"]).removeprefix(prefix) not in ("config", "initialize")
    ]
    requests.append({"request_put": {"key": encode_field(f"{prefix}initialize"), "value": encode_field(system)}})
    etcd.post("kv/txn", {"success": requests})


def _upgrade_stanzas(params: Params) -> None:
    """Let the stores accept WAL from the first commit on. A backup repeats this where needed, and reports errors."""
    for store in params["stores"]:
        argv = ["pgbackrest", f"--config=/etc/pgbackrest/stores/{store}.conf", f"--stanza={params['stanza']}"]
        with suppress(Failed):
            run([*argv, "--no-online", "stanza-upgrade"], user="postgres", timeout=60)


def join(params: Params, operation: rules.Operation) -> None:
    """Start a replica and wait until it streams. Meanwhile, an upgraded leader collects planner statistics."""
    if operation.phase not in ("serving", "canceling", "reverted"):
        raise Failed(f"cannot start the replicas in phase {operation.phase}")
    restore_steps.start_patroni()
    name = ""

    def no_leader() -> str:
        nonlocal name
        name = leader(params)
        return "" if name else "the cluster has no leader"

    _wait(no_leader)
    if name != params["guard"]["name"]:
        restore_steps.rejoin({**_for_version(params, operation.version), "system": operation.system})
    elif not operation.is_rollback:
        _wait(lambda: _server_problem(params, writable=True))
        pg_upgrade.analyze(Installation(operation.new), params["port"], params["timeout"])


def finish(_params: Params, operation: rules.Operation) -> None:
    """Allow other operations again. The record stays, for a later rollback."""
    save(replace(operation, phase="rolled back" if operation.is_rollback else "finished"))
    unfinished.clear(SERVICE)


def follow_up(params: Params, operation: rules.Operation) -> list[str]:
    """Return what is left for the operator to do."""
    version = operation.new if operation.is_rollback else operation.old
    unused = discarded_data(operation) if operation.is_rollback else Installation(operation.old).kept
    notes = [f"The data of PostgreSQL {version} stays in {unused} until you remove it."] if unused.exists() else []
    if not operation.is_rollback:
        sql = "SELECT name FROM pg_available_extensions WHERE installed_version <> default_version"
        notes += [
            f"In the database {database}, run ALTER EXTENSION ... UPDATE for: {', '.join(names)}."
            for database, names in installation.column_by_database(params["port"], sql).items()
            if names
        ]
    return notes


#: The steps that make changes.
STEPS: Mapping[str, Callable[[Params, rules.Operation], None]] = {
    "begin": begin,
    "stop": stop,
    "convert": convert,
    "switch": switch,
    "start": start,
    "join": join,
    "finish": finish,
}
