# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""API keys are rotated while applications read and write: no request is rejected, and no old key remains."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from molecule.elasticsearch.conftest import APP, MEMBERS, Search
from tests.chaos.ledger import Entry
from tests.chaos.services.elasticsearch import ASK
from tests.chaos.unharmed import unharmed
from tests.integration.conftest import ROOT, RunningLab
from tests.rotations import WRITERS, Rotations, within
from tests.runs import good, unchanged

pytestmark = pytest.mark.full

SECRET, FILE = "elasticsearch/shop", "/etc/shop/search.json"
MAY = {"orders": {"indices": [{"names": ["orders-*"], "privileges": ["read", "write"]}]}}
#: The task in which a host creates its key, writes it, and expires the previous one.
LAYS = "Lay down what the programs of this host log in with"


class Keyed(Search):
    """The cluster, with helpers for applications that use API keys."""

    def key(self, host: str = APP) -> dict[str, str]:
        """Return the key in a host's credential file."""
        content: dict[str, str] = json.loads(self.lab.run(host, f"cat {FILE}"))
        return content

    def answers(self, key: Mapping[str, str], path: str, method: str = "GET", body: Any = None) -> list[int]:
        """Return each member's HTTP status for a request with an API key."""
        script = shlex.quote(ASK.replace('"Basic " + login', '"ApiKey " + password'))
        requests = (
            json.dumps([f"https://{self.lab.address(host)}:9200{path}", "", key["encoded"], method, body])
            for host in MEMBERS
        )
        return [json.loads(self.lab.run(APP, f"python3 -c {script}", stdin))[0] for stdin in requests]

    def marked(self) -> dict[str, list[str]]:
        """Return the IDs of the managed keys that are not set to expire, by host and file."""
        ids: dict[str, list[str]] = {}
        for key in self.known("/_security/api_key?active_only=true")["api_keys"]:
            if key["metadata"]:
                ids.setdefault(key["name"], []).append(key["id"])
        return ids


@dataclass
class Rotation(Rotations):
    """Rotations of the user that owns the API keys."""

    search: Keyed

    def clients(self, name: str) -> AbstractContextManager[list[Entry]]:
        """Read and write continuously from two hosts that share an entry, each with its own key."""
        clients = {
            host: {"credentials": FILE, "lifetime": lifetime, "timeout": 30, "reads": True}
            for host, lifetime in WRITERS.items()
        }
        return unharmed(self.search, clients, name, 30.0)

    def lay(self, *options: str) -> Any:
        """Deploy only the credential files."""
        return self.lab.play(ROOT / "playbooks/site.yml", "--tags", "credentials", *self.options(""), *options)

    def settled(self) -> None:
        """Assert that each host has only the key in its file, and that a run changes nothing."""
        unchanged(self.lay("--check"))
        unchanged(self.lay())
        assert self.search.marked() == {f"{host}:{FILE}": [self.search.key(host)["id"]] for host in WRITERS}


@pytest.fixture(scope="module")
def rotation(lab: RunningLab) -> Iterator[Rotation]:
    """Prepare rotations with a key on both writer hosts, and restore the site's credential files afterwards."""
    entry = {"secret": SECRET, "path": FILE, "api_key": {"role_descriptors": MAY, "expiration": "90d"}}
    rotation = Rotation(lab, entry, Keyed(lab))
    rotation.prepare()
    yield rotation
    good(lab.play(ROOT / "playbooks/site.yml", "--tags", "credentials"))


def test_a_key_may_do_what_is_declared_and_no_more(rotation: Rotation) -> None:
    rotation.settled()
    search = rotation.search
    assert search.api(MEMBERS[0], "/orders-keys", "PUT")
    key = search.key()
    assert search.answers(key, "/orders-keys/_doc/one", "PUT", {"item": "one"}) == [201, 200, 200]
    assert search.answers(key, "/orders-keys/_doc/one") == [200] * 3
    assert search.answers(key, "/orders-others", "PUT") == [403] * 3
    assert search.answers(key, "/_security/api_key", "POST", {"name": "another"}) == [403] * 3
    search.drop("orders-keys")


def test_a_rotation_replaces_keys_while_programs_use_them(
    rotation: Rotation, capsys: pytest.CaptureFixture[str]
) -> None:
    before = {host: rotation.search.key(host) for host in WRITERS}
    with rotation.clients("elasticsearch-keys") as entries:
        output = good(rotation.rotate(SECRET, "--diff"))
    after = {host: rotation.search.key(host) for host in WRITERS}
    values = [key[part] for keys in (before, after) for key in keys.values() for part in ("api_key", "encoded")]
    assert len(set(values)) == 8
    assert not any(value in output for value in values)
    for host in WRITERS:
        assert rotation.search.answers(before[host], "/_security/_authenticate") == [401] * 3
        assert rotation.search.answers(after[host], "/_security/_authenticate") == [200] * 3
    rotation.settled()
    with capsys.disabled():
        print(f"\n{len(entries)} operations, none refused")


def test_killed_while_keys_are_made(rotation: Rotation, capsys: pytest.CaptureFixture[str]) -> None:
    points = [(within("switched", LAYS), after) for after in (0.2, 0.5, 0.8, 1.1)]
    with rotation.clients("elasticsearch-keys-killed") as entries:
        kills = rotation.killed_along(SECRET, points)
    rotation.settled()
    with capsys.disabled():
        print(f"\nkilled {kills} times, {len(entries)} operations, none refused")


def test_back_to_the_keys_of_the_user_before(rotation: Rotation) -> None:
    with rotation.clients("elasticsearch-keys-back"):
        rotation.killed(SECRET, "Enter drained")
        good(rotation.rotate(SECRET, rotate_abort=True))
    rotation.settled()


def test_a_key_that_nobody_wrote_down_ends_and_the_one_in_use_goes_on(rotation: Rotation) -> None:
    before, draft = rotation.search.key(), f"{Path(FILE).parent}/.{Path(FILE).name}.new"
    rotation.lab.run(APP, f"rm {FILE} && mkdir {draft}")
    stopped = rotation.lay()
    rotation.lab.run(APP, f"rmdir {draft}")
    assert stopped.returncode
    assert f"{FILE}: can't be written" in stopped.stdout
    assert len(rotation.search.marked()[f"{APP}:{FILE}"]) == 2
    good(rotation.lay())
    assert rotation.search.answers(before, "/_security/_authenticate") == [200] * 3
    rotation.settled()
