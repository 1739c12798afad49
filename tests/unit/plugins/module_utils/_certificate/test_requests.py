# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import grp
import os
import pwd
import subprocess
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._bundle import engine
from ansible_collections.holdfast.platform.plugins.module_utils._bundle import store as bundle_store
from ansible_collections.holdfast.platform.plugins.module_utils._certificate import requests
from ansible_collections.holdfast.platform.plugins.module_utils._certificate.requests import Task, converge
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

CURRENT_USER = {"owner": pwd.getpwuid(os.getuid()).pw_name, "group": grp.getgrgid(os.getgid()).gr_name}
CA = "-----BEGIN CERTIFICATE-----\nca\n-----END CERTIFICATE-----\n"
CHAIN = "-----BEGIN CERTIFICATE-----\nleaf\n-----END CERTIFICATE-----\n"

# Root owns the certificate and CA files, so these tests run as root, like the module.
pytestmark = pytest.mark.skipif(os.getuid() != 0, reason="needs root, as on a managed host")


def call(directory: Path, *, check: bool = False, **payload: Any) -> dict[str, Any]:
    payload = {"certificates": {"etcd": CURRENT_USER}, "authority": CA, **payload}
    if payload.get("chains") and not (directory / "etcd.key").exists():
        call(directory)  # a chain is only issued for an existing key
    return converge(Task.of(str(directory), payload), check=check)


def file_modes(directory: Path) -> dict[str, str]:
    return {path.name: oct(path.stat().st_mode & 0o777) for path in sorted(directory.iterdir())}


def openssl(*command: object, text: str = "") -> str:
    done = subprocess.run(["openssl", *map(str, command)], input=text, capture_output=True, text=True, check=True)
    return done.stdout


def test_key_is_created_then_chain_installed_then_nothing_changes(tmp_path: Path) -> None:
    directory = tmp_path / "holdfast" / "pki" / "etcd"
    first = call(directory)
    assert first["paths"] == [str(directory), f"{directory}/ca.crt", f"{directory}/etcd.key"]
    assert file_modes(directory) == {"ca.crt": "0o644", "etcd.key": "0o600"}
    assert directory.stat().st_mode & 0o777 == 0o755
    request = first["certificates"]["etcd"]["request"]
    assert first["certificates"]["etcd"]["chain"] is None
    key = directory / "etcd.key"
    assert openssl("req", "-pubkey", "-noout", "-verify", text=request).startswith(
        openssl("pkey", "-in", key, "-pubout")
    )
    assert "NIST CURVE: P-256" in openssl("pkey", "-in", key, "-noout", "-text_pub")

    original_key = key.read_bytes()
    second = call(directory, chains={"etcd": CHAIN})
    assert second["paths"] == [f"{directory}/etcd.crt"]
    assert second["certificates"]["etcd"]["chain"] == CHAIN
    third = call(directory)
    assert (third["changed"], third["paths"]) == (False, [])
    assert third["certificates"]["etcd"]["chain"] == CHAIN
    assert key.read_bytes() == original_key
    assert file_modes(directory) == {"ca.crt": "0o644", "etcd.crt": "0o644", "etcd.key": "0o600"}


def test_a_certificate_in_another_directory_gets_a_symlink(tmp_path: Path) -> None:
    directory, link = tmp_path / "vendor", tmp_path / "pki/etcd/etcd.crt"
    monitored = str(link.parent)
    call(directory, chains={"etcd": CHAIN})
    assert call(directory, monitored=monitored, check=True)["paths"] == [str(link)]
    assert not (tmp_path / "pki").exists()
    assert call(directory, monitored=monitored)["paths"] == [str(link)]
    assert list(link.parent.iterdir()) == [link]
    assert link.readlink() == directory / "etcd.crt"
    assert not call(directory, monitored=monitored)["changed"]
    task = Task.of(str(directory), {"certificates": {"etcd": CURRENT_USER}, "monitored": monitored})
    assert str(link) in task.cache_dependencies


def test_the_same_name_in_both_directories_converges(tmp_path: Path) -> None:
    vendor, default = tmp_path / "vendor", tmp_path / "pki/etcd"
    call(vendor, chains={"etcd": CHAIN})
    call(vendor, monitored=str(default))
    call(default, chains={"etcd": "another"})
    assert not call(vendor, monitored=str(default))["changed"]
    assert not call(default)["changed"]
    assert [(directory / "etcd.crt").read_text() for directory in (vendor, default)] == [CHAIN, "another"]


def test_check_mode_creates_nothing_on_an_empty_host(tmp_path: Path) -> None:
    directory = tmp_path / "pki"
    result = call(directory, check=True, certificates={"etcd": {"owner": "nobody-yet", "group": "nobody-yet"}})
    assert result["changed"]
    assert result["certificates"] == {"etcd": {"request": None, "chain": None}}
    assert not directory.exists()


