# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases that are installed on this host, each in its own directory."""

from __future__ import annotations

import os
import shutil
from collections.abc import Collection
from pathlib import Path

from .._bundle.wire import hash_file
from .._host.directories import make_public
from .._host.run import Failed, run
from . import archive
from .history import Release, identity


class Missing(Exception):  # noqa: N818 - a request, not an error
    """A release is not installed, so the controller must send its artifact."""

    def __init__(self, release: Release) -> None:
        super().__init__(release["version"])
        self.release = release


class Installation:
    """A directory of releases. The marker beside a release's directory shows that it is complete."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory

    def path(self, release: Release) -> Path:
        """Return a release's directory."""
        return self.directory / identity(release)

    def _marker(self, name: str) -> Path:
        return self.directory / f".{name}"

    def require(self, release: Release, artifact: str | None) -> bool:
        """Install a release from an uploaded file if necessary, and return whether it was. Raises Missing or Failed."""
        target = self.path(release)
        if self._marker(target.name).exists() and target.is_dir():
            return False
        if not artifact:
            raise Missing(release)
        name = release["source"].rpartition("/")[2]
        if (actual := hash_file(Path(artifact))[0]) != release["sha256"]:
            raise Failed(f"{name}: arrived with the checksum {actual} instead of {release['sha256']}")
        self._remove(target.name)
        umask = os.umask(0o022)
        try:
            if name.endswith(".whl"):
                _install_wheel(Path(artifact), name, target)
            else:
                archive.unpack(Path(artifact), name, target)
        except Failed:
            self._remove(target.name)
            raise
        finally:
            os.umask(umask)
        run(["sync", "--file-system", str(target)])
        self._marker(target.name).touch()
        return True

    def _remove(self, name: str) -> None:
        self._marker(name).unlink(missing_ok=True)
        if (self.directory / name).exists():
            shutil.rmtree(self.directory / name)

    def prune(self, kept: Collection[str]) -> None:
        """Remove the releases that this class has installed, except those with these names."""
        for marker in self.directory.glob(".*"):
            if marker.name[1:] not in kept:
                self._remove(marker.name[1:])


def _install_wheel(file: Path, name: str, target: Path) -> None:
    """Install a wheel into a virtual environment that also has Debian's Python packages."""
    make_public(target)
    wheel, python = shutil.copyfile(file, target / name), str(target / ".venv/bin/python")
    run(["/usr/bin/python3", "-m", "venv", "--without-pip", "--system-site-packages", str(target / ".venv")])
    # Building a dependency from source would run its code as root.
    options = ["--only-binary=:all:", "--no-cache-dir", "--no-input", "--disable-pip-version-check", "--quiet"]
    run([python, "-m", "pip", "install", *options, str(wheel)], timeout=1800, proxies=True)
