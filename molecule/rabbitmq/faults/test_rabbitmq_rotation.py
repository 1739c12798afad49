# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rotate passwords while applications publish. No message may fail, even if the controller is killed."""

from __future__ import annotations

import time
from contextlib import AbstractContextManager
from dataclasses import dataclass

import pytest

from molecule.rabbitmq.conftest import MEMBERS, Cluster
from tests.chaos.client_errors import assert_no_client_errors
from tests.chaos.ledger import Entry
from tests.chaos.services import load
from tests.integration.conftest import RunningLab
from tests.rotations import JOURNALED, WRITERS, Rotations, within

FILE = "/etc/app/queue.json"
SECRETS = ("rabbitmq/app", "rabbitmq/admin")
ALL_SECRETS = ",".join(SECRETS)


@dataclass
class Rotation(Rotations):
    """RabbitMQ password rotations."""

    def known(self) -> dict[str, str]:
        return {secret: self.lab.secret(secret) for secret in SECRETS}

    def clients(self, name: str) -> AbstractContextManager[list[Entry]]:
        """Publish continuously from two hosts using their credential files. The timeout allows for a busy machine."""
        clients = {
            host: {"credentials": FILE, "lifetime": lifetime, "timeout": 30} for host, lifetime in WRITERS.items()
        }
        return assert_no_client_errors(load("rabbitmq", self.lab), clients, name)


@pytest.fixture(scope="module")
def rotation(lab: RunningLab) -> Rotation:
    """The rotation helper, with both publisher hosts prepared."""
    rotation = Rotation(lab, {"secret": SECRETS[0], "path": FILE})
    rotation.prepare()
    return rotation


@pytest.mark.full
def test_passwords_rotate_while_applications_publish(rotation: Rotation, capsys: pytest.CaptureFixture[str]) -> None:
    before = rotation.known()
    with rotation.clients("rabbitmq-rotation") as entries:
        start = time.monotonic()
        result = rotation.rotate(ALL_SECRETS, "--diff")
        seconds = time.monotonic() - start
    assert result.returncode == 0, result.stdout[-3000:]
    after = rotation.known()
    assert not set(after.values()) & set(before.values())
    assert not any(value in result.stdout + result.stderr for value in (*before.values(), *after.values()))
    with capsys.disabled():
        print(f"\nrotating {len(SECRETS)} passwords took {seconds:.1f} s, {len(entries)} messages, none failed")


@pytest.mark.full
def test_rotation_resumes_after_a_kill_at_every_step(rotation: Rotation, capsys: pytest.CaptureFixture[str]) -> None:
    """Kill each run one step later than the previous run, until the rotation completes."""
    before = rotation.known()
    with rotation.clients("rabbitmq-killed") as entries:
        kills = rotation.kill_at_each(ALL_SECRETS, [(point, 0.4) for point in JOURNALED])
    with capsys.disabled():
        print(f"\nkilled {kills} times, {len(entries)} messages, none failed")
    assert not set(rotation.known().values()) & set(before.values())


@pytest.mark.full
def test_cookie_rotation_restarts_no_member(rotation: Rotation, rabbitmq: Cluster) -> None:
    """Also when the run is killed while it applies the cookie. A restarted member rejoins with the new cookie."""
    rabbitmq.wait_until_healthy()
    cookie, old = "rabbitmq/cookie", rotation.lab.secret("rabbitmq/cookie")
    start_times = {host: rabbitmq.start_time(host) for host in MEMBERS}
    with rotation.clients("rabbitmq-cookie"):
        rotation.killed(cookie, within("switched", "Check this host's cluster membership"), 2)
        result = rotation.rotate(cookie)
    assert result.returncode == 0, result.stdout[-3000:]
    assert {host: rabbitmq.start_time(host) for host in MEMBERS} == start_times
    new = rotation.lab.secret(cookie)
    assert new != old
    ping = "RABBITMQ_ERLANG_COOKIE=$(cat) rabbitmq-diagnostics -q ping >/dev/null 2>&1 && echo in || echo out"
    for host in MEMBERS:
        assert [rotation.lab.run(host, ping, value).strip() for value in (new, old)] == ["in", "out"]
    rotation.lab.run(MEMBERS[1], "systemctl restart rabbitmq-server", timeout=300)
    rabbitmq.wait_until_healthy()
