# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Join a control plane node to its cluster and reconcile it with the declared configuration."""

from __future__ import annotations

import json
import re
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import guard
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.lock import Lock
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.preflight import require
from ansible_collections.holdfast.platform.plugins.module_utils._etcd import member
from ansible_collections.holdfast.platform.plugins.module_utils._etcd import versions as etcd_versions
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Client as Etcd
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Status
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import binaries, serving, static, trust
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import kubeadm as kubernetes_kubeadm
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.approve import normalize_name
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.client import (
    Client,
    UnreachableError,
    connect,
)


@dataclass(frozen=True)
class NodeSpec:
    """The desired state of this control plane node: its name, address, and the timeout per step in seconds."""

    name: str
    address: str
    timeout: float
    renew_before: float = 0  # renew a certificate this many seconds before it expires
    api_names: tuple[str, ...] = ()  # names and addresses that the API server certificate must contain

    @property
    def etcd(self) -> member.Identity:
        """The desired state of the node's etcd member."""
        return member.Identity(self.name, f"https://{self.address}:2380")


def admin_client() -> Client:
    """Return an admin API client for this control plane node."""
    return connect(kubernetes_kubeadm.ADMIN)


def join(spec: NodeSpec, kubeadm: kubernetes_kubeadm.Kubeadm, etcd: Etcd, server: str) -> None:
    """Join this control plane node to the live cluster, replacing any node of the same name that lost its data.

    Raises Failed while an etcd member is down, because adding a member would raise the quorum.
    """
    kubeadm.create_client_credentials()
    client = admin_client()
    cluster = kubernetes_kubeadm.uploaded_config(client)
    check_version(kubeadm.version, kubernetes_kubeadm.version_of(cluster))
    host = kubernetes_kubeadm.read_host_state()
    if host.unfinished in ("", kubernetes_kubeadm.RESTORE):
        _remove_stale_node(spec, etcd, client)
        kubernetes_kubeadm.clear_pod_network()
    kubeadm.join(kubeadm.issue_node_credentials(spec.name), server, cluster=cluster)


def wait_until_registered(name: str, seconds: float) -> None:
    """Wait until this host's kubelet has registered its Node. kubeadm returns earlier, and the next step needs it.

    Raises Failed.
    """
    client = connect(kubernetes_kubeadm.KUBELET)

    def poll() -> str:
        try:
            return "" if client.get(f"/api/v1/nodes/{name}") else "the node is not registered"
        except Failed as failure:
            return str(failure)

    reason = until(poll, seconds, 0.5)
    if reason:
        raise Failed(f"{name} joined, but after {seconds:g} s: {reason}; see journalctl -u kubelet")


def _remove_stale_node(spec: NodeSpec, etcd: Etcd, client: Client) -> None:
    """Remove the stale etcd member and Node of a previous host with this name."""
    live = etcd.members()
    unreachable = [key for key, status in etcd.statuses(live).items() if not isinstance(status, Status)]
    member.check_join(spec.etcd, live, unreachable)
    stale_member = member.find_stale_member(spec.etcd, live, unreachable)
    if stale_member:
        etcd.remove(stale_member.id)
    if client.get(f"/api/v1/nodes/{spec.name}"):
        client.request("DELETE", f"/api/v1/nodes/{spec.name}")


def check_version(own: str, cluster: str) -> None:
    """Raise Failed if this host's Kubernetes version differs from that of the cluster it is joining."""
    if cluster and own != cluster:
        raise Failed(
            f"this host has kubeadm and kubelet {own}, but the cluster runs {cluster}. Upgrade the cluster first "
            f"(holdfast upgrade kubernetes), or join with a lock file that pins {cluster} (mirror_lock)"
        )


def expiring_certificates(report: str, seconds: float) -> list[str]:
    """Return the certificates that expire within `seconds`, from `kubeadm certs check-expiration -o json`."""
    return [
        certificate["name"]
        for certificate in json.loads(report)["certificates"]
        if not certificate["missing"] and not certificate["externallyManaged"] and certificate["residualTime"] < seconds
    ]


def missing_names(certificate: Path, names: Collection[str]) -> list[str]:
    """Return the names and addresses that are missing from a certificate (RFC 5280, subjectAltName)."""
    if not names:
        return []
    text = run(["openssl", "x509", "-in", str(certificate), "-noout", "-ext", "subjectAltName"]).out
    present = {normalize_name(entry.lower()) for entry in re.findall(r"(?:DNS|IP Address):([^,\s]+)", text)}
    return [name for name in names if normalize_name(name.lower()) not in present]


def renew_certificates(kubeadm: kubernetes_kubeadm.Kubeadm, pods: static.Pods, spec: NodeSpec) -> None:
    """Renew all certificates of this control plane node, and restart the static pods, which read them only once."""
    with static.restarting():
        kubeadm("certs", "renew", "all")
        trust.embed_ca_bundle(trust.KUBECONFIGS, trust.CA.read_text(encoding="utf-8"))
        pods.restart_or_roll_back(static.current_manifests(), spec.timeout)


def reconcile_kubelet(spec: NodeSpec, client: Client, *, check: bool) -> list[str]:
    """Reconcile this control plane node's kubelet with the CA bundle, and approve its serving certificate."""
    authorities = trust.CA.read_text(encoding="utf-8")
    steps = trust.reconcile_kubelet(authorities, spec.timeout, check=check)
    if steps and not check:
        serving.require_certificates(client, authorities, [spec.name], spec.timeout)
    return steps


