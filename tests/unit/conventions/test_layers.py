# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The core names no service, and the shared controller code only a few. import-linter checks that they import none."""

from __future__ import annotations

import ast
import re
import tomllib
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
PACKAGES = {f"{path.parents[1].name}/{path.parent.name}" for path in ROOT.glob("plugins/*_utils/*/__init__.py")}
CONTRACTS = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["tool"]["importlinter"]["contracts"]
SHARED = PACKAGES & {
    "/".join(name.split(".")[4:6]) for contract in CONTRACTS for name in contract.get("source_modules", ())
}
#: These packages are named after ordinary words, or after Ansible Vault.
ORDINARY = {"application", "dashboards", "edge", "logs", "monitoring", "registry", "vault"}
SERVICES = ({name.partition("/_")[2] for name in PACKAGES - SHARED} - ORDINARY) | {"patroni", "pgbackrest"}
#: The services that shared controller code may name.
EXEMPT = {
    "plugin_utils/_assess": {"kubernetes"},  # findings about existing nodes and CoreDNS
    "plugin_utils/_compat": SERVICES,  # released names
    "plugin_utils/_secrets": {"etcd", "kubernetes"},  # in messages
    "plugin_utils/_services": {"prometheus"},  # the format of meta/alerts.yml
    "plugin_utils/_site": {"kong", "rabbitmq"},  # hints about misplaced exports
}


def named_services(source: str) -> set[str]:
    """Return the services in identifiers and strings. Comments and docstrings may use one as an example."""
    tree = ast.parse(source)
    for node in ast.walk(tree):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            node.value.value = ""
    return SERVICES & set(re.findall(r"[a-z]+", re.sub(r"(?<=[a-z])(?=[A-Z])", " ", ast.unparse(tree)).lower()))


@pytest.mark.parametrize("package", sorted(SHARED))
def test_shared_code_names_no_service(package: str) -> None:
    files = (ROOT / "plugins" / package).glob("*.py")
    named = {path.name: named_services(path.read_text(encoding="utf-8")) - EXEMPT.get(package, set()) for path in files}
    assert {name: services for name, services in named.items() if services} == {}


@pytest.mark.parametrize(
    ("source", "named"),
    [
        ('if kind == "etcd": pass', {"etcd"}),
        ("class RedisClient: consul_token = 1", {"consul", "redis"}),
        ('"""Such as etcd."""\nredistribute = 1  # Consul', set()),
    ],
)
def test_rule_finds_services_in_code(source: str, named: set[str]) -> None:
    assert named_services(source) == named
