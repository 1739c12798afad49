# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the controller's load in a deployment that changes nothing, with any number of simulated hosts."""

from __future__ import annotations

import json
import os
import resource
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import yaml

BIN_DIRECTORY = Path(sys.executable).parent
HOST = Path(__file__).with_name("simulated_host.py")


@dataclass(frozen=True)
class Cost:
    """What a run costs the controller. megabytes: the peak of all its processes, with shared pages counted once."""

    seconds: float
    cpu_seconds: float
    megabytes: float


def environment_of(checkout: Path) -> dict[str, str]:
    """Return the environment in which Ansible uses the collection and the settings of this checkout."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    return inherited | {"ANSIBLE_CONFIG": str(checkout / "ansible.cfg")}


def megabytes_of(process: int) -> float:
    """Return the proportional set size of a process and its descendants."""
    with suppress(OSError, IndexError):  # it has exited
        own = Path(f"/proc/{process}/smaps_rollup").read_text(encoding="utf-8").partition("\nPss:")[2].split()[0]
        children = Path(f"/proc/{process}/task/{process}/children").read_text(encoding="utf-8").split()
        return int(own) / 1024 + sum(megabytes_of(int(child)) for child in children)
    return 0


def deploy(checkout: Path, inventory: Path, environment: Mapping[str, str]) -> Cost:
    """Run a checkout's `site` playbook and return its cost. Exits with the output if it fails."""
    argv = [BIN_DIRECTORY / "ansible-playbook", "-i", inventory, "playbooks/site.yml"]
    before, began, peak = resource.getrusage(resource.RUSAGE_CHILDREN), time.monotonic(), 0.0
    with tempfile.TemporaryFile("w+") as output:
        run = subprocess.Popen(
            argv, cwd=checkout, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output
        )
        while run.returncode is None:
            peak = max(peak, megabytes_of(run.pid))
            with suppress(subprocess.TimeoutExpired):
                run.wait(1)
        if run.returncode:
            output.seek(0)
            raise SystemExit(f"{output.read()}\nthe deployment from {checkout} failed with {run.returncode}")
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return Cost(time.monotonic() - began, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, peak)


class SimulatedSite:
    """A copy of one of a checkout's lab inventories in an empty directory, whose hosts are simulated."""

    def __init__(self, checkout: Path, site: str, directory: Path) -> None:
        self.checkout, self.inventory, self.hosts = checkout, directory / "inventory", directory / "hosts"
        shutil.copytree(checkout / "inventories" / site, self.inventory)
        (directory / "simulated").mkdir()
        (directory / "simulated/vault-password").write_text("simulated\n", encoding="utf-8")
        vendor_key = directory / "mirror/elasticsearch/key.asc"  # the controller reads it from the lab's package cache
        vendor_key.parent.mkdir(parents=True)
        vendor_key.write_text("-----BEGIN PGP PUBLIC KEY BLOCK-----\n", encoding="utf-8")
        state = {"network": self._site()["network"], "packages_proxy": directory.as_uri()}
        (directory / "simulated/lab.json").write_text(json.dumps(state), encoding="utf-8")
        self.hosts.mkdir()
        key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", "key"]
        argv = ["openssl", "req", "-new", *key, "-subj", "/CN=simulated", "-out", "request"]
        subprocess.run(argv, cwd=self.hosts, capture_output=True, check=True)
        ssh = directory / "ssh"
        ssh.write_text(f'#!/bin/sh\nexec {shlex.join([sys.executable, "-IS", str(HOST)])} "$@"\n', encoding="utf-8")
        ssh.chmod(0o755)
        self.environment = environment_of(checkout) | {
            "ANSIBLE_SSH_EXECUTABLE": str(ssh),
            "HOLDFAST_LAB": "simulated",
            "HOLDFAST_LAB_HOME": str(directory),
            "SIMULATED_HOSTS": str(self.hosts),
        }

    def _site(self) -> Any:
        return yaml.safe_load((self.inventory / "site.yml").read_text(encoding="utf-8"))

    def add_hosts(self, count: int) -> int:
        """Add at least `count` hosts without services, evenly across the zones. Returns the size of the site."""
        site = self._site()
        if count > 0:
            zones = list(site["zones"])
            generator = {"zones": zones, "per_zone": -(-count // len(zones)), "first": 151}
            site["pools"]["more"] = {"tier": "app", "generate": generator}
            (self.inventory / "site.yml").write_text(yaml.safe_dump(site, sort_keys=False), encoding="utf-8")
        argv = [BIN_DIRECTORY / "ansible-inventory", "-i", self.inventory, "--list"]
        listing = subprocess.run(argv, cwd=self.checkout, env=self.environment, stdout=subprocess.PIPE, check=True)
        hosts = json.loads(listing.stdout)["_meta"]["hostvars"]
        for name, variables in hosts.items():
            (self.hosts / variables["address"]).mkdir(exist_ok=True)
            (self.hosts / variables["address"] / "name").write_text(name, encoding="utf-8")
        return len(hosts)

    def deploy(self) -> Cost:
        """Deploy the site, and return the cost without the CPU time of the hosts."""
        for file in (*self.hosts.glob("*/cpu"), *self.hosts.glob("*/calls")):
            file.unlink()
        cost = deploy(self.checkout, self.inventory, self.environment)
        hosts = sum(float(line) for file in self.hosts.glob("*/cpu") for line in file.read_bytes().split())
        return replace(cost, cpu_seconds=cost.cpu_seconds - hosts)


def measure(checkout: Path, site: str, hosts: int) -> tuple[int, Cost]:
    """Return the number of hosts, at least `hosts`, and the cost of a run after the one that fills all caches."""
    with tempfile.TemporaryDirectory() as directory:
        simulated = SimulatedSite(checkout, site, Path(directory))
        count = simulated.add_hosts(hosts - simulated.add_hosts(0))
        simulated.deploy()
        return count, simulated.deploy()
