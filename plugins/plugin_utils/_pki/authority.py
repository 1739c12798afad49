# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site's certificate authority, and the rules for when to issue a host certificate.

This uses no network, and no files except one for OpenSSL to read. Profiles follow RFC 5280. Times are in UTC. Keys and
certificates are PEM strings.
"""

from __future__ import annotations

import ssl
import tempfile
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address, ip_network

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    NoEncryption,
    PrivateFormat,
    PublicFormat,
    load_pem_private_key,
    load_pem_public_key,
)
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from .._site.host_names import full_name, is_address

YEAR = timedelta(days=365)
ROOT_LIFETIME = 10 * YEAR
INTERMEDIATE_LIFETIME = 5 * YEAR

# Lets a host whose clock is slightly behind the controller's accept the certificate immediately.
BACKDATE = timedelta(minutes=5)

USAGES = {"server": ExtendedKeyUsageOID.SERVER_AUTH, "client": ExtendedKeyUsageOID.CLIENT_AUTH}

# X.520 upper bound of a common name (RFC 5280, appendix A.1, ub-common-name).
MAX_COMMON_NAME = 64


_LACKS, _SURPLUS = "lacks the names", "has unexpected names:"

# Names included in every host certificate.
LOCAL_NAMES = ("localhost", "127.0.0.1")

# X509_V_FLAG_NO_CHECK_TIME, which Python does not name. Validity is checked separately, with a better message.
_NO_CHECK_TIME = 0x200000

# Supported signing keys. A generated CA has elliptic curve keys; a user-provided CA may have RSA keys.
CaKey = ec.EllipticCurvePrivateKey | rsa.RSAPrivateKey


class PkiError(Exception):
    """A problem with the CA or a CSR that the operator must fix. The message never contains a key."""


@dataclass(frozen=True)
class Pair:
    """A CA certificate and its key, both PEM."""

    certificate: str
    key: str = field(repr=False)


@dataclass(frozen=True)
class Authority:
    """The signing CA and the trusted roots.

    intermediate: signs leaf certificates. roots: PEM of every root that hosts trust, starting with the intermediate's
    issuer. There is more than one during a CA rotation.
    """

    intermediate: Pair
    roots: tuple[str, ...]

    @property
    def bundle(self) -> str:
        """The trusted roots as one file, oldest first, so that switching the signing CA does not change the file."""
        if len(self.roots) == 1:
            return _with_newline(self.roots[0])
        ages = {root: _load(root, "root").not_valid_before_utc for root in self.roots}
        return "".join(_with_newline(root) for root in sorted(ages, key=lambda root: (ages[root], root)))


@dataclass(frozen=True)
class CertificateSpec:
    """The desired certificate of a host.

    names: the subject alternative names, both DNS names and IP addresses. usage: `server`, `client` or both.
    lifetime: how long a new certificate is valid.
    """

    names: tuple[str, ...]
    usage: tuple[str, ...]
    lifetime: timedelta


def make_root(site: str, now: datetime) -> Pair:
    """Create a site's self-signed root: P-384, with at most one CA below it."""
    key = ec.generate_private_key(ec.SECP384R1())
    name = _ca_name(site, "root")
    builder = _ca_builder(name, name, key.public_key(), key, path_length=1, now=now, end=now + ROOT_LIFETIME)
    return Pair(_sign_ca(builder, key), key_pem(key))


def make_intermediate(site: str, root: Pair, now: datetime) -> Pair:
    """Create an intermediate: P-256, signs only leaf certificates, and expires no later than the root."""
    root_certificate, root_key = load_ca(root, "root")
    key = ec.generate_private_key(ec.SECP256R1())
    end = min(now + INTERMEDIATE_LIFETIME, root_certificate.not_valid_after_utc)
    name = _ca_name(site, "intermediate")
    builder = _ca_builder(name, root_certificate.subject, key.public_key(), root_key, path_length=0, now=now, end=end)
    return Pair(_sign_ca(builder, root_key), key_pem(key))


