# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List the scenarios and integration tests that a change affects: ``python -m tests.changed HEAD~5``.

The change is everything since that commit, including uncommitted files. A test is affected if it uses a changed file:
one that belongs to its services, their dependencies, the playbooks that it runs, or their plugins.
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
#: Paths that every scenario uses.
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
#: Paths that every integration test uses.
SHARED_BY_INTEGRATION = ("ansible.cfg", "cli", "meta/runtime.yml", "pyproject.toml", "tests/integration/conftest.py")
#: Files that count as one component. Descriptors are separate, because they are also read where their role never runs.
COMPONENT = re.compile(
    r"(?!.*/meta/service\.yml$)(\.config/molecule|cli|(?:roles|molecule|inventories)/[^/]+|tests/lab)(?:/|$)"
)
#: Data files, mapped to the code that reads them.
READERS = {
    "artifacts.lock.yml": "plugins/plugin_utils/_artifacts/lock.py",
    "playbooks/parts/": "plugins/plugin_utils/_services/plays.py",
    "plugins/plugin_utils/_site/schemas/": "plugins/plugin_utils/_site/problems.py",
    "tools/source_builds/programs/": "plugins/plugin_utils/_artifacts/lock.py",
}
COLLECTION = "ansible_collections.holdfast.platform."


@dataclass(frozen=True)
class Affected:
    """Affected scenarios (by name) and integration tests (by path), each with the changed file and its users."""

    scenarios: Mapping[str, str]
    integration: Mapping[str, str]


def find_affected(changed: Collection[str], files: Mapping[str, str]) -> Affected:
    """Return the tests that a change affects.

    changed: paths in the checkout, including deleted files. files: the content of each file in the checkout.
    """
    changes = {component(path): path for path in sorted(changed, reverse=True) if not path.endswith(".md")}
    parts: dict[str, list[str]] = {}
    for path in files:
        if not path.endswith(".md"):
            parts.setdefault(component(path), []).append(path)

    @cache
    def used(name: str) -> tuple[str, ...]:
        dependencies = (component(other) for path in parts.get(name, ()) for other in uses(path, files))
        return tuple(dict.fromkeys(other for other in dependencies if other != name))

    def dependency_chain(test: str, *shared: str) -> str:
        """Describe the shortest dependency chain from a test to a changed file; empty if there is none."""
        chains: list[tuple[str, ...]] = [(name,) for name in (test, *shared)]
        seen = {name for chain in chains for name in chain}
        for chain in chains:
            if chain[0] in changes:
                users = (name for name in chain[1:] if name != test)
                return ", used by ".join(filter(None, (changes[chain[0]], ", ".join(users))))
            new = [name for name in used(chain[0]) if name not in seen]
            seen.update(new)
            chains += [(name, *chain) for name in new]
        return ""

    def fixtures(test: str) -> list[str]:
        """List a test's implicit dependencies: its directory and the site that it deploys."""
        directory = test.rpartition("/")[0]
        siblings = (
            [] if directory == "tests/integration" else [path for path in files if path.startswith(f"{directory}/")]
        )
        deploys = "playbooks/site.yml" in used(test)
        roles = [f"roles/{name}" for name in site_services("inventories/lab/site.yml", files)] if deploys else []
        return [*SHARED_BY_INTEGRATION, *(path for path in siblings if "/test_" not in path), *roles]

    names = sorted(path.split("/")[1] for path in files if re.fullmatch("molecule/[^/]+/converge.yml", path))
    tests = sorted(path for path in files if re.fullmatch(r"tests/integration/(.+/)?test_\w+\.py", path))
    return Affected(
        {name: reason for name in names if (reason := dependency_chain(f"molecule/{name}", *SHARED))},
        {test: reason for test in tests if (reason := dependency_chain(test, *fixtures(test)))},
    )


def component(path: str) -> str:
    """Return a file's component: a role, scenario, inventory, the lab, the code that reads it, or the file itself."""
    reader = next((reader for data, reader in READERS.items() if path.startswith(data)), None)
    together = COMPONENT.match(path)
    return reader or (together[1] if together else path)


