# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""PostgreSQL's backups in the stores and its account's permissions, tested with real logins from a member."""

from __future__ import annotations

import json
import shlex
import time
from typing import Any

import pytest

from tests.integration.conftest import RunningLab
from tests.integration.postgresql_client import Secret

STORES = ("backup-a1", "backup-b1")
MEMBERS = ("data-a1", "data-b1", "data-c1")
USER = "backup-postgresql"
PROGRAM = "/usr/local/lib/holdfast/pgbackrest_postgresql.py"
SSH_OPTIONS = "-o BatchMode=yes -o UserKnownHostsFile=/etc/pgbackrest/known_hosts -o StrictHostKeyChecking=yes"


def as_postgres(lab: RunningLab, host: str, command: str, *, check: bool = True) -> str:
    """Run a command as postgres, and return its stdout and stderr."""
    return lab.run(host, f"runuser -u postgres -- bash -c {shlex.quote(command + ' 2>&1')}", check=check)


def sftp(lab: RunningLab, store: str, commands: str, user: str = USER) -> str:
    """Run SFTP commands on a store from a member, with the service's key, and return the output."""
    login = f"sftp -b - -P 2222 -i /etc/pgbackrest/id_ed25519 {SSH_OPTIONS} {user}@{lab.address(store)}"
    return as_postgres(lab, MEMBERS[0], f"printf '%s\n' {shlex.quote(commands)} | {login}", check=False)


def leader(lab: RunningLab) -> str:
    """Return the current leader."""
    query = "psql -XAtqc 'SELECT pg_is_in_recovery()'"
    return next(host for host in MEMBERS if as_postgres(lab, host, query, check=False).strip() == "f")


def report(lab: RunningLab) -> dict[str, Any]:
    """Return the contents of each store, as reported by the leader."""
    return dict(json.loads(as_postgres(lab, leader(lab), f"{PROGRAM} report"))["stores"])


def last_archived(store: dict[str, Any]) -> str:
    """Return the newest segment in a store's report. A cluster restored over another one has a second WAL archive."""
    return max((str(archive["max"]) for archive in store["archive"] if archive["max"]), default="")


def switch_wal(lab: RunningLab, host: str) -> str:
    """Write a WAL record, switch the segment, and return its name."""
    sql = "SELECT pg_logical_emit_message(true, 'test', 'x'), pg_walfile_name(pg_switch_wal())"
    return as_postgres(lab, host, f'psql -XAtq -F " " -c "{sql}"').split()[1]


def archive_segment(lab: RunningLab) -> str:
    """Switch the leader's WAL segment, wait until all stores have it, and return its name."""
    segment = switch_wal(lab, leader(lab))
    deadline = time.monotonic() + 90
    while any(last_archived(store) < segment for store in report(lab).values()):
        assert time.monotonic() < deadline, f"{segment} is not in every store"
        time.sleep(1)
    return segment


def test_every_store_has_a_full_backup_and_its_wal(lab: RunningLab) -> None:
    stores = report(lab)
    assert sorted(stores) == sorted(STORES)
    for store in stores.values():
        latest = store["backups"][-1]
        assert (latest["type"], latest["error"]) == ("full", False)
        assert last_archived(store) >= latest["archive"]["stop"]


def test_wal_reaches_every_store_soon_after_it_was_written(lab: RunningLab) -> None:
    start = time.monotonic()
    archive_segment(lab)
    print(f"WAL in both stores after {time.monotonic() - start:.1f} s")


@pytest.mark.parametrize("store", STORES)
def test_stored_files_are_encrypted(lab: RunningLab, store: str) -> None:
    """Files that are passphrase-encrypted in OpenSSL's format start with this magic string."""
    files = lab.run(store, f"find /srv/holdfast/backup/{USER}/data -type f").split()
    assert len(files) > 5
    heads = lab.run(store, "for f in $(cat); do head -c 8 $f; echo; done", stdin="\n".join(files)).split()
    assert set(heads) == {"Salted__"}


@pytest.mark.parametrize("store", STORES)
def test_an_account_sees_its_own_directory_and_nothing_else(lab: RunningLab, store: str) -> None:
    secret = "/srv/holdfast/backup/backup-other/data"
    lab.run(store, f"install -d -m 0777 {secret}; echo private > {secret}/file; chmod 0666 {secret}/file")
    try:
        assert sftp(lab, store, "ls -1 /").splitlines()[1:] == ["/data"]
        for path in ("/../backup-other/data/file", "/srv/holdfast/backup/backup-other/data/file", "/etc/passwd"):
            assert "not found" in sftp(lab, store, f"get {path} /tmp/stolen")
        assert "No such file" in sftp(lab, store, "rm /../backup-other/data/file")
        assert "Permission denied" in sftp(lab, store, "mkdir /mine")
        assert "not permitted" in sftp(lab, store, "symlink /etc /data/etc").lower().replace("denied", "not permitted")
        assert "Permission denied (publickey)" in sftp(lab, store, "ls", user="backup-other")
        assert "Permission denied (publickey)" in sftp(lab, store, "ls", user="root")
    finally:
        lab.run(store, "rm -r /srv/holdfast/backup/backup-other")


@pytest.mark.parametrize("store", STORES)
def test_an_account_gets_no_shell_and_no_tunnel(lab: RunningLab, store: str) -> None:
    login = f"timeout 20 ssh -p 2222 -i /etc/pgbackrest/id_ed25519 {SSH_OPTIONS} {{}} {USER}@{lab.address(store)}"
    output = as_postgres(lab, MEMBERS[0], login.format("") + " id < /dev/null", check=False)
    assert "uid=" not in output
    tunnel = "-N -o ExitOnForwardFailure=yes -R 127.0.0.1:9998:127.0.0.1:22"
    assert "remote port forwarding failed" in as_postgres(lab, MEMBERS[0], login.format(tunnel), check=False)
    forward = f"timeout 20 ssh -W 127.0.0.1:22 {login.split(' ssh ', 1)[1].format('')} < /dev/null"
    assert "prohibited" in as_postgres(lab, MEMBERS[0], forward, check=False)


def test_backup_secrets_are_not_world_readable(lab: RunningLab, secret: Secret) -> None:
    key = secret("postgresql/backup_ssh").splitlines()[2]
    search = (
        "f=$(mktemp) && cat > $f && find /etc /home /run /srv /tmp /usr/local /var -xdev -type f -perm /o+r ! -path $f "
        "-exec grep -lF -f $f {} + ; journalctl -q -o cat | grep -F -f $f; "
        "cat /proc/[0-9]*/cmdline | tr '\\0' '\\n' | grep -F -f $f; rm $f"
    )
    for host in (*MEMBERS, *STORES):
        for value in (secret("postgresql/backup"), key):
            assert lab.run(host, search, stdin=value) == ""
