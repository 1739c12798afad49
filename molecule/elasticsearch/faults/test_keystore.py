# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Secure settings are added, changed and removed. A setting that prevents startup affects only the first member."""

from __future__ import annotations

import json
import subprocess

import pytest

from molecule.elasticsearch.conftest import MEMBERS, Search
from tests.runs import good, unchanged

pytestmark = pytest.mark.full

PROGRAM = "/usr/share/elasticsearch/bin/elasticsearch-keystore"
KEYSTORE = "/etc/elasticsearch/elasticsearch.keystore"
NAME = "bootstrap.password"
# The command that runs before each start.
FILL = "sh -c \"$(systemctl cat elasticsearch | sed -n 's/^ExecStartPre=+//p')\""


def declared(search: Search, *options: str, **settings: str) -> subprocess.CompletedProcess[str]:
    """Deploy with these secure settings. An underscore in a name stands for a dot."""
    names = {name.replace("_", "."): value for name, value in settings.items()}
    return search.play("site", "-e", json.dumps({"elasticsearch_keystore": names}), *options)


def held(search: Search, host: str) -> list[str]:
    """The names in a member's keystore."""
    return search.lab.run(host, f"{PROGRAM} list").split()


def test_a_secure_setting_comes_changes_and_goes(search: Search) -> None:
    before = {host: search.began(host) for host in MEMBERS}
    for value in ("first value", "$econd 'value'"):
        assert value not in good(declared(search, "--diff", bootstrap_password=value))
        search.whole()
        for host in MEMBERS:
            assert search.lab.run(host, f"{PROGRAM} show {NAME}").strip("\n") == value
            assert search.began(host) != before[host]
    unchanged(declared(search, bootstrap_password=value))
    # If the keystore is up to date, a start does not run the Java keystore tool.
    modified = search.lab.run(MEMBERS[0], f"stat -c %Y.%i {KEYSTORE}")
    search.lab.run(MEMBERS[0], FILL)
    assert search.lab.run(MEMBERS[0], f"stat -c %Y.%i {KEYSTORE}") == modified
    good(search.play("site"))
    search.whole()
    assert [held(search, host) for host in MEMBERS] == [["keystore.seed"]] * len(MEMBERS)
    unchanged(search.play("site", "--check"))


def test_what_the_keystore_refuses_changes_nothing(search: Search) -> None:
    started = {host: search.began(host) for host in MEMBERS}
    refused = search.play("site", "-e", json.dumps({"elasticsearch_keystore": {"bootstrap": {"password": "secret"}}}))
    assert refused.returncode == 2
    assert "elasticsearch_keystore: bootstrap has names below it: write the whole name, with dots" in refused.stdout
    assert {host: search.began(host) for host in MEMBERS} == started
    unchanged(search.play("site", "--check"))


def test_a_setting_that_elasticsearch_does_not_know_stops_one_member_alone(search: Search) -> None:
    failed = declared(search, s3_client_default_secret="anything")
    assert failed.returncode == 2
    states = [search.lab.run(host, "systemctl is-active elasticsearch", check=False).strip() for host in MEMBERS]
    assert states.count("active") == 2
    good(search.play("site"))
    search.whole()
    assert [held(search, host) for host in MEMBERS] == [["keystore.seed"]] * len(MEMBERS)
