# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Back up a service's data to restic repositories. A service script produces the data, which is encrypted on the host.

This file is both the library of the `restic` module and the script that a service's role installs on a member for its
backup timer. It must therefore import only the standard library, and nothing from this collection.

A service provides one JSON file, readable only by root, whose keys are the fields of Settings.
"""

from __future__ import annotations

import fcntl
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

NOT_MY_TURN = 75  # exit status of a service's script when another member takes the backup (EX_TEMPFAIL)
NO_REPOSITORY = 10  # restic's exit status (https://restic.readthedocs.io/en/stable/075_scripting.html#exit-codes)
# Before 0.17, every error has status 1. Debian 12 has restic 0.14, and Ubuntu 24.04 has 0.16.
NO_REPOSITORY_MESSAGE = re.compile("unable to open config file: (Lstat: file|Stat: The specified key) does not exist")
LOCKED_MESSAGE = "repository is already locked"
LOCK_TIMEOUT, LOCK_INTERVAL = 60.0, 5.0
CACHE = "/var/cache/holdfast/restic"
MANIFEST = "manifest.json"
#: The name of every service's repository in the off-site bucket.
OFFSITE = "offsite"
TIMERS = Path("/etc/systemd/system")
# As in the timer's service. A task inherits the PATH of sudo, which may omit the directories that roles install to.
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
# Manual and pre-upgrade backups are rollback points for the next change, so they are kept for days instead of hours.
ON_DEMAND_TAG = "on-demand"
ON_DEMAND_DAYS = 14


class BackupError(Exception):
    """A backup could not be created, found or read. The message names the backup, the repository and the cause."""


@dataclass(frozen=True)
class Settings:
    """A service's backup settings.

    produce is the script that writes the data into the directory passed as its last argument, prints its statistics
    as JSON, and may exit with NOT_MY_TURN; environment is its environment. repositories maps names to URLs.
    password_file and ssh_config hold the passphrase and the SSH settings. every is the backup interval in seconds,
    and keep is the retention policy. s3 has restic's `options` and `environment` for the off-site bucket.
    """

    service: str
    cluster: str
    produce: Sequence[str]
    repositories: Mapping[str, str]
    password_file: str
    ssh_config: str
    every: int
    keep: Mapping[str, int]
    environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    state: str = "/var/lib/holdfast/backup"
    s3: Mapping[str, Any] = field(default_factory=dict, repr=False)

    @property
    def home(self) -> Path:
        """The directory with the service's latest backup data and the result of the last run."""
        return Path(self.state, self.service)


@dataclass(frozen=True)
class StoredBackup:
    """One backup: its repository, its restic snapshot ID and its creation time (Unix time)."""

    repository: str
    id: str
    time: float

    @classmethod
    def of(cls, chosen: Mapping[str, Any]) -> StoredBackup:
        """Create a snapshot from the result of the `restic` module."""
        return cls(chosen["repository"], chosen["id"], float(chosen["time"]))

    def __str__(self) -> str:
        return f"{self.id[:8]} of {format_time(self.time)} in {self.repository}"


