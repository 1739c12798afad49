# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The core names no service. import-linter checks that it imports none."""

from __future__ import annotations

import ast
import re
import tomllib
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
PACKAGES = {path.parent.name: path.parent for path in ROOT.glob("plugins/module_utils/*/__init__.py")}
CONTRACTS = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["tool"]["importlinter"]["contracts"]
CORE = {name.split(".")[5] for contract in CONTRACTS for name in contract.get("source_modules", ())}
#: `logs` is also an ordinary word.
SERVICES = ({name[1:] for name in PACKAGES.keys() - CORE} - {"logs"}) | {"patroni", "pgbackrest"}


def named_services(source: str) -> set[str]:
    """Return the services in identifiers and strings. Comments and docstrings may use one as an example."""
    tree = ast.parse(source)
    for node in ast.walk(tree):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            node.value.value = ""
    return SERVICES & set(re.findall(r"[a-z]+", re.sub(r"(?<=[a-z])(?=[A-Z])", " ", ast.unparse(tree)).lower()))


@pytest.mark.parametrize("package", sorted(CORE & PACKAGES.keys()))
def test_core_names_no_service(package: str) -> None:
    named = {path.name: named_services(path.read_text(encoding="utf-8")) for path in PACKAGES[package].glob("*.py")}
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
