# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time the task that reconciles 1,000 unchanged topics, including Ansible's start, on a running lab of the site kafka.

HOLDFAST_SITE=kafka python -m tests.bench.bench_kafka
"""

from __future__ import annotations

import json
import sys
import tempfile
import time
from pathlib import Path

from tests.lab.running import running
from tests.runs import assert_succeeded, assert_unchanged

TOPICS = {f"bench-{number}": {"partitions": 1, "settings": {"retention.ms": 60000}} for number in range(1000)}
TASK = {"ansible.builtin.import_role": {"name": "holdfast.platform.kafka", "tasks_from": "main/state.yml"}}


def main() -> None:
    """Create the topics, which stay, and print the times of three further runs."""
    with tempfile.TemporaryDirectory() as work:
        playbook, variables, lab = Path(work, "topics.yml"), Path(work, "topics.json"), running()
        playbook.write_text(json.dumps([{"hosts": "kafka", "become": True, "gather_facts": False, "tasks": [TASK]}]))
        variables.write_text(json.dumps({"kafka_topics": TOPICS}))
        assert_succeeded(lab.play(playbook, "-e", f"@{variables}"))
        time.sleep(30)  # the brokers are still creating the logs
        for _ in range(3):
            started = time.monotonic()
            assert_unchanged(lab.play(playbook, "-e", f"@{variables}"))
            sys.stdout.write(f"{len(TOPICS)} unchanged topics: {time.monotonic() - started:.1f} s\n")


if __name__ == "__main__":
    main()
