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
from tests.chaos.client_errors import assert_no_client_errors
from tests.chaos.ledger import Entry
from tests.chaos.services.elasticsearch import REQUEST_SCRIPT
from tests.integration.conftest import ROOT, RunningLab
from tests.rotations import WRITERS, Rotations, within
from tests.runs import assert_succeeded, assert_unchanged

SECRET, FILE = "elasticsearch/shop", "/etc/shop/search.json"
PRIVILEGES = {"orders": {"indices": [{"names": ["orders-*"], "privileges": ["read", "write"]}]}}
#: The task in which a host creates its key, writes it, and expires the previous one.
WRITE_TASK = "Write the application credential files"


class SearchWithKeys(Search):
    """The cluster, with helpers for applications that use API keys."""

    def key(self, host: str = APP) -> dict[str, str]:
        """Return the key in a host's credential file."""
        content: dict[str, str] = json.loads(self.lab.run(host, f"cat {FILE}"))
        return content

    def statuses(self, key: Mapping[str, str], path: str, method: str = "GET", body: Any = None) -> list[int]:
        """Return each member's HTTP status for a request with an API key."""
        script = shlex.quote(REQUEST_SCRIPT.replace('"Basic " + login', '"ApiKey " + password'))
        requests = (
            json.dumps([f"https://{self.lab.address(host)}:9200{path}", "", key["encoded"], method, body])
            for host in MEMBERS
        )
        return [json.loads(self.lab.run(APP, f"python3 -c {script}", stdin))[0] for stdin in requests]

    def managed_keys(self) -> dict[str, list[str]]:
        """Return the IDs of the managed keys that are not set to expire, by host and file."""
        ids: dict[str, list[str]] = {}
        for key in self.admin_get("/_security/api_key?active_only=true")["api_keys"]:
            if key["metadata"]:
                ids.setdefault(key["name"], []).append(key["id"])
        return ids


@dataclass
class Rotation(Rotations):
    """Rotations of the user that owns the API keys."""

    search: SearchWithKeys

    def clients(self, name: str) -> AbstractContextManager[list[Entry]]:
        """Read and write continuously from two hosts that share an entry, each with its own key."""
        clients = {
            host: {"credentials": FILE, "lifetime": lifetime, "timeout": 30, "reads": True}
            for host, lifetime in WRITERS.items()
        }
        return assert_no_client_errors(self.search, clients, name, 30.0)

    def deploy_credentials(self, *options: str) -> Any:
        """Deploy only the credential files."""
        return self.lab.play(ROOT / "playbooks/site.yml", "--tags", "credentials", *self.options(""), *options)

    def assert_converged(self) -> None:
        """Assert that each host has only the key in its file, and that a run changes nothing."""
        assert_unchanged(self.deploy_credentials("--check"))
        assert_unchanged(self.deploy_credentials())
        assert self.search.managed_keys() == {f"{host}:{FILE}": [self.search.key(host)["id"]] for host in WRITERS}


@pytest.fixture(scope="module")
def rotation(lab: RunningLab) -> Iterator[Rotation]:
    """Prepare rotations with a key on both writer hosts, and restore the site's credential files afterwards."""
    entry = {"secret": SECRET, "path": FILE, "api_key": {"role_descriptors": PRIVILEGES, "expiration": "90d"}}
    rotation = Rotation(lab, entry, SearchWithKeys(lab))
    rotation.prepare()
    yield rotation
    assert_succeeded(lab.play(ROOT / "playbooks/site.yml", "--tags", "credentials"))


def test_a_key_has_only_the_declared_privileges(rotation: Rotation) -> None:
    rotation.assert_converged()
    search = rotation.search
    assert search.api(MEMBERS[0], "/orders-keys", "PUT")
    key = search.key()
    assert search.statuses(key, "/orders-keys/_doc/one", "PUT", {"item": "one"}) == [201, 200, 200]
    assert search.statuses(key, "/orders-keys/_doc/one") == [200] * 3
    assert search.statuses(key, "/orders-others", "PUT") == [403] * 3
    assert search.statuses(key, "/_security/api_key", "POST", {"name": "another"}) == [403] * 3
    search.drop("orders-keys")


def test_a_rotation_replaces_keys_while_applications_use_them(
    rotation: Rotation, capsys: pytest.CaptureFixture[str]
) -> None:
    before = {host: rotation.search.key(host) for host in WRITERS}
    with rotation.clients("elasticsearch-keys") as entries:
        output = assert_succeeded(rotation.rotate(SECRET, "--diff"))
    after = {host: rotation.search.key(host) for host in WRITERS}
    values = [key[part] for keys in (before, after) for key in keys.values() for part in ("api_key", "encoded")]
    assert len(set(values)) == 8
    assert not any(value in output for value in values)
    for host in WRITERS:
        assert rotation.search.statuses(before[host], "/_security/_authenticate") == [401] * 3
        assert rotation.search.statuses(after[host], "/_security/_authenticate") == [200] * 3
    rotation.assert_converged()
    with capsys.disabled():
        print(f"\n{len(entries)} operations, none refused")


def test_a_rotation_survives_kills_during_key_creation(rotation: Rotation, capsys: pytest.CaptureFixture[str]) -> None:
    points = [(within("switched", WRITE_TASK), after) for after in (0.2, 0.5, 0.8, 1.1)]
    with rotation.clients("elasticsearch-keys-killed") as entries:
        kills = rotation.kill_at_each(SECRET, points)
    rotation.assert_converged()
    with capsys.disabled():
        print(f"\nkilled {kills} times, {len(entries)} operations, none refused")


def test_an_aborted_rotation_returns_to_the_previous_user(rotation: Rotation) -> None:
    with rotation.clients("elasticsearch-keys-back"):
        rotation.killed(SECRET, "Enter drained")
        assert_succeeded(rotation.rotate(SECRET, rotate_abort=True))
    rotation.assert_converged()


def test_an_unsaved_key_expires_and_the_active_key_keeps_working(rotation: Rotation) -> None:
    before, draft = rotation.search.key(), f"{Path(FILE).parent}/.{Path(FILE).name}.new"
    rotation.lab.run(APP, f"rm {FILE} && mkdir {draft}")
    stopped = rotation.deploy_credentials()
    rotation.lab.run(APP, f"rmdir {draft}")
    assert stopped.returncode
    assert f"{FILE}: cannot be written" in stopped.stdout
    assert len(rotation.search.managed_keys()[f"{APP}:{FILE}"]) == 2
    assert_succeeded(rotation.deploy_credentials())
    assert rotation.search.statuses(before, "/_security/_authenticate") == [200] * 3
    rotation.assert_converged()
