# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SSH keys are rotated while clients log in with them and backups run. No login is rejected."""

from __future__ import annotations

import json
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from threading import Event

import pytest

from molecule.postgresql.tests.test_backup import as_postgres, leader
from tests.background import background
from tests.integration.conftest import ROOT, RunningLab
from tests.rotations import rotate

STORES = ("backup-a1", "backup-b1")
MEMBER = "data-b1"
STOP = "/run/holdfast-test-stop"
# sshd closes its port briefly when it reloads, and a busy machine responds slowly.
RETRY_OPTIONS = ("-o", "ConnectionAttempts=3", "-o", "ConnectTimeout=60")
# Logs in to both backup stores in a loop, as etcd backups do. Prints each rejection and the number of logins.
LOGINS = f"""
rm -f {STOP}; count=0
while [ ! -e {STOP} ]; do for store in {" ".join(STORES)}; do
  ssh -F /etc/holdfast/backup/etcd/ssh_config -o ConnectionAttempts=3 $store -s sftp </dev/null ||
    echo refused by $store
  count=$((count + 1))
done; done 2>&1
echo $count logins
"""


@contextmanager
def backup_store_logins(lab: RunningLab) -> Iterator[list[str]]:
    """Log in to the backup stores continuously from a member. On exit, the yielded list contains the output."""
    output: list[str] = []
    argv = ["docker", "exec", str(lab.containers[MEMBER].name), "bash", "-c", LOGINS]
    with subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as running:
        try:
            yield output
        finally:
            lab.run(MEMBER, f"touch {STOP}")
            output += running.communicate(timeout=60)[0].splitlines()


def test_backup_store_host_key_rotation(lab: RunningLab, capsys: pytest.CaptureFixture[str]) -> None:
    before = lab.secret("backup_store/host_key")
    failed = "psql -XAtc 'SELECT failed_count FROM pg_stat_archiver'"
    host = leader(lab)
    refused = as_postgres(lab, host, failed)
    with backup_store_logins(lab) as output:
        result = rotate(lab, "backup_store/host_key")
    assert result.returncode == 0, result.stdout[-3000:]
    assert output[-1].endswith("logins"), output
    assert len(output) == 1, output
    assert int(output[-1].split()[0]) > 20
    assert lab.secret("backup_store/host_key") != before
    as_postgres(lab, host, "psql -XAtc 'SELECT pg_switch_wal()'")
    backup = lab.play(ROOT / "playbooks/backup.yml", "--tags", "etcd,postgresql")
    assert backup.returncode == 0, backup.stdout[-3000:]
    assert as_postgres(lab, host, failed) == refused
    with capsys.disabled():
        print(f"\n{output[-1]} to the backup stores, none rejected")


def offered_keys(lab: RunningLab, host: str) -> set[str]:
    """Return the host keys that a host offers, one of each type."""
    argv = ["ssh-keyscan", "-T", "20", lab.address(host)]
    process = subprocess.run(argv, capture_output=True, text=True, check=True)
    return {" ".join(line.split()[1:3]) for line in process.stdout.splitlines() if not line.startswith("#")}


@contextmanager
def admin_logins(lab: RunningLab, hosts: list[str]) -> Iterator[list[str]]:
    """Log in to all hosts in turn, with new connections and the controller's known_hosts.

    On exit, the yielded list contains the errors, followed by the number of logins.
    """
    output: list[str] = []

    def log_in(done: Event) -> None:
        count = 0
        while not done.is_set():
            for host in hosts:
                command = lab.lab.ssh_command(lab.address(host))
                argv = [command[0], *RETRY_OPTIONS, *command[1:], "true"]
                process = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
                output.extend([f"{host}: {process.stderr}"] if process.returncode else [])
                count += 1
            time.sleep(1)
        output.append(f"{count} logins")

    with background(log_in):
        yield output


def test_ssh_host_key_rotation(lab: RunningLab, capsys: pytest.CaptureFixture[str]) -> None:
    """Host key verification succeeds for every login, both by the run itself and by a concurrent administrator."""
    hosts = sorted(lab.containers.keys() - {"router"})
    before = {host: offered_keys(lab, host) for host in hosts}
    known_hosts = lab.lab.home / "known_hosts"
    with admin_logins(lab, hosts) as output:
        result = rotate(lab, "base/ssh_host_keys")
    assert result.returncode == 0, result.stdout[-3000:]
    assert len(output) == 1, output
    for host in hosts:
        after = offered_keys(lab, host)
        assert after, host
        assert not after & before[host], f"{host} offers an old key"
        assert all(key in known_hosts.read_text() for key in after)
        assert not any(key in known_hosts.read_text() for key in before[host])
        files = lab.run(host, "ls /etc/ssh/ssh_host_* /etc/ssh/holdfast/*/*_key 2>/dev/null", check=False).split()
        assert len(files) == len(after), f"{host} has extra keys: {files}"
    again = lab.play(ROOT / "playbooks/site.yml", "--tags", "base")
    assert again.returncode == 0, again.stdout[-3000:]
    assert "  changed " not in again.stdout.partition("\nservice ")[0], again.stdout
    with capsys.disabled():
        print(f"\n{output[-1]} to {len(hosts)} hosts, none rejected")


