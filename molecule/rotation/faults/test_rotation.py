# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Credentials are rotated while clients write. No operation fails, even if a run is killed or aborted."""

from __future__ import annotations

import shutil
import subprocess
import time
from collections.abc import Sequence
from pathlib import Path

import pytest

from molecule.rotation.conftest import ALL_SECRETS, APP, MEMBERS, Rotation
from tests.chaos.faults import await_sync
from tests.integration.conftest import BIN_DIRECTORY, ROOT, RunningLab
from tests.rotations import PHASES, PLAYBOOK, within

WRITER = "app-c1"
#: These cover the same strategies, without the two one-minute waits for etcd's tokens to expire.
WITHOUT_ETCD = tuple(secret for secret in ALL_SECRETS if "etcd" not in secret)


@pytest.mark.parametrize(
    "secrets",
    [pytest.param(WITHOUT_ETCD, id="without_etcd", marks=pytest.mark.smoke), pytest.param(ALL_SECRETS, id="all")],
)
def test_all_strategies_rotate_while_two_hosts_write(
    rotation: Rotation, lab: RunningLab, secrets: Sequence[str], capsys: pytest.CaptureFixture[str]
) -> None:
    before = rotation.current_credentials(*secrets)
    with rotation.clients("rotation") as entries:
        started = time.monotonic()
        result = lab.play(PLAYBOOK, *rotation.options(",".join(secrets)), "--diff", "-vvv")
        seconds = time.monotonic() - started
    assert result.returncode == 0, result.stdout[-3000:]
    after = rotation.current_credentials(*secrets)
    rotation.assert_rotated(before, after)
    for _, password in (*before.values(), *after.values()):
        assert password not in result.stdout + result.stderr
    check = lab.play(ROOT / "playbooks/site.yml", "--tags", "etcd,postgresql", "--check")
    assert check.returncode == 0
    assert " changed " not in check.stdout.partition("\nservice ")[0], check.stdout
    with capsys.disabled():
        print(f"\n{len(secrets)} credentials in {seconds:.1f} s, {len(entries)} operations, none failed")


def test_killed_rotation_resumes(rotation: Rotation) -> None:
    """Kill the same rotation three times. Each run resumes where the previous one stopped."""
    before = rotation.current_credentials(*ALL_SECRETS)
    with rotation.clients("rotation-killed"):
        for phase, task in (
            ("added", "Finish"),
            ("switched", "Apply the configuration"),
            ("retired", "Reconcile the users with the current and new passwords"),
        ):
            rotation.killed(",".join(ALL_SECRETS), within(phase, task), after=0.5)
        result = rotation.rotate(",".join(ALL_SECRETS))
    assert result.returncode == 0, result.stdout[-3000:]
    rotation.assert_rotated(before, rotation.current_credentials(*ALL_SECRETS))


def test_rotation_stops_while_a_member_is_down_and_resumes(rotation: Rotation, lab: RunningLab) -> None:
    secret = "postgresql/rewind"
    before = rotation.current_credentials(secret)
    replica = max(set(MEMBERS) - {rotation.service.leader()})
    lab.stop(replica)
    try:
        stopped = rotation.rotate(secret)
    finally:
        lab.start(replica)
    assert await_sync(rotation.service, 180) == ""
    assert "the phase 'added' did not complete" in stopped.stdout, stopped.stdout[-3000:]
    assert rotation.current_credentials(secret) == before
    resumed = rotation.rotate(secret)
    assert resumed.returncode == 0, resumed.stdout[-3000:]
    rotation.assert_rotated(before, rotation.current_credentials(secret))


def test_a_second_controller_is_refused(rotation: Rotation, lab: RunningLab, tmp_path: Path) -> None:
    """The backend refuses a second controller that shares it. The hosts refuse one that has its own secrets."""
    secret, copy = "postgresql/rewind", tmp_path / "secrets"
    shutil.copytree(lab.lab.home / "secrets", copy)
    argv: list[str | Path] = [BIN_DIRECTORY / "ansible-playbook", "-i", lab.inventory, PLAYBOOK]
    with subprocess.Popen(
        [*argv, *rotation.options(secret)], cwd=ROOT, env=lab.environment(), stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
    ) as first:  # fmt: skip
        assert first.stdout
        assert any("Enter verified" in line for line in first.stdout)
        same_backend = rotation.rotate(secret)
        other = rotation.rotate(secret, secrets_dir=str(copy))
        output = first.stdout.read()
    assert first.returncode == 0, output
    assert same_backend.returncode != 0
    assert "is already rotating it" in same_backend.stdout, same_backend.stdout[-3000:]
    assert other.returncode != 0
    assert "is running a rotation, and its lease on this host expires in" in other.stdout, other.stdout[-3000:]


