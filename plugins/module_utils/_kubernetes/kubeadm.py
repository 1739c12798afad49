# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""kubeadm on one host: detect its membership state, bootstrap or join a cluster, and resume an interrupted run.

The live cluster state decides, never the inventory order. Control plane nodes receive the cluster's CAs from the site's
secrets before they join. A worker receives a one-hour certificate for its own name, which is never written to disk.
"""

from __future__ import annotations

import base64
import json
import os
import re
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from .._host import durable
from .._host.run import CommandResult, Failed, run
from .client import Client

KUBERNETES = Path("/etc/kubernetes")
PKI = KUBERNETES / "pki"
#: The cluster CA bundle.
CA = PKI / "ca.crt"
ADMIN = KUBERNETES / "admin.conf"
KUBELET = KUBERNETES / "kubelet.conf"
MANIFESTS = KUBERNETES / "manifests"
#: Marks an operation that is in progress or was interrupted on this host, and names it: init, join or restore.
IN_PROGRESS_MARKER = KUBERNETES / "holdfast-begun"
RESTORE = "restore"
#: On tmpfs: passes the join credentials to kubeadm, which only reads them from a file.
DISCOVERY = Path("/run/holdfast/kubernetes-discovery.conf")
#: CNI state left by a previous cluster, which kubeadm documents that it does not remove.
NETWORK = (Path("/etc/cni/net.d"), Path("/var/lib/cni"))

_CONFIG = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config"

#: Holds the manifests of stopped static pods, outside the directory that the kubelet reads.
STOPPED = KUBERNETES / "holdfast-stopped"

#: Subdirectory of the etcd data directory that keeps the data after the node is removed.
REMOVED = "removed"

_DATA = re.compile(r"(?m)^( +dataDir:) *(\S+)$")

MEMBER = "member"  # is a member of the cluster
JOINABLE = "joinable"  # is not a member, and a live cluster exists
UNFORMED = "unformed"  # is not a member, and no API server responds
BOOTSTRAPPING = "founding"  # started to bootstrap a cluster

#: Timeout in seconds for bootstrap and join. Images are already present, but machines may be slow.
_KUBEADM_TIMEOUT = 900


@dataclass(frozen=True)
class HostState:
    """Local kubeadm state. joined: the host has cluster credentials; unfinished: the interrupted operation, if any."""

    joined: bool
    unfinished: str = ""


def read_host_state() -> HostState:
    """Read this host's local kubeadm state."""
    return HostState(
        KUBELET.is_file(), IN_PROGRESS_MARKER.read_text(encoding="utf-8").strip() if IN_PROGRESS_MARKER.exists() else ""
    )


def membership_state(host: HostState, *, live: bool) -> str:
    """Return MEMBER, JOINABLE, UNFORMED or BOOTSTRAPPING for a host. live: whether a cluster responds."""
    if host.joined and not host.unfinished:
        return MEMBER
    if host.unfinished == "init":
        return BOOTSTRAPPING
    return JOINABLE if live else UNFORMED


def pin_config(config: str, kubernetes: str, etcd: str = "", data: Path | None = None) -> str:
    """Return the configuration pinned to the installed version, because only an upgrade may change the version.

    etcd: the running etcd image tag; data: its data directory. If either is unset, the configured value is kept.
    """
    text = re.sub(r"(?m)^kubernetesVersion:.*$", f"kubernetesVersion: {kubernetes}", config)
    text = _DATA.sub(rf"\g<1> {data}", text) if data else text
    return re.sub(r"(?m)^( +imageTag:).*$", rf"\g<1> {etcd}", text) if etcd else text


def etcd_data_dir() -> Path | None:
    """Return the etcd data directory of this host, fixed at the member's first start; None without a member."""
    for directory in (MANIFESTS, STOPPED):
        manifest = directory / "etcd.yaml"
        match = manifest.is_file() and re.search(r"(?m)^ *- --data-dir=(\S+)$", manifest.read_text(encoding="utf-8"))
        if match:
            return Path(match[1])
    return None


def configured_data_dir(config: str) -> str:
    """Return the configured data directory for a new etcd member; empty if none is configured."""
    match = _DATA.search(config)
    return match[2] if match else ""


def ignore_preflight_check(config: str, check: str) -> str:
    """Return the configuration with one more ignored preflight check. kubeadm accepts `all` only on its own."""

    def extend(match: re.Match[str]) -> str:
        checks = {*json.loads(match[2]), check} - {""}
        return f"{match[1]} {json.dumps(['all'] if 'all' in checks else sorted(checks))}"

    return re.sub(r"(?m)^( +ignorePreflightErrors:) (\[.*\])$", extend, config)


