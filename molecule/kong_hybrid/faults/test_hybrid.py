# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hybrid mode: control planes configure the data planes, which keep serving without them."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest

from molecule.kong.conftest import rotated
from molecule.kong_database.conftest import Gate, run
from tests.runs import good, unchanged
from tests.waiting import eventually


def site(gate: Gate, name: str = "site", *options: str, **more: Any) -> subprocess.CompletedProcess[str]:
    """Run a playbook for Kong in hybrid mode."""
    return run(gate, name, "-e", json.dumps({"kong_hybrid": True, **more}), *options)


@pytest.fixture(autouse=True, scope="module")
def _led(gate: Gate) -> Iterator[None]:
    """Enable hybrid mode for the tests in this module."""
    good(site(gate))
    yield
    good(run(gate, "site"))
    unchanged(run(gate, "site"))


def test_a_second_run_changes_nothing_and_only_those_that_are_led_answer(gate: Gate, front: Gate) -> None:
    unchanged(site(gate))
    unchanged(site(gate, "site", "--check"))
    good(site(gate, "verify"))
    assert front.office(front.hosts[0]).status == 401
    for host in gate.hosts:
        with pytest.raises(ConnectionRefusedError):
            gate.office(host)


def test_a_change_reaches_them_by_whoever_leads(gate: Gate, front: Gate) -> None:
    [host], key, header = front.hosts, front.key(), "x-request-id"
    for down in gate.hosts:
        gate.lab.run(down, "systemctl stop kong")
        others = [f"--limit=!{down}"]
        plugins: dict[str, Any] = {"correlation-id": {"header_name": "X-Request-ID"}}
        assert header not in front.office(host, "/", key).asked
        good(site(gate, "site", *others, kong_plugins=plugins))
        assert header in front.office(host, "/", key).asked
        good(site(gate, "site", *others))
        gate.lab.run(down, "systemctl start kong")
    good(site(gate, "verify"))


def test_they_serve_and_start_while_nobody_leads(gate: Gate, front: Gate) -> None:
    [host], key = front.hosts, front.key()
    for control_plane in gate.hosts:
        gate.lab.run(control_plane, "systemctl stop kong")
    try:
        assert front.office(host, "/", key).status == 200
        gate.lab.run(host, "systemctl restart kong")
        eventually(lambda: answers(front, host, key), 30, "the data plane serves its cached configuration")
        good(site(gate, "verify", f"--limit={host}"))
    finally:
        for control_plane in gate.hosts:
            gate.lab.run(control_plane, "systemctl start kong")


def answers(front: Gate, host: str, key: str) -> bool:
    """Return whether a host accepts a request with an API key."""
    try:
        return front.office(host, "/", key).status == 200
    except OSError:
        return False


def test_a_key_is_replaced_and_no_request_fails(front: Gate) -> None:
    rotated(front, "ARGS=-e kong_hybrid=true")


def test_hybrid_mode_is_left_and_entered_again(gate: Gate, front: Gate) -> None:
    key = front.key()
    good(run(gate, "site"))
    assert all(gate.office(host, "/", key).status == 200 for host in [*gate.hosts, *front.hosts])
    good(site(gate))
    assert front.office(front.hosts[0], "/", key).status == 200
