# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Conversion of Redis data to the format that the next start loads: either an append-only file or an RDB snapshot.

The role installs this file on the members, where it runs as the server's user before each start, because a host can
crash after a setting is written but before the running server applies it. It must use only the standard library.
"""

from __future__ import annotations

import os
import shutil
import sys
from collections.abc import Mapping
from pathlib import Path

CONFIGURATION = Path("/etc/redis/holdfast.conf")
SNAPSHOT = "dump.rdb"
AOF_DIR = "appendonlydir"
STALE_AOF_DIR = f"{AOF_DIR}.left"


def read_settings(file: Path = CONFIGURATION) -> dict[str, str]:
    """Parse a configuration file and its includes. The last value of a directive wins."""
    directives: dict[str, str] = {}
    for line in file.read_text(encoding="utf-8").splitlines():
        key, _, value = line.strip().partition(" ")
        if key == "include":
            directives.update(read_settings(Path(value)))
        elif key and not key.startswith("#"):
            directives[key.lower()] = value.strip().strip("\"'")
    return directives


def is_aof_enabled(config: Mapping[str, str]) -> bool:
    """Return whether these settings enable the append-only file, in which case the server loads nothing else."""
    return config.get("appendonly", "no").lower() == "yes"


def convert_format(data: Path, config: Mapping[str, str]) -> None:
    """Convert a data directory, from its snapshot, to the format that a server with these settings loads.

    Raises ValueError if the directory has data that the server would not load.
    """
    name = config.get("appendfilename", "appendonly.aof")
    snapshot, aof_dir = data / SNAPSHOT, data / AOF_DIR
    manifest = aof_dir / f"{name}.manifest"
    if is_aof_enabled(config) == manifest.exists():
        return
    if not snapshot.exists():
        if manifest.exists():
            raise ValueError(f"{data} has an append-only file but no snapshot, and appendonly no loads only a snapshot")
        return  # the first start
    # This AOF has been stale since the setting changed. The server would reuse it, mixing old writes with new data.
    if aof_dir.exists():
        shutil.rmtree(data / STALE_AOF_DIR, ignore_errors=True)
        aof_dir.rename(data / STALE_AOF_DIR)
    if is_aof_enabled(config):
        temporary = data / f"{AOF_DIR}.new"
        shutil.rmtree(temporary, ignore_errors=True)
        temporary.mkdir(mode=0o700)
        os.link(snapshot, temporary / f"{name}.1.base.rdb")
        (temporary / manifest.name).write_text(f"file {name}.1.base.rdb seq 1 type b\n", encoding="utf-8")
        temporary.rename(aof_dir)


def main() -> int:
    """Prepare the data directory before the server starts."""
    config = read_settings()
    try:
        convert_format(Path(config["dir"]), config)
    except ValueError as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
