# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json
import multiprocessing
import resource
import signal
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import evidence
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs.evidence import EvidenceError

FORK = multiprocessing.get_context("fork")
pytestmark = pytest.mark.filterwarnings("ignore:This process:DeprecationWarning")  # xdist has threads


def content(number: int, **extra: Any) -> dict[str, Any]:
    return {
        "time": f"2026-11-21T10:00:{number:02}.000+00:00",
        "id": f"op{number}",
        "operation": "backup",
        "service": "postgresql",
        "outcome": "succeeded",
        "who": "ops@laptop",
        **extra,
    }


def chain(length: int = 5) -> list[str]:
    """Return the lines of a valid hash chain."""
    records: list[dict[str, Any]] = []
    for number in range(1, length + 1):
        records.append(evidence.seal(content(number), records[-1] if records else None))
    return [json.dumps(record) for record in records]


def altered(lines: list[str], line: int, **values: Any) -> list[str]:
    record = {**json.loads(lines[line - 1]), **values}
    return [*lines[: line - 1], json.dumps(record), *lines[line:]]


def forged(lines: list[str], line: int) -> list[str]:
    """Forge the log: change the records from this line on and recompute their hashes."""
    records: list[dict[str, Any]] = [json.loads(text) for text in lines[: line - 1]]
    for text in lines[line - 1 :]:
        old = {key: value for key, value in json.loads(text).items() if key not in ("sequence", "previous", "hash")}
        records.append(evidence.seal({**old, "outcome": "failed"}, records[-1] if records else None))
    return [json.dumps(record) for record in records]


LINES = chain()
HEADS = [[json.loads(line)["sequence"], json.loads(line)["hash"]] for line in LINES]


@pytest.mark.parametrize(
    ("lines", "witnessed", "faults"),
    [
        pytest.param([], {}, [], id="empty log"),
        pytest.param(LINES, {}, [], id="valid"),
        pytest.param(LINES, {"a1": HEADS, "b1": HEADS[:2]}, [], id="valid and witnessed"),
        pytest.param(
            altered(LINES, 3, who="nobody"),
            {},
            ["line 3: record 3 (backup postgresql succeeded) was modified"],
            id="record modified",
        ),
        pytest.param([*LINES[:2], *LINES[3:]], {}, ["line 3: record 4", "removed"], id="record removed"),
        pytest.param(LINES[1:], {}, ["line 1: record 2", "removed"], id="first record removed"),
        pytest.param(
            [LINES[0], LINES[2], LINES[1], *LINES[3:]],
            {},
            ["line 2: record 3", "line 3: record 2"],
            id="records reordered",
        ),
        pytest.param([*LINES[:3], LINES[1], *LINES[3:]], {}, ["line 4: record 2", "inserted"], id="record inserted"),
        pytest.param(
            [*LINES[:2], forged(LINES, 3)[2], *LINES[3:]],
            {},
            ["line 4: record 4", "was written later"],
            id="one record forged",
        ),
        pytest.param([*LINES[:2], "{]", *LINES[3:]], {}, ["line 3: is not a valid record"], id="invalid JSON"),
        pytest.param(
            [*LINES[:2], "[1]", *LINES[3:]], {}, ["line 3: is not a valid record: not a JSON object"], id="JSON list"
        ),
        pytest.param(altered(LINES, 2, sequence="2"), {}, ["line 2: is not a valid record: sequence"], id="wrong type"),
        pytest.param(
            LINES[:3], {"a1": HEADS}, ["record 4 is missing; it was witnessed by a1", "record 5"], id="log truncated"
        ),
        pytest.param(forged(LINES, 4), {}, [], id="chain forged, without witnesses"),
        pytest.param(
            forged(LINES, 4),
            {"a1": HEADS, "b1": HEADS[:1]},
            ["line 4: record 4 differs from the one that a1 witnessed", "line 5"],
            id="chain forged, with a witness",
        ),
    ],
)
def test_check_detects_and_locates_audit_log_tampering(
    lines: list[str], witnessed: Mapping[str, Any], faults: list[str]
) -> None:
    found = "\n".join(map(str, evidence.check(lines, witnessed)))
    assert bool(found) == bool(faults), found
    assert all(fault in found for fault in faults), found


