# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Command line: python -m tests.alerts [--for 30s]. Each fault is made, told of, healed, and told to be over."""

from __future__ import annotations

import argparse
import signal
import sys
import time
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from threading import Event
from typing import Any

from tests.lab.machine import LabError, say
from tests.lab.running import RunningLab, running
from tests.waiting import eventually

from . import rules
from .faults import ROUNDS, Fault
from .pager import Pager, listening

#: Seconds from the moment that a rule's own time is over to the receiver, and from a fault's end to the all-clear.
DUE, CLEAR = 45, 120

#: Somebody wants the test to end.
STOPPED = Event()


def prove(lab: RunningLab, pager: Pager, fault: Fault, rule: Mapping[str, Any]) -> str:
    """Make a fault, heal it when the pager has heard of it, and wait for the all-clear. Returns a line for people.

    Raises AssertionError when one of both does not come in time.
    """

    def told(status: str, since: float) -> Mapping[str, Any] | None:
        if STOPPED.is_set():
            raise KeyboardInterrupt
        heard = pager.heard(fault.alert, **fault.labels)
        return next((one for one in heard if one["status"] == status and one["at"] >= since), None)

    before = pager.heard(fault.alert, **fault.labels)
    assert not before or before[-1]["status"] == "resolved", f"{fault.alert} fires before there is a fault"
    waits = rules.seconds(rule.get("for", ""))
    begun = time.time()
    try:
        fault.make(lab, pager)
        due = waits + fault.takes + DUE
        page = eventually(lambda: told("firing", begun), due, f"{fault.alert} is told")
    finally:
        fault.heal(lab, pager)
    healed = time.time()
    clear = eventually(lambda: told("resolved", begun), fault.lasts + CLEAR, f"the all-clear of {fault.alert}")
    after, over = page["at"] - begun, max(0, clear["at"] - healed)
    line = f"{fault.alert:<22}{waits:>5}{after:>8.0f}{over:>11.0f}  {fault.what}: {page['annotations']['summary']}"
    say(line)
    return line


def attempt(lab: RunningLab, pager: Pager, fault: Fault, known: Mapping[str, Mapping[str, Any]]) -> tuple[bool, str]:
    """Whether an alert was proven, and its line."""
    try:
        return True, prove(lab, pager, fault, known[fault.alert])
    except (AssertionError, LabError) as error:
        say(f"{fault.alert}: {error}")
        return False, f"{fault.alert:<22}FAILED  {fault.what}: {error}"


def main(argv: Sequence[str] | None = None) -> int:
    """Prove all critical alerts that the lab can have; 1 when one did not arrive, 2 when there is nothing to ask."""
    parser = argparse.ArgumentParser(prog="python -m tests.alerts", description=__doc__)
    parser.add_argument("--for", dest="most", default="", help="no rule waits for longer, such as 30s")
    parser.add_argument("--alert", action="append", default=[], help="only this one; may be given again")
    arguments = parser.parse_args(argv)
    for number in (signal.SIGTERM, signal.SIGINT):  # all faults are healed first
        signal.signal(number, lambda *_: STOPPED.set())
    try:
        lab = running()
    except LabError as error:
        print(f"error: {error}", file=sys.stderr)
        return 2
    groups = lab.evaluated("lookup('holdfast.platform.alert_rules')")
    if arguments.most:
        say(f"no rule waits for longer than {arguments.most} in this test; at a site they do")
        groups = rules.shortened(groups, arguments.most)
        rules.apply(lab, groups)
    # Of those with one name the first that fires.
    by_time = sorted(rules.critical(groups), key=lambda rule: -rules.seconds(rule.get("for", "")))
    known = {rule["alert"]: rule for rule in by_time}
    results: list[tuple[bool, str]] = []
    try:
        with listening(lab) as pager, ThreadPoolExecutor() as pool:
            for faults in ROUNDS:
                wanted = [one for one in faults if one.alert in (arguments.alert or known)]
                results += pool.map(lambda fault: attempt(lab, pager, fault, known), wanted)
    finally:
        if arguments.most:
            rules.apply(lab)
    print("\nalert                 waits    told  all-clear  (seconds: the rule's own, from the fault, from its end)")
    print(*(line for _, line in results), sep="\n")
    tried = {fault.alert for faults in ROUNDS for fault in faults}
    if missing := sorted(known.keys() - tried):
        print(f"SKIPPED, no fault is injected for: {', '.join(missing)}")
    return 0 if all(proven for proven, _ in results) else 1


if __name__ == "__main__":
    sys.exit(main())
