# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The chaos test adapter for RabbitMQ: client settings, queue leader, sync check and stored messages."""

from __future__ import annotations

import json
import shlex
from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any, ClassVar

from tests.chaos import faults
from tests.chaos.judge import Limits
from tests.chaos.services import Service
from tests.lab.machine import LabError
from tests.waiting import eventually

VHOST = "app"
#: The limits that Holdfast guarantees for the loss of a zone.
ZONE = Limits(gap=10.0)
#: Calls a member's management API as the administrator. Standard input: method, path and body.
API = """
import base64, json, ssl, sys, urllib.request
access = json.load(open("/etc/holdfast/rabbitmq/access.json"))
method, path, body = json.load(sys.stdin)
login = base64.b64encode(f"{access['user']}:{access['password']}".encode()).decode()
headers = {"Authorization": f"Basic {login}", "Content-Type": "application/json"}
data = None if body is None else json.dumps(body).encode()
request = urllib.request.Request(f"{access['url']}/api{path}", data, headers, method=method)
tls = ssl.create_default_context(cafile=access["ca"])
print(urllib.request.urlopen(request, timeout=60, context=tls).read().decode() or "null")
"""
#: Consumes all messages from a queue. A quorum queue delivers at most 2,000 unacknowledged messages.
READ = """
import json, ssl, sys, pika
hosts, vhost, queue, user, password = json.load(sys.stdin)
tls = pika.SSLOptions(ssl.create_default_context(cafile="/etc/holdfast/ca.crt"), "rabbitmq.lab.internal")
who = pika.PlainCredentials(user, password)
channel = pika.BlockingConnection(
    [pika.ConnectionParameters(host, 5671, vhost, who, ssl_options=tls) for host in hosts]
).channel()
for method, _, body in channel.consume(queue, inactivity_timeout=5):
    if method is None:
        break
    print(body.decode())
    channel.basic_ack(method.delivery_tag)
channel.connection.close()
"""


class RabbitMQ(Service):
    """A cluster with one member in each zone."""

    name = "rabbitmq"
    client = Path(__file__).with_name("rabbitmq_client.py")
    queue = ""
    """The queue of the last run."""
    writer = ""
    """The publisher host, which has the client library."""

    @cached_property
    def members(self) -> Sequence[str]:
        return self.lab.group("rabbitmq")

    @cached_property
    def clients(self) -> Sequence[str]:
        return [*self.lab.group("tier_app"), *self.members]

    def api(self, host: str, path: str, method: str = "GET", body: object = None) -> Any:
        """Return a member's API response, or None if the request fails."""
        output = self.lab.run(
            host, f"python3 -c {shlex.quote(API)} 2>/dev/null", json.dumps([method, path, body]), check=False
        )
        return json.loads(output) if output.strip() else None

    def prepare(self, host: str, run: str) -> Mapping[str, Any]:
        self.writer = host
        self.lab.run(host, "python3 -c 'import pika' 2>/dev/null || apt-get -qy install python3-pika >/dev/null")
        if self.queue != f"chaos.{run}":
            # The member on which a queue is declared becomes its leader.
            self.api(self.leader(), f"/queues/{VHOST}/chaos.{run}", "PUT", {"durable": True})
            self.queue = f"chaos.{run}"
            eventually(self.queue_exists_everywhere, 30, "the queue exists on every member", pause=0.5)
        user, password = self.lab.credential("rabbitmq/app")
        return {
            "hosts": [self.lab.address(member) for member in self.members],
            "port": 5671,
            "name": "rabbitmq.lab.internal",
            "ca": "/etc/holdfast/ca.crt",
            "timeout": 3,
            "vhost": VHOST,
            "queue": self.queue,
            "credentials": {"user": user, "password": password},
        }

    def queue_exists_everywhere(self) -> bool:
        """Return whether all members route to the queue. It takes a moment to propagate to the other members."""
        return all(self.api(host, f"/queues/{VHOST}/{self.queue}?columns=name") for host in self.members)

    def leader(self) -> str:
        for host in self.members:
            queue = self.api(host, f"/queues/{VHOST}/{self.queue or 'orders'}?columns=leader")
            leaders = [member for member in self.members if queue and f"@{member}." in str(queue.get("leader"))]
            if leaders:
                return leaders[0]
        raise LabError("no member reports a leader for the queue")

    def sync_problem(self) -> str:
        for host in self.members:
            nodes = self.api(host, "/nodes?columns=name,running")
            if nodes is None:
                return f"{host} does not respond"
            if stopped := [node["name"] for node in nodes if not node.get("running")]:
                return f"{host} reports {', '.join(stopped)} as not running"
        queues = self.api(self.members[0], "/queues?disable_stats=true&columns=name,members,online") or []
        degraded = [queue["name"] for queue in queues if set(queue.get("members", ())) - set(queue.get("online", ()))]
        return f"replicas of {', '.join(degraded[:3])} are not in sync" if degraded else ""

    def present(self, run: str) -> Mapping[str, Sequence[int]]:
        """Return the messages that a consumer receives. Replicas cannot be read individually."""
        hosts = [self.lab.address(member) for member in self.members]
        stdin = json.dumps([hosts, VHOST, f"chaos.{run}", *self.lab.credential("rabbitmq/app")])
        output = self.lab.run(self.writer, f"python3 -c {shlex.quote(READ)}", stdin, timeout=300)
        return {"the queue": [int(number) for number in output.split()]}


class ControllerRestart(faults.ControllerRestart):
    limits = Limits(gap=5.0, in_sync=None)
    unit = "rabbitmq-server"
    setting: ClassVar[Mapping[str, Any]] = {"rabbitmq_settings": {"channel_max": 1000}}


class MemoryAlarm(faults.Fault):
    """An alarm on one member blocks publishers on all members. No message may be confirmed unless it is safe."""

    what = "a member exceeds its memory high watermark"
    limits = Limits(gap=None)
    hold = 15.0
    hold_most = 15.0
    command: ClassVar[str] = "set_vm_memory_high_watermark"
    tight: ClassVar[str] = "absolute 1MB"
    key: ClassVar[str] = "vm_memory_high_watermark.relative"

    def inject(self) -> None:
        self.lab.run(self.victims[0], f"rabbitmqctl {self.command} {self.tight}")

    def heal(self) -> None:
        configured = f"$(sed -n 's/^{self.key} *= *//p' /etc/rabbitmq/rabbitmq.conf)"
        self.lab.run(self.victims[0], f"rabbitmqctl {self.command} {configured}")


class DiskAlarm(MemoryAlarm):
    what = "a member falls below its free disk space limit"
    command = "set_disk_free_limit"
    tight = "100000GB"
    key = "disk_free_limit.absolute"


SERVICE = RabbitMQ
RabbitMQ.faults = {
    **faults.zone_faults(ZONE),
    **faults.server_faults("rabbitmq-server", ZONE, Limits(gap=5.0)),
    "power-loss": faults.PowerLoss,
    "memory-alarm": MemoryAlarm,
    "disk-alarm": DiskAlarm,
    "controller-restart": ControllerRestart,
}
