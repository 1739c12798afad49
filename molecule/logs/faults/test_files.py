# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every declared log file is either collected or reported by `verify`."""

from __future__ import annotations

import secrets

from tests.logs import Logs
from tests.runs import assert_succeeded

#: Log directories by service name.
DIRECTORIES = {
    "plain": "/var/log/plain",
    "similar": "/var/logs/similar",
    "later": "/srv/later/log",
    "replaced": "/srv/replaced/log",
    "linked": "/var/log/linked",
    "missing": "/srv/missing",
}
BEFORE = """
mkdir -p /var/log/plain /var/logs/similar /srv/replaced/log /srv/disk2/linked
ln -sfn /srv/disk2/linked /var/log/linked
"""
AFTER = "mv /srv/replaced /srv/disk2/old; mkdir -p /srv/replaced/log /srv/later/log"
CLEAN = "rm -rf /var/log/plain /var/log/linked /var/logs /srv/later /srv/replaced /srv/disk2"


def test_files_are_collected_or_reported(logs: Logs) -> None:
    host, mark = logs.hosts[0], secrets.token_hex(6)
    only = ("--tags", "collector", "--limit", host)
    files = {f"{directory}/*.log": name for name, directory in DIRECTORIES.items()}
    logs.lab.run(host, BEFORE)
    try:
        assert_succeeded(logs.run("site", *only, collector_files=files))
        logs.lab.run(host, AFTER)
        for name in DIRECTORIES.keys() - {"missing"}:
            logs.lab.run(host, f"echo mark {mark} {name} > {DIRECTORIES[name]}/app.log")
        for name in ("plain", "similar", "later", "replaced"):
            assert logs.wait_for_record(f"mark {mark} {name}", 100)["service"] == name
        result = logs.run("verify", *only, collector_files=files)
        output = " ".join((result.stdout + result.stderr).split())
        assert result.returncode
        assert [name for name, path in DIRECTORIES.items() if f"cannot see {path}" in output] == ["linked"], output
        assert "a symbolic link points to /srv/disk2/linked" in output
        assert "/srv/missing does not exist" in output
        assert logs.search(f"mark {mark} linked") == []
    finally:
        logs.lab.run(host, CLEAN)
        assert_succeeded(logs.run("site", *only))
