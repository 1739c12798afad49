# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Issue a kubeconfig with a client certificate for one Kubernetes user.

Kubernetes cannot revoke client certificates, so their lifetime is short.
"""

from __future__ import annotations

import base64
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from .._pki import authority
from .._pki.authority import Pair, PkiError

MAX_LIFETIME = timedelta(days=30)
CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n?")
#: Maximum length of a name in RFC 5280 (ub-common-name, ub-organization-name).
MAX_NAME_LENGTH = 64


@dataclass(frozen=True)
class User:
    """A user name, its groups, and the lifetime of its certificate."""

    user: str
    groups: Sequence[str]
    life: timedelta


def issue(issuer: Pair, person: User, now: datetime) -> tuple[str, str]:
    """Return a client certificate and key, in PEM, that authenticate a user to API servers. Raises PkiError."""
    if person.life > MAX_LIFETIME:
        raise PkiError(f"the certificate cannot be revoked, so its lifetime is limited to {MAX_LIFETIME.days} days")
    for name in (person.user, *person.groups):
        if not 0 < len(name) <= MAX_NAME_LENGTH:
            raise PkiError(f"'{name}' must be 1 to {MAX_NAME_LENGTH} characters long")
        if name.startswith("system:"):
            raise PkiError(f"'{name}' is reserved by Kubernetes: its permissions cannot be revoked or limited")
    ca, ca_key = authority.load_ca(issuer, "ca")
    key = ec.generate_private_key(ec.SECP256R1())
    names = [(NameOID.ORGANIZATION_NAME, group) for group in person.groups]
    names.append((NameOID.COMMON_NAME, person.user))
    certificate = (
        x509.CertificateBuilder()
        .subject_name(x509.Name([x509.NameAttribute(kind, name) for kind, name in names]))
        .issuer_name(ca.subject)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(max(now - authority.BACKDATE, ca.not_valid_before_utc))
        .not_valid_after(min(now + person.life, ca.not_valid_after_utc))
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.CLIENT_AUTH]), critical=False)
        .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(ca_key.public_key()), critical=False)
        .sign(ca_key, hashes.SHA256())
    )
    return authority.certificate_pem(certificate), authority.key_pem(key)


def build_kubeconfig(
    authorities: Sequence[str], person: User, servers: Mapping[str, str], now: datetime
) -> dict[str, object]:
    """Return the kubeconfig as a mapping.

    authorities: each CA's certificate and key in one string; the first CA signs.
    servers: {context: URL}; the first one is the current context.
    """
    certificates = [matches[0] for matches in map(CERTIFICATE.findall, authorities) if matches]
    if not certificates or not servers:
        raise PkiError("there is no cluster yet: deploy the site first")
    issuer = Pair(certificates[0], CERTIFICATE.sub("", authorities[0]).strip() + "\n")
    certificate, key = issue(issuer, person, now)
    trusted = _encode_base64("".join(f"{pem.strip()}\n" for pem in certificates))
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [
            {"name": name, "cluster": {"server": url, "certificate-authority-data": trusted}}
            for name, url in servers.items()
        ],
        "users": [
            {
                "name": person.user,
                "user": {
                    "client-certificate-data": _encode_base64(certificate),
                    "client-key-data": _encode_base64(key),
                },
            }
        ],
        "contexts": [{"name": name, "context": {"cluster": name, "user": person.user}} for name in servers],
        "current-context": next(iter(servers)),
    }


def _encode_base64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
