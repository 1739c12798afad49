# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The built-in secrets backend: one Ansible Vault file per owner, `<directory>/<owner>.yml`."""

from __future__ import annotations

import contextlib
import fcntl
import os
import socket
import tempfile
import time
from collections.abc import Iterator, Mapping, MutableMapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml
from ansible import constants as C
from ansible.errors import AnsibleError
from ansible.parsing.vault import (
    VaultLib,
    get_file_vault_secret,
    is_encrypted,
    match_encrypt_secret,
    parse_vaulttext_envelope,
)

from .._runs import ansible_internals
from .model import NAME, Secret, SecretsError, check_name

# Seconds to wait for another writer. A transaction takes a few milliseconds.
LOCK_WAIT = 10.0

_RESTORE_HINT = "Nothing was changed; restore the file from version control or a backup"

# Files decrypted by this process or, before the fork, by its parent: {(path, inode, mtime in ns, size): secrets}.
_cache: dict[tuple[str, int, int, int], Mapping[str, Secret]] = {}


@dataclass
class Passwords:
    """The vault passwords of a run, loaded on first use.

    loader: Ansible's DataLoader, which holds the passwords from --vault-id, --ask-vault-pass or the configuration.
    file: the site's password file or script (variable `secrets_vault_password_file`), which takes precedence.
    """

    loader: Any
    file: str | None = None
    _secrets: list[tuple[str, Any]] | None = field(default=None, repr=False)

    def library(self, path: Path) -> VaultLib:
        """Return a VaultLib with every password. Raises SecretsError, naming `path`, if there is no password."""
        if self._secrets is None:
            loaded: list[tuple[str, Any]] = []
            if self.file:
                try:
                    secret = get_file_vault_secret(filename=self.file, loader=self.loader)
                    secret.load()
                except AnsibleError as error:
                    raise SecretsError(f"secrets_vault_password_file: {error}") from error
                loaded.append((C.DEFAULT_VAULT_IDENTITY, secret))
            self._secrets = loaded + ansible_internals.vault_secrets(self.loader)
        if not self._secrets:
            raise SecretsError(
                f"{path}: no vault password is available; pass --vault-password-file or --vault-id, "
                "or set the variable secrets_vault_password_file"
            )
        return VaultLib(self._secrets)


