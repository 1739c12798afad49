# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the number of drifted files in each bundle to a metrics file.

This runs on hosts as a standalone script, so it imports no sibling modules.
Arguments: the file to write, and the bundles directory (see `store`).
"""

from __future__ import annotations

import hashlib
import json
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any


def has_drifted(path: Path, recorded: Mapping[str, Any]) -> bool:
    """Return whether a file is missing or differs from its recorded state. Raises OSError."""
    try:
        info = path.lstat()
        text = path.read_bytes()
    except (FileNotFoundError, NotADirectoryError, IsADirectoryError):
        return True
    attributes = (info.st_mode & 0o7777, info.st_uid, info.st_gid)
    return (
        attributes != (recorded["mode"], recorded["uid"], recorded["gid"])
        or hashlib.sha256(text).hexdigest() != recorded["sha256"]
    )


def metrics(root: Path) -> tuple[str, list[str]]:
    """Return the metrics text and the drifted files."""
    lines = ["# HELP holdfast_drifted_files Files that were changed by hand.", "# TYPE holdfast_drifted_files gauge"]
    drifted_paths = []
    for current in sorted(root.glob("*/current")):
        number = json.loads(current.read_text(encoding="utf-8"))["generation"]
        record = current.parent / f"generations/{number}.json"
        files = json.loads(record.read_text(encoding="utf-8"))["files"] if number else {}
        drifted = [path for path, recorded in sorted(files.items()) if has_drifted(Path(path), recorded)]
        lines.append(f'holdfast_drifted_files{{bundle="{current.parent.name}"}} {len(drifted)}')
        drifted_paths += drifted
    return "\n".join(lines) + "\n", drifted_paths


def main(file: str, directory: str) -> int:
    """Write the metrics file atomically and log the drifted files."""
    text, drifted_paths = metrics(Path(directory))
    path = Path(file)
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary = path.with_name(f".{path.name}.new")
    temporary.write_text(text, encoding="utf-8")
    temporary.chmod(0o644)
    temporary.replace(path)
    for name in drifted_paths:
        print(f"changed by hand: {name}")
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
