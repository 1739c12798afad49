# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An isolated PostgreSQL server that performs recovery for a restore or a drill.

It runs as a transient systemd unit after `pgbackrest restore`, listens only on a private socket, and connects to no
other member.
"""

from __future__ import annotations

import os
import re
import shlex
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from .._host.as_owner import as_owner, make_directory, remove
from .._host.journal import last_log_lines
from .._host.run import Failed, run
from .._host.wait import until
from . import driver, repo_files
from . import pgbackrest_choice as choice
from .driver import query

#: Options of the modules that recover a server; documented in the fragment `postgresql_recovery`.
OPTIONS: dict[str, dict[str, Any]] = {
    "stanza": {"type": "str", "required": True},
    "bin_dir": {"type": "path", "required": True},
    "data_dir": {"type": "path", "required": True},
    "parameters": {"type": "dict", "default": {}},
    "timeout": {"type": "int", "default": 14400},
}
#: Settings that must be at least as high on a standby as on the server that wrote the WAL (PostgreSQL, Hot Standby,
#: Administrator's Overview), with their pg_controldata labels.
MINIMUMS = {
    "max_connections": "max_connections setting",
    "max_worker_processes": "max_worker_processes setting",
    "max_wal_senders": "max_wal_senders setting",
    "max_prepared_transactions": "max_prepared_xacts setting",
    "max_locks_per_transaction": "max_locks_per_xact setting",
}
#: Settings that `pgbackrest restore` writes to postgresql.auto.conf. They must be removed after recovery.
RECOVERY_SETTINGS = (
    "restore_command",
    "archive_cleanup_command",
    "recovery_end_command",
    "recovery_target",
    "recovery_target_action",
    "recovery_target_inclusive",
    "recovery_target_lsn",
    "recovery_target_name",
    "recovery_target_time",
    "recovery_target_timeline",
    "recovery_target_xid",
)
_ERROR_LINE = re.compile(r"FATAL|PANIC|ERROR|invalid|could not", re.IGNORECASE)
_WAITING_FOR_WAL = re.compile(r"waiting for WAL to become available at ([0-9A-F]+/[0-9A-F]+)")
_NOT_REACHED = "recovery ended before configured recovery target was reached"


@dataclass(frozen=True)
class Instance:
    """A recovery server instance: its binary and data directories, systemd unit and pgBackRest stanza.

    connection: further libpq parameters for its sessions.
    """

    bin: str
    data: str
    unit: str
    stanza: str
    port: int = 5432
    archive: bool = True
    memory: str = "128MB"
    config: str = ""
    connection: Mapping[str, str] = field(default_factory=lambda: {"options": driver.OPTIONS})

    @property
    def sockets(self) -> str:
        """The socket directory, accessible only to root and postgres."""
        return f"/run/{self.unit}"

    def connect(self, database: str = "postgres", **login: str) -> Any:
        """Open a session as the superuser, or with the user and password in `login`."""
        arguments = {"user": "postgres", **self.connection, **login}
        return driver.open_session(host=self.sockets, port=self.port, dbname=database, connect_timeout=10, **arguments)

    def pgbackrest(self, *arguments: str) -> list[str]:
        """Return a pgBackRest command line that runs as postgres."""
        config = [f"--config={self.config}"] if self.config else []
        quiet = ["--log-level-console=off", "--log-level-stderr=warn"]
        return ["runuser", "-u", "postgres", "--", "pgbackrest", *config, *quiet, f"--stanza={self.stanza}", *arguments]

    @property
    def restore_command(self) -> str:
        """The restore_command, which fetches WAL from any repository that has it.

        The command that pgBackRest writes uses only the backup's repository, which may have missed WAL during an
        outage. Each call waits for any unreachable repository, so it prefetches many segments.
        """
        argv = [*self.pgbackrest(f"--pg1-path={self.data}", "--archive-get-queue-max=512MiB", "archive-get")[4:]]
        return shlex.join(argv) + ' %f "%p"'


@dataclass(frozen=True)
class RecoveryPosition:
    """The recovery position: last commit time (ISO format in UTC, empty if there was none), LSN and timeline."""

    time: str
    lsn: str
    timeline: int
    state: str


def parse_controldata(text: str) -> dict[str, str]:
    """Parse pg_controldata output into a dictionary."""
    pairs = (line.partition(":") for line in text.splitlines())
    return {key.strip(): value.strip() for key, colon, value in pairs if colon}


def controldata(place: Instance) -> dict[str, str]:
    """Return the control file data of the data directory; empty if there is no control file."""
    result = run([f"{place.bin}/pg_controldata", "-D", place.data], check=False)
    return parse_controldata(result.out) if result.status == 0 else {}


def major_version(place: Instance) -> str:
    """Return the major version of the binaries, from output such as `postgres (PostgreSQL) 17.6`."""
    return str(re.findall(r"\d+", run([f"{place.bin}/postgres", "--version"]).out)[0])


def settings(place: Instance, control: Mapping[str, str], today: Mapping[str, Any], hba: str) -> dict[str, str]:
    """Return the command-line settings, which override all configuration files in the backup.

    They disable network access, streaming and synchronous replication. Each standby minimum is set to the higher of
    its values in the backup and in the current parameters (`today`).
    """
    overrides = {
        "listen_addresses": "",
        "port": str(place.port),
        "unix_socket_directories": place.sockets,
        "unix_socket_permissions": "0700",
        "hba_file": f"{hba}/pg_hba.conf",
        "ident_file": f"{hba}/pg_ident.conf",
        "external_pid_file": "",
        "ssl": "off",
        "logging_collector": "off",
        "log_destination": "stderr",
        "lc_messages": "C",
        "hot_standby": "on",
        # Long enough to observe the wait at the end of the WAL, even on a slow machine.
        "wal_retrieve_retry_interval": "60s",
        "primary_conninfo": "",
        "primary_slot_name": "",
        "restore_command": place.restore_command,
        "synchronous_standby_names": "",
        "shared_buffers": place.memory,
        "archive_mode": "on" if place.archive else "off",
    }
    if not place.archive:
        overrides["archive_command"] = "/bin/false"
    elif today.get("archive_command"):
        overrides["archive_command"] = str(today["archive_command"])
    for name, key in MINIMUMS.items():
        values = [int(value) for value in (control.get(key), today.get(name)) if value is not None]
        if values:
            overrides[name] = str(max(values))
    return overrides


def explain_failure(words: str, target: choice.Target) -> str:
    """Explain from the server's last log lines why recovery ended before its target."""
    if _NOT_REACHED in words:
        if target.kind == "time":
            return (
                f"the archived WAL ends before {target}: either a segment is missing, or nothing was "
                "committed after that time; in the latter case, restore the latest state"
            )
        return f"{target} was not found in the WAL after this backup; if it is earlier, select an older backup (set)"
    lines = [line for line in words.splitlines() if _ERROR_LINE.search(line)]
    return "recovery failed: " + ("; ".join(lines[-4:]) or words[-500:] or "the server logged nothing")