@dataclass(frozen=True)
class VaultFiles:
    """A Store backed by a directory of vault files. passing: the directory is ephemeral, so writes are refused."""

    directory: Path
    passwords: Passwords
    lock_wait: float = LOCK_WAIT
    passing: bool = False

    def path(self, owner: str) -> Path:
        """Return the path of an owner's file."""
        return self.directory / f"{check_name('an owner of secrets', owner)}.yml"

    def describe(self, owner: str) -> str:
        """Return the location of an owner's secrets, for messages."""
        return str(self.path(owner))

    def synchronize(self) -> None:
        """Do nothing: there is one set of files."""

    def read(self, owner: str) -> Mapping[str, Secret]:
        """Return all of an owner's secrets by name, from the cache if the file has not changed."""
        path = self.path(owner)
        try:
            with path.open("rb") as file:
                status = os.fstat(file.fileno())
                key = (str(path), status.st_ino, status.st_mtime_ns, status.st_size)
                if key not in _cache:
                    _cache[key] = self._decrypt(path, file.read())[0]
        except FileNotFoundError:
            return {}
        except OSError as error:
            raise SecretsError(f"{path}: cannot be read: {error.strerror}") from error
        return _cache[key]

    @contextlib.contextmanager
    def transaction(self, owner: str) -> Iterator[MutableMapping[str, Secret]]:
        """Lock the owner's file, and write the mapping if it changed and the block raised no exception."""
        path = self.path(owner)
        with contextlib.ExitStack() as stack:
            try:
                self.directory.mkdir(mode=0o700, parents=True, exist_ok=True)
                stack.enter_context(_locked(self.directory / ".lock", self.lock_wait))
                _remove_leftovers(path)
                data = path.read_bytes() if path.exists() else None
            except OSError as error:
                raise SecretsError(f"{path}: cannot be changed: {error.strerror}") from error
            before, vault_id, secret = (
                self._decrypt(path, data) if data is not None else ({}, *self._new_file_identity(path))
            )
            stored = dict(before)
            yield stored
            if stored != before:
                if self.passing:
                    raise SecretsError(
                        f"{path}: new secrets would be lost with this job's checkout of the project; run this manually "
                        "and commit them, or store them on a server: secrets_backend: kv"
                    )
                plain = yaml.safe_dump({name: stored[name].as_data() for name in sorted(stored)}, sort_keys=True)
                # Encrypt with the password that decrypted the file. Rekeying is a separate operation.
                try:
                    replace_file(path, self.passwords.library(path).encrypt(plain, secret, vault_id=vault_id))
                except OSError as error:
                    raise SecretsError(
                        f"{path}: cannot be written, the previous contents are unchanged: {error.strerror}"
                    ) from error

    def owners(self) -> list[str]:
        """Return the sorted names of the owners that have secrets."""
        return sorted(path.stem for path in self.directory.glob("*.yml") if NAME.fullmatch(path.stem))

    def remove(self, owner: str) -> None:
        """Delete the owner's file."""
        path = self.path(owner)
        try:
            with _locked(self.directory / ".lock", self.lock_wait):
                path.unlink(missing_ok=True)
        except OSError as error:
            raise SecretsError(f"{path}: cannot be removed: {error.strerror}") from error

    def _new_file_identity(self, path: Path) -> tuple[str, Any]:
        """Return the vault ID and password for a new file. With several IDs, use that of the sibling files."""
        library = self.passwords.library(path)
        if self.passwords.file:
            identity, secret = library.secrets[0]
            return str(identity), secret
        encrypt_id = C.DEFAULT_VAULT_ENCRYPT_IDENTITY
        vault_ids = {str(identity) for identity, _ in library.secrets}
        if not encrypt_id and len(vault_ids) > 1:
            sibling_ids = {_identity(self.path(owner).read_bytes()) for owner in self.owners()} & vault_ids
            if len(sibling_ids) != 1:
                raise SecretsError(
                    f"{path}: any of the vault IDs {', '.join(sorted(vault_ids))} could encrypt it; set one as "
                    "vault_encrypt_identity in ansible.cfg, or set the variable secrets_vault_password_file"
                )
            (encrypt_id,) = sibling_ids
        try:
            identity, secret = match_encrypt_secret(library.secrets, encrypt_id)
        except AnsibleError as error:
            raise SecretsError(f"{path}: {error}") from error
        return str(identity), secret

    def _decrypt(self, path: Path, data: bytes) -> tuple[dict[str, Secret], str, Any]:
        """Decrypt a file and return its secrets, its vault ID and the password that worked. Raises SecretsError."""
        if not is_encrypted(data):
            cause = "was truncated and is empty" if not data.strip() else "is not an Ansible Vault file"
            raise SecretsError(f"{path}: {cause}. {_RESTORE_HINT}")
        try:
            plain, _, secret = self.passwords.library(path).decrypt_and_get_vault_id(data)
        except AnsibleError as error:
            if not data.endswith(b"\n"):
                raise SecretsError(f"{path}: was truncated, its last line is incomplete. {_RESTORE_HINT}") from error
            if _is_body_malformed(data):
                raise SecretsError(
                    f"{path}: was truncated or altered, its body is not in Ansible Vault format. {_RESTORE_HINT}"
                ) from error
            raise SecretsError(
                f"{path}: none of the vault passwords decrypts it. Either the password is wrong "
                "(see --vault-password-file and secrets_vault_password_file), or the file was altered. "
                "Nothing was changed"
            ) from error
        try:
            content = yaml.load(plain, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))  # noqa: S506 - safe loaders
        except yaml.YAMLError as error:
            mark = getattr(error, "problem_mark", None)
            line = f" (line {mark.line + 1})" if mark else ""
            # Never show the parser's message: it quotes the text around the error, which may be a secret.
            raise SecretsError(
                f"{path}: was decrypted, but is not valid YAML{line}; correct it with ansible-vault edit"
            ) from None
        if not isinstance(content, dict):
            raise SecretsError(
                f"{path}: was decrypted, but is not a mapping of secret names; correct it with ansible-vault edit"
            )
        for name in content:
            if not isinstance(name, str) or NAME.fullmatch(name) is None:
                raise SecretsError(f"{path}: {name!r} is not a valid secret name; correct it with ansible-vault edit")
        stored = {name: Secret.of(entry, f"{path}: {name}") for name, entry in content.items()}
        return stored, _identity(data), secret


