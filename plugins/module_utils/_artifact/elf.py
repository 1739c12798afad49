# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Architecture detection from a binary's ELF header: https://refspecs.linuxfoundation.org/elf/gabi4+/ch4.eheader.html."""

from __future__ import annotations

import struct
from collections.abc import Iterable
from pathlib import Path

from .._host.run import Failed
from . import tree

#: e_machine: EM_X86_64, EM_AARCH64.
MACHINES = {62: "amd64", 183: "arm64"}
#: Architectures by the kernel's machine name (uname -m).
KERNEL = {"x86_64": "amd64", "aarch64": "arm64"}
HEADER = 20
"""Number of header bytes needed to detect the architecture."""


def host_architecture(machine: str) -> str:
    """Return the architecture for a `platform.machine()` value. Raises Failed if it is unsupported."""
    if machine not in KERNEL:
        raise Failed(f"unsupported host architecture {machine}; artifacts exist for {', '.join(sorted(KERNEL))}")
    return KERNEL[machine]


def parse_header(header: bytes) -> str:
    """Return amd64, arm64, or a description of the unsupported target. header: the first HEADER bytes."""
    if len(header) < HEADER or header[:4] != b"\x7fELF":
        return "a non-Linux platform (not an ELF binary)"
    order = "<" if header[5] == 1 else ">"
    (machine,) = struct.unpack_from(f"{order}H", header, 18)
    return MACHINES.get(machine, f"an unknown architecture (ELF machine {machine})")


def architecture(path: Path) -> str:
    """Return the architecture of a binary; see parse_header(). Raises OSError."""
    with path.open("rb") as file:
        return parse_header(file.read(HEADER))


def binaries(names: Iterable[str]) -> list[str]:
    """Return the files of an artifact that are binaries. The others are archives."""
    return [name for name in names if not name.endswith(tree.SUFFIXES)]
