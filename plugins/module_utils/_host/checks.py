# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read-only checks of a host, many in one call: units, kernel settings, and what programs say."""

from __future__ import annotations

import itertools
import re
import ssl
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Done, Failed, run


@dataclass(frozen=True)
class Check:
    """A program to run and what its output has to match (a regular expression, searched in every line). says is the
    complaint when it does not."""

    argv: tuple[str, ...]
    expect: str
    says: str


def judge_check(check: Check, done: Done | str) -> str:
    """The complaint about one check; empty when all is well. done is a text when the program could not run."""
    if isinstance(done, str):
        return f"{check.says}: {done}"
    if done.status == 0 and re.search(check.expect, done.out, re.MULTILINE):
        return ""
    said = " ".join((done.err if done.status else done.out).split())[:300]
    return f"{check.says} (`{' '.join(check.argv)}` ended with {done.status} and said: {said or 'nothing'})"


def judge_units(names: Sequence[str], states: str, failed: str, *, any_unit: bool = False) -> list[str]:
    """Complaints about units. states is what `systemctl is-active NAMES` printed, a line each; failed what
    `systemctl list-units --failed --plain --no-legend` printed.

    Of the failed units, only the services that the named timers start count, unless any_unit is set.
    """
    answers = itertools.zip_longest(names, states.split(), fillvalue="in no known state")
    problems = [f"{name} is {state}" for name, state in answers if state != "active"]
    scheduled = {re.sub(r"\.timer$", ".service", name) for name in names}
    others = [line.split()[0] for line in failed.splitlines() if line.strip() and line.split()[0] not in names]
    return problems + [f"{name} has failed" for name in others if any_unit or name in scheduled]


def judge_settings(wanted: Mapping[str, object], read: Callable[[str], str | None]) -> list[str]:
    """Complaints about kernel settings (sysctl keys and values).

    read gives the value in force, None where there is none. Values of several numbers are compared without regard to
    white space.
    """
    problems = []
    for key, given in wanted.items():
        actual, value = read(key), int(given) if isinstance(given, bool) else given
        if actual is None or actual.split() != str(value).split():
            problems.append(f"{key} is {actual if actual is None else actual.strip()}, not {value}")
    return problems


def judge_certificate(path: str, done: Done, now: float) -> str:
    """The complaint about a certificate that ends soon: five sixths of its life are over, and runs renew it after four.

    done: of `openssl x509 -noout -dates`. now: seconds since 1970.
    """
    dates = dict(line.split("=", 1) for line in done.out.splitlines() if "=" in line)
    if done.status or not {"notBefore", "notAfter"} <= dates.keys():
        return f"{path} can't be read: {' '.join(done.err.split())[:300]}"
    begin, end = ssl.cert_time_to_seconds(dates["notBefore"]), ssl.cert_time_to_seconds(dates["notAfter"])
    if 6 * (end - now) > end - begin:
        return ""
    return f"{path} {'ends' if now < end else 'ended'} on {dates['notAfter']}: run the site, which renews it"


def read_setting(key: str) -> str | None:
    """A kernel setting in force. For a key with * in it (sysctl.d(5)), each value that one of them has."""
    try:
        files = Path("/proc/sys").glob(key.replace(".", "/"))
        return " ".join(sorted({file.read_text(encoding="utf-8").strip() for file in files})) or None
    except OSError:
        return None


def attempt(check: Check) -> Done | str:
    """Run a check's program; a text when it can't be run."""
    try:
        return run(check.argv, timeout=30, check=False)
    except Failed as error:
        return str(error)
