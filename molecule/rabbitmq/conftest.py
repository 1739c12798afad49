# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster fixture for this scenario's tests."""

from __future__ import annotations

import subprocess
from typing import Any

import pytest

from tests.chaos.services.rabbitmq import RabbitMQ
from tests.integration.conftest import ROOT, RunningLab
from tests.waiting import eventually

MEMBERS = ("data-a1", "data-b1", "data-c1")
#: Resets a host as if it never had the service, except for the packages.
EMPTY = (
    "systemctl disable -q --now rabbitmq-server holdfast-backup-rabbitmq.timer;"
    " rm -rf /var/lib/rabbitmq/mnesia/* /var/lib/holdfast/{rabbitmq,backup/rabbitmq} /etc/rabbitmq/*"
    " /etc/holdfast/{rabbitmq,backup/rabbitmq}"
)


class Cluster(RabbitMQ):
    """The cluster of a running lab, with test helpers."""

    def play(self, name: str, *options: str) -> subprocess.CompletedProcess[str]:
        """Run a site playbook for RabbitMQ only."""
        return self.lab.play(ROOT / "playbooks" / f"{name}.yml", "--tags", "rabbitmq", *options)

    def send(self, queue: str, *texts: str, host: str = MEMBERS[0]) -> None:
        """Publish messages to a queue as the administrator."""
        for text in texts:
            persistent = {"properties": {"delivery_mode": 2}, "payload_encoding": "string"}
            body = {**persistent, "routing_key": queue, "payload": text}
            assert self.api(host, "/exchanges/app/amq.default/publish", "POST", body) == {"routed": True}

    def consume(self, queue: str, host: str = MEMBERS[0]) -> list[str]:
        """Consume all messages from a queue."""
        request = {"count": 100000, "ackmode": "ack_requeue_false", "encoding": "auto"}
        messages: list[dict[str, Any]] = self.api(host, f"/queues/app/{queue}/get", "POST", request)
        return [message["payload"] for message in messages]

    def start_time(self, host: str) -> str:
        """Return the start time of a member's server."""
        return self.lab.run(host, "systemctl show -P ExecMainStartTimestampMonotonic rabbitmq-server").strip()

    def wait_until_healthy(self) -> None:
        """Wait until all members are running and all replicas are in sync."""
        eventually(lambda: not self.sync_problem(), 180, "the cluster is healthy", pause=1)


@pytest.fixture(scope="session")
def rabbitmq(lab: RunningLab) -> Cluster:
    return Cluster(lab)


@pytest.fixture(autouse=True)
def _administrator_permissions(rabbitmq: Cluster) -> None:
    """Let the administrators use the tests' virtual host. A test that bootstraps a new cluster loses the grants."""
    for user in ("holdfast", "holdfast_b"):
        rabbitmq.api(MEMBERS[0], f"/permissions/app/{user}", "PUT", {"configure": ".*", "write": ".*", "read": ".*"})
