# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import multiprocessing
import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret, SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.vault_files import Passwords, VaultFiles

SECRET = Secret(current="hunter2", created="2026-11-21T09:00:00Z")


def store(directory: Path, phrase: str | None = "sesame", **options: float) -> VaultFiles:
    loader = DataLoader()
    if phrase:
        loader.set_vault_secrets([("default", VaultSecret(phrase.encode()))])
    return VaultFiles(directory, Passwords(loader), **options)


def put(directory: Path, **secrets: Secret) -> Path:
    with store(directory).transaction("etcd") as entries:
        entries.update(secrets)
    return directory / "etcd.yml"


def encrypted(text: str) -> bytes:
    return bytes(VaultLib([("default", VaultSecret(b"sesame"))]).encrypt(text))


def test_secrets_round_trip_through_an_encrypted_private_file(tmp_path: Path) -> None:
    directory = tmp_path / "site" / "secrets"
    assert store(directory).read("etcd") == {}
    path = put(directory, root=SECRET)
    assert store(directory).read("etcd") == {"root": SECRET}
    assert store(directory).read("other") == {}
    assert path.stat().st_mode & 0o777 == 0o600
    assert directory.stat().st_mode & 0o777 == 0o700
    assert path.read_bytes().startswith(b"$ANSIBLE_VAULT;1.1;AES256\n")
    assert b"hunter2" not in path.read_bytes()


@pytest.mark.ansible
def test_ansible_vault_opens_the_file(tmp_path: Path) -> None:
    path = put(tmp_path, root=SECRET)
    password = tmp_path / "password"
    password.write_text("sesame\n")
    program = Path(sys.executable).with_name("ansible-vault")
    result = subprocess.run(
        [program, "view", "--vault-password-file", password, path], capture_output=True, text=True, check=True
    )
    assert "current: hunter2" in result.stdout


def test_nothing_is_written_when_nothing_changed(tmp_path: Path) -> None:
    path = put(tmp_path, root=SECRET)
    before = path.stat()
    put(tmp_path, root=SECRET)
    assert path.stat().st_mtime_ns == before.st_mtime_ns
    assert path.stat().st_ino == before.st_ino


def test_exception_in_a_transaction_changes_nothing(tmp_path: Path) -> None:
    path = put(tmp_path, root=SECRET)
    before = path.read_bytes()
    with pytest.raises(RuntimeError), store(tmp_path).transaction("etcd") as entries:
        entries["other"] = SECRET
        raise RuntimeError
    assert path.read_bytes() == before
    assert sorted(file.name for file in tmp_path.iterdir()) == [".lock", "etcd.yml"]


@pytest.mark.parametrize(
    ("corruption", "message"),
    [
        (b"", "was truncated and is empty"),
        (b"\n", "was truncated and is empty"),
        (lambda data: data[:10], "is not an Ansible Vault file"),
        (lambda data: data[:-5], "was truncated, its last line is incomplete"),
        (lambda data: data[: data.index(b"\n") + 1], "was truncated or altered"),
        (lambda data: b"\n".join(data.split(b"\n")[:3]) + b"\n", "was truncated or altered"),
        (lambda data: b"\n".join([*data.split(b"\n")[:-2], b""]), "was truncated or altered"),
        (lambda data: data[:-2] + b"z\n", "was truncated or altered"),
        (b"root: {current: hunter2}\n", "is not an Ansible Vault file"),
        (encrypted("root: {current: hunter2"), "was decrypted, but is not valid YAML (line "),
        (encrypted("- hunter2\n"), "was decrypted, but is not a mapping of secret names"),
        (encrypted("root: hunter2\n"), "root: is not a mapping with the key 'current'"),
        (encrypted("BAD NAME: {current: hunter2}\n"), "'BAD NAME' is not a valid secret name"),
    ],
)
def test_corrupt_file_is_reported_by_path_and_left_unchanged(
    tmp_path: Path, corruption: bytes | Callable[[bytes], bytes], message: str
) -> None:
    path = put(tmp_path, **{f"name{number}": SECRET for number in range(5)})
    data = corruption if isinstance(corruption, bytes) else corruption(path.read_bytes())
    path.write_bytes(data)
    with pytest.raises(SecretsError) as reading:
        store(tmp_path).read("etcd")
    with pytest.raises(SecretsError) as writing, store(tmp_path).transaction("etcd") as entries:
        entries["root"] = SECRET
    for error in (reading, writing):
        assert str(error.value).startswith(f"{path}: ")
        assert message in str(error.value)
        assert "hunter2" not in str(error.value)
    assert path.read_bytes() == data


def test_truncated_file_is_an_error_and_never_read_as_empty(tmp_path: Path) -> None:
    path = put(tmp_path, root=SECRET)
    data = path.read_bytes()
    for length in range(len(data) - 1):
        path.write_bytes(data[:length])
        with pytest.raises(SecretsError):
            store(tmp_path).read("etcd")
    path.write_bytes(data[:-1])  # an editor may strip the final newline; no secret data is lost
    assert store(tmp_path).read("etcd") == {"root": SECRET}


