# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test interface to a running lab: its hosts, commands on them, and Ansible runs against them."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from docker.models.containers import Container

from . import engine
from .cli import DEFAULT
from .lab import Lab
from .machine import CHECKOUT, LabError

ROOT = CHECKOUT
BIN_DIRECTORY = Path(sys.executable).parent
#: Quoted for `pgrep -f` on a host. A pipelined module is a Python process without arguments.
ANSIBLE_MODULES = "'[A]nsiballZ|^/usr/bin/python3[.0-9]*$'"


@dataclass(frozen=True)
class RunningLab:
    """A running lab: its host containers by name, and methods to access them."""

    lab: Lab
    site: str
    containers: dict[str, Container] = field(repr=False)
    timeout: float = 1800  # of a command, in seconds

    @property
    def name(self) -> str:
        return self.lab.name

    @property
    def home(self) -> Path:
        """The directory that contains all labs (HOLDFAST_LAB_HOME)."""
        return self.lab.home.parent

    @property
    def inventory(self) -> Path:
        return ROOT / "inventories" / self.site

    def address(self, host: str) -> str:
        return str(self.containers[host].labels["holdfast.address"])

    def ssh(self, host: str, command: str, *, check: bool = True) -> subprocess.CompletedProcess[str]:
        """Run a shell command on a host as the lab user, who has sudo."""
        argv = [*self.lab.ssh_command(self.address(host)), command]
        return subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=check, timeout=120)

    def run(self, host: str, command: str, stdin: str = "", *, check: bool = True, timeout: float = 60) -> str:
        """Run a shell command as root on a host and return its output.

        Uses `docker exec`, which is 20 times faster than SSH and unaffected by partitions. On failure, raises LabError
        with the error output; without `check`, returns the output instead.
        """
        argv = ["docker", "exec", "-i", str(self.containers[host].name), "bash", "-c", command]
        result = subprocess.run(argv, input=stdin, capture_output=True, text=True, check=False, timeout=timeout)
        if result.returncode and check:
            raise LabError(
                f"{host}: {command[:200]}: exit {result.returncode}: {result.stderr.strip() or result.stdout.strip()}"
            )
        return result.stdout

    def secret(self, path: str) -> str:
        """Read a secret of the lab's site, as its owner would."""
        return str(self.evaluate(f"lookup('holdfast.platform.secret', '{path}')"))

    def credential(self, path: str) -> tuple[str, str]:
        """Return the current user and password, as an application would read them from its credential file."""
        credentials = self.evaluate(f"lookup('holdfast.platform.credentials', [{{'secret': '{path}'}}]) | first")
        return str(credentials["user"]), str(credentials["password"])

    def evaluate(self, expression: str) -> Any:
        """Evaluate a Jinja expression in the lab's inventory."""
        argv = [
            "ansible",
            "-i",
            str(self.inventory),
            "all[0]",
            "-m",
            "ansible.builtin.debug",
            "-a",
            json.dumps({"msg": f"{{{{ {expression} }}}}"}),
        ]
        environment = self.environment(ANSIBLE_STDOUT_CALLBACK="ansible.builtin.oneline")
        output = subprocess.run(argv, cwd=ROOT, env=environment, capture_output=True, text=True, check=True).stdout
        return json.loads(output.split("=>", 1)[1])["msg"]

    def group(self, name: str) -> list[str]:
        """Return the sorted hosts of an inventory group."""
        argv = ["ansible", "-i", str(self.inventory), name, "--list-hosts"]
        output = subprocess.run(
            argv, cwd=ROOT, env=self.environment(), capture_output=True, text=True, check=True
        ).stdout
        return sorted(output.split()[2:])  # after "hosts (3):"

    def postgresql_version(self, host: str = "data-a1") -> int:
        """Return the major version of PostgreSQL that is installed on a host."""
        return int(self.run(host, "ls /usr/lib/postgresql"))

    def redis_flavor(self, host: str = "data-a1") -> str:
        """Return `redis` or `valkey`, whichever is installed on a host."""
        return self.run(host, "test -x /usr/bin/valkey-server && echo valkey || echo redis").strip()

    def environment(self, **more: str) -> dict[str, str]:
        """Return the environment for a run from this checkout, without the caller's Ansible and make settings."""
        ignored_prefixes = ("ANSIBLE_", "HOLDFAST_", "MAKE", "MFLAGS")
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(ignored_prefixes)}
        return inherited | {
            "HOLDFAST_PYTHON": f"{sys.version_info.major}.{sys.version_info.minor}",  # or `make` could replace .venv
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "HOLDFAST_LAB": self.name,
            "HOLDFAST_LAB_HOME": str(self.home),
            "PATH": f"{BIN_DIRECTORY}:{os.environ['PATH']}",
            **more,
        }

    def play(self, playbook: Path, *options: str, **environment: str) -> subprocess.CompletedProcess[str]:
        """Run a playbook from the checkout against the lab."""
        return self.command(BIN_DIRECTORY / "ansible-playbook", "-i", self.inventory, playbook, *options, **environment)

    def make(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        """Run make in the checkout against the lab, as a user would."""
        return self.command("make", f"LAB={self.name}", f"SITE={self.site}", *arguments)

    def command(self, *argv: Path | str, **environment: str) -> subprocess.CompletedProcess[str]:
        """Run a command in the checkout with the lab's settings."""
        return subprocess.run(
            argv,
            cwd=ROOT,
            env=self.environment(**environment),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
            timeout=self.timeout,
        )

    def play_and_kill(self, playbook: Path, *options: str, when: str | Callable[[str], bool], after: float = 0) -> str:
        """Run a playbook, then kill the controller and all its descendants. Return the output so far.

        The kill happens `after` seconds after the output contains the string `when` or satisfies the predicate `when`.
        Raises LabError if the run ends before that.
        """
        should_kill = when if callable(when) else lambda output: when in output
        argv: list[Path | str] = [BIN_DIRECTORY / "ansible-playbook", "-i", self.inventory, playbook, *options]
        with tempfile.NamedTemporaryFile("w") as out:
            run = subprocess.Popen(
                argv, cwd=ROOT, env=self.environment(PYTHONUNBUFFERED="1"), stdin=subprocess.DEVNULL, stdout=out,
                stderr=subprocess.STDOUT, start_new_session=True,
            )  # fmt: skip
            try:
                deadline = time.monotonic() + 900
                while True:
                    finished = run.poll() is not None or time.monotonic() > deadline
                    output = Path(out.name).read_text(encoding="utf-8", errors="replace")
                    if should_kill(output):
                        break
                    if finished:
                        raise LabError(f"{playbook.name} could not be killed in time: {output[-3000:]}")
                    time.sleep(0.05)
                time.sleep(after)
            finally:
                for pid in process_tree(run.pid):
                    with suppress(ProcessLookupError):
                        os.kill(pid, signal.SIGKILL)
                run.wait()
        return output

    def renew(self, host: str) -> None:
        """Replace a host with a fresh one, as if the machine had been reinstalled."""
        previous = self.containers[host]
        assert previous.client
        self.lab.renew(host)
        self.containers[host] = previous.client.containers.get(str(previous.name))

    def stop(self, host: str) -> None:
        """Kill a host, as in a power failure."""
        self.containers[host].kill(signal="SIGKILL")

    def start(self, host: str, seconds: float = 60) -> None:
        """Start a host and wait for SSH."""
        self.containers[host].start()
        deadline = time.monotonic() + seconds
        while self.ssh(host, "true", check=False).returncode:
            assert time.monotonic() < deadline, f"cannot log in to {host} {seconds:.0f} s after starting it"
            time.sleep(0.5)


def process_tree(pid: int) -> list[int]:
    """Return a process and all its descendants.

    Ansible's workers run in their own sessions, so the process group contains only the parent. An orphaned worker
    would wait forever to deliver its result.
    """
    try:
        children = Path(f"/proc/{pid}/task/{pid}/children").read_text(encoding="ascii").split()
    except OSError:
        return [pid]
    return [pid, *(member for child in children for member in process_tree(int(child)))]


def running(name: str = "") -> RunningLab:
    """Return the named lab, or the one in HOLDFAST_LAB. Raises LabError if it is not up."""
    lab = Lab(name or os.environ.get("HOLDFAST_LAB") or DEFAULT)
    state = lab.home / "lab.json"
    client = engine.connect()
    if client is None or not state.is_file():
        raise LabError(f"lab '{lab.name}' is not up: `make lab LAB={lab.name}`")
    return RunningLab(lab, json.loads(state.read_text(encoding="utf-8"))["site"], lab.containers(client))