def check_data_dir(config: str) -> str:
    """Verify that the data directory for a new etcd member holds no data of another member.

    Returns the kubeadm preflight check that this replaces, which requires an empty directory. A dedicated disk has
    `lost+found`, and another service may use a subdirectory. config: the cluster's configuration. Raises Failed.
    """
    directory = configured_data_dir(config)
    if not directory:
        return ""
    if Path(directory, "member").exists():
        raise Failed(f"{directory}/member contains data of a previous etcd member: check whose it is, and move it away")
    return f"DirAvailable-{directory.replace('/', '-')}"


_DOCUMENT_SEPARATOR = "\n---\n"


def split_documents(text: str) -> dict[str, str]:
    """Split a kubeadm configuration into its YAML documents, by kind."""
    parts = (part.strip() for part in text.split(_DOCUMENT_SEPARATOR))
    return {match[1]: part for part in parts if (match := re.search(r"(?m)^kind: (\w+)$", part))}


def uploaded_config(client: Client) -> str:
    """Return the ClusterConfiguration that kubeadm stores in the cluster; empty if there is none."""
    configmap = client.get(_CONFIG)
    return str((configmap or {}).get("data", {}).get("ClusterConfiguration", ""))


def cluster_version(client: Client) -> str:
    """Return the minimum version of the cluster's API servers, such as v1.36.3; empty if none is recorded."""
    return version_of(uploaded_config(client))


def version_of(config: str) -> str:
    """Return the Kubernetes version in a cluster configuration; empty if there is none."""
    match = re.search(r"(?m)^kubernetesVersion: (\S+)$", config)
    return match[1] if match else ""


class Kubeadm:
    """Runner for kubeadm with a configuration, passed as multi-document YAML text."""

    def __init__(self, config: str, *, etcd: str = "", program: str = "kubeadm") -> None:
        """Store the configuration, pinned to the binary's version and this host's etcd; see `pin_config`."""
        self.program = program
        self.version = run([program, "version", "-o", "short"]).out.strip()  # such as v1.36.3
        self.config = pin_config(config, self.version, etcd, etcd_data_dir())

    def __call__(self, *argv: str, timeout: float = 120, env: dict[str, str] | None = None) -> CommandResult:
        """Run kubeadm with the configuration on standard input, so that no file is written. Raises Failed."""
        return run([self.program, *argv, "--config", "/dev/stdin"], stdin=self.config, timeout=timeout, env=env)

    def cluster_configuration(self) -> str:
        """Return the ClusterConfiguration as kubeadm would store it, with defaults and ordered keys. Raises Failed.

        JoinConfiguration is omitted: kubeadm would look for the discovery file, which exists only during a join.
        """
        sections = split_documents(self.config)
        sections.pop("JoinConfiguration", None)
        argv = [self.program, "config", "migrate", "--old-config", "/dev/stdin"]
        migrated = split_documents(run(argv, stdin=_DOCUMENT_SEPARATOR.join(sections.values())).out)
        if "ClusterConfiguration" not in migrated:
            raise Failed("kubeadm's configuration has no document of kind ClusterConfiguration")
        return migrated["ClusterConfiguration"] + "\n"

    def create_client_credentials(self) -> None:
        """Create this host's etcd client certificate and admin kubeconfig, signed by its local CAs."""
        self("init", "phase", "certs", "etcd-healthcheck-client")
        if not ADMIN.is_file():
            self("init", "phase", "kubeconfig", "admin")

    def reissue_certificate(self, name: str) -> None:
        """Reissue a certificate, such as apiserver, with the currently declared names.

        `kubeadm certs renew` would keep the existing names. Raises Failed, leaving the old certificate in place.
        """
        with tempfile.TemporaryDirectory(prefix="holdfast-", dir=PKI) as directory:
            for file in ("ca.crt", "ca.key"):
                Path(directory, file).symlink_to(PKI / file)
            override = f"kind: ClusterConfiguration\ncertificatesDir: {directory}"
            config = self.config.replace("kind: ClusterConfiguration", override)
            run([self.program, "init", "phase", "certs", name, "--config", "/dev/stdin"], stdin=config)
            for kind in ("key", "crt"):
                Path(directory, f"{name}.{kind}").replace(PKI / f"{name}.{kind}")

    @contextmanager
    def _operation(self, operation: str, cluster: str) -> Iterator[bool]:
        """Start a bootstrap or join, or resume one: kubeadm's phases are repeatable, but its preflight checks are not.

        An aborted restore is not resumed; only its certificates are kept. The operation is marked as in progress until
        the context ends without an error. Yields whether one was interrupted.
        """
        interrupted = read_host_state().unfinished
        shutil.rmtree(STOPPED, ignore_errors=True)
        if interrupted == RESTORE:
            KUBELET.unlink(missing_ok=True)
        self.config = ignore_preflight_check(
            self.config, "all" if interrupted not in ("", RESTORE) else check_data_dir(cluster)
        )
        resumed = IN_PROGRESS_MARKER.exists()
        durable.write(IN_PROGRESS_MARKER, f"{operation}\n")
        yield resumed
        IN_PROGRESS_MARKER.unlink()

    def bootstrap(self) -> None:
        """Bootstrap a cluster, or resume an interrupted bootstrap."""
        with self._operation("init", self.config):
            self("init", "--skip-token-print", timeout=_KUBEADM_TIMEOUT)

    def issue_node_credentials(self, node: str) -> dict[str, str]:
        """Issue the credentials that a node uses until its kubelet has a certificate. They are valid for no other node.

        Runs on a control plane node, which has the CA. Returns the fields of a kubeconfig user. Raises Failed.
        """
        name = ["--client-name", f"system:node:{node}", "--org", "system:nodes"]
        kubeconfig = self("kubeconfig", "user", *name, "--validity-period", "1h").out
        return dict(re.findall(r"(?m)^ +(client-(?:certificate|key)-data): (\S+)$", kubeconfig))

    def join(self, user: dict[str, str], server: str, ca: Path = CA, cluster: str = "") -> None:
        """Join the cluster at the URL `server` as a kubeconfig user, or resume an interrupted join.

        cluster: the cluster's configuration, for a control plane node.
        """
        DISCOVERY.parent.mkdir(mode=0o755, exist_ok=True)
        durable.write(DISCOVERY, discovery_kubeconfig(user, server, ca.read_bytes()), 0o600)
        try:
            with self._operation("join", cluster) as resumed:
                # The kubelet has credentials, so its Node exists, and kubeadm would reject the duplicate name.
                skip_flags = ["--skip-phases=kubelet-start"] if resumed and KUBELET.is_file() else []
                self("join", *skip_flags, timeout=_KUBEADM_TIMEOUT)
        finally:
            DISCOVERY.unlink()


