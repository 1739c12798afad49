#!/usr/bin/python3
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Back up the cluster with pgBackRest if this member is the leader. Runs as postgres.

`archive FILE` is PostgreSQL's archive_command, and `fetch FILE PATH` is a standby's restore_command. `now` takes a full
backup to every store, and `due` only to stores whose latest backup is too old. `report` prints the backup status as
JSON. `give-up SYSTEM` lets stores that hold backups of that other cluster accept this cluster's backups alongside them.

In addition to the configuration that lists all stores, each store has its own, so that a failure of one store never
affects another. The off-site bucket counts as a store, but pgbackrest_offsite.py uploads its WAL if there are others.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

CONFIG = Path("/etc/holdfast/postgresql/backup.json")
STATE = Path("/var/lib/holdfast/postgresql-backup")
ALL_STORES_CONFIG = "/etc/pgbackrest/pgbackrest.conf"
STORE_CONFIG = "/etc/pgbackrest/stores/{}.conf"
# All stores except the off-site bucket.
ARCHIVE_CONFIG = "/etc/pgbackrest/archive.conf"
OFFSITE = "offsite"
LIST_BUCKET = (
    "env", "PYTHONPATH=/usr/local/lib/holdfast/postgresql", "python3", "-B", "-m",
    "ansible_collections.holdfast.platform.plugins.module_utils._postgresql.repo_files",
)  # fmt: skip
SYNCED_FILE = "metrics/offsite.prom"
DAY = 86400
SEGMENT = re.compile(r"[0-9A-F]{24}")
# A segment's file in a store, where its checksum follows. Files such as SEGMENT.partial cannot replace it.
ARCHIVED_SEGMENT = re.compile(r"/([0-9A-F]{24})-")
# Seconds before a skipped store is retried.
RETRY_INTERVAL = 600
# Seconds to wait for the leader to stream a segment before trying the stores, and also how long the stores are tried.
STREAMING_TIMEOUT = 60
# A standby that cannot stream retries every wal_retrieve_retry_interval. A gap of this many seconds means it streamed.
STREAMING_RESUMED_AFTER = 15
# Number of segments of the previous timeline that a new leader pushes to the stores.
BACKFILL_SEGMENTS = 64


class Failed(Exception):
    """A command failed. The message is its output."""


# Decision logic


def plan_retention(backups: Sequence[Mapping[str, Any]], now: float, days: int) -> tuple[list[str], int]:
    """Return one cluster's full backups to expire, oldest first, and how many of the latest ones keep all their WAL.

    backups: as `pgbackrest info` prints them, oldest first. days: the point-in-time recovery window.
    All backups in the window are kept, plus the last one before it, from which the earliest recovery starts. Of the
    older ones, the first of each ISO 8601 week is kept until pgBackRest's own retention expires it. A backup with
    corrupt pages is never kept in place of another.
    """
    fulls = [backup for backup in backups if backup["type"] == "full"]
    recent = [backup for backup in fulls if backup["timestamp"]["stop"] >= now - days * DAY]
    older = fulls[: len(fulls) - len(recent)]
    intact = [backup for backup in older if not backup.get("error")] or older
    weeks: dict[tuple[int, int], str] = {}
    for backup in intact:
        year, week, _ = datetime.fromtimestamp(backup["timestamp"]["stop"], timezone.utc).isocalendar()
        weeks.setdefault((year, week), backup["label"])
    kept = {*weeks.values(), *(backup["label"] for backup in intact[-1:])}
    return [backup["label"] for backup in older if backup["label"] not in kept], max(1, len(recent) + bool(older))


def filter_by_cluster(held: Mapping[str, Any], system: str) -> dict[str, Any]:
    """Filter a store's backups and WAL archives to one cluster. The store may also hold those of a previous cluster."""
    numbers = {entry["id"] for entry in held["db"] if str(entry["system-id"]) == system}
    return {name: [item for item in held[name] if item["database"]["id"] in numbers] for name in ("backup", "archive")}


