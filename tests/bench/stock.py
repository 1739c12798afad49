# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays that manage a deployed service's packages and files with stock modules, as a baseline for the benchmark.

The files come from the hosts, because a role's templates can depend on the results of its tasks. So the baseline
renders nothing, and a role with the `template` module would be slower.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import yaml

from tests.lab.running import ROOT, RunningLab

#: Prints {path: content in hexadecimal} for a bundle's active generation. See `_bundle/store.py`.
READ_BUNDLE = """
import json, pathlib, sys
bundle, paths = pathlib.Path("/var/lib/holdfast/bundles", sys.argv[1]), []
if (bundle / "current").exists():
    generation = json.loads((bundle / "current").read_text())["generation"]
    paths = json.loads((bundle / f"generations/{generation}.json").read_text())["files"]
print(json.dumps({path: pathlib.Path(path).read_bytes().hex() for path in paths}))
"""


def fetch_files(lab: RunningLab, service: str, hosts: Iterable[str], directory: Path) -> dict[str, list[str]]:
    """Copy the files of a service's bundle to `directory`/HOST/PATH. Return the hosts that have each path."""
    holders: dict[str, list[str]] = {}
    for host in hosts:
        for path, content in json.loads(lab.run(host, f"python3 - {service}", READ_BUNDLE)).items():
            copy = directory / host / path.lstrip("/")
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(bytes.fromhex(content))
            holders.setdefault(path, []).append(host)
    return holders


def play(lab: RunningLab, service: str, hosts: list[str], directory: Path) -> dict[str, Any]:
    """Return a play with one task for the service's packages, and one for each file. It has no tasks without either."""
    role = ROOT / "roles" / service
    variables = [path for path in (role / "defaults/main.yml", role / "vars/main.yml") if path.exists()]
    packages = f"__{service}_packages"
    tasks: list[dict[str, Any]] = []
    if any(packages in (yaml.safe_load(path.read_text(encoding="utf-8")) or {}) for path in variables):
        tasks.append({"name": "Install the packages", "ansible.builtin.apt": {"name": f"{{{{ {packages} }}}}"}})
    for path, holders in fetch_files(lab, service, hosts, directory).items():
        copy = {"src": f"{directory}/{{{{ inventory_hostname }}}}{path}", "dest": path}
        tasks.append({"name": f"Copy {path}", "ansible.builtin.copy": copy, "when": f"inventory_hostname in {holders}"})
    return {
        "name": service,
        "hosts": hosts,
        "gather_facts": False,
        "become": True,
        "vars_files": [str(path) for path in variables],
        "vars": {"role_path": str(role)},
        "tasks": tasks,
    }