def uses(path: str, files: Mapping[str, str]) -> Iterator[str]:
    """List a file's dependencies; a role or inventory is represented by one path."""
    text = files[path]
    if path.endswith(".py"):
        yield from imported(path, files)
    if not path.startswith("plugins/"):  # plugin documentation mentions other plugins
        for call, name, colon in re.findall(r"(\|\s*|\(\s*['\"])?holdfast\.platform\.(\w+)(:?)", text):
            kinds = ("action", "callback", "filter", "inventory", "lookup", "modules")
            yield from (file for kind in kinds if (file := f"plugins/{kind}/{name}.py") in files)
            if (sidecar := f"plugins/filter/{name}.yml") in files:
                yield sidecar
            if not call and not colon:
                yield f"roles/{name}"
    if path.startswith("plugins/filter/") and path.endswith(".yml"):  # a sidecar stands for the file with its filter
        entry = f'"{Path(path).stem}": '
        yield from (file for file in files if re.fullmatch(r"plugins/filter/\w+\.py", file) and entry in files[file])
    if path.startswith("roles/"):  # scripts that a role installs
        scripts = re.findall(r"/(_\w+/\w+\.py)", text)
        yield from (file for name in scripts if (file := f"plugins/module_utils/{name}") in files)
    if path.startswith(("molecule/", "tests/")):
        names = re.findall(r"""["'/](\w+)(?:\.yml)?(?=["'\s]|$)""", text)
        yield from (file for name in names if (file := f"playbooks/{name}.yml") in files)
    if path.endswith("/tasks/main.yml"):
        descriptor = f"{component(path)}/meta/service.yml"
        yield descriptor
        yield from (f"roles/{name}" for name in yaml.safe_load(files.get(descriptor, "{}")).get("after", ()))
    if re.fullmatch("inventories/[^/]+/site.yml", path):
        yield from (f"roles/{name}/meta/service.yml" for name in site_services(path, files))
    if re.fullmatch(r"molecule/(?!shared/)[^/]+/\w+\.yml", path):
        yield from scenario_uses(path, files)


def scenario_uses(path: str, files: Mapping[str, str]) -> Iterator[str]:
    """List the site that a scenario's playbook deploys, and the other scenarios whose playbooks or tests it runs."""
    text = files[path]
    inventory = re.search(r"/inventories/(\w+)", files.get(f"{component(path)}/molecule.yml", ""))
    site = f"inventories/{inventory[1] if inventory else 'lab'}/site.yml"
    if path.endswith("/converge.yml"):
        yield site
        if any(file.startswith(site.replace("site.yml", "apps/")) for file in files):
            yield from ("roles/application", *(file for file in files if file.startswith("examples/")))
        if "playbooks/site.yml" in text:
            yield from (f"roles/{name}" for name in site_services(site, files))
    others = re.findall(r"\s\.\./(\w+)/", text)
    for names in re.findall(r"testinfra_scenarios: \[(.*)\]", text):
        others += re.findall(r"\w+", names)
    if "testinfra_site: true" in text:
        others += site_services(site, files)
    yield from (f"molecule/{name}" for name in others)


def site_services(site: str, files: Mapping[str, str]) -> Iterator[str]:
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
    output = subprocess.run(["git", *words], cwd=ROOT, capture_output=True, text=True, check=True).stdout
    return [path for path in output.split("\0") if path]


def since(commit: str) -> Affected:
    """Return the tests affected since a commit. Raises LookupError for an unknown commit or an invalid file."""
    try:
        new = git("ls-files", "-z", "--others", "--exclude-standard")
        changed = git("diff", "-z", "--name-only", "--no-renames", "--merge-base", commit, "--")
        paths = [path for path in (*git("ls-files", "-z"), *new) if (ROOT / path).is_file()]
        files = {path: (ROOT / path).read_text(encoding="utf-8", errors="replace") for path in paths}
        return find_affected({*changed, *new}, files)
    except subprocess.CalledProcessError as error:
        raise LookupError(f"revision {commit}: {error.stderr.strip()}") from error
    except (SyntaxError, yaml.YAMLError) as error:
        raise LookupError(f"cannot parse a file: {error}") from error


def explain(selection: Affected) -> Iterator[str]:
    """Yield a line for each scenario, with its typical duration, and for each integration test, then the totals."""
    catalog = scenarios.load()
    minutes = {name: catalog[name].minutes for name in selection.scenarios}
    for name, reason in selection.scenarios.items():
        yield f"scenario {name} ({f'{minutes[name]} min' if minutes[name] else 'not measured'}): {reason}"
    for test, reason in selection.integration.items():
        yield f"{test}: {reason}"
    unmeasured = [name for name in minutes if not minutes[name]]
    yield (
        f"{len(minutes)} scenarios, {sum(filter(None, minutes.values()))} min"
        + (f" without the {len(unmeasured)} that are not measured" if unmeasured else "")
        + f"; {len(selection.integration)} files of integration tests"
    )


def main(commit: str) -> int:
    """Print the tests that a change affects, without running them."""
    try:
        print(*explain(since(commit)), sep="\n")
    except LookupError as error:
        print(f"error: {error}", file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:2] or ["HEAD"]))
