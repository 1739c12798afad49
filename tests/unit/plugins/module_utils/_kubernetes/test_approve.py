# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Approval of kubelet serving certificate signing requests (CSRs). An independent library generates the CSRs."""

from __future__ import annotations

import base64
import ipaddress
import json
import os
import re
import stat
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.x509.oid import NameOID

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import approve

NODES = {"n1": ["n1", "n1.example.org", "10.0.1.11", "fd00::11"], "n2": ["n2", "10.0.2.11"]}
ORGANIZATION, NAME = NameOID.ORGANIZATION_NAME, NameOID.COMMON_NAME
SUBJECT = [(ORGANIZATION, "system:nodes"), (NAME, "system:node:n1")]
KEY = ec.generate_private_key(ec.SECP256R1())
USAGES = ["digital signature", "server auth"]


def dns(*names: str) -> list[x509.GeneralName]:
    return [x509.DNSName(name) for name in names]


def at(*addresses: str) -> list[x509.GeneralName]:
    return [x509.IPAddress(ipaddress.ip_address(address)) for address in addresses]


def pem(
    subject: Sequence[tuple[x509.ObjectIdentifier, str]] = SUBJECT,
    names: Sequence[x509.GeneralName] = (*dns("n1"), *at("10.0.1.11")),
    key: Any = KEY,
    more: Sequence[x509.ExtensionType] = (),
    attribute: tuple[x509.ObjectIdentifier, bytes] | None = None,
) -> str:
    """Return a CSR encoded as the API stores it."""
    name = x509.Name([x509.NameAttribute(*item) for item in subject])
    builder = x509.CertificateSigningRequestBuilder().subject_name(name)
    if names:
        builder = builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
    for extension in more:
        builder = builder.add_extension(extension, critical=True)
    if attribute:
        builder = builder.add_attribute(*attribute)
    return encoded(builder.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM))


def encoded(text: bytes) -> str:
    return base64.b64encode(text).decode()


def request(**spec: Any) -> dict[str, Any]:
    """Return the CSR object that the kubelet of n1 submits, with the given spec fields overridden."""
    defaults = {
        "signerName": "kubernetes.io/kubelet-serving",
        "username": "system:node:n1",
        "groups": ["system:nodes", "system:authenticated"],
        "usages": USAGES,
        "request": spec.pop("pem", None) or pem(),
    }
    return {"metadata": {"name": "csr-1", "uid": "u", "resourceVersion": "7"}, "spec": {**defaults, **spec}}


@pytest.mark.parametrize(
    "overrides",
    [
        pytest.param({}, id="DNS name and IP address"),
        pytest.param({"pem": pem(names=dns("n1.example.org"))}, id="DNS name only"),
        pytest.param({"pem": pem(names=at("fd00::11"))}, id="IP address only"),
        pytest.param({"pem": pem(subject=SUBJECT[::-1])}, id="common name before organization"),
        pytest.param(
            {
                "pem": pem(key=rsa.generate_private_key(public_exponent=65537, key_size=2048)),
                "usages": [*USAGES, "key encipherment"],
            },
            id="RSA",
        ),
    ],
)
def test_csr_for_declared_names_is_approved(overrides: dict[str, Any]) -> None:
    assert approve.rejection_reason(request(**overrides), NODES) == ""


PEM_TEMPLATE = "-----BEGIN CERTIFICATE REQUEST-----\n{}\n-----END CERTIFICATE REQUEST-----\n"


@pytest.mark.parametrize(
    ("overrides", "reason"),
    [
        ({"signerName": "kubernetes.io/kube-apiserver-client-kubelet"}, "is for the signer"),
        ({"username": "kubernetes-admin"}, "it comes from kubernetes-admin, not from a node"),
        ({"groups": ["system:authenticated"]}, "not from a node"),
        ({"username": "system:node:n3"}, "node n3 is not in the inventory"),
        ({"username": "system:node:"}, "node  is not in the inventory"),
        ({"username": "system:node:n2"}, "its subject is system:node:n1, system:nodes, not"),
        ({"usages": ["digital signature", "client auth"]}, "requests the usages digital signature, client auth"),
        ({"usages": [*USAGES, "client auth"]}, "requests the usages"),
        ({"usages": []}, r"requests the usages \(none\)"),
        ({"pem": pem(names=())}, "contains no DNS name or IP address"),
        (
            {"pem": pem(names=(*dns("n1"), *dns("kubernetes.default")))},
            "contains kubernetes.default, which the inventory does not list",
        ),
        ({"pem": pem(names=(*dns("n1"), *at("10.0.2.11")))}, "contains 10.0.2.11, which"),
        ({"pem": pem(names=dns("*.example.org"))}, r"contains \*.example.org, which"),
        ({"pem": pem(names=dns("N1"))}, "contains N1, which"),
        ({"pem": pem(names=(*dns("n1"), x509.RFC822Name("a@example.org")))}, "neither a DNS name nor an IP address"),
        ({"pem": pem(names=(*dns("n1"), x509.UniformResourceIdentifier("spiffe://x")))}, "neither a DNS name"),
        ({"pem": pem(subject=[*SUBJECT, (ORGANIZATION, "system:masters")])}, "its subject is .*system:masters"),
        ({"pem": pem(subject=[*SUBJECT, (NAME, "system:node:n2")])}, "its subject is"),
        ({"pem": pem(subject=SUBJECT[1:])}, "its subject is system:node:n1, not"),
        ({"pem": pem(subject=[SUBJECT[0], (NAME, "system:node:n1\nO=x")])}, "its subject is"),
        ({"pem": pem(subject=[*SUBJECT, (NameOID.COUNTRY_NAME, "DE")])}, "its subject is"),
        ({"pem": pem(more=[x509.BasicConstraints(ca=True, path_length=None)])}, "unknown extension"),
        (
            {"pem": pem(attribute=(x509.oid.AttributeOID.CHALLENGE_PASSWORD, b"x"))},
            "unknown attribute",
        ),
        ({"pem": encoded(b"nothing of the kind")}, "contains no certificate request"),
        ({"pem": "not base64!"}, "contains no certificate request"),
        ({"pem": encoded(base64.b64decode(pem()) * 2)}, "contains no certificate request"),
        ({"pem": encoded(b"x\n" + base64.b64decode(pem()))}, "contains no certificate request"),
        ({"pem": encoded(PEM_TEMPLATE.format("MAA=").encode())}, "is not a valid kubelet certificate request"),
        ({"pem": encoded(PEM_TEMPLATE.format("MIID").encode())}, "is not a valid kubelet certificate request"),
        ({"pem": encoded(PEM_TEMPLATE.format("MA==").encode())}, r"kubelet certificate request \(it is truncated\)"),
    ],
)
def test_invalid_csr_is_not_approved_and_reason_is_given(overrides: dict[str, Any], reason: str) -> None:
    refusal = approve.rejection_reason(request(**overrides), NODES)
    assert re.search(reason, refusal), refusal