def test_deploy_key_rotation(lab: RunningLab, tmp_path: Path) -> None:
    """The run logs in with the key that it rotates. The initial key was installed when the host was provisioned."""
    file, authorized_keys = tmp_path / "key", "/home/deploy/.ssh/authorized_keys"
    options = ["-e", "base_deploy_user=deploy", "-e", f"base_deploy_key_file={file}"]
    enabled = lab.play(ROOT / "playbooks/site.yml", "--tags", "base", *options)
    assert enabled.returncode == 0, enabled.stdout[-3000:]
    assert file.stat().st_mode & 0o777 == 0o600
    old = tmp_path / "old"
    shutil.copy(file, old)
    public = subprocess.run(["ssh-keygen", "-y", "-f", old], capture_output=True, text=True, check=True).stdout
    lab.run(MEMBER, f"cat >> {authorized_keys}", stdin=public)
    assert all(can_log_in(lab, host, old) for host in (MEMBER, "app-c1"))
    result = rotate(lab, "base/deploy_key", *options, "-e", f"ansible_ssh_private_key_file={file}")
    assert result.returncode == 0, result.stdout[-3000:]
    assert file.read_text() != old.read_text()
    for host in (MEMBER, "app-c1"):
        assert can_log_in(lab, host, file), host
        assert not can_log_in(lab, host, old), host
    assert public.split()[1] not in lab.run(MEMBER, f"cat {authorized_keys}")
    # If the site stops using the deploy key, that key is removed and the provisioning key remains.
    disabled = lab.play(ROOT / "playbooks/site.yml", "--tags", "base")
    assert disabled.returncode == 0, disabled.stdout[-3000:]
    assert not can_log_in(lab, MEMBER, file)


def can_log_in(lab: RunningLab, host: str, key: Path) -> bool:
    """Return whether a login with only this key succeeds."""
    settings = ("IdentitiesOnly=yes", "BatchMode=yes", f"UserKnownHostsFile={lab.lab.home / 'known_hosts'}")
    options = [part for setting in settings for part in ("-o", setting)]
    argv = ["ssh", "-F", "none", "-i", str(key), *RETRY_OPTIONS, *options, f"deploy@{lab.address(host)}", "true"]
    process = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert process.returncode == 0 or "Permission denied" in process.stderr, process.stderr
    return process.returncode == 0


def test_etcd_backup_passphrase_rotation(lab: RunningLab) -> None:
    """Earlier backups are readable with the new passphrase, and the old passphrase no longer works."""
    secret, settings = "etcd/backup", "/etc/holdfast/backup/etcd"
    old = lab.secret(secret)
    assert lab.play(ROOT / "playbooks/backup.yml", "--tags", "etcd").returncode == 0
    restic = f"restic --no-lock --option 'sftp.args=-F {settings}/ssh_config' --password-file"
    listed = f"-r sftp:{STORES[0]}:/data snapshots --json"
    before = lab.run(MEMBER, f"{restic} {settings}/passphrase {listed}", timeout=120)
    result = rotate(lab, secret)
    assert result.returncode == 0, result.stdout[-3000:]
    assert lab.secret(secret) != old
    after = lab.run(MEMBER, f"{restic} {settings}/passphrase {listed}", timeout=120)
    assert {backup["id"] for backup in json.loads(before)} <= {backup["id"] for backup in json.loads(after)}
    for store in STORES:
        refused = f"{restic} <(cat) -r sftp:{store}:/data cat config 2>&1; echo status $?"
        output = lab.run(MEMBER, refused, stdin=old, timeout=120)
        assert "wrong password" in output, output
    assert lab.play(ROOT / "playbooks/backup.yml", "--tags", "etcd").returncode == 0


def test_postgresql_backup_passphrase_rotation(lab: RunningLab) -> None:
    """Writes and WAL archiving continue throughout. Earlier backups are readable with the new passphrase."""
    secret, info = "postgresql/backup", "pgbackrest --stanza=lab --output=json info"
    failures = "psql -XAtqc 'SELECT failed_count FROM pg_stat_archiver'"
    old, host = lab.secret(secret), leader(lab)
    assert lab.play(ROOT / "playbooks/backup.yml", "--tags", "postgresql").returncode == 0
    before, failed = json.loads(as_postgres(lab, host, info)), as_postgres(lab, host, failures)
    result = rotate(lab, secret)
    assert result.returncode == 0, result.stdout[-3000:]
    assert lab.secret(secret) != old
    assert old not in result.stdout
    (stanza,) = json.loads(as_postgres(lab, host, info))
    assert stanza["status"]["code"] == 0
    assert {backup["label"] for backup in before[0]["backup"]} <= {backup["label"] for backup in stanza["backup"]}
    for repository in (1, 2):
        for file in ("archive/lab/archive.info", "backup/lab/backup.info"):
            for name in (file, f"{file}.copy"):
                command = f"pgbackrest --stanza=lab --repo={repository} repo-get {name}"
                with_old = f"PGBACKREST_REPO{repository}_CIPHER_PASS=$(cat) {command} 2>&1 | head -c 10 | cat -v"
                assert "[backrest]" in as_postgres(lab, host, f"{command} | head -c 10")
                assert "[backrest]" not in lab.run(host, f"runuser -u postgres -- bash -c '{with_old}'", stdin=old)
    as_postgres(lab, host, "psql -XAtqc 'SELECT pg_switch_wal()'")
    assert lab.play(ROOT / "playbooks/backup.yml", "--tags", "postgresql").returncode == 0
    assert as_postgres(lab, host, failures) == failed
    assert lab.play(ROOT / "playbooks/verify.yml", "--tags", "postgresql").returncode == 0