def read_catalog(place: Instance, target: choice.Target) -> choice.Catalog:
    """Read the repository contents and the timeline histories for the target. Raises Failed if pgBackRest fails."""
    result = run(place.pgbackrest("--output=json", "info"), check=False, timeout=300)
    if result.status:
        raise Failed(f"pgbackrest info: {' '.join((result.err or result.out).split())[-800:]}")
    catalog = choice.parse_info(result.out, place.stanza)
    systems = {one.system for one in catalog.backups}
    histories = {system: read_timeline_history(place, target, catalog.repositories, system) for system in systems}
    return replace(catalog, lineages={system: one for system, one in histories.items() if one})


def read_timeline_history(
    place: Instance, target: choice.Target, repositories: Iterable[choice.Repository], system: str
) -> choice.TimelineHistory | None:
    """Return the history of the target or latest timeline; None if only timeline 1 exists, which has no history.

    A repository that was down during a failover lacks the new history file, so all repositories are queried.
    """
    history_files: dict[int, tuple[int, str]] = {}
    for one in repositories:
        for archive in () if one.problem else one.archives.get(system, ()):
            path = f"archive/{place.stanza}/{archive}"
            with suppress(Failed):  # the other repositories may have the files
                for name in repo_files.list_files(place.config or repo_files.ALL_STORES_CONFIG, one.key, path):
                    if name.endswith(".history"):
                        history_files[int(name[:8], 16)] = one.key, f"{path}/{name}"
    timeline = target.timeline or max(history_files, default=1)
    if timeline == 1:
        return choice.TimelineHistory(1) if target.timeline else None
    if timeline not in history_files:
        return choice.TimelineHistory(timeline)
    repo, path = history_files[timeline]
    return choice.parse_history(timeline, run(place.pgbackrest(f"--repo={repo}", "repo-get", path), timeout=120).out)


