# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Passphrase rotation for a pgBackRest repository.

The passphrase encrypts only archive.info and backup.info, which contain the keys for all other files (pgBackRest,
"Encryption"). Each has a `.copy` file that pgBackRest falls back to if it cannot read the original (src/info/info.c,
infoLoad). A repository can therefore accept two passphrases at once: one for the originals and one for the `.copy`
files. A backup rewrites backup.info and its `.copy` with the passphrase it started with, so every phase rechecks them.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from pathlib import Path

from .._cluster.host_lock import exclusive_lock
from .._host.run import CommandResult, Failed, run
from .repo_files import list_files

CONFIGURATIONS = "/etc/pgbackrest/stores"
#: The lock that the backup script holds while it runs.
LOCK = Path("/var/lib/holdfast/postgresql-backup/run.lock")
_COPY = ".copy"
#: pgBackRest's exit codes for a wrong passphrase: CryptoError, or FormatError if the padding is valid by chance; and
#: FileMissingError, if a file is lost but its `.copy` is not.
_WRONG_PASSPHRASE_CODES = (95, 29, 55)
_HEADER = "[backrest]\n"


@dataclass(frozen=True)
class Passphrases:
    """The passphrases: `current` is used by the members, `other` must also work if set, and `retired` must not."""

    current: str = field(repr=False)
    other: str = field(default="", repr=False)
    retired: str = field(default="", repr=False)

    @property
    def known(self) -> list[str]:
        """The passphrases that a file may be encrypted with."""
        return [one for one in (self.current, self.other, self.retired) if one]


@dataclass(frozen=True)
class Repository:
    """The repository of a stanza in one store."""

    store: str
    stanza: str

    @property
    def files(self) -> list[str]:
        """The files that the passphrase encrypts."""
        return [f"archive/{self.stanza}/archive.info", f"backup/{self.stanza}/backup.info"]

    def get(self, file: str, passphrase: str) -> str | None:
        """Return a file's content, or None if the passphrase is wrong. Raises Failed, also if the file is missing."""
        result = self._run("repo-get", file, passphrase)
        if result.status in _WRONG_PASSPHRASE_CODES or (not result.status and not result.out.startswith(_HEADER)):
            return None
        if result.status:
            raise Failed(f"store {self.store}: {file}: {' '.join((result.out + result.err).split())[-300:]}")
        if "\ufffd" in result.out:
            raise Failed(f"store {self.store}: {file}: content is not valid text")
        return result.out

    def put(self, file: str, text: str, passphrase: str) -> None:
        """Replace a file, and read it back. Raises Failed."""
        result = self._run("repo-put", file, passphrase, text)
        if result.status or self.get(file, passphrase) != text:
            raise Failed(
                f"store {self.store}: {file}: write failed: {' '.join((result.out + result.err).split())[-300:]}"
            )

    def exists(self) -> bool:
        """Return whether the repository exists. The initial backup creates it with the then-current passphrase."""
        try:
            return "backup.info" in list_files(f"{CONFIGURATIONS}/{self.store}.conf", 1, f"backup/{self.stanza}")
        except Failed as error:
            raise Failed(f"store {self.store}: {error}") from error

    def _run(self, command: str, path: str, passphrase: str, text: str = "") -> CommandResult:
        argv = ["runuser", "-u", "postgres", "--", "pgbackrest", f"--config={CONFIGURATIONS}/{self.store}.conf"]
        argv += [f"--stanza={self.stanza}", "--log-level-console=off", "--log-level-stderr=warn", command, path]
        # The environment takes precedence over the configuration file.
        env = {"PGBACKREST_REPO1_CIPHER_PASS": passphrase}
        return run(argv, env=env, stdin=text, check=False, timeout=120)


def ensure(repository: Repository, passphrases: Passphrases, *, check: bool) -> bool:
    """Make the repository accept the desired passphrases, and return whether it changed or would. Raises Failed.

    The `.copy` file is written first, so a client that still uses the original's old passphrase can fall back to it.
    """
    if not repository.exists():
        return False
    changed = False
    for file in repository.files:
        desired = {file + _COPY: passphrases.other or passphrases.current, file: passphrases.current}
        contents = {name: repository.get(name, passphrase) for name, passphrase in desired.items()}
        text = contents[file] or decrypt_with_any(repository, file, passphrases)
        for name, passphrase in desired.items():
            if contents[name] != text:
                changed = True
                if not check:
                    repository.put(name, text, passphrase)
    return changed


def decrypt_with_any(repository: Repository, file: str, passphrases: Passphrases) -> str:
    """Decrypt a file with any known passphrase, falling back to its `.copy`. Raises Failed."""
    for name in (file, file + _COPY):
        for passphrase in passphrases.known:
            text = repository.get(name, passphrase)
            if text is not None:
                return text
    raise Failed(f"store {repository.store}: {file}: no passphrase of the secret decrypts it; nothing was changed")


def check_accepted(repository: Repository, passphrases: Passphrases) -> Iterator[str]:
    """Yield a problem for each required passphrase that fails to decrypt a file. Raises Failed."""
    for file in repository.files if repository.exists() else ():
        for passphrase in (passphrases.current, passphrases.other):
            if passphrase and all(repository.get(name, passphrase) is None for name in (file, file + _COPY)):
                yield f"store {repository.store}: {file}: a required passphrase does not decrypt it"


def check_retired(repository: Repository, passphrases: Passphrases) -> Iterator[str]:
    """Yield a problem for each file that the retired passphrase still decrypts. Raises Failed."""
    for file in repository.files if passphrases.retired else ():
        if any(repository.get(name, passphrases.retired) is not None for name in (file, file + _COPY)):
            yield f"store {repository.store}: {file}: the old passphrase still decrypts it"


def backup_lock(seconds: float) -> AbstractContextManager[None]:
    """Wait for a running backup on this member and block new ones. Raises Failed after `seconds`."""
    busy = (
        f"a backup has been running for more than {seconds:.0f} s; rerun when it has finished, or wait longer with "
        "postgresql_rotation_drain"
    )
    return exclusive_lock(LOCK, busy, seconds)


def is_leader(socket: str, port: int) -> bool:
    """Return whether the local server is the leader, which takes the backups; False if it is down."""
    argv = ["runuser", "-u", "postgres", "--", "psql", "-XAtq", "-h", socket, "-p", str(port), "-d", "postgres"]
    return run([*argv, "-c", "SELECT pg_is_in_recovery()"], check=False, timeout=30).out.strip() == "f"
