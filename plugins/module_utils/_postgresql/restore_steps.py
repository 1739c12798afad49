# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The restore steps on one member. Each step can be rerun after an interruption."""

from __future__ import annotations

import os
import shutil
import time
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from .._cluster import host_lock, member
from .._etcd import client
from .._etcd.auth import range_end
from .._etcd.lock import create_lock, lock_client
from .._host.as_owner import as_owner, remove
from .._host.journal import last_log_lines
from .._host.run import Failed, run
from . import driver, guard, patroni_rest, scram
from . import pgbackrest_choice as choice
from . import recovery as server
from . import restore as rules

RECORD = Path("/var/lib/holdfast/postgresql-restore/operation.json")


PATRONI = "patroni.service"


UNIT = "holdfast-postgresql-restore"


#: Seconds that a member may go without progress before it is reinitialized.
STUCK_SECONDS = 60


#: Seconds to wait for the leader to archive its current WAL segment.
ARCHIVE_SECONDS = 60


BUSY = ("creating replica", "starting", "rewinding", "running pg_rewind", "custom bootstrap")


def recovery_instance(params: Mapping[str, Any]) -> server.Instance:
    """Return this member's recovery server instance."""
    memory = str(params["parameters"].get("shared_buffers", "128MB"))
    return server.Instance(params["bin_dir"], params["data_dir"], UNIT, params["stanza"], params["port"], memory=memory)


def preserved_data_dir(params: Mapping[str, Any]) -> Path:
    """Return the directory that preserves the old data in a single-member cluster."""
    return Path(params["data_dir"] + ".before-restore")


def inspect_member(params: Mapping[str, Any]) -> rules.MemberState:
    """Return this member's local state."""
    data = Path(params["data_dir"])
    control = server.controldata(recovery_instance(params)) if (data / "global/pg_control").exists() else {}
    operation = rules.read(RECORD)
    has_files = data.is_dir() and any(data.iterdir())
    existing = next(one for one in (data, *data.parents) if one.exists())
    return rules.MemberState(
        name=params["guard"]["name"],
        data="cluster" if control else "partial" if has_files else "none",
        system=control.get("Database system identifier", ""),
        position=(
            int(control.get("Latest checkpoint's TimeLineID", 0)),
            choice.parse_lsn(control.get("Latest checkpoint location", "")),
        ),
        free=shutil.disk_usage(existing).free,
        used=server.directory_bytes(str(data)),
        masked=member.read_units([PATRONI])[0].load == "masked",
        operation=operation,
        mounted=os.path.ismount(data),
    )


