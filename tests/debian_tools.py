# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Command-line tools for unit tests, extracted from Debian packages without installing them."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

CACHE = Path(__file__).parents[1] / ".cache"


def tool(name: str, *packages: str, location: str = "usr/bin") -> str:
    """Return the path of the installed tool, or extract it from the first package that has it. Skips if none does."""
    binary = CACHE / name
    if found := shutil.which(name) or shutil.which(f"/{location}/{name}") or (binary.is_file() and str(binary)):
        return found
    CACHE.mkdir(exist_ok=True)
    with TemporaryDirectory(dir=CACHE) as directory:
        for package in packages:
            argv = ["apt-get", "download", package]
            outcome = subprocess.run(argv, cwd=directory, capture_output=True, text=True, check=False)
            for archive in Path(directory).glob("*.deb"):
                subprocess.run(["dpkg-deb", "-x", archive, directory], check=True)
            if (unpacked := Path(directory, location, name)).is_file():
                unpacked.replace(binary)
                return str(binary)
    pytest.skip(f"{name} is not installed, and apt cannot download it: {outcome.stderr.strip()}")
