# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Secure settings are added, changed and removed. A setting that prevents startup affects only the first member."""

from __future__ import annotations

import json
import subprocess

import pytest

from molecule.elasticsearch.conftest import MEMBERS, Search
from tests.runs import ROLLED_BACK, assert_succeeded, assert_unchanged

pytestmark = pytest.mark.full

KEYSTORE_TOOL = "/usr/share/elasticsearch/bin/elasticsearch-keystore"
KEYSTORE = "/etc/elasticsearch/elasticsearch.keystore"
NAME = "bootstrap.password"
# The command that updates the keystore before each start.
SYNC = "sh -c \"$(systemctl cat elasticsearch | sed -n '/keystore$/s/^ExecStartPre=+//p')\""


def deploy_settings(search: Search, *options: str, **settings: str) -> subprocess.CompletedProcess[str]:
    """Deploy with these secure settings. An underscore in a name stands for a dot."""
    names = {name.replace("_", "."): value for name, value in settings.items()}
    return search.play("site", "-e", json.dumps({"elasticsearch_keystore": names}), *options)


def keystore_names(search: Search, host: str) -> list[str]:
    """The names in a member's keystore."""
    return search.lab.run(host, f"{KEYSTORE_TOOL} list").split()


def test_a_secure_setting_is_added_changed_and_removed(search: Search) -> None:
    before = {host: search.start_time(host) for host in MEMBERS}
    for value in ("first value", "$econd 'value'"):
        assert value not in assert_succeeded(deploy_settings(search, "--diff", bootstrap_password=value))
        search.wait_healthy()
        for host in MEMBERS:
            assert search.lab.run(host, f"{KEYSTORE_TOOL} show {NAME}").strip("\n") == value
            assert search.start_time(host) != before[host]
    assert_unchanged(deploy_settings(search, bootstrap_password=value))
    # If the keystore is up to date, a start does not run the Java keystore tool.
    modified = search.lab.run(MEMBERS[0], f"stat -c %Y.%i {KEYSTORE}")
    search.lab.run(MEMBERS[0], SYNC)
    assert search.lab.run(MEMBERS[0], f"stat -c %Y.%i {KEYSTORE}") == modified
    assert_succeeded(search.play("site"))
    search.wait_healthy()
    assert [keystore_names(search, host) for host in MEMBERS] == [["keystore.seed"]] * len(MEMBERS)
    assert_unchanged(search.play("site", "--check"))


def test_a_rejected_keystore_setting_changes_nothing(search: Search) -> None:
    started = {host: search.start_time(host) for host in MEMBERS}
    refused = search.play("site", "-e", json.dumps({"elasticsearch_keystore": {"bootstrap": {"password": "secret"}}}))
    assert refused.returncode == 2
    assert "elasticsearch_keystore: bootstrap has nested keys: use the full dotted setting name" in refused.stdout
    assert {host: search.start_time(host) for host in MEMBERS} == started
    assert_unchanged(search.play("site", "--check"))


def test_an_unknown_setting_stops_only_one_member(search: Search) -> None:
    """The unit of the failed member restarts in a loop, so it is `active` most of the time."""
    started = {host: search.start_time(host) for host in MEMBERS}
    failed = deploy_settings(search, s3_client_default_secret="anything")
    try:
        assert failed.returncode == 2
        untouched = [host for host in MEMBERS if search.start_time(host) == started[host]]
        assert len(untouched) == 2
        assert search.admin_get("/_cluster/health", untouched[0])["number_of_nodes"] == 2
        assert ROLLED_BACK in failed.stdout, failed.stdout[-3000:]
        search.lab.run(untouched[0], SYNC)
        assert keystore_names(search, untouched[0]) == ["keystore.seed"]
    finally:
        assert_succeeded(search.play("site"))
    search.wait_healthy()
    assert [keystore_names(search, host) for host in MEMBERS] == [["keystore.seed"]] * len(MEMBERS)
