# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test a Consul backup on a temporary server, with the same steps as a real restore."""

from __future__ import annotations

import json
import uuid
from pathlib import Path

from .._backup.drill import Trial
from .._host.run import Failed, run
from . import restore
from .client import Client, path
from .snapshot import ACCESS, SNAPSHOT

#: The server writes the uncompressed state twice: a temporary file and a Raft snapshot.
DISK_FACTOR = 2
#: Consul needs up to four times the size of its state in memory (its documentation, "Capacity planning").
BASE_MEMORY, MEMORY_FACTOR = 256 * 2**20, 4
_PORT, _KEY = 8501, "holdfast/drill"


def check_keys(restored: int, recorded: int, ended_sessions: int) -> None:
    """Raise Failed unless the server has the recorded keys. A session that ends may delete the keys that it holds."""
    if restored > recorded or (restored < recorded and ended_sessions <= 0):
        raise Failed(f"the restored server has {restored} keys, but the backup has {recorded}")


def _session_count(snapshot: Path) -> int:
    inspected = json.loads(run(["consul", "snapshot", "inspect", "-format=json", str(snapshot)]).out)
    return sum(entry["Count"] for entry in inspected.get("Stats") or () if entry["Name"] == "Session")


def check(trial: Trial, datacenter: str) -> dict[str, int]:
    """Restore the snapshot, log in with its token, count the keys and write one. Raises Failed."""
    home, token, snapshot = trial.sandbox.directory, str(uuid.uuid4()), trial.backup / SNAPSHOT
    certificate, key = trial.sandbox.certificate()
    configuration = {
        "server": True,
        "bootstrap": True,
        "datacenter": datacenter,
        "node_name": "holdfast-drill",
        "data_dir": str(home / "data"),
        "bind_addr": "127.0.0.1",
        "log_level": "WARN",
        "disable_update_check": True,
        "performance": {"raft_multiplier": 1},
        "ports": {"https": _PORT, "http": -1, "dns": -1, "serf_wan": -1, "grpc": -1, "grpc_tls": -1},
        "acl": {"enabled": True, "default_policy": "deny", "tokens": {"initial_management": token}},
        "tls": {"https": {"cert_file": str(certificate), "key_file": str(key)}},
    }
    (home / "consul.json").write_text(json.dumps(configuration), encoding="utf-8")
    backup_token, sessions = restore.read_backup_token(trial.backup / ACCESS), _session_count(snapshot)
    client = Client([f"https://127.0.0.1:{_PORT}"], ca=str(certificate), token=token, timeout=trial.timeout)
    running = trial.sandbox.server(
        ["consul", "agent", f"-config-file={home / 'consul.json'}"],
        lambda: client.write("PUT", path("kv", _KEY), b"1"),
        memory=BASE_MEMORY + MEMORY_FACTOR * trial.statistics["bytes"],
        seconds=trial.timeout,
    )
    with running, client:
        restore.restore(client, snapshot, token, backup_token, trial.timeout)
        with trial.verifying():
            counts = restore.count(client)
            ended = sessions - len(client.get(path("session/list")) or ())
            check_keys(counts["keys"], trial.statistics["keys"], ended)
            client.write("PUT", path("kv", _KEY), json.dumps("written").encode())
            if client.get(path("kv", _KEY), raw="") != "written":
                raise Failed("the restored server did not return a key that was written to it")
    return counts
