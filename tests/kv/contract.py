# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Contract tests for the backend and any key-value server. Test modules import them and provide `server`."""

from __future__ import annotations

import json
import re
import time
from collections.abc import MutableMapping
from pathlib import Path

import pytest
from ansible import constants

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import vault_kv
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import (
    ConflictError,
    Journal,
    Policy,
    Secret,
    SecretsError,
    update,
)

from . import DATA, PATH, Server, store

ONE = Secret(current="hunter2", created="2026-11-21T09:00:00Z", policy=Policy())
ROTATING = Secret(
    current="new",
    previous="old",
    created="2026-11-21T09:00:00Z",
    policy=Policy(rotation="alternate", lifetime="90d"),
    slot="b",
    journal=Journal(
        "1", "switched", "2026-11-21T09:00:00Z", "2026-11-01T09:00:00Z", "ci3:4711", "2026-11-21T09:10:00Z", 7
    ),
)


def refused(message: str) -> pytest.RaisesExc[SecretsError]:
    return pytest.raises(SecretsError, match=re.escape(message))


def put(server: Server, **secrets: Secret) -> None:
    with store(server).transaction("etcd") as entries:
        entries.update(secrets)


def test_written_secrets_are_read_back(server: Server) -> None:
    assert store(server).read("etcd") == {}
    assert store(server).owners() == []
    put(server, root=ONE, app=ROTATING)
    with store(server).transaction("shop") as entries:
        entries["key"] = ONE
    assert store(server).read("etcd") == {"root": ONE, "app": ROTATING}
    assert store(server).owners() == ["etcd", "shop"]
    store(server).remove("etcd")
    assert store(server).read("etcd") == {}
    put(server, root=ONE)  # a removed entry can be recreated
    assert store(server).read("etcd") == {"root": ONE}


def test_an_exception_in_the_block_changes_nothing(server: Server) -> None:
    put(server, root=ONE)
    with pytest.raises(RuntimeError), store(server).transaction("etcd") as entries:
        entries["other"] = ONE
        raise RuntimeError
    assert store(server).read("etcd") == {"root": ONE}


def test_the_second_of_two_writers_gets_a_conflict(server: Server) -> None:
    put(server, root=ONE)
    slow = store(server)
    with (
        pytest.raises(ConflictError, match="another run changed it concurrently"),
        slow.transaction("etcd") as entries,
    ):
        entries["slow"] = ONE
        put(server, fast=ONE)
    assert store(server).read("etcd") == {"root": ONE, "fast": ONE}


