# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The whole reconciliation, for a REST API that needs no batching."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from .._cluster import rest
from .._host.run import Failed
from . import plan, run


def reconcile(
    kinds: Mapping[str, run.Kind],
    desired: Mapping[Any, Any],
    *,
    check: bool,
    claim: Callable[[Any, Any], plan.Claim] = lambda _key, _body: plan.Claim.NONE,
    matches: Callable[[plan.Change[Any]], bool] = lambda change: change.desired == change.current,
) -> dict[str, Any]:
    """Make the live objects match `desired`, read them back, and return a module's result. Raises Failed.

    kinds: dependencies first. desired: bodies by key, in the order of writing; they appear in the diff. claim: the
    proof that an undeclared object may be removed; by default there is none.
    """
    try:
        first = run.converge(
            lambda: plan.compare(desired, run.read(kinds), matches=matches, claim=claim, order=kinds),
            lambda pending: run.apply(kinds, pending.changes, (Failed, rest.FailedError, rest.UnreachableError)),
            check=check,
            lost=rest.ResponseLostError,
        )[0]
    except (rest.FailedError, rest.UnreachableError, rest.UnavailableError) as error:
        raise Failed(str(error)) from error
    return plan.summary(first)
