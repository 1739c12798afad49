# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List the scenarios and integration tests that a change concerns: ``python -m tests.changed HEAD~5``.

The change is everything since that commit, uncommitted files included. A test is concerned when a file that it uses has
changed: of its services, of the services that these depend on, of the playbooks that it runs, or of their plugins.
"""

from __future__ import annotations

import ast
import re
import subprocess
import sys
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import yaml

from tests import scenarios

ROOT = Path(__file__).parents[1]
#: What every scenario uses, whatever it tests.
SHARED = (
    ".config/molecule",
    "ansible.cfg",
    "cli",
    "meta/runtime.yml",
    "molecule/conftest.py",
    "molecule/default",
    "molecule/shared",
    "pyproject.toml",
    "tests/lab",
)
#: What every integration test uses.
SHARED_BY_INTEGRATION = ("ansible.cfg", "cli", "meta/runtime.yml", "pyproject.toml", "tests/integration/conftest.py")
#: Files that belong together: a change of one is a change of all. Descriptors are read where their roles don't run.
TOGETHER = re.compile(
    r"(?!.*/meta/service\.yml$)(\.config/molecule|cli|(?:roles|molecule|inventories)/[^/]+|tests/lab)(?:/|$)"
)
#: Data, and the code that reads them.
READERS = {
    "artifacts.lock.yml": "plugins/plugin_utils/_artifacts/lock.py",
    "playbooks/parts/": "plugins/plugin_utils/_services/plays.py",
    "plugins/plugin_utils/_site/schemas/": "plugins/plugin_utils/_site/problems.py",
    "programs/": "plugins/plugin_utils/_artifacts/lock.py",
}
COLLECTION = "ansible_collections.holdfast.platform."


@dataclass(frozen=True)
class Concerned:
    """Scenarios by name and integration tests by path, each with its reason: the changed file, and who uses it."""

    scenarios: Mapping[str, str]
    integration: Mapping[str, str]


def concerned(changed: Collection[str], files: Mapping[str, str]) -> Concerned:
    """Return what a change concerns.

    changed: paths in the checkout, also of deleted files. files: the text of each file of the checkout.
    """
    changes = {part(path): path for path in sorted(changed, reverse=True) if not path.endswith(".md")}
    parts: dict[str, list[str]] = {}
    for path in files:
        if not path.endswith(".md"):
            parts.setdefault(part(path), []).append(path)

    @cache
    def used(name: str) -> tuple[str, ...]:
        found = (part(other) for path in parts.get(name, ()) for other in uses(path, files))
        return tuple(dict.fromkeys(other for other in found if other != name))

    def why(test: str, *shared: str) -> str:
        """The shortest path from a test to a changed file; empty when there is none."""
        ways: list[tuple[str, ...]] = [(name,) for name in (test, *shared)]
        seen = {name for way in ways for name in way}
        for way in ways:
            if way[0] in changes:
                users = (name for name in way[1:] if name != test)
                return ", used by ".join(filter(None, (changes[way[0]], ", ".join(users))))
            new = [name for name in used(way[0]) if name not in seen]
            seen.update(new)
            ways += [(name, *way) for name in new]
        return ""

    def fixtures(test: str) -> list[str]:
        """What an integration test uses without importing it: its directory, and the site that it deploys."""
        directory = test.rpartition("/")[0]
        beside = (
            [] if directory == "tests/integration" else [path for path in files if path.startswith(f"{directory}/")]
        )
        deploys = "playbooks/site.yml" in used(test)
        roles = [f"roles/{name}" for name in carried("inventories/lab/site.yml", files)] if deploys else []
        return [*SHARED_BY_INTEGRATION, *(path for path in beside if "/test_" not in path), *roles]

    names = sorted(path.split("/")[1] for path in files if re.fullmatch("molecule/[^/]+/converge.yml", path))
    tests = sorted(path for path in files if re.fullmatch(r"tests/integration/(.+/)?test_\w+\.py", path))
    return Concerned(
        {name: reason for name in names if (reason := why(f"molecule/{name}", *SHARED))},
        {test: reason for test in tests if (reason := why(test, *fixtures(test)))},
    )


def part(path: str) -> str:
    """Return what a file is a part of: a role, a scenario, an inventory, the lab, who reads it, or itself."""
    reader = next((reader for data, reader in READERS.items() if path.startswith(data)), None)
    together = TOGETHER.match(path)
    return reader or (together[1] if together else path)


def uses(path: str, files: Mapping[str, str]) -> Iterator[str]:
    """List the files that a file uses, or one of each role or inventory."""
    text = files[path]
    if path.endswith(".py"):
        yield from imported(path, files)
    if not path.startswith("plugins/"):  # their documentation names others
        for call, name, colon in re.findall(r"(\|\s*|\(\s*['\"])?holdfast\.platform\.(\w+)(:?)", text):
            kinds = ("action", "callback", "filter", "inventory", "lookup", "modules")
            yield from (file for kind in kinds if (file := f"plugins/{kind}/{name}.py") in files)
            if not call and not colon:
                yield f"roles/{name}"
    if path.startswith("roles/"):  # programs that a role lays down
        programs = re.findall(r"/(_\w+/\w+\.py)", text)
        yield from (file for name in programs if (file := f"plugins/module_utils/{name}") in files)
    if path.startswith(("molecule/", "tests/")):
        names = re.findall(r"""["'/](\w+)(?:\.yml)?(?=["'\s]|$)""", text)
        yield from (file for name in names if (file := f"playbooks/{name}.yml") in files)
    if path.endswith("/tasks/main.yml"):
        descriptor = f"{part(path)}/meta/service.yml"
        yield descriptor
        yield from (f"roles/{name}" for name in yaml.safe_load(files.get(descriptor, "{}")).get("after", ()))
    if re.fullmatch("inventories/[^/]+/site.yml", path):
        yield from (f"roles/{name}/meta/service.yml" for name in carried(path, files))
    if re.fullmatch("molecule/[^/]+/converge.yml", path):
        found = re.search(r"/inventories/(\w+)", files[path.replace("converge.yml", "molecule.yml")])
        site = f"inventories/{found[1] if found else 'lab'}/site.yml"
        yield site
        if "playbooks/site.yml" in text:
            yield from (f"roles/{name}" for name in carried(site, files))


def carried(site: str, files: Mapping[str, str]) -> Iterator[str]:
    """List the services on the hosts of a site."""
    for pool in yaml.safe_load(files[site])["pools"].values():
        yield from pool.get("services", ())
    for path, text in files.items():
        if path.startswith("roles/") and path.endswith("/meta/service.yml") and yaml.safe_load(text).get("everywhere"):
            yield path.split("/")[1]


def imported(path: str, files: Mapping[str, str]) -> Iterator[str]:
    """List the files of the checkout that a Python file imports."""
    for node in ast.walk(ast.parse(files[path], path)):
        modules: list[str] = []
        if isinstance(node, ast.Import):
            modules = [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            above = path.split("/")[: -node.level] if node.level else []
            module = ".".join([*above, *([node.module] if node.module else [])])
            modules = [module, *(f"{module}.{alias.name}" for alias in node.names)]
        for module in modules:
            stem = module.removeprefix(COLLECTION).replace(".", "/")
            yield from (file for file in (f"{stem}.py", f"{stem}/__init__.py") if file in files)


def git(*words: str) -> list[str]:
    """Return the paths that git lists."""
    said = subprocess.run(["git", *words], cwd=ROOT, capture_output=True, text=True, check=True).stdout
    return [path for path in said.split("\0") if path]


def since(commit: str) -> Concerned:
    """Return what the change since a commit concerns. Raises LookupError for an unknown commit or a broken file."""
    try:
        new = git("ls-files", "-z", "--others", "--exclude-standard")
        changed = git("diff", "-z", "--name-only", "--no-renames", "--merge-base", commit, "--")
        known = [path for path in (*git("ls-files", "-z"), *new) if (ROOT / path).is_file()]
        files = {path: (ROOT / path).read_text(encoding="utf-8", errors="replace") for path in known}
        return concerned({*changed, *new}, files)
    except subprocess.CalledProcessError as error:
        raise LookupError(f"revision {commit}: {error.stderr.strip()}") from error
    except (SyntaxError, yaml.YAMLError) as error:
        raise LookupError(f"a file cannot be read: {error}") from error


def explain(found: Concerned) -> Iterator[str]:
    """Yield a line for each scenario, with its usual duration, and for each integration test; then the sum."""
    known = scenarios.load()
    minutes = {name: known[name].minutes for name in found.scenarios}
    for name, reason in found.scenarios.items():
        yield f"scenario {name} ({f'{minutes[name]} min' if minutes[name] else 'not measured'}): {reason}"
    for test, reason in found.integration.items():
        yield f"{test}: {reason}"
    unmeasured = [name for name in minutes if not minutes[name]]
    yield (
        f"{len(minutes)} scenarios, {sum(filter(None, minutes.values()))} min"
        + (f" without the {len(unmeasured)} that are not measured" if unmeasured else "")
        + f"; {len(found.integration)} files of integration tests"
    )


def main(commit: str) -> int:
    """Print what a change concerns, without running anything."""
    try:
        print(*explain(since(commit)), sep="\n")
    except LookupError as error:
        print(f"error: {error}", file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:2] or ["HEAD"]))
