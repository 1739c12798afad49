# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the tiers: commands and their prerequisites."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from tests import scenarios

ROOT = Path(__file__).parents[2]
#: Placeholder in commands for the step's report directory, which is also exported as HOLDFAST_REPORTS.
REPORTS = "{reports}"
PYTEST = ("-m", "pytest", "-q", f"--junitxml={REPORTS}/junit.xml")
#: Tests that run with each supported ansible-core. The other unit tests cover the development tools.
SHIPPED = ("tests/unit/cli", "tests/unit/plugins", "tests/unit/roles")


@dataclass(frozen=True)
class Step:
    """One row of the table.

    commands: run in order until one fails. cleanup: always runs afterward. lab: needs root and a container engine.
    shared: uses at most one core and can run in parallel with other such steps. missing: why it cannot run here.
    lock: a file that only one run at a time can lock.
    """

    name: str
    commands: Sequence[Sequence[str]]
    cleanup: Sequence[str] = ()
    environment: Mapping[str, str] = field(default_factory=dict)
    lab: bool = False
    shared: bool = False
    missing: str = ""
    lock: Path | None = None


def host_scripts(root: Path = ROOT) -> list[str]:
    """List the Python scripts that roles install on hosts. Most have no suffix, so linters do not find them."""
    files = sorted(path for path in root.glob("roles/*/files/**/*") if path.is_file() and path.suffix != ".pyc")
    scripts = (path for path in files if path.suffix == ".py" or b"python" in _shebang(path))
    return [str(path.relative_to(root)) for path in scripts]


def _shebang(path: Path) -> bytes:
    line = path.read_bytes().partition(b"\n")[0]
    return line if line.startswith(b"#!") else b""


def ruff() -> Step:
    paths = (".", *host_scripts())
    return Step("ruff", [("ruff", "check", *paths), ("ruff", "format", "--check", *paths)], shared=True)


def mypy() -> Step:
    # One run for each script: mypy names them all `__main__`.
    return Step("mypy", [("mypy",), *(("mypy", script) for script in host_scripts())], shared=True)


def import_linter() -> Step:
    return Step(
        "import-linter", [("lint-imports", "--no-cache")], environment={"PYTHONPATH": "collections"}, shared=True
    )


def yamllint() -> Step:
    return Step("yamllint", [("yamllint", "--strict", ".")], shared=True)


def ansible_lint() -> Step:
    return Step("ansible-lint", [("ansible-lint", "--strict")], shared=True)


def actionlint() -> Step:
    if shutil.which("actionlint"):
        return Step("actionlint", [("actionlint",)], shared=True)
    prefix = ROOT / ".cache/actionlint"
    executable = prefix / "bin/actionlint"
    if executable.exists():
        return Step("actionlint", [(str(executable),)], shared=True)
    install = ("micromamba", "create", "--quiet", "--yes", f"--prefix={prefix}", "--channel=conda-forge", "actionlint")
    missing = "" if shutil.which("micromamba") else "this machine has no actionlint, and no micromamba to install it"
    return Step("actionlint", [install, (str(executable),)], shared=True, missing=missing)


def docs() -> Step:
    # Sphinx warns only about the pages that it reads, so it must not skip any.
    return Step("docs", [("make", "docs", "ARGS=--fresh-env")], shared=True)


def sanity(arguments: Sequence[str] = ()) -> Step:
    return Step("sanity", [(sys.executable, "-m", "tests.sanity", *arguments)], shared=True)


def unit(name: str, *arguments: str, append: bool = False) -> Step:
    """Unit tests on the Python of `.venv`, with coverage. append: add to the previous step's coverage."""
    coverage = ("--cov", f"--cov-report=xml:{REPORTS}/coverage.cobertura", *(["--cov-append"] if append else []))
    return Step(name, [(sys.executable, *PYTEST, "-n", "auto", *coverage, *arguments)])


def unit_on_older_pythons(arguments: Sequence[str] = (), *, every: bool) -> Iterator[Step]:
    """Unit tests on this machine's oldest Python, or on every older one; each has its own ansible-core."""
    listed = subprocess.run([ROOT / "tests/venv.sh", "pythons"], capture_output=True, text=True, check=True).stdout
    older = listed.split()[1:]
    if not older:
        yield Step("unit, older Python", [], missing="this machine has only one supported Python")
    for version in older if every else older[-1:]:
        venv = f".cache/venvs/{version}"
        tests = (f"{venv}/bin/python", *PYTEST, "-n", "auto", *(arguments or SHIPPED))
        yield Step(f"unit, Python {version}", [("tests/venv.sh", "make", venv, "unit", version), tests])


def integration(arguments: Sequence[str] = (), *, lab: str = "") -> Step:
    """Integration tests on the given lab, which stays up; without one, on a lab that is removed afterwards."""
    name = lab or "test"
    marks = () if os.environ.get("HOLDFAST_TEST_FULL") else ("-m", "not full")
    tests = (sys.executable, *PYTEST, "-n", "2", *marks, *(arguments or ["tests/integration"]))
    return Step(
        "integration",
        [tests] if lab else [("make", "lab", f"LAB={name}"), tests],
        cleanup=() if lab else ("make", "lab-down", f"LAB={name}"),
        environment={"HOLDFAST_LAB": name},
        lab=True,
    )


def scenario(one: scenarios.Scenario, lab: str, arguments: Sequence[str] = ()) -> Step:
    """A Molecule scenario on fresh hosts, after the builds that it needs."""
    mirror = [("make", "mirror", f"NAMES={','.join(one.mirror)}", "ARGS=")] if one.mirror else []
    return Step(
        f"scenario {one.name}",
        [*mirror, ("molecule", "test", "--scenario-name", one.name, *arguments)],
        environment={
            "HOLDFAST_LAB": lab,
            "MOLECULE_GLOB": "molecule/*/molecule.yml",
            # With the state of a killed run, Molecule would assume hosts that are gone.
            "MOLECULE_EPHEMERAL_DIRECTORY": f"{REPORTS}/molecule",
        },
        lab=True,
        missing=one.missing(),
        lock=ROOT / f".cache/molecule-{lab}.lock",
    )
