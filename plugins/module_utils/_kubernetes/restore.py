# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a Kubernetes cluster is brought back from a snapshot of its etcd, in steps that can each be run again.

Every API server ends before the first member of etcd does, every member starts with data of the same snapshot, and who
watched the old history starts anew (kubernetes.io, "Restoring an etcd cluster"; etcd #16028 for the revisions).
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._etcd import restore
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Client, Status
from ansible_collections.holdfast.platform.plugins.module_utils._host import durable
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import kubeadm as kubernetes_kubeadm
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import member as kube_member
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import static

ENCRYPTION = Path("/etc/holdfast/kubernetes/encryption.yaml")

_FORCE = "--force-new-cluster"
_FORCED = re.compile(rf"(?m)^ *- {_FORCE}\n")
_COMMAND = re.compile(r"(?m)^( *)- etcd\n")

_KEY = re.compile(r"(?m)^ *- \{name: (key-[0-9a-f]+), secret: (\S+)\}$")


def lay_out(kubeadm: kubernetes_kubeadm.Kubeadm, members: Mapping[str, str]) -> None:
    """Make a control plane of a host that has none, with all pods stopped: its data are to come from a copy.

    It belongs to no cluster until `take_part`. An empty one, to put the data into, would take the pods of all workers
    away. members: peer URLs of etcd by name. Can be repeated. Raises Failed.
    """
    durable.write(kubernetes_kubeadm.BEGUN, f"{kubernetes_kubeadm.RESTORE}\n")
    for phase in (("certs", "all"), ("kubelet-start",), ("kubeconfig", "all")):
        kubeadm("init", "phase", *phase)
    manifests = static.wanted(kubeadm)
    everybody = ",".join(f"{name}={url}" for name, url in sorted(members.items()))
    # Without its data such a member refuses to start, and founds nothing.
    first = f"    - --initial-cluster={everybody}\n    - --initial-cluster-state=existing\n"
    manifests["etcd"] = static.begun_with(manifests["etcd"], first)
    static.ASIDE.mkdir(mode=0o700, exist_ok=True)
    for pod, manifest in manifests.items():
        durable.write(static.ASIDE / f"{pod}.yaml", manifest, 0o600)


def take_part(kubeadm: kubernetes_kubeadm.Kubeadm, name: str, seconds: float) -> None:
    """Let the cluster know a control plane that was laid out, once its API serves. Raises Failed."""
    kube_member.registered(name, seconds)
    kubeadm("init", "phase", "mark-control-plane")
    kubeadm("init", "phase", "kubelet-finalize", "all")
    kubernetes_kubeadm.BEGUN.unlink()


def hindrances(copy: Path) -> list[str]:
    """Say why the API server could not begin anew; copy: the encryption configuration that came with a snapshot."""
    reasons = []
    if not (static.present()["kube-apiserver"] or (static.ASIDE / "kube-apiserver.yaml").is_file()):
        reasons.append("this host has no manifest of an API server; run the site first")
    if static.begun() == static.BUSY:
        reasons.append("another run starts the control plane here anew; wait for it")
    if copy.is_file() and keys(copy.read_text(encoding="utf-8")) and not keys(ENCRYPTION.read_text(encoding="utf-8")):
        reasons.append(
            f"the copy's Secrets are encrypted, and {ENCRYPTION} has no key to go on with; run the site first"
        )
    return reasons


def swap(plan: restore.Plan) -> None:
    """Put the old data aside and the new ones in their place. Cut off and run again it goes on where it was."""
    restore.exchange(plan)


def check_lost(own: Client, peers: Mapping[str, Client]) -> None:
    """Make sure that this member of etcd is the only one left, or that it was about to go on alone and was cut off.

    Two halves of a cluster that both go on can't be joined again. It need not answer itself: a kubelet that was started
    anew waits for the API before it starts etcd. Raises Failed.
    """
    if (static.ASIDE / "kube-apiserver.yaml").exists():
        return
    if not static.present()["etcd"]:
        raise Failed(
            f"nothing was changed: {kubernetes_kubeadm.MANIFESTS} has no etcd, so there is nothing here to go on from"
        )
    mine = _status(own)
    if mine and mine.leader != "0":
        raise Failed("nothing was changed: etcd has a leader, so its quorum is not lost; see `holdfast verify`")
    there = [name for name, peer in peers.items() if _status(peer)]
    if there:
        raise Failed(
            f"nothing was changed: the member of etcd on {', '.join(there)} still answers. Bring others back until "
            "most of them do; when they are lost for good, put empty hosts in the place of all but this one"
        )


def _status(member: Client) -> Status | None:
    try:
        return member.status()
    except Failed:
        return None


def alone(manifest: str) -> str:
    """The manifest with which a member of etcd forgets all others at its next start (etcd, "Disaster recovery")."""
    text = _FORCED.sub("", manifest)
    return _COMMAND.sub(lambda found: f"{found[0]}{found[1]}- {_FORCE}\n", text, count=1)


def go_on_alone(own: Client, server: str, seconds: float) -> None:
    """Make a cluster of one of this host's member of etcd, and start what depends on it. Raises Failed.

    Cut off, it is done again from its beginning.
    """
    kept = static.ASIDE / "etcd.yaml"
    for forced in (True, False):
        static.stop(["kube-apiserver", "etcd"], seconds, kill=True)
        manifest = _FORCED.sub("", kept.read_text(encoding="utf-8"))
        durable.write(kept, alone(manifest) if forced else manifest, 0o600)
        static.restart("etcd")
        restore.wait(own, seconds)
    serve(server, seconds)


def serve(server: str, seconds: float) -> None:
    """Start this host's API server, and those anew who watch. Raises Failed."""
    static.put_back()
    reason = until(lambda: kubernetes_kubeadm.unready(server, kubernetes_kubeadm.PKI / "ca.crt"), seconds, 0.5)
    if reason:
        raise Failed(f"{server} is not ready after {seconds:g} s: {reason}")
    renew_watches()
    static.release()


def renew_watches() -> None:
    """Let those of this host start anew who hold watches in the old history."""
    for pod in ("kube-controller-manager", "kube-scheduler"):
        run(["pkill", "-TERM", "-x", static.PROCESSES[pod]], check=False)
    run(["systemctl", "restart", "kubelet.service"])


def keys(text: str) -> dict[str, str]:
    """The keys of an encryption configuration by name, as the role writes it."""
    return dict(_KEY.findall(text))


def readable(today: str, then: str) -> str:
    """Today's encryption configuration, with which the copy's Secrets can be read too: its keys come after today's."""
    own, old = keys(today), keys(then)
    lacking = [name for name in old if name not in own]
    if not lacking:
        return today
    last = list(_KEY.finditer(today))[-1]
    indent = last.group(0)[: len(last.group(0)) - len(last.group(0).lstrip())]
    added = "".join(f"\n{indent}- {{name: {name}, secret: {old[name]}}}" for name in lacking)
    return today[: last.end()] + added + today[last.end() :]


def take_keys(copy: Path) -> bool:
    """Let the API server read what the copy's keys encrypted. Tells whether there were any that it did not have."""
    if not copy.is_file():
        return False
    today = ENCRYPTION.read_text(encoding="utf-8")
    text = readable(today, copy.read_text(encoding="utf-8"))
    if text == today:
        return False
    durable.write(ENCRYPTION, text, 0o600)
    return True
