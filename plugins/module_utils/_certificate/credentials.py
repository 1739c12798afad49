# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the credential files of a host's applications, and test the credentials by logging in."""

from __future__ import annotations

import grp
import json
import os
import pwd
import re
import stat
import string
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from .._cluster.hooks import Hooks, Services
from .._cluster.member import read_units
from .._host import directories, durable
from .._host.login import ApiKeys, Login, Refused
from .._host.run import Failed, run
from . import http_login

#: Pending reloads and restarts, as {unit: effect}. Kept on disk so that an interrupted run does not lose them.
PENDING = Path("/var/lib/holdfast/credentials/pending.json")
#: Placeholders allowed in a file's template, for a user and for an API key.
USER, KEY = ("user", "password"), ("id", "api_key", "encoded")


@dataclass(frozen=True)
class Credential:
    """One credential of one application on this host.

    secret: the secret's path, for messages. content: a template with $user and $password; by default a JSON object.
    unit, effect: the unit to reload or restart after a change; no unit if the application rereads the file itself.
    api_key: the declaration of an API key to use instead of the password. key: that key's fields, written to the file.
    hooks: those of the service that accepts the login.
    """

    secret: str
    path: Path
    user: str
    password: str = field(repr=False)
    owner: str = "root"
    group: str = "root"
    content: str = ""
    unit: str = ""
    effect: str = "reload"
    login: Login | None = None
    api_key: Mapping[str, Any] | None = None
    key: Mapping[str, str] = field(default_factory=dict, repr=False)
    hooks: Hooks = field(default_factory=Hooks, repr=False)

    @property
    def text(self) -> str:
        """The contents of the file."""
        values = {"user": self.user, "password": self.password} if self.api_key is None else self.key
        text = string.Template(self.content).substitute(values) if self.content else json.dumps(values)
        return text if self.content.endswith("\n") else f"{text}\n"


_OPTIONAL_STRING = {"type": "str", "default": ""}
_REQUIRED: dict[str, Any] = {"type": "str", "required": True}

#: The argument spec of one credential.
OPTIONS: dict[str, Any] = {
    "secret": {**_REQUIRED, "no_log": False},
    "path": {"type": "path"},
    "user": _REQUIRED,
    "password": {**_REQUIRED, "no_log": True},
    "owner": {"type": "str", "default": "root"},
    "group": _OPTIONAL_STRING,
    "content": _OPTIONAL_STRING,
    "unit": _OPTIONAL_STRING,
    "effect": {"type": "str", "choices": ["reload", "restart"], "default": "reload"},
    "login": {
        "type": "dict",
        "options": {
            "kind": _REQUIRED,
            "hooks": _OPTIONAL_STRING,
            "name": _OPTIONAL_STRING,
            "hosts": {"type": "list", "elements": "str", "required": True},
            "port": {"type": "int", "default": 0},
            "ca": {"type": "path", "required": True},
            "certificate": {"type": "path", "default": ""},
            "key": {"type": "path", "default": "", "no_log": False},
            "database": _OPTIONAL_STRING,
            "path": _OPTIONAL_STRING,
        },
    },
    "api_key": {
        "type": "dict",
        "no_log": False,
        "options": {
            "role_descriptors": {"type": "dict", "default": {}},
            "expiration": _OPTIONAL_STRING,
            "name": _OPTIONAL_STRING,
        },
    },
}