def fetch(place: Instance, target: choice.Target, backup: choice.Backup, timeout: float) -> float:
    """Restore a backup's files and return the duration in seconds. Existing identical files are kept (--delta).

    Raises Failed with pgBackRest's error.
    """
    data = Path(place.data)
    make_directory(data, "postgres")
    with as_owner(data):
        use_delta = (data / "PG_VERSION").exists() or (data / "backup.manifest").exists()
        for leftover in () if use_delta else data.iterdir():
            remove(leftover)
        (data / "postmaster.pid").unlink(missing_ok=True)
    started = time.monotonic()
    options = choice.restore_options(target, backup)
    argv = place.pgbackrest(f"--pg1-path={place.data}", *options, *(["--delta"] if use_delta else []), "restore")
    result = run(argv, check=False, timeout=timeout)
    if result.status:
        errors = " ".join(
            line.strip() for line in (result.err + result.out).splitlines() if "ERROR" in line or "[" in line
        )
        raise Failed(
            f"pgbackrest failed to restore {backup.label} from repository {backup.repo}: "
            f"{(errors or result.err)[-1200:]}"
        )
    return time.monotonic() - started


def is_active(unit: str) -> bool:
    """Return whether the unit is active."""
    return run(["systemctl", "is-active", "--quiet", unit], check=False).status == 0


def start(place: Instance, today: Mapping[str, Any]) -> None:
    """Start the server unless it is already running."""
    if is_active(place.unit):
        return
    access = Path("/var/lib/holdfast") / place.unit
    access.mkdir(mode=0o755, parents=True, exist_ok=True)
    rules = "local all postgres peer map=holdfast\nlocal all all scram-sha-256\n"
    (access / "pg_hba.conf").write_text(rules, encoding="utf-8")
    (access / "pg_ident.conf").write_text("holdfast root postgres\nholdfast postgres postgres\n", encoding="utf-8")
    with as_owner(Path(place.data)):
        Path(place.data, "postmaster.pid").unlink(missing_ok=True)
    run(["systemctl", "reset-failed", place.unit], check=False)
    overrides = settings(place, controldata(place), today, str(access))
    options = [part for name, value in overrides.items() for part in ("-c", f"{name}={value}")]
    properties = ("User=postgres", f"RuntimeDirectory={place.unit}", "RuntimeDirectoryMode=0700", "KillSignal=SIGINT",
                  "KillMode=mixed", "TimeoutStopSec=300", "OOMScoreAdjust=-500")  # fmt: skip
    run(
        [
            "systemd-run",
            "--quiet",
            f"--unit={place.unit}",
            *(f"--property={one}" for one in properties),
            "--",
            f"{place.bin}/postgres",
            "-D",
            place.data,
            *options,
        ]
    )


def stop(place: Instance) -> None:
    """Stop the server if it is running."""
    run(["systemctl", "stop", place.unit], check=False, timeout=400)
    run(["systemctl", "reset-failed", place.unit], check=False)


def recent_log(unit: str) -> str:
    """Return the server's last log lines since its latest start."""
    invocation_id = run(["systemctl", "show", "-P", "InvocationID", unit], check=False).out.strip()
    return last_log_lines(unit, 60, invocation_id)


@contextmanager
def temporary_server(place: Instance, today: Mapping[str, Any], what: str) -> Iterator[Any]:
    """Run the server for one session. Raises Failed, naming the data as `what`, if it does not start."""
    sessions: list[Any] = []

    def connection_error() -> str:
        try:
            sessions.append(place.connect())
        except driver.Error as error:
            return str(error).strip()
        return ""

    start(place, today)
    try:
        if reason := until(connection_error, 300):
            raise Failed(f"PostgreSQL failed to start on {what}: {reason}\n{recent_log(place.unit)}")
        with closing(sessions[0]) as session:
            yield session
    finally:
        stop(place)


_PROGRESS_QUERY = """
SELECT pg_is_in_recovery(),
       CASE WHEN pg_is_in_recovery() THEN pg_get_wal_replay_pause_state() END,
       coalesce(to_char(pg_last_xact_replay_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'), ''),
       pg_last_wal_replay_lsn()::text,
       (SELECT wait_event FROM pg_stat_activity WHERE backend_type = 'startup'),
       (pg_control_checkpoint()).timeline_id,
       (SELECT json_object_agg(name, setting) FROM pg_settings WHERE name = ANY (%s))
"""
_INSUFFICIENT = "insufficient parameter settings"


def insufficient_settings(control: Mapping[str, str], running: Mapping[str, str]) -> list[str]:
    """Return the settings that the WAL has raised above the running server's values.

    control: pg_controldata output, which tracks the WAL. Such a server pauses or exits before its target.
    """
    return [name for name, key in MINIMUMS.items() if int(control.get(key, 0)) > int(running.get(name, 0))]


