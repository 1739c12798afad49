# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which changes make the buckets match their declarations. No I/O.

A key is a kind and a bucket's name. A bucket's tags record the fingerprints of the policy and the lifecycle rules that
the site declared. These *markers* are the proof that allows a removal; their keys also have the marked kind.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._reconcile import ledger
from .._reconcile.plan import Change, Claim, Plan, compare
from . import documents

Key = tuple[str, ...]
#: Dependencies first. A marker is written before its object and removed after it.
KINDS = ("bucket", "marker", "versioning", "object_lock", "lifecycle", "policy")
MARKED = ("lifecycle", "policy")


def lifecycle_body(rules: list[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the content of a lifecycle document, given `Rules` as the AWS CLI takes them."""
    return documents.normalize({"Rule": [_rule(rule) for rule in rules]})


def _rule(rule: Mapping[str, Any]) -> dict[str, Any]:
    selector = dict(rule.get("Filter", {}))
    if "And" in selector:
        selector["And"] = {"Tag" if name == "Tags" else name: value for name, value in selector["And"].items()}
    return {**rule, "Filter": selector}


def policy_body(policy: Mapping[str, Any]) -> dict[str, Any]:
    """Return a policy in the form in which IAM compares it: a list of one value equals that value."""
    return {name: _unwrap(value) for name, value in policy.items()}


def _unwrap(value: Any) -> Any:
    if isinstance(value, Mapping):
        return policy_body(value)
    if isinstance(value, list):
        return [_unwrap(item) for item in value] if len(value) != 1 else _unwrap(value[0])
    return value


def desired_objects(buckets: Mapping[str, Mapping[str, Any]]) -> dict[Key, Any]:
    """Return the bodies of the declared objects, in the order of writing."""
    objects: dict[Key, Any] = {}
    for name, bucket in buckets.items():
        if bucket.get("state") == "absent":
            continue
        bodies: dict[str, Any] = {}
        if versioning := bucket.get("versioning") or ("object_lock" in bucket and "Enabled"):
            bodies["versioning"] = {"Status": versioning}
        if "object_lock" in bucket:
            rule = {"Rule": {"DefaultRetention": bucket["object_lock"]}} if bucket["object_lock"] else {}
            bodies["object_lock"] = documents.normalize({"ObjectLockEnabled": "Enabled", **rule})
        if bucket.get("lifecycle"):
            bodies["lifecycle"] = lifecycle_body(bucket["lifecycle"])
        if bucket.get("policy"):
            bodies["policy"] = policy_body(bucket["policy"])
        objects["bucket", name] = {}
        objects.update({("marker", name, kind): ledger.fingerprint(bodies[kind]) for kind in MARKED if kind in bodies})
        objects.update({(kind, name): body for kind, body in bodies.items()})
    return objects


def changes(buckets: Mapping[str, Mapping[str, Any]], live: Mapping[Key, Any]) -> Plan[Key]:
    """Compare the declarations with the live objects. A bucket is deleted only if it is declared as absent."""
    absent = [name for name, bucket in buckets.items() if bucket.get("state") == "absent"]

    def claim(key: Key, body: Any) -> Claim:
        kind, name = key[:2]
        if name in absent:  # its configuration must stay if the bucket turns out not to be empty
            return Claim.INTACT if kind == "bucket" else Claim.NONE
        if kind == "marker":
            return Claim.INTACT
        if (marker := live.get(("marker", name, kind))) is None:
            return Claim.NONE
        return Claim.INTACT if marker == ledger.fingerprint(body) else Claim.MODIFIED

    return compare(desired_objects(buckets), live, claim=claim, order=KINDS)


def visible(planned: list[Change[Key]]) -> list[Change[Key]]:
    """Return the changes that mean something to an operator."""
    return [change for change in planned if change.key[0] != "marker"]
