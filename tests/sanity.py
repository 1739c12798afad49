# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run ``ansible-test sanity`` on an export of the checkout, without containers: ``python -m tests.sanity [test ...]``.

ansible-test rejects a checkout whose collection is a symlink to its own root, so it runs on a copy of the versioned
files in ``.cache/sanity``. That directory also serves as its home, so everything it installs stays there. This speeds
up the next run and leaves nothing behind elsewhere.
"""

from __future__ import annotations

import ast
import os
import re
import shutil
import subprocess
import sys
from importlib import metadata
from pathlib import Path

import ansible_test

ROOT = Path(__file__).parents[1]
CACHE = ROOT / ".cache" / "sanity"
HOME = CACHE / "home"
EXPORT = CACHE / "ansible_collections" / "holdfast" / "platform"
# Not part of the archive; ruff checks these.
NOT_SHIPPED = (".github/", "cli/", "collections/", "docs/sphinx/", "molecule/", "tests/")
# Ignored findings, with reasons. ansible-test expects one such file for each ansible-core version.
IGNORED = ROOT / "tests" / "sanity-ignore.txt"

# Tests whose prerequisite may be missing on a machine without containers.
SKIPPED = {
    "pslint": "needs PowerShell, and the collection has none",
    "shellcheck": "needs the shellcheck executable",
}

# The versions that the supported cores run on, controllers and managed hosts: https://docs.ansible.com, support matrix.
PYTHONS = ("3.9", "3.10", "3.11", "3.12", "3.13", "3.14")

# ansible-test downloads its pip bootstrap script from its own site; ensurepip does the same job. Environments that load
# plugins also get the libraries that every Holdfast controller has, because a collection cannot request them.
BOOTSTRAP = f"""
import subprocess
import sys

subprocess.run([sys.executable, "-m", "ensurepip", "--default-pip"], check=True, stdout=subprocess.DEVNULL)
if "sanity.import.plugin" in sys.prefix or "sanity.ansible-doc" in sys.prefix:
    libraries = ["cryptography=={metadata.version("cryptography")}", "dnspython", "jsonschema", "netaddr"]
    subprocess.run([sys.executable, "-m", "pip", "install", "--quiet", *libraries], check=True)
"""


def export() -> None:
    """Refresh the copy. It is a separate Git repository, because ansible-test lists its files with git."""
    listed = subprocess.run(
        ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"],
        cwd=ROOT,
        check=True,
        capture_output=True,
    ).stdout.decode()
    shipped = {Path(name) for name in listed.split("\0") if name and not name.startswith(NOT_SHIPPED)}
    for old in EXPORT.iterdir() if EXPORT.exists() else []:
        if old.is_dir():
            shutil.rmtree(old)
        else:
            old.unlink()
    for path in sorted(path for path in shipped if (ROOT / path).is_file()):
        (EXPORT / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy2(ROOT / path, EXPORT / path, follow_symlinks=False)
    subprocess.run(["git", "init", "--quiet"], cwd=EXPORT, check=True)
    core = ".".join(metadata.version("ansible-core").split(".")[:2])
    (EXPORT / "tests/sanity").mkdir(parents=True)
    names = [
        f"{path} pylint:disallowed-name"
        for path in sorted(shipped)
        if path.suffix == ".py" and assigns_underscore(path)
    ]
    text = "\n".join([IGNORED.read_text(encoding="utf-8").rstrip(), *names, ""])
    (EXPORT / f"tests/sanity/ignore-{core}.txt").write_text(text, encoding="utf-8")


def assigns_underscore(path: Path) -> bool:
    """Return whether a file assigns unused values to `_`, a name that ansible-test reserves for gettext."""
    tree = ast.parse((ROOT / path).read_text(encoding="utf-8"))
    names = (node for node in ast.walk(tree) if isinstance(node, ast.Name))
    return any(name.id == "_" and isinstance(name.ctx, ast.Store) for name in names)


def prepare_home() -> None:
    """Create a separate home for ansible-test, with the bootstrap script and the user's pip configuration."""
    downloads = HOME / ".ansible" / "test" / "cache"
    downloads.mkdir(parents=True, exist_ok=True)
    source = (Path(ansible_test.__file__).parent / "_internal" / "python_requirements.py").read_text(encoding="utf-8")
    for version in re.findall(r"\bpip='([\d.]+)'", source):
        (downloads / f"get_pip_{version.replace('.', '_')}.py").write_text(BOOTSTRAP, encoding="utf-8")
    for name in (".config/pip", ".pip", ".cache/pip"):
        theirs, ours = Path.home() / name, HOME / name
        if theirs.exists() and not ours.exists():
            ours.parent.mkdir(parents=True, exist_ok=True)
            ours.symlink_to(theirs)


def use_package_index() -> None:
    """Make ansible-test install releases from the package index instead of commits from other URLs."""
    for path in (Path(ansible_test.__file__).parent / "_data/requirements").glob("sanity.*.txt"):
        text = path.read_text(encoding="utf-8")
        patched = re.sub(r"(?m)^([\w-]+) *@ *https://.*$", r"\1", text)
        if patched != text:
            path.unlink()  # do not modify hard-linked copies of this environment
            path.write_text(patched, encoding="utf-8")


def interpreters() -> Path:
    """Symlink this machine's Python interpreters into one directory, because shims on PATH may be broken.

    Links all versions for `make test-full`; otherwise only the oldest, in addition to this environment's.
    """
    directory = CACHE / "bin"
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    for version in PYTHONS if os.environ.get("HOLDFAST_TEST_FULL") else PYTHONS[:1]:
        result = subprocess.run(
            [ROOT / "tests/venv.sh", "python", version], capture_output=True, text=True, check=False
        )
        if result.returncode == 0:
            (directory / f"python{version}").symlink_to(result.stdout.strip())
    return directory


def real_directories() -> list[str]:
    """List PATH without shim directories, which also contain versions that are not installed."""
    return [directory for directory in os.get_exec_path() if Path(directory).name != "shims"]


def main(tests: list[str]) -> int:
    """Run the given tests, or all that this machine can run."""
    export()
    prepare_home()
    use_package_index()
    skipped = {} if tests else {name: reason_text for name, reason_text in SKIPPED.items() if not shutil.which(name)}
    options = [f"--test={name}" for name in tests] + [f"--skip-test={name}" for name in skipped]
    environment = os.environ | {
        "HOME": str(HOME),
        "PATH": ":".join(map(str, (Path(sys.executable).parent, interpreters(), *real_directories()))),
    }
    result = subprocess.run(
        [str(Path(sys.executable).parent / "ansible-test"), "sanity", "--color", "no", *options],
        cwd=EXPORT,
        env=environment,
        check=False,
    )
    reasons = [f"{name} {reason_text}" for name, reason_text in skipped.items()]
    if reports := os.environ.get("HOLDFAST_REPORTS"):
        Path(reports, "skipped.txt").write_text("\n\n".join(reasons), encoding="utf-8")
    else:
        print(*(f"SKIPPED: {reason}" for reason in reasons), sep="\n")
    return result.returncode


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
