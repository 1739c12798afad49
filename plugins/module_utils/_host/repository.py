# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A role's built-in apt repository, which is added only if the host has no other source for the package."""

from __future__ import annotations

import fnmatch
import re
import tempfile
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from . import durable, packages, signing_key
from .run import Failed, run

#: The `repository` option of the `packages` module.
OPTION: dict[str, Any] = {
    "type": "dict",
    "options": {
        "package": {"type": "str", "required": True},
        "source": {"type": "dict", "required": True},
        "variable": {"type": "str", "required": True},
        "refresh": {"type": "bool", "default": False},
    },
}
_KEYS = ("uris", "suites", "components", "key", "fingerprint")
#: Without a user or password, which would reach a command line and a file that everyone can read.
_URL = re.compile(r"https?://[^\s/@]+(/\S*)?")


@dataclass(frozen=True)
class Source:
    """A repository. key: the URL of its signing key, or the armored key."""

    uris: list[str]
    suites: list[str]
    components: list[str]
    key: str
    fingerprint: str

    @property
    def stanza(self) -> str:
        """The deb822 entry up to the key (sources.list(5))."""
        return (
            f"# Managed by Holdfast. Signing key: {self.fingerprint}\nTypes: deb\nURIs: {' '.join(self.uris)}\n"
            f"Suites: {' '.join(self.suites)}\nComponents: {' '.join(self.components)}\nSigned-By:\n"
        )


def parse(declared: Mapping[str, Any], variable: str) -> Source:
    """Validate a declaration. Raises Failed, naming the key but never a value."""
    for name in declared:
        if name not in _KEYS:
            raise Failed(f"{variable}.{name}: unknown key; the keys are {', '.join(_KEYS)}")
    values = {"components": "main", **declared}
    words = {name: _words(values.get(name)) for name in _KEYS}
    for name in _KEYS:
        if not words[name]:
            raise Failed(f"{variable}.{name}: missing; to turn the repository off, set {variable} to {{}}")
    key, fingerprint = str(values["key"]).strip(), "".join(words["fingerprint"]).upper()
    if not all(map(_URL.fullmatch, words["uris"])):
        raise Failed(f"{variable}.uris: expected HTTP or HTTPS URLs; credentials belong in /etc/apt/auth.conf.d")
    if not (_URL.fullmatch(key) or key.startswith(signing_key.BEGIN)):
        raise Failed(f"{variable}.key: expected an armored public key, or its URL without credentials")
    if not re.fullmatch(r"[0-9A-F]{40}", fingerprint):
        raise Failed(f"{variable}.fingerprint: expected the 40 hexadecimal digits of the primary key")
    return Source(words["uris"], words["suites"], words["components"], key, fingerprint)


def _words(value: Any) -> list[str]:
    return " ".join(map(str, value if isinstance(value, list) else [value or ""])).split()


def locations(text: str) -> set[str]:
    """Return the enabled repositories in a sources file of either format. Like apt, ignore scheme and credentials."""
    stanzas = re.split(r"\n\s*\n", re.sub(r"#.*", "", text))
    enabled = " ".join(one for one in stanzas if not re.search(r"(?im)^Enabled:\s*(no|false)", one))
    return {location.rstrip("/") for location in re.findall(r"https?://(?:[^\s/@]+@)?(\S+)", enabled)}


def configure(option: Mapping[str, Any] | None, *, check: bool) -> bool:
    """Add, update or remove the repository, and return whether that is a change. Raises Failed.

    A host that has the package gets the repository only with `refresh`, so it needs no access to the vendor.
    """
    if not option:
        return False
    package, variable = option["package"], option["variable"]
    source = parse(option["source"], variable) if option["source"] else None
    file = _file(package, source)
    current = file.read_text(encoding="utf-8") if file.exists() else ""
    # apt rejects all its sources if two of them give one repository different keys.
    if source is None or locations(source.stanza) & _other_locations(file):
        if current and not check:
            file.unlink()
        return bool(current)
    needed = option["refresh"] or bool(packages.read_missing([package]))
    if not current and (not needed or _is_offered(package, check=check)):
        return False
    outdated = not current.startswith(source.stanza)
    if check or not (needed or outdated):
        return outdated
    # Vendors extend the expiry date of a key, so the key is read again before each use.
    content = source.stanza + "".join(f" {line or '.'}\n" for line in _read_key(source, variable).splitlines())
    if content != current:
        durable.write(file, content, 0o644)
    return content != current


def _file(package: str, source: Source | None) -> Path:
    """Return the package's sources file, or that of another package from the same repository, to renew its key."""
    own = packages.SOURCES / "sources.list.d" / f"holdfast-{package.partition('=')[0]}.sources"
    if source is None or own.exists():
        return own
    others = sorted(own.parent.glob("holdfast-*.sources"))
    return next((file for file in others if file.read_bytes().startswith(source.stanza.encode())), own)


def _other_locations(own: Path) -> set[str]:
    files = [packages.SOURCES / "sources.list", *own.parent.glob("*.list"), *own.parent.glob("*.sources")]
    texts = (file.read_text(encoding="utf-8", errors="replace") for file in files if file != own and file.is_file())
    return {location for text in texts for location in locations(text)}


def _is_offered(package: str, *, check: bool) -> bool:
    """Return whether a configured repository has the package. Raises Failed if one cannot be read to find out."""
    name, _sign, pattern = package.partition("=")

    def listed() -> bool:
        rows = (line.split("|") for line in run(["apt-cache", "madison", name]).out.splitlines())
        return any(row[0].strip() == name and fnmatch.fnmatch(row[1].strip(), pattern or "*") for row in rows)

    if listed():
        return True
    if check:
        return False
    update = packages.apt("update", "--error-on=any", check=False)
    if update.status and not listed():  # an unreachable mirror must not send the host to the vendor
        raise Failed(f"cannot find out whether a configured repository has {name}: {update.err.strip()[-2000:]}")
    return listed()


def _read_key(source: Source, variable: str) -> str:
    """Return the armored key that has the pinned fingerprint. Raises Failed."""
    if "https://" in f"{source.uris} {source.key}" and packages.read_missing(["ca-certificates"]):
        packages.install(["ca-certificates"], check=False)
    try:
        content = _download(source.key) if _URL.fullmatch(source.key) else source.key.encode()
        return signing_key.select(content, source.fingerprint)
    except Failed as error:
        raise Failed(f"{variable}.key: {error}; the repository was not configured") from error


def _download(url: str) -> bytes:
    """Download with apt, which applies the host's proxy and credentials for repositories. Raises Failed."""
    with tempfile.TemporaryDirectory() as directory:
        file = Path(directory, "key")
        run(["/usr/lib/apt/apt-helper", "download-file", url, str(file)], timeout=120, proxies=True)
        return file.read_bytes()
