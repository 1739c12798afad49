# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The server backend for secrets: the KV version 2 engine of Vault or OpenBao, with one entry per owner.

The server's API: https://developer.hashicorp.com/vault/api-docs/secret/kv/kv-v2
"""

from __future__ import annotations

import contextlib
import hashlib
import ipaddress
import json
import os
from collections.abc import Callable, Iterator, Mapping, MutableMapping
from dataclasses import astuple, dataclass, field, fields
from pathlib import Path
from typing import Any, NamedTuple, TypeVar
from urllib.parse import urlsplit

import yaml
from ansible import constants as C
from cryptography.fernet import Fernet, InvalidToken

from .model import NAME, ConflictError, Secret, SecretsError, check_name

try:
    import hvac
    import requests

    HVAC_PROBLEM = ""
except ImportError as problem:
    HVAC_PROBLEM = str(problem)

# Request timeout in seconds. A write takes a few milliseconds.
TIMEOUT = 10

# Entries and owners read by this process or, before the fork, by its parent, and the tokens from AppRole logins.
_cache: dict[tuple[Settings, str], Mapping[str, Secret]] = {}
_owners: dict[Settings, list[str]] = {}
_tokens: dict[Settings, str] = {}

# A run saves its changes to a file in its temporary directory, for workers forked from a process with a stale cache.
# The key that encrypts the file exists only in the memory of the run's processes.
_RUN_KEY = Fernet.generate_key()

Response = TypeVar("Response")


class _DeniedError(SecretsError):
    """The token is invalid, or its policies do not allow the request."""


class _UnavailableError(SecretsError):
    """The server did not respond or returned a server error. The request may or may not have been applied."""


@dataclass(frozen=True)
class Settings:
    """The backend's settings, from the variable `secrets_kv`.

    url: the server URL. ca_file: the CA of the server certificate; by default the system trust store. mount, path: the
    location of the entries, `<mount>/<path>/<owner>`. credentials_file: YAML, readable only by its owner, with `token`
    or with `role_id` and `secret_id`; by default VAULT_TOKEN, or VAULT_ROLE_ID and VAULT_SECRET_ID, are used.
    """

    url: str
    path: str
    mount: str = "secret"
    ca_file: str = ""
    namespace: str = ""
    credentials_file: str = ""

    @classmethod
    def of(cls, data: Any, site: str) -> Settings:
        """Parse the variable. site: the last component of the default `path`. Raises SecretsError with the key."""
        valid_keys = [item.name for item in fields(cls)]
        if not isinstance(data, Mapping):
            raise SecretsError(f"secrets_kv: must be a mapping with url, and optionally {', '.join(valid_keys[1:])}")
        for key, value in data.items():
            if key not in valid_keys:
                raise SecretsError(f"secrets_kv: unknown key '{key}'; valid keys are {', '.join(valid_keys)}")
            if not isinstance(value, str):
                raise SecretsError(f"secrets_kv.{key}: must be a string")
        configured = {key: str(value) for key, value in data.items()}
        settings = cls(**{"url": "", "path": f"holdfast/{site}", **configured})
        address = urlsplit(settings.url)
        if not address.hostname or not (
            address.scheme == "https" or (address.scheme == "http" and _is_loopback(address.hostname))
        ):
            raise SecretsError("secrets_kv.url: must be https://host:port; http:// is only for localhost (127.0.0.1)")
        for key in ("mount", "path"):
            if not getattr(settings, key).strip("/"):
                raise SecretsError(f"secrets_kv.{key}: must be a non-empty string")
        return settings


class Entry(NamedTuple):
    """An owner's secrets on the server. version: 0 if the entry does not exist. time: when it was written."""

    secrets: dict[str, Secret]
    version: int = 0
    time: str = ""