def plan_store_retention(held: Mapping[str, Any], now: float, days: int) -> tuple[list[str], int]:
    """Apply `plan_retention` to each cluster in a store. For WAL retention, pgBackRest counts the backups of all."""
    systems = {str(entry["system-id"]) for entry in held["db"]}
    plans = [plan_retention(filter_by_cluster(held, system)["backup"], now, days) for system in sorted(systems)]
    return [label for expired, _ in plans for label in expired], plan_retention(held["backup"], now, days)[1]


def foreign_cluster(held: Mapping[str, Any], system: str, confirmed: Mapping[str, Any]) -> str:
    """Return the cluster that this one would replace in a store without confirmed data loss, or an empty string.

    That is the cluster of the latest backup. A cluster that the store already knows was restored on purpose.
    """
    systems = {entry["id"]: str(entry["system-id"]) for entry in held["db"]}
    if not held["backup"] or system in systems.values():
        return ""
    latest = max(held["backup"], key=lambda backup: backup["timestamp"]["stop"])
    other = systems[latest["database"]["id"]]
    return "" if other in confirmed else other


def gap(names: Iterable[str], start: str) -> str:
    """Return the first missing WAL segment from `start` onward, on any timeline, or an empty string.

    names: all available segments. A timeline starts in the segment where an older one ended or, after a restore, in any
    earlier segment.
    """
    timelines: dict[int, set[int]] = {}
    for name in names:
        if name >= start:
            timelines.setdefault(int(name[:8], 16), set()).add(segment_number(name))
    last = segment_number(start) - 1
    for timeline, present in sorted(timelines.items()):
        first = min(present) if min(present) <= last + 1 else last + 1
        for position in range(first, max(present)):
            if position not in present:
                return f"{timeline:08X}{position >> 8:08X}{position & 0xFF:08X}"
        last = max(last, *present)
    return ""


def should_fetch(before: Mapping[str, Any], place: int, now: float) -> tuple[bool, dict[str, Any]]:
    """Return whether a standby should fetch a segment from the stores instead of the leader, and the state to save.

    place: the segment number. before: the saved state, where `got` means that the previous segment came from a store.
    PostgreSQL runs restore_command first whenever streaming ends. In a failover, it would wait for stores that went
    down with the leader. The stores are therefore used only after a minute of requests for the same segment, then every
    other minute, and for all segments that follow a fetched one.
    That minute must be uninterrupted: on a quiet cluster, unrelated reconnects request the same segment too.
    """
    is_next = before.get("got") and place == before["place"] + 1
    max_idle = STREAMING_TIMEOUT if is_next else STREAMING_RESUMED_AFTER
    if now - before.get("last", 0) > max_idle or not (is_next or place == before.get("place")):
        return False, {"place": place, "since": now, "last": now}
    timed_out = (now - before["since"]) % (2 * STREAMING_TIMEOUT) >= STREAMING_TIMEOUT
    return bool(is_next or timed_out), {**before, "place": place, "last": now, "got": False}


def is_old(stop: float, now: float, every: int) -> bool:
    """Return whether a backup is `every` seconds old. A timer that fires slightly early still counts."""
    return now - stop >= every - 600


def due(backups: Sequence[Mapping[str, Any]], now: float, every: int, *, missed: bool) -> bool:
    """Return whether a store needs a full backup.

    It does if it has none, if the latest is old, or if later WAL is missing.
    """
    fulls = [backup["timestamp"]["stop"] for backup in backups if backup["type"] == "full"]
    return missed or not fulls or is_old(max(fulls), now, every)


def archive_stores(settings: Mapping[str, Any]) -> list[str]:
    """Return the stores that PostgreSQL's archiver pushes to and waits for."""
    return [store for store in settings["stores"] if store != OFFSITE or not settings.get("uploader")]


def skipped_stores(missed: Mapping[str, Mapping[str, Any]], now: float) -> set[str]:
    """Return the stores to skip for now: they failed recently, and archiving continued without them."""
    return {store for store, entry in missed.items() if now - entry["tried"] < RETRY_INTERVAL}


