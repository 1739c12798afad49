# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a Kubernetes cluster from an etcd snapshot, in steps that can each be rerun.

All API servers stop before any etcd member does, all members start from the same snapshot, and components with watches
on the old history restart (kubernetes.io, "Restoring an etcd cluster"; etcd #16028 for the revisions).
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path

from .._etcd import restore
from .._etcd.client import Client, Status, status_or_error
from .._host import durable
from .._host.run import Failed, run
from .._host.wait import until
from . import kubeadm as kubernetes_kubeadm
from . import member as kube_member
from . import static
from .guard import api_unready_reason
from .kubeadm import STOPPED

ENCRYPTION = Path("/etc/holdfast/kubernetes/encryption.yaml")

_FORCE = "--force-new-cluster"
_FORCED = re.compile(rf"(?m)^ *- {_FORCE}\n")
_COMMAND = re.compile(r"(?m)^( *)- etcd\n")

_KEY = re.compile(r"(?m)^ *- \{name: (key-[0-9a-f]+), secret: (\S+)\}$")


def prepare_control_plane(kubeadm: kubernetes_kubeadm.Kubeadm, members: Mapping[str, str]) -> None:
    """Set up a control plane on an empty host, with all pods stopped, ready to be restored from a backup.

    The node joins no cluster until `finalize_control_plane`. Bootstrapping an empty cluster to restore into would
    delete the pods on all workers. members: etcd peer URLs by name. Idempotent. Raises Failed.
    """
    durable.write(kubernetes_kubeadm.IN_PROGRESS_MARKER, f"{kubernetes_kubeadm.RESTORE}\n")
    for phase in (("certs", "all"), ("kubelet-start",), ("kubeconfig", "all")):
        kubeadm("init", "phase", *phase)
    manifests = static.desired_manifests(kubeadm)
    initial_cluster = ",".join(f"{name}={url}" for name, url in sorted(members.items()))
    # Without data, such a member refuses to start instead of bootstrapping a new cluster.
    initial_flags = f"    - --initial-cluster={initial_cluster}\n    - --initial-cluster-state=existing\n"
    manifests["etcd"] = static.with_initial_cluster(manifests["etcd"], initial_flags)
    STOPPED.mkdir(mode=0o700, exist_ok=True)
    for pod, manifest in manifests.items():
        durable.write(STOPPED / f"{pod}.yaml", manifest, 0o600)


def finalize_control_plane(kubeadm: kubernetes_kubeadm.Kubeadm, name: str, seconds: float) -> None:
    """Register a newly set up control plane node with the cluster, once its API server is ready. Raises Failed."""
    kube_member.wait_until_registered(name, seconds)
    kubeadm("init", "phase", "mark-control-plane")
    kubeadm("init", "phase", "kubelet-finalize", "all")
    kubernetes_kubeadm.IN_PROGRESS_MARKER.unlink()


def preflight_problems(copy: Path) -> list[str]:
    """Return why the API server could not restart. copy: the encryption configuration saved with the snapshot."""
    reasons = []
    if not (static.current_manifests()["kube-apiserver"] or (STOPPED / "kube-apiserver.yaml").is_file()):
        reasons.append("this host has no API server manifest; deploy the site first")
    if static.read_restart_state() == static.BUSY:
        reasons.append("another run is restarting the control plane on this host; wait for it to finish")
    if (
        copy.is_file()
        and parse_keys(copy.read_text(encoding="utf-8"))
        and not parse_keys(ENCRYPTION.read_text(encoding="utf-8"))
    ):
        reasons.append(f"the backup's Secrets are encrypted, but {ENCRYPTION} has no key; deploy the site first")
    return reasons


def check_sole_survivor(own: Client, peers: Mapping[str, Client]) -> None:
    """Verify that this etcd member is the only survivor, or that its recovery was interrupted.

    A split-brain cluster cannot be merged. The local member need not respond: a restarted kubelet waits for the API
    before it starts etcd. Raises Failed.
    """
    if (STOPPED / "kube-apiserver.yaml").exists():
        return
    if not static.current_manifests()["etcd"]:
        raise Failed(
            f"nothing was changed: {kubernetes_kubeadm.MANIFESTS} has no etcd manifest, so this host has nothing to "
            "recover from"
        )
    own_status = status_or_error(own)
    if isinstance(own_status, Status) and own_status.leader != "0":
        raise Failed("nothing was changed: etcd has a leader, so it has not lost quorum; see `holdfast verify`")
    responding = [name for name, peer in peers.items() if isinstance(status_or_error(peer), Status)]
    if responding:
        raise Failed(
            f"nothing was changed: the etcd member on {', '.join(responding)} still responds. Recover other members "
            "until a majority responds; if they are permanently lost, replace all hosts except this one with empty ones"
        )


def with_force_new_cluster(manifest: str) -> str:
    """Return the manifest that makes an etcd member drop all peers at its next start (etcd, "Disaster recovery")."""
    text = _FORCED.sub("", manifest)
    return _COMMAND.sub(lambda match: f"{match[0]}{match[1]}- {_FORCE}\n", text, count=1)


def force_new_cluster(own: Client, server: str, seconds: float) -> None:
    """Turn this host's etcd member into a single-member cluster, and start the control plane. Raises Failed.

    An interrupted recovery is repeated from the start.
    """
    stopped_manifest = STOPPED / "etcd.yaml"
    for forced in (True, False):
        static.stop(["kube-apiserver", "etcd"], seconds, kill=True)
        manifest = _FORCED.sub("", stopped_manifest.read_text(encoding="utf-8"))
        durable.write(stopped_manifest, with_force_new_cluster(manifest) if forced else manifest, 0o600)
        static.restart("etcd")
        restore.wait(own, seconds)
    start_api_server(server, seconds)


def start_api_server(server: str, seconds: float) -> None:
    """Start this host's API server and restart the components that watched the old history. Raises Failed."""
    static.start_all()
    reason = until(lambda: api_unready_reason(server), seconds, 0.5)
    if reason:
        raise Failed(f"{server} is not ready after {seconds:g} s: {reason}")
    for pod in ("kube-controller-manager", "kube-scheduler"):
        run(["pkill", "-TERM", "-x", static.PROCESSES[pod]], check=False)
    run(["systemctl", "restart", static.KUBELET])
    static.release()


def parse_keys(text: str) -> dict[str, str]:
    """Return the keys by name from an encryption configuration written by the role."""
    return dict(_KEY.findall(text))


def merge_keys(today: str, from_backup: str) -> str:
    """Return the current encryption configuration with the backup's keys appended, so its Secrets can be read."""
    current_keys, backup_keys = parse_keys(today), parse_keys(from_backup)
    missing = [name for name in backup_keys if name not in current_keys]
    if not missing:
        return today
    last = list(_KEY.finditer(today))[-1]
    indent = last[0].partition("-")[0]
    added = "".join(f"\n{indent}- {{name: {name}, secret: {backup_keys[name]}}}" for name in missing)
    return today[: last.end()] + added + today[last.end() :]


def import_backup_keys(copy: Path) -> bool:
    """Add the backup's encryption keys to the API server's configuration, and return whether any were missing."""
    if not copy.is_file():
        return False
    current = ENCRYPTION.read_text(encoding="utf-8")
    text = merge_keys(current, copy.read_text(encoding="utf-8"))
    if text == current:
        return False
    durable.write(ENCRYPTION, text, 0o600)
    return True
