# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applying plans to a service that refuses, ignores or does not acknowledge writes."""

from __future__ import annotations

from functools import partial
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import OutcomeUnknown, Refused
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock
from ansible_collections.holdfast.platform.plugins.module_utils._reconcile import run
from ansible_collections.holdfast.platform.plugins.module_utils._reconcile.plan import Change, Claim, Plan, compare

DESIRED = {("user", "a"): 1, ("user", "b"): 2}


class Service:
    """Stores users. faults: what happens to each of the next writes."""

    def __init__(self, *faults: str) -> None:
        self.faults, self.objects, self.sent = list(faults), dict[Any, Any](), ""
        self.kinds = {"user": run.Kind(lambda _: self.objects.items(), self.write, self.delete)}

    def write(self, change: Change[Any]) -> None:
        fault = self.faults.pop(0) if self.faults else "ok"
        self.sent += change.key[1]
        if fault in ("ok", "response lost"):
            self.objects[change.key] = change.desired
        if fault == "refused":
            raise Refused("invalid", 400)
        if fault.endswith("lost"):
            raise OutcomeUnknown("timed out")

    def delete(self, change: Change[Any]) -> None:
        del self.objects[change.key]

    def plan(self) -> Plan[Any]:
        return compare(DESIRED, run.read(self.kinds), claim=lambda _key, _body: Claim.INTACT)

    def send(self, plan: Plan[Any]) -> None:
        run.apply(self.kinds, plan.changes)

    def converge(self, *, check: bool = False, strict: bool = True) -> list[Plan[Any]]:
        return run.converge(self.plan, self.send, check=check, lost=OutcomeUnknown, strict=strict)


@pytest.mark.parametrize(
    ("faults", "sent"),
    [
        ([], "ab"),
        (["response lost"], "ab"),
        (["request lost"], "aab"),
        (["request lost", "ok", "response lost"], "aab"),
    ],
)
def test_write_is_sent_again_only_if_it_is_missing(faults: list[str], sent: str) -> None:
    service = Service(*faults)
    service.objects["user", "old"] = 0
    assert list(map(str, service.converge()[0].changes)) == ["add user a", "add user b", "remove user old"]
    assert (service.sent, service.objects) == (sent, DESIRED)


def test_check_mode_only_plans() -> None:
    service = Service()
    assert ([plan.due for plan in service.converge(check=True)], service.sent) == ([True], "")


@pytest.mark.parametrize(
    ("faults", "strict", "message", "sent"),
    [
        (["refused"], True, "add user a: invalid", "a"),
        (["ok", "refused"], True, "add user b: invalid (already changed: user a)", "ab"),
        (["ignored"], True, "no effect: add user a", "ab"),
        (["ignored"] * 6, False, "no effect: add user a, add user b", "ababab"),
        (["request lost"] * 3, True, "add user a: timed out", "aaa"),
    ],
)
def test_failure_is_reported(faults: list[str], strict: bool, message: str, sent: str) -> None:
    service = Service(*faults)
    with pytest.raises(Failed) as raised:
        service.converge(strict=strict)
    assert (str(raised.value), service.sent) == (message, sent)


def test_error_keeps_its_type_and_status() -> None:
    service = Service("refused")
    with pytest.raises(Refused) as raised:
        service.send(service.plan())
    assert raised.value.status == 400


def test_bulk_request_gets_the_writes_and_precedes_the_removals() -> None:
    calls: list[Any] = []
    plan = compare(DESIRED, {("user", "old"): 0}, claim=lambda _key, _body: Claim.INTACT)
    run.apply({"user": run.Kind(delete=calls.append, bulk=calls.append)}, plan.changes)
    assert calls == [plan.writes, *plan.removals]


def test_kind_reads_after_the_earlier_kinds() -> None:
    kinds = {"a": run.Kind(lambda _: [(("a",), 1)]), "b": run.Kind(lambda live: [(("b",), live["a",] + 1)])}
    assert run.read(kinds) == {("a",): 1, ("b",): 2}


@pytest.mark.parametrize(
    ("faults", "error", "sent", "seconds"),
    [
        (["response lost"], None, "ab", 1),
        (["refused"], Refused, "a", 0),
        (["request lost"] * 9, OutcomeUnknown, "aaa", 2),
    ],
)
def test_only_transient_errors_are_retried_in_time(faults: list[str], error: Any, sent: str, seconds: int) -> None:
    service, pauses = Service(*faults), list[float]()
    clock = Clock(lambda: sum(pauses), pauses.append)
    converge = partial(
        run.converge_within, 2, service.plan, service.send, lambda e: isinstance(e, OutcomeUnknown), clock
    )
    if error:
        with pytest.raises(error):
            converge()
    else:
        assert len(converge().writes) == len(DESIRED)
    assert (service.sent, sum(pauses)) == (sent, seconds)