def parse_history(history: str) -> tuple[int, int]:
    """Parse a timeline history file into the parent timeline and the number of the segment where it ended.

    The last line is `<parent timeline> <switchpoint> <reason>` (PostgreSQL, access/transam/timeline.c).
    Raises ValueError if the file has no entries. Segments are 16 MB.
    """
    lines = [line.split() for line in history.splitlines() if line.strip() and not line.startswith("#")]
    if not lines:
        raise ValueError("the timeline history file has no entries")
    high, low = lines[-1][1].split("/")
    return int(lines[-1][0]), ((int(high, 16) << 32) + int(low, 16)) >> 24


def segment_number(segment: str) -> int:
    """Return a segment's number within its timeline, from its file name."""
    return (int(segment[8:16], 16) << 8) + int(segment[16:24], 16)


def unarchived(names: Sequence[str], timeline: int, end: int) -> list[str]:
    """Select from the pg_wal file names the complete segments of a timeline that ended in segment `end`, in order."""
    segment_names = [name for name in names if SEGMENT.fullmatch(name) and int(name[:8], 16) == timeline]
    return sorted(name for name in segment_names if segment_number(name) < end)[-BACKFILL_SEGMENTS:]


# Commands and files


def pgbackrest(config: str, stanza: str, *arguments: str, timeout: float | None = None) -> str:
    """Run pgBackRest with a configuration file. Raises Failed with the end of its output."""
    return command(["pgbackrest", f"--config={config}", f"--stanza={stanza}", *arguments], timeout)


def command(argv: Sequence[str], timeout: float | None) -> str:
    """Run a command and return its output. Raises Failed with the end of its output."""
    try:
        result = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=timeout)
    except subprocess.TimeoutExpired as error:
        raise Failed(f"timed out after {timeout:g} s") from error
    if result.returncode:
        output = re.sub(r"(?m)^\S+ \S+ +P\d+ +", "", (result.stdout + result.stderr)).strip()
        raise Failed(" ".join((output or f"exit status {result.returncode}").split())[-600:])
    return result.stdout


def query(settings: Mapping[str, Any], sql: str) -> str:
    """Query the local server for one value. Raises Failed."""
    argv = ["psql", "-XAtq", "-h", settings["socket"], "-p", str(settings["port"]), "-d", "postgres", "-c", sql]
    result = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=30)
    if result.returncode:
        raise Failed(result.stderr.strip())
    return result.stdout.strip()


def is_leader(settings: Mapping[str, Any]) -> bool:
    """Return whether the local server is the leader, or False if it is down."""
    try:
        return query(settings, "SELECT pg_is_in_recovery()") == "f"
    except (Failed, subprocess.TimeoutExpired):
        return False


def read(name: str) -> dict[str, Any]:
    """Read a state file, or return an empty dict if it is missing."""
    try:
        state = json.loads((STATE / name).read_text(encoding="utf-8"))
    except (OSError, ValueError):
        return {}
    return state if isinstance(state, dict) else {}


def write(name: str, text: str) -> None:
    """Replace a state file atomically."""
    path = STATE / name
    temporary = path.with_name(f".{path.name}.{os.getpid()}")
    temporary.write_text(text, encoding="utf-8")
    temporary.chmod(0o644)
    temporary.replace(path)