def test_chain_id_is_the_hash_prefix_of_the_first_record() -> None:
    records = evidence.valid_records(LINES)
    assert evidence.chain_name(records) == records[0]["hash"][:16]
    assert evidence.chain_name([]) == ""


@pytest.mark.parametrize(
    ("raw", "stored"),
    [
        (1.5, 1.5),
        (10, 10),
        (True, True),
        ("20261121-100000F", "20261121-100000F"),
        ("two\nlines", "two lines"),
        (["data-a1", "data-c1"], "data-a1, data-c1"),
        ({"a": 1}, "{'a': 1}"),
        (float("inf"), "inf"),
        pytest.param("x" * 50_001, "x" * 49_999 + "…", id="too long"),
    ],
)
def test_statistics_are_stored_as_numbers_booleans_or_strings(raw: Any, stored: Any) -> None:
    assert evidence.normalize_metrics({"figure": raw, "unknown": None}) == {"figure": stored}


@pytest.mark.parametrize(
    ("value", "redacted"),
    [
        ("dsn password=s3cret-value!", "dsn password=********"),
        ({"data-a1": ["key AAAABBBBCCCC here"]}, {"data-a1": ["key ******** here"]}),
        ("a short word stays", "a short word stays"),
        (12, 12),
    ],
)
def test_secrets_are_redacted(value: Any, redacted: Any) -> None:
    assert evidence.redact(value, ["s3cret-value!", "-----BEGIN-----\nAAAABBBBCCCC\n", "short"]) == redacted


def test_secrets_registered_with_ansible_are_redacted() -> None:
    secrets = pytest.importorskip("ansible.module_utils.secrets", reason="ansible-core 2.22 has it first")
    secrets.register_secret("a-password-of-a-user")
    assert evidence.redact({"a1": "refused: a-password-of-a-user"}, []) == {"a1": "refused: ********"}


def test_failure_reason_groups_hosts_and_is_truncated() -> None:
    assert evidence.reason({"b1": "disk\nis full", "a1": "disk is full", "c1": "no"}) == "a1, b1: disk is full; c1: no"
    assert len(evidence.reason({"a1": "x" * 600})) == evidence.MAX_REASON_LENGTH


@pytest.mark.parametrize(
    ("environment", "job"),
    [
        ({}, ""),
        ({"CI_JOB_URL": "https://git.example/jobs/7"}, "https://git.example/jobs/7"),
        ({"BUILD_URL": "https://jenkins.example/7/"}, "https://jenkins.example/7/"),
        (
            {"GITHUB_RUN_ID": "7", "GITHUB_SERVER_URL": "https://git.example", "GITHUB_REPOSITORY": "a/b"},
            "https://git.example/a/b/actions/runs/7",
        ),
    ],
)
def test_ci_job_url_is_read_from_the_environment(environment: dict[str, str], job: str) -> None:
    assert evidence.ci_job_url(environment) == job


def test_duration_is_measured_from_the_start_of_the_same_operation() -> None:
    records = [content(1, outcome="started"), content(3, id="op1", outcome="failed"), content(4, outcome="started")]
    now = datetime(2026, 11, 21, 10, 0, 11, 500_000, tzinfo=UTC)
    assert evidence.seconds_since(records, "op1", now) == 10.5
    assert evidence.seconds_since(records, "op4", now) == 7.5
    assert evidence.seconds_since(records, "other", now) is None


def test_table_has_one_row_per_operation() -> None:
    records = [
        content(1, outcome="started"),
        content(2, outcome="started", operation="restore"),
        content(9, id="op1", seconds=8.0, figures={"bytes": 1}),
        content(10, outcome="failed", reason="no\troom " + "x" * 300, unreachable=["b1"]),
    ]
    header, *rows = evidence.table(records, 20)
    assert header.split()[:3] == ["time", "(UTC)", "who"]
    assert header.split()[-1] == "metrics"
    assert "2026-11-21 10:00:01" in rows[0]
    assert "succeeded" in rows[0]
    assert rows[0].endswith("8        bytes=1")
    assert "no outcome: killed or still running" in rows[1]
    assert "unreachable=b1 no room" in rows[2]
    assert max(map(len, rows)) < 260
    assert len(evidence.table(records, 1)) == 2


