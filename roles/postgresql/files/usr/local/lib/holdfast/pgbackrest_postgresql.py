#!/usr/bin/python3
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backups of this member's cluster with pgBackRest, when the member is the leader. Runs as postgres.

`archive FILE` is PostgreSQL's archive_command, `fetch FILE PATH` the restore_command of a standby. `now` makes a full
copy in every store, `due` in those whose newest is too old, `report` prints as JSON what is there. `give-up SYSTEM`
lets stores that hold copies of that other cluster take ours beside them.

Each store has a configuration of its own beside the one that names all of them: one store's trouble is then never
another one's.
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
ALL = "/etc/pgbackrest/pgbackrest.conf"
ONE = "/etc/pgbackrest/stores/{}.conf"
DAY = 86400
SEGMENT = re.compile(r"[0-9A-F]{24}")
# Seconds after which a store that was left out is asked again.
AGAIN = 600
# Seconds that the leader gets to stream a segment before the stores are asked for it, and that a spell of asking lasts.
PATIENCE = 60
# A standby that cannot stream retries every wal_retrieve_retry_interval. After so many seconds of silence it streamed.
STREAMED = 15
# Segments of the timeline before that a new leader offers to the stores.
OFFERED = 64


class Failed(Exception):
    """A program did not do its work; the text is what it said."""


# Decisions


def thin(backups: Sequence[Mapping[str, Any]], now: float, days: int) -> tuple[list[str], int]:
    """Which full copies of one cluster to give up, oldest first, and for how many of the newest all WAL is kept.

    backups: as `pgbackrest info` prints them, oldest first; days: the span within which every moment can be restored.
    Everything within the span stays, and the newest copy before it, where that restore begins. Of what is older the
    first one of each week (ISO 8601) stays; pgBackRest itself gives those up after their own time. A copy with damaged
    pages takes nobody's place.
    """
    fulls = [backup for backup in backups if backup["type"] == "full"]
    recent = [backup for backup in fulls if backup["timestamp"]["stop"] >= now - days * DAY]
    older = fulls[: len(fulls) - len(recent)]
    useful = [backup for backup in older if not backup.get("error")] or older
    weeks: dict[tuple[int, int], str] = {}
    for backup in useful:
        year, week, _ = datetime.fromtimestamp(backup["timestamp"]["stop"], timezone.utc).isocalendar()
        weeks.setdefault((year, week), backup["label"])
    kept = {*weeks.values(), *(backup["label"] for backup in useful[-1:])}
    return [backup["label"] for backup in older if backup["label"] not in kept], max(1, len(recent) + bool(older))


def own(held: Mapping[str, Any], system: str) -> dict[str, Any]:
    """Of what a store holds, the copies and the WAL of one cluster: those of one that was given up lie beside them."""
    numbers = {entry["id"] for entry in held["db"] if str(entry["system-id"]) == system}
    return {name: [one for one in held[name] if one["database"]["id"] in numbers] for name in ("backup", "archive")}


def thin_all(held: Mapping[str, Any], now: float, days: int) -> tuple[list[str], int]:
    """`thin` for each cluster of a store. pgBackRest takes one number for all: the one that leaves each its WAL."""
    systems = {str(entry["system-id"]) for entry in held["db"]}
    each = [thin(own(held, system)["backup"], now, days) for system in sorted(systems)]
    return [label for surplus, _ in each for label in surplus], max(whole for _, whole in each)


def stranger(held: Mapping[str, Any], system: str, given_up: Mapping[str, Any]) -> str:
    """The cluster of a store's newest copy, when ours would take its place and nobody has given it up; else empty.

    A cluster that the store knows from before comes back by a restore, which somebody asked for.
    """
    systems = {entry["id"]: str(entry["system-id"]) for entry in held["db"]}
    if not held["backup"] or system in systems.values():
        return ""
    newest = max(held["backup"], key=lambda backup: backup["timestamp"]["stop"])
    other = systems[newest["database"]["id"]]
    return "" if other in given_up else other


