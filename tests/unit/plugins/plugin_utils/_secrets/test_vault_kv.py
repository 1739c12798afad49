# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import select
import socket
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import vault_kv
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.vault_kv import Settings, VaultKV
from tests.kv import store
from tests.kv.contract import *  # noqa: F403 - runs the contract tests against the fake server
from tests.kv.contract import ONE, put, refused
from tests.kv.fake import FakeKV

URL = "https://vault.internal:8200"


@pytest.fixture
def server(tmp_path: Path) -> Iterator[FakeKV]:
    fake = FakeKV(tmp_path)
    yield fake
    fake.stop()


@pytest.mark.parametrize(("lose", "stored"), [("before", False), ("after", True)])
def test_write_without_a_response_fails_only_if_it_was_not_stored(server: FakeKV, lose: str, stored: bool) -> None:
    put(server, root=ONE)
    backend = store(server)
    message = ""
    try:
        with backend.transaction("etcd") as secrets:
            secrets["new"] = ONE
            server.lose = lose
    except SecretsError as error:
        message = str(error)
    assert message == "" if stored else message.endswith("The write was not confirmed; it is safe to run again")
    assert ("new" in store(server).read("etcd")) == stored


def test_full_server_disk_fails_the_write_and_keeps_the_old_state(server: FakeKV) -> None:
    put(server, root=ONE)
    server.fail = 500
    with (
        refused("no space left on device. The write was not confirmed; it is safe to run again"),
        store(server).transaction("etcd") as secrets,
    ):
        secrets["new"] = ONE
    assert store(server).read("etcd") == {"root": ONE}


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ({"root": "hunter2"}, "etcd at https://127.0.0.1:"),
        ({"root": {"created": "hunter2"}}, "root.current: must be a non-empty string"),
        ({"Root": {"current": "hunter2"}}, "'Root' is not a valid secret name; correct the entry"),
        ("hunter2", "the response is not from a KV version 2 engine"),
    ],
)
def test_corrupt_entry_is_rejected_without_showing_its_value(server: FakeKV, content: Any, message: str) -> None:
    server.entries["holdfast/lab/etcd"] = [content]
    with refused(message) as caught:
        store(server).read("etcd")
    assert "hunter2" not in str(caught.value)


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (None, "secrets_kv: must be a mapping with url"),
        (
            {"url": URL, "token": "x"},
            "secrets_kv: unknown key 'token'; valid keys are url, path, mount, ca_file, namespace",
        ),
        ({}, "secrets_kv.url: must be https://host:port"),
        ({"url": "vault:8200"}, "secrets_kv.url: must be https://host:port"),
        ({"url": "http://vault.internal:8200"}, "http:// is only for localhost"),
        ({"url": URL, "mount": "/"}, "secrets_kv.mount: must be a non-empty string"),
        ({"url": URL, "mount": 1}, "secrets_kv.mount: must be a string"),
    ],
)
def test_invalid_kv_settings_are_rejected(data: Any, message: str) -> None:
    with refused(message):
        Settings.of(data, "lab")


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost"])
def test_loopback_requests_bypass_the_proxy(monkeypatch: pytest.MonkeyPatch, host: str) -> None:
    """The proxy would get the token in clear text."""
    with socket.create_server(("127.0.0.1", 0)) as proxy, socket.create_server(("127.0.0.1", 0)) as vault:
        for name in ("http_proxy", "https_proxy", "all_proxy"):
            monkeypatch.setenv(name, f"http://127.0.0.1:{proxy.getsockname()[1]}")
        monkeypatch.setattr(vault_kv, "TIMEOUT", 0.5)
        settings = Settings.of({"url": f"http://{host}:{vault.getsockname()[1]}"}, "lab")
        with refused("does not respond"):
            VaultKV(settings, {"VAULT_TOKEN": "hunter2"}).read("etcd")
        contacted, _, _ = select.select([proxy, vault], [], [], 0)
        assert contacted == [vault]


def test_kv_settings_have_defaults_and_allow_http_on_loopback() -> None:
    assert Settings.of({"url": URL}, "north") == Settings(url=URL, path="holdfast/north", mount="secret")
    assert Settings.of({"url": "http://127.0.0.1:8100"}, "north").url == "http://127.0.0.1:8100"


@pytest.mark.parametrize(
    ("text", "mode", "message"),
    [
        ("token: hunter2", 0o640, "is readable by other users (mode 640); chmod 600"),
        ("token: [hunter2", 0o600, "is not valid YAML"),
        ("hunter2", 0o600, "must be a mapping of strings, with token or with role_id and secret_id"),
        ("role_id: hunter2", 0o600, "must be a mapping of strings, with token or with role_id and secret_id"),
        (None, 0, "cannot be read: No such file or directory"),
    ],
)
def test_invalid_credentials_file_is_rejected_without_showing_values(
    tmp_path: Path, text: str | None, mode: int, message: str
) -> None:
    file = tmp_path / "credentials"
    if text is not None:
        file.write_text(text)
        file.chmod(mode)
    with refused(message) as caught:
        VaultKV(Settings.of({"url": URL, "credentials_file": str(file)}, "lab"), {}).owners()
    assert "hunter2" not in str(caught.value)


def test_namespace_is_sent_to_the_server(server: FakeKV) -> None:
    assert store(server, namespace="team").owners() == []
    assert server.namespaces == {"team"}


@pytest.mark.parametrize("environment", [{}, {"VAULT_ROLE_ID": "x"}, {"VAULT_TOKEN": ""}])
def test_missing_credentials_error_names_the_settings_to_use(environment: dict[str, str]) -> None:
    with refused("no credentials found; set secrets_kv.credentials_file, or VAULT_TOKEN, or VAULT_ROLE_ID and"):
        VaultKV(Settings.of({"url": URL}, "lab"), environment).read("etcd")


def test_missing_hvac_library_error_suggests_pip_install(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(vault_kv, "HVAC_PROBLEM", "No module named 'hvac'")
    monkeypatch.delattr(vault_kv, "hvac")
    with refused("secrets_backend: kv needs the Python library hvac: No module named 'hvac'; pip install hvac"):
        VaultKV(Settings.of({"url": URL}, "lab"), {"VAULT_TOKEN": "x"}).read("etcd")
