# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host-side code has one HTTP transport, and the files that roles install as scripts find everything they import."""

from __future__ import annotations

import ast
import re
import sys
from importlib.util import resolve_name
from pathlib import Path

import pytest
from jinja2.nativetypes import NativeEnvironment

from tests.unit.conventions import rules

ROOT = Path(__file__).parents[3]
UTILS = ROOT / "plugins/module_utils"
COLLECTION = "ansible_collections.holdfast.platform"
PACKAGE = f"{COLLECTION}.plugins.module_utils."
KEYSTORE = "_elasticsearch/keystore"
HTTP_LIBRARIES = ("http.client", "urllib.request", "ansible.module_utils.urls", "requests", "urllib3")
#: The files that may use an HTTP library, each with its reason.
HTTP_USERS = {
    "_cluster/rest.py": "the transport",
    "_application/claim.py": "a standalone script",
    "_artifact/versions.py": "streams public archives from a mirror, through the host's proxy and redirects",
    "_consul/snapshot.py": "a standalone script",
    "_rabbitmq/snapshot.py": "a standalone script",
    "_vault/snapshot.py": "a standalone script",
}
#: The files that roles install on their own.
STANDALONE = sorted(
    {
        name
        for path in (ROOT / "roles").rglob("*.yml")
        for name in re.findall(r"ansible\.builtin\.file', [^)]*/(_\w+/\w+\.py)'", path.read_text(encoding="utf-8"))
    }
)


def imports(path: Path) -> set[str]:
    """Return the dotted names that a file imports; `from a import b` yields both a and a.b."""
    names = set()
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            names |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            package = ".".join([COLLECTION, *path.parent.relative_to(ROOT).parts])
            module = resolve_name("." * node.level + (node.module or ""), package)
            names |= {module, *(f"{module}.{alias.name}" for alias in node.names)}
    return names


def closure(*scripts: str) -> set[str]:
    """Return the scripts and all files of module_utils that they need, without the suffix."""
    found, pending = set(), list(scripts)
    while pending:
        name = pending.pop()
        if name not in found and (UTILS / f"{name}.py").is_file():
            found.add(name)
            imported = imports(UTILS / f"{name}.py")
            pending += [each.removeprefix(PACKAGE).replace(".", "/") for each in imported if each.startswith(PACKAGE)]
    return found


def test_only_the_transport_opens_http_connections() -> None:
    files = [*UTILS.rglob("*.py"), *(ROOT / "plugins/modules").glob("*.py")]
    users = {path for path in files if not imports(path).isdisjoint(HTTP_LIBRARIES)}
    assert users == {UTILS / name for name in HTTP_USERS}, "send requests with _cluster/rest.py"


def test_standalone_scripts_import_only_the_standard_library() -> None:
    assert {"_consul/snapshot.py", "_rabbitmq/snapshot.py"} <= set(STANDALONE)
    for script in STANDALONE:
        assert {name.partition(".")[0] for name in imports(UTILS / script)} <= sys.stdlib_module_names, script


@pytest.mark.parametrize(
    ("role", "variables", "scripts"),
    [
        ("logs", {}, ["_logs/keeping"]),
        ("postgresql", {"__postgresql_paired": False}, ["_postgresql/repo_files"]),
        ("postgresql", {"__postgresql_offsite": []}, ["_postgresql/fence"]),
        ("elasticsearch", {"__elasticsearch_backups": False, "__elasticsearch_trusted": ""}, [KEYSTORE]),
        ("elasticsearch", {"__elasticsearch_trusted": ""}, [KEYSTORE, "_elasticsearch/snapshots"]),
        ("elasticsearch", {"__elasticsearch_backups": False}, [KEYSTORE, "_elasticsearch/truststore"]),
    ],
)
def test_role_installs_exactly_the_files_that_its_scripts_import(
    role: str, variables: dict[str, bool], scripts: list[str]
) -> None:
    declared = rules.load(ROOT / "roles" / role / "vars/main.yml")
    environment = NativeEnvironment()
    environment.filters["regex_replace"] = lambda text, pattern, replacement: re.sub(pattern, replacement, text)
    installed = environment.from_string(declared[f"__{role}_modules"]).render(declared | variables)
    assert {path.partition("/module_utils/")[2].removesuffix(".py") for path in installed} == closure(*scripts)


def test_every_role_that_installs_a_set_of_files_is_checked() -> None:
    assert {path.parts[-3] for path in (ROOT / "roles").glob("*/templates/_module.j2")} == {
        "elasticsearch",
        "logs",
        "postgresql",
    }
