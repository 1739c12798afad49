# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check mode waits for a cluster that is running, and never mistakes an unreadable one for a new one silently."""

from __future__ import annotations

import socket
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import check_mode
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


@pytest.fixture
def running() -> Iterator[str]:
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield f"https://127.0.0.1:{server.getsockname()[1]}"


def no_quorum(seconds: float) -> bool:
    raise Failed(f"no leader after {seconds:g} s")


@pytest.mark.parametrize("deployed", [True, False])
def test_a_cluster_that_is_not_running_is_reported_only_if_deployed(
    closed_url: str, tmp_path: Path, *, deployed: bool
) -> None:
    ca = tmp_path / "ca.crt"
    if deployed:
        ca.touch()
    warnings: list[str] = []
    assert not check_mode.cluster_exists(
        "Consul", [closed_url], no_quorum, ca=str(ca), timeout=120, warn=warnings.append
    )
    assert warnings == ["Consul is not running on any member, so everything is reported as a change"] * deployed


@pytest.mark.parametrize(("timeout", "waited"), [(120, 60), (5, 5)])
def test_an_unreadable_cluster_is_waited_for_and_reported(
    closed_url: str, running: str, timeout: int, waited: int
) -> None:
    warnings: list[str] = []
    assert not check_mode.cluster_exists(
        "Consul", [closed_url, running], no_quorum, ca="missing", timeout=timeout, warn=warnings.append
    )
    assert warnings == [
        f"cannot read the current state of Consul, so everything is reported as a change: no leader after {waited} s"
    ]


@pytest.mark.parametrize("exists", [True, False])
def test_a_readable_cluster_gives_no_warning(running: str, *, exists: bool) -> None:
    warnings: list[str] = []
    assert (
        check_mode.cluster_exists(
            "Consul", [running], lambda _: exists, ca="missing", timeout=120, warn=warnings.append
        )
        is exists
    )
    assert not warnings