def test_a_record_names_every_rotated_secret_and_the_table_only_the_first() -> None:
    secrets = [f"postgresql/application_{number}" for number in range(1000)]
    metrics = evidence.normalize_metrics({"secrets": secrets})
    assert metrics == {"secrets": ", ".join(secrets)}
    _, row = evidence.table([content(1, figures=metrics)], 20)
    assert row.endswith(f"secrets={', '.join(secrets)[:199]}…")


# The audit log file


def add(path: Path, number: int = 1, **extra: Any) -> tuple[dict[str, Any], str]:
    return evidence.append(path, lambda _: content(number, **extra))


def test_appended_records_form_a_valid_chain_in_a_private_file(tmp_path: Path) -> None:
    path = tmp_path / "new" / "evidence.jsonl"
    assert [add(path)[0]["sequence"] for _ in range(3)] == [1, 2, 3]
    assert evidence.check(evidence.read(path)[0]) == []
    assert path.stat().st_mode & 0o777 == 0o600
    evidence.append(path, lambda records: content(4, figures={"before": len(records)}))
    assert '"before": 3' in path.read_text(encoding="utf-8")


def forked(work: Callable[[], None]) -> int:
    """Run `work` in a child process and return its exit status."""
    process = FORK.Process(target=work)
    process.start()
    process.join(60)
    assert process.exitcode is not None
    return process.exitcode


def test_concurrent_writers_keep_the_chain_valid(tmp_path: Path) -> None:
    path = tmp_path / "evidence.jsonl"

    def work() -> None:
        for _ in range(20):
            add(path)

    processes = [FORK.Process(target=work) for _ in range(6)]
    for process in processes:
        process.start()
    for process in processes:
        process.join(60)
    lines, rest = evidence.read(path)
    assert (len(lines), rest) == (120, "")
    assert evidence.check(lines) == []


def test_full_disk_leaves_the_audit_log_unchanged(tmp_path: Path) -> None:
    path = tmp_path / "evidence.jsonl"
    add(path)
    before = path.read_bytes()

    def work() -> None:
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
        resource.setrlimit(resource.RLIMIT_FSIZE, (len(before) + 100,) * 2)  # room for a part of a record
        with pytest.raises(EvidenceError, match=r"cannot be written: .*; the file is unchanged"):
            add(path, 2)

    assert forked(work) == 0
    assert path.read_bytes() == before
    assert add(path, 2)[0]["sequence"] == 2


@pytest.mark.parametrize("cut", [1, 40, 200])
def test_truncated_record_is_moved_to_the_torn_file(tmp_path: Path, cut: int) -> None:
    path = tmp_path / "evidence.jsonl"
    add(path)
    add(path, 2)
    original = path.read_bytes()
    path.write_bytes(original[: original.index(b"\n") + 1 + cut])
    record, repaired = add(path, 3)
    assert record["sequence"] == 2
    assert "evidence.jsonl.torn" in repaired
    assert (tmp_path / "evidence.jsonl.torn").read_bytes() == original[original.index(b"\n") + 1 :][:cut] + b"\n"
    assert evidence.check(evidence.read(path)[0]) == []


def test_record_missing_only_its_newline_is_kept(tmp_path: Path) -> None:
    path = tmp_path / "evidence.jsonl"
    add(path)
    path.write_bytes(path.read_bytes()[:-1])
    record, repaired = add(path, 2)
    assert (record["sequence"], repaired) == (2, "")
    assert evidence.check(evidence.read(path)[0]) == []


def test_append_is_refused_after_an_invalid_last_line(tmp_path: Path) -> None:
    path = tmp_path / "evidence.jsonl"
    path.write_text("{}\n", encoding="utf-8")
    with pytest.raises(EvidenceError, match="line 1, the last line, is not a valid record"):
        add(path)
    assert path.read_text(encoding="utf-8") == "{}\n"


def test_directory_as_audit_log_path_raises_an_error(tmp_path: Path) -> None:
    with pytest.raises(EvidenceError, match=str(tmp_path)):
        add(tmp_path)
    with pytest.raises(EvidenceError, match="cannot be read"):
        evidence.read(tmp_path)
