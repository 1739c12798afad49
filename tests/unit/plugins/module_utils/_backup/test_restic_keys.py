# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup import restic, restic_keys
from ansible_collections.holdfast.platform.plugins.module_utils._backup.restic import BackupError, Settings
from ansible_collections.holdfast.platform.plugins.module_utils._backup.restic_keys import Passphrases, ensure, problems

SETTINGS = Settings(
    service="etcd", cluster="lab", produce=["make"], repositories={"a": "sftp:a:/data"}, password_file="/none",
    ssh_config="/none", every=3600, keep={},
)  # fmt: skip


class Repository:
    """A fake restic command line for a repository that maps key IDs to passphrases."""

    def __init__(self, *passphrases: str, there: bool = True):
        self.keys = {f"id{number}": passphrase for number, passphrase in enumerate(passphrases)}
        self.there = there

    def __call__(
        self, settings: Settings, repository: str, *arguments: str, timeout: float = 0
    ) -> subprocess.CompletedProcess[str]:
        assert repository == "a"
        assert timeout
        supplied = Path(settings.password_file).read_text(encoding="utf-8").strip()
        argv = [argument for argument in arguments if argument != "--no-lock"]
        completed: Any = lambda status, out="", err="": subprocess.CompletedProcess([], status, out, err)  # noqa: E731
        if not self.there:
            return completed(restic.NO_REPOSITORY)
        current_key = next((key for key, passphrase in self.keys.items() if passphrase == supplied), None)
        if current_key is None:
            return completed(12, "", "Fatal: wrong password or no key found")
        if argv[:2] == ["key", "add"]:
            self.keys[f"id{len(self.keys) + 10}"] = Path(argv[-1]).read_text(encoding="utf-8").strip()
        elif argv[:2] == ["key", "remove"]:
            assert argv[2] != current_key  # restic refuses that too
            del self.keys[argv[2]]
        elif argv[:2] == ["key", "list"]:
            return completed(0, json.dumps([{"id": key, "current": key == current_key} for key in self.keys]))
        return completed(0)


@pytest.mark.parametrize(
    ("there", "wanted", "changed", "after"),
    [
        (["old"], Passphrases(["old", "new"]), True, ["new", "old"]),
        (["old", "new"], Passphrases(["old", "new"]), False, ["new", "old"]),
        (["old", "new"], Passphrases(["new", "old"]), False, ["new", "old"]),
        (["old", "new", "old"], Passphrases(["new"], ["old"]), True, ["new"]),
        (["new"], Passphrases(["new"], ["old"]), False, ["new"]),
    ],
)
def test_ensure_adds_wanted_passphrases_and_removes_retired_passphrases(
    monkeypatch: pytest.MonkeyPatch, there: list[str], wanted: Passphrases, changed: bool, after: list[str]
) -> None:
    repository = Repository(*there)
    monkeypatch.setattr(restic, "restic", repository)
    assert ensure(SETTINGS, "a", wanted, check=True) is changed
    assert sorted(repository.keys.values()) == sorted(there)
    assert ensure(SETTINGS, "a", wanted, check=False) is changed
    assert sorted(repository.keys.values()) == after
    assert not list(problems(SETTINGS, "a", wanted))


def test_uninitialized_repository_needs_no_key_change(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(restic, "restic", Repository(there=False))
    assert not ensure(SETTINGS, "a", Passphrases(["old", "new"]), check=False)
    assert not list(problems(SETTINGS, "a", Passphrases(["new"], ["old"])))


def test_repository_with_an_unknown_passphrase_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(restic, "restic", Repository("lost"))
    with pytest.raises(BackupError, match="repository a: no version of the passphrase opens it"):
        ensure(SETTINGS, "a", Passphrases(["old", "new"]), check=False)
    assert list(problems(SETTINGS, "a", Passphrases(["new"], ["lost"]))) == [
        "repository a: the passphrase does not open it",
        "repository a: the old passphrase still opens it",
    ]


def test_key_list_without_a_current_key_is_an_error() -> None:
    with pytest.raises(BackupError, match="did not report which key"):
        restic_keys.current("[]")
