# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only `ansible_internals.py` touches Ansible's undocumented objects, and nothing replaces a part of Ansible."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

PLUGINS = Path(__file__).parents[3] / "plugins"
INTERNALS = PLUGINS / "plugin_utils/_runs/ansible_internals.py"
#: What Ansible's developer guide documents for action plugins and modules, and the methods of named tuples.
DOCUMENTED = {
    "_task",
    "_connection",
    "_shell",
    "_execute_module",
    "_templar",
    "_loader",
    "_diff",
    "_asdict",
    "_replace",
}
#: Undocumented names without an underscore.
UNDOCUMENTED = {"raw_get", "load_extra_vars", "get_group_vars"}


def private_uses(tree: ast.AST) -> Iterator[str]:
    """Yield the undocumented names that code imports, or reads from any object but its own."""
    for node in ast.walk(tree):
        names = []
        if isinstance(node, ast.Attribute) and ast.unparse(node.value) not in ("self", "cls", "super()", "os"):
            names = [node.attr]
        elif isinstance(node, ast.Call) and ast.unparse(node.func) in ("getattr", "setattr", "hasattr"):
            names = [str(getattr(node.args[1], "value", ""))]
        elif isinstance(node, ast.ImportFrom) and is_ansible(node.module or ""):
            names = [alias.name for alias in node.names]
        yield from (name for name in names if name in UNDOCUMENTED or (is_private(name) and name not in DOCUMENTED))


def intrusions(tree: ast.AST) -> Iterator[str]:
    """Yield the imports of Ansible's private packages, and the assignments to anything imported from Ansible."""
    imported = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Import | ast.ImportFrom):
            for alias in node.names:
                path = f"{node.module}.{alias.name}" if isinstance(node, ast.ImportFrom) else alias.name
                if is_ansible(path):
                    imported.add(alias.asname or alias.name.split(".")[0])
                    yield from [path] * any(map(is_private, path.split(".")))
    for node in ast.walk(tree):
        if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store):
            yield from [ast.unparse(node)] * (ast.unparse(node).split(".")[0] in imported)


def is_ansible(module: str) -> bool:
    return module.split(".", maxsplit=1)[0] == "ansible"


def is_private(name: str) -> bool:
    return re.match("_[^_]", name) is not None


def test_plugins_use_stock_ansible() -> None:
    problems = []
    for file in sorted(PLUGINS.rglob("*.py")):
        tree = ast.parse(file.read_bytes())
        on_controller = file != INTERNALS and "module_utils" not in file.relative_to(PLUGINS).parts
        names = [*intrusions(tree), *(private_uses(tree) if on_controller else ())]
        problems += [f"{file.relative_to(PLUGINS)}: {name}" for name in names]
    assert problems == []


@pytest.mark.parametrize(
    ("code", "found"),
    [
        ("self._task._role", ["_role"]),
        ("getattr(hostvars, '_inventory', None)", ["_inventory"]),
        ("hostvars.raw_get(host)", ["raw_get"]),
        ("from ansible._internal import x", ["ansible._internal.x"]),
        ("from ansible.template import Templar\nTemplar.template = f", ["Templar.template"]),
        ("self._own, action._task.args, self._connection._shell.tmpdir", []),
    ],
)
def test_rules_report_violations(code: str, found: list[str]) -> None:
    assert [*intrusions(ast.parse(code)), *private_uses(ast.parse(code))] == found
