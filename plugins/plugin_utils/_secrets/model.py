# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The secret data model, value generation and the backend interface. No file I/O."""

from __future__ import annotations

import base64
import hashlib
import hmac
import os
import re
import secrets
import string
import time
import uuid
from collections.abc import Callable, Mapping, MutableMapping
from contextlib import AbstractContextManager, suppress
from dataclasses import asdict, dataclass, field, fields, replace
from datetime import datetime
from typing import Any, Protocol, TypeVar

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from .._pki import authority
from .._site.duration import parse_duration

# Owners and names are used in file names, key-value server paths and messages.
NAME = re.compile(r"[a-z][a-z0-9_]{0,62}")

ALPHABETS = {
    "alnum": string.ascii_letters + string.digits,
    "hex": "0123456789abcdef",
    "base64": "",
    "uuid": "",
    "bootstrap": string.ascii_lowercase + string.digits,
}
KINDS = ("text", "ssh_key", "ec_key", "ca", "pem", "issued")
ROTATIONS = ("replace", "dual", "alternate", "none")

#: Suffixes of the two users of an alternating secret.
SLOTS = ("a", "b")

# Seed for check mode placeholders, generated when this module is first loaded. The inventory plugin loads it in the
# main process and forked workers inherit it, so each name has the same placeholder throughout a run.
_RUN_KEY = os.urandom(32)


#: Maximum number of attempts for a change that conflicts with concurrent writers.
ATTEMPTS = 5

Result = TypeVar("Result")


class SecretsError(Exception):
    """A problem with secrets that the operator must fix. The message has the cause and location, never a value."""


class ConflictError(SecretsError):
    """A concurrent write came first. Nothing was written, and the change can be retried from the new state."""


@dataclass(frozen=True)
class Policy:
    """The rules for generating a secret, and for when and how to rotate it.

    kind: `text`, or a kind that ignores length and alphabet: `ssh_key`, an Ed25519 key pair, stored as the private key;
    `ec_key`, a P-256 private key; `ca`, such a key and its self-signed certificate, both PEM, for an application with
    its own CA; `pem`, a part of the site CA, which is never generated on its own; `issued`, a JSON list of keys
    that the service itself creates, which starts empty.
    length: characters for `alnum` and `hex`; bytes before encoding for `base64`; ignored for `uuid` and for
    `bootstrap`, a Kubernetes token (kubernetes.io, "Authenticating with Bootstrap Tokens").
    lifetime: the age at which rotation is due (`90d`), or None.
    rotation: what the service supports. `replace`: one valid value at a time. `dual`: two valid values at once.
    `alternate`: two users, `<name>_a` and `<name>_b`, that take turns. `none`: the secret is never rotated.
    """

    length: int = 32
    alphabet: str = "alnum"
    lifetime: str | None = None
    rotation: str = "replace"
    kind: str = "text"

    @classmethod
    def of(cls, data: Mapping[str, Any], where: str) -> Policy:
        """Parse a policy from a descriptor or file. Raises SecretsError with `where`, the key and the fix."""
        valid_keys = [item.name for item in fields(cls)]
        for key in data:
            if key not in valid_keys:
                raise SecretsError(f"{where}: unknown key '{key}'; valid keys are {', '.join(valid_keys)}")
        policy = cls(**data)
        if not isinstance(policy.length, int) or isinstance(policy.length, bool) or not 8 <= policy.length <= 4096:
            raise SecretsError(f"{where}: length is {policy.length!r}, but must be a number from 8 to 4096")
        for key, choices in (("alphabet", ALPHABETS), ("kind", KINDS), ("rotation", ROTATIONS)):
            if (value := getattr(policy, key)) not in choices:
                raise SecretsError(f"{where}: {key} is {value!r}, but must be one of {', '.join(choices)}")
        if policy.lifetime is not None:
            try:
                parse_duration(str(policy.lifetime))
            except ValueError as error:
                raise SecretsError(f"{where}: lifetime: {error}") from error
        return policy

    def as_data(self) -> dict[str, Any]:
        """Return the policy in its stored form."""
        data: dict[str, Any] = {"length": self.length, "alphabet": self.alphabet, "rotation": self.rotation}
        if self.kind != "text":
            data = {"kind": self.kind, "rotation": self.rotation}
        if self.lifetime is not None:
            data["lifetime"] = self.lifetime
        return data


