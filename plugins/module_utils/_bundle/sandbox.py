# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validation of all staged files at their final paths, while the host still sees the old files.

A child process enters a private mount namespace and covers every directory that the bundle writes to with an in-memory
overlay. It applies the same steps as the real run and then runs the validators. No change is visible outside the
namespace, and everything is discarded when the child exits. If an overlay cannot be mounted, the directory is copied to
memory and bind-mounted over the original.
"""

from __future__ import annotations

import contextlib
import ctypes
import json
import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from . import files, wire
from .plan import Refused, Step

# <sched.h>, <sys/mount.h>, <sys/prctl.h>
CLONE_NEWNS = 0x00020000
MS_BIND, MS_REC, MS_PRIVATE = 0x1000, 0x4000, 0x40000
PR_SET_PDEATHSIG = 1

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
TIMEOUT = 120
NOT_INSTALLED = "is not installed"
#: The exit status of a shell or env when the command is not found.
NOT_FOUND = 127
COPY_LIMIT = 256 * 1024 * 1024


def find_program(name: str) -> str | None:
    """Return the path of an executable, or None if it is not installed."""
    return shutil.which(name, path=PATH)


def execute(argv: Sequence[str], timeout: float, **environment: str) -> subprocess.CompletedProcess[bytes]:
    """Run a command of the bundle in a clean environment, with stderr in stdout. Raises OSError, TimeoutExpired."""
    return subprocess.run(
        list(argv),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        env={"PATH": PATH, "LC_ALL": "C.UTF-8", **environment},
        cwd="/",
        timeout=timeout,
        check=False,
    )


@dataclass(frozen=True)
class Candidate:
    """A set of staged files to validate.

    paths: all files of the bundle, including unchanged ones, so that anything a validator writes next to them is also
    discarded. content_of(sha256) returns the content. interrupted: the journal entries of an interrupted transaction
    that check mode must not undo on the host. They are undone inside the namespace before the steps are applied.
    """

    steps: list[Step]
    paths: Sequence[str]
    validators: Sequence[Sequence[str]]
    content_of: Callable[[str], wire.Content]
    interrupted: list[dict[str, Any]]


def validate(candidate: Candidate) -> list[dict[str, Any]]:
    """Run every validator on the candidate, and return [{"argv", "why", "output"}] for those that failed.

    Raises Refused if the private mount namespace cannot be set up.
    """
    scratch = tempfile.mkdtemp(prefix="holdfast-bundle-")
    reader, writer = os.pipe()
    try:
        child = os.fork()
        if not child:
            _child(writer, scratch, candidate)
        os.close(writer)
        with os.fdopen(reader, "rb") as stream:
            output = stream.read()
        _, status = os.waitpid(child, 0)
    finally:
        Path(scratch).rmdir()
    if not output:
        raise Refused(f"the validation process was killed (status {status}); nothing was changed.")
    report = json.loads(output)
    if report["error"]:
        raise Refused(f"cannot validate: {report['error']}. Nothing was changed.")
    failed: list[dict[str, Any]] = report["failed"]
    return failed


def _child(writer: int, scratch: str, candidate: Candidate) -> None:
    """Run the child process. Never returns."""
    report: dict[str, Any] = {"error": "", "failed": []}
    try:
        libc = ctypes.CDLL(None, use_errno=True)
        libc.prctl(PR_SET_PDEATHSIG, signal.SIGKILL, 0, 0, 0)
        _close_all_but(writer)
        changing = [entry["path"] for entry in candidate.interrupted] + [step.path for step in candidate.steps]
        enter_private_view(libc, [*changing, *candidate.paths], scratch)
        files.undo(candidate.interrupted)
        # A hard link to the old file is not needed here, and would copy the file into memory.
        entries = files.stage(candidate.steps, "view", candidate.content_of, keep_old=False)
        files.swap(entries)
        files.sweep(files.staging_directories(candidate.steps, "view"), [])
        report["failed"] = [failure for argv in candidate.validators for failure in _run(argv)]
    except BaseException as error:  # noqa: BLE001 - every error must be reported to the parent
        report["error"] = f"{type(error).__name__}: {error}"
    finally:
        text = json.dumps(report).encode()
        while text:
            text = text[os.write(writer, text) :]
        os._exit(0)


def _close_all_but(writer: int) -> None:
    """Close inherited descriptors, so that the child holds neither the lock nor the connection if its parent dies."""
    null = os.open(os.devnull, os.O_RDWR)
    for standard in (0, 1, 2):
        os.dup2(null, standard)
    for descriptor in [int(path.name) for path in Path("/proc/self/fd").iterdir()]:
        if descriptor > 2 and descriptor != writer:
            with contextlib.suppress(OSError):
                os.close(descriptor)


def _run(argv: Sequence[str]) -> list[dict[str, Any]]:
    try:
        result = execute(argv, TIMEOUT, HOME="/root")
    except FileNotFoundError:
        return [{"argv": list(argv), "why": NOT_INSTALLED, "output": ""}]
    except subprocess.TimeoutExpired as timeout_error:
        output = (timeout_error.output or b"").decode(errors="replace")
        return [{"argv": list(argv), "why": f"timed out after {TIMEOUT} s", "output": output}]
    if result.returncode:
        output = result.stdout.decode(errors="replace")[-4000:]
        reason = NOT_INSTALLED if result.returncode == NOT_FOUND else f"exited with {result.returncode}"
        return [{"argv": list(argv), "why": reason, "output": output}]
    return []


# -- private mount namespace -------------------------------------------------------------------------------------------
def enter_private_view(libc: ctypes.CDLL, paths: Sequence[str], scratch: str) -> None:
    """Move this process into a mount namespace where writes to the directories stay in memory. Raises OSError."""
    if libc.unshare(CLONE_NEWNS):
        raise _failure("unshare")
    if libc.mount(b"none", b"/", None, ctypes.c_ulong(MS_REC | MS_PRIVATE), None):
        raise _failure("make mounts private")
    _mount(libc, "tmpfs", scratch, "mode=0700")
    directories = {nearest_directory(path) for path in paths}
    if Path("/") in directories:
        _rebuild_root(libc, Path(scratch) / "root")
    for number, root in enumerate(covered_roots(directories)):
        _overlay(libc, root, Path(scratch) / str(number))


def nearest_directory(path: str) -> Path:
    """Return the nearest existing ancestor of a path, with symlinks resolved."""
    return files.existing_ancestor(path).resolve()


def covered_roots(directories: Iterable[Path]) -> list[str]:
    """Return the directories that need their own overlay: all except the root and those inside another overlay."""
    roots = sorted(set(directories) - {Path("/")})
    return [str(root) for root in roots if not any(_inside(root, other) for other in roots)]


def _rebuild_root(libc: ctypes.CDLL, new: Path) -> None:
    """Build an in-memory root directory that mirrors the real one, and chroot into it.

    This is needed only if a bundle writes directly to the root directory, which cannot be overlaid in place.
    """
    new.mkdir()
    new.chmod(0o755)
    for entry in Path("/").iterdir():
        target = new / entry.name
        if entry.is_symlink():
            target.symlink_to(entry.readlink())
            continue
        target.mkdir() if entry.is_dir() else target.touch()
        _bind(libc, str(entry), str(target), MS_REC)
    os.chroot(new)
    os.chdir("/")


def _inside(path: Path, other: Path) -> bool:
    """Return whether another directory's overlay covers a directory: it is below it and on the same file system."""
    return other in path.parents and path.stat().st_dev == other.stat().st_dev


