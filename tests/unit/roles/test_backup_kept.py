# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recovery of files deleted from a backup store account, with real files, owners and hard links."""

from __future__ import annotations

import os
import pwd
import shutil
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from types import ModuleType

import pytest

from tests import roles

SCRIPT = "backup_store/files/usr/local/lib/holdfast/backup-kept"
USER = "nobody"

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="only root can change the owner of a file")


@pytest.fixture
def script(monkeypatch: pytest.MonkeyPatch) -> Iterator[ModuleType]:
    """The script as a module, with one account whose files count as completely written immediately."""
    module = roles.load_script(SCRIPT)
    homes = Path(tempfile.mkdtemp())
    homes.chmod(0o755)
    (homes / USER / "data").mkdir(parents=True)
    account = pwd.getpwnam(USER)
    os.chown(homes / USER / "data", 0, account.pw_gid)
    (homes / USER / "data").chmod(0o1770)
    monkeypatch.setattr(module, "HOMES", homes)
    monkeypatch.setattr(module, "MIN_AGE", -1)
    yield module
    shutil.rmtree(homes)


@pytest.fixture
def data(script: ModuleType) -> Path:
    found: Path = script.HOMES / USER / "data"
    return found


def as_account(*command: str) -> int:
    """Run a shell command as the account, as its backup client would."""
    account = pwd.getpwnam(USER)
    pid = os.posix_spawnp(
        "setpriv",
        ["setpriv", f"--reuid={USER}", f"--regid={account.pw_gid}", "--clear-groups", "sh", "-c", *command],
        os.environ,
    )
    return os.waitpid(pid, 0)[1]


def content(data: Path) -> dict[str, str]:
    found = {path for top in data.iterdir() if top.name != ".kept" for path in (top, *top.rglob("*"))}
    return {str(path.relative_to(data)): path.read_text() for path in sorted(found) if path.is_file()}


def test_account_cannot_overwrite_or_permanently_delete_retained_files(script: ModuleType, data: Path) -> None:
    assert (
        as_account(f"cd {data}; mkdir -p packs/ab locks; echo 1 > packs/ab/ab12; echo old > index; echo > locks/1") == 0
    )
    script.keep(USER, 7)
    assert as_account(f"cat {data}/packs/ab/ab12") == 0
    assert as_account(f"echo x > {data}/packs/ab/ab12 2> /dev/null") != 0
    before = time.time()
    time.sleep(0.05)
    assert as_account(f"mv {data}/.kept {data}/mine 2> /dev/null") != 0
    assert as_account(f"ls {data}/.kept 2> /dev/null") != 0
    assert as_account(f"cd {data}; rm -r packs locks; echo more > other") == 0
    script.keep(USER, 7)
    assert "1 files" in script.deleted(USER)
    assert script.restore_files(USER, before) == "nobody: 1 of 2 files restored"
    assert content(data) == {"index": "old\n", "other": "more\n", "packs/ab/ab12": "1\n"}
    assert as_account(f"rm -r {data}/packs") == 0, "the account can still expire backups"


def test_recovery_restores_the_file_version_of_the_requested_time(script: ModuleType, data: Path) -> None:
    timestamps = []
    for text in ("first", "second", "third"):
        # Write as clients do: to a temporary file, then rename it over the old one.
        assert as_account(f"mkdir -p {data}/a; echo {text} > {data}/a/new; mv -f {data}/a/new {data}/a/info") == 0
        script.keep(USER, 7)
        timestamps.append(time.time())
        time.sleep(0.05)
    for timestamp, text in zip(timestamps, ("first", "second", "third"), strict=True):
        script.restore_files(USER, timestamp)
        assert content(data) == {"a/info": f"{text}\n"}


@pytest.mark.parametrize(
    ("days", "used", "left"),
    [
        pytest.param(7, 0.1, 1, id="recently deleted"),
        pytest.param(7, 0.9, 1, id="disk nearly full, as an attacker who deletes backups would want"),
        pytest.param(0, 0.1, 0, id="retention disabled"),
    ],
)
def test_retention_of_deleted_files_depends_on_days_and_disk_usage(
    script: ModuleType, data: Path, monkeypatch: pytest.MonkeyPatch, *, days: int, used: float, left: int
) -> None:
    assert as_account(f"mkdir {data}/a; echo 1 > {data}/a/1") == 0
    script.keep(USER, 7)
    assert as_account(f"rm {data}/a/1") == 0
    space = os.statvfs_result((1, 1, 100, 0, int(100 * (1 - used)), 0, 0, 0, 0, 0))
    monkeypatch.setattr(script.os, "statvfs", lambda _: space)
    script.keep(USER, days)
    assert len(list(script.versions(data, script.current_files(data)))) == left
    later = time.time() + 3 * 86400
    monkeypatch.setattr(script.time, "time", lambda: later)
    script.keep(USER, days)
    assert len(list(script.versions(data, script.current_files(data)))) == (left if used < script.FULL else 0)
    assert (data / ".kept/a").exists() == bool(left and used < script.FULL)
