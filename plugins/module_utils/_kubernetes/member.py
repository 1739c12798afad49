# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A control plane in its cluster: its way in, and being kept as declared."""

from __future__ import annotations

import json
import re
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import guard
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.lock import Lock
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.tried import insist
from ansible_collections.holdfast.platform.plugins.module_utils._etcd import member
from ansible_collections.holdfast.platform.plugins.module_utils._etcd import versions as etcd_versions
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Client as Etcd
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Status
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import kubeadm as kubernetes_kubeadm
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import program, serving, static, trust
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.approve import spelled
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.client import (
    Client,
    Unreachable,
    read_kubeconfig,
)


@dataclass(frozen=True)
class Wish:
    """The control plane that this host is to be: name, own address, and how long (seconds) a step may take."""

    name: str
    address: str
    timeout: float
    renew_before: float = 0  # seconds of life left with which a certificate is old
    api_names: tuple[str, ...] = ()  # names and addresses of the API that its certificate has to have

    @property
    def etcd(self) -> member.Wish:
        """Its member of etcd."""
        return member.Wish(self.name, f"https://{self.address}:2380")


def api() -> Client:
    """The cluster as this control plane reaches it."""
    return Client(read_kubeconfig(str(kubernetes_kubeadm.ADMIN)))


def join(wish: Wish, kubeadm: kubernetes_kubeadm.Kubeadm, etcd: Etcd, server: str) -> None:
    """Bring this control plane into the live cluster, in the place of one of its name that lost its data.

    Raises Failed while a member of etcd is down: with one more, a larger majority would have to answer.
    """
    kubeadm.access()
    client = api()
    cluster = kubernetes_kubeadm.uploaded(client)
    check_version(kubeadm.version, kubernetes_kubeadm.version_of(cluster))
    host = kubernetes_kubeadm.look()
    if host.begun in ("", kubernetes_kubeadm.RESTORE):
        _forget(wish, etcd, client)
        kubernetes_kubeadm.clear()
    kubeadm.join(kubeadm.identity(wish.name), server, cluster=cluster)


def registered(name: str, seconds: float) -> None:
    """Wait until this host's kubelet has made its Node: kubeadm ends before that, and the next step asks for it.

    Raises Failed.
    """
    client = Client(read_kubeconfig(str(kubernetes_kubeadm.KUBELET)))

    def look() -> str:
        try:
            return "" if client.get(f"/api/v1/nodes/{name}") else "the cluster doesn't know it"
        except Failed as failure:
            return str(failure)

    reason = until(look, seconds, 0.5)
    if reason:
        raise Failed(f"{name} has joined, and {seconds:g} s later: {reason}; journalctl -u kubelet may tell more")


def _forget(wish: Wish, etcd: Etcd, client: Client) -> None:
    """Take an earlier host of this name out of etcd and of the cluster."""
    live = etcd.members()
    silent = [key for key, answer in etcd.statuses(live).items() if not isinstance(answer, Status)]
    member.check_join(wish.etcd, live, silent)
    left_behind = member.stale(wish.etcd, live, silent)
    if left_behind:
        etcd.remove(left_behind.id)
    if client.get(f"/api/v1/nodes/{wish.name}"):
        client.request("DELETE", f"/api/v1/nodes/{wish.name}")


def check_version(own: str, cluster: str) -> None:
    """Raise Failed when this host's programs don't fit the cluster that it is to join."""
    if cluster and own != cluster:
        raise Failed(
            f"this host has kubeadm and kubelet {own}, and the cluster has {cluster}. Upgrade the cluster first "
            f"(holdfast upgrade kubernetes), or join with a lock file that has {cluster} (mirror_lock)"
        )


def old(report: str, seconds: float) -> list[str]:
    """Certificates that have less than so many seconds to live, by `kubeadm certs check-expiration -o json`."""
    return [
        one["name"]
        for one in json.loads(report)["certificates"]
        if not one["missing"] and not one["externallyManaged"] and one["residualTime"] < seconds
    ]


def unnamed(certificate: Path, names: Collection[str]) -> list[str]:
    """The names and addresses that a certificate does not have (RFC 5280, subjectAltName)."""
    if not names:
        return []
    text = run(["openssl", "x509", "-in", str(certificate), "-noout", "-ext", "subjectAltName"]).out
    found = {spelled(one.lower()) for one in re.findall(r"(?:DNS|IP Address):([^,\s]+)", text)}
    return [name for name in names if spelled(name.lower()) not in found]


def renew(kubeadm: kubernetes_kubeadm.Kubeadm, pods: static.Pods, wish: Wish) -> None:
    """Renew all certificates of this control plane, and start anew who reads them once."""
    with static.beginning():
        kubeadm("certs", "renew", "all")
        trust.embed(trust.KUBECONFIGS, trust.CA.read_text(encoding="utf-8"))
        pods.renew(static.present(), wish.timeout)