@pytest.mark.parametrize("there", [True, False])
def test_the_second_of_two_writers_retries(server: Server, there: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(time, "sleep", lambda _: None)
    if there:
        put(server, root=ONE)
    seen = []

    def change(held: MutableMapping[str, Secret]) -> str:
        seen.append(sorted(held))
        if len(seen) == 1:
            put(server, fast=ONE)
        held["slow"] = ONE
        return "done"

    assert update(store(server), "etcd", change) == "done"
    assert seen[1] == sorted({"fast", *seen[0]})
    assert store(server).read("etcd").keys() == {"fast", "slow", *seen[0]}


def test_a_run_does_not_ask_for_owners_that_were_not_listed(server: Server) -> None:
    put(server, root=ONE)
    run = store(server)
    assert run.owners() == ["etcd"]
    before = server.asked()
    assert run.read("kong") == {}
    assert server.asked() == before
    with run.transaction("kong") as entries:
        entries["new"] = ONE
    vault_kv._cache.clear()  # the next worker
    assert run.read("kong") == {"new": ONE}


def test_a_run_reads_once_and_caches_its_own_writes(server: Server, tmp_path: Path) -> None:
    put(server, root=ONE)
    run, token = store(server), server.token(DATA)
    before = server.asked()
    assert run.read("etcd") == {"root": ONE}
    for _ in range(3):  # every task and every worker reopens the backend
        assert vault_kv.VaultKV(run.settings, {"VAULT_TOKEN": token}).read("etcd") == {"root": ONE}
    assert server.asked() - before == 1
    old = dict(vault_kv._cache)
    with vault_kv.VaultKV(run.settings, {"VAULT_TOKEN": token}).transaction("etcd") as entries:
        entries["new"] = ONE
    # A worker exits after making a change; the next one is forked from a process that has cached the old state.
    vault_kv._cache.clear()
    vault_kv._cache.update(old)
    before = server.asked()
    assert vault_kv.VaultKV(run.settings, {}).read("etcd") == {"root": ONE, "new": ONE}
    assert server.asked() == before
    (file,) = Path(str(constants.DEFAULT_LOCAL_TMP)).glob("holdfast-*")
    assert file.stat().st_mode & 0o777 == 0o600
    assert b"hunter2" not in file.read_bytes()


def test_approle(server: Server, tmp_path: Path) -> None:
    file = tmp_path / "approle"
    file.write_text(json.dumps(dict(server.role())))
    file.chmod(0o600)
    put(server, root=ONE)
    run = store(server, "", credentials_file=str(file))
    assert run.read("etcd") == {"root": ONE}
    server.revoke()  # the token expires mid-run
    assert run.owners() == ["etcd"]
    file.write_text(json.dumps({**server.role(), "secret_id": "wrong"}))
    with refused("AppRole rejected role_id and secret_id: invalid"):
        store(server, "", credentials_file=str(file)).read("etcd")


def test_a_wrong_token(server: Server) -> None:
    with refused("permission denied. The token is invalid or has expired. Nothing was changed"):
        store(server, "wrong").read("etcd")


def test_a_policy_that_is_too_narrow(server: Server) -> None:
    put(server, root=ONE)
    token = server.token([f"secret/data/{PATH}/other"])
    message = (
        f"The token is valid, but its policies do not allow this: secret/data/{PATH}/* needs create, read and update"
    )
    with refused(message):
        store(server, token).read("etcd")
    with refused(message):
        store(server, token).owners()


@pytest.mark.parametrize(
    ("mount", "message"),
    [
        ("nowhere", "'nowhere' at https://127.0.0.1:"),
        ("old", "(found kv, or a version 1 engine); create one with `vault secrets enable"),
    ],
)
def test_a_wrong_mount(server: Server, mount: str, message: str) -> None:
    with refused(message):
        store(server, server.token(["*"]), mount=mount).read("etcd")
    with refused(message), store(server, server.token(["*"]), mount=mount).transaction("etcd") as entries:
        entries["root"] = ONE


def test_a_deleted_entry_is_not_treated_as_empty(server: Server) -> None:
    put(server, root=ONE)
    server.delete(f"{PATH}/etcd")
    with refused("version 1 was deleted; nothing was changed. Restore it with `vault kv undelete -mount=secret"):
        store(server).read("etcd")
    with refused("version 1 was deleted"), store(server).transaction("etcd"):
        pass


def test_an_untrusted_certificate(server: Server) -> None:
    vault_kv._cache.clear()
    token = server.token(DATA)
    run = vault_kv.VaultKV(vault_kv.Settings.of({"url": server.url}, "lab"), {"VAULT_TOKEN": token})
    with refused("the server's certificate cannot be verified with secrets_kv.ca_file"):
        run.read("etcd")


def test_a_sealed_server(server: Server) -> None:
    put(server, root=ONE)
    run = store(server)
    server.seal()
    with refused("the server is sealed or out of service; check `vault status`"):
        run.read("etcd")


def test_a_server_that_stops_during_a_write(server: Server) -> None:
    put(server, root=ONE)
    run = store(server)
    with refused("The server became unavailable during the write: "), run.transaction("etcd") as entries:
        entries["new"] = ONE
        server.stop()
    with refused("the server does not respond: Connection refused"):
        run.owners()
