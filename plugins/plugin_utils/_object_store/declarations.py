# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the object store's members, buckets, policies and users before any host changes."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .._site.problems import Problem, abridged, nearest, schema_problems

FILE = "inventory"
#: The role's own administrator, and the names that SeaweedFS gives a meaning.
RESERVED_USERS = ("holdfast", "admin", "anonymous")
ZONES = 3


def find_problems(declared: Mapping[str, Any], *, members: Sequence[Mapping[str, Any]]) -> str:
    """Return the errors in the role's variables, which `declared` has by name, or an empty string."""
    plain = json.loads(json.dumps(declared, default=str))
    problems = schema_problems(plain, "object_store", FILE) or [*_buckets(plain), *_users(plain)]
    return "\n".join(abridged([str(problem) for problem in (*_members(members), *problems)]))


def _members(members: Sequence[Mapping[str, Any]]) -> Iterator[Problem]:
    zones = {member["zone"] for member in members}
    if len(zones) < ZONES or len(members) % 2 == 0:
        reason = f"the object store has {len(members)} members in {len(zones)} zones"
        yield Problem("site.yml", "pools", None, reason, f"give it an odd number of hosts in at least {ZONES} zones")


def _buckets(declared: Mapping[str, Any]) -> Iterator[Problem]:
    for name, bucket in declared["object_store_buckets"].items():
        key = f"object_store_buckets.{name}"
        if "object_lock" in bucket and bucket.get("versioning") == "Suspended":
            yield Problem(FILE, f"{key}.versioning", "Suspended", "object lock needs versioning", "use Enabled")
        for number, statement in enumerate(bucket.get("policy", {}).get("Statement", ())):
            arn, resources = f"arn:aws:s3:::{name}", statement["Resource"]
            for resource in [resources] if isinstance(resources, str) else resources:
                if not f"{resource}/".startswith(f"{arn}/"):
                    where = f"{key}.policy.Statement[{number}].Resource"
                    yield Problem(FILE, where, resource, "is not in this bucket", f"use {arn} or {arn}/*")
        identifiers = [rule["ID"] for rule in bucket.get("lifecycle", ())]
        if len(set(identifiers)) < len(identifiers):
            yield Problem(FILE, f"{key}.lifecycle", None, "two rules have the same ID", "rename one of them")


def _users(declared: Mapping[str, Any]) -> Iterator[Problem]:
    policies = declared["object_store_policies"]
    for name, user in declared["object_store_users"].items():
        key, attached = f"object_store_users.{name}", user.get("policies", [])
        if name in RESERVED_USERS:
            yield Problem(FILE, key, None, "this name is reserved", "choose another one")
        for policy in attached.split() if isinstance(attached, str) else attached:
            if policy not in policies:
                reason = "is not in object_store_policies"
                yield Problem(FILE, f"{key}.policies", policy, reason, nearest(policy, policies))
