# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Invalid declarations are refused by key."""

from __future__ import annotations

from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._object_store.declarations import find_problems
from tests.roles import ROOT

LAB = yaml.safe_load((ROOT / "inventories/object_store/group_vars/all/object_store.yml").read_text(encoding="utf-8"))
MEMBERS = [{"zone": zone} for zone in "abc"]
RULE = {"ID": "all", "Status": "Enabled", "Expiration": {"Days": 3}}
POLICY = LAB["object_store_policies"]["shop"]


def test_the_lab_is_valid() -> None:
    assert find_problems(LAB, members=MEMBERS) == ""


@pytest.mark.parametrize("zones", ["aab", "abcc"])
def test_members_must_survive_the_loss_of_a_zone(zones: str) -> None:
    assert "odd number of hosts in at least 3 zones" in find_problems(LAB, members=[{"zone": zone} for zone in zones])


@pytest.mark.parametrize(
    ("variable", "value", "message"),
    [
        ("buckets", {"Logs": {}}, "Logs: not a valid name"),
        ("buckets", {"logs": None}, "logs: must be a mapping"),
        ("buckets", {"logs": {"versioning": True}}, "logs.versioning (true): not one of the possible values"),
        ("buckets", {"logs": {"object_lock": {"Days": 1}}}, "Mode with either Days or Years"),
        ("buckets", {"logs": {"object_lock": {}, "versioning": "Suspended"}}, "object lock needs versioning"),
        ("buckets", {"logs": {"lifecycle": [RULE, RULE]}}, "logs.lifecycle: two rules have the same ID"),
        ("buckets", {"logs": {"lifecycle": [{**RULE, "Prefix": "a/"}]}}, 'lifecycle[0].Prefix ("a/"): unknown key'),
        ("buckets", {"logs": {"policy": POLICY}}, "logs.policy.Statement[0].Principal: missing"),
        ("buckets", {"logs": LAB["object_store_buckets"]["invoices"]}, "is not in this bucket; use arn:aws:s3:::logs"),
        ("policies", {"shop": {**POLICY, "Statement": [{"Condition": {"Bool": {"a": False}}}]}}, "quote the value"),
        ("policies", {"shop": {**POLICY, "Statement": [{"Effect": "allow"}]}}, "did you mean 'Allow'?"),
        ("users", {"holdfast": {"secret": "a/b"}}, "holdfast: this name is reserved"),
        ("users", {"shop_a": {"secret": "a/b"}}, "shop_a: not a valid name"),
        ("users", {"shop": {"secret": "a/b", "policies": "shop shops"}}, '("shops"): is not in object_store_policies'),
    ],
)
def test_an_error_names_its_key(variable: str, value: Any, message: str) -> None:
    problems = find_problems(LAB | {f"object_store_{variable}": value}, members=MEMBERS)
    assert problems.startswith(f"inventory: object_store_{variable}.")
    assert message in problems