def test_corrupted_csr_is_refused_or_parsed_as_cryptography_parses_it() -> None:
    """Corrupt every byte and truncate at every length: the signer must not see a name that was not checked."""
    der = base64.b64decode("".join(base64.b64decode(pem()).decode().splitlines()[1:-1]))
    parsed = 0
    for number in range(len(der)):
        for changed in (
            der[:number],
            *(der[:number] + bytes([der[number] ^ bit]) + der[number + 1 :] for bit in (1, 128)),
        ):
            try:
                subject, names = approve.parse(
                    encoded(PEM_TEMPLATE.format(base64.b64encode(changed).decode()).encode())
                )
                reference = x509.load_der_x509_csr(changed)
                alternative = reference.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
            except (approve.ApprovalError, ValueError, x509.ExtensionNotFound, x509.UnsupportedGeneralNameType):
                continue
            assert [text for _, text in subject] == [item.value for item in reference.subject]
            assert names == [str(item.value) for item in alternative]
            parsed += 1
    assert parsed > 100  # changes in keys and signatures, which the API checks


class Api:
    """A fake API that holds CSRs. The CSR named by `changed` is modified before its approval is written."""

    def __init__(self, *requests: dict[str, Any], changed: str = "") -> None:
        self.requests, self.changed, self.written = requests, changed, []

    def send(self, method: str, path: str, body: Any) -> dict[str, Any] | None:
        if method == "GET":
            return {"items": list(self.requests)}
        if path.split("/")[-2] == self.changed:
            return None
        self.written.append((path, body))
        return dict(body)


def test_valid_csr_is_approved_and_invalid_csr_is_reported() -> None:
    done = {**request(), "status": {"conditions": [{"type": "Denied", "status": "True"}]}}
    api = Api(request(), {**request(usages=[]), "metadata": {"name": "csr-2"}}, done)
    approved, pending = approve.approve(api.send, NODES)
    assert approved == ["n1"]
    assert list(pending) == ["csr-2"]
    ((path, body),) = api.written
    assert path == "/apis/certificates.k8s.io/v1/certificatesigningrequests/csr-1/approval"
    assert body["metadata"] == {"name": "csr-1", "uid": "u", "resourceVersion": "7"}
    assert body["spec"] == request()["spec"] | {"request": body["spec"]["request"]}
    assert [(item["type"], item["status"]) for item in body["status"]["conditions"]] == [("Approved", "True")]


def test_check_mode_writes_no_approval() -> None:
    api = Api(request())
    assert approve.approve(api.send, NODES, check=True) == (["n1"], {})
    assert api.written == []


def test_concurrently_modified_csr_is_not_reported_as_approved() -> None:
    assert approve.approve(Api(request(), changed="csr-1").send, NODES) == ([], {})


KUBECTL = """#!{python}
import pathlib, sys
here = pathlib.Path(__file__).parent
words = sys.argv[1:]
with (here / "calls").open("a") as log:
    log.write(" ".join(words) + chr(10))
if "get" in words:
    print((here / "response").read_text())
elif (here / "conflict").exists():
    sys.exit("Error from server (Conflict): the object has been modified")
else:
    (here / "sent").write_text(sys.stdin.read())
    print("{{}}")
"""


@pytest.mark.parametrize("conflict", [False, True])
def test_approver_runs_as_a_standalone_script(tmp_path: Path, conflict: bool) -> None:
    """Run the script as the timer does: with the standard library and kubectl, without Ansible."""
    kubectl = tmp_path / "kubectl"
    kubectl.write_text(KUBECTL.format(python=sys.executable), encoding="utf-8")
    kubectl.chmod(kubectl.stat().st_mode | stat.S_IXUSR)
    listed = {"items": [request(), {**request(usages=[]), "metadata": {"name": "csr-2"}}]}
    (tmp_path / "response").write_text(json.dumps(listed), encoding="utf-8")
    (tmp_path / "nodes.json").write_text(json.dumps(NODES), encoding="utf-8")
    if conflict:
        (tmp_path / "conflict").touch()
    argv = [sys.executable, "-I", str(approve.__file__), str(tmp_path / "nodes.json"), "/admin.conf"]
    environment = {**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}"}
    done = subprocess.run(argv, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    assert ("n1: serving certificate approved" in done.stdout) is not conflict
    assert "csr-2 stays pending: it requests the usages" in done.stderr
    assert conflict or json.loads((tmp_path / "sent").read_text(encoding="utf-8"))["metadata"]["uid"] == "u"