def keep_kubelet(wish: Wish, client: Client, *, check: bool) -> list[str]:
    """Let the kubelet of this control plane follow the authorities, and approve what it wants to serve with."""
    authorities = trust.CA.read_text(encoding="utf-8")
    steps = trust.keep_kubelet(authorities, wish.timeout, check=check)
    if steps and not check:
        serving.insist(client, authorities, [wish.name], wish.timeout)
    return steps


@dataclass
class Outcome:
    """What a run has done, or would do: steps in words, and triples of (path, before, after) for the difference;
    `halted`: why nothing else may be changed now."""

    steps: list[str]
    diff: list[tuple[str, str, str]]
    halted: str = ""


def shown(outcome: Outcome) -> list[dict[str, str]]:
    """The difference as Ansible shows it."""
    return [
        {"before_header": path, "after_header": path, "before": before, "after": after}
        for path, before, after in outcome.diff
    ]


def keep(
    wish: Wish,
    kubeadm: kubernetes_kubeadm.Kubeadm,
    adapter: guard.Adapter,
    lock: Lock,
    *,
    check: bool,
) -> Outcome:
    """Bring a control plane's certificates, static pods and kubelet, and what kubeadm keeps, to the configuration.

    One control plane at a time: the lock is the cluster's, and etcd is asked whether it can spare a member. In the
    middle of an upgrade an older kubeadm must not undo what is done, so it changes nothing then. Raises Failed.
    """
    client = api()
    pods = static.Pods(client, wish.name)
    outcome = Outcome([], [])
    begun = static.begun()
    if begun == static.BUSY:
        outcome.halted = "another run starts its static pods anew, and has the word until that ends"
        return outcome
    if begun and not check:
        static.put_back()
    new = unnamed(trust.LEAVES[trust.CA], wish.api_names)
    if new:  # the API server reads its certificate again by itself
        outcome.steps.append(f"certify {', '.join(new)}")
        if not check:
            kubeadm.certify("apiserver")
    aged = old(kubeadm("certs", "check-expiration", "-o", "json").out, wish.renew_before) or trust.outdated()
    if aged:
        outcome.steps.append(f"renew {', '.join(aged)}")
        if not check:
            stop = guard.Stop(wish.name, timeout=wish.timeout)
            guard.stop(adapter, lock, stop, lambda: renew(kubeadm, pods, wish))
    runs = static.tag(static.present()["kube-apiserver"])
    if {runs, version(client)} - {"", kubeadm.version}:
        outcome.halted = (
            f"an upgrade was cut off: the API server here has {runs}, kubeadm {kubeadm.version}. Nothing of the "
            "control plane is changed until `holdfast upgrade kubernetes` has ended"
        )
        return outcome
    trusting = trust.embed(trust.KUBECONFIGS, trust.CA.read_text(encoding="utf-8"), check=check)
    outcome.steps += [f"trust other authorities in {name}" for name in trusting]
    replace(wish, kubeadm, pods, adapter, lock, outcome=outcome, check=check)
    outcome.steps += keep_kubelet(wish, client, check=check)
    declared = kubeadm.declared()
    stored = kubernetes_kubeadm.uploaded(client)  # another control plane may have done it by now
    if stored.strip() != declared.strip():
        outcome.steps.append("upload the configuration")
        outcome.diff.append(("ConfigMap kube-system/kubeadm-config", stored, declared))
        if not check:
            kubeadm("init", "phase", "upload-config", "kubeadm")
    return outcome


def version(client: Client) -> str:
    """The version of the cluster; empty when no API server answers: new manifests may be what it lacks."""
    try:
        return kubernetes_kubeadm.cluster_version(client)
    except Unreachable:
        return ""


def replace(
    wish: Wish,
    kubeadm: kubernetes_kubeadm.Kubeadm,
    pods: static.Pods,
    adapter: guard.Adapter,
    lock: Lock,
    *,
    outcome: Outcome,
    check: bool,
) -> None:
    """Bring a control plane's static pods to what kubeadm would write today, under guard. Raises Failed."""
    cut_off = static.begun() == static.CUT_OFF
    if cut_off and not check:
        static.put_back()
    before = static.present()
    changed = static.changes(before, static.wanted(kubeadm))
    if "etcd" in changed and before["etcd"]:
        refusal = etcd_versions.refusal(static.tag(before["etcd"]), static.tag(changed["etcd"]))
        if refusal:
            raise Failed(refusal)
    renewed = {**before, **changed} if cut_off else changed
    outcome.steps += [f"replace {pod}" if pod in changed else f"start {pod} anew" for pod in renewed]
    outcome.diff += [(f"{kubernetes_kubeadm.MANIFESTS}/{pod}.yaml", before[pod], text) for pod, text in changed.items()]
    if changed:
        insist("new static pods", lambda: program.refusals(changed))
    if renewed and not check:
        stop = guard.Stop(wish.name, leader="etcd" in renewed, timeout=wish.timeout)

        def act() -> None:
            with static.beginning():
                pods.renew(renewed, wish.timeout)

        guard.stop(adapter, lock, stop, act)
