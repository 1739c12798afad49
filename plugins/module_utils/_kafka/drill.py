# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a backup into a temporary server, and compare what that exports with the backup."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._backup.drill import Trial
from .._host.run import Failed
from . import backup, restore
from .client import HOME, Client

DISK_FACTOR = 100
MEMORY = 1 << 30
_PORT = 9292
_JAVA = f"java -Xmx512m -XX:TieredStopAtLevel=1 -cp '{HOME}/libs/*'"
_START = f"""set -e
{_JAVA} kafka.tools.StorageTool format --config=server.properties --cluster-id=aG9sZGZhc3QtZHJpbGwtMQ --standalone
exec {_JAVA} kafka.Kafka server.properties"""
_SETTINGS = f"""node.id=1
process.roles=broker,controller
log.dirs=data
listeners=SSL://127.0.0.1:{_PORT},CONTROLLER://127.0.0.1:9192
listener.security.protocol.map=SSL:SSL,CONTROLLER:PLAINTEXT
inter.broker.listener.name=SSL
controller.listener.names=CONTROLLER
controller.quorum.bootstrap.servers=127.0.0.1:9192
ssl.keystore.type=PEM
ssl.keystore.location=server.pem
ssl.truststore.type=PEM
ssl.truststore.location=server.crt
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
log.cleaner.dedupe.buffer.size=2097152
"""


def _comparable(data: Mapping[str, Any], kind: str) -> Any:
    """The temporary server has new topic IDs, and one replica."""
    if kind == "topics":
        return {name: (topic["partitions"], topic["settings"]) for name, topic in data[kind].items()}
    return data[kind]


def check(trial: Trial) -> dict[str, int]:
    """See drill.Check."""
    saved, (certificate, key) = restore.load(trial.backup), trial.sandbox.certificate()
    (trial.sandbox.directory / "server.pem").write_bytes(key.read_bytes() + certificate.read_bytes())
    (trial.sandbox.directory / "server.properties").write_text(_SETTINGS, encoding="utf-8")
    server = {"id": 1, "address": "127.0.0.1", "client": 0, "broker": _PORT, "controller": 0}
    client = Client(
        {"servers": {"drill": server}, "access": {"ca": str(certificate), "certificate": "", "key": ""}}, 30
    )
    client.broker = "drill"
    # An offset can outlive its topic for a moment.
    groups = {name: [row for row in rows if row[0] in saved["topics"]] for name, rows in saved["groups"].items()}
    saved["groups"] = {name: rows for name, rows in groups.items() if rows}
    topics = {name: {**topic, "replicas": 1} for name, topic in saved["topics"].items()}
    with trial.sandbox.server(
        ["/bin/sh", "-c", _START], lambda: backup.export(client), memory=MEMORY, seconds=trial.timeout
    ):
        restore.apply(client, {**saved, "topics": topics})
        with trial.verifying():
            found = backup.export(client)
    for kind in backup.counts(saved):
        if _comparable(found, kind) != _comparable(saved, kind):
            raise Failed(f"the restored {kind} differ from those in the backup")
    return backup.counts(saved)