@contextlib.contextmanager
def missed_wal() -> Iterator[dict[str, Any]]:
    """Lock and yield the record of stores with missing WAL, and save any changes on exit."""
    with (STATE / "missed.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        missed = read("missed.json")
        before = json.dumps(missed)
        yield missed
        if json.dumps(missed) != before:
            write("missed.json", json.dumps(missed, indent=1) + "\n")


@contextlib.contextmanager
def push_lock() -> Iterator[None]:
    """Serialize WAL pushes and stanza setup.

    Both need the same pgBackRest lock. If a push's background process cannot get it, the push hangs for a minute.
    """
    with (STATE / "push.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


# Archiving


def queued_wal(directory: Path) -> list[Path]:
    """List the .ready files of the WAL queued for archiving. directory: pg_wal."""
    return list((directory / "archive_status").glob("*.ready"))


def archive(settings: Mapping[str, Any], path: str) -> int:
    """Push a WAL file to every store. Exit status 0 allows PostgreSQL to recycle the file.

    While the queue is short, a failing store blocks the file, which pgBackRest has already pushed to the other stores.
    Once the queue exceeds `hold`, archiving continues without that store and records its gap. If all stores fail, files
    queue up to `limit`: accepting writes matters more than a complete archive.
    """
    file = Path(settings["data"], path)
    stanza, now = settings["stanza"], time.time()
    if file.suffix == ".history":
        backfill_wal(settings, file)
    skipped = skipped_stores(read("missed.json"), now)
    # A bucket that is the only store may be too slow without ever failing.
    if archive_stores(settings) == [OFFSITE] and len(queued_wal(file.parent)) << 24 >= settings["limit"]:
        skipped = {OFFSITE}
    reason = "left out"
    if not skipped:
        try:
            with push_lock():
                config = ARCHIVE_CONFIG if settings.get("uploader") else ALL_STORES_CONFIG
                pgbackrest(config, stanza, "archive-push", str(file))
        except Failed as error:
            reason = str(error)
        else:
            with missed_wal() as missed:
                for entry in missed.values():
                    entry.setdefault("until", now)
            return 0
        if not read("missed.json") and len(queued_wal(file.parent)) << 24 < settings["hold"]:
            print(f"{file.name}: {reason}", file=sys.stderr)
            return 1
    return archive_per_store(settings, file, skipped, now)


def archive_per_store(settings: Mapping[str, Any], file: Path, skipped: set[str], now: float) -> int:
    """Push a WAL file to each store separately, except the skipped ones."""
    failed = dict.fromkeys(skipped, "left out")
    for store in archive_stores(settings):
        if store not in skipped:
            try:
                pgbackrest(
                    STORE_CONFIG.format(store), settings["stanza"], "--no-archive-async", "archive-push", str(file)
                )
            except Failed as error:
                failed[store] = str(error)
                print(f"{file.name}: {store}: {error}", file=sys.stderr)
    if len(failed) == len(archive_stores(settings)) and len(queued_wal(file.parent)) << 24 < settings["limit"]:
        with missed_wal() as missed:
            for entry in missed.values():
                entry["tried"] = 0
        return 1
    with missed_wal() as missed:
        for store, reason in failed.items():
            entry = missed.setdefault(store, {"since": now, "file": file.name, "tried": 0})
            entry.pop("until", None)
            if store not in skipped:
                entry.update(tried=now, error=reason)
        for store in missed.keys() - failed.keys():
            missed[store].setdefault("until", now)
    return 0


def backfill_wal(settings: Mapping[str, Any], history: Path) -> None:
    """Push the WAL that a failed previous leader may not have archived. This member received all of it by streaming.

    A segment that a store already has is compared and left unchanged.
    """
    try:
        timeline, end = parse_history(history.read_text(encoding="utf-8"))
    except (OSError, ValueError) as error:
        print(f"{history.name}: {error}", file=sys.stderr)
        return
    for name in unarchived([file.name for file in history.parent.iterdir()], timeline, end):
        for store in archive_stores(settings):
            try:
                push = ("--no-archive-async", "archive-push", str(history.parent / name))
                pgbackrest(STORE_CONFIG.format(store), settings["stanza"], *push)
            except Failed as error:
                print(f"{name}: {store}: {error}", file=sys.stderr)


# WAL for a standby that can no longer stream from the leader


def fetch(settings: Mapping[str, Any], name: str, path: str) -> int:
    """Fetch a WAL segment from any store that has it. Exit status 1 makes PostgreSQL fall back to streaming.

    The store that served the last segment is tried first, because another one may be down and would have to time out.
    """
    if not SEGMENT.fullmatch(name):
        return 1  # history files arrive through streaming replication
    use_stores, state = should_fetch(read("fetch.json"), segment_number(name), time.time())
    write("fetch.json", json.dumps(state) + "\n")
    for store in sorted(settings["stores"], key=lambda store: store != state.get("store")) if use_stores else ():
        with contextlib.suppress(Failed):
            pgbackrest(STORE_CONFIG.format(store), settings["stanza"], "--no-archive-async", "archive-get", name, path)
            write("fetch.json", json.dumps({**state, "last": time.time(), "got": True, "store": store}) + "\n")
            return 0
    if use_stores:  # waiting for a store is not a sign that the standby streamed
        write("fetch.json", json.dumps({**state, "last": time.time()}) + "\n")
    return 1


# Backups


def info(settings: Mapping[str, Any], store: str) -> dict[str, Any]:
    """Return a store's `pgbackrest info` output for the stanza. Raises Failed if the store cannot be read."""
    stanzas = json.loads(
        pgbackrest(STORE_CONFIG.format(store), settings["stanza"], "info", "--output=json", timeout=60)
    )
    stanza: dict[str, Any] = stanzas[0] if stanzas else {}
    for repository in stanza.get("repo", ()):
        if repository["status"]["code"] not in (0, 1, 2, 3):  # 1 and 3: no stanza yet; 2: no backup yet
            raise Failed(repository["status"]["message"])
    return {"backup": [], "archive": [], "db": [], **stanza}


def system(settings: Mapping[str, Any]) -> str:
    """Return the system identifier of the local cluster."""
    return query(settings, "SELECT system_identifier FROM pg_control_system()")


def reject_foreign_cluster(settings: Mapping[str, Any], held: Mapping[str, Any]) -> None:
    """Raise Failed if a store holds backups of another cluster whose data loss has not been confirmed."""
    other = foreign_cluster(held, system(settings), read("given_up.json"))
    if other:
        latest = max((item["timestamp"]["stop"] for item in held["backup"]), default=0)
        timestamp = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(latest))
        raise Failed(
            f"it holds backups of another cluster (latest: {timestamp}) and rejects backups of this one; to start new "
            f"backups alongside them, run: holdfast backup postgresql --confirm-data-loss postgresql/{other}"
        )


def confirm_data_loss(name: str) -> None:
    """Record confirmed data loss for a cluster, so that a store that is down now also accepts new backups later."""
    write("given_up.json", json.dumps({**read("given_up.json"), name: time.time()}) + "\n")


def ensure_stanza(settings: Mapping[str, Any], store: str) -> None:
    """Create the stanza in a new store, or upgrade it in a store with another cluster's backups, which are kept.

    This needs the same lock as archiving, so it is retried.
    """
    for attempt in range(10):
        contents = info(settings, store)
        if contents["db"] and str(contents["db"][-1]["system-id"]) == system(settings):
            if attempt:  # wake the archiver, which sleeps for a minute after three failures
                query(settings, "SELECT pg_reload_conf()")
            return
        reject_foreign_cluster(settings, contents)
        try:
            with push_lock() if store in archive_stores(settings) else contextlib.nullcontext():
                pgbackrest(
                    STORE_CONFIG.format(store),
                    settings["stanza"],
                    f"stanza-{'upgrade' if contents['db'] else 'create'}",
                    timeout=120,
                )
        except Failed:
            if attempt == 9:
                raise
            time.sleep(3)


def back_up(settings: Mapping[str, Any], store: str) -> dict[str, Any]:
    """Take a full backup to one store, expire old backups, and return the statistics. Raises Failed."""
    config, stanza, start = STORE_CONFIG.format(store), settings["stanza"], time.time()
    ensure_stanza(settings, store)
    with missed_wal() as missed:  # resume archiving to this store, or the backup could never complete
        if store in missed:
            missed[store]["tried"] = 0
    pgbackrest(config, stanza, "backup", "--type=full", f"--annotation=member={os.uname().nodename}")
    with missed_wal() as missed:  # pgBackRest has verified that this backup's WAL is archived
        missed.pop(store, None)
    contents = info(settings, store)
    expired, wal_retention = plan_store_retention(contents, time.time(), settings["days"])
    for label in expired:
        pgbackrest(config, stanza, "expire", f"--set={label}")
    pgbackrest(config, stanza, "expire", f"--repo1-retention-archive={wal_retention}")
    latest = filter_by_cluster(contents, system(settings))["backup"][-1]
    return {**statistics(latest), "seconds": round(time.time() - start, 1)}


def statistics(backup: Mapping[str, Any]) -> dict[str, Any]:
    """Summarize a backup from `pgbackrest info`."""
    start, stop = backup["timestamp"]["start"], backup["timestamp"]["stop"]
    return {
        "label": backup["label"],
        "start": start,
        "stop": stop,
        "seconds": stop - start,
        "bytes": backup["info"]["size"],
        "stored_bytes": backup["info"]["repository"]["delta"],
    }


def run(given: Mapping[str, Any], *, only_due: bool) -> int:
    """Back up to each store in turn. Fail only if every store needs a backup and none gets one.

    The metrics cover every store. One that fails keeps the time of its latest backup, which the alert depends on.
    """
    with (STATE / "run.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        (STATE / "metrics").mkdir(exist_ok=True)
        (STATE / "metrics").chmod(0o755)  # readable by collectors, regardless of the umask
        if not is_leader(given):
            print("not the leader: nothing to do")
            write("run.json", json.dumps({"leader": False, "finished": time.time()}) + "\n")
            return 0
        # A store without a stanza blocks archiving to all stores, and a backup waits for its WAL: create stanzas first.
        for store in archive_stores(given):
            with contextlib.suppress(Failed, subprocess.TimeoutExpired):  # the backup to this store reports the error
                ensure_stanza(given, store)
        latest = {store: entry for store, entry in read("latest.json").items() if store in given["stores"]}
        results: dict[str, Any] = {}
        not_due = []
        for store in given["stores"]:
            missed = store in read("missed.json")
            # The latest known backup decides if the store cannot be read.
            needed = not only_due or missed or is_old(latest.get(store, {}).get("stop", 0), time.time(), given["every"])
            try:
                contents = filter_by_cluster(info(given, store), system(given))["backup"]
                if contents:
                    latest[store] = statistics(contents[-1])
                needed = not only_due or due(contents, time.time(), given["every"], missed=missed)
                if needed:
                    results[store] = latest[store] = back_up(given, store)
                    print("{}: {label}, {bytes} bytes, {seconds} s".format(store, **results[store]))
            except (Failed, subprocess.TimeoutExpired) as error:
                results[store] = {"error": str(error)}
                print(f"{store}: {error}", file=sys.stderr)
            if not needed:
                not_due.append(store)
        write("latest.json", json.dumps(latest, indent=1) + "\n")
        status = {store: {**latest.get(store, {}), **results.get(store, {})} for store in given["stores"]}
        for name in ("metrics/backup.prom", "backup.prom"):  # older collectors read the second path
            write(name, metrics(given["stanza"], status, given["every"]))
        if not results:
            print("every store has a recent backup")
            return 0
        summary = {"leader": True, "finished": time.time(), "stores": results, "not_due": not_due}
        write("run.json", json.dumps(summary, indent=1) + "\n")
    return int(not not_due and all("error" in entry for entry in results.values()))


def metrics(stanza: str, stores: Mapping[str, Mapping[str, Any]], every: float) -> str:
    """Format the status of each store in the Prometheus text format, for a textfile collector."""
    gauges: list[tuple[str, str, Callable[[Mapping[str, Any]], Any]]] = [
        ("success", "Whether the newest attempt worked", lambda entry: int("error" not in entry)),
        ("finished_timestamp_seconds", "When the latest backup finished", lambda entry: entry.get("stop")),
        ("duration_seconds", "How long it took", lambda entry: entry.get("seconds")),
        ("interval_seconds", "Time until the next backup is due", lambda _: every),
        ("size_bytes", "Size of the backed-up database", lambda entry: entry.get("bytes")),
        ("stored_bytes", "Size of the backup in the store", lambda entry: entry.get("stored_bytes")),
    ]
    lines = []
    for name, text, value in gauges:
        lines += [f"# HELP holdfast_backup_{name} {text}.", f"# TYPE holdfast_backup_{name} gauge"]
        lines += [
            f'holdfast_backup_{name}{{service="postgresql",stanza="{stanza}",store="{store}"}} {value(entry)}'
            for store, entry in stores.items()
            if value(entry) is not None
        ]
    return "\n".join(lines) + "\n"


def segments(settings: Mapping[str, Any], store: str, held: Mapping[str, Any]) -> set[str]:
    """Return the names of all of this cluster's WAL segments in a store."""
    names: set[str] = set()
    config = STORE_CONFIG.format(store)
    for entry in held["archive"]:
        path = f"archive/{settings['stanza']}/{entry['id']}"
        if store == OFFSITE:
            listed = command([*LIST_BUCKET, config, path], timeout=300)
        else:
            listed = pgbackrest(config, settings["stanza"], "repo-ls", "--recurse", path, timeout=120)
        names |= set(ARCHIVED_SEGMENT.findall(listed))
    return names


def upload_lag() -> float | None:
    """Return the seconds since the bucket last had all complete WAL, or None if the uploader has not reported."""
    try:
        return time.time() - float((STATE / SYNCED_FILE).read_text(encoding="utf-8").split()[-1])
    except OSError:
        return None


def report(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Collect the input for the health check: whether this member is the leader and, if so, backup and archiver status.

    gap: the first segment that is needed for the point-in-time recovery window and is missing from all stores. The
    off-site bucket must suffice alone, so it has its own `gap`, since its latest backup, and its `lag`.
    """
    if not is_leader(settings):
        return {"leader": False}
    stores: dict[str, Any] = {}
    wal: set[str] = set()
    starts: list[str] = []
    for store in settings["stores"]:
        try:
            contents = info(settings, store)
            reject_foreign_cluster(settings, contents)
            contents = filter_by_cluster(contents, system(settings))
            wal_retention = plan_retention(contents["backup"], time.time(), settings["days"])[1]
            starts += [item["archive"]["start"] for item in contents["backup"] if item["type"] == "full"][
                -wal_retention:
            ][:1]
            names = segments(settings, store, contents)
            wal |= names
            stores[store] = {"backups": contents["backup"], "archive": contents["archive"]}
            if store not in archive_stores(settings) and contents["backup"]:
                stores[store].update(gap=gap(names, contents["backup"][-1]["archive"]["start"]), lag=upload_lag())
        except (Failed, subprocess.TimeoutExpired) as error:
            stores[store] = {"error": str(error)}
    ready_files = queued_wal(Path(settings["data"], "pg_wal"))
    ages = [time.time() - ready_file.stat().st_mtime for ready_file in ready_files if ready_file.exists()]
    return {
        "leader": True,
        "now": time.time(),
        "stores": stores,
        "missed": read("missed.json"),
        "gap": gap(
            wal | {ready_file.stem for ready_file in ready_files if SEGMENT.fullmatch(ready_file.stem)}, min(starts)
        )
        if starts
        else "",
        "waiting": len(ready_files),
        "waiting_seconds": max(ages, default=0),
        "last": read("run.json"),
    }


def main() -> int:
    settings = json.loads(CONFIG.read_text(encoding="utf-8"))
    os.umask(0o027)
    if sys.argv[1] == "archive":
        return archive(settings, sys.argv[2])
    if sys.argv[1] == "fetch":
        return fetch(settings, sys.argv[2], sys.argv[3])
    if sys.argv[1] == "give-up":
        confirm_data_loss(sys.argv[2])
        return 0
    if sys.argv[1] in ("due", "now"):
        return run(settings, only_due=sys.argv[1] == "due")
    print(json.dumps(report(settings)))
    return 0


if __name__ == "__main__":
    sys.exit(main())
