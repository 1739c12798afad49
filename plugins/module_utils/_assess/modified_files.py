# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Locally modified files: those that differ from the packaged version and do not belong to a bundle."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from .._bundle import store
from .._host.run import run

#: Checksums of the packaged files that ucf installed, which dpkg does not track (ucf(1)).
UCF = Path("/var/lib/ucf/hashfile")


def read(paths: Iterable[str], root: Path = store.ROOT) -> dict[str, list[str]]:
    """Return {path: units} for the paths that were modified locally.

    units: the running units of the package that owns the file. Raises Failed, OSError.
    """
    owned = store.owned_by_others(root, "")
    existing = [path for path in paths if path not in owned and Path(path).is_file()]
    if not existing:
        return {}
    listing = run(["dpkg-query", "-W", "-f", "${Package}\n${Conffiles}\n"]).out
    packaged = packaged_checksums(listing, UCF.read_text(encoding="utf-8") if UCF.is_file() else "")
    modified = [
        path
        for path in existing
        if hashlib.md5(Path(path).read_bytes()).hexdigest() not in packaged.get(path, ())  # noqa: S324 - dpkg uses MD5
    ]
    running = run(["systemctl", "list-units", "--type=service", "--state=running", "--plain", "--no-legend"]).out
    names = {line.split()[0] for line in running.splitlines()}
    return {path: sorted(names & _units(owners(listing).get(path, ""))) for path in modified}


def packaged_checksums(listing: str, ucf: str) -> Mapping[str, set[str]]:
    """Return {path: MD5 checksums of the packaged versions}.

    listing: a line with each package name, followed by ` path sum` for each conffile. ucf: `sum  path` on each line.
    """
    checksums: dict[str, set[str]] = {}
    for path, md5 in re.findall(r"^ (/.+?) ([0-9a-f]{32})", listing, re.MULTILINE):
        checksums.setdefault(path, set()).add(md5)
    for md5, path in re.findall(r"^([0-9a-f]{32})\s+(/.+)$", ucf, re.MULTILINE):
        checksums.setdefault(path, set()).add(md5)
    return checksums


def owners(listing: str) -> dict[str, str]:
    """Return {path: package} for a listing in the format that `sums` takes."""
    packages, package = {}, ""
    for line in listing.splitlines():
        if line.startswith(" "):
            packages[line[1:].rsplit(" ", 1)[0]] = package
        elif line:
            package = line
    return packages


def _units(package: str) -> set[str]:
    """Return the units that a package ships."""
    files: Any = run(["dpkg-query", "-L", package], check=False).out.splitlines() if package else []
    return {Path(file).name for file in files if "/systemd/system/" in file}