def wait(place: Instance, target: choice.Target, *, timeout: float, today: Mapping[str, Any]) -> RecoveryPosition:
    """Wait until recovery reaches its target or, for the latest state, the end of the WAL.

    If the WAL raises a standby minimum, the server is restarted with the new value. today: the current parameters to
    start with. The end of the WAL is detected when the startup process is seen twice at the same LSN, waiting to retry
    its WAL sources (wait event RecoveryRetrieveRetryInterval). Raises Failed with the cause if the server exits or
    `timeout` (seconds) expires.
    """
    deadline, previous_lsn = time.monotonic() + timeout, ""
    raised: list[dict[str, str]] = []

    def restart_with_new_limits() -> bool:
        """Restart with the current control file values, unless they were already tried."""
        control = {key: value for key, value in controldata(place).items() if key in MINIMUMS.values()}
        if control in raised:
            return False
        raised.append(control)
        stop(place)
        start(place, today)
        return True

    while time.monotonic() < deadline:
        try:
            with closing(place.connect()) as session:
                recovering, pause, last_commit, lsn, event, checkpoint, running = query(
                    session, _PROGRESS_QUERY, [list(MINIMUMS)]
                )
        except driver.Error:
            if not is_active(place.unit):
                if _INSUFFICIENT in recent_log(place.unit) and restart_with_new_limits():
                    continue
                raise Failed(explain_failure(recent_log(place.unit), target)) from None
            missing_wal = _WAITING_FOR_WAL.search(recent_log(place.unit))
            if missing_wal:
                raise Failed(
                    f"the backup cannot reach consistency: the WAL at {missing_wal[1]}, written during the backup, "
                    "is missing from the repositories or unreadable"
                ) from None
            time.sleep(0.3)
            continue
        position = RecoveryPosition(last_commit, lsn or "", checkpoint or 0, "recovered" if recovering else "promoted")
        if (
            recovering
            and pause == "paused"
            and insufficient_settings(controldata(place), running)
            and restart_with_new_limits()
        ):
            continue
        if not recovering:
            return position
        idle = event == "RecoveryRetrieveRetryInterval"
        if pause == "paused" or (target.kind == "newest" and idle and previous_lsn == lsn):
            return replace(position, timeline=replayed_timeline(place))
        previous_lsn = lsn if idle else ""
        time.sleep(0.5)
    raise Failed(
        f"recovery did not reach {target} within {timeout:.0f} s; it continues in {place.unit}: rerun this command"
    )


def replayed_timeline(place: Instance) -> int:
    """Return the timeline of the last replayed record; SQL reports only that of the last restartpoint."""
    access = f"host={place.sockets} port={place.port} user=postgres dbname=postgres replication=database"
    return int(run([f"{place.bin}/psql", "-XAtq", "-d", access, "-c", "IDENTIFY_SYSTEM"]).out.split("|")[1])


def check_wal_complete(
    reached: RecoveryPosition, repositories: Sequence[choice.Repository], backup: choice.Backup, timeline: int
) -> str:
    """Return an error if recovery ended before the latest WAL in any repository, or else an empty string.

    PostgreSQL treats a missing or corrupt segment, or an inaccessible newer timeline, as the end of the WAL.
    timeline: the requested timeline, 0 for the latest.
    """
    latest = choice.newest_wal(repositories, backup.system, timeline)
    current = choice.segment(reached.timeline, reached.lsn)
    if latest and current < latest:
        return (
            f"recovery ended in WAL segment {current} at {reached.lsn}, but the repositories have WAL up to {latest}: "
            "the next segment is missing or unreadable"
        )
    return ""


def promote(place: Instance) -> None:
    """End recovery and promote the server, which starts a new timeline and accepts writes."""
    with closing(place.connect()) as session:
        if query(session, "SELECT pg_is_in_recovery()")[0] and not query(session, "SELECT pg_promote(true, 300)")[0]:
            raise Failed("the server was not promoted within 300 s")
        for name in RECOVERY_SETTINGS:
            query(session, f"ALTER SYSTEM RESET {name}")
        query(session, "CHECKPOINT")


def directory_bytes(path: str) -> int:
    """Return the disk usage of a directory in bytes; 0 if it does not exist."""
    total = 0
    for directory, _, files in os.walk(path):
        for name in files:
            try:
                total += Path(directory, name).lstat().st_blocks * 512
            except OSError:  # a running server removed the file
                continue
    return total