@dataclass
class VaultKV:
    """A Store backed by a server. Requests are made only on demand."""

    settings: Settings
    environment: Mapping[str, str] = field(default_factory=lambda: os.environ, repr=False)
    _connection: Any = field(default=None, repr=False)

    def __post_init__(self) -> None:
        if HVAC_PROBLEM:
            raise SecretsError(f"secrets_backend: kv needs the Python library hvac: {HVAC_PROBLEM}; pip install hvac")

    def describe(self, owner: str) -> str:
        """Return the location of an owner's secrets, for messages."""
        return f"{self._mount}/{self._path(owner)} at {self.settings.url}"

    def synchronize(self) -> None:
        """Do nothing: the server replicates its own data."""

    def read(self, owner: str) -> Mapping[str, Secret]:
        """Return all of an owner's secrets by name, from this run's cache if possible."""
        cached = self._cached(owner)
        if cached is None:
            cached = _cache[self.settings, owner] = self._current(owner)
        return cached

    def _current(self, owner: str) -> Mapping[str, Secret]:
        return {} if self._is_unlisted(owner) else self._entry(owner).secrets

    def _is_unlisted(self, owner: str) -> bool:
        """Return whether this run has listed the owners and this one had no entry, so that no worker asks for it."""
        return self.settings in _owners and check_name("an owner of secrets", owner) not in _owners[self.settings]

    @contextlib.contextmanager
    def transaction(self, owner: str) -> Iterator[MutableMapping[str, Secret]]:
        """Read the entry, and write the mapping if it changed and the block raised no exception.

        Raises ConflictError if the entry's version has changed in the meantime.
        """
        before, version, _ = self._entry(owner)
        stored = dict(before)
        yield stored
        if stored != before:
            self._write(owner, stored, version)
        self._update_cache(owner, stored)

    def owners(self) -> list[str]:
        """Return the sorted names of the owners that have secrets."""
        try:
            body = self._request("", lambda client: client.secrets.kv.v2.list_secrets(self._path(), self._mount))
        except hvac.exceptions.InvalidPath:
            self._check_mount()
            body = {"data": {"keys": []}}
        _owners[self.settings] = sorted(key for key in body["data"]["keys"] if NAME.fullmatch(key))
        return list(_owners[self.settings])

    def remove(self, owner: str) -> None:
        """Delete the owner's entry with all of its versions."""
        path = self._path(owner)
        self._request(
            owner, lambda client: client.secrets.kv.v2.delete_metadata_and_all_versions(path, mount_point=self._mount)
        )
        self._update_cache(owner, {})

    @property
    def _mount(self) -> str:
        return self.settings.mount.strip("/")

    def _path(self, owner: str | None = None) -> str:
        base = self.settings.path.strip("/")
        return base if owner is None else f"{base}/{check_name('an owner of secrets', owner)}"

    def _entry(self, owner: str) -> Entry:
        """Fetch an owner's entry."""
        path, where = self._path(owner), self.describe(owner)
        try:
            body = self._request(
                owner,
                lambda client: client.secrets.kv.v2.read_secret_version(
                    path, mount_point=self._mount, raise_on_deleted_version=True
                ),
            )
        except hvac.exceptions.InvalidPath as error:
            deleted = ((error.json or {}).get("data") or {}).get("metadata")
            if deleted:
                raise SecretsError(
                    f"{where}: version {deleted['version']} was deleted; nothing was changed. Restore it with "
                    f"`vault kv undelete -mount={self._mount} -versions={deleted['version']} {path}`. If it was "
                    "destroyed, restore an earlier version with `vault kv rollback`. If you need no version, use "
                    "`vault kv metadata delete`"
                ) from None
            self._check_mount()
            return Entry({})
        try:
            content, version = dict(body["data"]["data"].items()), int(body["data"]["metadata"]["version"])
        except (AttributeError, KeyError, TypeError, ValueError):
            raise SecretsError(f"{where}: the response is not from a KV version 2 engine") from None
        for name in content:
            if NAME.fullmatch(name) is None:
                raise SecretsError(f"{where}: {name!r} is not a valid secret name; correct the entry")
        secrets = {name: Secret.of(entry, f"{where}: {name}") for name, entry in content.items()}
        return Entry(secrets, version, body["data"]["metadata"].get("created_time", ""))

    def _write(self, owner: str, held: Mapping[str, Secret], version: int) -> Entry:
        """Write an entry and return it. Reading it back could return the previous version: OpenBao's standbys lag."""
        path, where = self._path(owner), self.describe(owner)
        data = {name: held[name].as_data() for name in sorted(held)}
        try:
            body = self._request(
                owner,
                lambda client: client.secrets.kv.v2.create_or_update_secret(
                    path, data, cas=version, mount_point=self._mount
                ),
            )
        except hvac.exceptions.InvalidRequest as error:
            if "check-and-set" in str(error):
                raise ConflictError(
                    f"{where}: another run changed it concurrently (it was version {version}); this run wrote nothing "
                    "to it, run again when the other run is done"
                ) from None
            raise SecretsError(f"{where}: the server rejected the write: {error.args[0]}") from None
        except hvac.exceptions.InvalidPath:
            raise SecretsError(f"{where}: the path to write to does not exist; check secrets_kv.mount") from None
        except _UnavailableError as error:
            return self._check_write_outcome(owner, held, error)
        return Entry(dict(held), body["data"]["version"], body["data"].get("created_time", ""))

    def _check_write_outcome(self, owner: str, held: Mapping[str, Secret], error: _UnavailableError) -> Entry:
        """Return the entry if a write that got no response was applied. Raises SecretsError."""
        try:
            actual = self._entry(owner)
        except SecretsError:
            raise SecretsError(
                f"{error}. The server became unavailable during the write: the entry has either its old or its new "
                "contents, never a mix. Run again when the server responds"
            ) from None
        if actual.secrets != held:
            # This is no proof: the server may apply the write later, or may have responded from a lagging standby.
            raise SecretsError(f"{error}. The write was not confirmed; it is safe to run again") from None
        return actual

    def _check_mount(self) -> None:
        """Raise SecretsError unless the mount is a KV version 2 engine. Called only when a path is missing."""
        body: Any = None
        # The server responds with "forbidden" for a mount that does not exist.
        with contextlib.suppress(hvac.exceptions.InvalidPath, _DeniedError):
            body = self._request("", lambda client: client.adapter.get(f"/v1/sys/internal/ui/mounts/{self._mount}"))
        mount_info = body["data"] if body else {}
        if mount_info.get("type") != "kv" or (mount_info.get("options") or {}).get("version") != "2":
            description = (
                f"{mount_info['type']}, or a version 1 engine" if mount_info else "nothing that this token may use"
            )
            raise SecretsError(
                f"secrets_kv.mount: '{self._mount}' at {self.settings.url} is not a KV version 2 engine "
                f"(found {description}); create one with `vault secrets enable -path={self._mount} -version=2 kv`"
            )

    def _cached(self, owner: str) -> Mapping[str, Secret] | None:
        """Return an owner's cached secrets, or None if this run has not read them."""
        try:
            plain = json.loads(Fernet(_RUN_KEY).decrypt(self._file(owner).read_bytes()))
        except (OSError, InvalidToken):
            return _cache.get((self.settings, owner))
        return {name: Secret.of(entry, name) for name, entry in plain.items()}

    def _update_cache(self, owner: str, held: Mapping[str, Secret]) -> None:
        """Update the cache of an owner's secrets for all workers of this run."""
        if self._cached(owner) == held:
            return
        _cache[self.settings, owner] = dict(held)
        data = json.dumps({name: secret.as_data() for name, secret in held.items()}).encode()
        file = self._file(owner)
        part = file.with_suffix(f".{os.getpid()}")
        with contextlib.suppress(OSError):  # on failure, the workers query the server
            file.unlink(missing_ok=True)
            descriptor = os.open(part, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
            with os.fdopen(descriptor, "wb") as stream:
                stream.write(Fernet(_RUN_KEY).encrypt(data))
            part.replace(file)

    def _file(self, owner: str) -> Path:
        name = hashlib.sha256(repr((astuple(self.settings), owner)).encode()).hexdigest()[:16]
        return Path(str(C.DEFAULT_LOCAL_TMP)) / f"holdfast-{name}.secrets"

    def _request(self, owner: str, call: Callable[[Any], Response]) -> Response:
        """Send one request. Raises SecretsError, _UnavailableError, or hvac's InvalidPath and InvalidRequest."""
        where = self.describe(owner) if owner else f"{self._mount}/{self._path()} at {self.settings.url}"
        try:
            try:
                return call(self._client())
            except hvac.exceptions.Forbidden:
                # An AppRole token can expire during a long run.
                if _tokens.pop(self.settings, None) is None:
                    raise
                self._connection = None
                return call(self._client())
        except (hvac.exceptions.InvalidPath, hvac.exceptions.InvalidRequest):
            raise
        except hvac.exceptions.Forbidden:
            raise _DeniedError(f"{where}: permission denied. {self._why_forbidden()}. Nothing was changed") from None
        except hvac.exceptions.VaultDown:
            raise _UnavailableError(f"{where}: the server is sealed or out of service; check `vault status`") from None
        except hvac.exceptions.VaultNotInitialized:
            raise SecretsError(f"{where}: the server was never initialized; check `vault status`") from None
        except hvac.exceptions.VaultError as error:
            raise _UnavailableError(f"{where}: the server returned an error: {error.args[0]}") from None
        except requests.exceptions.SSLError as error:
            raise SecretsError(
                f"{where}: the server's certificate cannot be verified with secrets_kv.ca_file: {_reason(error)}"
            ) from None
        except OSError as error:  # a requests or network error, or a missing ca_file
            raise _UnavailableError(f"{where}: the server does not respond: {_reason(error)}") from None

    def _why_forbidden(self) -> str:
        """Distinguish an invalid token from an overly restrictive policy."""
        try:
            self._client().auth.token.lookup_self()
        except (hvac.exceptions.Forbidden, SecretsError):
            return "The token is invalid or has expired"
        except (hvac.exceptions.VaultError, OSError):
            return "The token is invalid, or its policy does not allow this"
        return (
            f"The token is valid, but its policies do not allow this: {self._mount}/data/{self._path()}/* needs "
            f"create, read and update, and {self._mount}/metadata/{self._path()} needs list"
        )

    def _client(self) -> Any:
        """Return this process's authenticated client."""
        if self._connection is None:
            settings = self.settings
            credentials = self._credentials()
            verify: bool | str = str(Path(settings.ca_file).expanduser()) if settings.ca_file else True
            host = urlsplit(settings.url).hostname or ""
            client = hvac.Client(
                url=settings.url,
                # Bypass proxies for localhost: they would see the plaintext traffic, including the token.
                proxies={"no_proxy": host} if _is_loopback(host) else None,
                token=credentials.get("token") or _tokens.get(settings, ""),
                verify=verify,
                timeout=TIMEOUT,
                namespace=settings.namespace or None,
            )
            if not client.token:
                try:
                    client.auth.approle.login(credentials["role_id"], credentials["secret_id"])
                except (hvac.exceptions.InvalidRequest, hvac.exceptions.Forbidden) as error:
                    raise SecretsError(
                        f"{settings.url}: AppRole rejected role_id and secret_id: {error.args[0]}"
                    ) from None
                except hvac.exceptions.InvalidPath:
                    raise SecretsError(f"{settings.url}: has no AppRole at auth/approle") from None
                _tokens[settings] = client.token
            self._connection = client
        return self._connection

    def _credentials(self) -> dict[str, str]:
        """Return `token`, or `role_id` and `secret_id`. Raises SecretsError that explains the fix."""
        if not self.settings.credentials_file:
            names = {"token": "VAULT_TOKEN", "role_id": "VAULT_ROLE_ID", "secret_id": "VAULT_SECRET_ID"}
            credentials = {key: self.environment[name] for key, name in names.items() if self.environment.get(name)}
            if "token" not in credentials and len(credentials) < 2:
                raise SecretsError(
                    f"{self.settings.url}: no credentials found; set secrets_kv.credentials_file, or VAULT_TOKEN, "
                    "or VAULT_ROLE_ID and VAULT_SECRET_ID in the environment"
                )
            return credentials
        path = Path(self.settings.credentials_file).expanduser()
        where = f"secrets_kv.credentials_file: {path}"
        try:
            with path.open("rb") as file:
                mode = os.fstat(file.fileno()).st_mode & 0o777
                content = yaml.safe_load(file.read())
        except OSError as error:
            raise SecretsError(f"{where}: cannot be read: {error.strerror}") from None
        except yaml.YAMLError:  # its message would quote the file
            raise SecretsError(f"{where}: is not valid YAML") from None
        if mode & 0o077:
            raise SecretsError(f"{where}: is readable by other users (mode {mode:03o}); chmod 600")
        keys = set(content) if isinstance(content, dict) else set()
        if keys not in ({"token"}, {"role_id", "secret_id"}) or not all(isinstance(v, str) for v in content.values()):
            raise SecretsError(f"{where}: must be a mapping of strings, with token or with role_id and secret_id")
        return dict(content)


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _reason(error: BaseException) -> str:
    """Return the root cause of a network error, without the names of the wrapping exception classes."""
    inner: Any = error
    while True:
        deeper = inner.__cause__ or getattr(inner, "reason", None) or (inner.args[0] if inner.args else None)
        if not isinstance(deeper, BaseException):
            return str(getattr(inner, "strerror", None) or inner)
        inner = deeper
