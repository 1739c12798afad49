# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rolling upgrade to the same package with a higher version, from a repository on each member."""

from __future__ import annotations

import secrets
from collections.abc import Iterator

import pytest

from molecule.loki.conftest import LokiLogs
from tests.integration import newer_packages
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded
from tests.waiting import eventually

UPGRADE = ROOT / "playbooks/upgrade.yml"


@pytest.fixture(autouse=True)
def _newer_package(loki: LokiLogs) -> Iterator[None]:
    newer_packages.offer(loki.lab, loki.members, ["loki"], "1")
    yield
    newer_packages.withdraw(loki.lab, loki.members)


def versions(loki: LokiLogs) -> set[str]:
    """Return the package versions of the members."""
    return {one["loki"] for one in newer_packages.versions(loki.lab, loki.members, ["loki"]).values()}


def processes(loki: LokiLogs) -> set[str]:
    """Return an identifier of each member's current process."""
    return {loki.lab.run(member, "systemctl show -P InvocationID loki") for member in loki.members}


def test_only_a_valid_upgrade_changes_the_version_and_logs_are_kept(loki: LokiLogs) -> None:
    (version,), started, mark = versions(loki), processes(loki), secrets.token_hex(6)
    loki.write_log(loki.members[0], f"mark {mark}", "-t", "shop")
    eventually(lambda: loki.search(mark), 60, "the record has arrived")
    for pin, message in (("3.4", "Loki cannot be downgraded"), ("3.999", "no newer version that matches")):
        result = loki.lab.play(UPGRADE, "--tags", "loki", "-e", f"loki_version={pin}")
        assert (result.returncode != 0, message in result.stdout) == (True, True), result.stdout[-3000:]
    assert_succeeded(loki.lab.make("site", "ARGS=--tags loki"))
    assert (versions(loki), processes(loki)) == ({version}, started)

    assert "upgraded 3 members" in assert_succeeded(loki.lab.play(UPGRADE, "--tags", "loki"))
    assert versions(loki) == {f"{version}+lab1"}
    assert not processes(loki) & started
    assert "no member was changed" in assert_succeeded(loki.lab.play(UPGRADE, "--tags", "loki"))
    eventually(lambda: loki.search(mark), 60, "the record is still searchable")
    assert_succeeded(loki.lab.make("verify", "ARGS=--tags loki"))
    assert loki.lab.run(loki.members[0], "find /etc/apt/sources.list.d -name holdfast-loki.sources") == ""
