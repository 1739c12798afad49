# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build hook that puts the collection into the wheel and the sdist."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

import yaml
from hatchling.builders.hooks.plugin.interface import BuildHookInterface

TARGET = "holdfast_cli/collections/ansible_collections/holdfast/platform"
#: Only here do files count that Git does not track yet. Elsewhere they may be credentials, such as a kubeconfig.
CODE = ("meta", "playbooks", "plugins", "roles", "tools")


def collection_files(root: Path) -> list[str]:
    """List the files of the collection that galaxy.yml does not ignore."""
    ignored = yaml.safe_load((root / "galaxy.yml").read_text(encoding="utf-8"))["build_ignore"]
    ignored += ["*__pycache__", "*.pyc"]

    def wanted(name: str) -> bool:
        paths = [name, *map(str, Path(name).parents)]
        return (root / name).is_file() and not any(fnmatch(path, pattern) for path in paths for pattern in ignored)

    return sorted(filter(wanted, set(_candidates(root))))


def _candidates(root: Path) -> Iterator[str]:
    if (root / ".git").exists():
        for options in (["--cached"], ["--others", "--exclude-standard", "--", *CODE]):
            listed = subprocess.run(["git", "ls-files", "-z", *options], cwd=root, check=True, stdout=subprocess.PIPE)
            yield from filter(None, os.fsdecode(listed.stdout).split("\0"))
    else:
        for directory, _directories, names in os.walk(root):
            yield from (str(Path(directory, name).relative_to(root)) for name in names)


class CollectionHook(BuildHookInterface):  # type: ignore[type-arg]
    """Adds the collection from the directory above."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Add the files, except to an editable install, which uses the checkout, and from an sdist, which has them."""
        project = Path(self.root)
        if version == "editable" or (project / "src" / TARGET).is_dir():
            return
        prefix = f"src/{TARGET}" if self.target_name == "sdist" else TARGET
        for name in collection_files(project.parent):
            build_data["force_include"][str(project.parent / name)] = f"{prefix}/{name}"
