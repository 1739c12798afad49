# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The audit log of day-2 operations: a hash chain of records in a JSON Lines file.

Each record contains the SHA-256 of its own content and that of the previous record, so a modified, removed, inserted
or moved record breaks the chain at an identifiable line. Anyone who can write the file could still recompute the whole
chain or truncate it. To detect that, the managed hosts store the chain heads that they have seen.
"""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import json
import math
import os
import textwrap
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from .columns import aligned

try:
    from ansible.module_utils.secrets import mask_secrets
except ImportError:  # until core 2.21, modules redact their own secrets from their results

    def mask_secrets(value: str, *, mask_placeholder: str) -> str:  # noqa: ARG001
        return value


GENESIS_HASH = "0" * 64  # `previous` of the first record
# Maximum lengths in characters. A metric may list every secret of a site.
MAX_REASON_LENGTH, MAX_METRIC_LENGTH = 500, 50_000
TABLE_REASON_LENGTH, TABLE_METRIC_LENGTH = 120, 200

Record = Mapping[str, Any]


class EvidenceError(Exception):
    """The audit log cannot be read, written or trusted. The message has the cause and the fix."""


@dataclass(frozen=True)
class Fault:
    """A defect in the chain and its line number, starting at 1. Line 0 means the end of the file."""

    line: int
    what: str

    def __str__(self) -> str:
        return f"line {self.line}: {self.what}" if self.line else f"end of the file: {self.what}"


# The hash chain, without file access


def digest(record: Record) -> str:
    """Return the hex SHA-256 of a record without its `hash`, over compact ASCII JSON with sorted keys."""
    content = {key: value for key, value in record.items() if key != "hash"}
    text = json.dumps(content, sort_keys=True, separators=(",", ":"), ensure_ascii=True, allow_nan=False)
    return hashlib.sha256(text.encode()).hexdigest()


def seal(content: Record, previous: Record | None) -> dict[str, Any]:
    """Link content to the previous record by adding `sequence`, `previous` and `hash`."""
    record = {
        **content,
        "sequence": int(previous["sequence"]) + 1 if previous else 1,
        "previous": previous["hash"] if previous else GENESIS_HASH,
    }
    return {**record, "hash": digest(record)}


def parse(line: str) -> dict[str, Any]:
    """Parse one line. Raises ValueError if it is not a valid record."""
    record = json.loads(line)
    if not isinstance(record, dict):
        raise ValueError("not a JSON object")  # noqa: TRY004 - the same type that json raises for invalid JSON
    required: dict[str, type] = {"sequence": int, "previous": str, "hash": str, "time": str, "operation": str}
    invalid = [key for key, kind in required.items() if not isinstance(record.get(key), kind)]
    if invalid:
        raise ValueError(f"{invalid[0]} is missing or of the wrong type")
    return record


def check(lines: Sequence[str], witnessed: Mapping[str, Sequence[Sequence[Any]]] | None = None) -> list[Fault]:
    """Return all defects of a chain, or an empty list if it is intact.

    lines: the lines of the file, without newlines. witnessed: the stored heads, {host: [[sequence, hash], ...]}.
    """
    faults: list[Fault] = []
    by_sequence: dict[int, tuple[int, str]] = {}  # {sequence: (line, hash)}
    sequence, previous = 0, GENESIS_HASH
    for number, line in enumerate(lines, 1):
        try:
            record = parse(line)
        except ValueError as error:
            faults.append(Fault(number, f"is not a valid record: {error}"))
            sequence, previous = sequence + 1, ""
            continue
        current, record_hash = record["sequence"], record["hash"]
        label = (
            f"record {current} ({' '.join(str(record.get(key, '?')) for key in ('operation', 'service', 'outcome'))})"
        )
        if record_hash != digest(record):
            faults.append(Fault(number, f"{label} was modified: its hash does not match its content"))
        if current != sequence + 1:
            cause = "removed or moved" if current > sequence + 1 else "inserted or moved"
            faults.append(Fault(number, f"{label} is where record {sequence + 1} should be: a record was {cause}"))
        elif previous and record["previous"] != previous:
            faults.append(Fault(number, f"{label} does not link to the previous record, which was written later"))
        sequence, previous = current, record_hash
        by_sequence[current] = (number, record_hash)
    return faults + _check_witnesses(by_sequence, witnessed or {})


def _check_witnesses(
    by_sequence: Mapping[int, tuple[int, str]], witnessed: Mapping[str, Sequence[Sequence[Any]]]
) -> list[Fault]:
    seen: dict[tuple[int, str], list[str]] = {}
    for host, heads in sorted(witnessed.items()):
        for sequence, record_hash in heads:
            seen.setdefault((int(sequence), str(record_hash)), []).append(host)
    faults = []
    for (sequence, record_hash), hosts in sorted(seen.items()):
        line, actual = by_sequence.get(sequence, (0, ""))
        if actual != record_hash:
            problem = "differs from the one that" if actual else "is missing; it was witnessed by"
            faults.append(
                Fault(line, f"record {sequence} {problem} {', '.join(hosts)}{' witnessed' if actual else ''}")
            )
    return faults


def chain_name(records: Sequence[Record]) -> str:
    """Return the chain's name, under which hosts store its head: a prefix of the first record's hash."""
    return str(records[0]["hash"])[:16] if records else ""


# Record content


def normalize_metrics(metrics: Mapping[str, Any]) -> dict[str, bool | int | float | str]:
    """Convert an operation's metrics to the types that a record allows: numbers, booleans and one-line strings.

    Lists and other values become strings, long strings are truncated, and None is omitted. A metric never prevents an
    operation from being recorded.
    """
    return {str(name): _normalize_metric(value) for name, value in metrics.items() if value is not None}


def _normalize_metric(value: Any) -> bool | int | float | str:
    if isinstance(value, (bool, int)) or (isinstance(value, float) and math.isfinite(value)):
        return value
    return _truncate(", ".join(map(str, value)) if isinstance(value, (list, tuple)) else str(value), MAX_METRIC_LENGTH)


def _truncate(text: str, length: int) -> str:
    line = " ".join(text.split())
    return line if len(line) <= length else f"{line[: length - 1]}…"


def reason(reasons: Mapping[str, str]) -> str:
    """Join {host: message} into one line of limited length. A message shared by several hosts appears once."""
    hosts: dict[str, list[str]] = {}
    for host, text in sorted(reasons.items()):
        hosts.setdefault(" ".join(text.split()), []).append(host)
    return _truncate("; ".join(f"{', '.join(names)}: {text}" for text, names in hosts.items()), MAX_REASON_LENGTH)


def redact(value: Any, secrets: Iterable[str]) -> Any:
    """Return the value with asterisks in place of every secret that is passed here or known to Ansible.

    Passed secrets shorter than 6 characters are not redacted, because they could be ordinary words.
    """
    if isinstance(value, str):
        parts = {part for secret in secrets for part in (secret, *secret.splitlines()) if len(part) >= 6}
        for part in sorted(parts, key=len, reverse=True):
            value = value.replace(part, "********")
        return mask_secrets(value, mask_placeholder="********")
    if isinstance(value, Mapping):
        return {key: redact(entry, secrets) for key, entry in value.items()}
    if isinstance(value, (list, tuple)):
        return [redact(entry, secrets) for entry in value]
    return value


def ci_job_url(environment: Mapping[str, str]) -> str:
    """Return the URL of the CI job that runs this process, or an empty string outside CI.

    GitLab CI, Jenkins, GitHub Actions and Gitea Actions set these variables (see their lists of predefined variables).
    """
    for name in ("CI_JOB_URL", "BUILD_URL"):
        if environment.get(name):
            return environment[name]
    if environment.get("GITHUB_RUN_ID"):
        parts = (environment.get(f"GITHUB_{name}", "") for name in ("SERVER_URL", "REPOSITORY", "RUN_ID"))
        return "{}/{}/actions/runs/{}".format(*parts)
    return ""


def seconds_since(records: Sequence[Record], operation: str, now: datetime) -> float | None:
    """Return the seconds since an operation's `started` record, or None if there is no such record."""
    for record in reversed(records):
        if record.get("id") == operation and record.get("outcome") == "started":
            return round((now - datetime.fromisoformat(record["time"])).total_seconds(), 1)
    return None