@pytest.mark.parametrize("salt", ["", "pepper"])
def test_wrong_vault_password_fails_reads_and_writes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, salt: str
) -> None:
    monkeypatch.setenv("ANSIBLE_VAULT_ENCRYPT_SALT", salt)
    path = put(tmp_path, root=SECRET)
    before = path.read_bytes()
    wrong = store(tmp_path, "open barley")
    with pytest.raises(SecretsError, match="none of the vault passwords decrypts it"):
        wrong.read("etcd")
    with (
        pytest.raises(SecretsError, match="none of the vault passwords decrypts it"),
        wrong.transaction("etcd") as entries,
    ):
        entries["other"] = SECRET
    assert path.read_bytes() == before


def test_missing_vault_password_fails_reads_and_writes(tmp_path: Path) -> None:
    put(tmp_path, root=SECRET)
    no_password = store(tmp_path, None)
    with pytest.raises(SecretsError, match="no vault password is available; pass --vault-password-file"):
        no_password.read("etcd")
    with pytest.raises(SecretsError, match="no vault password is available"), no_password.transaction("new") as entries:
        entries["root"] = SECRET
    assert not (tmp_path / "new.yml").exists()


def test_password_file_takes_precedence_over_the_runs_passwords(tmp_path: Path) -> None:
    directory, password = tmp_path / "secrets", tmp_path / "password"
    password.write_text("#!/bin/sh\necho mine\n")
    password.chmod(0o700)
    loader = DataLoader()
    loader.set_vault_secrets([("prod", VaultSecret(b"of the run"))])
    both = VaultFiles(directory, Passwords(loader, str(password)))
    with both.transaction("etcd") as entries:
        entries["root"] = SECRET
    assert store(directory, "mine").read("etcd") == {"root": SECRET}
    with pytest.raises(SecretsError, match=r"secrets_vault_password_file: .*not found"):
        Passwords(loader, str(tmp_path / "none")).library(directory)


def test_file_is_reencrypted_with_the_password_that_decrypted_it(tmp_path: Path) -> None:
    loader = DataLoader()
    loader.set_vault_secrets([("prod", VaultSecret(b"of prod"))])
    labeled = VaultFiles(tmp_path, Passwords(loader))
    with labeled.transaction("etcd") as entries:
        entries["root"] = SECRET
    loader.set_vault_secrets([("first", VaultSecret(b"another")), ("prod", VaultSecret(b"of prod"))])
    with VaultFiles(tmp_path, Passwords(loader)).transaction("etcd") as entries:
        entries["second"] = SECRET
    assert (tmp_path / "etcd.yml").read_bytes().startswith(b"$ANSIBLE_VAULT;1.2;AES256;prod\n")
    assert store(tmp_path, "of prod").read("etcd").keys() == {"root", "second"}


def store_with_vault_ids(directory: Path, *identities: str) -> VaultFiles:
    loader = DataLoader()
    loader.set_vault_secrets([(identity, VaultSecret(f"of {identity}".encode())) for identity in identities])
    return VaultFiles(directory, Passwords(loader))


def test_new_file_uses_the_vault_id_of_existing_files(tmp_path: Path) -> None:
    both = store_with_vault_ids(tmp_path, "dev", "prod")
    with pytest.raises(SecretsError, match="any of the vault IDs dev, prod could encrypt it"), both.transaction("etcd"):
        pass
    with store_with_vault_ids(tmp_path, "prod").transaction("etcd") as entries:
        entries["root"] = SECRET
    with store_with_vault_ids(tmp_path, "dev", "prod").transaction("redis") as entries:
        entries["root"] = SECRET
    assert (tmp_path / "redis.yml").read_bytes().startswith(b"$ANSIBLE_VAULT;1.2;AES256;prod\n")


def test_a_file_keeps_its_vault_id(tmp_path: Path) -> None:
    """The vault ID of the password that decrypts the file does not matter, as with `ansible-vault edit`."""
    with store_with_vault_ids(tmp_path, "prod").transaction("etcd") as entries:
        entries["root"] = SECRET
    with store(tmp_path, "of prod").transaction("etcd") as entries:
        entries["second"] = SECRET
    assert (tmp_path / "etcd.yml").read_bytes().startswith(b"$ANSIBLE_VAULT;1.2;AES256;prod\n")


def _add(directory: Path, names: list[str]) -> None:
    for name in names:
        with store(directory, lock_wait=60).transaction("etcd") as entries:
            entries[name] = SECRET


def test_concurrent_writers_lose_no_updates(tmp_path: Path) -> None:
    context = multiprocessing.get_context("spawn")
    names = [[f"{letter}{number}" for number in range(15)] for letter in "ab"]
    writers = [context.Process(target=_add, args=(tmp_path, part)) for part in names]
    for writer in writers:
        writer.start()
    for writer in writers:
        writer.join(60)
        assert writer.exitcode == 0
    assert store(tmp_path).read("etcd").keys() == {*names[0], *names[1]}