def _identity(data: bytes) -> str:
    """Return the vault ID in a file's header, regardless of which password decrypts the file."""
    return str(parse_vaulttext_envelope(data)[3]) if is_encrypted(data) else ""


def _is_body_malformed(data: bytes) -> bool:
    """Return whether the part after the header is malformed, regardless of the password.

    The format is the hex encoding of the salt, HMAC and AES-CTR ciphertext, each itself in hex, in 16-byte blocks
    (https://docs.ansible.com/ansible/latest/vault_guide/vault_encrypting_content.html).
    """
    try:
        salt, digest, text = bytes.fromhex(b"".join(data.split(b"\n")[1:]).decode()).split(b"\n", 2)
        lengths = [len(bytes.fromhex(part.decode())) for part in (salt, digest, text)]
    except ValueError:
        return True
    # The salt length varies: it follows the VAULT_ENCRYPT_SALT setting, if that is set.
    return lengths[0] == 0 or lengths[1] != 32 or lengths[2] == 0 or lengths[2] % 16 != 0


@contextlib.contextmanager
def _locked(path: Path, wait: float) -> Iterator[None]:
    """Hold the directory's lock. The kernel releases it when the holder dies, so a killed run needs no cleanup.

    Raises SecretsError naming the holder after `wait` seconds.
    """
    descriptor = os.open(path, os.O_RDWR | os.O_CREAT, 0o600)
    try:
        deadline = time.monotonic() + wait
        while True:
            try:
                fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            except BlockingIOError:
                if time.monotonic() >= deadline:
                    holder = os.pread(descriptor, 200, 0).decode(errors="replace").strip() or "an unknown process"
                    raise SecretsError(
                        f"{path.parent}: another run is writing secrets ({holder}) and did not finish within "
                        f"{wait:g} s; nothing was changed, run again when it is done"
                    ) from None
                time.sleep(0.05)
        with contextlib.suppress(OSError):  # informational only; writing the vault file reports a full disk
            os.ftruncate(descriptor, 0)
            os.pwrite(descriptor, f"process {os.getpid()} on {socket.gethostname()}\n".encode(), 0)
        yield
    finally:
        os.close(descriptor)


def _remove_leftovers(path: Path) -> None:
    """Remove the temporary files of killed writers, which contain no plaintext. The caller must hold the lock."""
    for leftover in path.parent.glob(f".{path.name}.*.tmp"):
        leftover.unlink()


def replace_file(path: Path, data: bytes) -> None:
    """Replace a file atomically, so that neither a reader nor a crash can observe a partial file."""
    descriptor, name = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.", suffix=".tmp")  # mode 0600
    try:
        with os.fdopen(descriptor, "wb") as file:
            file.write(data)
            file.flush()
            os.fsync(file.fileno())
        Path(name).replace(path)
    except BaseException:
        Path(name).unlink(missing_ok=True)
        raise
    directory = os.open(path.parent, os.O_RDONLY)
    try:
        os.fsync(directory)
    finally:
        os.close(directory)