def parse(entries: Sequence[Mapping[str, Any]], services: Services) -> list[Credential]:
    """Parse a task's credential list, which matches OPTIONS. Raises Failed with the entry, key and cause."""
    credentials: list[Credential] = []
    for number, entry in enumerate(entries):
        where, path = f"credentials[{number}]", Path(entry["path"] or "")
        if entry["path"] and not path.is_absolute():
            raise Failed(f"{where}.path: '{path}' must start with /")
        if entry["path"] and path in (other.path for other in credentials):
            raise Failed(f"{where}.path: {path} is listed twice; each credential needs its own file")
        login, parts = entry["login"], USER if entry["api_key"] is None else KEY
        hooks = http_login.HOOKS if login and login.get("path") else services.find(login["kind"]) if login else Hooks()
        try:
            text = string.Template(entry["content"]).substitute({part: f"\0{part}" for part in parts})
        except (KeyError, ValueError) as error:
            allowed = ", ".join(f"${part}" for part in parts)
            raise Failed(
                f"{where}.content: {error} has no value; allowed are {allowed}, and $$ for a literal $"
            ) from None
        if entry["api_key"] is not None:
            if not login or login["kind"] not in hooks.api_keys:
                raise Failed(f"{where}.api_key: {entry['secret']} is not a login of a service that issues API keys")
            if not entry["path"]:
                raise Failed(f"{where}.path: is missing; an API key is stored only in its file")
            if not re.fullmatch(r"(\d+[dhms])?", expiration := entry["api_key"]["expiration"]):
                raise Failed(
                    f"{where}.api_key.expiration: '{expiration}' is not a duration; "
                    "use a value such as 90d, with d, h, m or s"
                )
            if entry["content"] and "\0encoded" not in text:
                raise Failed(f"{where}.content: must contain $encoded; an API key is stored only in its file")
        if login and login["kind"] not in hooks.logins:
            raise Failed(f"{where}.login.kind: '{login['kind']}' is unknown; set `hooks` in its descriptor")
        parsed = {"path": path, "group": entry["group"] or entry["owner"], "login": Login.of(login) if login else None}
        credentials.append(Credential(**{**entry, **parsed}, hooks=hooks))
    return credentials


def ensure_present(credentials: Sequence[Credential], *, check: bool) -> tuple[bool, list[Credential]]:
    """Write the credential files, and reload or restart the units that read them.

    Returns whether anything changed, and the credentials whose files changed. Raises Failed; a failure to get one API
    key does not prevent the other files from being written.
    """
    if check:
        return _ensure_present(credentials, check=True)
    PENDING.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    with directories.locked(PENDING.parent):  # a concurrent run would mistake our new keys for old ones
        return _ensure_present(credentials, check=False)


def _ensure_present(credentials: Sequence[Credential], *, check: bool) -> tuple[bool, list[Credential]]:
    ready, used, problems, changed = [], [], [], False
    for credential in credentials:
        keys = _keys(credential, check=check)
        try:
            key, key_changed = keys.get() if keys else ({}, False)
        except Failed as failure:
            problems.append(f"{credential.secret}: {failure}")
            continue
        ready.append(replace(credential, key=key))
        changed |= key_changed
        if keys and key["id"]:
            used.append((keys, key["id"]))
    written = write(ready, check=check)
    changed |= notify_units(check=check) or bool(written)
    for keys, identity in used:  # the previous keys are no longer in any file
        changed |= keys.expire_others(identity)
    if problems:
        raise Failed("; ".join(problems))
    return changed, written


def _keys(credential: Credential, *, check: bool = True) -> ApiKeys | None:
    """Return the API key manager for a credential's file, or None if the credential uses a password."""
    if credential.api_key is None or credential.login is None:
        return None
    create = credential.hooks.api_keys[credential.login.kind]
    return create(
        credential.login, credential.user, credential.password, credential.path, credential.api_key, check=check
    )


def write(credentials: Sequence[Credential], *, check: bool) -> list[Credential]:
    """Write the files that differ and return their credentials. Raises Failed.

    Each file is replaced atomically, so an application never reads a partial file. Only its owner can ever read it.
    """
    changed = []
    for credential in credentials:
        if not credential.path.name:
            raise Failed(f"{credential.secret}: path is missing; it is required to write a credential file")
        try:
            uid, gid = _ids(credential, check=check)
            if _is_up_to_date(credential, uid, gid):
                continue
            if not check:
                _record_pending(credential)
                credential.path.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
                durable.write(credential.path, credential.text, 0o600, (uid, gid))
        except OSError as error:
            raise Failed(f"{credential.path}: cannot be written: {error.strerror}; the file is unchanged") from error
        changed.append(credential)
    return changed


