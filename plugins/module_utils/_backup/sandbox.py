# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a temporary server that can reach neither the network nor the host's data.

A transient systemd unit, the anchor, owns a network namespace with only a loopback interface, and a dynamic user. It
lives as long as this process keeps its stdin open. When it exits, systemd stops the server and deletes the directory,
so a killed process leaves no server behind, and no files that it had written.
"""

from __future__ import annotations

import ctypes
import os
import re
import shutil
import subprocess
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from pathlib import Path

from .._host.journal import last_log_lines
from .._host.processes import main_pid
from .._host.run import Failed, run
from .._host.wait import until

#: The share of the host's available memory that a server may use.
MEMORY_SHARE = 0.75
_CLONE_NEWNET = 0x40000000
_OWN_NETWORK = Path("/proc/thread-self/ns/net")


def memory_limit(meminfo: str, needed: int) -> int:
    """Return a server's memory limit in bytes, given /proc/meminfo. Raises Failed if it is less than `needed`."""
    available = int(re.findall(r"^MemAvailable: +(\d+) kB", meminfo, re.MULTILINE)[0]) * 1024
    limit = int(available * MEMORY_SHARE)
    if limit < needed:
        raise Failed(
            f"the drill needs {needed // 2**20} MiB of memory, but may use only {limit // 2**20} of the "
            f"{available // 2**20} MiB available on this host; add memory, or select another member with --limit"
        )
    return limit


def _systemd_run(unit: str, user: str, properties: Sequence[str]) -> list[str]:
    """Return the command that starts a transient unit. Its dynamic user sees a read-only file system."""
    options = [f"--property={entry}" for entry in ("DynamicUser=yes", f"User={user}", *properties)]
    return ["systemd-run", "--quiet", "--collect", "--service-type=exec", f"--unit={unit}", *options]


@dataclass(frozen=True)
class Sandbox:
    """An open sandbox. directory: the only place that a server can write to. pid: the anchor's process ID."""

    name: str
    directory: Path
    pid: int

    def network(self) -> AbstractContextManager[None]:
        """Move this thread, and the commands that it runs, into the sandbox: 127.0.0.1 is then the temporary server."""
        return _network_of(self.pid)

    def host_network(self) -> AbstractContextManager[None]:
        """Move this thread out of the sandbox again."""
        return _network_of(os.getppid())

    def certificate(self) -> tuple[Path, Path]:
        """Create a self-signed certificate for 127.0.0.1, and return its file and that of its key."""
        certificate, key = self.directory / "server.crt", self.directory / "server.key"
        run([
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "7",
            "-subj", "/CN=drill", "-addext", "subjectAltName=IP:127.0.0.1", "-addext", "basicConstraints=CA:FALSE",
            "-config", "/dev/null", "-out", str(certificate), "-keyout", str(key),
        ])  # fmt: skip
        return certificate, key

    @contextmanager
    def server(  # noqa: PLR0913 - the properties of a unit
        self,
        argv: Sequence[str],
        probe: Callable[[], object],
        *,
        memory: int,
        seconds: float,
        environment: Mapping[str, str] | None = None,
        scratch: Sequence[str] = (),
    ) -> Iterator[None]:
        """Run a server, which gets the files in the directory. Raises Failed with its last log lines.

        probe raises Failed until the server is ready, for at most `seconds`. memory: the bytes that the server needs.
        Any local user can read argv and environment, so secrets belong in files. scratch: more directories that the
        server can write to. They start empty, and are in memory.
        """
        limit = memory_limit(Path("/proc/meminfo").read_text(encoding="ascii"), memory)
        owner, unit = Path(f"/proc/{self.pid}").stat(), f"{self.name}-server.service"
        run(["chown", "-R", "--no-dereference", f"{owner.st_uid}:{owner.st_gid}", str(self.directory)])
        properties = [
            f"NetworkNamespacePath=/proc/{self.pid}/ns/net",
            "TemporaryFileSystem=/var:ro /run:ro",  # hides the services' data and sockets
            *(f"TemporaryFileSystem={path}:mode=1777" for path in scratch),
            "InaccessiblePaths=-/etc/holdfast -/srv",
            f"BindPaths={self.directory}",
            f"WorkingDirectory={self.directory}",
            f"MemoryMax={limit}",
            *("OOMScoreAdjust=1000", "CPUWeight=20", "IOWeight=20", "Nice=10", "KillSignal=SIGKILL"),
        ]
        variables = [f"--setenv={name}={value}" for name, value in (environment or {}).items()]
        run([*_systemd_run(unit, self.name, properties), *variables, "--", *argv])
        try:
            _await_ready(unit, probe, seconds)
            yield
        finally:
            run(["systemctl", "stop", unit], check=False)


def _await_ready(unit: str, probe: Callable[[], object], seconds: float) -> None:
    def poll() -> str:
        try:
            probe()
        except Failed as error:
            if not main_pid(unit):
                raise Failed(f"the temporary server exited:\n{last_log_lines(unit)}") from error
            return str(error)
        return ""

    if reason := until(poll, seconds):
        raise Failed(f"the temporary server is not ready after {seconds:g} s: {reason}\n{last_log_lines(unit)}")


@contextmanager
def _network_of(pid: int) -> Iterator[None]:
    with _OWN_NETWORK.open("rb") as previous, Path(f"/proc/{pid}/ns/net").open("rb") as other:
        _set_network(other.fileno())
        try:
            yield
        finally:
            _set_network(previous.fileno())


def _set_network(descriptor: int) -> None:
    """Join a network namespace. `os.setns` needs Python 3.12."""
    if ctypes.CDLL(None, use_errno=True).setns(descriptor, _CLONE_NEWNET):
        raise Failed(f"cannot enter the drill's network namespace: {os.strerror(ctypes.get_errno())}")


def _remove(name: str, directory: Path) -> None:
    run(["systemctl", "stop", f"{name}-server.service", f"{name}.service"], check=False)
    shutil.rmtree(directory, ignore_errors=True)


@contextmanager
def sandbox(name: str, directory: Path) -> Iterator[Sandbox]:
    """Open a sandbox in a new directory, replacing one that a crash left. name: of its units and its user.

    The directory's parent must be accessible only to root. Raises Failed if the host cannot isolate a server.
    """
    _remove(name, directory)
    directory.mkdir(mode=0o700)
    cleanup = [f"ExecStopPost=-+systemctl stop {name}-server.service", f"ExecStopPost=+rm -rf -- {directory}"]
    argv = _systemd_run(name, name, ["PrivateNetwork=yes", *cleanup])
    argv += ["--pipe", "--", "sh", "-c", "echo ready && exec cat"]
    pipe = subprocess.PIPE
    try:
        with subprocess.Popen(argv, stdin=pipe, stdout=pipe, stderr=subprocess.STDOUT, text=True) as anchor:  # noqa: S603
            if (line := next(iter(anchor.stdout or ()), "").strip()) != "ready":
                raise Failed(f"cannot create the drill's sandbox: {line or last_log_lines(name)}")
            pid = main_pid(f"{name}.service")
            # Without the privileges for a namespace, systemd logs a warning and starts the unit anyway.
            if any(Path(f"/proc/{pid}/ns", kind).samefile(Path("/proc/self/ns", kind)) for kind in ("net", "mnt")):
                raise Failed("this host cannot isolate a drill: systemd may not create network and mount namespaces")
            yield Sandbox(name, directory, pid)
    finally:
        _remove(name, directory)
