# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A unit's main process and its workers."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from .run import Failed, run
from .wait import until

PROC = Path("/proc")
#: Master processes that replace their workers at a reload. Kong's is nginx.
SERVERS = ("nginx", "haproxy")
LISTEN = "0A"


def main_pid(unit: str) -> int:
    """Return the PID of a unit's main process, or 0 if it has none."""
    return int(run(["systemctl", "show", "--property=MainPID", "--value", "--", unit]).out.strip() or 0)


def _read(path: Path) -> str:
    """Return a file in /proc, or an empty string if its process has exited."""
    try:
        return path.read_text(encoding="utf-8", errors="replace")
    except OSError:
        return ""


def _open_files(process: Path) -> set[str]:
    """Return what the descriptors of a process refer to, such as `socket:[inode]`."""
    files = set()
    with suppress(OSError):
        for descriptor in (process / "fd").iterdir():
            with suppress(OSError):
                files.add(str(descriptor.readlink()))
    return files


def _listeners(process: Path) -> set[str]:
    """Return the listening TCP sockets in the network namespace of a process, as `socket:[inode]`."""
    rows = (line.split() for table in ("tcp", "tcp6") for line in _read(process / "net" / table).splitlines())
    return {f"socket:[{row[9]}]" for row in rows if row[3] == LISTEN}


@contextmanager
def reloading(unit: str, master: int, timeout: float) -> Iterator[None]:
    """After the block, wait until the master's current workers accept no more connections. Raises Failed.

    A reload only signals the master, and succeeds even if the master then rejects the configuration. Until the previous
    workers close their listening sockets, new connections can get the previous configuration. Does nothing if the
    master is not one of SERVERS.
    """
    process = PROC / str(master)
    if _read(process / "comm").strip() not in SERVERS:
        yield
        return
    listeners = _listeners(process)
    workers = [path.parent for path in PROC.glob("[0-9]*/status") if f"\nPPid:\t{master}\n" in _read(path)]
    yield
    if until(lambda: [worker.name for worker in workers if _open_files(worker) & listeners], timeout, pause=0.05):
        raise Failed(
            f"{unit}: the reload did not take effect within {timeout} s, and the previous configuration is still "
            "active. The server's error log has the cause, such as a port that is already in use."
        )