def gap(names: Iterable[str], start: str) -> str:
    """The first WAL segment that is missing from `start` on, on any timeline; empty when there is none.

    names: those of all segments that there are. A timeline begins in the segment in which an older one ended, and after
    a restore anywhere before.
    """
    lines: dict[int, set[int]] = {}
    for name in names:
        if name >= start:
            lines.setdefault(int(name[:8], 16), set()).add(number(name))
    ended = number(start) - 1
    for line, there in sorted(lines.items()):
        first = min(there) if min(there) <= ended + 1 else ended + 1
        for place in range(first, max(there)):
            if place not in there:
                return f"{line:08X}{place >> 8:08X}{place & 0xFF:08X}"
        ended = max(ended, *there)
    return ""


def starving(before: Mapping[str, Any], place: int, now: float) -> tuple[bool, dict[str, Any]]:
    """Whether a standby that asks for a segment can't get it from the leader; and what to remember of this.

    place: the segment's number; before: what was remembered, `got` when the one before came from a store. PostgreSQL
    asks here first whenever streaming ends. In a failover it would wait for stores that are down with the leader, so
    only who asks for the same one for a minute gets it here, and then every other minute, and all that follow it.
    That minute must be uninterrupted: on a quiet cluster, unrelated reconnects ask for the same segment too.
    """
    follows = before.get("got") and place == before["place"] + 1
    silence = PATIENCE if follows else STREAMED
    if now - before.get("last", 0) > silence or not (follows or place == before.get("place")):
        return False, {"place": place, "since": now, "last": now}
    waits = (now - before["since"]) % (2 * PATIENCE) >= PATIENCE
    return bool(follows or waits), {**before, "place": place, "last": now, "got": False}


def due(backups: Sequence[Mapping[str, Any]], now: float, every: int, *, missed: bool) -> bool:
    """Whether a store needs a full copy: there is none, it is as old as the schedule (seconds) allows, or WAL is
    missing after it. A timer that comes a little early counts."""
    fulls = [backup["timestamp"]["stop"] for backup in backups if backup["type"] == "full"]
    return missed or not fulls or now - max(fulls) >= every - 600


def left_out(missed: Mapping[str, Mapping[str, Any]], now: float) -> set[str]:
    """The stores that are not to be asked yet: they failed a short while ago, and the others went on without them."""
    return {store for store, entry in missed.items() if now - entry["tried"] < AGAIN}


def switched(history: str) -> tuple[int, int]:
    """The timeline before, and the number of the segment in which it ended, from a timeline's history file.

    The last line of it is `<parent timeline> <switchpoint> <reason>` (PostgreSQL, access/transam/timeline.c).
    Raises ValueError for a file without lines. Segments have 16 MB.
    """
    lines = [line.split() for line in history.splitlines() if line.strip() and not line.startswith("#")]
    if not lines:
        raise ValueError("the history has no line")
    high, low = lines[-1][1].split("/")
    return int(lines[-1][0]), ((int(high, 16) << 32) + int(low, 16)) >> 24


def number(segment: str) -> int:
    """The number of a segment on its timeline, from its file name."""
    return (int(segment[8:16], 16) << 8) + int(segment[16:24], 16)


def unarchived(names: Sequence[str], timeline: int, end: int) -> list[str]:
    """Of the files in pg_wal, the complete segments of a timeline that ended in segment `end`, in order."""
    whole = [name for name in names if SEGMENT.fullmatch(name) and int(name[:8], 16) == timeline]
    return sorted(name for name in whole if number(name) < end)[-OFFERED:]


# Programs and files


