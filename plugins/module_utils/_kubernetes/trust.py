# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node's trusted CAs and the issuers of its certificates during a CA rotation.

A CA bundle lists the signing CA first, and all CAs in it are trusted. kubeadm signs with the first and ignores the rest
(kubeadm, pkiutil, TryLoadCertFromDisk), so this module adds them to the kubeconfigs that kubeadm writes.
"""

from __future__ import annotations

import base64
import re
from collections.abc import Iterable
from pathlib import Path

from .._host import durable
from .._host.run import Failed, run
from .._host.wait import until
from .kubeadm import ADMIN, CA, KUBELET, KUBERNETES, PKI

#: One certificate signed by each CA on a control plane node; kubeadm renews all certificates together.
LEAVES = {
    CA: PKI / "apiserver.crt",
    PKI / "etcd/ca.crt": PKI / "etcd/server.crt",
    PKI / "front-proxy-ca.crt": PKI / "front-proxy-client.crt",
}

#: The kubeconfigs of control plane components and administrators.
KUBECONFIGS = (
    ADMIN,
    *(KUBERNETES / f"{name}.conf" for name in ("super-admin", "controller-manager", "scheduler")),
)

#: The credentials that a kubelet uses to request a certificate. For a renewal, this holds its current certificate.
BOOTSTRAP = KUBERNETES / "bootstrap-kubelet.conf"
_KUBELET_PKI = Path("/var/lib/kubelet/pki")
CLIENT, SERVER = (_KUBELET_PKI / f"kubelet-{one}-current.pem" for one in ("client", "server"))

_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")
_EMBEDDED = re.compile(r"(?m)^( *certificate-authority-data: )(.*)$")


def split_pem(authorities: str) -> list[str]:
    """Split a PEM bundle into its certificates."""
    return _CERTIFICATE.findall(authorities)


def signing_ca(authorities: str) -> str:
    """Return the signing CA, the first in a PEM bundle. Raises Failed if the bundle is empty."""
    certificates = split_pem(authorities)
    if not certificates:
        raise Failed("a CA certificate must be in PEM format, with BEGIN CERTIFICATE")
    return certificates[0] + "\n"


def is_signed_by(leaf: Path, authorities: str) -> bool:
    """Return whether the signing CA issued the certificate in this file, ignoring expiry."""
    argv = ["openssl", "verify", "-no-CApath", "-no-CAstore", "-no_check_time", "-CAfile", "/dev/stdin", str(leaf)]
    return run(argv, stdin=signing_ca(authorities), check=False).status == 0


def outdated_certificates() -> list[str]:
    """Return this control plane node's certificates that were not issued by the current signing CA."""
    return [leaf.stem for file, leaf in LEAVES.items() if not is_signed_by(leaf, file.read_text(encoding="utf-8"))]


def same_cas(bundle: str, other: str) -> bool:
    """Return whether two PEM bundles contain the same CAs. Order does not affect trust."""
    return set(split_pem(bundle)) == set(split_pem(other))


def with_ca_bundle(kubeconfig: str, authorities: str) -> str:
    """Return the kubeconfig text with this CA bundle embedded."""

    def line(match: re.Match[str]) -> str:
        same = same_cas(base64.b64decode(match[2]).decode(), authorities)
        return match[0] if same else match[1] + base64.b64encode(authorities.encode()).decode()

    return _EMBEDDED.sub(line, kubeconfig)


def embed_ca_bundle(kubeconfigs: Iterable[Path], authorities: str, *, check: bool = False) -> list[str]:
    """Embed this CA bundle in the kubeconfigs that exist, and return the names of those that changed."""
    changed = []
    for path in kubeconfigs:
        before = path.read_text(encoding="utf-8") if path.is_file() else ""
        after = with_ca_bundle(before, authorities)
        if after != before:
            changed.append(path.name)
            if not check:
                durable.write(path, after, 0o600)
    return changed


def reconcile_kubelet(authorities: str, seconds: float, *, check: bool) -> list[str]:
    """Make this node trust the CA bundle, and renew kubelet certificates that the signing CA did not issue.

    The kubelet generates its own keys and requests certificates as the node. A control plane node approves the serving
    certificate, see `approve`. Resumes if it was interrupted. Returns the steps. Raises Failed.
    """
    steps = [f"update the CA bundle in {name}" for name in embed_ca_bundle([KUBELET], authorities, check=check)]
    if not CA.is_file() or not same_cas(CA.read_text(encoding="utf-8"), authorities):
        steps.append(f"update the CA bundle in {CA.name}")
        if not check:
            durable.write(CA, authorities)
    to_renew = [leaf for leaf in (CLIENT, SERVER) if leaf.exists() and not is_signed_by(leaf, authorities)]
    steps += [f"renew {leaf.stem}" for leaf in to_renew]
    resuming = BOOTSTRAP.exists()
    if check or not (steps or resuming):
        return steps
    if CLIENT in to_renew and not resuming:
        argv = ["kubectl", "config", "view", "--raw", "--flatten", "--kubeconfig", str(KUBELET)]
        durable.write(BOOTSTRAP, run(argv).out, 0o600)
    for leaf in to_renew:
        leaf.unlink()
    run(["systemctl", "restart", "kubelet.service"])
    if until(lambda: "" if CLIENT.exists() and is_signed_by(CLIENT, authorities) else "none", seconds, 0.5):
        raise Failed(
            f"the kubelet has no certificate from the signing CA after {seconds:g} s; see journalctl -u kubelet, "
            "and kubectl get csr on a control plane node"
        )
    BOOTSTRAP.unlink(missing_ok=True)
    return steps or ["finish the renewal of the kubelet's certificate"]
