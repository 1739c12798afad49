# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import getpass
import grp
import os
import stat
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._builtin import SERVICES
from ansible_collections.holdfast.platform.plugins.module_utils._certificate import credentials
from ansible_collections.holdfast.platform.plugins.module_utils._certificate.credentials import (
    Credential,
    check_accepted,
    check_rejected,
    ensure_present,
    parse,
    write,
)
from ansible_collections.holdfast.platform.plugins.module_utils._cluster import member
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.hooks import Hooks
from ansible_collections.holdfast.platform.plugins.module_utils._etcd import client
from ansible_collections.holdfast.platform.plugins.module_utils._host.login import Login, Refused
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import CommandResult, Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import patroni_rest

LOGIN = Login("postgresql", "postgresql.internal", ("10.0.0.1", "10.0.0.2"), 5000, "app", "/etc/holdfast/ca.crt")
ENTRY = {
    "secret": "postgresql/app",
    "path": "/etc/app/db.json",
    "user": "app_a",
    "password": "hunter22",
    "owner": "app",
    "group": "",
    "content": "",
    "unit": "",
    "effect": "reload",
    "login": None,
    "api_key": None,
}
SEARCH = {"kind": "elasticsearch", "name": "n", "hosts": ["h"], "port": 9200, "ca": "/c", "database": ""}
KEY = {"role_descriptors": {}, "expiration": "", "name": "app-c1:/etc/app/db.json"}


def credential(directory: Path, **changes: Any) -> Credential:
    cred = Credential(
        "postgresql/app",
        directory / "app" / "db.json",
        "app_a",
        "hunter22",
        getpass.getuser(),
        grp.getgrgid(os.getgid()).gr_name,
    )
    return replace(cred, **changes)


def test_entry_is_parsed_and_repr_hides_the_password() -> None:
    login = {"kind": "postgresql", "name": "n", "hosts": ["h"], "port": 1, "ca": "/c", "database": ""}
    (cred,) = parse([{**ENTRY, "login": login}], SERVICES)
    assert (cred.owner, cred.group, cred.effect) == ("app", "app", "reload")
    assert cred.login == Login("postgresql", "n", ("h",), 1, "", "/c")
    assert "hunter22" not in repr(cred)


@pytest.mark.parametrize(
    ("entries", "message"),
    [
        ([{**ENTRY, "path": "etc/app"}], r"credentials\[0\].path: 'etc/app' must start with /"),
        ([{**ENTRY, "content": "$passwort"}], r"credentials\[0\].content: 'passwort' has no value"),
        ([{**ENTRY, "content": "a $"}], r"credentials\[0\].content: "),
        ([ENTRY, ENTRY], r"credentials\[1\].path: /etc/app/db.json is listed twice"),
        ([{**ENTRY, "api_key": KEY}], r"credentials\[0\].api_key: postgresql/app is not a login of a service that"),
        ([{**ENTRY, "login": {**SEARCH, "kind": "shop"}}], r"credentials\[0\].login.kind: 'shop' is unknown"),
        ([{**ENTRY, "api_key": {**KEY, "expiration": "90 days"}, "login": SEARCH}], "'90 days' is not a duration"),
        ([{**ENTRY, "api_key": KEY, "login": SEARCH, "path": None}], r"credentials\[0\].path: is missing"),
        (
            [{**ENTRY, "api_key": KEY, "login": SEARCH, "content": "$id"}],
            r"credentials\[0\].content: must contain \$enc",
        ),
        (
            [{**ENTRY, "api_key": KEY, "login": SEARCH, "content": "$password"}],
            "allowed are \\$id, \\$api_key, \\$encoded",
        ),
    ],
)
def test_invalid_entry_is_rejected_without_leaking_the_password(entries: list[dict[str, Any]], message: str) -> None:
    with pytest.raises(Failed, match=message) as raised:
        parse(entries, SERVICES)
    assert "hunter22" not in str(raised.value)


@pytest.mark.parametrize(
    ("content", "text"),
    [
        ("", '{"user": "app_a", "password": "hunter22"}\n'),
        ("PGUSER=$user\nPGPASSWORD=$password\nPRICE=1$$\n", "PGUSER=app_a\nPGPASSWORD=hunter22\nPRICE=1$\n"),
        ("$password", "hunter22\n"),
    ],
)
def test_credential_file_is_written_once_with_mode_0600(tmp_path: Path, content: str, text: str) -> None:
    cred = credential(tmp_path, content=content)
    assert write([cred], check=True) == [cred]
    assert not cred.path.parent.exists()
    assert write([cred], check=False) == [cred]
    assert cred.path.read_text() == text
    assert stat.S_IMODE(cred.path.stat().st_mode) == 0o600
    assert write([cred], check=False) == []