# File access


def read(path: Path) -> tuple[list[str], str]:
    """Return the complete lines of the file, and any partial record after the last newline.

    A missing file has no lines. Raises EvidenceError.
    """
    try:
        text = path.read_text(encoding="utf-8", errors="replace")
    except FileNotFoundError:
        return [], ""
    except OSError as error:
        raise EvidenceError(f"{path}: cannot be read: {error.strerror}") from error
    *lines, partial_line = text.split("\n")
    return lines, partial_line


def valid_records(lines: Sequence[str]) -> list[dict[str, Any]]:
    """Return the valid records, skipping other lines."""
    records = []
    for line in lines:
        with contextlib.suppress(ValueError):
            records.append(parse(line))
    return records


def append(path: Path, make: Callable[[Sequence[Record]], Record]) -> tuple[dict[str, Any], str]:
    """Append a record. Return it with a description of any repair to the end of the file, or ''.

    make: builds the content of the new record from the existing records. A file lock serializes writers, and the
    kernel releases it if a writer dies. If the disk is full, the write is rolled back and the file is unchanged. A
    partial last line from a writer that died is moved to `<file>.torn`. Raises EvidenceError.
    """
    repaired = ""
    try:
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        with path.open("ab", buffering=0) as file:
            path.chmod(0o600)
            fcntl.flock(file, fcntl.LOCK_EX)
            lines, partial_line = read(path)
            if partial_line and _is_record(partial_line):
                _append_durably(file.fileno(), b"\n")
                lines.append(partial_line)
            elif partial_line:
                repaired = _quarantine(path, file.fileno())
            if lines and not _is_record(lines[-1]):
                raise EvidenceError(
                    f"{path}: line {len(lines)}, the last line, is not a valid record, so nothing can be appended; "
                    "restore the file from a backup, or move it away to start a new chain"
                )
            records = valid_records(lines)
            record = seal(make(records), records[-1] if records else None)
            _append_durably(file.fileno(), f"{json.dumps(record, sort_keys=True, allow_nan=False)}\n".encode())
    except OSError as error:
        raise EvidenceError(f"{path}: cannot be written: {error.strerror}; the file is unchanged") from error
    return record, repaired


