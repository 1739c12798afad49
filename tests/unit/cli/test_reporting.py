# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How failures and results read."""

from __future__ import annotations

import pytest

from holdfast_cli import failures
from holdfast_cli.failures import Failure
from holdfast_cli.results import Format

RESULT = {"lines": ["redis  down", "shut-down"], "state": "down", "members": [{"lag": 0}]}


def failed(host, message):
    return Failure(host, "Redis", "Start", (message,))


@pytest.mark.parametrize(
    ("messages", "reported"),
    [(["disk full", "restore failed: disk full"], ["restore failed: disk full"]), (["disk full", "see above"], None)],
)
def test_an_earlier_failure_is_kept_unless_the_last_repeats_it(messages, reported):
    found = failures.decisive([failed("db2", "rescued"), *(failed("db1", text) for text in messages)], {"db1"})
    assert [one.lines[0] for one in found] == (reported or messages)


def test_connection_errors_that_differ_in_the_address_are_one():
    message = "ssh: connect to host 192.0.2.{} port 22: No route to host"
    ((one, hosts),) = failures.grouped([failed(f"db{number}", message.format(number)) for number in (1, 2)])
    assert (one.lines, hosts) == (("ssh: connect to host HOST port 22: No route to host",), ["db1", "db2"])


@pytest.mark.parametrize(
    ("form", "text"),
    [
        (Format(), "redis  down\nshut-down"),
        (Format(colour=True), "redis  \x1b[31mdown\x1b[0m\nshut-down"),
        (Format(query="state"), "down"),
        (Format(as_json=True, query="state"), '"down"'),
        (Format(query="members[0].lag"), "0"),
        (Format(query="lines"), "null"),
    ],
)
def test_results(form, text):
    assert form.render(RESULT) == text