def test_world_readable_credential_file_is_reset_to_0600(tmp_path: Path) -> None:
    cred = credential(tmp_path)
    write([cred], check=False)
    cred.path.chmod(0o644)
    assert write([cred], check=False) == [cred]
    assert stat.S_IMODE(cred.path.stat().st_mode) == 0o600


def test_temporary_file_of_a_killed_run_does_not_block_the_write(tmp_path: Path) -> None:
    cred = credential(tmp_path)
    cred.path.parent.mkdir()
    (cred.path.parent / ".db.json.new").write_text("half of it")
    assert write([cred], check=False) == [cred]
    assert sorted(path.name for path in cred.path.parent.iterdir()) == ["db.json"]


def test_unknown_owner_fails_except_in_check_mode(tmp_path: Path) -> None:
    cred = credential(tmp_path, owner="no_such_user_here")
    assert write([cred], check=True) == [cred]
    with pytest.raises(Failed, match="the owner and group must exist"):
        write([cred], check=False)


@pytest.fixture
def systemctl(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> list[list[str]]:
    """Record systemctl calls. `later.service` is not installed yet."""
    calls: list[list[str]] = []

    def run(argv: list[str]) -> CommandResult:
        calls.append(argv[1:])
        states = "\n\n".join(f"LoadState={'not-found' if unit == 'later.service' else 'loaded'}" for unit in argv[5:])
        return CommandResult(0, states if argv[1] == "show" else "", "")

    monkeypatch.setattr(credentials, "run", run)
    monkeypatch.setattr(member, "run", run)
    monkeypatch.setattr(credentials, "PENDING", tmp_path / "state/pending.json")
    return calls


def test_loaded_units_are_notified_once_and_restart_replaces_reload(systemctl: list[list[str]], tmp_path: Path) -> None:
    units = [("a.service", "restart"), ("a.service", "reload"), ("b.service", "reload"), ("later.service", "reload")]
    all_creds = [
        credential(tmp_path, path=tmp_path / str(number), unit=unit, effect=effect)
        for number, (unit, effect) in enumerate([*units, ("", "reload")])
    ]
    assert ensure_present(all_creds, check=False) == (True, all_creds)
    assert [call for call in systemctl if call[0] != "show"] == [
        ["try-restart", "--", "a.service"],
        ["try-reload-or-restart", "--", "b.service"],
    ]
    systemctl.clear()
    assert ensure_present(all_creds, check=False) == (False, [])
    assert not systemctl


def test_next_run_reloads_the_unit_that_a_killed_run_missed(
    systemctl: list[list[str]], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    def die(*, check: bool) -> bool:
        raise KeyboardInterrupt

    cred = credential(tmp_path, unit="a.service")
    with monkeypatch.context() as patched, pytest.raises(KeyboardInterrupt):
        patched.setattr(credentials, "notify_units", die)
        ensure_present([cred], check=False)
    assert ensure_present([cred], check=True) == (True, [])
    assert not systemctl
    assert ensure_present([cred], check=False) == (True, [])
    assert systemctl[-1] == ["try-reload-or-restart", "--", "a.service"]
    assert ensure_present([cred], check=False) == (False, [])


class FakeKeys:
    """A fake of the API keys that `_elasticsearch/keys.py` manages for a credential file."""

    def __init__(self, key: dict[str, str] | None) -> None:
        self.key, self.kept = key, ""

    def get(self) -> tuple[dict[str, str], bool]:
        if self.key is None:
            raise Failed("this user may not make API keys")
        return self.key, False

    def stored_key(self) -> dict[str, str]:
        return self.key or {}

    def expire_others(self, used: str) -> bool:
        self.kept = used
        return False


def test_failed_api_key_does_not_block_other_credential_files(
    systemctl: list[list[str]], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    key = {"id": "i", "api_key": "k", "encoded": "aTpr"}
    held = {"good": FakeKeys(key), "bad": FakeKeys(None)}
    monkeypatch.setattr(credentials, "_keys", lambda cred, **_: held.get(cred.path.name))
    json_cred, text, bad, password = (
        credential(tmp_path, path=tmp_path / name, **values)
        for name, values in {
            "good": {"api_key": KEY},
            "text/good": {"api_key": KEY, "content": "KEY=$encoded"},
            "bad": {"api_key": KEY},
            "password": {},
        }.items()
    )
    with pytest.raises(Failed, match="postgresql/app: this user may not make API keys"):
        ensure_present([bad, json_cred, text, password], check=False)
    assert json_cred.path.read_text() == '{"id": "i", "api_key": "k", "encoded": "aTpr"}\n'
    assert text.path.read_text() == "KEY=aTpr\n"
    assert "hunter22" in password.path.read_text()
    assert not bad.path.exists()
    assert held["good"].kept == "i"


def test_login_check_uses_the_api_key_instead_of_the_password(tmp_path: Path) -> None:
    attempts = []
    hooks = replace(
        SERVICES.find("elasticsearch"), logins={"elasticsearch_key": lambda *values: attempts.append(values[1:])}
    )
    cred = credential(tmp_path, api_key=KEY, login=replace(LOGIN, kind="elasticsearch"), hooks=hooks)
    assert check_accepted(cred) == f"{cred.path} has no API key: deploy the site"
    cred.path.parent.mkdir()
    cred.path.write_text("KEY=aWRlbnRpdHkwOnYx")
    assert check_accepted(cred) == ""
    assert attempts == [(host, "identity0", "aWRlbnRpdHkwOnYx") for host in LOGIN.hosts]


def mock_logins(outcomes: dict[str, Exception | None]) -> Hooks:
    def log_in(login: Login, host: str, user: str, password: str) -> None:
        assert (user, password) == ("app_a", "hunter22")
        if (outcome := outcomes[host]) is not None:
            raise outcome

    return Hooks(logins={"postgresql": log_in})


@pytest.mark.parametrize(
    ("outcomes", "accepted_problems", "refused_problems"),
    [
        ((None, None), "", "10.0.0.1, 10.0.0.2: app_a still logs in with the old value of postgresql/app"),
        ((Refused("a: no"), Refused("b: no")), "a: no; b: no", ""),
        ((Refused("a: no"), None), "a: no", "10.0.0.2: app_a still logs in"),
        ((Failed("a: timed out"), Refused("b: no")), "a: timed out; b: no", ""),
        ((Failed("a: timed out"), None), "", "10.0.0.2: app_a still logs in"),
        ((Failed("a: timed out"), Failed("b: no route")), "a: timed out; b: no route", "a: timed out; b: no route"),
    ],
)
def test_login_is_checked_on_every_server(
    tmp_path: Path,
    outcomes: tuple[Exception | None, Exception | None],
    accepted_problems: str,
    refused_problems: str,
) -> None:
    hooks = mock_logins(dict(zip(LOGIN.hosts, outcomes, strict=True)))
    cred = credential(tmp_path, login=LOGIN, hooks=hooks)
    assert check_accepted(cred) == accepted_problems
    assert check_rejected(cred).startswith(refused_problems)
    assert bool(check_rejected(cred)) == bool(refused_problems)


def test_credential_without_login_settings_is_not_checked(tmp_path: Path) -> None:
    assert check_accepted(credential(tmp_path)) == check_rejected(credential(tmp_path)) == ""


@pytest.mark.parametrize(
    ("kind", "outcome", "problems"),
    [
        ("etcd", None, ("", "u: app_a still logs in")),
        ("etcd", client.Refused("no such login", client.INVALID_ARGUMENT), ("no such login", "")),
        ("etcd", client.Unreachable("no response"), ("no response", "no response")),
        ("etcd_token", None, ("", "u: app_a still logs in")),
        ("etcd_token", client.Refused("invalid auth token", client.UNAUTHENTICATED), ("invalid auth token", "")),
        ("etcd_token", client.Refused("no leader", client.UNAVAILABLE), ("no leader", "no leader")),
        ("patroni", patroni_rest.FailedError("no change", 400), ("", "u: app_a still logs in")),
        ("patroni", patroni_rest.FailedError("wrong password", 401), ("wrong password", "")),
        ("patroni", patroni_rest.FailedError("no certificate", 403), ("no certificate", "no certificate")),
        ("patroni", patroni_rest.UnreachableError("no response"), ("no response", "no response")),
    ],
)
def test_etcd_and_patroni_logins_tell_rejection_from_other_errors(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, kind: str, outcome: Exception | None, problems: tuple[str, str]
) -> None:
    class Client:
        urls = ("https://u",)

        def __init__(self, *_: Any, **files: Any) -> None:
            assert "hunter22" not in files.get("ca", "")

        def post(self, path: str, body: dict[str, str]) -> None:
            assert (path, body) == ("auth/authenticate", {"name": "app_a", "password": "hunter22"})
            if outcome:
                raise outcome

        def check_token_key(self, key: str, user: str) -> None:
            assert (key, user) == ("hunter22\n", "app_a")
            if outcome:
                raise outcome

        def request(self, *_: Any, **__: Any) -> None:
            if outcome:
                raise outcome

    monkeypatch.setattr(client, "Client", Client)
    monkeypatch.setattr(patroni_rest, "Client", Client)
    cred = credential(
        tmp_path, login=Login(kind, "", ("u",), 0, "", "/ca", "/certificate", "/key"), hooks=SERVICES.find(kind)
    )
    assert (check_accepted(cred), check_rejected(cred).split(" with")[0]) == problems
