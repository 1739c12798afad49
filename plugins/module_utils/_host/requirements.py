# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host requirements of a service. All unmet requirements are reported together, before anything is changed."""

from __future__ import annotations

import math
import platform
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .run import Failed, run

_SYS_RESOURCE = 24  # CAP_SYS_RESOURCE (linux/capability.h)


@dataclass(frozen=True)
class Requirements:
    """The requirements of a service.

    kernel: the minimum version. memory: in MiB. modules: {kernel module: a path that exists when it is loaded}.
    controllers: cgroup controllers. ports: TCP ports that must be free. files: open files per service. maps: memory
    mappings per process.
    """

    kernel: str = ""
    memory: int = 0
    swap: bool = True
    controllers: Sequence[str] = ()
    modules: Mapping[str, str] = field(default_factory=dict)
    ports: Sequence[int] = ()
    files: int = 0
    maps: int = 0


@dataclass(frozen=True)
class Host:
    """The properties of a host.

    swap: the swap devices and files in use. lost: the kernel modules that are neither loaded nor loadable. listening:
    the TCP ports in use. files, maps: the highest limits that a service can get.
    """

    kernel: str
    memory: int
    swap: Sequence[str]
    controllers: frozenset[str]
    lost: Sequence[str]
    listening: frozenset[int]
    files: float = math.inf
    maps: float = math.inf


def check(requires: Mapping[str, Any]) -> list[str]:
    """Return a message for each of these fields of `Requirements` that this host does not meet."""
    wanted = Requirements(**requires)
    return find_unmet(wanted, read(wanted))


def find_unmet(wanted: Requirements, host: Host) -> list[str]:
    """Return a message for each unmet requirement, with the required value or the remedy."""
    problems = []
    if wanted.kernel and _version(host.kernel) < _version(wanted.kernel):
        problems.append(f"the kernel is {host.kernel}; {wanted.kernel} or newer is required")
    if host.memory < wanted.memory:
        problems.append(f"the host has {host.memory} MiB of memory; {wanted.memory} MiB is required")
    if host.swap and not wanted.swap:
        problems.append(f"swap is enabled ({', '.join(host.swap)}); disable it permanently (`swapoff -a`, /etc/fstab)")
    if absent := [name for name in wanted.controllers if name not in host.controllers]:
        problems.append(f"missing cgroup controllers: {', '.join(absent)}; the kernel command line may disable them")
    if host.files < wanted.files:
        problems.append(
            f"the open file limit for a service is {host.files:.0f}; {wanted.files} is required. Raise fs.nr_open, or "
            "the container's limit (nofile)"
        )
    if host.maps < wanted.maps:
        problems.append(
            f"vm.max_map_count is {host.maps:.0f} and cannot be changed from this host; {wanted.maps} is required. "
            "Raise it on the machine that this host runs on"
        )
    problems += [
        f"kernel module {name} is not loaded and cannot be loaded (expected {wanted.modules[name]})"
        for name in host.lost
    ]
    problems += [
        f"port {port} is already in use; stop the listening process (`ss -ltnp`), or change the port with site_ports"
        for port in wanted.ports
        if port in host.listening
    ]
    return problems


def read(wanted: Requirements) -> Host:
    """Read the properties of this host."""
    (kib,) = re.findall(r"^MemTotal:\s+(\d+)", Path("/proc/meminfo").read_text(encoding="utf-8"), re.MULTILINE)
    return Host(
        kernel=platform.release(),
        memory=int(kib) // 1024,
        swap=[line.split()[0] for line in Path("/proc/swaps").read_text(encoding="utf-8").splitlines()[1:]],
        controllers=_controllers(),
        lost=[name for name, marker in wanted.modules.items() if not Path(marker).exists() and not _loadable(name)],
        listening=frozenset(port for table in ("tcp", "tcp6") for port in _listening(Path("/proc/net") / table)),
        files=_max_open_files(),
        maps=_max_map_count(),
    )


def _version(text: str) -> tuple[int, ...]:
    return tuple(int(number) for number in re.findall(r"\d+", text)[:2])


def _controllers() -> frozenset[str]:
    """Return the cgroup v2 controllers, or the v1 controllers if there is no unified hierarchy."""
    unified = Path("/sys/fs/cgroup/cgroup.controllers")
    if unified.exists():
        return frozenset(unified.read_text(encoding="utf-8").split())
    rows = [line.split() for line in Path("/proc/cgroups").read_text(encoding="utf-8").splitlines()[1:]]
    return frozenset(row[0] for row in rows if row[3] == "1")


def _max_open_files() -> int:
    """Return the open file limit for a service: the kernel's, or that of PID 1 if it is lower and cannot be raised."""
    first = Path("/proc/1")
    maximum = int(Path("/proc/sys/fs/nr_open").read_text(encoding="ascii"))
    (capabilities,) = re.findall(r"^CapEff:\s+(\w+)", (first / "status").read_text(encoding="utf-8"), re.MULTILINE)
    if int(capabilities, 16) >> _SYS_RESOURCE & 1:
        return maximum
    (hard,) = re.findall(r"^Max open files\s+\w+\s+(\w+)", (first / "limits").read_text(encoding="utf-8"), re.MULTILINE)
    return maximum if hard == "unlimited" else min(maximum, int(hard))


def _max_map_count() -> float:
    """Return the memory mapping limit per process, or infinity if it is writable. Packages raise it if they need to."""
    setting = Path("/proc/sys/vm/max_map_count")
    try:
        with setting.open("r+", encoding="ascii"):
            return math.inf
    except OSError:
        return int(setting.read_text(encoding="ascii"))


def _loadable(module: str) -> bool:
    try:
        return run(["modprobe", "--dry-run", "--quiet", module], check=False).status == 0
    except Failed:  # without kmod, no module can be loaded
        return False


def _listening(table: Path) -> list[int]:
    """Return the TCP ports in state LISTEN (0A): https://docs.kernel.org/networking/proc_net_tcp.html."""
    rows = [line.split() for line in table.read_text(encoding="utf-8").splitlines()[1:]] if table.exists() else []
    return [int(row[1].rpartition(":")[2], 16) for row in rows if row[3] == "0A"]
