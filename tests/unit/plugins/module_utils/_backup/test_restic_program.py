# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backups with this machine's restic and OpenSSH's SFTP server, which replaces the SSH connection."""

from __future__ import annotations

import os
import subprocess
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup import restic, restic_keys
from ansible_collections.holdfast.platform.plugins.module_utils._backup.restic import BackupError, Settings
from tests.debian_tools import tool
from tests.waiting import eventually


@pytest.fixture
def settings(tmp_path, monkeypatch):
    """A service whose repository `up` does not exist yet, and whose repository `down` is unreachable."""
    server = tool("sftp-server", "openssh-sftp-server", location="usr/lib/openssh")
    (tmp_path / "restic").symlink_to(tool("restic", "restic"))
    (tmp_path / "ssh").write_text(f'#!/bin/sh\n[ "$*" = "-F /config -s -- up sftp" ] && exec {server}\nexit 255\n')
    (tmp_path / "ssh").chmod(0o755)
    (tmp_path / "passphrase").write_text("old\n")
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setattr(restic, "CACHE", str(tmp_path / "cache"))
    return Settings(
        service="demo", cluster="north", produce=["sh", "-c", 'echo 1 > "$0/one"; echo 2 > "$0/two"'],
        repositories={name: f"sftp:{name}:{tmp_path}/{name}" for name in ("up", "down")},
        password_file=str(tmp_path / "passphrase"), ssh_config="/config", every=3600, keep={"last": 1},
        state=str(tmp_path / "state"),
    )  # fmt: skip


def test_only_a_missing_repository_counts_as_empty(settings):
    listings = restic.list_all_backups(settings)
    assert listings["up"] == []
    assert "unable to start the sftp session" in listings["down"]


def test_backup_is_restored_after_a_passphrase_rotation(settings, tmp_path):
    restic.backup(settings)
    uploaded = restic.backup(settings)["repositories"]["up"]
    assert uploaded["error"] == ""
    assert restic_keys.ensure(settings, "up", restic_keys.Passphrases(["old", "new"]), check=False)
    assert restic_keys.ensure(settings, "up", restic_keys.Passphrases(["new"], ["old"]), check=False)
    with pytest.raises(BackupError, match="wrong password"):
        restic.list_backups(settings, "up")

    Path(settings.password_file).write_text("new\n")
    backup = restic.choose(restic.list_backups(settings, "up"), uploaded["id"])
    for only, names in (("", ["manifest.json", "one", "two"]), ("two", ["manifest.json", "two"])):
        place = tmp_path / "restored" / (only or "all")
        assert restic.fetch(settings, backup, place, only)["cluster"] == "north"
        assert sorted(path.name for path in place.iterdir()) == names
        assert place.stat().st_mode & 0o777 == 0o700
    assert sorted(path.name for path in (tmp_path / "restored").iterdir()) == ["all", "two"]
    with pytest.raises(BackupError, match=r"does not contain /elsewhere/demo/copy/manifest\.json"):
        restic.fetch(replace(settings, state="/elsewhere"), backup, tmp_path / "other")


def test_command_waits_for_the_lock_of_another_client(settings, tmp_path, monkeypatch):
    restic.restic(settings, "up", "init")
    argv = ["restic", "--repo", tmp_path / "up", "--password-file", settings.password_file, "--no-cache"]
    with subprocess.Popen([*argv, "backup", "--stdin", "--quiet"], stdin=subprocess.PIPE) as other:
        eventually(lambda: any((tmp_path / "up/locks").iterdir()), 60, "the other client has its lock")
        with monkeypatch.context() as patch:
            patch.setattr(restic, "LOCK_TIMEOUT", 0)
            assert restic.LOCKED_MESSAGE in restic.restic(settings, "up", "prune").stderr
        # The other client finishes during the first wait.
        clock = SimpleNamespace(monotonic=lambda: 0, sleep=lambda _: other.communicate(b"data"))
        monkeypatch.setattr(restic, "time", clock)
        assert restic.restic(settings, "up", "prune").returncode == 0
        assert other.returncode == 0
