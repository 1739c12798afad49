# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import io
import threading
import time

from tests.chaos.ledger import Entry, Requests, parse
from tests.chaos.writer import WORKERS, Writer

JOURNAL = """attempted 1 10.0 1000.0\x20
attempted 2 10.1 1000.1\x20
acknowledged 1 10.2 1000.2\x20
failed 2 10.3 1000.3 OperationalError: no one home
attempted 3 10.4 1000.4\x20
indeterminate 3 11.4 1001.4 OperationalError: server closed
attempted 4 11.5 1001.5\x20
acknowledged 4 11."""


def test_journal_is_parsed_and_a_truncated_record_is_indeterminate() -> None:
    assert parse(JOURNAL) == [
        Entry(1, "acknowledged", 10.0, 10.2, 1000.2),
        Entry(2, "failed", 10.1, 10.3, 1000.3, "OperationalError: no one home"),
        Entry(3, "indeterminate", 10.4, 11.4, 1001.4, "OperationalError: server closed"),
        Entry(4, "indeterminate", 11.5, 11.5, 1001.5),
    ]


def test_empty_journal_has_no_entries() -> None:
    assert parse("") == []


class Client:
    """A fake client that rejects multiples of 5, fails on multiples of 7 and blocks forever on numbers in `hang`."""

    hang: frozenset[int] = frozenset()

    def write(self, number: int) -> None:
        if number in self.hang:
            threading.Event().wait()
        if number % 5 == 0:
            raise ValueError("refused")
        if number % 7 == 0:
            raise OSError("gone\nin two lines")

    def refused(self, error: Exception) -> bool:
        return isinstance(error, ValueError)

    def close(self) -> None:
        pass


def run(client: type[Client], seconds: float, min_acknowledged: int) -> list[Entry]:
    """Write until `min_acknowledged` writes are acknowledged, for at most `seconds`."""
    journal = io.StringIO()
    writer = Writer(client, journal, rate=200)
    thread = threading.Thread(target=writer.run)
    thread.start()
    end = time.monotonic() + seconds
    while time.monotonic() < end and journal.getvalue().count("\nacknowledged") < min_acknowledged:
        time.sleep(0.05)
    writer.stopped.set()
    thread.join()
    return parse(journal.getvalue())


def test_writer_records_acknowledged_failed_and_indeterminate_writes() -> None:
    by_number = {entry.number: entry for entry in run(Client, 30, 20)}
    assert by_number[1].outcome == "acknowledged"
    assert (by_number[5].outcome, by_number[5].reason) == ("failed", "ValueError: refused")
    assert (by_number[7].outcome, by_number[7].reason) == ("indeterminate", "OSError: gone in two lines")


def test_hanging_writes_do_not_stop_the_load() -> None:
    class Hanging(Client):
        hang = frozenset(range(1, WORKERS + 1))

    entries = run(Hanging, 30, 10)
    assert [entry.outcome for entry in entries[:WORKERS]] == ["indeterminate"] * WORKERS
    assert sum(entry.outcome == "acknowledged" for entry in entries) >= 10


def test_request_rate_is_sustained_when_all_requests_time_out() -> None:
    class TimingOut(Client):
        def write(self, number: int) -> None:
            time.sleep(1)
            raise TimeoutError(number)

    journal = io.StringIO()
    writer = Writer(TimingOut, journal, rate=15, workers=Requests.workers)
    thread = threading.Thread(target=writer.run)
    thread.start()
    time.sleep(4)
    writer.stopped.set()
    thread.join()
    assert journal.getvalue().count("attempted") > 4 * 15 * 0.7


def test_connection_failure_is_recorded_as_a_failed_write() -> None:
    class Unreachable(Client):
        def __init__(self) -> None:
            raise ConnectionRefusedError

    entries = run(Unreachable, 1, 1)
    assert entries
    assert {entry.outcome for entry in entries} == {"failed"}
