# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The local machine: required tools, daemons, locks and progress output."""

from __future__ import annotations

import fcntl
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]
STATE = Path("/var/cache/holdfast")
"""State shared by all labs on this machine: downloaded packages, and the logs and PID files of their daemons."""

_started = time.monotonic()


class LabError(Exception):
    """An error that the user can act on; printed without a traceback."""


def log_progress(text: str) -> None:
    """Print a progress line with the seconds since the command started."""
    print(f"[{time.monotonic() - _started:5.1f} s] {text}", file=sys.stderr, flush=True)


def run(argv: Sequence[str], *, stdin: str | None = None, what: str = "") -> str:
    """Run a command and return its standard output. On failure, raises LabError with its last output lines."""
    result = subprocess.run(argv, input=stdin, text=True, capture_output=True, check=False)
    if result.returncode != 0:
        last_lines = "\n".join((result.stderr or result.stdout).strip().splitlines()[-12:])
        raise LabError(f"{what or argv[0]} failed (exit {result.returncode}): {last_lines}")
    return result.stdout


def require(binaries: dict[str, str]) -> bool:
    """Install the packages for any missing executables. Return whether any were missing.

    `binaries` maps each executable to its package.
    """
    path = os.environ.get("PATH", "") + ":/usr/sbin:/sbin"
    missing = sorted({package for binary, package in binaries.items() if not shutil.which(binary, path=path)})
    if not missing:
        return False
    if os.geteuid() != 0 or not shutil.which("apt-get"):
        raise LabError(f"the lab needs {', '.join(missing)}: install them, or run as root on a Debian machine")
    log_progress(f"installing from the distribution: {' '.join(missing)}")
    os.environ.setdefault("DEBIAN_FRONTEND", "noninteractive")
    run(["apt-get", "update", "-q"], what="apt-get update")
    run(["apt-get", "install", "-q", "-y", "--no-install-recommends", *missing], what="apt-get install")
    return True


def conda(name: str, *packages: str) -> Path:
    """Return the `bin` directory of an environment with packages from conda-forge, creating it once per machine."""
    prefix = STATE / name
    if not (prefix / "complete").exists():
        if not shutil.which("micromamba"):
            raise LabError(f"the lab needs micromamba, to install {name} from conda-forge")
        log_progress(f"installing {', '.join(packages)} in {prefix}")
        run(
            [
                "micromamba",
                "create",
                "--yes",
                f"--prefix={prefix}",
                "--override-channels",
                "--channel=conda-forge",
                *packages,
            ]
        )
        (prefix / "complete").touch()
    return prefix / "bin"


#: Sysctls that the kubelet requires (kubernetes/pkg/kubelet/cm). They are machine-wide, so hosts cannot set them.
KUBELET_SYSCTLS = {
    "vm/overcommit_memory": 1,
    "kernel/panic": 10,
    "fs/inotify/max_user_watches": 524288,
}


def raise_limit(name: str, minimum: int) -> None:
    """Raise a machine-wide limit that the hosts share, if it is too low. `name` is relative to /proc/sys."""
    file = Path("/proc/sys") / name
    if int(file.read_text()) < minimum:
        file.write_text(str(minimum))
        log_progress(f"{name} of this machine is now {minimum}")


def start(name: str, argv: Sequence[str], *, user: str | None = None) -> int:
    """Start a daemon that outlives this command, record its process ID under `name`, and return the ID."""
    STATE.mkdir(parents=True, exist_ok=True)
    with (STATE / f"{name}.log").open("ab") as log:
        process = subprocess.Popen(
            argv, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True, cwd="/", user=user
        )
    (STATE / f"{name}.pid").write_text(f"{process.pid}\n")
    return process.pid


def started(name: str) -> int | None:
    """Return the process ID of the daemon that a lab started under this name, if it is still running."""
    try:
        pid = int((STATE / f"{name}.pid").read_text())
        running = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[0] != "Z"
        matches = name in Path(f"/proc/{pid}/cmdline").read_text()
    except (OSError, ValueError):
        return None
    return pid if running and matches else None


def stop(name: str, seconds: float = 30) -> bool:
    """Stop the daemon that a lab started under this name. Return whether it was running."""
    pid = started(name)
    if pid is not None:
        os.kill(pid, signal.SIGTERM)
        deadline = time.monotonic() + seconds
        while started(name) is not None:
            if time.monotonic() > deadline:
                os.kill(pid, signal.SIGKILL)
            time.sleep(0.1)
    (STATE / f"{name}.pid").unlink(missing_ok=True)
    return pid is not None


@contextmanager
def locked(directory: Path, what: str, *, shared: bool = False) -> Iterator[None]:
    """Lock a directory, creating it if necessary. The lock is released when the process exits or it is removed.

    Several processes can hold a `shared` lock at once; they wait only for an exclusive holder.
    """
    kind = fcntl.LOCK_SH if shared else fcntl.LOCK_EX
    while True:
        directory.mkdir(parents=True, exist_ok=True)
        handle = os.open(directory, os.O_RDONLY)
        try:
            try:
                fcntl.flock(handle, kind | fcntl.LOCK_NB)
            except BlockingIOError:
                log_progress(f"waiting: another command holds the lock on {what}")
                fcntl.flock(handle, kind)
            # The previous holder may have removed the directory, in which case this lock protects nothing.
            if directory.exists() and os.fstat(handle).st_ino == directory.stat().st_ino:
                try:
                    yield
                finally:
                    if not shared:
                        with suppress(OSError):  # removed only if empty
                            directory.rmdir()
                return
        finally:
            os.close(handle)