def submounts(root: str, mountinfo: str) -> list[str]:
    """Return the outermost mount points below a directory, given the text of /proc/self/mountinfo (proc(5))."""
    points = {line.split(" ")[4].encode().decode("unicode_escape") for line in mountinfo.splitlines()}
    inside = sorted(point for point in points if point.startswith(root.rstrip("/") + "/"))
    return [point for point in inside if not any(point.startswith(other + "/") for other in inside)]


def _overlay(libc: ctypes.CDLL, root: str, work: Path) -> None:
    """Mount an overlay on a directory, keeping the mounts inside it visible."""
    lower, upper, spare = (work / name for name in ("lower", "upper", "spare"))
    for directory in (lower, upper, spare):
        directory.mkdir(parents=True)
    _bind(libc, root, str(lower))
    inner = submounts(root, Path("/proc/self/mountinfo").read_text())
    descriptors = [os.open(point, os.O_PATH) for point in inner]
    info = Path(root).stat()
    os.chown(upper, info.st_uid, info.st_gid)
    upper.chmod(info.st_mode & 0o7777)
    try:
        _mount(libc, "overlay", root, f"lowerdir={lower},upperdir={upper},workdir={spare}")
    except OSError:
        _copy(lower, upper)
        _bind(libc, str(upper), root)
    for point, descriptor in zip(inner, descriptors):  # noqa: B905 - the oldest supported host Python lacks strict=
        _bind(libc, f"/proc/self/fd/{descriptor}", point, MS_REC)
        os.close(descriptor)


def _copy(lower: Path, upper: Path) -> None:
    """Copy a directory to memory, preserving owners and modes. Raises OSError if it is too large."""
    size = sum(entry.stat().st_size for entry in lower.rglob("*") if entry.is_file() and not entry.is_symlink())
    if size > COPY_LIMIT:
        raise OSError(f"cannot mount an overlay, and the directory is too large to copy into memory ({size >> 20} MiB)")

    def copy_owned(source: str, target: str, *, follow_symlinks: bool = True) -> str:
        shutil.copy2(source, target, follow_symlinks=follow_symlinks)
        info = os.lstat(source)
        os.chown(target, info.st_uid, info.st_gid, follow_symlinks=False)
        if not Path(target).is_symlink():
            Path(target).chmod(info.st_mode & 0o7777)
        return target

    ignored = shutil.ignore_patterns("*.sock")
    shutil.copytree(lower, upper, symlinks=True, copy_function=copy_owned, dirs_exist_ok=True, ignore=ignored)
    for directory in [path for path in lower.rglob("*") if path.is_dir() and not path.is_symlink()]:
        info = directory.stat()
        os.chown(upper / directory.relative_to(lower), info.st_uid, info.st_gid)


def _bind(libc: ctypes.CDLL, source: str, target: str, flags: int = 0) -> None:
    if libc.mount(source.encode(), target.encode(), None, ctypes.c_ulong(MS_BIND | flags), None):
        raise _failure(f"mount {source} on {target}")


def _mount(libc: ctypes.CDLL, kind: str, target: str, options: str) -> None:
    if libc.mount(kind.encode(), target.encode(), kind.encode(), ctypes.c_ulong(0), options.encode()):
        raise _failure(f"mount {kind} on {target}")


def _failure(what: str) -> OSError:
    number = ctypes.get_errno()
    return OSError(number, f"{what}: {os.strerror(number)}")
