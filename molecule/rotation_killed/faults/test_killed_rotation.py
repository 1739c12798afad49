# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rotation that is killed at any point resumes, and ends in the same state as an uninterrupted one."""

from __future__ import annotations

import time
from collections.abc import Sequence

import pytest

from molecule.rotation.conftest import ALL_SECRETS, APP, INTERNAL, Rotation
from tests.rotations import JOURNALED, Point, within

#: Tasks between two journal writes, for both service and application credentials.
#: The first task with the name counts: roles run in the order etcd, postgresql, credentials.
BETWEEN = [
    ("added", "Lock out other controllers"),
    ("added", "Reconcile the users with the current and new passwords"),
    ("verified", "Test the new credentials from this host"),
    ("switched", "Reconcile the users with the current and new passwords"),
    ("switched", "Apply the configuration"),
    ("switched", "Start or restart the member"),
    ("switched", "Write the application credential files"),
    ("drained", "Wait until no client is connected as an old user"),
    ("drained", "Log in with the new credentials from this member"),
    ("retired", "Reconcile the users with the current and new passwords"),
    ("retired", "Verify that the old credentials are rejected"),
]
SINGLE = [path for path in INTERNAL if not INTERNAL[path][1]]
PAIRED = [path for path in INTERNAL if INTERNAL[path][1]]


@pytest.mark.parametrize(
    ("secrets", "points"),
    [
        pytest.param(ALL_SECRETS, [(within(*point), after) for point in BETWEEN for after in (0.0, 0.7)], id="between"),
        pytest.param(ALL_SECRETS, [(point, after) for point in JOURNALED for after in (0.0, 0.7)], id="journaled"),
        pytest.param([APP], [(point, 0.4) for point in JOURNALED], id="application"),
        pytest.param(PAIRED, [(point, 0.4) for point in JOURNALED], id="alternate"),
        pytest.param(SINGLE, [(point, 0.4) for point in JOURNALED], id="replace"),
    ],
)
def test_rotation_survives_kill_at_any_point(
    rotation: Rotation,
    secrets: Sequence[str],
    points: Sequence[tuple[Point, float]],
    capsys: pytest.CaptureFixture[str],
) -> None:
    """Kill successive runs at successive points until the rotation completes.

    The resulting state must match that of uninterrupted rotations before and after it.
    """
    named = ",".join(secrets)
    assert rotation.rotate(named).returncode == 0
    baseline = rotation.state()
    before = rotation.current_credentials(*secrets)
    started = time.monotonic()
    with rotation.clients("rotation-killed"):
        kills = rotation.kill_at_each(named, points)
    with capsys.disabled():
        print(f"\n{len(secrets)} credentials: killed {kills} times in {time.monotonic() - started:.0f} s")
    rotation.assert_rotated(before, rotation.current_credentials(*secrets))
    assert rotation.rotate(named).returncode == 0
    assert rotation.state() == baseline
