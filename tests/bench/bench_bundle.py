# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Benchmark 50 unchanged files on one host: `python tests/bench/bench_bundle.py [--host app-c1] [--times 3]`.

Times three plays: a bare `ping`, one `bundle`, and 50 `template` tasks with the same templates. Each is a separate
`ansible-playbook` process over a warm SSH connection. Every round runs all three in turn, so that load on the machine
affects them equally. The medians must satisfy: bundle <= 1.3 x ping + 0.6 s, and template tasks >= 15 x bundle.
"""

from __future__ import annotations

import argparse
import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import yaml

CHECKOUT = Path(__file__).resolve().parents[2]
FILES = 50
TARGET = "/etc/holdfast-bench"
TEMPLATE = """# {{ ansible_managed }}
[server]
name = {{ inventory_hostname }}
number = NUMBER
{% for port in ports %}
listen = {{ address | default('127.0.0.1') }}:{{ port }}
{% endfor %}
"""


def write_role(role: Path) -> None:
    """Write a role with 50 small templates, one bundle task for all of them, and one template task for each."""
    (role / f"templates{TARGET}").mkdir(parents=True)
    (role / "tasks").mkdir()
    templates = []
    for number in range(FILES):
        name = f"{TARGET}/service-{number}.conf"
        (role / f"templates{name}.j2").write_text(TEMPLATE.replace("NUMBER", str(number)))
        task = {"src": f"{name[1:]}.j2", "dest": name, "mode": "0644"}
        templates.append({"name": f"Write {name}", "ansible.builtin.template": task})
    (role / "tasks" / "template.yml").write_text(yaml.safe_dump(templates))
    tasks: dict[str, dict[str, object]] = {
        "ping": {"name": "Ping", "ansible.builtin.ping": {}},
        "bundle": {"name": "Apply", "holdfast.platform.bundle": {"name": "bench"}},
        "remove": {"name": "Remove", "ansible.builtin.command": f"rm -rf {TARGET} /var/lib/holdfast/bundles/bench"},
    }
    for name, content in tasks.items():
        (role / "tasks" / f"{name}.yml").write_text(yaml.safe_dump([content]))


def play(directory: Path, what: str, host: str) -> float:
    """Run one play and return its duration in seconds. Exit if it fails, or changes anything after the warm-up."""
    role = {"name": "bench", "tasks_from": what}
    tasks = [{"name": "Run the benchmark tasks", "ansible.builtin.import_role": role, "vars": {"ports": [80, 443]}}]
    playbook = directory / f"{what}.yml"
    playbook.write_text(yaml.safe_dump([{"hosts": host, "gather_facts": False, "become": True, "tasks": tasks}]))
    environment = os.environ | {
        "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
        "ANSIBLE_ROLES_PATH": str(directory / "roles"),
        "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
    }
    argv: list[Path | str] = [
        Path(sys.executable).parent / "ansible-playbook",
        "-i",
        CHECKOUT / "inventories" / "lab",
        playbook,
    ]
    started = time.monotonic()
    result = subprocess.run(argv, env=environment, cwd=CHECKOUT, capture_output=True, text=True, check=False)
    seconds = time.monotonic() - started
    if result.returncode:
        raise SystemExit(f"{what} failed:\n{result.stdout}{result.stderr}")
    if what in ("bundle", "template") and " changed=0 " not in result.stdout and (directory / "warm").exists():
        raise SystemExit(f"{what} reported changes, but none were expected:\n{result.stdout}")
    return seconds


def main() -> None:
    """Print the medians and their ratio. Fail if a limit is not met."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--host", default="app-c1")
    parser.add_argument("--times", type=int, default=3)
    args = parser.parse_args()
    seconds: dict[str, list[float]] = {"ping": [], "bundle": [], "template": []}
    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        write_role(directory / "roles" / "bench")
        try:
            for variant in seconds:  # warms the connection and puts the files in place
                play(directory, variant, args.host)
            (directory / "warm").touch()
            for _ in range(args.times):
                for variant, durations in seconds.items():
                    durations.append(play(directory, variant, args.host))
        finally:
            play(directory, "remove", args.host)
    ping, bundle, template = (statistics.median(durations) for durations in seconds.values())
    limit = 1.3 * ping + 0.6
    print(f"{FILES} unchanged files on one host, seconds (median of {args.times})")
    for variant, durations in seconds.items():
        print(f"  {variant:<10}{statistics.median(durations):7.2f}   {min(durations):.2f} - {max(durations):.2f}")
    print(f"  bundle: limit 1.3 x ping + 0.6 = {limit:.2f}; {template / bundle:.1f} times faster than template tasks")
    if bundle > limit or template < 15 * bundle:
        raise SystemExit("too slow: bundle must be within the limit and at least 15 times faster than template tasks")


if __name__ == "__main__":
    main()
