# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read-only host checks that run in one call: units, kernel settings and command output."""

from __future__ import annotations

import itertools
import re
import ssl
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from .run import CommandResult, Failed, run


def run_check(argv: Sequence[str], expect: str, failure_message: str) -> str:
    """Run a command. Return "" if a line of its output matches the regular expression, or else the failure message."""
    try:
        done = run(argv, timeout=30, check=False)
    except Failed as error:
        return f"{failure_message}: {error}"
    if done.status == 0 and re.search(expect, done.out, re.MULTILINE):
        return ""
    output = " ".join((done.err if done.status else done.out).split())[:300]
    return f"{failure_message} (`{' '.join(argv)}` exited with {done.status} and printed: {output or 'nothing'})"


def evaluate_units(names: Sequence[str], states: str, failed: str, *, any_unit: bool = False) -> list[str]:
    """Return the problems with systemd units.

    states: the output of `systemctl is-active NAMES`, one line per unit.
    failed: the output of `systemctl list-units --failed --plain --no-legend`.
    Other failed units count only if one of the named timers starts them, unless any_unit is set.
    """
    unit_states = itertools.zip_longest(names, states.split(), fillvalue="in an unknown state")
    problems = [f"{name} is {state}" for name, state in unit_states if state != "active"]
    scheduled = {re.sub(r"\.timer$", ".service", name) for name in names}
    others = [line.split()[0] for line in failed.splitlines() if line.strip() and line.split()[0] not in names]
    return problems + [f"{name} has failed" for name in others if any_unit or name in scheduled]


def evaluate_settings(wanted: Mapping[str, object], read: Callable[[str], str | None]) -> list[str]:
    """Return the problems with kernel settings (sysctl keys and values).

    read returns the current value, or None if there is none. Values with several numbers are compared ignoring
    whitespace.
    """
    problems = []
    for key, expected in wanted.items():
        actual, value = read(key), int(expected) if isinstance(expected, bool) else expected
        if actual is None or actual.split() != str(value).split():
            problems.append(f"{key} is {actual if actual is None else actual.strip()}, not {value}")
    return problems


def evaluate_certificate(path: str, done: CommandResult, now: float) -> str:
    """Return a message if a certificate is past five sixths of its lifetime. Deployments renew it after four sixths.

    done: the result of `openssl x509 -noout -dates`. now: a Unix timestamp.
    """
    dates = dict(line.split("=", 1) for line in done.out.splitlines() if "=" in line)
    if done.status or not {"notBefore", "notAfter"} <= dates.keys():
        return f"{path} cannot be read: {' '.join(done.err.split())[:300]}"
    not_before, not_after = ssl.cert_time_to_seconds(dates["notBefore"]), ssl.cert_time_to_seconds(dates["notAfter"])
    if 6 * (not_after - now) > not_after - not_before:
        return ""
    return f"{path} {'expires' if now < not_after else 'expired'} on {dates['notAfter']}: deploy the site to renew it"


def read_setting(key: str) -> str | None:
    """Return the current value of a kernel setting. For a key with * (sysctl.d(5)), return each distinct value."""
    try:
        files = Path("/proc/sys").glob(key.replace(".", "/"))
        return " ".join(sorted({file.read_text(encoding="utf-8").strip() for file in files})) or None
    except OSError:
        return None