def format_time(seconds: float) -> str:
    """Format a time as ISO 8601 in UTC, for both messages and metrics."""
    return datetime.fromtimestamp(seconds, timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def parse_time(text: str) -> float:
    """Convert an ISO 8601 time to Unix time, assuming UTC if it has no offset. Raises BackupError."""
    # restic reports nanoseconds without trailing zeros, and Python before 3.11 reads only three or six digits.
    normalized = re.sub(r"\.\d+", lambda fraction: f"{fraction[0]:0<7.7}", text.strip()).replace("Z", "+00:00")
    try:
        parsed = datetime.fromisoformat(normalized)
    except ValueError:
        raise BackupError(f"{text!r} is not a valid time; use a format such as 2026-11-21T10:00:00Z") from None
    return (parsed if parsed.tzinfo else parsed.replace(tzinfo=timezone.utc)).timestamp()


def parse_target_time(text: str) -> float:
    """Convert a past time with a time zone, as an operator types it, to Unix time. Raises BackupError."""
    seconds = parse_time(re.sub(r"\s*UTC$", "Z", text.strip()))
    if not re.search(r":\d\d(\.\d+)?\s*(Z|UTC|[+-]\d\d(:?\d\d)?)$", text.strip()):
        raise BackupError(f"{text!r} has no time zone; use a format such as 2026-11-21T10:00:00Z")
    if seconds > time.time():
        raise BackupError(f"{text!r} is in the future; it is now {format_time(time.time())}")
    return seconds


def choose(backups: Sequence[StoredBackup], wanted: str = "") -> StoredBackup:
    """Select a backup: the latest if the selector is empty, the latest before it if it is a time, otherwise by ID.

    Raises BackupError if no backup matches.
    """
    ordered = sorted(backups, key=lambda backup: backup.time)
    if not ordered:
        raise BackupError("no reachable repository has a backup")
    if not wanted:
        return ordered[-1]
    matching = [
        backup for backup in ordered if re.fullmatch(r"[0-9a-f]{8,64}", wanted) and backup.id.startswith(wanted)
    ]
    if matching:
        return matching[-1]
    if re.fullmatch(r"[0-9a-f]{8,64}", wanted):
        raise BackupError(f"no reachable repository has backup {wanted}; the latest is {ordered[-1]}")
    before = [backup for backup in ordered if backup.time <= parse_time(wanted)]
    if not before:
        raise BackupError(f"no backup is older than {wanted}; the oldest is {ordered[0]}")
    return before[-1]


def select(listings: Mapping[str, Sequence[StoredBackup] | str], wanted: str = "") -> tuple[StoredBackup, list[str]]:
    """Return the backup that `choose` selects, and the error of each unreadable repository. Raises BackupError."""
    errors = [f"repository {name}: {listing}" for name, listing in listings.items() if isinstance(listing, str)]
    backups = [backup for listing in listings.values() if not isinstance(listing, str) for backup in listing]
    try:
        return choose(backups, wanted), errors
    except BackupError as error:
        raise BackupError("; ".join([str(error), *errors])) from error


def interval(settings: Settings, last: float) -> float:
    """Seconds from a backup at `last` until its timer starts the next one, and at least `settings.every`."""
    try:
        timer = (TIMERS / f"holdfast-backup-{settings.service}.timer").read_text(encoding="utf-8")
        calendar = timer.partition("\nOnCalendar=")[2].partition("\n")[0]
        argv = ["systemd-analyze", "calendar", f"--base-time=@{last:.0f}", "--", calendar]
        output = subprocess.run(argv, capture_output=True, text=True, timeout=30, check=True).stdout
    except (OSError, subprocess.SubprocessError):
        return settings.every
    match = re.search(r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d) UTC", output.partition("Next elapse")[2])
    return max(settings.every, parse_time(match[1]) - last if match else 0)


def find_problems(
    settings: Settings,
    listings: Mapping[str, Sequence[StoredBackup] | str],
    *,
    since: float,
    now: float,
    grace: float = 1.5,
) -> list[str]:
    """Return the problems with a service's backups.

    listings maps each repository to its backups or its read error. since is the time when backups were configured: the
    first backup gets as much time as any other.
    """
    problems = []
    for name in settings.repositories:
        listing = listings.get(name, "it was not checked")
        if isinstance(listing, str):
            problems.append(f"repository {name}: {listing}")
            continue
        latest = max((snapshot.time for snapshot in listing), default=0.0)
        last = max(latest, since)
        due = interval(settings, last)
        if now - last > due + (grace - 1) * settings.every:
            age = f"the latest backup is {(now - latest) / 3600:.1f} h old" if latest else "there is no backup"
            problems.append(f"repository {name}: {age}, but one is due every {due / 3600:.3g} h")
    return problems


def metrics(settings: Settings, outcome: Mapping[str, Mapping[str, Any]], size: int) -> str:
    """Format the result of a backup run in the Prometheus text format.

    The exporter drops a metric whose HELP text differs between files. Three of these are shared with PostgreSQL.
    """
    results = [
        (f'service="{settings.service}",repository="{name}"', result) for name, result in sorted(outcome.items())
    ]
    series: dict[tuple[str, str], list[tuple[str, Any]]] = {
        ("success", "Whether the newest attempt worked"): [(key, int(not one["error"])) for key, one in results],
        ("time_seconds", "When the newest attempt began"): [(key, f"{one['time']:.0f}") for key, one in results],
        ("last_success_timestamp_seconds", "When the latest successful backup began"): [
            (key, f"{one['succeeded']:.0f}") for key, one in results if one.get("succeeded")
        ],
        ("duration_seconds", "How long it took"): [(key, one["seconds"]) for key, one in results],
        ("interval_seconds", "Time until the next backup is due"): [
            (key, f"{interval(settings, one['time']):.0f}") for key, one in results
        ],
        ("bytes", "Size of the newest copy"): [(f'service="{settings.service}"', size)],
    }
    lines = []
    for (name, text), values in series.items():
        lines += [f"# HELP holdfast_backup_{name} {text}.", f"# TYPE holdfast_backup_{name} gauge"]
        lines += [f"holdfast_backup_{name}{{{labels}}} {value}" for labels, value in values]
    return "\n".join(lines) + "\n"


def load(path: str) -> Settings:
    """Read the settings of a service. Raises BackupError."""
    try:
        return Settings(**json.loads(Path(path).read_text(encoding="utf-8")))
    except FileNotFoundError:
        raise BackupError(f"{path} does not exist: deploy first, which configures backups before the cluster") from None
    except (OSError, ValueError, TypeError) as error:
        raise BackupError(f"{path}: {error}") from error


def restic(
    settings: Settings, repository: str, *arguments: str, timeout: float = 1800
) -> subprocess.CompletedProcess[str]:
    """Run restic on one repository, waiting up to LOCK_TIMEOUT for another client's lock. Works with 0.14 and newer.

    The passphrase and the keys are passed in files and in the environment, never on the command line.
    """
    url, environment = settings.repositories[repository], None
    if url.startswith("s3:"):
        options, environment = settings.s3["options"], {**os.environ, **settings.s3["environment"]}
    else:
        options = ["--option", f"sftp.command=ssh -F {settings.ssh_config} -s -- {url.split(':')[1]} sftp"]
    argv = [
        "restic", "--repo", url, "--password-file", settings.password_file, "--cache-dir", CACHE, *options, "--json",
        *arguments,
    ]  # fmt: skip
    deadline = time.monotonic() + LOCK_TIMEOUT
    while True:
        try:
            done = subprocess.run(
                argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=timeout, check=False,
                env=environment,
            )  # fmt: skip
        except FileNotFoundError:
            raise BackupError("restic is not installed on this host") from None
        except subprocess.TimeoutExpired as error:
            # restic retries most S3 errors for minutes, and prints the cause each time.
            cause = "".join(f": {line}" for line in (error.stderr or b"").decode(errors="replace").splitlines()[-1:])
            raise BackupError(f"repository {repository}: restic timed out after {timeout:g} s{cause}") from None
        if done.returncode and NO_REPOSITORY_MESSAGE.search(done.stderr):
            done.returncode = NO_REPOSITORY
        # restic takes its lock before it writes anything, so the command is safe to repeat.
        if not done.returncode or LOCKED_MESSAGE not in done.stderr or time.monotonic() >= deadline:
            return done
        time.sleep(LOCK_INTERVAL)


def _check_result(done: subprocess.CompletedProcess[str], what: str) -> str:
    if done.returncode:
        message = done.stderr.strip()
        with suppress(ValueError, IndexError, AttributeError):  # restic's last error line is also JSON
            message = json.loads(message.splitlines()[-1]).get("message", message)
        raise BackupError(f"{what} failed with status {done.returncode}: {' '.join(message.split())[-500:]}")
    return done.stdout


def tag_options(settings: Settings, *, demanded: bool) -> tuple[str, ...]:
    """Return the arguments that tag and select the service's backups. restic treats the comma as `and`."""
    tags = f"{settings.service},{ON_DEMAND_TAG}" if demanded else settings.service
    return *(("--host", settings.cluster) if settings.cluster else ()), "--tag", tags


def list_backups(settings: Settings, repository: str, *, demanded: bool = False) -> list[StoredBackup]:
    """List the service's backups in one repository, or only the on-demand ones. Raises BackupError if unreadable."""
    selected = tag_options(settings, demanded=demanded)
    result = restic(settings, repository, "--no-lock", "snapshots", *selected, timeout=60)
    if result.returncode == NO_REPOSITORY:
        return []
    entries = json.loads(_check_result(result, "listing the backups") or "[]")
    return [StoredBackup(repository, entry["id"], parse_time(entry["time"])) for entry in entries]


def list_all_backups(settings: Settings) -> dict[str, list[StoredBackup] | str]:
    """Map each repository to its backups, or to its read error. The repositories are read in parallel."""

    def read(repository: str) -> list[StoredBackup] | str:
        try:
            return list_backups(settings, repository)
        except BackupError as error:
            return str(error)

    with ThreadPoolExecutor() as pool:
        return dict(zip(settings.repositories, pool.map(read, settings.repositories)))


def digest(path: Path) -> str:
    """Return the SHA-256 of a file."""
    checksum = hashlib.sha256()
    with path.open("rb") as file:
        for block in iter(lambda: file.read(1 << 20), b""):
            checksum.update(block)
    return checksum.hexdigest()


def produce(settings: Settings) -> dict[str, Any] | None:
    """Run the service's script, then write and return the manifest. Returns None if another member takes the backup."""
    directory = settings.home / "copy"
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(mode=0o700, parents=True)
    result = subprocess.run(
        [*settings.produce, str(directory)],
        env={**os.environ, "PATH": PATH, **settings.environment},
        stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False,
    )  # fmt: skip
    if result.returncode == NOT_MY_TURN:
        return None
    if result.returncode:
        raise BackupError(
            f"{settings.produce[0]} exited with status {result.returncode}: {result.stderr.strip()[-1000:]}"
        )
    files = sorted(path for path in directory.rglob("*") if path.is_file())
    manifest = {
        "service": settings.service,
        "cluster": settings.cluster,
        "host": os.uname().nodename,
        "time": format_time(time.time()),
        "files": {
            str(path.relative_to(directory)): {"bytes": path.stat().st_size, "sha256": digest(path)} for path in files
        },
        "figures": json.loads(result.stdout or "{}"),
    }
    (directory / MANIFEST).write_text(json.dumps(manifest, indent=1) + "\n", encoding="utf-8")
    return manifest


def upload_backup(settings: Settings, repository: str, *, demanded: bool = False) -> str:
    """Upload the produced data to one repository and prune expired backups. Returns the ID of the new backup."""
    # Every restic call derives the key, which takes half a second of CPU. A new repository needs fewer calls.
    new = restic(settings, repository, "cat", "config", timeout=60).returncode == NO_REPOSITORY
    if new:
        _check_result(restic(settings, repository, "init"), "initializing the repository")
    else:
        restic(settings, repository, "unlock", timeout=60)  # removes only stale locks
    directory = str(settings.home / "copy")
    tag_arguments = tag_options(settings, demanded=demanded)
    output = _check_result(restic(settings, repository, "backup", *tag_arguments, directory), "the backup")
    snapshot_id = str(json.loads(output.strip().splitlines()[-1])["snapshot_id"])
    if new:
        return snapshot_id
    retention = [argument for period, count in settings.keep.items() for argument in (f"--keep-{period}", str(count))]
    by_policy = [
        *tag_options(settings, demanded=False),
        "--group-by",
        "host,tags",
        "--keep-tag",
        ON_DEMAND_TAG,
        *retention,
    ]
    oldest = time.time() - ON_DEMAND_DAYS * 86400
    expired = [snapshot.id for snapshot in list_backups(settings, repository, demanded=True) if snapshot.time < oldest]
    for selection in filter(None, (by_policy, expired)):
        result = restic(settings, repository, "forget", "--prune", *selection)
        _check_result(result, f"backup {snapshot_id[:8]} was created, but pruning old backups")
    return snapshot_id


@contextmanager
def backup_lock(settings: Settings, seconds: float = 600) -> Iterator[None]:
    """Allow only one backup of the service at a time on this host, waiting for a running one to finish."""
    settings.home.mkdir(mode=0o700, parents=True, exist_ok=True)
    deadline = time.monotonic() + seconds
    with (settings.home / "lock").open("w", encoding="utf-8") as file:
        while True:
            try:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            except OSError:
                if time.monotonic() > deadline:
                    raise BackupError(
                        f"another backup of {settings.service} has been running on this host for {seconds:g} s"
                    ) from None
            time.sleep(0.5)
        yield


def _replace(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary = path.with_name(f".{path.name}.new")
    temporary.write_text(text, encoding="utf-8")
    temporary.replace(path)


def last_success(settings: Settings, repository: str) -> float | None:
    """Return when this host last backed up to a repository successfully, if it ever did."""
    try:
        result = json.loads((settings.home / "last.json").read_text(encoding="utf-8"))["repositories"][repository]
        succeeded: float | None = result.get("succeeded") if result["error"] else result["time"]
    except (OSError, ValueError, KeyError):
        return None
    return succeeded


def backup(settings: Settings, *, demanded: bool = False) -> dict[str, Any] | None:
    """Produce a backup and upload it to all repositories in parallel, so one that fails or hangs delays no other.

    Returns `manifest`, and `id`, `time`, `seconds`, `error` and `succeeded` (the time of this host's latest successful
    backup) for each of `repositories`. Returns None if another member takes the backup. Raises BackupError if no
    backup could be produced.
    """

    def upload(repository: str) -> dict[str, Any]:
        start = time.time()
        result: dict[str, Any] = {"id": "", "time": start, "error": "", "succeeded": start}
        try:
            result["id"] = upload_backup(settings, repository, demanded=demanded)
        except (BackupError, ValueError, KeyError) as error:
            result.update(error=str(error), succeeded=last_success(settings, repository))
        return {**result, "seconds": round(time.time() - start, 1)}

    with backup_lock(settings):
        try:
            manifest = produce(settings)
            if manifest is None:
                return None
            with ThreadPoolExecutor() as pool:
                outcome = dict(zip(settings.repositories, pool.map(upload, settings.repositories)))
        finally:
            shutil.rmtree(settings.home / "copy", ignore_errors=True)  # it is not encrypted
        size = sum(file["bytes"] for file in manifest["files"].values())
        report = {"manifest": manifest, "repositories": outcome, "bytes": size}
        _replace(settings.home / "last.json", json.dumps(report, indent=1) + "\n")
        write_metrics(settings, outcome, size)
        return report


def write_metrics(settings: Settings, outcome: Mapping[str, Mapping[str, Any]], size: int) -> None:
    """Write the result of a backup run for Prometheus. size: the size of the latest backup in bytes."""
    _replace(Path(settings.state, "metrics", f"{settings.service}.prom"), metrics(settings, outcome, size))


def repository_errors(done: Mapping[str, Any]) -> list[str]:
    """Return the errors of a backup run, one line per failed repository."""
    return [f"repository {name}: {result['error']}" for name, result in done["repositories"].items() if result["error"]]


def read_manifest(settings: Settings, backup: StoredBackup) -> dict[str, Any]:
    """Read only the manifest of a backup. Raises BackupError."""
    file = str(settings.home / "copy" / MANIFEST)
    output = _check_result(
        restic(settings, backup.repository, "--no-lock", "dump", backup.id, file), f"reading backup {backup}"
    )
    try:
        manifest: dict[str, Any] = json.loads(output)
    except ValueError as error:
        raise BackupError(f"backup {backup}: cannot read {MANIFEST}: {error}") from error
    return manifest


def fetch(settings: Settings, backup: StoredBackup, place: Path, only: str = "") -> dict[str, Any]:
    """Download a backup to a directory, all or nothing, and verify it against its manifest. Returns the manifest.

    only: a single file to download instead of all files. Raises BackupError if the backup cannot be read or does not
    match its manifest.
    """
    if not (place / MANIFEST).is_file():
        unfinished = place.with_name(f"{place.name}.part")
        shutil.rmtree(unfinished, ignore_errors=True)
        unfinished.mkdir(mode=0o700, parents=True)
        source = settings.home / "copy"
        includes = [f"--include={source / name}" for name in (only, MANIFEST)] if only else []
        target = ("--target", str(unfinished), "--verify", *includes)
        _check_result(
            restic(settings, backup.repository, "--no-lock", "restore", backup.id, *target), f"reading backup {backup}"
        )
        restored = unfinished / source.relative_to("/")
        if not (restored / MANIFEST).is_file():
            raise BackupError(f"backup {backup} does not contain {source / MANIFEST}")
        shutil.rmtree(place, ignore_errors=True)
        restored.rename(place)
        shutil.rmtree(unfinished)
    manifest: dict[str, Any] = json.loads((place / MANIFEST).read_text(encoding="utf-8"))
    for name, file in manifest["files"].items():
        if only not in ("", name):
            continue
        if not (place / name).is_file() or digest(place / name) != file["sha256"]:
            raise BackupError(f"backup {backup}: {name} is corrupt: it does not match the manifest")
    return manifest


def main() -> int:
    """Run one backup for the timer. The exit status is nonzero if any repository did not get the backup."""
    try:
        report = backup(load(sys.argv[1]))
    except BackupError as error:
        print(f"no backup: {error}", file=sys.stderr)
        return 1
    if report is None:
        print("another member takes the backup")
        return 0
    for name, result in report["repositories"].items():
        print(f"{name}: {result['error'] or 'backup ' + result['id'][:8]} ({result['seconds']} s)")
    return 1 if repository_errors(report) else 0


if __name__ == "__main__":
    sys.exit(main())