def sign_subordinate(request: str, root: Pair, label: tuple[str, str], domains: Sequence[str], now: datetime) -> str:
    """Issue a CA certificate for another server's key, given its CSR. Raises PkiError.

    It signs only leaf certificates, and clients accept those only for names in the domains, and for no IP address.
    label: the site and the CA's purpose, for its subject.
    """
    root_certificate, root_key = load_ca(root, "root")
    public_key = load_pem_public_key(request_public_key(request).encode())
    if not isinstance(public_key, ec.EllipticCurvePublicKey):
        raise PkiError("the certificate request of a subordinate CA must have an elliptic curve key")
    constraints = x509.NameConstraints(
        [x509.DNSName(domain) for domain in domains],
        [x509.IPAddress(ip_network(everything)) for everything in ("0.0.0.0/0", "::/0")],
    )
    end = min(now + INTERMEDIATE_LIFETIME, root_certificate.not_valid_after_utc)
    builder = _ca_builder(
        _ca_name(*label), root_certificate.subject, public_key, root_key, path_length=0, now=now, end=end
    )
    return _sign_ca(builder.add_extension(constraints, critical=True), root_key)


def subordinate_problem(pem: str, root: str, domains: Sequence[str], now: datetime) -> str:
    """Return why a certificate from `sign_subordinate` must be issued again, or an empty string."""
    certificate = _load(pem, "subordinate")
    if not _is_issued_by(certificate, _load(root, "root")):
        return "issued by another CA"
    constraints = [one.value for one in certificate.extensions if isinstance(one.value, x509.NameConstraints)]
    if {name.value for one in constraints for name in one.permitted_subtrees or ()} != set(domains):
        return "issued for other domains"
    return "two thirds of its lifetime have passed" if now >= _renew_at(certificate) else ""


def self_signed_certificate(key: ec.EllipticCurvePrivateKey) -> str:
    """Create a self-signed CA certificate for one application: valid for ten years, signs only leaf certificates.

    The subject is derived from the key, so that two such CAs are never confused.
    """
    identifier = x509.SubjectKeyIdentifier.from_public_key(key.public_key()).digest.hex()
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, f"ca-{identifier[:16]}")])
    now = datetime.now(UTC)
    return _sign_ca(
        _ca_builder(name, name, key.public_key(), key, path_length=0, now=now, end=now + ROOT_LIFETIME), key
    )


def public_key_pem(private: str) -> str:
    """Return the public key (PEM, SPKI) of a PEM private key. Raises PkiError if the value is not a key."""
    try:
        key = load_pem_private_key(private.encode(), None)
    except (ValueError, TypeError) as error:
        raise PkiError(f"the value is not a PEM private key: {error}") from error
    return key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()


def check_authority(authority: Authority, now: datetime, names: Sequence[str] = LOCAL_NAMES) -> None:
    """Raise PkiError if the intermediate cannot sign now, or clients and servers would reject its certificates.

    names: the names that a certificate must contain. A user-provided CA may have name, path length or usage
    constraints.
    """
    intermediate, _ = load_ca(authority.intermediate, "intermediate")
    root = _load(authority.roots[0], "root")
    try:
        intermediate.verify_directly_issued_by(root)
    except (ValueError, TypeError, InvalidSignature) as error:
        raise PkiError("pki/intermediate_certificate: is not signed by pki/root_certificate") from error
    for name, certificate in (("root", root), ("intermediate", intermediate)):
        if not certificate.not_valid_before_utc <= now < certificate.not_valid_after_utc:
            raise PkiError(
                f"pki/{name}_certificate: is valid from {certificate.not_valid_before_utc:%Y-%m-%d} to "
                f"{certificate.not_valid_after_utc:%Y-%m-%d}, but the current time is {now:%Y-%m-%d %H:%M} UTC"
            )
    if reason := _verification_error(
        probe(authority.intermediate, names, now, timedelta(minutes=15)), authority.roots[0]
    ):
        raise PkiError(
            f"pki/intermediate_certificate: servers and clients reject its certificates for {', '.join(names)}: "
            f"{reason}. It must be a CA for both servers and clients, without constraints that exclude these names"
        )


