# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generations of sshd host keys: list them, generate new ones, and verify which keys sshd presents.

A generation is a directory under /etc/ssh/holdfast with one key of each type. The first generation has no directory: it
consists of the keys generated when sshd was installed. Private keys are generated on the host and never leave it.
"""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .run import CommandResult, Failed, run
from .wait import until

#: The directory of the generations.
HOME = Path("/etc/ssh/holdfast")
SSHD = "/usr/sbin/sshd"
#: The keys, the generations and the sshd configuration files. See `result_cache`.
CACHE_DEPENDENCIES = ("/etc/ssh/*", "/etc/ssh/*/*", "/etc/ssh/*/*/*")

# Maps the prefix of a public key to the ssh-keygen key type.
TYPES = {"ssh-ed25519": "ed25519", "ssh-rsa": "rsa", "ecdsa-sha2-nistp256": "ecdsa"}
# The algorithms with which a client requests only this key type (ssh_config(5), HostKeyAlgorithms).
_ALGORITHMS = {"ssh-rsa": "rsa-sha2-512,rsa-sha2-256"}

# The wildcard addresses in the output of sshd -T.
_WILDCARDS = ("0.0.0.0", "[::]")  # noqa: S104 - only parsed, never bound


@dataclass(frozen=True)
class Generations:
    """The names of the current, next and previous generations. sshd presents the current one."""

    current: str
    next: str = ""
    previous: str = ""

    @property
    def names(self) -> list[str]:
        return [name for name in (self.current, self.next, self.previous) if name]


def select_key_files(
    listed: Sequence[str], made: Mapping[str, Sequence[str]], wanted: Generations
) -> dict[str, list[str]]:
    """Return the key files of each requested generation that has any, in the order in which sshd must list them.

    listed: the files in the current sshd configuration. made: the files of the generations that have a directory.
    The current generation, or else the previous one, inherits the unassigned keys if it has none of its own. These are
    the keys from the installation, or those of an older generation on a host that missed a rotation.
    """
    assigned = {file for files in made.values() for file in files}
    older = {file for name in made.keys() - set(wanted.names) for file in made[name]}
    inherited = [file for file in listed if file not in assigned] or [file for file in listed if file in older]
    inheritor = next((name for name in (wanted.current, wanted.previous) if name and name not in made), "")
    by_generation = {name: list(made.get(name, inherited if name == inheritor else [])) for name in wanted.names}
    return {name: files for name, files in by_generation.items() if files}


def obsolete_keys(present: Collection[str], listed: Collection[str]) -> list[str]:
    """Return the private keys that exist but are no longer in the sshd configuration."""
    return sorted(set(present) - set(listed))


def read_settings() -> dict[str, list[str]]:
    """Return all values of each sshd keyword (sshd -T), or an empty dict if sshd is not installed."""
    if not Path(SSHD).exists():
        return {}
    result = run([SSHD, "-T"], check=False)
    if result.status:
        if "privilege separation directory" in result.err:  # with socket activation, until the next connection
            Path("/run/sshd").mkdir(mode=0o755, exist_ok=True)
        result = run([SSHD, "-T"])
    settings: dict[str, list[str]] = {}
    for line in result.out.splitlines():
        keyword, _, value = line.partition(" ")
        settings.setdefault(keyword.lower(), []).append(value)  # newer versions print mixed case
    return settings


def generation_files() -> dict[str, list[str]]:
    """Return the key files of each generation that has a directory."""
    if not HOME.is_dir():
        return {}
    return {
        directory.name: [str(file) for file in sorted(directory.glob("ssh_host_*_key"))]
        for directory in sorted(HOME.iterdir())
        if not directory.name.startswith(".")
    }


def make_generation(name: str, types: Sequence[str]) -> None:
    """Generate all keys of a generation atomically. Raises Failed."""
    HOME.mkdir(mode=0o755, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".", dir=HOME) as temporary:
        staged = Path(temporary, name)
        staged.mkdir(mode=0o755)
        for kind in types:
            run(["ssh-keygen", "-q", "-t", kind, "-N", "", "-C", "", "-f", str(staged / f"ssh_host_{kind}_key")])
        staged.rename(HOME / name)


def remove_obsolete(listed: Collection[str]) -> bool:
    """Remove the keys that are not in the sshd configuration. Returns whether any were removed."""
    key_files = [*Path("/etc/ssh").glob("ssh_host_*_key"), *HOME.glob("*/ssh_host_*_key")]
    obsolete = obsolete_keys([str(file) for file in key_files], listed)
    for file in obsolete:
        Path(file).unlink()
        Path(f"{file}.pub").unlink(missing_ok=True)
    for directory in HOME.iterdir() if HOME.is_dir() else []:
        if not any(directory.glob("ssh_host_*_key")):
            shutil.rmtree(directory)
    return bool(obsolete)


def public_key(file: str) -> str:
    """Return the public key for a private key file, as `type base64`. Raises Failed."""
    return " ".join(run(["ssh-keygen", "-y", "-P", "", "-f", file]).out.split()[:2])


def key_type(key: str) -> str:
    """Return the ssh-keygen type of a public key. Raises Failed if ssh-keygen would generate a different key type."""
    name = key.split(maxsplit=1)[0]
    if name not in TYPES:
        raise Failed(f"sshd has a host key of type {name}; generating a new key of this type is not supported")
    return TYPES[name]


def verify_keys(files: Sequence[str], target: Sequence[str] = ()) -> list[str]:
    """Test each key with ssh, and return the errors that would prevent a login.

    target: the ssh arguments that address the running sshd. By default, a temporary sshd presents each key.
    """
    problems = []
    for file in files:
        proxy = "" if target else f"{SSHD} -i -o HostKey={file}"
        if error := verify_host_key(public_key(file), proxy, target or ["sshd"]):
            problems.append(f"{file}: {error}")
    return problems


def local_endpoint(listen: Sequence[str]) -> tuple[str, str]:
    """Return the address and port of sshd for a local client. Prefer the IPv4 wildcard, as IPv6 may be unavailable."""
    ipv4_wildcard = f"{_WILDCARDS[0]}:"
    address, _, port = next((entry for entry in listen if entry.startswith(ipv4_wildcard)), listen[0]).rpartition(":")
    return dict(zip(_WILDCARDS, ("127.0.0.1", "::1"))).get(address, address.strip("[]")), port


def verify_host_key(key: str, proxy: str, target: Sequence[str]) -> str:
    """Return an error unless the server, behind a proxy command or at an address, proves that it has this key."""
    kind = key.split(maxsplit=1)[0]
    with tempfile.NamedTemporaryFile("w", prefix="holdfast-", encoding="utf-8") as known_hosts:
        known_hosts.write(f"trial {key}\n")
        known_hosts.flush()
        options = {
            "BatchMode": "yes",
            "ConnectTimeout": "10",
            "HostKeyAlias": "trial",
            "HostKeyAlgorithms": _ALGORITHMS.get(kind, kind),
            "UserKnownHostsFile": known_hosts.name,
            "GlobalKnownHostsFile": "/dev/null",
            "StrictHostKeyChecking": "yes",
            "UpdateHostKeys": "no",
            "PreferredAuthentications": "none",
        }
        if proxy:
            options["ProxyCommand"] = proxy
        argv = ["ssh", "-F", "none", *(part for item in options.items() for part in ("-o", "=".join(item)))]
        return handshake_error(run([*argv, "-l", "nobody", *target, "true"], check=False, timeout=30))


def handshake_error(done: CommandResult) -> str:
    """Return the ssh error, or "" for "Permission denied", which ssh reports only after it verified the host key."""
    if "Permission denied (" in done.err:
        return ""
    return " ".join(done.err.split())[-200:] or f"ssh exited with {done.status}"


def ensure(state: str, wanted: Generations, *, check: bool) -> dict[str, Any]:
    """Apply a state of the module and return its result. Raises Failed.

    In check mode, keys that would be generated have no files yet.
    """
    settings, changed, problems = read_settings(), False, []
    listed = [file for file in settings.get("hostkey", []) if Path(file).exists()]
    by_generation = select_key_files(listed, generation_files(), wanted)
    if state == "present" and wanted.next and wanted.next not in by_generation:
        changed = True
        if not check:
            make_generation(wanted.next, [key_type(public_key(file)) for file in by_generation.get(wanted.current, [])])
            by_generation = select_key_files(listed, generation_files(), wanted)
    elif state == "tested" and not (check and wanted.next not in by_generation):
        problems = verify_keys(by_generation[wanted.next]) if wanted.next in by_generation else ["there is no new key"]
    elif state in ("served", "trimmed") and not check:
        address, port = local_endpoint(settings["listenaddress"])
        problems = until(lambda: verify_keys(by_generation.get(wanted.current, []), ["-p", port, address]), 15)
    if problems:
        raise Failed("; ".join(problems))
    if state == "trimmed" and not check:
        changed = remove_obsolete(settings["hostkey"])
    public = {name: [public_key(file) for file in files] for name, files in by_generation.items()}
    return {
        "changed": changed,
        "files": [file for files in by_generation.values() for file in files],
        "public_keys": [key for generation_keys in public.values() for key in generation_keys],
        "current": public.get(wanted.current, []),
    }
