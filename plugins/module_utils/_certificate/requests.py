# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host side of certificate management: generate keys and CSRs, and install chains. Keys never leave the host.

Every file is written next to its destination and renamed, under a lock on the directory. Temporary files have fixed
names, so the next call overwrites anything that a killed call left behind.
"""

from __future__ import annotations

import contextlib
import grp
import os
import pwd
import stat
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from .._bundle import store as bundle_store
from .._bundle.plan import merge_effects
from .._host import directories, durable
from .._host.run import Failed, run

# Minimal configuration for `openssl req`: the controller uses only the public key of a CSR.
_REQUEST = "[req]\ndistinguished_name = dn\nprompt = no\n[dn]\nCN = holdfast\n"


@dataclass(frozen=True)
class Slot:
    """The files of one certificate: `<name>.key`, readable only by its owner, and the world-readable `<name>.crt`."""

    name: str
    owner: str
    group: str


@dataclass(frozen=True)
class Task:
    """The input of one module call.

    authority: PEM of the trusted roots for `ca.crt`, or None if the site has no CA yet (check mode only).
    chains: PEM chains to install, by name; empty in the first call of a run.
    bundle, effects: the actions ({unit: reload|restart}) for units that have loaded the old files, and the bundle that
    queues them. trust_effects: additional actions when `ca.crt` changes.
    deferred: the chains whose names change. The bundle installs them after it has validated the new configuration.
    monitored: the directory in which monitoring looks for the service's certificates, if that is not `directory`.
    """

    directory: Path
    slots: tuple[Slot, ...]
    authority: str | None
    chains: Mapping[str, str]
    bundle: str = ""
    effects: Mapping[str, str] = field(default_factory=dict)
    trust_effects: Mapping[str, str] = field(default_factory=dict)
    deferred: tuple[str, ...] = ()
    monitored: Path | None = None

    @classmethod
    def of(cls, directory: str, payload: Mapping[str, Any]) -> Task:
        """Parse the controller's payload."""
        slots = tuple(
            Slot(name, slot["owner"], slot["group"]) for name, slot in sorted(payload["certificates"].items())
        )
        return cls(
            Path(directory),
            slots,
            payload.get("authority"),
            payload.get("chains") or {},
            payload.get("bundle", ""),
            payload.get("effects") or {},
            payload.get("trust_effects") or {},
            tuple(payload.get("deferred") or ()),
            Path(payload["monitored"]) if payload.get("monitored") else None,
        )

    @property
    def links(self) -> list[Path]:
        """The symlinks through which monitoring finds the certificates."""
        return [self.monitored / f"{slot.name}.crt" for slot in self.slots] if self.monitored else []

    @property
    def cache_dependencies(self) -> list[str]:
        """The paths that a cached "unchanged" result depends on. See `_host/result_cache`."""
        names = ["ca.crt", *(f"{slot.name}.{kind}" for slot in self.slots for kind in ("key", "crt"))]
        deferred = bundle_store.ROOT / self.bundle / "deferred.json"
        return [str(path) for path in (self.directory, *(self.directory / n for n in names), deferred, *self.links)]

    @property
    def required_effects(self) -> Mapping[str, str]:
        """The effects of this call, due to a new chain or changed roots. A new key is always followed by a chain."""
        trust = self.authority is not None and _read(self.directory / "ca.crt") != self.authority
        effects = self.effects if self.chains or trust else {}
        return merge_effects(effects, self.trust_effects) if trust else effects


def converge(task: Task, *, check: bool) -> dict[str, Any]:
    """Converge the directory, keys, owners, modes and `ca.crt`, install chains, and report the current state.

    Returns changed, paths (those that changed or would change) and, for every certificate, `request` (PEM, or None in
    check mode if there is no key to sign it with) and `chain` (PEM or None). Raises Failed before making any change if
    an owner does not exist, and Refused if a transaction holds the bundle lock.
    """
    owners = {slot.name: _owner_ids(slot, check) for slot in task.slots}
    paths: list[str] = []
    if not task.directory.is_dir():
        paths.append(str(task.directory))
        if not check:
            directories.make_public(task.directory)  # the keys have their own permissions
    report: dict[str, Any] = {}
    with contextlib.nullcontext() if check and not task.directory.is_dir() else directories.locked(task.directory):
        task, deferred = (task, []) if check else _defer(task)
        paths += deferred
        if task.required_effects and not check:
            _queue_effects(task)
        if task.authority is not None:
            paths += _ensure_file(task.directory / "ca.crt", task.authority, check)
        for slot in task.slots:
            key, certificate = task.directory / f"{slot.name}.key", task.directory / f"{slot.name}.crt"
            request = _request(key)
            if request is None and slot.name in task.chains:
                # The chain was issued for the key that existed a moment ago and would not match a new key.
                raise Failed(f"{key}: was removed or became unusable after its certificate was requested; run again")
            if request is None:
                paths.append(str(key))
                if not check:
                    # Delete the certificate first, so that an interrupted run never leaves a mismatched pair.
                    certificate.unlink(missing_ok=True)
                    _make_key(key, owners[slot.name])
                    request = _request(key)
                    if request is None:
                        raise Failed(f"{key}: openssl cannot use the key that it just generated")
            elif _set_permissions(key, owners[slot.name], 0o600, check):
                paths.append(str(key))
            if slot.name in task.chains:
                paths += _ensure_file(certificate, task.chains[slot.name], check)
            elif _is_file(certificate) and _set_permissions(certificate, (0, 0), 0o644, check):
                paths.append(str(certificate))
            report[slot.name] = {"request": request, "chain": _read(certificate)}
        paths += _ensure_links(task, check)
    return {"changed": bool(paths), "paths": paths, "certificates": report}