def _is_record(line: str) -> bool:
    try:
        parse(line)
    except ValueError:
        return False
    return True


def _quarantine(path: Path, descriptor: int) -> str:
    """Move the bytes after the last newline to `<file>.torn`, syncing them before the file is truncated."""
    data = path.read_bytes()
    keep = data.rfind(b"\n") + 1
    torn = path.with_name(f"{path.name}.torn")
    with torn.open("ab") as file:
        file.write(data[keep:] + b"\n")
        file.flush()
        os.fsync(file.fileno())
    os.ftruncate(descriptor, keep)
    os.fsync(descriptor)
    return f"the last line was incomplete because its writer died; it was moved to {torn}"


def _append_durably(descriptor: int, data: bytes) -> None:
    """Append data durably, or leave the file unchanged. Raises OSError."""
    size = os.fstat(descriptor).st_size
    try:
        while data:  # on a nearly full disk, the first write is partial and only the next one reports the error
            data = data[os.write(descriptor, data) :]
        os.fsync(descriptor)
    except OSError:
        os.ftruncate(descriptor, size)
        raise


# Table output


def table(records: Sequence[Record], last: int) -> list[str]:
    """Format the latest operations as a table, oldest first. Each line merges a start and an end record."""
    order: dict[str, dict[str, Any]] = {}
    for record in records:
        entry = order.setdefault(str(record.get("id")), {"outcome": ""})
        outcome = record.get("outcome")
        entry.update({key: value for key, value in record.items() if key != "time" or "time" not in entry})
        entry["outcome"] = outcome
    shown = list(order.values())[-last:]
    rows = [("time (UTC)", "who", "operation", "service", "outcome", "seconds", "metrics")] + [_row(e) for e in shown]
    return aligned(rows)


def _row(entry: Record) -> tuple[str, str, str, str, str, str, str]:
    outcome = "no outcome: killed or still running" if entry["outcome"] == "started" else str(entry["outcome"])
    metrics = entry.get("figures") or {}
    details = [f"{name}={_truncate(str(value), TABLE_METRIC_LENGTH)}" for name, value in metrics.items()]
    if entry.get("unreachable"):
        details.append(f"unreachable={','.join(entry['unreachable'])}")
    if entry.get("reason"):
        details.append(textwrap.shorten(entry["reason"], TABLE_REASON_LENGTH, placeholder="…"))
    seconds = entry.get("seconds")
    return (
        str(entry.get("time", ""))[:19].replace("T", " "),
        str(entry.get("who", "")),
        str(entry.get("operation", "")),
        str(entry.get("service", "")),
        outcome,
        "" if seconds is None else f"{seconds:g}",
        " ".join(details),
    )