HOLD = """
import sys, time
from pathlib import Path
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultSecret
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import vault_files
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret
loader = DataLoader()
loader.set_vault_secrets([("default", VaultSecret(b"sesame"))])
store = vault_files.VaultFiles(Path(sys.argv[1]), vault_files.Passwords(loader))
step = sys.argv[2]
def stop(*args):
    print("here", flush=True)
    time.sleep(60)
if step == "sync":
    vault_files.os.fsync = stop          # the new file is written, not yet in its place
if step == "rename":
    Path.replace = stop
with store.transaction("etcd") as held:
    held["second"] = Secret(current="new", created="x")
    if step == "block":
        stop()
"""


def start_paused_writer(directory: Path, step: str) -> subprocess.Popen[str]:
    """Start a writer that pauses at a step of its transaction, and wait until it reaches that step."""
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(path for path in sys.path if path)}
    process = subprocess.Popen(
        [sys.executable, "-c", HOLD, str(directory), step], stdout=subprocess.PIPE, text=True, env=environment
    )
    assert process.stdout is not None
    assert process.stdout.readline() == "here\n"
    return process


def test_lock_timeout_names_the_lock_holder(tmp_path: Path) -> None:
    path = put(tmp_path, root=SECRET)
    before = path.read_bytes()
    holder = start_paused_writer(tmp_path, "block")
    try:
        start = time.monotonic()
        message = rf"another run is writing secrets \(process {holder.pid} on {re.escape(os.uname().nodename)}\)"
        with pytest.raises(SecretsError, match=message), store(tmp_path, lock_wait=0.3).transaction("etcd") as entries:
            entries["third"] = SECRET
        assert 0.3 <= time.monotonic() - start < 5
        assert store(tmp_path).read("etcd") == {"root": SECRET}  # readers never wait
    finally:
        holder.kill()
        holder.wait()
    assert path.read_bytes() == before


@pytest.mark.parametrize("step", ["block", "sync", "rename"])
def test_kill_during_a_transaction_leaves_the_old_file(tmp_path: Path, step: str) -> None:
    path = put(tmp_path, root=SECRET)
    before = path.read_bytes()
    writer = start_paused_writer(tmp_path, step)
    writer.send_signal(signal.SIGKILL)
    writer.wait()
    assert path.read_bytes() == before
    leftovers = list(tmp_path.glob(".etcd.yml.*.tmp"))
    assert len(leftovers) == (0 if step == "block" else 1)
    assert all(b"new" not in leftover.read_bytes() for leftover in leftovers)
    put(tmp_path, second=SECRET)  # the next writer gets the lock immediately and cleans up
    assert store(tmp_path).read("etcd") == {"root": SECRET, "second": SECRET}
    assert sorted(file.name for file in tmp_path.iterdir()) == [".lock", "etcd.yml"]


def test_full_disk_leaves_the_old_file(tmp_path: Path) -> None:
    """A file size limit simulates the full disk; tests/integration/pki uses a real full file system."""
    path = put(tmp_path, root=SECRET)
    before = path.read_bytes()
    program = (
        "import resource, signal, sys; signal.signal(signal.SIGXFSZ, signal.SIG_IGN); "
        "resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100)); exec(sys.argv.pop(3))"
    )
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(path for path in sys.path if path)}
    result = subprocess.run(
        [sys.executable, "-c", program, str(tmp_path), "none", HOLD],
        capture_output=True,
        text=True,
        env=environment,
        check=False,
    )
    assert result.returncode != 0
    assert "cannot be written, the previous contents are unchanged" in result.stderr
    assert path.read_bytes() == before
    assert sorted(file.name for file in tmp_path.iterdir()) == [".lock", "etcd.yml"]


def test_transaction_fails_if_the_directory_cannot_be_created(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    with pytest.raises(SecretsError, match="cannot be changed: "), store(tmp_path / "file" / "x").transaction("etcd"):
        pass


def test_a_file_is_decrypted_once(tmp_path: Path) -> None:
    put(tmp_path, root=SECRET)
    assert store(tmp_path).read("etcd") == {"root": SECRET}
    assert store(tmp_path, None).read("etcd") == {"root": SECRET}  # from the cache: no password is needed
    put(tmp_path, root=SECRET, second=SECRET)
    assert store(tmp_path).read("etcd").keys() == {"root", "second"}


def test_owners_are_listed_and_removal_is_idempotent(tmp_path: Path) -> None:
    assert store(tmp_path / "none").owners() == []
    put(tmp_path, root=SECRET)
    (tmp_path / "Odd Name.yml").write_text("not ours")
    assert store(tmp_path).owners() == ["etcd"]
    store(tmp_path).remove("etcd")
    store(tmp_path).remove("etcd")
    assert store(tmp_path).read("etcd") == {}
    assert sorted(file.name for file in tmp_path.iterdir()) == [".lock", "Odd Name.yml"]