def _defer(task: Task) -> tuple[Task, list[str]]:
    """Pass the deferred chains to the bundle, and drop those left by an earlier run that failed validation.

    Returns the task without those chains, and their paths. A bundle that was never applied has no configuration to
    protect.
    """
    store = bundle_store.Store(task.bundle, bundle_store.ROOT)
    if not (task.bundle and store.current() and (task.deferred or store.deferred())):
        return task, []
    paths = {slot.name: str(task.directory / f"{slot.name}.crt") for slot in task.slots}
    new = {paths[name]: {"content": task.chains[name], "effects": task.effects} for name in task.deferred}
    with bundle_store.host_lock(store.root, task.bundle):
        others = {path: entry for path, entry in store.deferred().items() if path not in paths.values()}
        store.write_deferred({**others, **new})
    chains = {name: chain for name, chain in task.chains.items() if name not in task.deferred}
    return replace(task, chains=chains), list(new)


def _queue_effects(task: Task) -> None:
    """Queue the effects in the bundle before any file changes, so that an interrupted run does not lose them.

    If the bundle was never applied, no unit is running with the old files.
    """
    store = bundle_store.Store(task.bundle, bundle_store.ROOT)
    if store.current():
        with bundle_store.host_lock(store.root, task.bundle):
            store.write_pending(merge_effects(store.pending(), task.required_effects))


def _owner_ids(slot: Slot, check: bool) -> tuple[int, int] | None:
    """Return the UID and GID of the key's owner, or None in check mode if they do not exist yet."""
    try:
        return pwd.getpwnam(slot.owner).pw_uid, grp.getgrnam(slot.group).gr_gid
    except KeyError as error:
        if check:
            return None
        raise Failed(
            f"certificate {slot.name}: the key belongs to {slot.owner}:{slot.group}, but this host has no such user or "
            "group; first install the package that creates them, or correct owner and group in the descriptor"
        ) from error


def _request(key: Path) -> str | None:
    """Return a CSR signed with the key, or None if the key is missing or openssl cannot use it."""
    if not _is_file(key):
        return None
    result = run(
        ["openssl", "req", "-new", "-sha256", "-key", str(key), "-passin", "pass:", "-config", "/dev/stdin"],
        check=False,
        stdin=_REQUEST,
        timeout=60,
    )
    return result.out if result.status == 0 else None


def _make_key(key: Path, owner: tuple[int, int] | None) -> None:
    """Generate a P-256 key. The file has mode 0600 before openssl writes to it."""
    temporary = key.with_name(f".{key.name}.new")
    temporary.unlink(missing_ok=True)
    os.close(os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600))
    run(
        ["openssl", "genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256", "-out", str(temporary)],
        timeout=60,
    )
    _set_permissions(temporary, owner, 0o600, check=False)
    _sync(temporary)
    temporary.replace(key)
    _sync(key.parent)


def _ensure_file(path: Path, text: str, check: bool) -> list[str]:
    """Ensure that a root-owned, world-readable file contains the text. Returns the path if that is a change."""
    if _is_file(path) and _read(path) == text:
        return [str(path)] if _set_permissions(path, (0, 0), 0o644, check) else []
    if not check:
        durable.write(path, text, 0o644, (0, 0))
        _sync(path.parent)
    return [str(path)]


def _ensure_links(task: Task, check: bool) -> list[str]:
    """Create the missing symlinks and return their paths. Whatever is in their place may belong to another task."""
    missing = [link for link in task.links if not os.path.lexists(link)]
    if not check:
        for link in missing:
            directories.make_public(link.parent)
            link.symlink_to(task.directory.absolute() / link.name)
    return [str(link) for link in missing]


def _sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def _set_permissions(path: Path, owner: tuple[int, int] | None, mode: int, check: bool) -> bool:
    """Set a file's owner and mode, and return whether that is a change. owner is None if it does not exist yet."""
    status = path.lstat()
    same_owner = owner == (status.st_uid, status.st_gid)
    same_mode = stat.S_IMODE(status.st_mode) == mode
    if not check:
        if not same_owner and owner is not None:
            os.chown(path, *owner, follow_symlinks=False)
        if not same_mode:
            path.chmod(mode)
    return not (same_owner and same_mode)


def _is_file(path: Path) -> bool:
    """Return whether the path is a regular file. Anything else but a directory gets replaced, including a symlink."""
    try:
        return stat.S_ISREG(path.lstat().st_mode)
    except FileNotFoundError:
        return False


def _read(path: Path) -> str | None:
    """Return a file's text, or None if it is missing. Undecodable bytes are replaced, which invalidates the PEM."""
    return path.read_text(errors="replace") if _is_file(path) else None