def _ids(credential: Credential, *, check: bool) -> tuple[int, int]:
    try:
        return pwd.getpwnam(credential.owner).pw_uid, grp.getgrnam(credential.group).gr_gid
    except KeyError as error:
        if check:  # an earlier task of the same run may create the user
            return -1, -1
        raise Failed(f"{credential.path}: {error.args[0]} on this host; the owner and group must exist") from None


def _is_up_to_date(credential: Credential, uid: int, gid: int) -> bool:
    try:
        with credential.path.open("rb") as file:
            status = os.fstat(file.fileno())
            mode = stat.S_IMODE(status.st_mode)
            return (mode, status.st_uid, status.st_gid, file.read()) == (0o600, uid, gid, credential.text.encode())
    except FileNotFoundError:
        return False


def missing_units(credentials: Sequence[Credential]) -> list[str]:
    """Return the units that do not exist on this host, and so cannot be notified of a new password."""
    return _absent({credential.unit for credential in credentials if credential.unit})


def _absent(units: Collection[str]) -> list[str]:
    return [unit.name for unit in read_units(sorted(units)) if unit.load == "not-found"]


def _pending() -> dict[str, str]:
    try:
        effects: dict[str, str] = json.loads(PENDING.read_text(encoding="utf-8"))
    except FileNotFoundError:
        return {}
    return effects


def _record_pending(credential: Credential) -> None:
    """Record the unit's pending reload or restart. Call this before its file changes."""
    effects = _pending()
    if credential.unit and effects.get(credential.unit) != "restart":
        durable.write(PENDING, json.dumps({**effects, credential.unit: credential.effect}))


def notify_units(*, check: bool) -> bool:
    """Reload or restart the units whose files changed, and return whether there were any.

    A unit that is stopped, or is installed later in the run, reads its file when it starts.
    """
    effects = _pending()
    if effects and not check:
        absent = _absent(effects)
        for unit, effect in effects.items():
            if unit not in absent:
                run(["systemctl", "try-restart" if effect == "restart" else "try-reload-or-restart", "--", unit])
        PENDING.unlink()
    return bool(effects)


def check_accepted(credential: Credential) -> str:
    """Return why the service rejects the credential; empty if it is accepted or there is no server to test.

    Like a client, this skips hosts that do not respond. No host that responds may reject the credential.
    """
    if credential.login and (keys := _keys(credential)):
        if not (key := keys.stored_key()):
            return f"{credential.path} has no API key: deploy the site"
        login = replace(credential.login, kind=f"{credential.login.kind}_key")
        credential = replace(credential, user=key["id"], password=key["encoded"], login=login)
    accepting, refusals, errors = _log_in(credential)
    return "; ".join(dict.fromkeys(refusals if accepting else errors))


def check_rejected(credential: Credential) -> str:
    """Return why the credential is not confirmed as rejected; empty if every host that responds rejects it."""
    accepting, refusals, errors = _log_in(credential)
    if accepting:
        return f"{', '.join(accepting)}: {credential.user} still logs in with the old value of {credential.secret}"
    return "" if refusals else "; ".join(errors)


def _log_in(credential: Credential) -> tuple[list[str], list[str], list[str]]:
    """Log in to each host. Return the hosts that accept the login, the refusals, and all errors including those."""
    if not (login := credential.login):
        return [], [], []
    accepting, errors = [], []
    for host in login.hosts:
        try:
            credential.hooks.logins[login.kind](login, host, credential.user, credential.password)
            accepting.append(host)
        except Failed as error:
            errors.append(error)
    return accepting, [str(error) for error in errors if isinstance(error, Refused)], list(map(str, errors))