def _verification_error(chain: str, root: str) -> str:
    """Return why OpenSSL rejects a certificate and key for server or client use, or an empty string."""
    client, server = (ssl.SSLContext(side) for side in (ssl.PROTOCOL_TLS_CLIENT, ssl.PROTOCOL_TLS_SERVER))
    client.check_hostname = False
    with tempfile.NamedTemporaryFile("w", encoding="ascii", prefix="holdfast-") as file:  # mode 0600
        file.write(chain)
        file.flush()
        for context in (client, server):
            context.load_cert_chain(file.name)
            context.load_verify_locations(cadata=root)
            context.verify_mode = ssl.CERT_REQUIRED
            # Python clients verify strictly since 3.13, which hosts run.
            context.verify_flags |= ssl.VERIFY_X509_STRICT | ssl.VerifyFlags(_NO_CHECK_TIME)
    to_server, to_client = ssl.MemoryBIO(), ssl.MemoryBIO()
    peers = [client.wrap_bio(to_client, to_server), server.wrap_bio(to_server, to_client, server_side=True)]
    while peers:
        for peer in tuple(peers):
            try:
                peer.do_handshake()
                peers.remove(peer)
            except ssl.SSLWantReadError:
                continue
            except ssl.SSLError as error:
                return str(getattr(error, "verify_message", "") or error.reason)
    return ""


def certificate_due(pem: str, now: datetime) -> bool:
    """Return whether two thirds of a certificate's lifetime have passed."""
    return now >= _renew_at(_load(pem, "certificate"))


def needs_issue(
    chain: str | None, public_key: str, authority: Authority, wanted: CertificateSpec, now: datetime
) -> str | None:
    """Return why a host's certificate must be issued, or None if the existing one is acceptable.

    chain: the host's file, leaf first, or None if it is missing. public_key: the host's public key, PEM (SPKI).
    """
    if chain is None:
        return "missing"
    try:
        leaf, *issuers = x509.load_pem_x509_certificates(chain.encode())
        names, usage = _names_of(leaf), _usage_of(leaf)
    except (ValueError, x509.ExtensionNotFound):
        return "unreadable"
    if _public_pem(leaf) != public_key.strip():
        return "issued for another key"
    if [certificate_pem(certificate) for certificate in issuers] != [
        _normalize_pem(authority.intermediate.certificate)
    ] or not _is_issued_by(leaf, issuers[0]):
        return "issued by another CA"
    if now < leaf.not_valid_before_utc:
        return "not valid yet"
    if now >= leaf.not_valid_after_utc:
        return "expired"
    if missing := set(wanted.names) - names:
        return f"{_LACKS} {_listed(missing)}"
    if unexpected := names - set(wanted.names):
        return f"{_SURPLUS} {_listed(unexpected)}"
    if usage != set(wanted.usage):
        return f"usage is {_listed(usage)}, expected {_listed(wanted.usage)}"
    if leaf.not_valid_after_utc - leaf.not_valid_before_utc - BACKDATE > wanted.lifetime:
        return "lifetime is longer than configured"
    if now >= _renew_at(leaf):
        return "two thirds of its lifetime have passed"
    return None


def is_renaming(reason: str) -> bool:
    """Return whether a reason from `needs_issue` means that the certificate is still valid but has other names."""
    return reason.startswith((_LACKS, _SURPLUS))


