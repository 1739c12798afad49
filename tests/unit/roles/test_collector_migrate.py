# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Converting the state of release ff3bdb2's collector. The `takeover_full` scenario starts the Collector on it."""

from __future__ import annotations

import base64
import json
import zlib

import pytest

from tests.roles import load_script

script = load_script("collector/files/usr/local/lib/holdfast/collector_migrate.py")

LOG = b'first line\n{"msg":"two","n":12345678}\n'
#: The database that the released collector wrote after reading LOG.
OFFSETS = """
eNrt2LtKA1EQBuDcRFks0gixkxWChQjGK0Es8xoimEgwWcUkpBAL8RUELcXawtbKypewtlFQEKwU0Q0uAQsRbAzyfTDMTHGac6r/pFKfckl/uBl9yPSG
/OeeTX31nhhK9kLS356nJ88vbq9SAAAAwMBJ/5D/cz/k//Gkv1YeT66P75puFAAAAAZPpt/T/f+AXvQfjuswro1qbb3TaH9/PN2fe8fG4lqNq1ZvVNfq
0U6nPbMVbXejSry3gpVgKijW6rut9kSjHlWDvbDZ2gzLYbu7HU6HUVieLc3NLywuLe8H+WIhUwpGni4Pjs5O718KZU8FAAAAv5aV/wEAAODfy8n/AAAA
AAAAAAAAAAAAAAAA8Oc+AHr6fX0=
"""


@pytest.fixture
def state(tmp_path):
    (tmp_path / "receiver_filelog_a").write_bytes(zlib.decompress(base64.b64decode(OFFSETS)))
    (tmp_path / "receiver_journald_").write_bytes(script.database(b"journald.cursor", b"s=1;t=2"))
    (tmp_path / "exporter_loki__logs").write_bytes(b"queued")
    # If only the file went, the next deployment would remove the empty directory and report a change.
    (tmp_path / "metrics").mkdir()
    (tmp_path / "metrics/collector.prom").write_text("otelcol_exporter_queue_size 1\n")
    return tmp_path


def contents(directory):
    return {path.name: path.read_bytes() for path in directory.iterdir()}


def test_offsets_cursor_and_queue_are_carried_over(state):
    script.migrate(state)
    files = contents(state)
    count, *known = script.read_database(files.pop("receiver_filelog_a"))[b"file_input.knownFiles"].splitlines()
    [file] = map(json.loads, known)
    assert (count, file["Offset"], base64.b64decode(file["Fingerprint"]["first_bytes"])) == (b"1", len(LOG), LOG)
    assert files == {"exporter_otlp_grpc_queue_logs": b"queued", "migrated-cursor": b"s=1;t=2"}


def test_a_run_killed_before_its_last_step_is_repeated_safely(state):
    journal = (state / "receiver_journald_").read_bytes()
    script.migrate(state)
    converted = contents(state)
    (state / "receiver_journald_").write_bytes(journal)
    script.migrate(state)
    assert contents(state) == converted


def test_a_damaged_database_does_not_block_the_start(state, capsys):
    (state / "receiver_filelog_a").write_bytes(b"x" * 9000)
    script.migrate(state)
    assert contents(state)["receiver_filelog_a"] == b""
    assert "receiver_filelog_a is unreadable" in capsys.readouterr().err


def test_metrics_that_cannot_be_removed_are_reported_and_do_not_block_the_start(state, capsys):
    (state / "metrics").rename(state / "elsewhere")
    (state / "metrics").symlink_to("elsewhere")
    script.migrate(state)
    assert not (state / "receiver_journald_").exists()
    assert "metrics has stale metrics" in capsys.readouterr().err
