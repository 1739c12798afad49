# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logs from every host are searchable on every member within seconds, labeled with their source."""

from __future__ import annotations

import secrets
from functools import partial
from urllib.parse import urlencode

import pytest

from molecule.loki.conftest import Lines
from tests.lab.machine import LabError
from tests.runs import good
from tests.waiting import eventually


def complete(loki: Lines, mark: str, member: str) -> bool:
    """Return whether a member finds the record of every host."""
    return len(loki.found(mark, member)) == len(loki.hosts)


def test_a_line_of_each_host_is_found_at_each_member(said: Lines) -> None:
    mark = secrets.token_hex(6)
    for host in said.hosts:
        said.say(host, f"mark {mark} token=abc", "-p", "user.err", "-t", "shop")
    for member in said.members:
        eventually(partial(complete, said, mark, member), 30, f"{member} has all records")
    for text, labels in said.found(mark):
        assert text == f"mark {mark} token=***"
        assert (labels["service"], labels["level"], labels["zone"]) == ("shop", "error", labels["host"][-2])


def test_a_terminal_reads_them(said: Lines) -> None:
    host, mark = said.hosts[-1], secrets.token_hex(6)
    said.say(host, f'{{"message": "mark {mark} (a+b)", "request_id": "{mark}"}}', "-p", "user.warning", "-t", "shop")
    eventually(lambda: bool(said.found(mark)), 30, "the record has arrived")
    output = good(said.lab.make("logs", f"TEXT=mark {mark} (a+b)", "SERVICE=shop", "LEVEL=warn", f"HOST={host}"))
    assert f"{host} shop warn  mark {mark} (a+b)" in output
    assert f"mark {mark} (a+b)" in good(said.lab.make("logs", f"REQUEST={mark}"))
    assert "no line" in good(said.lab.make("logs", f"TEXT={mark}", "LEVEL=error"))


def test_nobody_reads_without_a_certificate(said: Lines) -> None:
    address = f"{said.lab.address(said.members[0])}:3100"
    command = f"(echo 'GET /ready HTTP/1.0'; echo; sleep 1) | openssl s_client -quiet -connect {address} 2>&1"
    assert "certificate required" in said.lab.run(said.members[0], command, check=False)


def test_no_host_can_delete_logs(said: Lines) -> None:
    with pytest.raises(LabError, match="403"):
        said.write(said.members[0], "/loki/api/v1/delete?" + urlencode({"query": '{host="none"}', "start": 1700000000}))
