# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test a cluster backup on a separate etcd member and API server that listen only on 127.0.0.1.

The binaries come from the static pods' images and run as resource-limited systemd units. Only this module connects to
them, and no controller acts on their data.
"""

from __future__ import annotations

import shutil
import time
from collections.abc import Iterable, Mapping, Sized
from dataclasses import replace
from pathlib import Path
from typing import Any

from .._etcd import restore
from .._etcd.snapshot import SNAPSHOT
from .._host import durable
from .._host.journal import last_log_lines
from .._host.run import Failed, run
from .._host.wait import until
from . import binaries, member, static
from . import client as kube
from . import restore as kube_restore
from .client import Client, Object, parse_timestamp
from .guard import api_unready_reason

HOME = Path("/var/lib/holdfast/kubernetes-drill")
#: Ports on 127.0.0.1: etcd client, etcd peer and API server.
ETCD, PEER, API = 23790, 23800, 26443
_UNITS = ("holdfast-kubernetes-drill-api", "holdfast-kubernetes-drill-etcd")
#: Resource limits that protect the live control plane on the same host.
_LIMITS = ("--property=CPUWeight=20", "--property=MemoryMax=2G", "--property=Nice=10")

#: Tolerance in seconds for clock skew and for comparing the backup time with object creation times.
_CLOCK_TOLERANCE = 5.0
#: Resources whose objects are created and deleted automatically.
_TRANSIENT = ("events", "leases")


def etcd_flags(own: Mapping[str, str], data: Path, name: str) -> dict[str, str]:
    """Return the flags for the drill's etcd member, which reuses only the live member's TLS settings."""
    tls_flags = ("cert-file", "key-file", "trusted-ca-file", "client-cert-auth")
    kept = [*tls_flags, *(f"peer-{option}" for option in tls_flags)]
    client, peer = f"https://127.0.0.1:{ETCD}", f"https://127.0.0.1:{PEER}"
    return {
        **{flag: value for flag, value in own.items() if flag.lstrip("-") in kept},
        "--data-dir": str(data),
        "--name": name,
        "--listen-client-urls": client,
        "--advertise-client-urls": client,
        "--listen-peer-urls": peer,
    }


def api_flags(own: Mapping[str, str], home: Path) -> dict[str, str]:
    """Return the live API server's flags, with the drill's etcd, encryption keys, address and audit log."""
    return {
        **own,
        "--etcd-servers": f"https://127.0.0.1:{ETCD}",
        "--bind-address": "127.0.0.1",
        "--secure-port": str(API),
        "--endpoint-reconciler-type": "none",
        "--encryption-provider-config": str(home / "encryption.yaml"),
        "--encryption-provider-config-automatic-reload": "false",
        "--audit-log-path": str(home / "audit.log"),
    }


def clean() -> None:
    """Remove everything that a drill created, including one that was killed."""
    for unit in _UNITS:
        run(["systemctl", "stop", f"{unit}.service"], check=False)
        run(["systemctl", "reset-failed", f"{unit}.service"], check=False)
    for directory in ("etcd-image", "api-image"):
        if (HOME / directory).is_dir():
            binaries.unmount(HOME / directory)
    shutil.rmtree(HOME, ignore_errors=True)


def start(unit: str, binary: binaries.Binary, place: Path, name: str, flags: Mapping[str, str]) -> None:
    """Run a binary from its image with resource limits. Raises Failed."""
    place.mkdir(mode=0o700)
    argv = [str(binary.mount(place, name)), *binaries.arguments(flags)]
    run(["systemd-run", "--quiet", "--collect", f"--unit={unit}", *_LIMITS, *argv])


def start_from_backup(snapshot: Path, encryption: Path, seconds: float) -> Client:
    """Start etcd and an API server from the backup and return a client. Raises Failed with their last log lines."""
    manifests = static.current_manifests()
    etcd, api = (binaries.Binary.from_manifest(manifests[pod]) for pod in ("etcd", "kube-apiserver"))
    plan = restore.Plan("drill", {"drill": f"https://127.0.0.1:{PEER}"}, "drill", HOME / "etcd")
    restore.prepare(plan, snapshot, "root")
    current_config = kube_restore.ENCRYPTION.read_text(encoding="utf-8")
    backup_config = encryption.read_text(encoding="utf-8") if encryption.is_file() else current_config
    durable.write(HOME / "encryption.yaml", kube_restore.merge_keys(current_config, backup_config), 0o600)
    start(_UNITS[1], etcd, HOME / "etcd-image", "etcd", etcd_flags(etcd.flags, plan.prepared, plan.name))
    start(_UNITS[0], api, HOME / "api-image", "kube-apiserver", api_flags(api.flags, HOME))
    server = f"https://127.0.0.1:{API}"
    reason = until(lambda: api_unready_reason(server), seconds, 1)
    if reason:
        logs = "\n".join(last_log_lines(unit, 5) for unit in _UNITS)
        raise Failed(f"the drill's API server is not ready after {seconds:g} s: {reason}\n{logs}")
    return Client(replace(member.admin_client().access, server=server), retry_for=3)


def list_objects(client: Client, paths: Iterable[str]) -> dict[str, dict[str, Object]]:
    """Return all objects by resource path and UID. Reading a Secret verifies that it can be decrypted."""

    def read(path: str) -> tuple[str, dict[str, Object]]:
        return path, {obj["metadata"]["uid"]: obj["metadata"] for obj in client.items(path) if "uid" in obj["metadata"]}

    return dict(kube.map_concurrently(read, paths))


def missing_objects(
    live: Mapping[str, Mapping[str, Object]], backup: Mapping[str, Mapping[str, Object]], made: float
) -> list[str]:
    """Return the live objects that predate the backup (`made`, in Unix time) but are missing from it."""
    missing = []
    for path, by_uid in live.items():
        for uid, metadata in by_uid.items():
            if (
                uid not in backup.get(path, {})
                and parse_timestamp(metadata["creationTimestamp"]) < made - _CLOCK_TOLERANCE
            ):
                prefix = f"{metadata['namespace']}/" if metadata.get("namespace") else ""
                missing.append(f"{path.rpartition('/')[2]} {prefix}{metadata['name']}")
    return sorted(missing)


def verify_write(client: Client) -> None:
    """Verify that the restored cluster accepts a write and delivers it to a watch. Raises Failed."""
    path = "/api/v1/namespaces/default/configmaps"
    before = client.request("GET", path)["metadata"]["resourceVersion"]
    client.request("POST", path, {"metadata": {"generateName": "drill-"}, "data": {"written": "by a drill"}})
    events = client.text(f"{path}?watch=1&timeoutSeconds=2&resourceVersion={before}")
    if "by a drill" not in events:
        raise Failed("a ConfigMap was written to the restored backup, but a watch did not report it")


def drill(place: Path, made: float, seconds: float) -> dict[str, Any]:
    """Test the backup in a directory, taken at Unix time `made`, and return statistics. Raises Failed."""
    clean()
    HOME.mkdir(mode=0o700, parents=True)
    started_at = time.monotonic()
    try:
        restored = start_from_backup(place / SNAPSHOT, place / kube_restore.ENCRYPTION.name, seconds)
        ready_at = time.monotonic()
        # Aggregated APIs, such as metrics-server, do not run here.
        paths = [kind.path() for kind in kube.discover_kinds(restored)[0] if kind.plural not in _TRANSIENT]
        stored = list_objects(restored, paths)
        missing = missing_objects(list_objects(member.admin_client(), paths), stored, made)
        if missing:
            raise Failed(
                f"{len(missing)} objects predate the backup but are missing from it: {', '.join(missing[:10])}"
            )
        verify_write(restored)
    finally:
        clean()
    return statistics(stored, ready_at - started_at, time.monotonic() - ready_at)


def statistics(stored: Mapping[str, Sized], up: float, verify: float) -> dict[str, Any]:
    """Return the counts of verified objects, Secrets and non-empty kinds, and the timings."""
    return {
        "objects": sum(len(by_uid) for by_uid in stored.values()),
        "secrets": len(stored.get("/api/v1/secrets", ())),
        "kinds": sum(1 for by_uid in stored.values() if by_uid),
        "recover_seconds": round(up, 1),
        "verify_seconds": round(verify, 1),
    }
