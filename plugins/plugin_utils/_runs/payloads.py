# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries what Ansible made of this collection's modules from one run to the next.

Ansible follows the imports of each module, and packs all that it needs for the hosts: a third of a second, in each run
anew. The packages lie in the run's own directory. Here they are kept beside the collection, as bytecode would be, until
a file of it changes. Where that directory can't be written nothing is kept, and nothing is lost.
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
    """Give this run the packages of earlier ones, and keep its own when it ends."""
    made, kept = Path(C.DEFAULT_LOCAL_TMP, "ansiballz_cache"), collection / ".cache/payloads" / _state(collection)
    copy(kept, made)
    atexit.register(keep, made, kept, os.getpid())


def keep(made: Path, kept: Path, process: int) -> None:
    """Keep new packages, and none of another state of the collection. process: who may; its children may not."""
    if os.getpid() == process and copy(made, kept):
        for other in kept.parent.iterdir():
            if other != kept:
                shutil.rmtree(other, ignore_errors=True)


def copy(source: Path, target: Path) -> int:
    """Copy the packages that are not there yet; return how many. Each is there as a whole, or not at all."""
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
    """What packages follow from: Ansible, Python, and each file that may be a part of them."""
    state = hashlib.sha256(f"{__version__} {sys.version}".encode())
    for name in ("modules", "module_utils"):
        for file in sorted((collection / "plugins" / name).rglob("*.py")):
            status = file.stat()
            state.update(f"{file.relative_to(collection)} {status.st_size} {status.st_mtime_ns}\n".encode())
    return state.hexdigest()[:16]
