# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run all benchmarks of the collection: ``make bench``, on a lab with a deployed site.

First measures a deployment that changes nothing, compared with writing each service's files with stock modules. Then
measures the controller's load for growing numbers of hosts, and runs every ``bench_*.py`` in this directory. Fails if a
budget from docs/decisions/0002-run-settings.md is exceeded.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Sequence
from functools import partial
from pathlib import Path
from typing import Any

import yaml

from tests.bench import growth
from tests.lab.running import running

CHECKOUT = Path(__file__).resolve().parents[2]
BIN_DIRECTORY = Path(sys.executable).parent
SECONDS = 60.0  # budget for a run of the default lab that changes nothing
ROUND_TRIPS = 6  # budget per service and host when nothing changes


def run_statistics(inventory: Path, playbook: Path, *options: str, **environment: str) -> dict[str, Any]:
    """Run a playbook and return the statistics of the progress callback. Its output is shown only if it fails.

    Raises LabError if the lab is not up, because its addresses may then belong to other machines.
    """
    running()
    with tempfile.NamedTemporaryFile() as file:
        result = subprocess.run(
            [BIN_DIRECTORY / "ansible-playbook", "-i", inventory, playbook, *options],
            cwd=CHECKOUT,
            env=os.environ
            | {"HOLDFAST_STATS_FILE": file.name, "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"), **environment},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        if result.returncode:
            raise SystemExit(f"{result.stdout}{result.stderr}{playbook} failed with {result.returncode}")
        stats: dict[str, Any] = json.load(file)
        return stats


def stock_play(service: str) -> dict[str, Any]:
    """Return a play that installs a service's packages and files with stock modules, one task per file."""
    role = CHECKOUT / "roles" / service
    templates = sorted(path for path in (role / "templates").rglob("*.j2"))
    tasks: list[dict[str, Any]] = [
        {"name": "Install", "ansible.builtin.apt": {"name": f"{{{{ __{service}_packages }}}}", "state": "present"}}
    ]
    for path in templates:
        target = f"/{path.relative_to(role / 'templates').with_suffix('')}"
        tasks.append({"name": target, "ansible.builtin.template": {"src": str(path), "dest": target}})
    return {
        "name": service,
        "hosts": service,
        "gather_facts": False,
        "become": True,
        "vars_files": [str(role / "defaults/main.yml"), str(role / "vars/main.yml")],
        "vars": {"role_path": str(role)},
        "tasks": tasks,
    }


def table(heading: Sequence[str], rows: Iterable[Sequence[object]]) -> None:
    """Print rows below their heading, with the first column left-aligned and the numbers right-aligned."""
    lines = [[str(cell) for cell in row] for row in [heading, *rows]]
    widths = [max(len(line[column]) for line in lines) for column in range(len(heading))]
    for name, *cells in lines:
        numbers = (cell.rjust(width) for cell, width in zip(cells, widths[1:], strict=True))
        print("  ".join([name.ljust(widths[0]), *numbers]), flush=True)


def measure_site(site: str) -> list[str]:
    """Print the cost of each service of the site, compared with stock modules. Return the budget violations."""
    stats = run_statistics(CHECKOUT / "inventories" / site, CHECKOUT / "playbooks/site.yml")
    services = {name: line for name, line in stats["services"].items() if (CHECKOUT / "roles" / name).is_dir()}
    with tempfile.TemporaryDirectory() as directory:
        playbook = Path(directory) / "stock.yml"
        playbook.write_text(f"---\n{yaml.safe_dump([stock_play(name) for name in services], sort_keys=False)}")
        # Use check mode: the stock tasks do not set owners and modes, and must not apply their defaults.
        stock = run_statistics(CHECKOUT / "inventories" / site, playbook, "--check")["services"]
    print("\nDeployment with no changes, compared with stock modules (packages and files only, one task each)")
    heading = (
        "service",
        "hosts",
        "changed",
        "seconds",
        "CPU s per host",
        "round trips per host",
        "stock s",
        "stock trips",
    )
    rows = []
    for name, line in services.items():
        trips, count = line["round_trips"], len(line["round_trips"])
        rows.append(
            (
                *(name, count, line["changed"], f"{line['seconds']:.1f}", f"{line['processor'] / count:.2f}"),
                *(max(trips.values()), f"{stock[name]['seconds']:.1f}", max(stock[name]["round_trips"].values())),
            )
        )
    table(heading, rows)
    print(f"total: {stats['seconds']:.1f} s, with {stats['processor']:.1f} s of CPU time on the controller")
    violations = [
        f"{name} needs {max(line['round_trips'].values())} round trips on a host; the budget is {ROUND_TRIPS}"
        for name, line in services.items()
        if max(line["round_trips"].values()) > ROUND_TRIPS
    ]
    violations += [f"{name} reported {line['changed']} changes" for name, line in services.items() if line["changed"]]
    violations += (
        [f"the run took {stats['seconds']:.1f} s; the budget is {SECONDS:.0f} s"] if stats["seconds"] > SECONDS else []
    )
    return violations


def measure_growth(site: str) -> None:
    """Print the controller's load for growing numbers of hosts when nothing changes."""
    print("\nController load by site size, with host responses replayed from a recording")
    rows = []
    for count, stats in growth.measure_sizes(site, partial(run_statistics, playbook=CHECKOUT / "playbooks/site.yml")):
        trips = sum(sum(line["round_trips"].values()) for line in stats["services"].values())
        cpu_seconds = stats["processor"]
        rows.append((count, f"{stats['seconds']:.1f}", f"{cpu_seconds:.1f}", f"{cpu_seconds / count:.2f}", trips))
    table(("hosts", "seconds", "CPU s", "s per host", "round trips"), rows)


def main() -> int:
    """Run all benchmarks. Return 1 if any exceeds its budget."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--site", default="lab", help="directory under inventories/")
    site = parser.parse_args().site
    violations = measure_site(site)
    measure_growth(site)
    for path in sorted(Path(__file__).parent.glob("bench_*.py")):
        print(f"\n{path.stem.removeprefix('bench_')}", flush=True)
        result = subprocess.run([sys.executable, "-m", f"tests.bench.{path.stem}"], cwd=CHECKOUT, check=False)
        violations += [f"{path.name} failed with {result.returncode}"] if result.returncode else []
    for line in violations:
        print(f"OVER BUDGET: {line}")
    return 1 if violations else 0


if __name__ == "__main__":
    sys.exit(main())
