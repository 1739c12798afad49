# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Password rotation under load: no write fails, regardless of when the controller is killed."""

from __future__ import annotations

import time
from contextlib import AbstractContextManager
from dataclasses import dataclass

import pytest

from molecule.redis.conftest import MEMBERS, Redis
from tests.chaos.client_errors import assert_no_client_errors
from tests.chaos.ledger import Entry
from tests.chaos.services import load
from tests.integration.conftest import RunningLab
from tests.rotations import JOURNALED, PHASES, WRITERS, Rotations

FILE = "/etc/app/cache.json"
SECRETS = [f"redis/{name}" for name in ("app_cache", "admin", "replica", "sentinel")]
ALL_SECRETS = ",".join(SECRETS)


@dataclass
class Rotation(Rotations):
    """Rotations of all Redis passwords."""

    def current_passwords(self) -> dict[str, str]:
        return {secret: self.lab.secret(secret) for secret in SECRETS}

    def clients(self, name: str) -> AbstractContextManager[list[Entry]]:
        """Write continuously from two hosts, using their credential files. A busy machine can delay the writes."""
        clients = {
            host: {"credentials": FILE, "lifetime": lifetime, "timeout": 30} for host, lifetime in WRITERS.items()
        }
        return assert_no_client_errors(load("redis", self.lab), clients, name)

    def assert_rotated(self, before: dict[str, str], redis: Redis) -> None:
        """Assert that every password changed, and that no member's files contain an old one."""
        after = self.current_passwords()
        assert not set(after.values()) & set(before.values())
        files = "cat /var/lib/redis/sentinel/sentinel.conf /etc/redis/*.conf /etc/redis/*.acl 2>/dev/null || true"
        for host in MEMBERS:
            content = redis.lab.run(host, files)
            assert "sentinel" in content
            assert not any(old in content for old in before.values())


@pytest.fixture(scope="module")
def rotation(lab: RunningLab) -> Rotation:
    """Return the rotation helper, with both writer hosts prepared."""
    rotation = Rotation(lab, {"secret": SECRETS[0], "path": FILE})
    rotation.prepare()
    return rotation


def test_rotation_while_applications_write(
    rotation: Rotation, redis: Redis, capsys: pytest.CaptureFixture[str]
) -> None:
    """Rotate the application's password and all internal passwords."""
    before = rotation.current_passwords()
    with rotation.clients("redis-rotation") as entries:
        start = time.monotonic()
        result = rotation.rotate(ALL_SECRETS, "--diff")
        seconds = time.monotonic() - start
    assert result.returncode == 0, result.stdout[-3000:]
    rotation.assert_rotated(before, redis)
    assert not any(
        value in result.stdout + result.stderr for value in (*before.values(), *rotation.current_passwords().values())
    )
    with capsys.disabled():
        print(f"\nrotating {len(SECRETS)} passwords took {seconds:.1f} s, {len(entries)} writes, none failed")


@pytest.mark.full
def test_rotation_resumes_after_kill_at_each_step(
    rotation: Rotation, redis: Redis, capsys: pytest.CaptureFixture[str]
) -> None:
    """Kill each successive run one step later, until the rotation completes."""
    before = rotation.current_passwords()
    with rotation.clients("redis-killed") as entries:
        kills = rotation.kill_at_each(ALL_SECRETS, [(point, 0.4) for point in JOURNALED])
    with capsys.disabled():
        print(f"\nkilled {kills} times, {len(entries)} writes, none failed")
    rotation.assert_rotated(before, redis)


@pytest.mark.full
def test_abort_after_each_phase_restores_old_passwords(rotation: Rotation, redis: Redis) -> None:
    before = rotation.current_passwords()
    with rotation.clients("redis-aborted"):
        for phase in PHASES:
            rotation.killed(ALL_SECRETS, f"Enter {phase}")
            if phase == PHASES[-1]:  # the old passwords are about to be revoked, so rollback is impossible
                break
            result = rotation.rotate(ALL_SECRETS, rotate_abort=True)
            assert result.returncode == 0, f"{phase}: {result.stdout[-3000:]}"
            assert rotation.current_passwords() == before, phase
            assert redis.cli("ping") == "PONG"
        result = rotation.rotate(ALL_SECRETS, rotate_abort=True)
        if result.returncode != 0:
            assert "the old value is already rejected" in result.stdout, result.stdout[-3000:]
            assert rotation.rotate(ALL_SECRETS).returncode == 0
    verified = redis.play("verify")
    assert verified.returncode == 0, verified.stdout[-3000:]
