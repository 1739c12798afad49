# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rolling upgrades, the master last."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from molecule.elasticsearch.conftest import MEMBERS, WIPE, Search
from tests.integration import newer_packages
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded

pytestmark = pytest.mark.full

PACKAGES = ("elasticsearch",)
#: Publishes an empty package with a version that must not be installed.
OFFER = f"""
set -e
mkdir -p /srv/newer/tree/DEBIAN && cd /srv/newer
cat > tree/DEBIAN/control <<END
Package: elasticsearch
Version: 9.0.1
Architecture: all
Maintainer: Holdfast contributors <holdfast@example.org>
Description: empty
END
dpkg-deb -b tree next.deb
(dpkg-deb -f next.deb; echo "Filename: ./next.deb"; echo "Size: $(stat -c %s next.deb)") > Packages
echo "SHA256: $(sha256sum next.deb | cut -d' ' -f1)" >> Packages
echo 'deb [trusted=yes] file:/srv/newer ./' > {newer_packages.LIST}
"""


@pytest.fixture(autouse=True)
def _no_leftovers(search: Search) -> Iterator[None]:
    yield
    newer_packages.withdraw(search.lab, MEMBERS)


def members_with_version(search: Search, version: str) -> list[str]:
    """Return the members whose package version ends with the given string."""
    installed = newer_packages.versions(search.lab, MEMBERS, PACKAGES)
    return [host for host in MEMBERS if installed[host]["elasticsearch"].endswith(version)]


def test_a_new_member_gets_the_version_of_the_cluster_and_an_upgrade_obeys_the_pin(search: Search) -> None:
    version = newer_packages.versions(search.lab, MEMBERS[:1], PACKAGES)[MEMBERS[0]]["elasticsearch"]
    search.wait_healthy()
    for host in MEMBERS:
        search.lab.run(host, OFFER)
    search.lab.run(MEMBERS[2], f"{WIPE}; dpkg --remove elasticsearch", timeout=120)
    assert_succeeded(search.play("site", "--limit", MEMBERS[2]))
    assert members_with_version(search, version) == list(MEMBERS)
    search.wait_healthy()
    started = {host: search.start_time(host) for host in MEMBERS}
    try:
        for pin, status, message in (
            ("", 2, "which was released before it: upgrade to 9.1 or later"),
            ("8.18", 2, "Elasticsearch cannot be downgraded"),
            ("8.19", 0, "no newer packages: no member was changed"),
        ):
            result = search.play("upgrade", "-e", f"elasticsearch_version={pin}")
            assert (result.returncode, message in result.stdout) == (status, True), result.stdout[-3000:]
    finally:
        assert_succeeded(search.play("site"))
    assert search.lab.run(MEMBERS[0], "find /etc/apt/preferences.d -name 'holdfast-elasticsearch*'") == ""
    assert {host: search.start_time(host) for host in MEMBERS} == started


def test_an_interrupted_upgrade_resumes_and_upgrades_the_master_last(search: Search) -> None:
    newer_packages.offer(search.lab, MEMBERS, PACKAGES, "1")
    search.index("orders-upgrade", "kept")
    # An index without replicas, with a shard on every member, must not block the restarts.
    single = {"number_of_shards": 3, "number_of_replicas": 0, "routing.allocation.total_shards_per_node": 1}
    assert search.app_request("/orders-single", "PUT", {"settings": single}, login=search.admin)[0] == 200
    assert (
        search.app_request("/orders-single/_doc/1?refresh=true", "PUT", {"item": "kept"}, login=search.shop)[0] == 201
    )
    master = search.leader()
    assert "would upgrade 3 members" in assert_succeeded(search.play("upgrade", "--check"))
    playbook = ROOT / "playbooks/upgrade.yml"
    search.lab.play_and_kill(
        playbook, "--tags", "elasticsearch", when=lambda _: bool(members_with_version(search, "+lab1"))
    )
    assert master not in members_with_version(search, "+lab1")
    assert_succeeded(search.play("upgrade"))
    assert members_with_version(search, "+lab1") == list(MEMBERS)
    started = {host: int(search.start_time(host)) for host in MEMBERS}
    assert max(started, key=lambda host: started[host]) == master, started
    assert "no newer packages: no member was changed" in assert_succeeded(search.play("upgrade"))
    search.wait_healthy()
    assert search.items("orders-upgrade") == search.items("orders-single") == {"kept"}
    search.drop("orders-single")