def discovery_kubeconfig(user: dict[str, str], server: str, ca: bytes) -> str:
    """Return the discovery kubeconfig that kubeadm uses to find the cluster and authenticate the join."""
    cluster = {"server": server, "certificate-authority-data": base64.b64encode(ca).decode()}
    return json.dumps(
        {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "site", "cluster": cluster}],
            "users": [{"name": "joins", "user": user}],
            "contexts": [{"name": "join", "context": {"cluster": "site", "user": "joins"}}],
            "current-context": "join",
        }
    )


def clear_pod_network() -> None:
    """Remove the pod network state that a previous cluster left on a host that is not a member."""
    for directory in NETWORK:
        if directory.is_dir():
            for path in directory.iterdir():
                shutil.rmtree(path) if path.is_dir() else path.unlink()
    for link in ("cni0", "flannel.1"):
        if Path("/sys/class/net", link).exists():
            run(["ip", "link", "delete", link])


def reset() -> bool:
    """Undo a bootstrap or join on this host, and return whether there was anything to reset.

    The etcd data is moved aside within its directory, which may be a mount point or hold another service's data.
    The remaining members must remove this node from the cluster first.
    """
    data_dir = etcd_data_dir()
    if not (KUBELET.exists() or IN_PROGRESS_MARKER.exists() or (MANIFESTS.is_dir() and any(MANIFESTS.iterdir()))):
        return False
    run(["kubeadm", "reset", "--force", "--skip-phases=remove-etcd-member"], timeout=_KUBEADM_TIMEOUT)
    clear_pod_network()
    if data_dir and (data_dir / "member").exists():
        shutil.rmtree(data_dir / REMOVED, ignore_errors=True)
        (data_dir / REMOVED).mkdir(mode=0o700)
        (data_dir / "member").rename(data_dir / REMOVED / "member")
    return True


def bootstrap_token() -> tuple[str, str]:
    """Generate a bootstrap token's ID and secret: [a-z0-9]{6}.[a-z0-9]{16} (kubernetes.io, Bootstrap Tokens)."""
    text = base64.b32encode(os.urandom(20)).decode().lower()
    return text[:6], text[6:22]


def token_secret(identity: str, secret: str, expires: str) -> dict[str, object]:
    """Return the Secret that makes a token valid, for joining only, until `expires` (RFC 3339)."""
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "type": "bootstrap.kubernetes.io/token",
        "metadata": {"name": f"bootstrap-token-{identity}", "namespace": "kube-system"},
        "stringData": {
            "token-id": identity,
            "token-secret": secret,
            "expiration": expires,
            "usage-bootstrap-authentication": "true",
            "usage-bootstrap-signing": "false",
            "auth-extra-groups": "system:bootstrappers:kubeadm:default-node-token",
        },
    }
