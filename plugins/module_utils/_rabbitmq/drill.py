# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test a backup of the RabbitMQ definitions on a temporary node. Its shovels and federation links reach nothing."""

from __future__ import annotations

import json
import secrets
import shutil
from collections.abc import Mapping
from typing import Any

from .._backup.drill import Trial
from .._cluster.members import path
from .._host.run import Failed
from . import model, plan
from .client import Client
from .snapshot import DEFINITIONS, backup_statistics

#: The node's metadata store holds the definitions once.
DISK_FACTOR = 1
#: Bytes of memory for the node, and for each empty queue.
BASE_MEMORY, QUEUE_MEMORY = 384 * 2**20, 2**18
#: Debian's /usr/sbin/rabbitmq-server refuses other users than root and rabbitmq.
SERVER = "/usr/lib/rabbitmq/bin/rabbitmq-server"
PLUGINS = "/etc/rabbitmq/enabled_plugins"
#: The name of the node, and of its own user, virtual host and queue.
_NAME, _PORT = "holdfast-drill", 15671


def importable(definitions: Mapping[str, Any]) -> dict[model.Key, dict[str, Any]]:
    """Return the entries that a restore to an empty cluster can import, by key."""
    saved = model.parse_definitions(definitions)
    skipped = model.transient(saved)
    return {
        key: {**entry, **model.entry_of(key, saved[key])}  # the original entry has the password hash
        for section in model.SECTIONS
        for entry in definitions.get(section, [])
        if (key := model.identity(section, entry)) not in skipped and not model.is_built_in(key)
    }


def _send_message(client: Client) -> None:
    def post(*words: str, body: object, method: str = "POST") -> Any:
        return client.request_member(_NAME, path(*words), method=method, body=body, seconds=60)

    post("queues", _NAME, _NAME, method="PUT", body={"durable": True, "arguments": {"x-queue-type": "quorum"}})
    message = {"properties": {}, "routing_key": _NAME, "payload": "written", "payload_encoding": "string"}
    post("exchanges", _NAME, "amq.default", "publish", body=message)
    received = post(
        "queues", _NAME, _NAME, "get", body={"count": 1, "ackmode": "ack_requeue_false", "encoding": "auto"}
    )
    if [entry["payload"] for entry in received] != ["written"]:
        raise Failed("the restored node did not deliver a message that was published to it")


def check(trial: Trial) -> dict[str, int]:
    """Import the definitions, read them back and send a message. Raises Failed."""
    definitions = json.loads((trial.backup / DEFINITIONS).read_text(encoding="utf-8"))
    counts = {name: count for name, count in backup_statistics(definitions).items() if name != "version"}
    if differing := [name for name, count in counts.items() if trial.statistics[name] != count]:
        raise Failed(f"the number of {', '.join(differing)} differs from the manifest")
    home, password = trial.sandbox.directory, secrets.token_hex(16)
    certificate, key = trial.sandbox.certificate()
    settings = {
        **dict.fromkeys(("default_user", "default_vhost"), _NAME),
        "default_pass": password,
        "management.ssl.port": _PORT,
        **dict.fromkeys(("management.ssl.certfile", "management.ssl.cacertfile"), certificate),
        "management.ssl.keyfile": key,
        "log.console": "true",
        "log.console.level": "error",
        "log.file": "false",
    }
    (home / "rabbitmq.conf").write_text("".join(f"{name} = {value}\n" for name, value in settings.items()), "utf-8")
    shutil.copyfile(PLUGINS, home / "enabled_plugins")
    files = {
        "CONFIG_FILE": "rabbitmq.conf",
        "CONFIG_FILES": "conf.d",
        "CONF_ENV_FILE": "rabbitmq-env.conf",
        "ADVANCED_CONFIG_FILE": "advanced.config",
        "ENABLED_PLUGINS_FILE": "enabled_plugins",
        "MNESIA_BASE": "data",
        "LOG_BASE": "log",
    }
    environment = {f"RABBITMQ_{name}": str(home / file) for name, file in files.items()}
    environment |= {"HOME": str(home), "RABBITMQ_NODENAME": f"{_NAME}@localhost", "LANG": "C.UTF-8"}
    client = Client({_NAME: f"https://127.0.0.1:{_PORT}"}, str(certificate), _NAME, password)
    with trial.sandbox.server(
        [SERVER],
        lambda: client.request_member(_NAME, "/health/checks/port-listener/5672"),
        memory=BASE_MEMORY + QUEUE_MEMORY * counts["queues"],
        seconds=trial.timeout,
        environment=environment,
    ):
        entries = importable(definitions)
        plan.write(client, _NAME, entries)
        with trial.verifying():
            restored = model.parse_definitions(plan.get_definitions(client, _NAME))
            if missing := [model.describe(entry) for entry in entries if entry not in restored]:
                raise Failed(f"{len(missing)} of {len(entries)} objects were not restored: {', '.join(missing[:10])}")
            _send_message(client)
    return {"objects": len(entries), **counts}
