# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Approve kubelet serving certificate requests (CSRs) that contain only the node's declared names and addresses.

Kubernetes never approves these itself: anyone with a node's credentials could request any name and impersonate it
(kubernetes.io, TLS bootstrapping, "Certificate rotation"). Here the inventory is authoritative. A CSR that does not
match stays pending and is reported, because an address may just be missing from the inventory.

The role installs this file on control plane nodes, where a timer runs it, so it may use only the standard library and
kubectl. A deployment runs the same logic with its own client, right after nodes join.
"""

from __future__ import annotations

import base64
import binascii
import ipaddress
import json
import re
import subprocess
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

Object = dict[str, Any]
#: Sends an API request (method, path, body). Returns the response, or None on a conflicting concurrent write.
Requester = Callable[[str, str, Any], "Object | None"]

SIGNER = "kubernetes.io/kubelet-serving"
PATH = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
_USER = "system:node:"
_GROUP = "system:nodes"
#: Usages that the signer permits (kubernetes.io, Certificate Signing Requests, "Kubernetes signers"). The second set
#: is for RSA keys.
_USAGES = ({"digital signature", "server auth"}, {"digital signature", "key encipherment", "server auth"})

# DER tags (ITU-T X.690, 8) and object identifiers (RFC 2985, RFC 5280), as encoded in a CSR.
_INTEGER, _OCTETS, _OID, _SEQUENCE, _SET, _ATTRIBUTES = 0x02, 0x04, 0x06, 0x30, 0x31, 0xA0
_STRING_TAGS = (0x0C, 0x13)  # UTF8String, PrintableString
_DNS, _ADDRESS = 0x82, 0x87
_COMMON_NAME, _ORGANIZATION = b"\x55\x04\x03", b"\x55\x04\x0a"
_EXTENSIONS = b"\x2a\x86\x48\x86\xf7\x0d\x01\x09\x0e"
_ALTERNATIVE_NAMES = b"\x55\x1d\x11"


class ApprovalError(Exception):
    """A command failed or a CSR cannot be parsed; the message has the reason."""


def rejection_reason(request: Mapping[str, Any], nodes: Mapping[str, Iterable[str]]) -> str:
    """Return why a serving certificate CSR must not be approved; empty if it is valid.

    request: a CertificateSigningRequest object; nodes: the declared names and addresses of each node.
    """
    spec = request["spec"]
    user = str(spec.get("username", ""))
    name = user[len(_USER) :]
    if spec.get("signerName") != SIGNER:
        return f"it is for the signer {spec.get('signerName')}, not {SIGNER}"
    if not user.startswith(_USER) or _GROUP not in spec.get("groups", ()):
        return f"it comes from {user or 'nobody'}, not from a node"
    if name not in nodes:
        return f"node {name} is not in the inventory"
    if set(spec.get("usages", ())) not in _USAGES:
        return (
            f"it requests the usages {', '.join(spec.get('usages', ())) or '(none)'}; "
            f"a serving certificate has {_join_sorted(_USAGES[1])}"
        )
    try:
        subject, names = parse(spec.get("request", ""))
    except ApprovalError as error:
        return str(error)
    if sorted(subject) != sorted([(_COMMON_NAME, user), (_ORGANIZATION, _GROUP)]):
        return f"its subject is {_join_sorted(text for _, text in subject)}, not {_join_sorted([_GROUP, user])}"
    undeclared = sorted(set(names) - {normalize_name(entry) for entry in nodes[name]})
    if undeclared:
        return f"it contains {', '.join(undeclared)}, which the inventory does not list for {name}"
    return "" if names else "it contains no DNS name or IP address"


def _join_sorted(words: Iterable[str]) -> str:
    return ", ".join(sorted(words)) or "(none)"


def normalize_name(name: str) -> str:
    """Return an IP address in canonical form, and a host name unchanged."""
    try:
        return str(ipaddress.ip_address(name))
    except ValueError:
        return name


def parse(encoded: str) -> tuple[list[tuple[bytes, str]], list[str]]:
    """Return the subject, as (OID, value) pairs, and the alternative names of a PKCS#10 request (RFC 2986).

    encoded: base64-encoded PEM, as in the API. Raises ApprovalError for anything that a kubelet's CSR would not
    contain, so that no other parser can find more in it than this one. The API has already verified the signature.
    """
    try:
        text = base64.b64decode(encoded, validate=True).decode("ascii")
        block = re.fullmatch(
            r"-----BEGIN CERTIFICATE REQUEST-----\n([A-Za-z0-9+/=\n]+)-----END CERTIFICATE REQUEST-----\n?", text
        )
        der = base64.b64decode(block[1].replace("\n", ""), validate=True) if block else b""
    except (binascii.Error, UnicodeDecodeError):
        der = b""
    if not der:
        raise ApprovalError("it contains no certificate request")
    try:
        return _parse(der)
    except (IndexError, ValueError) as error:
        reason = "it is truncated" if isinstance(error, IndexError) else str(error)
        raise ApprovalError(f"it is not a valid kubelet certificate request ({reason})") from None


def _parse(der: bytes) -> tuple[list[tuple[bytes, str]], list[str]]:
    info, _algorithm, _signature = _elements(_single_element(der, _SEQUENCE))
    version, (kind, subject), _key, *attributes = _elements(_expect(info, _SEQUENCE))
    if version != (_INTEGER, b"\0") or kind != _SEQUENCE or len(attributes) > 1:
        raise ValueError("unexpected structure")
    subject_pairs = [_pair(_single_element(_expect(element, _SET), _SEQUENCE)) for element in _elements(subject)]
    names: list[str] = []
    for element in _elements(_expect(attributes[0], _ATTRIBUTES)) if attributes else ():
        (_, oid), values = _elements(_expect(element, _SEQUENCE))
        if oid != _EXTENSIONS or names:
            raise ValueError("unknown attribute")
        for extension in _elements(_single_element(_expect(values, _SET), _SEQUENCE)):
            (_, oid), *_critical, value = _elements(_expect(extension, _SEQUENCE))
            if oid != _ALTERNATIVE_NAMES or names:
                raise ValueError("unknown extension")
            names += [_name(*element) for element in _elements(_single_element(_expect(value, _OCTETS), _SEQUENCE))]
    return subject_pairs, names


def _elements(data: bytes) -> Iterator[tuple[int, bytes]]:
    """Yield the tag and content of consecutive DER elements. Raises ValueError or IndexError for invalid DER."""
    offset = 0
    while offset < len(data):
        tag, length, offset = data[offset], data[offset + 1], offset + 2
        if length >= 0x80:
            size = length & 0x7F
            length, offset = int.from_bytes(data[offset : offset + size], "big"), offset + size
            if not 1 <= size <= 3 or length < 0x80 or length.bit_length() <= 8 * (size - 1):
                raise ValueError("invalid length encoding")
        if tag & 0x1F == 0x1F or offset + length > len(data):
            raise ValueError("invalid tag or truncated element")
        yield tag, data[offset : offset + length]
        offset += length


def _single_element(data: bytes, tag: int) -> bytes:
    """Return the content of the only element, which must have this tag."""
    (part,) = _elements(data)
    return _expect(part, tag)


def _expect(part: tuple[int, bytes], tag: int) -> bytes:
    if part[0] != tag:
        raise ValueError(f"an element has tag {part[0]:#x}, not {tag:#x}")
    return part[1]


def _pair(data: bytes) -> tuple[bytes, str]:
    (kind, oid), (text, value) = _elements(data)
    if kind != _OID or text not in _STRING_TAGS:
        raise ValueError("unexpected subject encoding")
    return oid, value.decode("utf-8")


def _name(tag: int, value: bytes) -> str:
    if tag == _DNS:
        return value.decode("ascii")
    if tag == _ADDRESS:
        return str(ipaddress.ip_address(value))
    raise ValueError("an alternative name is neither a DNS name nor an IP address")


def pending_requests(send: Requester) -> list[Object]:
    """Return the kubelet serving CSRs that are still pending."""
    response = send("GET", f"{PATH}?fieldSelector=spec.signerName%3D{SIGNER.replace('/', '%2F')}", None) or {}
    return [request for request in response.get("items", ()) if not (request.get("status") or {}).get("conditions")]


def approve(
    send: Requester, nodes: Mapping[str, Iterable[str]], *, check: bool = False
) -> tuple[list[str], dict[str, str]]:
    """Approve valid CSRs. Return the approved nodes, sorted, and the reason for each CSR left pending.

    Nothing is written in check mode. Exceptions from `send` propagate.
    """
    approved, pending = set(), {}
    for request in pending_requests(send):
        name = request["metadata"]["name"]
        reason = rejection_reason(request, nodes)
        if reason:
            pending[name] = reason
        elif check or send("PUT", f"{PATH}/{name}/approval", with_approval(request)) is not None:
            approved.add(request["spec"]["username"][len(_USER) :])
    return sorted(approved), pending


def with_approval(request: Mapping[str, Any]) -> Object:
    """Return the CSR with an Approved condition. Its UID and version ensure that the validated CSR is approved."""
    condition = {
        "type": "Approved",
        "status": "True",
        "reason": "HoldfastInventory",
        "message": "The names and addresses match the node's inventory entry.",
    }
    csr = {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", **request}
    return {**csr, "status": {**(request.get("status") or {}), "conditions": [condition]}}


def kubectl_requester(kubeconfig: str) -> Requester:
    """Return a function that sends API requests through kubectl and raises ApprovalError on failure."""

    def send(method: str, path: str, body: Any) -> Object | None:
        subcommand = ["get", "--raw", path] if method == "GET" else ["replace", "--raw", path, "-f", "-"]
        argv = ["kubectl", "--kubeconfig", kubeconfig, "--request-timeout=30s", *subcommand]
        stdin = "" if body is None else json.dumps(body)
        result = subprocess.run(argv, input=stdin, capture_output=True, text=True, check=False)
        if result.returncode:
            if "(Conflict)" in result.stderr or "(NotFound)" in result.stderr:
                return None
            raise ApprovalError(f"{' '.join(argv)}: {result.stderr.strip()[-500:]}")
        response: Object = json.loads(result.stdout)
        return response

    return send


def main() -> int:
    """Run one approval pass. Arguments: a JSON file of nodes, {name: [names and addresses]}, and a kubeconfig."""
    try:
        nodes = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
        approved, pending = approve(kubectl_requester(sys.argv[2]), nodes)
    except (OSError, ValueError, ApprovalError) as error:
        print(f"no certificate was approved: {error}", file=sys.stderr)
        return 1
    for node in approved:
        print(f"{node}: serving certificate approved")
    for request, reason in pending.items():
        print(f"{request} stays pending: {reason}", file=sys.stderr)
    return 0


if __name__ == "__main__":
    sys.exit(main())