def sign(request: str, authority: Authority, wanted: CertificateSpec, now: datetime) -> str:
    """Issue a certificate for a CSR (PKCS #10) and return the chain: leaf, intermediate.

    Only the CSR's key is used, so a host cannot request names. The leaf expires no later than the intermediate.
    Raises PkiError if the CSR's signature is invalid, which means that the sender does not hold the key.
    """
    intermediate, key = load_ca(authority.intermediate, "intermediate")
    try:
        csr = x509.load_pem_x509_csr(request.encode())
        valid = csr.is_signature_valid
    except ValueError as error:
        raise PkiError(f"the host's certificate request cannot be read: {error}") from error
    if not valid:
        raise PkiError("the host's certificate request is not signed by its own key")
    start = now - BACKDATE
    label = [name for name in wanted.names if not is_address(name) and len(name) <= MAX_COMMON_NAME][:1]
    public_key = csr.public_key()
    builder = (
        x509.CertificateBuilder()
        # The subject is informational. Verification uses the SANs (RFC 9525), which are critical if it is empty.
        # Never set a common name: services treat it as a user name (etcd does, and then rejects its own gateway).
        .subject_name(x509.Name([x509.NameAttribute(NameOID.ORGANIZATIONAL_UNIT_NAME, name) for name in label]))
        .issuer_name(intermediate.subject)
        .public_key(public_key)
        .serial_number(x509.random_serial_number())
        .not_valid_before(max(start, intermediate.not_valid_before_utc))
        .not_valid_after(min(now + wanted.lifetime, intermediate.not_valid_after_utc))
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(_key_usage(ca=False), critical=True)
        .add_extension(x509.ExtendedKeyUsage([USAGES[usage] for usage in wanted.usage]), critical=False)
        .add_extension(x509.SubjectAlternativeName(_general_names(wanted.names)), critical=not label)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(public_key), critical=False)
        .add_extension(_authority_key_identifier(intermediate), critical=False)
    )
    return certificate_pem(builder.sign(key, hashes.SHA256())) + _normalize_pem(authority.intermediate.certificate)


def probe(issuer: Pair, names: Sequence[str], now: datetime, lifetime: timedelta) -> str:
    """Return a probe certificate for server and client use, followed by its issuer and its key, all as PEM."""
    key = ec.generate_private_key(ec.SECP256R1())
    request = x509.CertificateSigningRequestBuilder().subject_name(x509.Name([])).sign(key, hashes.SHA256())
    desired = CertificateSpec(tuple(names), tuple(USAGES), lifetime)
    return sign(request.public_bytes(Encoding.PEM).decode(), Authority(issuer, ()), desired, now) + key_pem(key)


def request_public_key(request: str) -> str:
    """Return the public key (PEM, SPKI) of a CSR. Raises PkiError if the CSR cannot be read."""
    try:
        return _public_pem(x509.load_pem_x509_csr(request.encode()))
    except ValueError as error:
        raise PkiError(f"the host's certificate request cannot be read: {error}") from error


def facts(chain: str) -> dict[str, str]:
    """Return the expiry time (ISO 8601, UTC) and serial number (hex) of a chain's leaf."""
    leaf = x509.load_pem_x509_certificates(chain.encode())[0]
    return {"not_after": leaf.not_valid_after_utc.strftime("%Y-%m-%dT%H:%M:%SZ"), "serial": f"{leaf.serial_number:x}"}


def host_names(hostname: str, domain: str | None, address: str | None, extra: Iterable[str] = ()) -> tuple[str, ...]:
    """Return a member's SANs: FQDN, short name, extra names in the domain, address and localhost.

    hostname: the inventory name, short or fully qualified. The FQDN comes first, because it is used in the subject.
    """
    own = [hostname] if is_address(hostname) else [full_name(hostname, domain), hostname.partition(".")[0]]
    extras = [str(ip_address(name)) if is_address(name) else full_name(name, domain) for name in extra]
    names = [*own, *extras, *([address] if address else []), *LOCAL_NAMES]
    return tuple(dict.fromkeys(name.lower() for name in names))


def _renew_at(certificate: x509.Certificate) -> datetime:
    start = certificate.not_valid_before_utc + BACKDATE
    return start + (certificate.not_valid_after_utc - start) * 2 / 3


def _listed(words: Iterable[str]) -> str:
    return ", ".join(sorted(words)) or "none"


