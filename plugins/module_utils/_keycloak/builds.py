# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keycloak's builds on a host: one read-only directory for each version and set of options.

/opt/keycloak/<version>-<key>/   the distribution after `kc.sh build`
/etc/keycloak/build              names the one that the unit starts; part of the role's bundle
"""

from __future__ import annotations

import os
import re
import shutil
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from .._host import directories
from .._host.run import CommandResult, Failed, run
from .._reconcile.ledger import fingerprint
from .client import temporary_account

ROOT, DATA = Path("/opt/keycloak"), Path("/var/lib/keycloak")
ACTIVE, CONFIGURATION = Path("/etc/keycloak/build"), Path("/etc/keycloak/keycloak.conf")
ARCHIVES = Path("/opt/holdfast/artifacts/keycloak")
_COMPLETE = ".complete"
#: The exit statuses of `update-compatibility check` that mean that all members must stop.
_INCOMPATIBLE = (3, 4)


def active() -> Path | None:
    """Return the build that the unit starts."""
    found = re.search(r"^KEYCLOAK_HOME=(.+)$", ACTIVE.read_text("utf-8"), re.MULTILINE) if ACTIVE.exists() else None
    return Path(found[1]) if found else None


def version_of(home: Path) -> str:
    """Return a build's version."""
    return home.name.rpartition("-")[0]


def home_for(version: str, checksum: str, providers: Sequence[str]) -> Path:
    """Return the directory of a build. Raises Failed if a provider is missing."""
    if missing := [provider for provider in providers if not Path(provider).is_file()]:
        raise Failed(f"keycloak_providers: {', '.join(missing)} does not exist on this host")
    contents = run(["sha256sum", "--", *providers]).out if providers else ""
    return ROOT / f"{version}-{fingerprint([checksum, contents])}"


def is_complete(home: Path) -> bool:
    """Return whether a build has finished."""
    return (home / _COMPLETE).exists()


def unknown_options(names: Iterable[str], usage: str) -> list[str]:
    """Return the options that the output of `--help-all` does not list. Keycloak ignores them in a file."""
    known = [re.sub(r"<[a-z-]+>", ".+", name) for name in re.findall(r"^(?:-\w, )?--(\S+)", usage, re.MULTILINE)]
    return [name for name in names if not re.fullmatch("|".join([*known, "spi-.+"]), name)]


class Tool:
    """Runs `kc.sh`. environment: the JVM's options."""

    def __init__(self, environment: Mapping[str, str], timeout: float) -> None:
        """Store the settings."""
        self._environment, self._timeout = environment, timeout

    def _run(self, home: Path, *arguments: str, allowed: Sequence[int] = (), **options: Any) -> CommandResult:
        environment = {**self._environment, "KC_CONFIG_FILE": str(CONFIGURATION), **options.pop("env", {})}
        argv = [str(home / "bin/kc.sh"), *arguments]
        result = run(argv, env=environment, timeout=self._timeout, check=False, **options)
        if result.status and result.status not in allowed:
            lines = [line for line in (result.out + result.err).splitlines() if line.strip() and " INFO " not in line]
            raise Failed(f"kc.sh {' '.join(arguments[:2])}: " + "\n".join(line[:400] for line in lines[-12:]))
        return result

    def build(self, home: Path, configuration: str, options: Iterable[str], providers: Sequence[str]) -> None:
        """Unpack and build a version, and delete all other builds but the active one. Raises Failed."""
        version = version_of(home)
        archive = next(ARCHIVES.glob(f"{version}-*/keycloak.tar.gz"), None)
        if archive is None:
            raise Failed(f"this host has no archive of Keycloak {version}; set keycloak_version to that version")
        for other in ROOT.glob("[0-9]*-*"):
            if other == home or (other != active() and not _is_running(other)):
                shutil.rmtree(other)
        directories.make_public(home)
        os.umask(0o022)
        run(["tar", "-xzf", str(archive), "-C", str(home), "--strip-components=1", "--no-same-owner"])
        if unknown := unknown_options(options, self._run(home, "start", "--help-all").out):
            raise Failed(f"keycloak_settings.{unknown[0]}: Keycloak {version} has no such option")
        for provider in providers:
            shutil.copyfile(provider, home / "providers" / Path(provider).name)
        with _temporary_file(configuration) as file:
            self._run(home, "build", env={"KC_CONFIG_FILE": file})
        if (home / "data").exists():
            shutil.rmtree(home / "data")
        (home / "data").symlink_to(DATA)
        run(["sync", "--file-system", str(home)])
        (home / _COMPLETE).touch()

    def incompatibility(self, old: Path, new: Path, configuration: str) -> str:
        """Return why members with the two builds cannot run side by side, or an empty string. Raises Failed."""
        with _temporary_file("") as metadata, _temporary_file(configuration) as file:
            arguments = ("--optimized", f"--file={metadata}")
            self._run(old, "update-compatibility", "metadata", *arguments)
            result = self._run(
                new, "update-compatibility", "check", *arguments, allowed=_INCOMPATIBLE, env={"KC_CONFIG_FILE": file}
            )
        reasons = [line for line in (result.out + result.err).splitlines() if "Rolling Update" in line]
        return (" ".join(reasons) or "a rolling update is not available") if result.status else ""

    def create_temporary_administrator(self, home: Path, secret: str) -> None:
        """Create or migrate the schema, and add a service account. All members must be stopped. Raises Failed."""
        os.chdir("/")
        account = (f"--client-id={temporary_account(secret)}", "--client-secret:env=HOLDFAST_SECRET")
        arguments = ("--optimized", "--no-prompt", *account)
        # By default, this command refuses an older schema.
        environment = {"HOLDFAST_SECRET": secret, "KC_SPI_CONNECTIONS_JPA__QUARKUS__MIGRATION_STRATEGY": "update"}
        self._run(home, "bootstrap-admin", "service", *arguments, env=environment, user="keycloak")


def _is_running(home: Path) -> bool:
    """Return whether a process uses the build, as it does until a pending restart."""
    return run(["pgrep", "--full", f"{home}/"], check=False).status == 0


@contextmanager
def _temporary_file(content: str) -> Iterator[str]:
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", suffix=".conf") as file:
        file.write(content)
        file.flush()
        yield file.name
