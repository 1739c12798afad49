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

from molecule.kong.conftest import rotate_key_under_load
from molecule.kong_database.conftest import Gateway, run
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually


def run_hybrid(gate: Gateway, name: str = "site", *options: str, **more: Any) -> subprocess.CompletedProcess[str]:
    """Run a playbook for Kong in hybrid mode."""
    return run(gate, name, "-e", json.dumps({"kong_hybrid": True, **more}), *options)


@pytest.fixture(autouse=True, scope="module")
def _hybrid_mode(gate: Gateway) -> Iterator[None]:
    """Enable hybrid mode for the tests in this module."""
    assert_succeeded(run_hybrid(gate))
    yield
    assert_succeeded(run(gate, "site"))
    assert_unchanged(run(gate, "site"))


def test_rerun_is_idempotent_and_only_data_planes_proxy(gate: Gateway, front: Gateway) -> None:
    assert_unchanged(run_hybrid(gate))
    assert_unchanged(run_hybrid(gate, "site", "--check"))
    assert_succeeded(run_hybrid(gate, "verify"))
    assert front.office(front.hosts[0]).status == 401
    for host in gate.hosts:
        with pytest.raises(ConnectionRefusedError):
            gate.office(host)


def test_change_reaches_data_planes_through_any_control_plane(gate: Gateway, front: Gateway) -> None:
    [host], key, header = front.hosts, front.key(), "x-request-id"
    for down in gate.hosts:
        gate.lab.run(down, "systemctl stop kong")
        others = [f"--limit=!{down}"]
        plugins: dict[str, Any] = {"correlation-id": {"header_name": "X-Request-ID"}}
        assert header not in front.office(host, "/", key).echo
        assert_succeeded(run_hybrid(gate, "site", *others, kong_plugins=plugins))
        assert header in front.office(host, "/", key).echo
        assert_succeeded(run_hybrid(gate, "site", *others))
        gate.lab.run(down, "systemctl start kong")
    assert_succeeded(run_hybrid(gate, "verify"))


def test_data_planes_serve_and_start_without_a_control_plane(gate: Gateway, front: Gateway) -> None:
    [host], key = front.hosts, front.key()
    for control_plane in gate.hosts:
        gate.lab.run(control_plane, "systemctl stop kong")
    try:
        assert front.office(host, "/", key).status == 200
        gate.lab.run(host, "systemctl restart kong")
        eventually(lambda: accepts_key(front, host, key), 30, "the data plane serves its cached configuration")
        assert_succeeded(run_hybrid(gate, "verify", f"--limit={host}"))
    finally:
        for control_plane in gate.hosts:
            gate.lab.run(control_plane, "systemctl start kong")


def accepts_key(front: Gateway, host: str, key: str) -> bool:
    """Return whether a host accepts a request with an API key."""
    try:
        return front.office(host, "/", key).status == 200
    except OSError:
        return False


def test_key_rotation_drops_no_requests(front: Gateway) -> None:
    rotate_key_under_load(front, "ARGS=-e kong_hybrid=true")


def test_hybrid_mode_can_be_disabled_and_enabled_again(gate: Gateway, front: Gateway) -> None:
    key = front.key()
    assert_succeeded(run(gate, "site"))
    assert all(gate.office(host, "/", key).status == 200 for host in [*gate.hosts, *front.hosts])
    assert_succeeded(run_hybrid(gate))
    assert front.office(front.hosts[0], "/", key).status == 200
