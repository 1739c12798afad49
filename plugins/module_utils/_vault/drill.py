# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test a Vault backup on a temporary server, with the same steps as a real restore.

The server has no network, so it cannot revoke the leases that have expired since the backup.
"""

from __future__ import annotations

import json
import shutil
import uuid
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from .._backup import relay
from .._backup.drill import Trial
from .._host.run import Failed
from . import cluster, keys, model, restore, snapshot
from .client import Access

#: The server writes the state as an uploaded file, a Raft snapshot and a database.
DISK_FACTOR = 3
BASE_MEMORY, MEMORY_FACTOR = 256 * 2**20, 2
CONFIGURATION = Path("/etc/vault.d/holdfast.json")
_NAME, _URL, _TRANSIT_PORT = "drill", "https://127.0.0.1:8200", 8300


@contextmanager
def _seal(trial: Trial, seals: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the live server's seal for use in the sandbox. A transit server is the only address that it can reach."""
    home = trial.sandbox.directory
    if static := seals.get("static"):
        key = shutil.copy(static["current_key"].removeprefix("file://"), home)
        yield {"seal": {"static": {**static, "current_key": f"file://{key}"}}}
    elif transit := seals.get("transit"):
        target = urlsplit(transit["address"])
        local = {"address": f"https://127.0.0.1:{_TRANSIT_PORT}", "tls_server_name": target.hostname}
        ca = {"tls_ca_cert": shutil.copy(transit["tls_ca_cert"], home)} if "tls_ca_cert" in transit else {}
        with relay.relaying(_TRANSIT_PORT, (str(target.hostname), target.port or 443), trial.sandbox):
            yield {"seal": {"transit": {**transit, **local, **ca}}}
    else:
        yield {}


def _configuration(home: Path, certificate: Path, key: Path, product: str) -> dict[str, Any]:
    listener = {"address": "127.0.0.1:8200", "tls_cert_file": str(certificate), "tls_key_file": str(key)}
    return {
        "api_addr": _URL,
        "cluster_addr": "https://127.0.0.1:8201",
        "listener": [{"tcp": listener}],
        "storage": {"raft": {"path": str(home / "data"), "node_id": _NAME, "performance_multiplier": "1"}},
        "user_lockout": {"approle": {"disable_lockout": "true"}},
        "log_level": "warn",
        **({"disable_mlock": True} if product == "vault" else {}),
    }


def check(trial: Trial, params: Mapping[str, Any]) -> dict[str, int]:
    """Restore the snapshot, unseal it with the site's keys, log in, count objects and write one. Raises Failed."""
    home, file = trial.sandbox.directory, trial.backup / snapshot.SNAPSHOT
    snapshot.inspect(file)
    certificate, key = trial.sandbox.certificate()
    (home / "data").mkdir()
    access = replace(Access.of(params), members={_NAME: _URL}, ca=str(certificate))
    binary = "bao" if params["product"] == "openbao" else "vault"
    with _seal(trial, json.loads(CONFIGURATION.read_text(encoding="utf-8")).get("seal", {})) as seal, closing(access):
        settings = {**_configuration(home, certificate, key, params["product"]), **seal}
        (home / "vault.json").write_text(json.dumps(settings), encoding="utf-8")
        with trial.sandbox.server(
            [binary, "server", f"-config={home / 'vault.json'}"],
            lambda: access.server(_NAME).call("GET", "sys/seal-status"),
            memory=BASE_MEMORY + MEMORY_FACTOR * trial.statistics["bytes"],
            seconds=trial.timeout,
            scratch=[str(Path(log).parent) for log in model.AUDIT_FILES.values()],
        ):
            keys.initialize(access, _NAME, home / "pending.json")
            keys.finish_initialization(access, {**params, "name": _NAME}, home / "pending.json")
            admin = restore.load(access, cluster.connect(access, trial.timeout), file, min(trial.timeout, 300))
            with trial.verifying():
                counts = snapshot.count(lambda path: admin.call("GET", path))
                for name, number in counts.items():
                    if trial.statistics.get(name, number) != number:
                        raise Failed(
                            f"the restored server has {number} {name}, but the backup has {trial.statistics[name]}"
                        )
                admin.call("POST", restore.MARKER, value := {"id": str(uuid.uuid4())})
                if admin.read(restore.MARKER) != value:
                    raise Failed("the restored server did not return a secret that was written to it")
    return counts