@pytest.mark.full
def test_rotation_waits_for_sessions_of_old_user(rotation: Rotation, lab: RunningLab) -> None:
    """An application that keeps its connection stops the rotation at a safe point, where it can be aborted."""
    user, password = lab.credential(APP)
    target = f"host=postgresql.lab.internal port=5000 dbname=app user={user} sslmode=require connect_timeout=10"
    lab.ssh(WRITER, "command -v psql || sudo apt-get -qy install postgresql-client >/dev/null")
    argv = [*lab.lab.ssh_command(lab.address(WRITER)), f"read -r PGPASSWORD; export PGPASSWORD; psql '{target}'"]
    session = subprocess.Popen(
        argv, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, text=True
    )
    assert session.stdin
    session.stdin.write(f"{password}\n")
    session.stdin.flush()
    try:
        time.sleep(3)
        result = rotation.rotate(APP, postgresql_rotation_drain=0)
        assert result.returncode != 0
        assert f"{user} with 1 connection(s) from" in result.stdout, result.stdout[-3000:]
        assert "(psql) to the pooler" in result.stdout
        listed = lab.play(ROOT / "playbooks/secrets.yml")
        assert "'switched' done, 'drained' next" in listed.stdout
    finally:
        session.kill()
        session.wait()
    assert rotation.rotate(APP, rotate_abort=True).returncode == 0
    assert lab.credential(APP) == (user, password)
    audit_log = lab.play(ROOT / "playbooks/evidence.yml").stdout
    assert "rotate-abort" in audit_log, audit_log


@pytest.mark.full
def test_abort_after_each_phase_restores_old_values(rotation: Rotation) -> None:
    with rotation.clients("rotation-aborted"):
        # Rollback is impossible once the last phase is entered, so the last point is the end of the previous phase.
        for point in (*(f"Enter {phase}" for phase in PHASES[:-1]), f"Finish {PHASES[-2]}"):
            before = rotation.current_credentials(*ALL_SECRETS)
            rotation.killed(",".join(ALL_SECRETS), point)
            result = rotation.rotate(",".join(ALL_SECRETS), rotate_abort=True)
            assert result.returncode == 0, f"at '{point}': {result.stdout[-3000:]}"
            assert rotation.current_credentials(*ALL_SECRETS) == before, point
            for secret, credential in before.items():
                assert rotation.can_log_in("data-a1", secret, *credential), f"{secret} at '{point}'"
    rotation.killed(",".join(ALL_SECRETS), within("retired", "Verify that the old credentials are rejected"))
    result = rotation.rotate(",".join(ALL_SECRETS), rotate_abort=True)
    assert result.returncode != 0
    assert "the old value is already rejected" in result.stdout
    assert rotation.rotate(",".join(ALL_SECRETS)).returncode == 0


# Prints the local etcd member's response to a token that is signed with the key from stdin.
SIGNED_TOKEN_SCRIPT = """
import base64, hmac, json, socket, ssl, sys, time, urllib.error, urllib.request
def part(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=")
claims = {"username": "root", "revision": 1, "exp": int(time.time()) + 300}
body = b".".join(part(json.dumps(one).encode()) for one in ({"alg": "HS256", "typ": "JWT"}, claims))
token = body + b"." + part(hmac.digest(sys.stdin.read().encode() + b"\\n", body, "sha256"))
tls = ssl.create_default_context(cafile="/etc/holdfast/pki/etcd/ca.crt")
tls.load_cert_chain("/etc/holdfast/pki/etcd/etcd.crt", "/etc/holdfast/pki/etcd/etcd.key")
url = "https://" + socket.gethostname() + ":2379/v3/kv/range"
request = urllib.request.Request(url, json.dumps({"key": "Lw=="}).encode(), {"Authorization": token.decode()})
try:
    print(urllib.request.urlopen(request, context=tls, timeout=20).read().decode())
except urllib.error.HTTPError as error:
    print(error.read().decode())
"""


@pytest.mark.full
def test_etcd_token_key_rotation(rotation: Rotation, lab: RunningLab) -> None:
    """Members restart, and have different keys in the meantime. Killing the run prolongs that period."""
    secret = "etcd/token"
    old = lab.secret(secret)
    with rotation.clients("rotation-token"):
        rotation.killed(secret, within("switched", "Start or restart the member"), after=4)
        result = rotation.rotate(secret)
        assert result.returncode == 0, result.stdout[-3000:]
    new = lab.secret(secret)
    for host in MEMBERS:
        for key, expected in ((new, "auth store is old"), (old, "invalid auth token")):
            output = lab.run(host, f"python3 -c '{SIGNED_TOKEN_SCRIPT}'", key)
            assert expected in output, output
    assert lab.play(ROOT / "playbooks/verify.yml").returncode == 0
