# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Join a node to its cluster, and reconcile a control plane node with the declared configuration."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .._cluster import guard
from .._cluster.preflight import require
from .._etcd import member
from .._etcd import versions as etcd_versions
from .._etcd.client import Client as Etcd
from .._etcd.lock import create_lock
from .._host.run import Failed, run
from .._host.wait import until
from . import binaries, serving, static, trust
from . import kubeadm as kubernetes_kubeadm
from .approve import normalize_name
from .client import MERGE, Client, UnreachableError, connect, not_ready_reason, parse_kubeconfig
from .guard import Adapter
from .kubeadm import CA, Kubeadm

#: Seconds for a cluster to notice a lost node. Its default grace period is 50, after a controller manager has started.
NODE_TIMEOUT = 180


@dataclass(frozen=True)
class NodeSpec:
    """The desired state of this control plane node: its name, address, and the timeout per step in seconds."""

    name: str
    address: str
    timeout: float
    renew_before: float = 0  # renew a certificate this many seconds before it expires
    api_names: tuple[str, ...] = ()  # names and addresses that the API server certificate must contain


def admin_client() -> Client:
    """Return an admin API client for this control plane node."""
    return connect(kubernetes_kubeadm.ADMIN)


def join(spec: NodeSpec, kubeadm: Kubeadm, etcd: Etcd, server: str) -> None:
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


def join_worker(spec: NodeSpec, kubeadm: Kubeadm, user: dict[str, str], server: str, ca: Path) -> None:
    """Join this worker as a kubeconfig user, and take over the Node of a lost host of the same name. Raises Failed."""
    if not kubernetes_kubeadm.KUBELET.is_file():
        kubeconfig = json.loads(kubernetes_kubeadm.discovery_kubeconfig(user, server, ca.read_bytes()))
        client = Client(parse_kubeconfig(kubeconfig, "the join credentials"))
        wait_until_name_is_free(client, spec.name, NODE_TIMEOUT)
        if "token" not in user:  # a bootstrap token cannot change a Node
            replace_addresses(client, spec)
    kubeadm.join(user, server, ca)


def wait_until_name_is_free(client: Client, name: str, seconds: float) -> None:
    """Wait until no Node of this name is Ready, as kubeadm requires. Raises Failed.

    The Node of a host that was just lost, or one from a backup, stays Ready until the cluster misses its heartbeats.
    """

    def poll() -> str:
        node = client.get(f"/api/v1/nodes/{name}")
        return f"the Node {name} is still Ready" if node and not not_ready_reason(node) else ""

    if reason := until(poll, seconds, 2):
        raise Failed(
            f"{reason} after {seconds:g} s, so another host may be running under this name; "
            f"shut that host down, or run: kubectl delete node {name}"
        )


def replace_addresses(client: Client, spec: NodeSpec) -> None:
    """Put this host's address into the Node of a lost host, if there is one.

    The kubelet requests its serving certificate for the addresses that it finds there, and the old ones are refused.
    """
    path = f"/api/v1/nodes/{spec.name}"
    if client.get(path):
        addresses = [{"type": "InternalIP", "address": spec.address}, {"type": "Hostname", "address": spec.name}]
        client.request("PATCH", f"{path}/status", {"status": {"addresses": addresses}}, MERGE)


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
    member.make_room(etcd, member.Identity(spec.name, f"https://{spec.address}:2380"), etcd.members())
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


def version(client: Client) -> str:
    """Return the cluster version, or empty if no API server responds, since new manifests may be the fix."""
    try:
        return kubernetes_kubeadm.cluster_version(client)
    except UnreachableError:
        return ""


