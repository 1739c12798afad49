# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cache the AnsiballZ payloads of this collection's modules between runs.

Ansible packs each module with its imports, which takes a third of a second, and keeps the payload only in the run's
temporary directory. This cache is in the collection's directory, like bytecode, and is valid until a source file
changes. If that directory is not writable, nothing is cached and the run is unaffected.
"""

from __future__ import annotations

import atexit
import hashlib
import os
import re
import shutil
import sys
from contextlib import suppress
from pathlib import Path

from ansible import constants as C
from ansible.release import __version__

COLLECTION = Path(__file__).resolve().parents[3]
NAME = re.compile(r"ansible_collections\.holdfast\.platform\.[\w.]+-ZIP_[A-Z]+(-none)?")


def carry(collection: Path = COLLECTION) -> None:
    """Load the cached payloads into this run, and cache its new payloads at exit."""
    made, kept = Path(C.DEFAULT_LOCAL_TMP, "ansiballz_cache"), collection / ".cache/payloads" / _state(collection)
    copy(kept, made)
    atexit.register(keep, made, kept, os.getpid())


def keep(made: Path, kept: Path, process: int) -> None:
    """Cache new payloads and delete outdated ones. process: the only PID that does this, so that forks do not."""
    if os.getpid() == process and copy(made, kept):
        for other in kept.parent.iterdir():
            if other != kept:
                shutil.rmtree(other, ignore_errors=True)


def copy(source: Path, target: Path) -> int:
    """Copy the payloads that the target lacks, each atomically, and return their number."""
    count = 0
    with suppress(OSError):
        for file in source.iterdir():
            if NAME.fullmatch(file.name) and not (target / file.name).exists():
                target.mkdir(parents=True, exist_ok=True)
                new = target / f".{file.name}.{os.getpid()}"
                shutil.copyfile(file, new)
                new.replace(target / file.name)
                count += 1
    return count


def _state(collection: Path) -> str:
    """Return the cache key: a hash of the Ansible and Python versions and of every file that a payload may include."""
    state = hashlib.sha256(f"{__version__} {sys.version}".encode())
    for name in ("modules", "module_utils"):
        for file in sorted((collection / "plugins" / name).rglob("*.py")):
            status = file.stat()
            state.update(f"{file.relative_to(collection)} {status.st_size} {status.st_mtime_ns}\n".encode())
    return state.hexdigest()[:16]