def pgbackrest(config: str, stanza: str, *arguments: str, timeout: float | None = None) -> str:
    """Run pgBackRest with a configuration file. Raises Failed with the last of what it said."""
    argv = ["pgbackrest", f"--config={config}", f"--stanza={stanza}", *arguments]
    try:
        done = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=timeout)
    except subprocess.TimeoutExpired as error:
        raise Failed(f"no answer within {timeout:g} s") from error
    if done.returncode:
        said = re.sub(r"(?m)^\S+ \S+ +P\d+ +", "", (done.stdout + done.stderr)).strip()
        raise Failed(" ".join((said or f"exit status {done.returncode}").split())[-600:])
    return done.stdout


def ask(given: Mapping[str, Any], sql: str) -> str:
    """One value from the server here. Raises Failed."""
    argv = ["psql", "-XAtq", "-h", given["socket"], "-p", str(given["port"]), "-d", "postgres", "-c", sql]
    done = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=30)
    if done.returncode:
        raise Failed(done.stderr.strip())
    return done.stdout.strip()


def leads(given: Mapping[str, Any]) -> bool:
    """Whether the server here is the leader. A server that is down is none."""
    try:
        return ask(given, "SELECT pg_is_in_recovery()") == "f"
    except (Failed, subprocess.TimeoutExpired):
        return False


def read(name: str) -> dict[str, Any]:
    """A file of the state; empty when there is none."""
    try:
        held = json.loads((STATE / name).read_text(encoding="utf-8"))
    except (OSError, ValueError):
        return {}
    return held if isinstance(held, dict) else {}


def write(name: str, text: str) -> None:
    """Replace a file of the state, whole or not at all."""
    path = STATE / name
    temporary = path.with_name(f".{path.name}.{os.getpid()}")
    temporary.write_text(text, encoding="utf-8")
    temporary.chmod(0o644)
    temporary.replace(path)


