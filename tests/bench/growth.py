# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the controller's load for a large site, using simulated hosts.

A lab run that changes nothing is recorded. Additional hosts replay the responses of the host with the fewest services.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import yaml

CHECKOUT = Path(__file__).resolve().parents[2]
ANSWERS = Path(__file__).with_name("answers")
SIZES = (0, 21, 93, 193)

Run = Callable[..., dict[str, Any]]


def listing(inventory: Path) -> dict[str, Any]:
    """Return the parsed output of `ansible-inventory --list`."""
    process = subprocess.run(
        [Path(sys.executable).with_name("ansible-inventory"), "-i", inventory, "--list"],
        env=os.environ | {"ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg")},
        capture_output=True,
        check=True,
    )
    result: dict[str, Any] = json.loads(process.stdout)
    return result


def smallest_host(inventory: Path) -> tuple[str, dict[str, Any]]:
    """Return the host with the fewest services, and its variables."""
    result = listing(inventory)
    hosts = result.pop("_meta")["hostvars"]
    groups = [group.get("hosts", []) for group in result.values()]
    name = min(sorted(hosts), key=lambda host: sum(host in group for group in groups))
    return name, hosts[name]


def write_larger_inventory(inventory: Path, target: Path, like: dict[str, Any], count: int) -> None:
    """Copy the inventory and add `count` hosts across its zones. `like` holds the variables of the host they mimic."""
    shutil.copytree(inventory, target)
    site = yaml.safe_load((target / "site.yml").read_text(encoding="utf-8"))
    if count:
        zones = list(site["zones"])
        generator = {"zones": zones, "per_zone": -(-count // len(zones)), "first": 151}
        site["pools"]["more"] = {"tier": like["tier"], "generate": generator}
    (target / "site.yml").write_text(yaml.safe_dump(site, sort_keys=False), encoding="utf-8")


def measure_sizes(site: str, run: Run) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yield the number of hosts and the run statistics for each size.

    `run` takes an inventory, and environment variables as keyword arguments.
    """
    inventory = CHECKOUT / "inventories" / site
    name, like = smallest_host(inventory)
    with tempfile.TemporaryDirectory() as directory:
        replay_environment = {
            "ANSIBLE_SSH_EXECUTABLE": str(ANSWERS),
            "ANSWERS": directory,
            "ANSWERS_LIKE": like["address"],
            "ANSWERS_LIKE_NAME": name,
        }
        run(inventory, **replay_environment, ANSWERS_KEEP="1")
        for count in SIZES:
            shutil.rmtree(Path(directory, "calls"))
            target = Path(directory, f"with-{count}")
            write_larger_inventory(inventory, target, like, count)
            for host, variables in listing(target)["_meta"]["hostvars"].items():
                Path(directory, f"{variables['address']}.name").write_text(host, encoding="utf-8")
            result = run(target, **replay_environment)
            yield len({host for line in result["services"].values() for host in line["round_trips"]}), result
