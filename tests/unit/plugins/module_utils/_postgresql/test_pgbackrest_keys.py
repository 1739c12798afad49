# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which passphrases open a pgBackRest repository in each rotation phase, and at every step in between."""

from __future__ import annotations

import fcntl
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import CommandResult, Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import pgbackrest_keys as keys
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.pgbackrest_keys import Passphrases

ARCHIVE, BACKUP = "archive/lab/archive.info", "backup/lab/backup.info"
TEXT = "[backrest]\n"


class Repository(keys.Repository):
    """An in-memory repository that maps each file to its passphrase and content. It records every state."""

    def __init__(self, **passphrases: str) -> None:
        super().__init__("a", "lab")
        files = {
            "archive": ARCHIVE,
            "archive_copy": f"{ARCHIVE}.copy",
            "backup": BACKUP,
            "backup_copy": f"{BACKUP}.copy",
        }
        table = {files[name]: (passphrase, f"{TEXT}{files[name][:7]}\n") for name, passphrase in passphrases.items()}
        self.__dict__.update(table=table, states=[dict(table)])

    def get(self, file: str, passphrase: str) -> str | None:
        file_passphrase, text = self.__dict__["table"].get(file, ("", ""))
        return text if file_passphrase == passphrase else None

    def put(self, file: str, text: str, passphrase: str) -> None:
        self.__dict__["table"][file] = (passphrase, text)
        self.__dict__["states"].append(dict(self.__dict__["table"]))

    def exists(self) -> bool:
        return bool(self.__dict__["table"])

    @property
    def open_to(self) -> list[tuple[str, ...]]:
        """The passphrases of each info file and its .copy file."""
        return [tuple(self.__dict__["table"][name][0] for name in (file, f"{file}.copy")) for file in (ARCHIVE, BACKUP)]

    def always(self, *passphrases: str) -> bool:
        """Whether each of these passphrases opened one file of each pair in every recorded state."""
        return all(
            passphrase in (state[file][0], state[f"{file}.copy"][0])
            for state in self.__dict__["states"]
            for file in (ARCHIVE, BACKUP)
            for passphrase in passphrases
        )


def repository(pair: tuple[str, str]) -> Repository:
    return Repository(archive=pair[0], archive_copy=pair[1], backup=pair[0], backup_copy=pair[1])


@pytest.mark.parametrize(
    ("before", "passphrases", "after", "in_use"),
    [
        pytest.param(("old", "old"), Passphrases("old", "new"), ("old", "new"), "old", id="added"),
        pytest.param(("old", "new"), Passphrases("new", "old"), ("new", "old"), "old", id="switched"),
        pytest.param(
            ("old", "old"), Passphrases("new", "old"), ("new", "old"), "old", id="a backup wrote the old passphrase"
        ),
        pytest.param(("new", "old"), Passphrases("new", "", "old"), ("new", "new"), "new", id="retired"),
        pytest.param(("old", "new"), Passphrases("old", "", "new"), ("old", "old"), "old", id="aborted early"),
        pytest.param(("new", "old"), Passphrases("old", "new"), ("old", "new"), "new", id="aborted late"),
        pytest.param(("new", "old"), Passphrases("new", "old"), ("new", "old"), "new", id="rerun"),
    ],
)
def test_each_rotation_phase_keeps_the_passphrase_in_use_valid(
    before: tuple[str, str], passphrases: Passphrases, after: tuple[str, str], in_use: str
) -> None:
    """in_use: the passphrase that the members use while the phase runs."""
    repo = repository(before)
    check_mode_repo = repository(before)
    assert keys.ensure(check_mode_repo, passphrases, check=True) is (before != after)
    assert check_mode_repo.open_to == [before, before]
    assert keys.ensure(repo, passphrases, check=False) is (before != after)
    assert repo.open_to == [after, after]
    assert repo.always(in_use)
    assert not [*keys.check_accepted(repo, passphrases), *keys.check_retired(repo, passphrases)]
    assert not keys.ensure(repo, passphrases, check=False)