@contextlib.contextmanager
def missed_wal() -> Iterator[dict[str, Any]]:
    """Hold the record of stores that miss WAL alone, change it, and have it written at the end."""
    with (STATE / "missed.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        held = read("missed.json")
        before = json.dumps(held)
        yield held
        if json.dumps(held) != before:
            write("missed.json", json.dumps(held, indent=1) + "\n")


@contextlib.contextmanager
def apart() -> Iterator[None]:
    """Keep pushes of WAL and preparations of stores apart: they need the same lock of pgBackRest, and a push whose
    background process does not get it waits for that process for a minute."""
    with (STATE / "push.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


# Archiving


def waiting(directory: Path) -> list[Path]:
    """The marks of WAL files that wait to be archived. directory: pg_wal."""
    return list((directory / "archive_status").glob("*.ready"))


def archive(given: Mapping[str, Any], path: str) -> int:
    """Push a file to every store. 0 tells PostgreSQL that it may give it up.

    A store that fails holds up the file while few are waiting; pgBackRest has pushed it to the others by then. When
    more wait than `hold` allows, the others go on without that store, and what it misses is remembered. When none takes
    it, files wait up to `limit`: a server that writes comes before an archive that is whole.
    """
    file = Path(given["data"], path)
    stanza, now = given["stanza"], time.time()
    if file.suffix == ".history":
        offer(given, file)
    out = left_out(read("missed.json"), now)
    trouble = "left out"
    if not out:
        try:
            with apart():
                pgbackrest(ALL, stanza, "archive-push", str(file))
        except Failed as error:
            trouble = str(error)
        else:
            with missed_wal() as missed:
                for entry in missed.values():
                    entry.setdefault("until", now)
            return 0
        if not read("missed.json") and len(waiting(file.parent)) << 24 < given["hold"]:
            print(f"{file.name}: {trouble}", file=sys.stderr)
            return 1
    return archive_apart(given, file, out, now)


def archive_apart(given: Mapping[str, Any], file: Path, out: set[str], now: float) -> int:
    """Push a file to each store by itself, but for those that are left out."""
    failed = dict.fromkeys(out, "left out")
    for store in given["stores"]:
        if store not in out:
            try:
                pgbackrest(ONE.format(store), given["stanza"], "--no-archive-async", "archive-push", str(file))
            except Failed as error:
                failed[store] = str(error)
                print(f"{file.name}: {store}: {error}", file=sys.stderr)
    if len(failed) == len(given["stores"]) and len(waiting(file.parent)) << 24 < given["limit"]:
        with missed_wal() as missed:
            for entry in missed.values():
                entry["tried"] = 0
        return 1
    with missed_wal() as missed:
        for store, reason in failed.items():
            entry = missed.setdefault(store, {"since": now, "file": file.name})
            entry.pop("until", None)
            if store not in out:
                entry.update(tried=now, error=reason)
        for store in missed.keys() - failed.keys():
            missed[store].setdefault("until", now)
    return 0


def offer(given: Mapping[str, Any], history: Path) -> None:
    """Push what the leader before may have left unarchived when it died; it streamed all of it to here.

    A segment that a store has already is compared and left alone.
    """
    try:
        timeline, end = switched(history.read_text(encoding="utf-8"))
    except (OSError, ValueError) as error:
        print(f"{history.name}: {error}", file=sys.stderr)
        return
    for name in unarchived([file.name for file in history.parent.iterdir()], timeline, end):
        for store in given["stores"]:
            try:
                push = ("--no-archive-async", "archive-push", str(history.parent / name))
                pgbackrest(ONE.format(store), given["stanza"], *push)
            except Failed as error:
                print(f"{name}: {store}: {error}", file=sys.stderr)


# A standby that the leader can't serve any more


def fetch(given: Mapping[str, Any], name: str, path: str) -> int:
    """Get a WAL segment out of whichever store has it. 1 tells PostgreSQL to go on without it, and to stream.

    The store that gave the last one is asked first: another one may be down, and is waited for.
    """
    if not SEGMENT.fullmatch(name):
        return 1  # histories come with the stream
    asks, state = starving(read("fetch.json"), number(name), time.time())
    write("fetch.json", json.dumps(state) + "\n")
    for store in sorted(given["stores"], key=lambda store: store != state.get("store")) if asks else ():
        with contextlib.suppress(Failed):
            pgbackrest(ONE.format(store), given["stanza"], "--no-archive-async", "archive-get", name, path)
            write("fetch.json", json.dumps({**state, "last": time.time(), "got": True, "store": store}) + "\n")
            return 0
    if asks:  # waiting for a store is not a sign that the standby streamed
        write("fetch.json", json.dumps({**state, "last": time.time()}) + "\n")
    return 1


# Backups


def info(given: Mapping[str, Any], store: str) -> dict[str, Any]:
    """What a store holds of the stanza, as `pgbackrest info` prints it. Raises Failed when it can't be told."""
    answer = json.loads(pgbackrest(ONE.format(store), given["stanza"], "info", "--output=json", timeout=60))
    stanza: dict[str, Any] = answer[0] if answer else {}
    for repository in stanza.get("repo", ()):
        if repository["status"]["code"] not in (0, 1, 2, 3):  # 1 and 3 no stanza yet, 2 no backup yet
            raise Failed(repository["status"]["message"])
    return {"backup": [], "archive": [], "db": [], **stanza}


def system(given: Mapping[str, Any]) -> str:
    """The identifier of the cluster here."""
    return ask(given, "SELECT system_identifier FROM pg_control_system()")


def refuse_stranger(given: Mapping[str, Any], held: Mapping[str, Any]) -> None:
    """Raise Failed when a store holds the copies of another cluster, and nobody has given that one up."""
    other = stranger(held, system(given), read("given_up.json"))
    if other:
        ended = max((one["timestamp"]["stop"] for one in held["backup"]), default=0)
        moment = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(ended))
        raise Failed(
            f"it holds the copies of another cluster, the newest of {moment}, and takes none of this one; to begin "
            f"anew beside them: holdfast backup postgresql --confirm-data-loss postgresql/{other}"
        )


def give_up(name: str) -> None:
    """Remember that the copies of this cluster may be left behind: a store that is down takes ours when it is back."""
    write("given_up.json", json.dumps({**read("given_up.json"), name: time.time()}) + "\n")


def make_stanza(given: Mapping[str, Any], store: str) -> None:
    """Prepare a store that is new, or that another cluster's copies lie in: those stay where they are, beside ours.

    It needs the lock that archiving holds too, so more than one attempt.
    """
    for attempt in range(10):
        held = info(given, store)
        if held["db"] and str(held["db"][-1]["system-id"]) == system(given):
            if attempt:  # the archiver is told, for it rests for a minute after three failures
                ask(given, "SELECT pg_reload_conf()")
            return
        refuse_stranger(given, held)
        try:
            with apart():
                pgbackrest(
                    ONE.format(store), given["stanza"], f"stanza-{'upgrade' if held['db'] else 'create'}", timeout=120
                )
        except Failed:
            if attempt == 9:
                raise
            time.sleep(3)


def back_up(given: Mapping[str, Any], store: str) -> dict[str, Any]:
    """Make a full copy in one store and give up what is too old. Returns its figures; raises Failed."""
    config, stanza, begin = ONE.format(store), given["stanza"], time.time()
    make_stanza(given, store)
    with missed_wal() as missed:  # its WAL has to come here again, or the copy would never be whole
        if store in missed:
            missed[store]["tried"] = 0
    pgbackrest(config, stanza, "backup", "--type=full", f"--annotation=member={os.uname().nodename}")
    with missed_wal() as missed:  # pgBackRest has made sure that the WAL of this copy is there
        missed.pop(store, None)
    everything = info(given, store)
    surplus, whole = thin_all(everything, time.time(), given["days"])
    for label in surplus:
        pgbackrest(config, stanza, "expire", f"--set={label}")
    pgbackrest(config, stanza, "expire", f"--repo1-retention-archive={whole}")
    newest = own(everything, system(given))["backup"][-1]
    return {
        "label": newest["label"],
        "start": newest["timestamp"]["start"],
        "stop": newest["timestamp"]["stop"],
        "seconds": round(time.time() - begin, 1),
        "bytes": newest["info"]["size"],
        "stored_bytes": newest["info"]["repository"]["delta"],
    }


def run(given: Mapping[str, Any], *, only_due: bool) -> int:
    """Back up to each store, one after the other. Fails when none took it; `report` tells of each."""
    with (STATE / "run.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        (STATE / "metrics").mkdir(exist_ok=True)
        (STATE / "metrics").chmod(0o755)  # collectors read it, whatever umask made it
        if not leads(given):
            print("not the leader: nothing to do")
            write("run.json", json.dumps({"leader": False, "finished": time.time()}) + "\n")
            return 0
        # WAL that one store can't take yet is held up for all, and a copy waits for its own: so they come before it.
        for store in given["stores"]:
            with contextlib.suppress(Failed, subprocess.TimeoutExpired):  # the copy there fails with it
                make_stanza(given, store)
        stores: dict[str, Any] = {}
        for store in given["stores"]:
            try:
                missed = store in read("missed.json")
                held = own(info(given, store), system(given))["backup"]
                if only_due and not due(held, time.time(), given["every"], missed=missed):
                    continue
                stores[store] = back_up(given, store)
                print("{}: {label}, {bytes} bytes, {seconds} s".format(store, **stores[store]))
            except (Failed, subprocess.TimeoutExpired) as error:
                stores[store] = {"error": str(error)}
                print(f"{store}: {error}", file=sys.stderr)
        if not stores:
            print("every store has a copy that is new enough")
            return 0
        done = {"leader": True, "finished": time.time(), "stores": stores}
        write("run.json", json.dumps(done, indent=1) + "\n")
        for name in ("metrics/backup.prom", "backup.prom"):  # the second one is where collectors of before read it
            write(name, metrics(given["stanza"], stores, given["every"]))
    return int(all("error" in entry for entry in stores.values()))


def metrics(stanza: str, stores: Mapping[str, Mapping[str, Any]], every: float) -> str:
    """The last run as a file for a metrics collector, in the text format of Prometheus."""
    figures: list[tuple[str, str, Callable[[Mapping[str, Any]], Any]]] = [
        ("success", "Whether the newest attempt worked", lambda entry: int("error" not in entry)),
        ("finished_timestamp_seconds", "When the newest copy was finished", lambda entry: entry.get("stop")),
        ("duration_seconds", "How long it took", lambda entry: entry.get("seconds")),
        ("interval_seconds", "Time until the next backup is due", lambda _: every),
        ("size_bytes", "Size of the database in it", lambda entry: entry.get("bytes")),
        ("stored_bytes", "Size of it in the store", lambda entry: entry.get("stored_bytes")),
    ]
    lines = []
    for name, text, value in figures:
        lines += [f"# HELP holdfast_backup_{name} {text}.", f"# TYPE holdfast_backup_{name} gauge"]
        lines += [
            f'holdfast_backup_{name}{{service="postgresql",stanza="{stanza}",store="{store}"}} {value(entry)}'
            for store, entry in stores.items()
            if value(entry) is not None
        ]
    return "\n".join(lines) + "\n"


def segments(given: Mapping[str, Any], store: str, held: Mapping[str, Any]) -> set[str]:
    """Names of all WAL segments that a store holds of our cluster."""
    found: set[str] = set()
    for entry in held["archive"]:
        path = f"archive/{given['stanza']}/{entry['id']}"
        listed = pgbackrest(ONE.format(store), given["stanza"], "repo-ls", "--recurse", path, timeout=120)
        found |= {line.rpartition("/")[2][:24] for line in listed.splitlines() if "/" in line}
    return {name for name in found if SEGMENT.fullmatch(name)}


def report(given: Mapping[str, Any]) -> dict[str, Any]:
    """What there is, for a judgement: whether this member leads, and if so each store's copies and the archiver.

    gap: the first segment that no store has, of those with which any moment within the span could be restored.
    """
    if not leads(given):
        return {"leader": False}
    stores: dict[str, Any] = {}
    wal: set[str] = set()
    begins: list[str] = []
    for store in given["stores"]:
        try:
            held = info(given, store)
            refuse_stranger(given, held)
            held = own(held, system(given))
            whole = thin(held["backup"], time.time(), given["days"])[1]
            begins += [one["archive"]["start"] for one in held["backup"] if one["type"] == "full"][-whole:][:1]
            wal |= segments(given, store, held)
            stores[store] = {"backups": held["backup"], "archive": held["archive"]}
        except (Failed, subprocess.TimeoutExpired) as error:
            stores[store] = {"error": str(error)}
    marks = waiting(Path(given["data"], "pg_wal"))
    ages = [time.time() - mark.stat().st_mtime for mark in marks if mark.exists()]
    return {
        "leader": True,
        "now": time.time(),
        "stores": stores,
        "missed": read("missed.json"),
        "gap": gap(wal | {mark.stem for mark in marks if SEGMENT.fullmatch(mark.stem)}, min(begins)) if begins else "",
        "waiting": len(marks),
        "waiting_seconds": max(ages, default=0),
        "last": read("run.json"),
    }


def main() -> int:
    given = json.loads(CONFIG.read_text(encoding="utf-8"))
    os.umask(0o027)
    if sys.argv[1] == "archive":
        return archive(given, sys.argv[2])
    if sys.argv[1] == "fetch":
        return fetch(given, sys.argv[2], sys.argv[3])
    if sys.argv[1] == "give-up":
        give_up(sys.argv[2])
        return 0
    if sys.argv[1] in ("due", "now"):
        return run(given, only_due=sys.argv[1] == "due")
    print(json.dumps(report(given)))
    return 0


if __name__ == "__main__":
    sys.exit(main())
