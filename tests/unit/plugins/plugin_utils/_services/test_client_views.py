# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of `backup list` and `connect`."""

from __future__ import annotations

import shlex
from dataclasses import asdict

from ansible_collections.holdfast.platform.plugins.module_utils._backup import restic
from ansible_collections.holdfast.platform.plugins.module_utils._backup.repository import Backup, Repository
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import backup_list, connection


def merged(**hosts):
    return backup_list.merge({host: {"redis": [asdict(entry) for entry in found]} for host, found in hosts.items()})


def test_successful_repository_listing_overrides_another_members_error():
    found = merged(
        db1=[Repository("s1", "c", [Backup("aa", 60.5)]), Repository("s2", "c", error="refused")],
        db2=[Repository("s1", "c", error="refused")],
        db3=[Repository("", error="db3: no response")],
    )
    assert [(entry["repository"], len(entry["backups"]), entry["error"]) for entry in found] == [
        ("s1", 1, None),
        ("s2", 0, "refused"),
    ]
    assert "redis: s2: refused" in backup_list.lines(found, [], detailed=False)


def test_service_with_only_unreachable_members_is_listed_with_the_error():
    assert merged(db1=[Repository("", error="db1: no response")])[0]["error"] == "db1: no response"


def test_a_restore_to_a_listed_time_selects_that_backup():
    times = {"aa": 60.5, "bb": 120.0}
    (found,) = merged(db1=[Repository("s1", "c", [Backup(*pair) for pair in times.items()])])
    backups = [restic.StoredBackup("s1", *pair) for pair in times.items()]
    assert [restic.choose(backups, entry["time"]).id for entry in found["backups"]] == ["bb", "aa"]


def test_example_command_quotes_the_user_name_as_one_argument():
    user = "o'neil $(id) {port}"
    found = {
        "settings": {"vhosts": []},
        "hosts": [{"address": "192.0.2.1"}],
        "port": 1,
        "name": None,
        "user": user,
        "ca_file": "/ca",
    }
    example = connection.example(["client", "{host}:{port}/{vhosts}", "{user}"], found)
    assert shlex.split(example) == ["client", "192.0.2.1:1/VHOSTS", user]


def test_each_restic_repository_is_read_by_one_host():
    located = {
        "db1": {"clusters": {}},
        "db2": {"clusters": {"etcd": "shared", "shop": "db2", "postgresql": ""}},
        "db3": {"clusters": {"etcd": "shared", "shop": "db3", "postgresql": ""}},
    }
    found = [backup_list.assigned(host, located) for host in located]
    assert found == [[], ["etcd", "shop", "postgresql"], ["shop", "postgresql"]]
