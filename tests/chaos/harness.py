# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One round: apply load, inject a fault, heal it and evaluate the result."""

from __future__ import annotations

import os
import secrets
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass
from random import Random
from typing import Any

from tests.lab.machine import LabError, log_progress

from .faults import Fault, Skipped, await_sync
from .judge import Evaluation, evaluate
from .ledger import Ledger, Requests
from .services import Service

BASELINE_SECONDS = 6.0
SYNC_TIMEOUT = 240.0
INSIDE = 1_000_000_001
"""The first sequence number of a writer inside the failed zone."""


@dataclass(frozen=True)
class Round:
    """The result of one fault. If `judgement` is None, the fault was skipped or could not run; see `reason`."""

    fault: str
    victims: list[str]
    writer: str
    before: Mapping[str, Any]
    after: Mapping[str, Any]
    load_average: list[float]
    judgement: Evaluation | None
    reason: str = ""
    skipped: bool = False

    @property
    def violations(self) -> list[str]:
        if self.judgement is None:
            return [] if self.skipped else [self.reason]
        return [*self.judgement.violations, *([self.reason] if self.reason else [])]

    def as_dict(self) -> dict[str, Any]:
        return {**asdict(self), "violations": self.violations}


def await_writes(ledger: Ledger, since: float, until: float, least: float = 1.0) -> None:
    """Wait for a write acknowledged at least `least` seconds after `since`, up to the monotonic time `until`."""
    while ledger.last_acknowledged() < since + least and time.monotonic() < until:
        time.sleep(0.5)


def perform(service: Service, name: str, random: Random, meanwhile: Callable[[Fault], None] | None = None) -> Round:
    """Inject one fault into a service and evaluate the result. The fault is always healed.

    meanwhile: a callback that lets a test inspect the service during the fault.
    """
    loads = [os.getloadavg()[0]]
    if problem := await_sync(service, SYNC_TIMEOUT):
        return Round(name, [], "", {}, {}, loads, None, f"not in sync before the fault: {problem}")
    fault = service.faults[name](service, random)
    try:
        fault.select_victims()
        if problem := await_sync(service, SYNC_TIMEOUT):
            return Round(name, fault.victims, "", {}, {}, loads, None, f"not in sync before the fault: {problem}")
        return _under_load(service, name, fault, loads, meanwhile or (lambda _: None))
    except Skipped as reason:
        log_progress(f"SKIPPED {name}: {reason}")
        return Round(name, [], "", {}, {}, loads, None, str(reason), skipped=True)
    finally:
        with suppress(KeyboardInterrupt):
            fault.clean()


def unaffected_client(service: Service, fault: Fault) -> str:
    """Return the preferred client host that is neither a victim nor in a failed zone."""
    for host in service.clients:
        if host not in fault.victims and fault.zone(host) not in fault.zones:
            return host
    raise Skipped(f"no client of {service.name} is outside of {', '.join([*sorted(fault.zones), *fault.victims])}")


def _under_load(
    service: Service, name: str, fault: Fault, loads: list[float], meanwhile: Callable[[Fault], None]
) -> Round:
    host = unaffected_client(service, fault)
    run = secrets.token_hex(6)  # not seeded, so two rounds never share ledger rows
    before = service.cluster_state()
    ledgers = [Ledger(service.lab, host, service.rate)]
    if fault.inside:
        ledgers.append(Ledger(service.lab, fault.inside, service.rate, INSIDE))
    ledger = ledgers[0]
    url = service.application()
    requests = Requests(service.lab, host)
    journals = service.lab.lab.home / "chaos" / f"{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}-{name}"
    journals.mkdir(parents=True, exist_ok=True)
    healed_at, reason = 0.0, ""
    try:
        for item in ledgers:
            item.start(service.client, dict(service.prepare(item.host, run)))
        if url:
            requests.start_requests(url)
        started = time.monotonic()
        await_writes(ledger, started, started + 60, BASELINE_SECONDS)
        if ledger.last_acknowledged() < started + BASELINE_SECONDS:
            raise LabError(f"the load on {host} did not start: {ledger.last_error()}")
        loads.append(os.getloadavg()[0])
        log_progress(f"{name}: {fault.what} ({', '.join(fault.victims)}); writing from {host}")
        injected = time.monotonic()
        try:
            fault.inject()
            ended = time.monotonic()
            meanwhile(fault)
            time.sleep(max(0.0, injected + fault.hold - time.monotonic()))
            await_writes(ledger, ended + min(2.0, fault.hold), injected + fault.hold_most)
            loads.append(os.getloadavg()[0])
        finally:
            healed_at = time.monotonic()
            fault.heal()
        problem = await_sync(service, SYNC_TIMEOUT)
        in_sync = None if problem else round(time.monotonic() - healed_at, 1)
        reason = problem
        time.sleep(fault.afterwards)
        stopped = time.monotonic()
        entries, *inside = [item.collect(journals / f"{item.host}.journal") for item in ledgers]
        request_entries = requests.collect(journals / "requests.journal") if url else None
    finally:
        for item in [*ledgers, requests]:
            with suppress(LabError):
                item.discard()
    present = service.present(run) if in_sync is not None else {}
    judgement = evaluate(
        entries,
        present,
        injected=injected,
        healed=healed_at,
        stopped=stopped,
        in_sync=in_sync,
        limits=fault.limits,
        least_rate=0.6 * service.rate,
        given_up=fault.given_up,
        inside=inside[0] if inside else None,
        requests=request_entries,
    )
    after = service.cluster_state() if in_sync is not None else {}
    return Round(name, fault.victims, host, before, after, loads, judgement, reason)
