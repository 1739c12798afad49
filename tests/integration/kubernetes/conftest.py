# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real API server and etcd on the loopback interface, for tests that need no node."""

from __future__ import annotations

import base64
import contextlib
import ipaddress
import json
import os
import platform
import shutil
import signal
import socket
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import elf
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import client as kube
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock, mirror

#: Binaries that the tests start, by artifact.
BINARIES = {"kubernetes": ["kubectl", "kube-apiserver", "kube-controller-manager"], "etcd": ["etcd"]}


def free_ports(count: int) -> list[int]:
    """Return distinct ports: the kernel may assign a port again as soon as it is closed."""
    with ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


def _name(name: str, group: str = "") -> x509.Name:
    parts = [x509.NameAttribute(NameOID.COMMON_NAME, name)]
    return x509.Name([*([x509.NameAttribute(NameOID.ORGANIZATION_NAME, group)] if group else []), *parts])


class Authority:
    """A CA that is valid for one hour."""

    def __init__(self) -> None:
        self.key = ec.generate_private_key(ec.SECP256R1())
        self.certificate = self._sign(_name("ca"), self.key.public_key(), authority=True)

    def _sign(self, subject: x509.Name, key: ec.EllipticCurvePublicKey, *, authority: bool = False) -> x509.Certificate:
        now = datetime.now(UTC)
        builder = x509.CertificateBuilder(
            _name("ca"), subject, key, x509.random_serial_number(), now - timedelta(minutes=5), now + timedelta(hours=1)
        ).add_extension(x509.BasicConstraints(ca=authority, path_length=None), critical=True)
        # Go's issuers add these extensions, and Python 3.13 and later requires them.
        subject_id, authority_id = x509.SubjectKeyIdentifier, x509.AuthorityKeyIdentifier
        builder = builder.add_extension(subject_id.from_public_key(key), critical=False)
        builder = builder.add_extension(authority_id.from_issuer_public_key(self.key.public_key()), critical=False)
        if authority:
            usage = x509.KeyUsage(False, False, False, False, False, True, True, False, False)
            builder = builder.add_extension(usage, critical=True)
        else:
            usages = [ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH]
            address = x509.IPAddress(ipaddress.ip_address("127.0.0.1"))
            builder = builder.add_extension(x509.ExtendedKeyUsage(usages), critical=False)
            builder = builder.add_extension(x509.SubjectAlternativeName([address]), critical=False)
        return builder.sign(self.key, hashes.SHA256())

    def issue(self, name: str, group: str = "") -> tuple[bytes, bytes]:
        """Issue a certificate and return it with its key, in PEM format."""
        key = ec.generate_private_key(ec.SECP256R1())
        return pem(self._sign(_name(name, group), key.public_key())), pem(key)


def pem(item: x509.Certificate | ec.EllipticCurvePrivateKey | rsa.RSAPrivateKey) -> bytes:
    if isinstance(item, x509.Certificate):
        return item.public_bytes(serialization.Encoding.PEM)
    return item.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )


class Cluster:
    """An API server that can be killed and restarted with extra options, and a kubectl to query it."""

    def __init__(self, binaries: Path, directory: Path) -> None:
        self.binaries, self.directory = binaries, directory
        self.port, client, peer = free_ports(3)
        self.etcd_url = f"http://127.0.0.1:{client}"
        self._running: dict[str, subprocess.Popen[bytes]] = {}
        self.options: list[str] = []
        self.authority = authority = Authority()
        self._write("ca.crt", pem(authority.certificate))
        for name, subject in {"server": ("apiserver", ""), "admin": ("admin", "system:masters")}.items():
            certificate, key = authority.issue(*subject)
            self._write(f"{name}.crt", certificate)
            self._write(f"{name}.key", key)
        self._write("sa.key", pem(rsa.generate_private_key(public_exponent=65537, key_size=2048)))
        self.kubeconfig = self._write("admin.conf", json.dumps(self._config()).encode())
        self._start(
            "etcd",
            f"--data-dir={directory}/etcd",
            f"--listen-client-urls={self.etcd_url}",
            f"--advertise-client-urls={self.etcd_url}",
            f"--listen-peer-urls=http://127.0.0.1:{peer}",
            f"--initial-advertise-peer-urls=http://127.0.0.1:{peer}",
            f"--initial-cluster=default=http://127.0.0.1:{peer}",
            "--unsafe-no-fsync",
        )
        self.start()

    def _write(self, name: str, content: bytes) -> Path:
        path = self.directory / name
        path.touch(mode=0o600)
        path.write_bytes(content)
        return path

    def _config(self) -> dict[str, object]:
        def data(name: str) -> str:
            return base64.b64encode((self.directory / name).read_bytes()).decode()

        cluster = {"server": f"https://127.0.0.1:{self.port}", "certificate-authority-data": data("ca.crt")}
        user = {"client-certificate-data": data("admin.crt"), "client-key-data": data("admin.key")}
        return {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "test", "cluster": cluster}],
            "users": [{"name": "admin", "user": user}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}],
            "current-context": "test",
        }

    def _start(self, program: str, *options: str) -> None:
        with (self.directory / f"{program}.log").open("ab") as log:
            self._running[program] = subprocess.Popen(
                [self.binaries / program, *options], stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )

    def start(self) -> None:
        """Start the API server, and wait until it serves."""
        directory = self.directory
        self._start(
            "kube-apiserver",
            f"--etcd-servers={self.etcd_url}",
            "--bind-address=127.0.0.1",
            f"--secure-port={self.port}",
            f"--tls-cert-file={directory}/server.crt",
            f"--tls-private-key-file={directory}/server.key",
            f"--client-ca-file={directory}/ca.crt",
            "--authorization-mode=RBAC",
            "--enable-bootstrap-token-auth",  # as with kubeadm
            "--allow-privileged",
            "--service-account-issuer=https://kubernetes.default.svc",
            f"--service-account-key-file={directory}/sa.key",
            f"--service-account-signing-key-file={directory}/sa.key",
            "--service-cluster-ip-range=10.96.0.0/16",
            "--disable-admission-plugins=ServiceAccount",
            *self.options,
        )
        deadline = time.monotonic() + 180
        while self.kubectl("get", "--raw", "/readyz", check=False).returncode:
            assert self._running["kube-apiserver"].poll() is None, (directory / "kube-apiserver.log").read_text()[
                -3000:
            ]
            assert time.monotonic() < deadline, (directory / "kube-apiserver.log").read_text()[-3000:]
            time.sleep(0.5)

    def kill(self) -> None:
        """Kill the API server to simulate a crash."""
        process = self._running.pop("kube-apiserver")
        process.send_signal(signal.SIGKILL)
        process.wait()

    def stop(self) -> None:
        """Stop all processes."""
        for process in self._running.values():
            process.kill()
        for process in self._running.values():
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(timeout=30)

    def kubectl(self, *arguments: str, stdin: str = "", check: bool = True) -> subprocess.CompletedProcess[str]:
        """Run kubectl and return the result."""
        argv = [self.binaries / "kubectl", "--kubeconfig", self.kubeconfig, *arguments]
        result = subprocess.run(argv, input=stdin, capture_output=True, text=True, check=False)
        assert not check or result.returncode == 0, result.stderr
        return result

    def get_json(self, *arguments: str) -> dict[str, object]:
        """Return an object or a list of objects from the API."""
        result: dict[str, object] = json.loads(self.kubectl("get", "-o", "json", *arguments).stdout)
        return result


def ensure_built(name: str, needed: Sequence[str]) -> Path:
    """Return the directory that contains the required binaries of an artifact.

    If the mirror lacks the artifact, a full test run builds only these binaries. That takes ten minutes; building all
    of them would take three times as long.
    """
    artifact = lock.load().artifacts[name]
    local_mirror = mirror.Mirror(mirror.resolve_directory(), elf.KERNEL[platform.machine()], "build")
    if local_mirror.missing([artifact]):
        assert artifact.build
        subset = {program: artifact.build.binaries[program] for program in needed}
        artifact = replace(
            artifact, install=needed[:1], images=[], build=replace(artifact.build, binaries=subset, sha256={})
        )
    if local_mirror.missing([artifact]):
        if not os.environ.get("HOLDFAST_TEST_FULL"):
            pytest.skip(f"the mirror of this machine has no {name}: make mirror NAMES={name}, or make test-full")
        local_mirror.fill([artifact])
    return local_mirror.directory_for(artifact, "build")


@pytest.fixture(scope="session")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    """A cluster with binaries built from the lock file or taken from the local mirror."""
    if not shutil.which("go"):
        pytest.skip("Go is required to build an API server, but is not installed")
    directory = tmp_path_factory.mktemp("cluster")
    bin_dir = directory / "bin"
    bin_dir.mkdir()
    for name, needed in BINARIES.items():
        artifact_dir = ensure_built(name, needed)
        for binary in needed:
            (bin_dir / binary).symlink_to(artifact_dir / binary)
    cluster = Cluster(bin_dir, directory)
    try:
        yield cluster
    finally:
        cluster.stop()


@pytest.fixture(autouse=True)
def no_nodes(request: pytest.FixtureRequest) -> None:
    """Remove the nodes that earlier tests left in the shared cluster: an unready node delays every Deployment."""
    if "cluster" in request.fixturenames:
        request.getfixturevalue("cluster").kubectl("delete", "nodes", "--all")


@pytest.fixture
def client(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> kube.Client:
    """A client for the cluster. Puts kubectl, which reads the kubeconfig, on PATH."""
    monkeypatch.setenv("PATH", f"{cluster.binaries}:{os.environ['PATH']}")
    return kube.Client(kube.read_kubeconfig(str(cluster.kubeconfig)))