def cluster_members(given: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the members as Patroni reports them; empty if no member responds."""
    try:
        return list(guard.client(given["guard"]).first("/cluster")[1].get("members", ()))
    except (patroni_rest.UnavailableError, FileNotFoundError):
        return []


def running_leader(members: list[dict[str, Any]]) -> dict[str, Any] | None:
    """Return the running leader, or None."""
    return next((one for one in members if one.get("role") == "leader" and one.get("state") == "running"), None)


def archive_now(params: Mapping[str, Any], leader: Mapping[str, Any]) -> str:
    """Make the leader commit a transaction and archive its WAL: recovery to a time needs a commit after that time.

    Return an empty string on success, or else the error.
    """
    try:
        session = driver.open_session(
            host=leader["host"], port=leader["port"], dbname="postgres", user="postgres", connect_timeout=5,
            password=params["superuser_password"], sslmode="verify-full", sslrootcert=params["guard"]["access"]["ca"],
            options=driver.OPTIONS + " -c statement_timeout=15s -c synchronous_commit=local",
        )  # fmt: skip
        driver.query(session, "SELECT pg_current_xact_id()")
        (segment,) = driver.query(session, "SELECT pg_walfile_name(pg_current_wal_insert_lsn())")
        driver.query(session, "SELECT pg_switch_wal()")
        deadline = time.monotonic() + ARCHIVE_SECONDS
        while time.monotonic() < deadline:
            (archived,) = driver.query(session, "SELECT coalesce(last_archived_wal, '') FROM pg_stat_archiver")
            if archived[:24] >= segment:
                return ""
            time.sleep(0.5)
    except driver.Error as error:
        return f"the leader {leader['name']} is not responding: {driver.error_text(error)}"
    return f"the leader {leader['name']} did not archive {segment} within {ARCHIVE_SECONDS} s"


def stop_member(params: Mapping[str, Any]) -> None:
    """Stop Patroni and PostgreSQL on this member and prevent them from starting."""
    host_lock.hold("postgresql", [PATRONI], way_back="roll it back with postgresql_restore_abandon=true")
    stop_patroni()
    stop_server(params)


def stop_patroni() -> None:
    """Disable, stop and mask Patroni."""
    run(["systemctl", "disable", PATRONI], check=False)
    run(["systemctl", "stop", PATRONI], timeout=300, check=False)
    run(["systemctl", "mask", PATRONI])


def stop_server(params: Mapping[str, Any]) -> None:
    """Stop a PostgreSQL server that has outlived Patroni. Raises Failed."""
    pid = Path(params["data_dir"], "postmaster.pid")
    if pid.exists():
        pg_ctl = ["runuser", "-u", "postgres", "--", f"{params['bin_dir']}/pg_ctl", "-D", params["data_dir"]]
        result = run([*pg_ctl, "-m", "fast", "-w", "-t", "600", "stop"], check=False, timeout=700)
        if result.status and is_server_running(pid):
            raise Failed(f"PostgreSQL failed to stop: {result.err.strip() or result.out.strip()}")


def is_server_running(pid: Path) -> bool:
    """Return whether the server in a PID file is running."""
    try:
        number = int(pid.read_text(encoding="utf-8").split()[0])
        return "postgres" in Path(f"/proc/{number}/comm").read_text(encoding="utf-8")
    except (OSError, ValueError, IndexError):
        return False


def start_patroni() -> None:
    """Unmask, enable and start Patroni."""
    run(["systemctl", "unmask", PATRONI])
    run(["systemctl", "enable", PATRONI])
    run(["systemctl", "reset-failed", PATRONI], check=False)
    run(["systemctl", "start", PATRONI], timeout=120)
    host_lock.release([PATRONI])


def start_as_leader(params: Mapping[str, Any]) -> None:
    """Start Patroni on the member with the cluster's data and wait until it is the leader. Raises Failed."""
    start_patroni()
    deadline = time.monotonic() + 300
    while (running_leader(cluster_members(params)) or {}).get("name") != params["guard"]["name"]:
        if time.monotonic() > deadline:
            raise Failed(f"this member did not become the Patroni leader within 300 s:\n{last_log_lines(PATRONI)}")
        time.sleep(0.5)


def recover(params: Mapping[str, Any]) -> rules.Operation:
    """Restore this member and recover it to the target, where it stays paused."""
    instance = recovery_instance(params)
    requested = rules.load(params["operation"])
    operation = save(rules.resume(rules.read(RECORD) or requested, requested.target))
    if operation.phase == rules.FETCH:
        stop_member(params)
        data, preserved = Path(params["data_dir"]), preserved_data_dir(params)
        if operation.keep and not preserved.exists():
            with as_owner(data.parent):
                data.rename(preserved)
        duration = server.fetch(instance, operation.target, operation.backup, params["timeout"])
        operation = save(operation.after(rules.RECOVER, fetch=duration))
    if operation.phase in (rules.RECOVER, rules.REACHED):
        started = time.monotonic()
        server.start(instance, params["parameters"])
        reached = wait_for_target(params, operation)
        if operation.phase == rules.RECOVER:
            operation = operation.after(rules.REACHED, recover=time.monotonic() - started)
            operation = save(replace(operation, reached=asdict(reached)))
    return operation


def wait_for_target(params: Mapping[str, Any], operation: rules.Operation) -> server.RecoveryPosition:
    """Wait for recovery to reach the target, and verify the position."""
    instance = recovery_instance(params)
    reached = server.wait(instance, operation.target, timeout=params["timeout"], today=params["parameters"])
    if operation.target.kind == "newest" and reached.state != "promoted":
        repositories = [
            choice.Repository(int(key), "", {operation.backup.system: wal}) for key, wal in operation.newest_wal.items()
        ]
        problem = server.check_wal_complete(reached, repositories, operation.backup, operation.target.timeline)
        if problem:
            raise Failed(problem)
    return reached


def delete_dcs_keys(params: Mapping[str, Any]) -> None:
    """Delete the cluster's keys from etcd: the leader, the synchronous standbys and the history."""
    prefix = params["prefix"]
    keys = {"key": client.encode_field(prefix), "range_end": client.encode_field(range_end(prefix))}
    lock_client(params["guard"]).post("kv/deleterange", keys)


def set_passwords(session: Any, passwords: Mapping[str, str], replication: str) -> None:
    """Set the current passwords for the roles that Patroni uses.

    At the time of the backup, only one of the two replication users may have existed or been able to log in.
    """
    for role, password in passwords.items():
        row = driver.query(session, "SELECT rolpassword, rolcanlogin FROM pg_authid WHERE rolname = %s", [role])
        if row is None and role != replication:
            raise Failed(f"the backup has no role {role}; is it a backup of this cluster?")
        if row is None:
            driver.query(session, f"CREATE ROLE {role} REPLICATION")
        if row is None or not row[1] or not scram.matches(row[0], password):
            driver.query(session, f"ALTER ROLE {role} LOGIN PASSWORD %s", [str(scram.make(password))])


@contextmanager
def cluster_lock(params: Mapping[str, Any]) -> Iterator[None]:
    """Hold the cluster lock, which this run keeps until it is released."""
    lock = create_lock(params["guard"])
    lock.join()
    try:
        yield
    finally:
        lock.leave()


def save(operation: rules.Operation) -> rules.Operation:
    """Write the record and return the operation."""
    rules.write(RECORD, operation)
    return operation


def promote(params: Mapping[str, Any]) -> tuple[rules.Operation, str]:
    """Promote the member and start Patroni on it; return the operation and the system identifier."""
    instance = recovery_instance(params)
    operation = rules.read(RECORD)
    if operation is None or operation.phase in (rules.FETCH, rules.RECOVER):
        raise Failed("no restore on this member has reached its target")
    started = time.monotonic()

    if operation.phase in (rules.REACHED, rules.COMMITTED):
        if operation.target.kind == "newest":
            server.stop(instance)  # the other members have archived their final WAL since, so reread the repositories
            catalog = server.read_catalog(instance, operation.target)
            operation = replace(
                operation,
                newest_wal={**operation.newest_wal, **rules.latest_wal_by_repository(catalog, operation.backup)},
            )
        server.start(instance, params["parameters"])
        reached = wait_for_target(params, operation)
        if reached.state != "promoted":
            operation = replace(operation, reached=asdict(reached))
        operation = save(operation.after(rules.COMMITTED))
        server.promote(instance)
        with closing(instance.connect()) as session:
            set_passwords(session, params["passwords"], params["replication_user"])
        operation = save(operation.after(rules.PROMOTED, promote=time.monotonic() - started))
    if operation.phase == rules.PROMOTED:
        server.stop(instance)
        delete_dcs_keys(params)
        operation = save(operation.after(rules.STARTING))
    if operation.phase == rules.STARTING:
        start_as_leader(params)
        operation = save(operation.after(rules.LEADING, lead=time.monotonic() - started))
    return operation, server.controldata(instance).get("Database system identifier", "")


def rejoin(params: Mapping[str, Any]) -> None:
    """Rejoin this member as a replica of the restored member."""
    local = inspect_member(params)
    if local.masked or local.data == "none":
        if rules.has_unusable_data(local, params["system"]):
            remove(Path(params["data_dir"]))
        start_patroni()
    host_lock.release([PATRONI])
    deadline, last_progress = time.monotonic() + params["timeout"], time.monotonic()
    name, reinitialized = params["guard"]["name"], False
    while time.monotonic() < deadline:
        members = {one["name"]: one for one in cluster_members(params)}
        status, leader = members.get(name, {}), running_leader(list(members.values())) or {}
        if status.get("state") == "streaming" and status.get("timeline") == leader.get("timeline"):
            return
        if status.get("state") in BUSY:
            last_progress = time.monotonic()
        elif time.monotonic() - last_progress > STUCK_SECONDS:
            if reinitialized:
                raise Failed(f"{name} is not replicating: {status or 'it is not a member'}\n{last_log_lines(PATRONI)}")
            reinitialize(params)
            reinitialized, last_progress = True, time.monotonic()
        time.sleep(1)
    raise Failed(f"{name} is not replicating after {params['timeout']} s")


def reinitialize(params: Mapping[str, Any]) -> None:
    """Have Patroni reinitialize this member."""
    api_url = next(one["api_url"] for one in cluster_members(params) if one["name"] == params["guard"]["name"])
    guard.client(params["guard"]).request(
        api_url.removesuffix("/patroni"), "/reinitialize", method="POST", body={"force": True}
    )


def finish(params: Mapping[str, Any]) -> bool:
    """Remove the record and the preserved data, and return whether a record existed."""
    existed = RECORD.exists()
    remove(preserved_data_dir(params))
    RECORD.unlink(missing_ok=True)
    return existed


def abandon(params: Mapping[str, Any]) -> bool:
    """Roll back this member's changes from before the promotion, and return whether there were any."""
    operation, local = rules.read(RECORD), inspect_member(params)
    if operation and operation.is_committed:
        raise Failed(
            f"the restore is in phase {operation.phase} and cannot be rolled back; "
            "rerun it with the same target to complete it"
        )
    if operation:
        server.stop(recovery_instance(params))
        data, preserved = Path(params["data_dir"]), preserved_data_dir(params)
        control = server.controldata(recovery_instance(params))
        with as_owner(data.parent):
            if operation.phase != rules.FETCH or control == {} or preserved.exists():
                shutil.rmtree(data, ignore_errors=True)  # Patroni reinitializes the member from the leader
            if preserved.exists():
                preserved.rename(data)
    if local.masked and rules.had_data(map(rules.load_member_state, params["inspections"])):
        start_patroni()
    elif local.masked:  # Patroni would bootstrap an empty cluster
        run(["systemctl", "unmask", PATRONI])
    host_lock.release([PATRONI])
    RECORD.unlink(missing_ok=True)
    return bool(operation) or local.masked
