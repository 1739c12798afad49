# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run all benchmarks of the collection: ``make bench``.

Compares a deployment that changes nothing with the same in release ff3bdb2: on a new lab, and with many simulated
hosts. Also compares it with writing each service's files with stock modules, and runs every ``bench_*.py`` in this
directory. Fails if a budget from docs/decisions/0002-run-settings.md is exceeded.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import astuple
from pathlib import Path
from typing import Any

import yaml

from tests import released
from tests.bench import growth, stock
from tests.lab.running import running

CHECKOUT = Path(__file__).resolve().parents[2]
BIN_DIRECTORY = Path(sys.executable).parent
SECONDS = 60.0  # budget for a run of the default lab that changes nothing
ROUND_TRIPS = 6  # budget per service and host when nothing changes
RELEASE = "ff3bdb2"
SHARES = {"lab": 1.0, "full": 0.6}  # budget for each site, as a share of the release's time
MANY_HOSTS, MANY_HOSTS_SHARE, MEGABYTES = 200, 0.5, 1000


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


def table(heading: Sequence[str], rows: Iterable[Sequence[object]]) -> None:
    """Print rows below their heading, with the first column left-aligned and the numbers right-aligned."""
    lines = [[str(cell) for cell in row] for row in [heading, *rows]]
    widths = [max(len(line[column]) for line in lines) for column in range(len(heading))]
    for name, *cells in lines:
        numbers = (cell.rjust(width) for cell, width in zip(cells, widths[1:], strict=True))
        print("  ".join([name.ljust(widths[0]), *numbers]), flush=True)


def measure_stock(site: str, hosts: Mapping[str, list[str]]) -> dict[str, tuple[str, int]]:
    """Return the seconds and round trips per host of stock modules, for each service that has packages or files.

    hosts: the hosts of each service.
    """
    with tempfile.TemporaryDirectory() as directory:
        plays = [stock.play(running(), service, names, Path(directory, "files")) for service, names in hosts.items()]
        playbook = Path(directory, "stock.yml")
        playbook.write_text(yaml.safe_dump([play for play in plays if play["tasks"]]), encoding="utf-8")
        services = run_statistics(CHECKOUT / "inventories" / site, playbook, "--check")["services"]
    return {name: (f"{line['seconds']:.1f}", max(line["round_trips"].values())) for name, line in services.items()}


def measure_site(site: str) -> list[str]:
    """Print the cost of each service of the site, compared with stock modules. Return the budget violations."""
    stats = run_statistics(CHECKOUT / "inventories" / site, CHECKOUT / "playbooks/site.yml")
    services = {name: line for name, line in stats["services"].items() if (CHECKOUT / "roles" / name).is_dir()}
    baseline = measure_stock(site, {name: list(line["round_trips"]) for name, line in services.items()})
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
                *(max(trips.values()), *baseline.get(name, ("-", "-"))),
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


def compare(title: str, before: growth.Cost, after: growth.Cost, measure: str, share: float | None) -> list[str]:
    """Print the costs of the release and of this checkout. Return the violations of the budget for one measure."""
    print(f"\nDeployment with no changes: {title}")
    rows = [(RELEASE, before), ("this checkout", after)]
    table(("", "seconds", "CPU s", "MB"), [(name, *(f"{one:.1f}" for one in astuple(cost))) for name, cost in rows])
    ratio = getattr(after, measure) / getattr(before, measure)
    print(f"ratio of {measure}: {ratio:.2f}", flush=True)
    violations = []
    if share and ratio > share:
        violations.append(f"{title}: {ratio:.2f} of the time of {RELEASE}; the budget is {share}")
    if after.megabytes > MEGABYTES:
        violations.append(f"{title}: {after.megabytes:.0f} MB; the budget is {MEGABYTES}")
    return violations


def compare_on_lab(site: str, release: Path) -> list[str]:
    """Start the lab, and deploy it with the release and then with this checkout. Return the budget violations."""
    name = [f"LAB={os.environ['HOLDFAST_LAB']}"] if "HOLDFAST_LAB" in os.environ else []
    subprocess.run(["make", "lab", f"SITE={site}", *name], cwd=CHECKOUT, check=True)
    lab = running()
    if any(lab.lab.home.glob("secrets/*")) or not (release / "inventories" / site).is_dir():
        print(f"NOT COMPARED on the lab: that needs a site that {RELEASE} has, and new hosts (make lab-down)")
        released.make(lab, str(CHECKOUT), "site", "ARGS=")
        return []
    if site == "full":  # only the release has the sources of its collector
        released.make(lab, str(release), "mirror", "NAMES=collector", "ARGS=")
    costs = []
    for checkout in (release, CHECKOUT):
        print(f"Deploying the lab from {checkout}", flush=True)
        released.make(lab, str(checkout), "site", "ARGS=")
        environment = growth.environment_of(checkout) | {"HOLDFAST_LAB": lab.name, "HOLDFAST_LAB_HOME": str(lab.home)}
        for _ in range(2):  # the first run after a change fills the result cache
            cost = growth.deploy(checkout, checkout / "inventories" / site, environment)
        costs.append(cost)
    return compare(f"{site} on the lab", *costs, "seconds", SHARES.get(site))


def compare_simulated(site: str, hosts: int, release: Path) -> list[str]:
    """Compare the controller's load with simulated hosts. Return the budget violations."""
    (_, before), (count, after) = (growth.measure(checkout, site, hosts) for checkout in (release, CHECKOUT))
    share = MANY_HOSTS_SHARE if count >= MANY_HOSTS else None
    return compare(f"{site} with {count} simulated hosts", before, after, "cpu_seconds", share)


def report(violations: Sequence[str]) -> int:
    """Print the budget violations, and return the exit code."""
    for line in violations:
        print(f"OVER BUDGET: {line}")
    return 1 if violations else 0


def main() -> int:
    """Run all benchmarks. Return 1 if any exceeds its budget."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--site", default="lab", help="directory under inventories/")
    parser.add_argument("--simulated", action="store_true", help="only compare the site on simulated hosts; no lab")
    parser.add_argument("--hosts", type=int, help=f"simulated hosts (default: {MANY_HOSTS}; --simulated: the site's)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as release:
        released.export(RELEASE, release)
        if options.simulated:
            return report(compare_simulated(options.site, options.hosts or 0, Path(release)))
        violations = compare_on_lab(options.site, Path(release)) + measure_site(options.site)
        violations += compare_simulated("lab", options.hosts or MANY_HOSTS, Path(release))
    for path in sorted(Path(__file__).parent.glob("bench_*.py")):
        print(f"\n{path.stem.removeprefix('bench_')}", flush=True)
        result = subprocess.run([sys.executable, "-m", f"tests.bench.{path.stem}"], cwd=CHECKOUT, check=False)
        violations += [f"{path.name} failed with {result.returncode}"] if result.returncode else []
    return report(violations)


if __name__ == "__main__":
    sys.exit(main())
