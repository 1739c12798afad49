# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""CA rotation: check which CAs the control plane accepts, and roll out the CA bundle to workloads.

The order of steps follows kubernetes.io, "Manual Rotation of CA Certificates".
"""

from __future__ import annotations

import hashlib
import tempfile
from collections.abc import Iterable, Mapping
from http import HTTPStatus
from pathlib import Path
from typing import Any

from .._certificate import trust as certificate_trust
from .._cluster import rest
from .._host.run import Failed, run
from .._host.wait import until
from . import applyset, trust
from .client import MERGE, Client, Object
from .kubeadm import CA

#: The ConfigMap in every namespace in which the controller manager publishes the CA bundle for pods.
ROOT_CA_CONFIGMAP = "kube-root-ca.crt"
#: Pod template annotation: a digest of the CA bundle that the workload was last restarted for.
CA_DIGEST_ANNOTATION = "platform.holdfast/authorities"

_WORKLOADS = {"Deployment": "deployments", "DaemonSet": "daemonsets", "StatefulSet": "statefulsets"}

#: Configuration for a client certificate (OpenSSL, req(1)). The subject is the one required of the front proxy.
_LEAF = """
[req]
distinguished_name = name
x509_extensions = leaf
[name]
[leaf]
basicConstraints = critical, CA:false
extendedKeyUsage = clientAuth
"""
_SUBJECT = "/CN=front-proxy-client"


def publish(client: Client, authorities: str, seconds: float, *, check: bool) -> tuple[list[str], list[str]]:
    """Wait until this CA bundle (PEM) is published to all pods, then restart the workloads that mount it.

    Clients older than client-go 1.36 read the file only once. Returns the workloads that were (or would be) restarted,
    and the pods that no controller restarts. Resumes when rerun. Raises Failed.
    """
    reason = "" if check else until(lambda: _outdated_bundles(client, authorities), seconds, 1)
    if reason:
        raise Failed(f"after {seconds:g} s, {reason}; is the controller manager running?")
    replica_sets = {
        replica_set["metadata"]["uid"]: replica_set for replica_set in client.items("/apis/apps/v1/replicasets")
    }
    workloads, unmanaged = ca_consumers(client.items("/api/v1/pods"), replica_sets)
    digest = hashlib.sha256("".join(sorted(trust.split_pem(authorities))).encode()).hexdigest()[:16]
    # Workloads that are not found were deleted; their pods follow.
    existing = {name: live for name in workloads if (live := client.get(_path(*name)))}
    outdated = [name for name, live in existing.items() if _recorded_digest(live) != digest]
    if not check:
        for name in outdated:
            template = {"metadata": {"annotations": {CA_DIGEST_ANNOTATION: digest}}}
            client.request("PATCH", _path(*name), {"spec": {"template": template}}, MERGE)
        nodes_down = applyset.count_unready_nodes(client.items("/api/v1/nodes"))
        unready = until(lambda: _rollout_problems(client, existing, nodes_down), seconds, 2)
        if unready:
            raise Failed(f"restarted workloads are not ready after {seconds:g} s: {'; '.join(unready)}")
    return ["/".join(name) for name in outdated], unmanaged


def _outdated_bundles(client: Client, authorities: str) -> str:
    query = {"fieldSelector": f"metadata.name={ROOT_CA_CONFIGMAP}"}
    outdated = [
        configmap["metadata"]["namespace"]
        for configmap in client.items("/api/v1/configmaps", **query)
        if not trust.same_cas(configmap.get("data", {}).get("ca.crt", ""), authorities)
    ]
    return f"the CA bundle for pods is outdated in {', '.join(sorted(outdated))}" if outdated else ""


def ca_consumers(
    pods: Iterable[Mapping[str, Any]], sets: Mapping[str, Mapping[str, Any]]
) -> tuple[list[tuple[str, str, str]], list[str]]:
    """Return the workloads (kind, namespace, name) whose pods mount the CA bundle, and such pods without a workload.

    sets: ReplicaSets by UID. Pods that run to completion, such as a Job's, are in neither list. Other API groups have
    kinds with the same names, which only their own controllers can restart.
    """
    workloads, unmanaged = set(), []
    for pod in pods:
        if not _mounts_ca_bundle(pod) or (pod.get("status") or {}).get("phase") in ("Succeeded", "Failed"):
            continue
        metadata = pod["metadata"]
        owner = _owner(pod)
        if owner.get("uid") in sets:
            owner = _owner(sets[owner["uid"]])
        group, kind = str(owner.get("apiVersion", "")).rpartition("/")[0], str(owner.get("kind", ""))
        if group == "apps" and kind in _WORKLOADS:
            workloads.add((kind, str(metadata["namespace"]), str(owner["name"])))
        elif (group, kind) != ("batch", "Job"):
            unmanaged.append(f"{metadata['namespace']}/{metadata['name']}")
    return sorted(workloads), sorted(unmanaged)


def _mounts_ca_bundle(pod: Mapping[str, Any]) -> bool:
    """Return whether a pod mounts the CA bundle."""
    for volume in pod["spec"].get("volumes", ()):
        sources = [volume, *(volume.get("projected") or {}).get("sources", ())]
        if any((source.get("configMap") or {}).get("name") == ROOT_CA_CONFIGMAP for source in sources):
            return True
    return False


def _owner(obj: Mapping[str, Any]) -> Mapping[str, Any]:
    owners = obj["metadata"].get("ownerReferences", ())
    return next((owner for owner in owners if owner.get("controller")), {})


def _path(kind: str, namespace: str, name: str) -> str:
    return f"/apis/apps/v1/namespaces/{namespace}/{_WORKLOADS[kind]}/{name}"


def _recorded_digest(workload: Object) -> str:
    metadata = workload.get("spec", {}).get("template", {}).get("metadata") or {}
    return str((metadata.get("annotations") or {}).get(CA_DIGEST_ANNOTATION, ""))


def _rollout_problems(client: Client, workloads: Iterable[tuple[str, str, str]], nodes_down: int) -> list[str]:
    problems = []
    for name in workloads:
        live = client.get(_path(*name))
        reason = applyset.unready_reason({"apiVersion": "apps/v1", "kind": name[0], **live}, nodes_down) if live else ""
        if reason:
            problems.append(f"{'/'.join(name)}: {reason}")
    return problems


def trust_problems(
    authorities: Mapping[str, str], address: str, port: int, seconds: float, *, trusted: bool
) -> list[str]:
    """Return a problem for each CA that this control plane node wrongly rejects or, if not `trusted`, still accepts.

    authorities: private key and certificate in PEM, by secret name: ca, etcd_ca, front_proxy_ca. Each one signs a
    temporary client certificate for the check.
    """
    ca = CA.read_text(encoding="utf-8")
    url = f"https://[{address}]:{port}" if ":" in address else f"https://{address}:{port}"

    def accepts(name: str, pair: Path) -> bool:
        if name == "etcd_ca":
            return not certificate_trust.handshake(certificate_trust.Port("etcd", address, 2379), pair)
        api = rest.Transport(lambda: rest.tls_context(certificate=str(pair), ca_pem=ca))
        headers = {"X-Remote-User": "holdfast"} if name == "front_proxy_ca" else {}
        try:
            return api.send(url, "/api", headers=headers, timeout=10).status != HTTPStatus.UNAUTHORIZED
        except (rest.UnreachableError, rest.TlsError) as error:
            raise Failed(str(error)) from error

    def poll() -> list[str]:
        wrong = [name for name, pair in pairs.items() if accepts(name, pair) != trusted]
        verdict = "refused" if trusted else "still accepted"
        return [f"certificates signed by kubernetes/{name} are {verdict}" for name in wrong]

    with tempfile.TemporaryDirectory(prefix="holdfast-authorities-") as directory:
        pairs = {name: _issue_client_certificate(text, Path(directory), name) for name, text in authorities.items()}
        return until(poll, seconds, 2)


def _issue_client_certificate(authority: str, directory: Path, name: str) -> Path:
    """Issue a one-day client certificate and return the file that holds it and its key."""
    signer, pair = directory / f"{name}.signer", directory / f"{name}.pem"
    signer.touch(mode=0o600)
    signer.write_text(authority, encoding="utf-8")
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", str(pair)]
    signing = ["-x509", "-days", "1", "-CA", str(signer), "-CAkey", str(signer)]
    certificate = run(["openssl", "req", "-config", "/dev/stdin", "-subj", _SUBJECT, *key, *signing], stdin=_LEAF).out
    with pair.open("a", encoding="utf-8") as file:
        file.write(certificate)
    return pair