def _is_issued_by(leaf: x509.Certificate, issuer: x509.Certificate) -> bool:
    try:
        leaf.verify_directly_issued_by(issuer)
    except (ValueError, TypeError, InvalidSignature):
        return False
    return True


def _names_of(certificate: x509.Certificate) -> set[str]:
    names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    return {*names.get_values_for_type(x509.DNSName), *map(str, names.get_values_for_type(x509.IPAddress))}


def _usage_of(certificate: x509.Certificate) -> set[str]:
    oids = certificate.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value
    words = {oid: word for word, oid in USAGES.items()}
    return {words.get(oid, oid.dotted_string) for oid in oids}


def _general_names(names: Sequence[str]) -> list[x509.GeneralName]:
    return [x509.IPAddress(ip_address(name)) if is_address(name) else x509.DNSName(name) for name in names]


def _ca_name(site: str, what: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, f"{site} {what} CA"[-MAX_COMMON_NAME:])])


def _ca_builder(
    subject: x509.Name,
    issuer: x509.Name,
    public_key: ec.EllipticCurvePublicKey,
    issuer_key: CaKey,
    *,
    path_length: int,
    now: datetime,
    end: datetime,
) -> x509.CertificateBuilder:
    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(public_key)
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - BACKDATE)
        .not_valid_after(end)
        .add_extension(x509.BasicConstraints(ca=True, path_length=path_length), critical=True)
        .add_extension(_key_usage(ca=True), critical=True)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(public_key), critical=False)
        .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(issuer_key.public_key()), critical=False)
    )


def _sign_ca(builder: x509.CertificateBuilder, issuer_key: CaKey) -> str:
    return certificate_pem(builder.sign(issuer_key, hashes.SHA384()))


def _authority_key_identifier(issuer: x509.Certificate) -> x509.AuthorityKeyIdentifier:
    try:
        identifier = issuer.extensions.get_extension_for_class(x509.SubjectKeyIdentifier).value
    except x509.ExtensionNotFound as error:  # RFC 5280, section 4.2.1.2: required in a CA certificate
        raise PkiError("pki/intermediate_certificate: has no subject key identifier") from error
    return x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(identifier)


def _key_usage(*, ca: bool) -> x509.KeyUsage:
    return x509.KeyUsage(
        digital_signature=not ca,
        key_cert_sign=ca,
        crl_sign=ca,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        encipher_only=False,
        decipher_only=False,
    )


def _load(pem: str, what: str) -> x509.Certificate:
    try:
        return x509.load_pem_x509_certificate(pem.encode())
    except ValueError as error:
        raise PkiError(f"pki/{what}_certificate: cannot be read as a certificate") from error


def load_ca(pair: Pair, what: str) -> tuple[x509.Certificate, CaKey]:
    """Load a CA's certificate and key. Raises PkiError if they are invalid or do not match."""
    certificate = _load(pair.certificate, what)
    try:
        key = load_pem_private_key(pair.key.encode(), password=None)
    except (ValueError, TypeError) as error:
        raise PkiError(f"pki/{what}_key: cannot be read as a private key without a passphrase") from error
    if not isinstance(key, ec.EllipticCurvePrivateKey | rsa.RSAPrivateKey):
        raise PkiError(f"pki/{what}_key: must be an elliptic curve or RSA key")
    if key.public_key() != certificate.public_key():
        raise PkiError(f"pki/{what}_key: does not match pki/{what}_certificate")
    return certificate, key


def certificate_pem(certificate: x509.Certificate) -> str:
    """Return a certificate as PEM."""
    return certificate.public_bytes(Encoding.PEM).decode()


def _normalize_pem(pem: str) -> str:
    return certificate_pem(_load(pem, "intermediate"))


def _with_newline(text: str) -> str:
    return text if text.endswith("\n") else text + "\n"


def key_pem(key: ec.EllipticCurvePrivateKey) -> str:
    """Return a key as PEM, without a passphrase."""
    return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()


def _public_pem(holder: x509.Certificate | x509.CertificateSigningRequest) -> str:
    return holder.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode().strip()