@dataclass(frozen=True)
class Journal:
    """The progress of a secret's rotation. It is written together with the values, so the two always agree.

    id: identifies the rotation in the audit log. phase: the last completed phase. began: when the rotation started and
    `next` was created, ISO 8601 in UTC. before: when the old value was created. back: the rotation was aborted and is
    rolling back to the old value.
    controller: the run that holds the lease. until: when the lease expires unless it is renewed, ISO 8601 in UTC.
    switched: when applications were first switched to the new value, ISO 8601 in UTC; empty until then.
    token: a fencing token that increases whenever a run takes over the rotation. Hosts reject lower tokens.
    """

    id: str
    phase: str
    began: str
    before: str
    controller: str
    until: str
    token: int
    back: bool = False
    switched: str = ""

    @classmethod
    def of(cls, data: Any, where: str) -> Journal:
        """Parse an entry's journal. Raises SecretsError with `where`."""
        try:
            journal = cls(**data)
        except TypeError as error:
            raise SecretsError(f"{where}.journal: is not a valid rotation journal: {error}") from None
        for key, value in vars(journal).items():
            kind = {"token": int, "back": bool}.get(key, str)
            if not isinstance(value, kind) or (kind is int and isinstance(value, bool)):
                raise SecretsError(f"{where}.journal.{key}: must be of type {kind.__name__}")
        return journal


@dataclass(frozen=True)
class Secret:
    """One secret of one owner with its versions.

    current: the value in use. previous: still valid while a rotation drains it. next: generated, but not yet in use.
    retired: no longer valid, kept until the rotation has verified that it is rejected.
    created: when `current` was generated, ISO 8601 in UTC. policy: None for an entry that was added manually.
    slot: for an alternating secret, the user that `current` belongs to. The other versions belong to the other user.
    journal: the journal of the rotation in progress.
    """

    current: str = field(repr=False)
    created: str
    previous: str | None = field(default=None, repr=False)
    next: str | None = field(default=None, repr=False)
    retired: str | None = field(default=None, repr=False)
    policy: Policy | None = None
    slot: str = SLOTS[0]
    journal: Journal | None = None

    @classmethod
    def of(cls, data: Any, where: str) -> Secret:
        """Parse one stored entry. Raises SecretsError with `where` and the key, but never a value."""
        if not isinstance(data, dict):
            raise SecretsError(f"{where}: is not a mapping with the key 'current'")
        versions = {key: data.get(key) for key in ("current", "previous", "next", "retired")}
        for key, value in versions.items():
            if not (isinstance(value, str) and value) and (key == "current" or value is not None):
                raise SecretsError(f"{where}.{key}: must be a non-empty string")
        slot = data.get("slot", SLOTS[0])
        if slot not in SLOTS:
            raise SecretsError(f"{where}.slot: is {slot!r}, but must be one of {', '.join(SLOTS)}")
        rest = {key: value for key, value in data.items() if key not in {*versions, "created", "slot", "journal"}}
        return cls(
            **versions,  # type: ignore[arg-type]
            created=str(data.get("created", "")),
            policy=Policy.of(rest, where) if rest else None,
            slot=slot,
            journal=Journal.of(data["journal"], where) if "journal" in data else None,
        )

    def as_data(self) -> dict[str, Any]:
        """Return the entry in its stored form."""
        data: dict[str, Any] = {"current": self.current, "created": self.created}
        for key in ("previous", "next", "retired"):
            if getattr(self, key) is not None:
                data[key] = getattr(self, key)
        if self.slot != SLOTS[0]:
            data["slot"] = self.slot
        if self.journal:
            data["journal"] = asdict(self.journal)
        return data | (self.policy.as_data() if self.policy else {})

    def versions(self) -> list[str]:
        """Return every value that may still be in use or come into use, the current one first."""
        return [value for value in (self.current, self.next, self.previous, self.retired) if value is not None]

    def accepted(self) -> list[str]:
        """Return the values that a service with several valid values must accept, the current one first."""
        return [value for value in (self.current, self.next, self.previous) if value is not None]

    @property
    def other_slot(self) -> str:
        """The user that `current` does not belong to."""
        return SLOTS[1 - SLOTS.index(self.slot)]


class Store(Protocol):
    """A secrets backend. Any method can raise SecretsError. A failed transaction leaves the old state intact."""

    def read(self, owner: str) -> Mapping[str, Secret]:
        """Return all of an owner's secrets by name; empty if the owner has none."""

    def transaction(self, owner: str) -> AbstractContextManager[MutableMapping[str, Secret]]:
        """Reread the owner's secrets, yield them for modification, and write them atomically on exit.

        Writers never interleave: the second one either waits or gets a ConflictError at the end of its block.
        """

    def owners(self) -> list[str]:
        """Return the sorted names of the owners that have secrets."""

    def remove(self, owner: str) -> None:
        """Remove all of an owner's secrets, including every version."""

    def describe(self, owner: str) -> str:
        """Return the location of an owner's secrets, for messages."""

    def synchronize(self) -> None:
        """Bring the backend's replicas up to date with each other, if it has several."""


def update(store: Store, owner: str, change: Callable[[MutableMapping[str, Secret]], Result]) -> Result:
    """Change an owner's secrets in one transaction, and return what `change` returned.

    After a conflict with a concurrent writer, `change` is called again on the new state. Raises SecretsError.
    """
    for _ in range(ATTEMPTS - 1):
        with suppress(ConflictError), store.transaction(owner) as stored:
            return change(stored)
        time.sleep(secrets.randbelow(200) / 1000)  # jitter, so that the writers do not collide again
    with store.transaction(owner) as stored:
        return change(stored)


