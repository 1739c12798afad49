# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Benchmark reconciling a large declared state when nothing changes: `python -m tests.bench.bench_state`.

Runs on the lab named by HOLDFAST_LAB. In addition to what the site declares, it creates 1,000 quorum queues, 200 users
and 200 policies in RabbitMQ and 5,000 keys in Consul, compares them three times, and removes them. The seconds are
those of the one reconciling task, including Ansible's overhead.
"""

from __future__ import annotations

import json
import sys
import tempfile
from pathlib import Path
from typing import Any

import yaml

from tests.bench.run import run_statistics
from tests.lab.running import RunningLab, running

#: The reconciling task of each role, with the benchmark's objects added to the declared ones.
TASKS: dict[str, dict[str, Any]] = {
    "rabbitmq": {
        "holdfast.platform.rabbitmq_state": {
            "vhosts": "{{ rabbitmq_vhosts | combine(__rabbitmq_own_vhosts, bench_vhosts) | to_json }}",
            "users": "{{ __rabbitmq_accounts + bench_users }}",
            "confirm_data_loss": ["rabbitmq/bench"],
        },
        "module_defaults": {"holdfast.platform.rabbitmq_state": "{{ __rabbitmq_access }}"},
    },
    "consul": {
        "holdfast.platform.consul_state": {"kv": "{{ consul_kv | combine(bench_keys) }}"},
        "module_defaults": {"holdfast.platform.consul_state": "{{ __consul_state }}"},
    },
}
EMPTY_STATE: dict[str, Any] = {"bench_vhosts": {}, "bench_users": [], "bench_keys": {}}
LARGE_STATE: dict[str, Any] = {
    "bench_vhosts": {
        "bench": {
            "queues": {f"queue-{number}": {} for number in range(1000)},
            "policies": {
                f"policy-{number}": {"pattern": f"^queue-{number}$", "definition": {"max-length": 1000 + number}}
                for number in range(200)
            },
        }
    },
    "bench_users": [
        {"name": f"bench-{number}", "password": f"of {number}", "permissions": {"bench": {"read": ".*"}}}
        for number in range(200)
    ],
    "bench_keys": {f"bench/{number}": number for number in range(5000)},
}


def play(service: str) -> list[dict[str, Any]]:
    """Return a play with only the reconciling task. The role is imported only for its variables."""
    role = {"name": f"holdfast.platform.{service}", "tasks_from": "verify.yml"}
    return [
        {
            "name": service,
            "hosts": service,
            "gather_facts": False,
            "become": True,
            "tasks": [
                {"name": "Load the role's variables", "ansible.builtin.import_role": role, "when": False},
                {"name": "Compare", "run_once": True, **TASKS[service]},
            ],
        }
    ]


def measure(lab: RunningLab, service: str) -> bool:
    """Print the seconds of each round. Return whether the comparison rounds changed nothing."""
    unchanged = True
    with tempfile.TemporaryDirectory() as directory:
        playbook, variables = Path(directory, "play.yml"), Path(directory, "variables.json")
        playbook.write_text(yaml.safe_dump(play(service)), encoding="utf-8")
        for phase, extra_vars in (("created", LARGE_STATE), *[("compared", LARGE_STATE)] * 3, ("removed", EMPTY_STATE)):
            variables.write_text(json.dumps(extra_vars), encoding="utf-8")
            stats = run_statistics(lab.inventory, playbook, "--extra-vars", f"@{variables}")["services"][service]
            trips = max(stats["round_trips"].values())
            print(f"{service:<10}{phase:<10}{stats['seconds']:>7.1f} s{trips:>4} round trips", flush=True)
            unchanged = unchanged and (phase != "compared" or not stats["changed"])
    return unchanged


def main() -> int:
    """Measure the services that the lab has."""
    lab = running()
    deployed = [service for service in TASKS if lab.group(service)]
    for service in sorted(TASKS.keys() - set(deployed)):
        print(f"SKIPPED {service}: not deployed in the site {lab.site}")
    unchanged = [measure(lab, service) for service in deployed]
    return 0 if all(unchanged) else 1


if __name__ == "__main__":
    sys.exit(main())
