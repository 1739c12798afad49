# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Memory and disk limits. An alarm blocks every restart, so a wrong limit must be correctable without a restart."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from . import erlang

DISK = "disk_free_limit.absolute"
#: Takes precedence over the relative limit, which the role always sets.
MEMORY = "vm_memory_high_watermark.absolute"
MEMORY_RELATIVE = "vm_memory_high_watermark.relative"

APPLY = """
    Read = fun() -> {rabbit_disk_monitor:get_disk_free_limit(), vm_memory_monitor:get_memory_limit()} end,
    Before = Read(),
    [Disk, Memory] = Input,
    ok = rabbit_disk_monitor:set_disk_free_limit(Disk),
    ok = vm_memory_monitor:set_vm_memory_high_watermark(
        case is_integer(Memory) of true -> {absolute, Memory}; false -> Memory end),
    Read() =/= Before
"""


def size(text: object) -> int | None:
    """Parse a size into bytes as RabbitMQ does (GB is decimal, GiB is binary); None for any other notation."""
    match = re.fullmatch(r"([0-9]+)(?:([kKmMgG]|[kKMGT]B|[kmgt]b|[KMGT]b)|([kMGT]iB|[KMGT]i|[kmgt]ib))?", str(text))
    if not match:
        return None
    unit = match[2] or match[3]
    base: int = 1024 if match[3] else 1000
    return int(match[1]) * int(base ** ("kmgt".index(unit[0].lower()) + 1) if unit else 1)


def disk_refusal(declared: object, configured: str, free: int) -> str:
    """Return why a new disk limit is refused, or an empty string if it is allowed.

    configured: the current rabbitmq.conf, empty if there is none. free: free space in bytes. Keeping or lowering a
    limit is always allowed, so that a full disk does not block a run.
    """
    line = re.search(rf"^{re.escape(DISK)} *= *(\S+)", configured, re.MULTILINE)
    desired, current = size(declared) or 0, (size(line[1]) if line else 0) or 0
    if desired <= current or desired < free:
        return ""
    return (
        f"rabbitmq_disk_free: {declared} is more than the {free >> 20} MiB available for RabbitMQ's data. The disk "
        "alarm would block all publishers. Lower the limit or add disk space"
    )


def apply(node: str, settings: Mapping[str, Any]) -> bool:
    """Apply the limits from rabbitmq.conf to the running node, and return whether any changed. Raises Failed."""
    memory = size(settings.get(MEMORY)) or float(settings[MEMORY_RELATIVE])
    return bool(erlang.evaluate(node, APPLY, [size(settings[DISK]) or settings[DISK], memory]))