class ControlPlane:
    """This control plane node, and the changes that a run made to it or would make.

    steps: a description of each change; diff: the changes in Ansible's diff format.
    """

    def __init__(self, spec: NodeSpec, kubeadm: Kubeadm, options: Mapping[str, Any], *, check: bool) -> None:
        """Set up the clients without connecting. options: the `guard` option. Raises Failed."""
        self.spec, self.kubeadm, self.check = spec, kubeadm, check
        self.adapter, self.lock = Adapter(options), create_lock(options)
        self.client = admin_client()
        self.pods = static.Pods(self.client, spec.name)
        self.steps: list[str] = []
        self.diff: list[dict[str, str]] = []

    def reconcile(self) -> str:
        """Reconcile the node's certificates, static pods and kubelet, and kubeadm's in-cluster configuration.

        Nodes change one at a time, under the cluster lock and only if etcd can spare a member. Nothing is changed
        during an unfinished upgrade, which an older kubeadm would otherwise revert. Returns why no further changes are
        allowed now; empty if all were made. Raises Failed.
        """
        spec, kubeadm, check = self.spec, self.kubeadm, self.check
        restart_state = static.read_restart_state()
        if restart_state == static.BUSY:
            return "another run is restarting the static pods; nothing is changed until it finishes"
        if restart_state and not check:
            static.start_all()
        absent_names = missing_names(trust.LEAVES[CA], spec.api_names)
        if absent_names:  # the API server reloads its certificate automatically
            self.steps.append(f"add {', '.join(absent_names)} to the API server certificate")
            if not check:
                kubeadm.reissue_certificate("apiserver")
        to_renew = (
            expiring_certificates(kubeadm("certs", "check-expiration", "-o", "json").out, spec.renew_before)
            or trust.outdated_certificates()
        )
        if to_renew:
            self.steps.append(f"renew {', '.join(to_renew)}")
            if not check:
                stop = guard.Stop(spec.name, timeout=spec.timeout)
                guard.stop(self.adapter, self.lock, stop, self._renew_certificates)
        running_version = static.tag(static.current_manifests()["kube-apiserver"])
        if {running_version, version(self.client)} - {"", kubeadm.version}:
            return (
                f"an upgrade was interrupted: this API server runs {running_version}, but kubeadm is "
                f"{kubeadm.version}. The control plane is left unchanged until `holdfast upgrade kubernetes` completes"
            )
        updated = trust.embed_ca_bundle(trust.KUBECONFIGS, CA.read_text(encoding="utf-8"), check=check)
        self.steps += [f"update the CA bundle in {name}" for name in updated]
        self.replace_static_pods()
        self._reconcile_kubelet()
        declared = kubeadm.cluster_configuration()
        stored = kubernetes_kubeadm.uploaded_config(self.client)  # another node may have uploaded it by now
        if stored.strip() != declared.strip():
            self.steps.append("upload the configuration")
            self._add_diff("ConfigMap kube-system/kubeadm-config", stored, declared)
            if not check:
                kubeadm("init", "phase", "upload-config", "kubeadm")
        return ""

    def replace_static_pods(self) -> None:
        """Replace static pods that differ from what kubeadm would write now, under the guard. Raises Failed."""
        interrupted = static.read_restart_state() == static.INTERRUPTED
        if interrupted and not self.check:
            static.start_all()
        before = static.current_manifests()
        changed = static.changed_manifests(before, static.desired_manifests(self.kubeadm))
        if "etcd" in changed and before["etcd"]:
            refusal = etcd_versions.refusal(static.tag(before["etcd"]), static.tag(changed["etcd"]))
            if refusal:
                raise Failed(refusal)
        to_restart = {**before, **changed} if interrupted else changed
        self.steps += [f"replace {pod}" if pod in changed else f"restart {pod}" for pod in to_restart]
        for pod, text in changed.items():
            self._add_diff(f"{kubernetes_kubeadm.MANIFESTS}/{pod}.yaml", before[pod], text)
        if changed:
            require("new static pods", lambda: binaries.flag_errors(changed))
        if to_restart and not self.check:
            stop = guard.Stop(self.spec.name, leader="etcd" in to_restart, timeout=self.spec.timeout)

            def restart_pods() -> None:
                with static.restarting():
                    self.pods.restart_or_roll_back(to_restart, self.spec.timeout)

            guard.stop(self.adapter, self.lock, stop, restart_pods)

    def _renew_certificates(self) -> None:
        """Renew all certificates of this node, and restart the static pods, which read them only once."""
        with static.restarting():
            self.kubeadm("certs", "renew", "all")
            trust.embed_ca_bundle(trust.KUBECONFIGS, CA.read_text(encoding="utf-8"))
            self.pods.restart_or_roll_back(static.current_manifests(), self.spec.timeout)

    def _reconcile_kubelet(self) -> None:
        """Reconcile this node's kubelet with the CA bundle, and approve its serving certificate."""
        authorities = CA.read_text(encoding="utf-8")
        steps = trust.reconcile_kubelet(authorities, self.spec.timeout, check=self.check)
        if steps and not self.check:
            serving.require_certificates(self.client, authorities, [self.spec.name], self.spec.timeout)
        self.steps += steps

    def _add_diff(self, path: str, before: str, after: str) -> None:
        self.diff.append({"before_header": path, "after_header": path, "before": before, "after": after})
