# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inject and repair each fault, and check its firing and resolved alerts. Usage: python -m tests.alerts [--for 30s]."""

from __future__ import annotations

import argparse
import signal
import sys
import time
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from threading import Event
from typing import Any

from tests.lab.machine import LabError, log_progress
from tests.lab.running import RunningLab, running
from tests.waiting import eventually

from . import rules
from .faults import ROUNDS, Fault
from .pager import Pager, listening

#: Timeouts in seconds: from the end of a rule's `for` to the notification, and from the repair to the resolved one.
FIRING_TIMEOUT, RESOLVE_TIMEOUT = 45, 120

#: Set when a signal interrupts the test.
STOPPED = Event()


def check_alert(lab: RunningLab, pager: Pager, fault: Fault, rule: Mapping[str, Any]) -> str:
    """Inject a fault, repair it once the pager is notified, and wait for the alert to resolve. Returns a report line.

    Raises AssertionError if either notification does not arrive in time.
    """

    def notification(status: str, since: float) -> Mapping[str, Any] | None:
        if STOPPED.is_set():
            raise KeyboardInterrupt
        received = pager.notifications(fault.alert, **fault.labels)
        return next((alert for alert in received if alert["status"] == status and alert["at"] >= since), None)

    before = pager.notifications(fault.alert, **fault.labels)
    assert not before or before[-1]["status"] == "resolved", f"{fault.alert} is firing before the fault was injected"
    delay = rules.seconds(rule.get("for", ""))
    started = time.time()
    try:
        fault.make(lab, pager)
        timeout = delay + fault.takes + FIRING_TIMEOUT
        firing = eventually(lambda: notification("firing", started), timeout, f"the pager is notified of {fault.alert}")
    finally:
        fault.heal(lab, pager)
    repaired = time.time()
    resolved = eventually(
        lambda: notification("resolved", started), fault.lasts + RESOLVE_TIMEOUT, f"{fault.alert} is resolved"
    )
    to_firing, to_resolved = firing["at"] - started, max(0, resolved["at"] - repaired)
    line = (
        f"{fault.alert:<22}{delay:>5}{to_firing:>8.0f}{to_resolved:>11.0f}  "
        f"{fault.what}: {firing['annotations']['summary']}"
    )
    log_progress(line)
    return line


def attempt(
    lab: RunningLab, pager: Pager, fault: Fault, rules_by_alert: Mapping[str, Mapping[str, Any]]
) -> tuple[bool, str]:
    """Test an alert, and return whether it passed and its report line."""
    try:
        return True, check_alert(lab, pager, fault, rules_by_alert[fault.alert])
    except (AssertionError, LabError) as error:
        log_progress(f"{fault.alert}: {error}")
        return False, f"{fault.alert:<22}FAILED  {fault.what}: {error}"


def main(argv: Sequence[str] | None = None) -> int:
    """Test all critical alerts that the lab can trigger. Returns 1 if one did not arrive, 2 if no lab is running."""
    parser = argparse.ArgumentParser(prog="python -m tests.alerts", description=__doc__)
    parser.add_argument("--for", dest="most", default="", help="maximum `for` duration of any rule, such as 30s")
    parser.add_argument("--alert", action="append", default=[], help="test only this alert; may be repeated")
    arguments = parser.parse_args(argv)
    for number in (signal.SIGTERM, signal.SIGINT):  # repair all faults before exiting
        signal.signal(number, lambda *_: STOPPED.set())
    try:
        lab = running()
    except LabError as error:
        print(f"error: {error}", file=sys.stderr)
        return 2
    groups = lab.evaluate("lookup('holdfast.platform.catalog', 'alert_rules')")
    if arguments.most:
        log_progress(f"this test limits the `for` duration of all rules to {arguments.most}; real sites wait longer")
        groups = rules.shortened(groups, arguments.most)
        rules.apply(lab, groups)
    # Among rules with the same name, use the one that fires first.
    by_time = sorted(rules.critical(groups), key=lambda rule: -rules.seconds(rule.get("for", "")))
    rules_by_alert = {rule["alert"]: rule for rule in by_time}
    results: list[tuple[bool, str]] = []
    try:
        with listening(lab) as pager, ThreadPoolExecutor() as pool:
            for faults in ROUNDS:
                selected = [candidate for candidate in faults if candidate.alert in (arguments.alert or rules_by_alert)]
                results += pool.map(lambda fault: attempt(lab, pager, fault, rules_by_alert), selected)
    finally:
        if arguments.most:
            rules.apply(lab)
    print("\nalert                   for  firing   resolved  (seconds: rule delay, since the fault, since the repair)")
    print(*(line for _, line in results), sep="\n")
    covered = {fault.alert for faults in ROUNDS for fault in faults}
    if missing := sorted(rules_by_alert.keys() - covered):
        print(f"SKIPPED, no fault is injected for: {', '.join(missing)}")
    return 0 if all(passed for passed, _ in results) else 1


if __name__ == "__main__":
    sys.exit(main())