def check_name(kind: str, name: object) -> str:
    """Return the name if it is valid for an owner or a secret. Raises SecretsError otherwise."""
    if not isinstance(name, str) or NAME.fullmatch(name) is None:
        raise SecretsError(
            f"'{name}' is not a valid name for {kind}: use lowercase letters, digits and _, starting with a letter"
        )
    return name


def split_path(path: object) -> tuple[str, str]:
    """Split `etcd/root` into owner and name."""
    owner, slash, name = str(path).partition("/")
    if not slash:
        raise SecretsError(f"'{path}' is not a secret path; use <owner>/<name>, such as etcd/root")
    return check_name("an owner of secrets", owner), check_name("a secret", name)


def generate(policy: Policy) -> str:
    """Generate a value from the system's random source. Raises SecretsError for a part of the CA."""
    if policy.kind == "issued":
        return "[]"
    if policy.kind in ("ec_key", "ca"):
        return _pem(policy.kind)
    if policy.kind == "pem":
        raise SecretsError("the parts of the CA are generated together; specify pki/ca or pki/intermediate")
    if policy.kind == "ssh_key":
        return ssh_private_key(secrets.token_bytes(32))
    if policy.alphabet == "base64":
        return base64.b64encode(secrets.token_bytes(policy.length)).decode()
    if policy.alphabet == "uuid":
        return str(uuid.UUID(bytes=secrets.token_bytes(16), version=4))
    if policy.alphabet == "bootstrap":
        return _token(secrets.token_bytes(22))
    return "".join(secrets.choice(ALPHABETS[policy.alphabet]) for _ in range(policy.length))


def placeholder(path: str, policy: Policy, key: bytes = _RUN_KEY) -> str:
    """Return a check mode value in the policy's format, stable within a run and unrelated to any real value."""
    stream = hashlib.shake_256(hmac.digest(key, path.encode(), "sha256")).digest(policy.length)
    if policy.kind == "issued":
        return generate(policy)
    if policy.kind in ("ec_key", "ca"):
        return _pem(policy.kind, int.from_bytes(hashlib.sha256(stream).digest()[:31]))
    if policy.kind == "ssh_key":
        return ssh_private_key(hashlib.sha256(stream).digest())
    if policy.alphabet == "base64":
        return base64.b64encode(stream).decode()
    if policy.alphabet == "uuid":
        return str(uuid.UUID(bytes=hashlib.sha256(stream).digest()[:16], version=4))
    if policy.alphabet == "bootstrap":
        return _token(hashlib.sha256(stream).digest()[:22])
    letters = ALPHABETS[policy.alphabet]
    return "".join(letters[byte % len(letters)] for byte in stream)


def _token(random_bytes: bytes) -> str:
    letters = ALPHABETS["bootstrap"]
    text = "".join(letters[byte % len(letters)] for byte in random_bytes)
    return f"{text[:6]}.{text[6:]}"


def _pem(kind: str, number: int | None = None) -> str:
    """Return a P-256 key, plus a self-signed certificate for `ca`. number: the private value; random by default."""
    curve = ec.SECP256R1()
    key = ec.generate_private_key(curve) if number is None else ec.derive_private_key(number, curve)
    text = authority.key_pem(key)
    return text + authority.self_signed_certificate(key) if kind == "ca" else text


def ssh_private_key(seed: bytes) -> str:
    """Return an Ed25519 private key in ssh-keygen's file format. The seed has 32 bytes (RFC 8032, 5.1.5)."""
    return (
        Ed25519PrivateKey.from_private_bytes(seed)
        .private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.OpenSSH, serialization.NoEncryption())
        .decode()
    )


def ssh_public_key(private: str) -> str:
    """Return the public key of an ssh_key secret: `ssh-ed25519 AAAA...`, without a comment.

    Raises SecretsError if the value is not an SSH private key.
    """
    try:
        key = serialization.load_ssh_private_key(private.encode(), None)
    except ValueError as error:
        raise SecretsError("the value is not an SSH private key; the secret's kind must be ssh_key") from error
    return key.public_key().public_bytes(serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH).decode()


def fill(held: MutableMapping[str, Secret], declared: Mapping[str, Policy], now: datetime) -> list[str]:
    """Generate the missing secrets, update the policies of existing ones, and return the generated names."""
    generated = sorted(declared.keys() - held.keys())
    for name in generated:
        held[name] = Secret(current=generate(declared[name]), created=stamp(now), policy=declared[name])
    for name, policy in declared.items():
        # A new policy takes effect at the next rotation. The value that clients use does not change.
        if held[name].policy != policy:
            held[name] = replace(held[name], policy=policy)
    return generated


def stamp(now: datetime) -> str:
    """Format a UTC time as a stored timestamp."""
    return now.strftime("%Y-%m-%dT%H:%M:%SZ")
