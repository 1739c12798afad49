# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconcile topics, users, ACLs and quotas. A ledger in etcd proves which of the last three the site owns."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from .._cluster.lock import Store
from .._host.wait import until
from .._reconcile import ledger, plan, run
from . import cluster, topics
from .client import Client
from .connection import Unreachable
from .users import Users

LEDGER = "/holdfast/kafka/ledger"
#: Seconds for a change to reach the broker that is read.
PROPAGATION = 60


def desired_objects(params: Mapping[str, Any]) -> dict[tuple[str, ...], Any]:
    """Return the bodies by key. A user comes after its ACLs, so that it has them at its first login."""
    accounts = params["accounts"]
    return {
        **{("topic", name): body for name, body in params["topics"].items() if body},
        **{("acl", one["name"], *acl): {"host": "*"} for one in accounts for acl in one["acls"]},
        **{
            ("quota", one["name"]): {key: float(value) for key, value in one["quota"].items()}
            for one in accounts
            if one["quota"]
        },
        **{("user", one["name"]): {"mechanism": "SCRAM-SHA-512"} for one in accounts if one["password"]},
    }


def reconcile(client: Client, store: Store, params: Mapping[str, Any], *, check: bool) -> plan.Plan[Any]:
    """Apply the module's declarations, and return the first plan. Raises Failed."""
    desired, own = desired_objects(params), topics.Topics(client, params["topics"])
    users = Users(client, {account["name"]: account["password"] for account in params["accounts"]})
    kinds = {"topic": run.Kind(own.read, delete=own.delete, bulk=own.write), **users.kinds}
    entry = store.get(LEDGER)
    recorded = ledger.load(json.loads(entry[0]) if entry else None, LEDGER)
    declared: ledger.Ledger = {key: (ledger.fingerprint(body),) for key, body in desired.items() if key[0] != "topic"}

    def matches(change: plan.Change[Any]) -> bool:
        if change.key[0] == "user":
            return users.accepts(change.key[1])
        return topics.matches(change) if change.key[0] == "topic" else bool(change.desired == change.current)

    def claim(key: tuple[str, ...], body: Any) -> plan.Claim:
        # Only declared topics are read, so this one is declared as absent.
        return plan.Claim.INTACT if key[0] == "topic" else ledger.claim(recorded, key, body)

    def compare() -> plan.Plan[Any]:
        cluster.wait(client, params["timeout"], partitions=False)
        return plan.compare(desired, run.read(kinds), matches=matches, claim=claim, order=kinds)

    def validated() -> plan.Plan[Any]:
        planned = compare()
        own.validate([change for change in planned.changes if change.key[0] == "topic"], params["confirm_data_loss"])
        return planned

    def record(objects: ledger.Ledger) -> None:
        store.put(LEDGER, json.dumps(ledger.dump(objects)))

    def send(planned: plan.Plan[Any]) -> None:
        record(recorded | declared)
        run.apply(kinds, planned.changes)
        until(lambda: list(map(str, compare().changes)), PROPAGATION)

    plans = run.converge(validated, send, check=check, lost=Unreachable)
    if not check and (len(plans) > 1 or recorded != declared):
        record(declared)
    return plans[0]
