# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The audit policy of the Kubernetes API server."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

POLICY = Path(__file__).parents[3] / "roles/kubernetes/templates/etc/holdfast/kubernetes/audit.yaml.j2"


def rule_matches(rule: dict[str, Any], user: str, group: str, verb: str, resource: str) -> bool:
    """Return whether a rule matches a request (k8s.io/apiserver/pkg/audit/policy/checker.go, `ruleMatches`)."""
    subjects = [*rule.get("users", ()), *rule.get("userGroups", ())]
    if subjects and not {user, group} & set(subjects):
        return False
    if verb not in rule.get("verbs", [verb]) or "nonResourceURLs" in rule:
        return False
    return "resources" not in rule or any(
        entry["group"] == "" and resource in entry.get("resources", [resource]) for entry in rule["resources"]
    )


@pytest.mark.parametrize(
    ("user", "group", "verb", "resource", "level"),
    [
        ("system:node:db1", "system:nodes", "get", "secrets", "Metadata"),
        ("system:kube-controller-manager", "", "list", "secrets", "Metadata"),
        ("ann", "people", "create", "secrets", "Metadata"),
        ("ann", "people", "update", "configmaps", "Metadata"),
        ("system:node:db1", "system:nodes", "get", "pods", "None"),
    ],
)
def test_first_matching_audit_rule_has_the_expected_level(
    user: str, group: str, verb: str, resource: str, level: str
) -> None:  # noqa: PLR0917
    rules = yaml.safe_load(POLICY.read_text(encoding="utf-8").partition("\n")[2])["rules"]
    assert next(rule["level"] for rule in rules if rule_matches(rule, user, group, verb, resource)) == level
