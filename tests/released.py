# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Deploy the running lab with an earlier release, then upgrade it: ``python -m tests.released deploy|upgrade``.

`deploy` runs the release's own code in its own environment, writes data and takes backups. `upgrade` runs this
checkout with the release's inventory, unchanged.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from datetime import UTC, datetime
from pathlib import Path

from tests.chaos.services.elasticsearch import Elasticsearch
from tests.chaos.services.postgresql import PostgreSQL
from tests.chaos.services.rabbitmq import RabbitMQ
from tests.chaos.services.redis import Redis
from tests.lab.running import ROOT, RunningLab, running
from tests.logs import Logs
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually

#: The release that deploys each site.
RELEASES = {"lab": "f6f0da5", "full": "ff3bdb2"}
MEMBERS = ("data-a1", "data-b1", "data-c1")
#: Units that clients are connected to. An upgrade of Holdfast must restart none of them.
UNITS = (
    "consul", "elasticsearch", "etcd", "haproxy", "patroni", "pgbouncer", "rabbitmq-server", "redis-sentinel",
    "redis-server",
)  # fmt: skip


def start_times(lab: RunningLab) -> dict[str, str]:
    """Return when each unit of each member started; 0 for a unit that the site does not have."""
    return {
        f"{host} {unit}": lab.run(host, f"systemctl show -P ExecMainStartTimestampMonotonic {unit}").strip()
        for host in MEMBERS
        for unit in UNITS
    }


def state_file(lab: RunningLab) -> Path:
    """Return the file with the backup time and the start times from before the upgrade."""
    return lab.lab.home / "released.json"


def released_inventory(lab: RunningLab) -> Path:
    """Return where the release's inventory is kept."""
    return lab.lab.home / "released-inventory"


def consul_kv(lab: RunningLab, arguments: str) -> str:
    """Run `consul kv` on a server, with the management token."""
    settings = "CONSUL_HTTP_ADDR=https://127.0.0.1:8501 CONSUL_CACERT=/etc/holdfast/ca.crt CONSUL_HTTP_TOKEN=$(cat)"
    return lab.run(MEMBERS[0], f"{settings} consul kv {arguments}", lab.secret("consul/management")).strip()


def export(commit: str, directory: str) -> None:
    """Unpack a release. Raises CalledProcessError if the history lacks the commit."""
    packed = subprocess.run(["git", "archive", commit], cwd=ROOT, stdout=subprocess.PIPE, check=True).stdout
    subprocess.run(["tar", "-x"], cwd=directory, input=packed, check=True)


def make(lab: RunningLab, directory: str, target: str, *variables: str) -> None:
    """Run a target of the release, without this run's settings. Exits with its output if it fails."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "HOLDFAST_", "MAKE"))}
    done = subprocess.run(
        ["make", target, f"LAB={lab.name}", f"SITE={lab.site}", *variables],
        cwd=directory, env=kept | {"HOLDFAST_LAB_HOME": str(lab.home)}, capture_output=True, text=True, check=False,
    )  # fmt: skip
    if done.returncode:
        sys.exit(f"{done.stderr[-1000:]}\n{done.stdout[-3000:]}")


def write(lab: RunningLab, value: str) -> None:
    """Store a value in every database of the site."""
    database, cache = PostgreSQL(lab), Redis(lab)
    database.sql(database.leader(), f"CREATE TABLE {value} AS SELECT generate_series(1, 1000) AS number")
    cache.cli(cache.leader(), f"set kept {value}")
    if lab.site == "full":
        consul_kv(lab, f"put kept {value}")
        assert Elasticsearch(lab).api(MEMBERS[0], "/orders-kept/_doc/1?refresh=true", "PUT", {"item": value})
        message = {"routing_key": "orders", "payload": value, "payload_encoding": "string", "properties": {}}
        assert RabbitMQ(lab).api(MEMBERS[0], "/exchanges/app/amq.default/publish", "POST", message)["routed"]


def write_logs(lab: RunningLab, stage: str) -> None:
    """Write one line to a member's journal, and one to a log file. The text is no argument, which sudo would log."""
    lab.run(MEMBERS[1], "logger", f"takeover journal {stage}\n")
    lab.run(MEMBERS[1], "cat >> /var/log/elasticsearch/takeover_server.json", f"takeover file {stage}\n")


def leave_logs(lab: RunningLab) -> None:
    """Leave the release's collector stopped, with lines that it has delivered, queued and not yet read."""
    host, queue = MEMBERS[1], "/var/lib/holdfast/collector/exporter_elasticsearch__logs"
    write_logs(lab, "delivered")
    for source in ("journal", "file"):
        Logs(lab).wait_for_record(f"takeover {source} delivered")
    with Logs(lab).disconnected(host):
        write_logs(lab, "queued")
        found = f"grep -aoE 'takeover [a-z]+ queued' {queue} | sort -u | wc -l"
        eventually(lambda: int(lab.run(host, found)) == 2, 30, "both lines are queued")
        lab.run(host, "systemctl stop holdfast-collector")
    write_logs(lab, "unread")


def deploy(lab: RunningLab) -> None:
    """Deploy with the release. `released` is written before the backup, and `later` after it."""
    with tempfile.TemporaryDirectory() as directory:
        export(RELEASES[lab.site], directory)
        shutil.copytree(Path(directory, "inventories", lab.site), released_inventory(lab))
        if lab.site == "full":  # only the release has the sources of its collector
            make(lab, directory, "mirror", "NAMES=collector", "ARGS=")
        make(lab, directory, "site")
        write(lab, "released")
        make(lab, directory, "backup")
    backup_time = datetime.now(UTC).isoformat(sep=" ", timespec="seconds")
    write(lab, "later")
    if lab.site == "full":
        leave_logs(lab)
    state = {"backup_time": backup_time, "start_times": start_times(lab)}
    state_file(lab).write_text(json.dumps(state), encoding="utf-8")


def upgrade(lab: RunningLab) -> None:
    """Run this checkout twice with the release's inventory. The second run must change nothing."""
    argv = ["ansible-playbook", "-i", str(released_inventory(lab)), "playbooks/site.yml"]
    first = lab.command(*argv, "--diff")
    # Molecule shows only the end of the output, and the run continues with the other hosts after a failure.
    if first.returncode and (failures := re.findall(r"^  (?:failed|unreachable) .*(?:\n {6}.*)*", first.stdout, re.M)):
        sys.exit("\n".join(failures))
    print(assert_succeeded(first))
    assert_unchanged(lab.command(*argv))


if __name__ == "__main__":
    {"deploy": deploy, "upgrade": upgrade}[sys.argv[1]](running())
