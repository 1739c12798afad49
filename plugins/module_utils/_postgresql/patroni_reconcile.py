# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconcile a live cluster's dynamic configuration: read it, send one PATCH, and verify it on every live member."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from .._host.wait import REAL, Clock, until
from . import patroni
from .patroni_rest import Client, FailedError, ResponseLostError, UnavailableError, UnreachableError

#: Seconds that a member has to apply a change, in addition to Patroni's loop_wait.
GRACE = 10
#: Seconds that a member has to flag a pending restart after it applied the change.
PENDING_RESTART_TIMEOUT = 10


class NotConvergedError(Exception):
    """The cluster does not report the configuration that was written."""


@dataclass(frozen=True)
class Outcome:
    """The result of a reconciliation. `url` is the queried member, or None if none is running yet (check mode)."""

    url: str | None
    before: patroni.Config
    plan: patroni.Plan
    restart: patroni.Restart
    restart_required: tuple[str, ...]


def reconcile(
    client: Client, desired: Mapping[str, Any], *, check: bool, timeout: float, clock: Clock = REAL
) -> Outcome:
    """Reconcile the configuration; with `check`, only report what would change.

    timeout: seconds to wait for any member to respond. Raises patroni.ConfigError, UnavailableError, FailedError,
    NotConvergedError.
    """
    patroni.check(desired)
    try:
        url, before = client.first("/config", retry_for=0 if check else timeout)
    except UnavailableError as error:
        if not (check and error.absent):
            raise
        plan = patroni.plan({}, desired)
        return Outcome(None, {}, plan, patroni.Restart(), ())

    plan = patroni.plan(before, desired)
    if not plan.patch or check:
        return Outcome(url, before, plan, patroni.restart(plan.changes), _pending(client, timeout))

    before, plan = _write(client, url, before, desired, plan)
    seconds = max(_number(before.get("loop_wait")), _number(plan.after.get("loop_wait"))) + GRACE
    members = _confirm(client, desired, seconds, clock)
    restart = patroni.restart(plan.changes)
    pending = set(_pending(client, timeout))
    pending |= _poll_pending_restarts(client, members, PENDING_RESTART_TIMEOUT if restart else 0, clock)
    return Outcome(url, before, plan, restart, tuple(sorted(pending)))


def _number(value: Any) -> float:
    """Return a setting in seconds, or Patroni's default loop_wait if it is missing or invalid."""
    try:
        return float(value)
    except (TypeError, ValueError):
        return 10.0


def _write(
    client: Client, url: str, before: patroni.Config, desired: Mapping[str, Any], plan: patroni.Plan
) -> tuple[patroni.Config, patroni.Plan]:
    """Send the PATCH; after a conflict with another writer (409), plan again from the new configuration."""
    for attempt in range(3):
        try:
            client.request(url, "/config", method="PATCH", body=plan.patch)
            break
        except ResponseLostError:
            break  # the members are checked afterward to see whether the write succeeded
        except FailedError as error:
            if error.status != 409 or attempt == 2:
                raise
            before = client.request(url, "/config")
            plan = patroni.plan(before, desired)
            if not plan.patch:
                break
    return before, plan


def _confirm(client: Client, desired: Mapping[str, Any], seconds: float, clock: Clock) -> list[str]:
    """Wait until every reachable member reports the new configuration, and return their addresses.

    A member serves the configuration from its last HA loop, so this also confirms that it has applied the change.
    """
    waiting, confirmed = list(client.urls), []

    def unconfirmed() -> list[str]:
        for url in list(waiting):
            try:
                current = client.request(url, "/config")
            except UnreachableError:
                waiting.remove(url)  # a member that is down reads the configuration when it starts
                continue
            except FailedError:
                continue
            if not patroni.plan(current, desired).patch:
                waiting.remove(url)
                confirmed.append(url)
        return waiting

    stale = [url for url in until(unconfirmed, seconds, 0.5, clock) if _differs(client, url, desired)]
    if stale or not confirmed:
        raise NotConvergedError(
            f"{', '.join(stale) or 'no member'} did not report the new configuration within {seconds:g} s; "
            "either the DCS is unreachable or another client is also changing the configuration"
        )
    return confirmed


def _differs(client: Client, url: str, desired: Mapping[str, Any]) -> bool:
    """Return whether a member still reports a different configuration; False if it is down."""
    try:
        return bool(patroni.plan(client.request(url, "/config"), desired).patch)
    except (UnreachableError, FailedError):
        return False


def _pending(client: Client, timeout: float) -> tuple[str, ...]:
    # A member that has just responded may now be reopening its port for a new certificate.
    return tuple(patroni.pending_restart(client.first("/cluster", retry_for=timeout)[1]))


def _poll_pending_restarts(client: Client, members: list[str], seconds: float, clock: Clock) -> set[str]:
    """Query each member for a pending restart, because the cluster view is one HA loop behind."""
    deadline = clock.now() + seconds
    waiting, names = set(members), set()
    while waiting:
        for url in sorted(waiting):
            try:
                state = client.request(url, "/patroni")
            except (UnreachableError, FailedError):
                state = {}
            if state.get("pending_restart"):
                waiting.discard(url)
                name = state.get("patroni", {}).get("name")  # reported since Patroni 3.1
                names.update([name] if name else [])
        if clock.now() >= deadline:
            break
        clock.sleep(0.5)
    return names
