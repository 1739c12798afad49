# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which failures ended a run, group them by message, and suggest the next step."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from holdfast_cli.text import as_lines

MOST_OUTPUT_LINES = 12
#: What to do when a message matches. The first match counts.
ADVICE = (
    ("HOST IDENTIFICATION HAS CHANGED", "the SSH host key has changed. If you know why: ssh-keygen -R ADDRESS"),
    (
        "Host key verification failed",
        "the SSH host key is unknown. Run `ssh ADDRESS` once for each host, check the fingerprint, and try again",
    ),
    ("waiting for privilege escalation prompt", "if the host has sudo-rs, see docs/distributions.md#ubuntu"),
    ("Missing sudo password|Incorrect sudo password", "run the command again with -K and enter the sudo password"),
    (r"Permission denied \(", "check the SSH user (-u) and key (--private-key). A key with a passphrase needs ssh-add"),
    ("(?i)decryption failed|no vault secrets", "pass the site's vault password: --vault-password-file FILE, or -J"),
    ("in the site model", "fix the site file, then run: holdfast validate"),
    ("Failed to connect to the host", "holdfast status shows which hosts and services are down"),
)


@dataclass(frozen=True)
class Failure:
    """A failed task on a host. earlier: the host went on after it, and failed later."""

    host: str
    play: str
    task: str
    lines: tuple[str, ...]
    unreachable: bool = False
    earlier: bool = False


def cause(result: Mapping[str, Any], items: Sequence[Mapping[str, Any]] = ()) -> tuple[str, ...]:
    """Return why a result failed: its message, then the end of the program's output. items: a loop's failed items."""
    if items:
        return tuple(line for lines in dict.fromkeys(map(cause, items)) for line in lines)
    lines = as_lines(result.get("msg") or result.get("censored") or "no message")
    if lines == ["Assertion failed"]:
        return (f"Assertion failed: {result.get('assertion')}",)
    for key in ("stderr", "module_stderr", "stdout", "module_stdout"):
        output = as_lines(result.get(key) or "")
        if output and not set(output) <= set(lines):
            return (*lines, *(f"| {line}" for line in output[-MOST_OUTPUT_LINES:]))
    return tuple(lines)


def decisive(failures: Sequence[Failure], lost: Collection[str]) -> list[Failure]:
    """Return the last failure of each lost host, after its earlier ones that the last does not repeat.

    A rescue block often fails again with a summary, so an earlier failure can hold the cause.
    """
    last = {failure.host: failure for failure in failures if failure.host in lost}
    earlier = [
        replace(failure, earlier=True)
        for failure in failures
        if failure.host in last
        and not failure.unreachable
        and not all(line in "\n".join(last[failure.host].lines) for line in failure.lines)
    ]
    return [*earlier, *last.values()]


def grouped(failures: Sequence[Failure]) -> list[tuple[Failure, list[str]]]:
    """Merge failures whose messages differ only in the host. Return each with its hosts."""
    groups: dict[tuple[str, ...], list[Failure]] = {}
    for failure in failures:
        own = rf"(?<![\w.-]){re.escape(failure.host)}(?![\w-])|(?<=connect to host )\S+"
        groups.setdefault(tuple(re.sub(own, "HOST", line) for line in failure.lines), []).append(failure)
    merged = []
    for lines, group in groups.items():
        same = len({failure.lines for failure in group}) == 1
        merged.append((group[-1] if same else replace(group[-1], lines=lines), sorted({one.host for one in group})))
    return merged


def advice(messages: str) -> str | None:
    """Return the next step for a known cause."""
    return next((step for pattern, step in ADVICE if re.search(pattern, messages)), None)
