# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An invalid base configuration changes nothing and fails with a clear reason."""

from __future__ import annotations

import json
import subprocess
import time
from pathlib import Path

import pytest

from tests.integration.conftest import ROOT, RunningLab

CONVERGE = ROOT / "molecule/base/converge.yml"
HOST = "app-c1"
OWNED = (
    "/etc/ssh/sshd_config.d /etc/nftables.conf /etc/nftables.d /etc/sudoers.d /etc/chrony /etc/systemd/journald.conf.d"
)
# Stop sshd first: a running unit must not get a new alias.
ENABLE_SSHD = "systemctl stop ssh.service; systemctl enable -q --now ssh.service"

# Changes that a run would make if it did not validate first: a new account and a new host name.
KEY = "ssh-ed25519 AAAA ada@laptop"
NEW_USER = {"newcomer": {"keys": [KEY]}}
PENDING_CHANGES = {"base_users": NEW_USER, "__base_name": "renamed"}


def fingerprint(lab: RunningLab) -> str:
    """Return the names, modes and checksums of the files that base manages, the accounts and the host name."""
    files = f"sudo find {OWNED} -type f -exec stat -c '%n %a %U' {{}} + -exec sha256sum {{}} + | sort"
    command = f"{files}; getent passwd; getent group; hostname"
    return lab.ssh(HOST, command).stdout


def run(lab: RunningLab, variables: dict[str, object], *options: str) -> subprocess.CompletedProcess[str]:
    return lab.play(CONVERGE, "--limit", HOST, "--extra-vars", json.dumps(variables), *options)


@pytest.mark.contract
@pytest.mark.parametrize(
    ("variables", "reason"),
    [
        ({"base_ssh_root": "maybe"}, "base_ssh_root"),
        ({"base_firewall_flows": [{"port": "https?", "protocol": "tcp", "sources": ["10.0.0.0/8"]}]}, "nft"),
        ({"base_firewall_flows": [{"port": 80, "protocol": "tcp", "sources": ["10.0.0/8/8"]}]}, "10.0.0/8/8"),
        ({"base_ssh_tries": -1}, "sshd -t` exited"),
        ({"base_users": {**NEW_USER, "ada": {"keys": ["not a key"]}}}, "ada.keys[0]"),
        ({"base_users": {**NEW_USER, "Ada": {"keys": [KEY]}}}, "'Ada' is not a valid user name"),
        ({"base_journal_size": "{{ no_such_variable }}"}, "no_such_variable"),
    ],
    ids=[
        "invalid choice",
        "rejected by nft",
        "invalid network",
        "rejected by sshd",
        "invalid key",
        "invalid user name",
        "undefined variable",
    ],
)
def test_invalid_setting_is_reported_and_changes_nothing(
    lab: RunningLab, variables: dict[str, object], reason: str
) -> None:
    before = fingerprint(lab)
    result = run(lab, PENDING_CHANGES | variables)
    assert result.returncode != 0
    assert reason in result.stdout + result.stderr
    assert fingerprint(lab) == before


@pytest.mark.contract
def test_controller_lockout_is_rolled_back(lab: RunningLab) -> None:
    before = fingerprint(lab)
    started = time.monotonic()
    result = run(lab, PENDING_CHANGES | {"site_admin": ["192.0.2.1"], "base_confirm_within": 15})
    assert result.returncode != 0, result.stdout
    while lab.ssh(HOST, "true", check=False).returncode:
        assert time.monotonic() - started < 90, "still locked out"
        time.sleep(1)
    assert fingerprint(lab) == before
    assert run(lab, {}).returncode == 0


def test_manual_change_is_reverted(lab: RunningLab) -> None:
    before = fingerprint(lab)
    lab.ssh(HOST, "echo '# by hand' | sudo tee -a /etc/chrony/chrony.conf; sudo chmod 644 /etc/sudoers.d/10-holdfast")
    assert run(lab, {}).returncode == 0
    assert fingerprint(lab) == before


def test_socket_activated_sshd_gets_new_settings(lab: RunningLab) -> None:
    """Ubuntu's default. A reload would make sshd bind the port that systemd holds."""
    forward = [*lab.lab.ssh_command(lab.address(HOST)), "-W", "127.0.0.1:22"]
    lab.run(HOST, "systemctl disable -q --now ssh.service; systemctl enable -q --now ssh.socket")
    try:
        for allowed in (True, False):
            result = run(lab, {"base_ssh_forwarding": allowed})
            assert result.returncode == 0, result.stdout
            assert lab.run(HOST, "systemctl is-active ssh.socket ssh.service").split() == ["active", "active"]
            assert lab.run(HOST, "pgrep -fc '^sshd: .*listener'").strip() == "1"
            banner = subprocess.run(forward, input=b"", capture_output=True, check=False, timeout=30).stdout
            assert banner.startswith(b"SSH-2.0") == allowed
    finally:
        lab.run(HOST, f"systemctl disable -q --now ssh.socket; {ENABLE_SSHD}")


def test_running_sshd_is_enabled_without_losing_its_state(lab: RunningLab) -> None:
    """A new alias can corrupt the state of a running unit at the next reload: systemd issue 38817."""
    show = "systemctl show --value -p MainPID,ActiveState,UnitFileState ssh.service"
    before = lab.run(HOST, show)
    lab.run(HOST, "systemctl disable -q ssh.service")
    try:
        result = run(lab, {})
        assert result.returncode == 0, result.stdout
        assert lab.run(HOST, show) == before
        assert "sshd.service" not in lab.run(HOST, "ls /etc/systemd/system").split()
    finally:
        lab.run(HOST, ENABLE_SSHD)


def test_administrator_is_added_and_removed(lab: RunningLab, tmp_path: Path) -> None:
    key = tmp_path / "ada"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    public = key.with_suffix(".pub").read_text(encoding="utf-8").strip()
    login = ["ssh", "-i", str(key), "-o", "IdentitiesOnly=yes", "-o", "BatchMode=yes", "-o", "ControlPath=none"]
    login += ["-o", f"UserKnownHostsFile={lab.lab.home}/known_hosts", f"ada@{lab.address(HOST)}", "sudo id -u"]
    assert run(lab, {"base_users": {"ada": {"keys": [public]}}}).returncode == 0
    assert subprocess.run(login, capture_output=True, text=True, check=False).stdout.strip() == "0"
    lab.run(HOST, "install -d -o ada ~ada/.ssh; cat > ~ada/.ssh/authorized_keys", f"{public}\n")
    assert run(lab, {}).returncode == 0
    assert subprocess.run(login, capture_output=True, text=True, check=False).returncode == 255


def test_repository_is_added_and_removed(lab: RunningLab) -> None:
    uri = lab.ssh(HOST, "grep -rhoE 'https?://[^ ]+' /etc/apt/sources.list*").stdout.split()[0]
    key = lab.ssh(HOST, "ls /usr/share/keyrings/debian-archive-keyring.*").stdout.split()[0]
    declared = {"mirror": {"uris": uri, "suites": "trixie", "components": ["main", "contrib"], "key": key}}
    assert run(lab, {"base_repositories": declared}).returncode == 0
    assert "trixie/contrib" in lab.ssh(HOST, "sudo apt-get update 2>&1 && apt-cache policy").stdout
    assert run(lab, {}).returncode == 0
    assert lab.ssh(HOST, "test -e /etc/apt/sources.list.d/holdfast.sources", check=False).returncode == 1
