# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`kong_version` and `kong_repository`. The other versions are the lab's package, renumbered."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from molecule.kong.conftest import Gateway
from tests.integration import newer_packages
from tests.lab import vendor
from tests.runs import assert_succeeded

PIN = "/etc/apt/preferences.d/holdfast-kong.pref"
SITE_SOURCES = "/etc/apt/sources.list.d/holdfast.sources"
ROLE_SOURCES = "/etc/apt/sources.list.d/holdfast-kong.sources"
RENUMBER = rf"""
set -e
mkdir /srv/newer && cd /srv/newer
apt-get -qq download "kong=$(apt-cache madison kong | awk 'NR == 1 {{print $3}}')"
dpkg-deb -R kong_*.deb tree
for version in 3.8.0 3.9.98 3.9.99; do
  sed -i "s/^Version: .*/Version: $version/" tree/DEBIAN/control
  deb=$version.deb
  dpkg-deb -Znone -b tree $deb >/dev/null
  dpkg-deb -f $deb
  printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' $deb $(stat -c %s $deb) $(sha256sum $deb | cut -d' ' -f1)
done > Packages
echo 'deb [trusted=yes] file:/srv/newer ./' > {newer_packages.LIST}
apt-get -q update
"""


@pytest.fixture
def member(gate: Gateway) -> Iterator[str]:
    """The host whose package a test replaces by hand."""
    yield gate.hosts[-1]
    for host in gate.hosts:
        gate.lab.run(host, f"rm -f {PIN}")
    newer_packages.withdraw(gate.lab, gate.hosts)


def installed(gate: Gateway) -> set[str]:
    """Return the versions of the members' packages."""
    return {packages["kong"] for packages in newer_packages.versions(gate.lab, gate.hosts, ["kong"]).values()}


def test_only_an_upgrade_changes_the_version(gate: Gateway, member: str) -> None:
    def play(name: str, version: str) -> subprocess.CompletedProcess[str]:
        return gate.play(name, "-e", f"kong_version={version}")

    for host in gate.hosts:
        gate.lab.run(host, RENUMBER, timeout=300)
    gate.lab.run(member, "dpkg -i /srv/newer/3.8.0.deb", timeout=180)
    refused = play("site", "3.9.98")
    assert refused.returncode != 0
    assert "Kong 3.9 or later is required, but 3.8.0 is installed" in refused.stdout, refused.stdout[-3000:]
    gate.lab.run(member, f"test ! -e {PIN}")

    assert_succeeded(play("upgrade", "3.9.98"))
    assert installed(gate) == {"3.9.98"}

    assert_succeeded(play("site", "3.9.99"))
    assert "Candidate: 3.9.99" in gate.lab.run(member, "apt-cache policy kong")
    refused = play("upgrade", "3.9.3")
    assert refused.returncode != 0
    assert "Kong cannot be downgraded" in refused.stdout, refused.stdout[-3000:]
    assert installed(gate) == {"3.9.98"}
    assert gate.office(member, "/", gate.key()).status == 200


def test_distribution_without_a_package_is_refused(gate: Gateway, tmp_path: Path) -> None:
    host = gate.lab.group("prometheus")[0]
    (tmp_path / "added.json").write_text(json.dumps({"kong": {"hosts": {host: {}}}}), encoding="utf-8")
    before = gate.lab.run(host, "dpkg-query -W")
    refused = gate.play("site", "-i", str(tmp_path / "added.json"), "--limit", host, "-e", '{"base_repositories": {}}')
    assert refused.returncode != 0
    assert "only for debian-12 and ubuntu-24.04" in " ".join(refused.stdout.split()), refused.stdout[-3000:]
    assert gate.lab.run(host, "dpkg-query -W") == before


def test_package_is_installed_from_kong_repository(gate: Gateway, member: str) -> None:
    show = ["gpg", "--show-keys", "--with-colons", str(vendor.PACKAGES / "key.asc")]
    fingerprint = subprocess.check_output(show, text=True).split("fpr:::::::::")[1][:40]
    url = "{{ lab_packages_proxy }}/mirror/vendor"
    repository = {"uris": url, "suites": "stable", "key": f"{url}/key.asc", "fingerprint": fingerprint}
    variables = {"base_repositories": {}, "kong_repository": repository, "kong_version": "3.9"}
    gate.lab.run(member, f"systemctl stop kong && dpkg --purge kong && mv {SITE_SOURCES} /run/", timeout=180)
    try:
        assert_succeeded(gate.play("site", "--limit", member, "-e", json.dumps(variables)))
        assert fingerprint in gate.lab.run(member, f"cat {ROLE_SOURCES}")
        assert gate.office(member, "/", gate.key()).status == 200
    finally:
        gate.lab.run(member, f"rm -f {ROLE_SOURCES}; mv /run/holdfast.sources {SITE_SOURCES}")