@dataclass
class Outcome:
    """The changes that a run made or would make.

    steps: a description of each; diff: (path, before, after) tuples; halted: why no further changes are allowed now.
    """

    steps: list[str]
    diff: list[tuple[str, str, str]]
    halted: str = ""


def ansible_diff(outcome: Outcome) -> list[dict[str, str]]:
    """Format the outcome as an Ansible diff."""
    return [
        {"before_header": path, "after_header": path, "before": before, "after": after}
        for path, before, after in outcome.diff
    ]


def reconcile(
    spec: NodeSpec,
    kubeadm: kubernetes_kubeadm.Kubeadm,
    adapter: guard.Adapter,
    lock: Lock,
    *,
    check: bool,
) -> Outcome:
    """Reconcile a control plane node's certificates, static pods and kubelet, and kubeadm's in-cluster configuration.

    Nodes change one at a time, under the cluster lock and only if etcd can spare a member. Nothing is changed during
    an unfinished upgrade, which an older kubeadm would otherwise revert. Raises Failed.
    """
    client = admin_client()
    pods = static.Pods(client, spec.name)
    outcome = Outcome([], [])
    restart_state = static.read_restart_state()
    if restart_state == static.BUSY:
        outcome.halted = "another run is restarting the static pods; nothing is changed until it finishes"
        return outcome
    if restart_state and not check:
        static.start_all()
    absent_names = missing_names(trust.LEAVES[trust.CA], spec.api_names)
    if absent_names:  # the API server reloads its certificate automatically
        outcome.steps.append(f"add {', '.join(absent_names)} to the API server certificate")
        if not check:
            kubeadm.reissue_certificate("apiserver")
    to_renew = (
        expiring_certificates(kubeadm("certs", "check-expiration", "-o", "json").out, spec.renew_before)
        or trust.outdated_certificates()
    )
    if to_renew:
        outcome.steps.append(f"renew {', '.join(to_renew)}")
        if not check:
            stop = guard.Stop(spec.name, timeout=spec.timeout)
            guard.stop(adapter, lock, stop, lambda: renew_certificates(kubeadm, pods, spec))
    running_version = static.tag(static.current_manifests()["kube-apiserver"])
    if {running_version, version(client)} - {"", kubeadm.version}:
        outcome.halted = (
            f"an upgrade was interrupted: this API server runs {running_version}, but kubeadm is {kubeadm.version}. "
            "The control plane is left unchanged until `holdfast upgrade kubernetes` completes"
        )
        return outcome
    updated = trust.embed_ca_bundle(trust.KUBECONFIGS, trust.CA.read_text(encoding="utf-8"), check=check)
    outcome.steps += [f"update the CA bundle in {name}" for name in updated]
    replace_static_pods(spec, kubeadm, pods, adapter, lock, outcome=outcome, check=check)
    outcome.steps += reconcile_kubelet(spec, client, check=check)
    declared = kubeadm.cluster_configuration()
    stored = kubernetes_kubeadm.uploaded_config(client)  # another control plane node may have uploaded it by now
    if stored.strip() != declared.strip():
        outcome.steps.append("upload the configuration")
        outcome.diff.append(("ConfigMap kube-system/kubeadm-config", stored, declared))
        if not check:
            kubeadm("init", "phase", "upload-config", "kubeadm")
    return outcome


def version(client: Client) -> str:
    """Return the cluster version, or empty if no API server responds, since new manifests may be the fix."""
    try:
        return kubernetes_kubeadm.cluster_version(client)
    except UnreachableError:
        return ""


def replace_static_pods(
    spec: NodeSpec,
    kubeadm: kubernetes_kubeadm.Kubeadm,
    pods: static.Pods,
    adapter: guard.Adapter,
    lock: Lock,
    *,
    outcome: Outcome,
    check: bool,
) -> None:
    """Replace static pods whose manifests differ from what kubeadm would write now, under the guard. Raises Failed."""
    interrupted = static.read_restart_state() == static.INTERRUPTED
    if interrupted and not check:
        static.start_all()
    before = static.current_manifests()
    changed = static.changed_manifests(before, static.desired_manifests(kubeadm))
    if "etcd" in changed and before["etcd"]:
        refusal = etcd_versions.refusal(static.tag(before["etcd"]), static.tag(changed["etcd"]))
        if refusal:
            raise Failed(refusal)
    to_restart = {**before, **changed} if interrupted else changed
    outcome.steps += [f"replace {pod}" if pod in changed else f"restart {pod}" for pod in to_restart]
    outcome.diff += [(f"{kubernetes_kubeadm.MANIFESTS}/{pod}.yaml", before[pod], text) for pod, text in changed.items()]
    if changed:
        require("new static pods", lambda: binaries.flag_errors(changed))
    if to_restart and not check:
        stop = guard.Stop(spec.name, leader="etcd" in to_restart, timeout=spec.timeout)

        def restart_pods() -> None:
            with static.restarting():
                pods.restart_or_roll_back(to_restart, spec.timeout)

        guard.stop(adapter, lock, stop, restart_pods)