def test_stale_info_copy_is_rewritten_from_the_info_file() -> None:
    repo = repository(("new", "new"))
    repo.put(f"{BACKUP}.copy", f"{TEXT}older\n", "new")
    assert keys.ensure(repo, Passphrases("new"), check=False)
    assert repo.get(f"{BACKUP}.copy", "new") == repo.get(BACKUP, "new")


def test_missing_info_file_is_restored_from_its_copy() -> None:
    repo = repository(("old", "old"))
    del repo.__dict__["table"][BACKUP]
    assert keys.ensure(repo, Passphrases("old"), check=False)
    assert repo.get(BACKUP, "old") == repo.get(f"{BACKUP}.copy", "old")


def test_repository_with_an_unknown_passphrase_fails_unchanged() -> None:
    repo = repository(("stranger", "stranger"))
    with pytest.raises(Failed, match=r"store a: archive/lab/archive\.info: no passphrase of the secret decrypts it"):
        keys.ensure(repo, Passphrases("new", "old"), check=False)
    assert repo.open_to == [("stranger", "stranger")] * 2


def test_uninitialized_repository_needs_no_change() -> None:
    repo = Repository()
    assert not keys.ensure(repo, Passphrases("new", "old"), check=False)
    assert not [
        *keys.check_accepted(repo, Passphrases("new", "old")),
        *keys.check_retired(repo, Passphrases("new", "", "old")),
    ]


def test_missing_new_and_still_valid_old_passphrases_are_reported() -> None:
    assert [
        problem.rpartition(": ")[2]
        for problem in keys.check_accepted(repository(("old", "old")), Passphrases("old", "new"))
    ] == ["a required passphrase does not decrypt it"] * 2
    assert [
        problem.rpartition(": ")[2]
        for problem in keys.check_retired(repository(("new", "old")), Passphrases("new", "", "old"))
    ] == ["the old passphrase still decrypts it"] * 2


@pytest.mark.parametrize(
    ("result", "text"),
    [
        (CommandResult(0, f"{TEXT}x", ""), f"{TEXT}x"),
        (CommandResult(95, "", "unable to flush"), None),
        (CommandResult(29, "", "cipher header invalid"), None),
        (CommandResult(55, "", "unable to open missing file"), None),
        (CommandResult(0, "\x00garbage", ""), None),
    ],
)
def test_get_returns_the_content_or_none_if_it_cannot_be_decrypted(
    monkeypatch: pytest.MonkeyPatch, result: CommandResult, text: str | None
) -> None:
    def run(argv: list[str], *, env: dict[str, str], **_: object) -> CommandResult:
        assert "sesame" not in " ".join(argv)
        assert env == {"PGBACKREST_REPO1_CIPHER_PASS": "sesame"}
        return result

    monkeypatch.setattr(keys, "run", run)
    assert keys.Repository("a", "lab").get(BACKUP, "sesame") == text


@pytest.mark.parametrize(
    ("result", "reason"),
    [
        (CommandResult(42, "", "ERROR: [042]: no host"), r"store a: backup/lab/backup\.info: ERROR: .042.: no host"),
        (CommandResult(0, f"{TEXT}\ufffd", ""), "content is not valid text"),
    ],
)
def test_get_raises_on_other_errors_and_on_non_text_content(
    monkeypatch: pytest.MonkeyPatch, result: CommandResult, reason: str
) -> None:
    monkeypatch.setattr(keys, "run", lambda *_, **__: result)
    with pytest.raises(Failed, match=reason):
        keys.Repository("a", "lab").get(BACKUP, "sesame")


def test_backup_lock_times_out_while_a_backup_is_running(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(keys, "LOCK", tmp_path / "run.lock")
    with keys.backup_lock(0):
        pass
    with (tmp_path / "run.lock").open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with pytest.raises(Failed, match="a backup has been running"), keys.backup_lock(0):
            pass
