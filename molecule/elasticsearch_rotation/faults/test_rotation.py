# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Passwords and certificates rotate under load without failed requests, even if the controller is killed."""

from __future__ import annotations

import time
from contextlib import AbstractContextManager
from dataclasses import dataclass

import pytest

from molecule.elasticsearch.conftest import MEMBERS, Search
from tests.chaos.client_errors import assert_no_client_errors
from tests.chaos.ledger import Entry
from tests.chaos.services import load
from tests.integration.conftest import RunningLab
from tests.rotations import JOURNALED, WRITERS, Rotations

FILE = "/etc/shop/elasticsearch.json"
SECRETS = ("elasticsearch/shop", "elasticsearch/admin", "elasticsearch/copies", "elasticsearch/metrics")
ALL_SECRETS = ",".join(SECRETS)
#: Operations per second on each of the two writer hosts.
RATE = 50.0


@dataclass
class Rotation(Rotations):
    """Rotations of the Elasticsearch passwords."""

    def passwords(self) -> dict[str, str]:
        return {secret: self.lab.secret(secret) for secret in SECRETS}

    def clients(self, name: str) -> AbstractContextManager[list[Entry]]:
        """Index continuously from two hosts with their credential files. The long timeout allows for a busy machine."""
        clients = {
            host: {"credentials": FILE, "lifetime": lifetime, "timeout": 30} for host, lifetime in WRITERS.items()
        }
        return assert_no_client_errors(load("elasticsearch", self.lab), clients, name, RATE)


@pytest.fixture(scope="module")
def rotation(lab: RunningLab) -> Rotation:
    """Prepare both writer hosts for rotations."""
    rotation = Rotation(lab, {"secret": SECRETS[0], "path": FILE})
    rotation.prepare()
    return rotation


def test_passwords_rotate_while_applications_index(rotation: Rotation, capsys: pytest.CaptureFixture[str]) -> None:
    before = rotation.passwords()
    with rotation.clients("elasticsearch-rotation") as entries:
        start = time.monotonic()
        result = rotation.rotate(ALL_SECRETS, "--diff")
        seconds = time.monotonic() - start
    assert result.returncode == 0, result.stdout[-3000:]
    after = rotation.passwords()
    assert not set(after.values()) & set(before.values())
    assert not any(value in result.stdout + result.stderr for value in (*before.values(), *after.values()))
    with capsys.disabled():
        print(f"\na rotation of {len(SECRETS)} passwords took {seconds:.1f} s, {len(entries)} operations, none failed")


def test_a_rotation_survives_a_kill_at_every_step(rotation: Rotation, capsys: pytest.CaptureFixture[str]) -> None:
    """Kill each run one step later than the previous one, until the rotation completes."""
    before = rotation.passwords()
    with rotation.clients("elasticsearch-killed") as entries:
        kills = rotation.kill_at_each(ALL_SECRETS, [(point, 0.4) for point in JOURNALED])
    with capsys.disabled():
        print(f"\nkilled {kills} times, {len(entries)} operations, none failed")
    assert not set(rotation.passwords().values()) & set(before.values())


def test_a_ca_rotation_restarts_no_member(rotation: Rotation, search: Search) -> None:
    """Members reload their certificates and trusted CAs without a restart."""
    search.wait_healthy()
    started = {host: search.start_time(host) for host in MEMBERS}
    served = {host: certificate(search, host) for host in MEMBERS}
    with rotation.clients("elasticsearch-ca"):
        result = rotation.rotate("pki/ca")
    assert result.returncode == 0, result.stdout[-3000:]
    assert {host: search.start_time(host) for host in MEMBERS} == started
    assert not {certificate(search, host) for host in MEMBERS} & set(served.values())
    search.wait_healthy()


def certificate(search: Search, host: str) -> str:
    """Return the serial number of the certificate that a member presents to clients."""
    connect = f"openssl s_client -connect {search.lab.address(host)}:9200 </dev/null 2>/dev/null"
    return search.lab.run(host, f"{connect} | openssl x509 -noout -serial")
