# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When one of several identical replicas may stop."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.replicas import Adapter, State


@pytest.mark.parametrize(
    ("down", "reasons", "missing"),
    [
        pytest.param((), [], [], id="all replicas are up"),
        pytest.param(("b",), ["b is not ready: status 503"], [], id="another replica is down"),
        pytest.param(("a",), [], ["status 503"], id="this replica is down"),
        pytest.param(("a", "c"), ["c is not ready: status 503"], ["status 503"], id="two replicas are down"),
    ],
)
def test_replica_may_stop_only_while_all_others_are_up(
    down: tuple[str, ...], reasons: list[str], missing: list[str]
) -> None:
    state = State({name: "status 503" if name in down else "" for name in "abc"})
    assert (state.reasons("a"), state.missing("a", None), state.down("a")) == (reasons, missing, "a" in down)


@pytest.mark.parametrize(
    ("script", "reasons"),
    [
        pytest.param("true", [], id="no objection"),
        pytest.param(
            "echo; echo two partitions lack a replica", ["two partitions lack a replica"], id="command prints a reason"
        ),
        pytest.param("echo broken >&2; exit 3", ["sh exited with status 3: broken"], id="command fails"),
    ],
)
def test_guard_command_output_or_failure_blocks_the_stop(script: str, reasons: list[str]) -> None:
    state = Adapter({}, ["sh", "-c", script]).load()
    assert state.reasons("a") == reasons


def test_missing_guard_command_blocks_the_stop() -> None:
    assert "no-such-program" in Adapter({}, ["no-such-program"]).load().reasons("a")[0]