def test_missing_openssl_fails_except_in_check_mode(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    directory = tmp_path / "pki"
    monkeypatch.setenv("PATH", str(tmp_path))
    assert call(directory, check=True)["changed"]
    with pytest.raises(Failed, match=r"openssl .*not installed on this host"):
        call(directory)


def test_check_mode_reports_the_same_paths_as_a_real_run(tmp_path: Path) -> None:
    call(tmp_path, chains={"etcd": CHAIN})
    (tmp_path / "etcd.key").chmod(0o644)
    (tmp_path / "etcd.crt").chmod(0o600)
    before = file_modes(tmp_path)
    checked = call(tmp_path, check=True, authority=CA + CA)
    assert file_modes(tmp_path) == before
    assert checked["paths"] == call(tmp_path, authority=CA + CA)["paths"]
    assert len(checked["paths"]) == 3
    assert file_modes(tmp_path) == {"ca.crt": "0o644", "etcd.crt": "0o644", "etcd.key": "0o600"}


def test_an_unknown_owner_changes_nothing(tmp_path: Path) -> None:
    directory = tmp_path / "pki"
    slots = {"a": CURRENT_USER, "z": {"owner": "nobody-yet", "group": "root"}}
    with pytest.raises(Failed, match="certificate z: the key belongs to nobody-yet:root, but this host has no such"):
        call(directory, certificates=slots)
    assert not directory.exists()


@pytest.mark.parametrize(
    "corrupt",
    [
        lambda key: key.write_text(""),
        lambda key: key.write_text("not a key\n"),
        lambda key: key.write_bytes(b"\xff\xfe"),
        lambda key: key.write_text(key.read_text()[:80]),
        lambda key: (key.unlink(), key.symlink_to("/dev/null")),
        lambda key: (key.unlink(), key.symlink_to("nowhere")),
        lambda key: openssl("genpkey", "-algorithm", "RSA", "-aes256", "-pass", "pass:x", "-out", key),
    ],
)
def test_unusable_key_is_regenerated(tmp_path: Path, corrupt: Any) -> None:
    call(tmp_path)
    key = tmp_path / "etcd.key"
    corrupt(key)
    checked = call(tmp_path, check=True)
    assert checked["paths"] == [str(key)]
    assert checked["certificates"]["etcd"]["request"] is None
    assert call(tmp_path)["paths"] == [str(key)]
    assert openssl("pkey", "-in", key, "-pubout")
    assert not key.is_symlink()
    assert file_modes(tmp_path)["etcd.key"] == "0o600"


def test_each_certificate_in_a_call_gets_its_own_csr(tmp_path: Path) -> None:
    result = call(tmp_path, certificates={"b": CURRENT_USER, "a": CURRENT_USER})
    assert list(result["certificates"]) == ["a", "b"]
    assert result["certificates"]["a"]["request"] != result["certificates"]["b"]["request"]


def test_binary_chain_is_reported_with_replacement_characters(tmp_path: Path) -> None:
    call(tmp_path)
    (tmp_path / "etcd.crt").write_bytes(b"\xff\x00\xfe")
    assert "\ufffd" in call(tmp_path)["certificates"]["etcd"]["chain"]


def test_an_existing_directory_keeps_its_mode(tmp_path: Path) -> None:
    directory = tmp_path / "pki"
    directory.mkdir(mode=0o750)
    call(directory)
    assert directory.stat().st_mode & 0o777 == 0o750


def test_file_in_place_of_the_directory_is_an_error(tmp_path: Path) -> None:
    (tmp_path / "pki").write_text("")
    with pytest.raises(OSError, match="pki"):
        call(tmp_path / "pki")


@pytest.fixture
def bundles(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The bundle state directory, with the `etcd` bundle applied once."""
    root = tmp_path / "bundles"
    monkeypatch.setattr(bundle_store, "ROOT", root)
    store = bundle_store.Store("etcd", root)
    store.create()
    store.set_current({"generation": 1, "txid": "x", "made": []})
    store.write_pending({"other.service": "restart"})
    return root


@pytest.mark.parametrize(
    ("payload", "pending"),
    [
        ({}, {}),
        ({"chains": {"etcd": CHAIN + CHAIN}}, {"a.service": "reload", "b.service": "restart"}),
        ({"authority": CA + CA}, {"a.service": "reload", "b.service": "restart"}),
        ({"chains": {"etcd": CHAIN + CHAIN}, "bundle": "never-applied"}, {}),
        ({"chains": {"etcd": CHAIN + CHAIN}, "effects": {}}, {}),
    ],
)
def test_effects_are_recorded_as_pending_in_the_bundle(
    tmp_path: Path, bundles: Path, payload: Any, pending: dict[str, str]
) -> None:
    directory = tmp_path / "pki"
    call(directory, chains={"etcd": CHAIN})
    payload = {"bundle": "etcd", "effects": {"a.service": "reload", "b.service": "restart"}, **payload}
    call(directory, check=True, **payload)
    assert bundle_store.Store("etcd", bundles).pending() == {"other.service": "restart"}
    call(directory, **payload)
    assert bundle_store.Store("etcd", bundles).pending() == {"other.service": "restart", **pending}
    assert not (bundles / "never-applied").exists()


def test_effects_are_recorded_before_a_file_changes(
    tmp_path: Path, bundles: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    call(tmp_path / "pki", chains={"etcd": CHAIN})
    monkeypatch.setattr(requests, "_ensure_file", die)
    with pytest.raises(KeyboardInterrupt):
        call(tmp_path / "pki", chains={"etcd": CHAIN + CHAIN}, bundle="etcd", effects={"a.service": "reload"})
    assert bundle_store.Store("etcd", bundles).pending()["a.service"] == "reload"


@pytest.mark.parametrize("reverted", [False, True])
def test_deferred_chain_is_installed_by_the_bundle_unless_reverted(
    tmp_path: Path, bundles: Path, *, reverted: bool
) -> None:
    directory, renamed = tmp_path / "pki", CHAIN + CHAIN
    options: dict[str, Any] = {"bundle": "etcd", "effects": {"a.service": "reload"}}
    call(directory, chains={"etcd": CHAIN})
    assert call(directory, chains={"etcd": renamed}, deferred=["etcd"], **options)["changed"]
    assert (directory / "etcd.crt").read_text() == CHAIN
    assert "a.service" not in bundle_store.Store("etcd", bundles).pending()
    if reverted:
        assert not call(directory, **options)["changed"]
    manifest = {"files": {}, "directories": {}, "validate": [], "keep": 5}
    result = engine.run(
        {"op": "apply", "name": "etcd", "manifest": manifest}, {}, check=False, diff=False, root=bundles
    )
    assert (directory / "etcd.crt").read_text() == (CHAIN if reverted else renamed)
    assert file_modes(directory) == {"ca.crt": "0o644", "etcd.crt": "0o644", "etcd.key": "0o600"}
    assert result["effects"] == bundle_store.Store("etcd", bundles).pending()
    assert ("a.service" in result["effects"]) != reverted
    assert bundle_store.Store("etcd", bundles).deferred() == {}


@pytest.mark.usefixtures("bundles")
def test_chain_is_not_deferred_to_a_bundle_that_was_never_applied(tmp_path: Path) -> None:
    call(tmp_path / "pki", chains={"etcd": CHAIN}, deferred=["etcd"], bundle="never-applied")
    assert (tmp_path / "pki/etcd.crt").read_text() == CHAIN


def die(*_: Any, **__: Any) -> None:
    raise KeyboardInterrupt


@pytest.mark.parametrize("failing_step", [(requests, "_set_permissions"), (os, "fsync")], ids=["permissions", "sync"])
@pytest.mark.parametrize("chains", [{}, {"etcd": CHAIN + CHAIN}])
def test_interrupted_call_is_repaired_by_the_next_call(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, failing_step: tuple[Any, str], chains: dict[str, str]
) -> None:
    """Files are replaced atomically: a crash between the write and the rename leaves the old files intact.

    A certificate whose key is missing is removed before the new key is written, so it is never paired with another key.
    """
    call(tmp_path, chains={"etcd": CHAIN})
    if not chains:
        (tmp_path / "etcd.key").unlink()
    before = {path.name: path.read_bytes() for path in tmp_path.iterdir()}
    with monkeypatch.context() as patch:
        patch.setattr(*failing_step, die)
        with pytest.raises(KeyboardInterrupt):
            call(tmp_path, chains=chains)
    after = {path.name: path.read_bytes() for path in tmp_path.iterdir() if path.suffix != ".new"}
    assert after.items() <= before.items()
    assert before.keys() - after.keys() <= (set() if chains else {"etcd.crt"})
    call(tmp_path)
    call(tmp_path, chains={"etcd": CHAIN + CHAIN})
    assert file_modes(tmp_path) == {"ca.crt": "0o644", "etcd.crt": "0o644", "etcd.key": "0o600"}


def test_chain_for_a_lost_key_is_not_installed_with_a_new_key(tmp_path: Path) -> None:
    call(tmp_path, chains={"etcd": CHAIN})
    (tmp_path / "etcd.key").write_text("broken")
    with pytest.raises(Failed, match="run again"):
        call(tmp_path, chains={"etcd": CHAIN + CHAIN})
    assert (tmp_path / "etcd.crt").read_text() == CHAIN
