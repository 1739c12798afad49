# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import subprocess
from datetime import UTC, datetime, timedelta
from functools import cache
from ipaddress import ip_network
from pathlib import Path
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat
from cryptography.x509.oid import ExtendedKeyUsageOID

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki.authority import (
    BACKDATE,
    Authority,
    CertificateSpec,
    Pair,
    PkiError,
    certificate_due,
    check_authority,
    facts,
    host_names,
    make_intermediate,
    make_root,
    needs_issue,
    request_public_key,
    sign,
    sign_subordinate,
    subordinate_problem,
)

NOW = datetime(2026, 11, 21, 9, 0, tzinfo=UTC)
DAY = timedelta(days=1)
NAMES = ("data-a1.lab.internal", "data-a1", "10.77.1.11", "localhost", "127.0.0.1")
WANTED = CertificateSpec(names=NAMES, usage=("server", "client"), lifetime=90 * DAY)


def make_authority(site: str) -> Authority:
    root = make_root(site, NOW)
    return Authority(make_intermediate(site, root, NOW), (root.certificate,))


SITE_CA, OTHER_CA = make_authority("lab"), make_authority("other")


@cache
def key(number: int = 0) -> ec.EllipticCurvePrivateKey:
    return ec.generate_private_key(ec.SECP256R1())


def request(number: int = 0) -> str:
    builder = x509.CertificateSigningRequestBuilder().subject_name(x509.Name([]))
    # The CA must ignore everything in a CSR except the public key.
    builder = builder.add_extension(x509.SubjectAlternativeName([x509.DNSName("bank.example.org")]), critical=False)
    return builder.sign(key(number), hashes.SHA256()).public_bytes(Encoding.PEM).decode()


def public(number: int = 0) -> str:
    return key(number).public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()


def issued(at: datetime = NOW, number: int = 0, by: Authority = SITE_CA, **overrides: Any) -> str:
    return sign(request(number), by, CertificateSpec(**{**vars(WANTED), **overrides}), at)


def leaf_only() -> str:
    return issued().partition("-----END CERTIFICATE-----\n")[0] + "-----END CERTIFICATE-----\n"


TWO_THIRDS = NOW + 60 * DAY


@pytest.mark.parametrize(
    ("chain", "now", "reason"),
    [
        (issued(), NOW, None),
        (issued(), NOW - timedelta(minutes=4), None),  # another controller, whose clock is behind
        (issued(), TWO_THIRDS - timedelta(seconds=1), None),
        (issued(names=tuple(reversed(NAMES))), NOW, None),
        (issued(usage=("client", "server")), NOW, None),
        (issued(lifetime=30 * DAY), NOW, None),  # a longer lifetime takes effect at the next renewal
        (None, NOW, "missing"),
        ("", NOW, "unreadable"),
        (issued()[:200], NOW, "unreadable"),
        (issued().replace("M", "\ufffd"), NOW, "unreadable"),
        (SITE_CA.intermediate.certificate, NOW, "unreadable"),  # a certificate, but not a host certificate
        (issued(number=1), NOW, "issued for another key"),
        (issued(by=OTHER_CA), NOW, "issued by another CA"),
        (leaf_only(), NOW, "issued by another CA"),
        (leaf_only() + OTHER_CA.intermediate.certificate, NOW, "issued by another CA"),
        (issued(NOW + DAY), NOW, "not valid yet"),
        (issued(), TWO_THIRDS, "two thirds of its lifetime have passed"),
        (issued(), NOW + 89 * DAY, "two thirds of its lifetime have passed"),
        (issued(), NOW + 90 * DAY, "expired"),
        (issued(), NOW + 900 * DAY, "expired"),
        (issued(names=NAMES[:2]), NOW, "lacks the names 10.77.1.11, 127.0.0.1, localhost"),
        (issued(names=(*NAMES, "old")), NOW, "has unexpected names: old"),
        (issued(usage=("client",)), NOW, "usage is client, expected client, server"),
        (issued(lifetime=91 * DAY), NOW, "lifetime is longer than configured"),
    ],
)
def test_needs_issue_returns_the_reason_for_reissuing(chain: str | None, now: datetime, reason: str | None) -> None:
    assert needs_issue(chain, public(), SITE_CA, WANTED, now) == reason


def test_issued_certificate_has_the_expected_fields_and_extensions() -> None:
    chain = x509.load_pem_x509_certificates(issued().encode())
    leaf, intermediate = chain
    extensions = leaf.extensions
    assert extensions.get_extension_for_class(x509.BasicConstraints).value.ca is False
    names = extensions.get_extension_for_class(x509.SubjectAlternativeName)
    assert names.value.get_values_for_type(x509.DNSName) == ["data-a1.lab.internal", "data-a1", "localhost"]
    assert [str(a) for a in names.value.get_values_for_type(x509.IPAddress)] == ["10.77.1.11", "127.0.0.1"]
    assert names.critical is False
    assert leaf.subject.rfc4514_string() == "OU=data-a1.lab.internal"
    assert leaf.not_valid_before_utc == NOW - BACKDATE
    assert leaf.not_valid_after_utc == NOW + 90 * DAY
    assert 0 < leaf.serial_number < 1 << 159  # RFC 5280, section 4.1.2.2: positive, at most 20 octets
    assert leaf.issuer == intermediate.subject
    usage = extensions.get_extension_for_class(x509.KeyUsage)
    assert usage.critical
    assert usage.value.digital_signature
    assert not usage.value.key_cert_sign


def test_serial_numbers_are_unique() -> None:
    assert len({facts(issued())["serial"] for _ in range(20)}) == 20


def test_overlong_name_gives_an_empty_subject_and_critical_san() -> None:
    long = "a" * 60 + ".lab.internal"
    leaf = x509.load_pem_x509_certificates(issued(names=(long, "10.0.0.1")).encode())[0]
    assert leaf.subject.rfc4514_string() == ""
    assert leaf.extensions.get_extension_for_class(x509.SubjectAlternativeName).critical  # RFC 5280, section 4.2.1.6


def test_leaf_expires_no_later_than_the_intermediate() -> None:
    expiry = x509.load_pem_x509_certificate(SITE_CA.intermediate.certificate.encode()).not_valid_after_utc
    leaf = x509.load_pem_x509_certificates(issued(expiry - 10 * DAY).encode())[0]
    assert leaf.not_valid_after_utc == expiry


def test_forged_or_unreadable_csr_is_rejected() -> None:
    body = x509.load_pem_x509_csr(request().encode()).public_bytes(Encoding.DER)
    own, other = (
        key(number).public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint) for number in (0, 1)
    )
    forged = x509.load_der_x509_csr(body.replace(own, other)).public_bytes(Encoding.PEM).decode()
    with pytest.raises(PkiError, match="not signed by its own key"):
        sign(forged, SITE_CA, WANTED, NOW)
    for text in ("", "nothing", request()[:100]):
        with pytest.raises(PkiError, match="request cannot be read"):
            sign(text, SITE_CA, WANTED, NOW)
        with pytest.raises(PkiError, match="request cannot be read"):
            request_public_key(text)


def test_openssl_accepts_the_chain_and_enforces_path_length(tmp_path: Path) -> None:
    (tmp_path / "ca.crt").write_text(SITE_CA.bundle)
    (tmp_path / "leaf.crt").write_text(issued())
    at = str(int(NOW.timestamp()))
    common: list[str | Path] = ["openssl", "verify", "-x509_strict", "-attime", at, "-CAfile", tmp_path / "ca.crt"]
    leaf = tmp_path / "leaf.crt"
    for purpose in ("sslserver", "sslclient"):
        process = subprocess.run(
            [*common, "-purpose", purpose, "-verify_hostname", "data-a1", "-untrusted", leaf, leaf],
            capture_output=True,
            text=True,
            check=False,
        )
        assert process.returncode == 0, process.stderr
    # Path length: the intermediate can't issue another CA.
    rogue = make_intermediate("rogue", SITE_CA.intermediate, NOW)
    rogue_ca = Authority(rogue, SITE_CA.roots)
    (tmp_path / "rogue.crt").write_text(sign(request(), rogue_ca, WANTED, NOW))
    (tmp_path / "all.crt").write_text((tmp_path / "rogue.crt").read_text() + SITE_CA.intermediate.certificate)
    process = subprocess.run(
        [*common, "-untrusted", tmp_path / "all.crt", tmp_path / "rogue.crt"],
        capture_output=True,
        text=True,
        check=False,
    )
    assert process.returncode != 0
    assert "path length constraint exceeded" in process.stderr


def test_generated_ca_has_the_expected_subjects_expiry_and_path_lengths() -> None:
    root = x509.load_pem_x509_certificate(SITE_CA.roots[0].encode())
    assert root.subject.rfc4514_string() == "CN=lab root CA"
    assert root.not_valid_after_utc == NOW + timedelta(days=3650)
    assert root.extensions.get_extension_for_class(x509.BasicConstraints).value.path_length == 1
    assert isinstance(root.public_key(), ec.EllipticCurvePublicKey)
    intermediate = x509.load_pem_x509_certificate(SITE_CA.intermediate.certificate.encode())
    assert intermediate.subject.rfc4514_string() == "CN=lab intermediate CA"
    assert intermediate.not_valid_after_utc == NOW + timedelta(days=1825)
    assert intermediate.extensions.get_extension_for_class(x509.BasicConstraints).value.path_length == 0
    check_authority(SITE_CA, NOW)


def test_intermediate_expires_no_later_than_its_root() -> None:
    root = make_root("lab", NOW)
    late = make_intermediate("lab", root, NOW + timedelta(days=3000))
    assert x509.load_pem_x509_certificate(late.certificate.encode()).not_valid_after_utc == NOW + timedelta(days=3650)


@pytest.mark.parametrize(
    ("authority", "now", "message"),
    [
        (Authority(SITE_CA.intermediate, OTHER_CA.roots), NOW, "intermediate_certificate: is not signed by pki/root"),
        (
            Authority(Pair(SITE_CA.intermediate.certificate, OTHER_CA.intermediate.key), SITE_CA.roots),
            NOW,
            "does not match",
        ),
        (
            Authority(Pair("x", SITE_CA.intermediate.key), SITE_CA.roots),
            NOW,
            "intermediate_certificate: cannot be read",
        ),
        (
            Authority(Pair(SITE_CA.intermediate.certificate, "x"), SITE_CA.roots),
            NOW,
            "intermediate_key: cannot be read",
        ),
        (Authority(SITE_CA.intermediate, ("x",)), NOW, "root_certificate: cannot be read"),
        (
            SITE_CA,
            NOW + timedelta(days=1826),
            "intermediate_certificate: is valid from 2026-11-21 to 2031-11-20",
        ),
        (SITE_CA, NOW - timedelta(days=1), "root_certificate: is valid from"),
    ],
)
def test_unusable_ca_is_rejected_without_showing_its_key(authority: Authority, now: datetime, message: str) -> None:
    with pytest.raises(PkiError) as error:
        check_authority(authority, now)
    assert message in str(error.value)
    assert "PRIVATE" not in str(error.value)


def external_ca(
    intermediate: list[x509.ExtensionType], path_length: int | None = None, host: bool = False
) -> Authority:
    """Return a user-supplied CA: a root with this path length, and an intermediate with these extensions."""
    keys = [ec.generate_private_key(ec.SECP256R1()) for _ in range(2)]
    names = [x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)]) for name in ("Root", "Issuing")]
    signing = x509.KeyUsage(False, False, False, False, False, True, True, False, False)
    pems = []
    for number, extra_extensions in enumerate(([], intermediate)):
        constraints = x509.BasicConstraints(
            *((False, None) if number and host else (True, None if number else path_length))
        )
        builder = (
            x509.CertificateBuilder()
            .subject_name(names[number])
            .issuer_name(names[0])
            .public_key(keys[number].public_key())
            .serial_number(number + 1)
            .not_valid_before(NOW - DAY)
            .not_valid_after(NOW + 900 * DAY)
            .add_extension(constraints, critical=True)
            .add_extension(x509.SubjectKeyIdentifier.from_public_key(keys[number].public_key()), critical=False)
            .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(keys[0].public_key()), critical=False)
        )
        if not any(isinstance(extension, x509.KeyUsage) for extension in extra_extensions):
            builder = builder.add_extension(signing, critical=True)
        for extension in extra_extensions:
            builder = builder.add_extension(extension, critical=not isinstance(extension, x509.ExtendedKeyUsage))
        pems.append(builder.sign(keys[0], hashes.SHA256()).public_bytes(Encoding.PEM).decode())
    key = keys[1].private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()
    return Authority(Pair(pems[1], key), (pems[0],))


def name_constraints(*names: x509.GeneralName) -> x509.NameConstraints:
    return x509.NameConstraints(permitted_subtrees=list(names), excluded_subtrees=None)


SIGNATURES = x509.KeyUsage(True, False, False, False, False, False, False, False, False)
SERVERS, CLIENTS = ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH


@pytest.mark.parametrize(
    ("authority", "message"),
    [
        (external_ca([]), ""),
        (external_ca([], 1), ""),
        (external_ca([x509.ExtendedKeyUsage([SERVERS, CLIENTS])]), ""),
        (
            external_ca(
                [name_constraints(x509.DNSName("localhost"), x509.DNSName("lab.internal"), x509.DNSName("data-a1"))]
            ),
            "",
        ),
        (external_ca([name_constraints(x509.DNSName("example.org"))]), "permitted subtree violation"),
        (external_ca([name_constraints(x509.IPAddress(ip_network("10.0.0.0/8")))]), "permitted subtree violation"),
        (external_ca([], 0), "path length constraint exceeded"),
        (external_ca([SIGNATURES]), "invalid CA certificate"),
        (external_ca([], host=True), "invalid CA certificate"),
        (external_ca([x509.ExtendedKeyUsage([SERVERS])]), "unsuitable certificate purpose"),
        (external_ca([x509.ExtendedKeyUsage([CLIENTS])]), "unsuitable certificate purpose"),
    ],
)
def test_external_ca_is_rejected_if_its_leaves_would_not_verify(authority: Authority, message: str) -> None:
    if not message:
        check_authority(authority, NOW, NAMES)
        return
    with pytest.raises(PkiError) as error:
        check_authority(authority, NOW)
    assert "pki/intermediate_certificate: servers and clients reject its certificates for localhost, 127.0.0.1:" in str(
        error.value
    )
    assert message in str(error.value)


def test_ca_with_name_constraints_for_other_hosts_is_rejected() -> None:
    authority = external_ca([name_constraints(x509.DNSName("localhost"), x509.DNSName("example.org"))])
    check_authority(authority, NOW)
    with pytest.raises(PkiError, match=r"for data-a1\.lab\.internal, .* permitted subtree violation"):
        check_authority(authority, NOW, NAMES)


def test_certificate_is_due_after_two_thirds_of_its_lifetime() -> None:
    pem = SITE_CA.intermediate.certificate
    assert not certificate_due(pem, NOW + timedelta(days=1216))
    assert certificate_due(pem, NOW + timedelta(days=1217))


def test_trust_bundle_holds_both_roots() -> None:
    both = Authority(SITE_CA.intermediate, (SITE_CA.roots[0].rstrip("\n"), *OTHER_CA.roots))
    assert len(x509.load_pem_x509_certificates(both.bundle.encode())) == 2


def test_ca_repr_hides_the_private_key() -> None:
    assert "PRIVATE" not in repr(SITE_CA)


@pytest.mark.parametrize(
    ("arguments", "names"),
    [
        (("data-a1", "lab.internal", "10.77.1.11"), ("data-a1.lab.internal", "data-a1", "10.77.1.11")),
        (("db1.north.example.org", "lab.internal", None), ("db1.north.example.org", "db1")),
        (("db1", None, None), ("db1",)),
        (("DB1", "Lab.Internal", None, ("postgresql",)), ("db1.lab.internal", "db1", "postgresql.lab.internal")),
        (("db1", "lab", None, ("sql.example.org", "db1")), ("db1.lab", "db1", "sql.example.org")),
        (("db1", "lab", None, ("10.0.0.10", "FD00:0::1")), ("db1.lab", "db1", "10.0.0.10", "fd00::1")),
        (("localhost", None, "127.0.0.1"), ()),
        (("10.0.1.11", "example.org", "10.0.1.11"), ("10.0.1.11",)),
    ],
)
def test_host_names_are_normalized_ordered_and_unique(arguments: tuple[Any, ...], names: tuple[str, ...]) -> None:
    result = host_names(*arguments)
    assert set(result) == {*names, "localhost", "127.0.0.1"}
    assert result[: len(names)] == names
    assert len(result) == len(set(result))


def test_subordinate_ca_is_reissued_for_another_root_other_domains_or_its_age() -> None:
    root, other = make_root("lab", NOW), make_root("lab", NOW)
    key = ec.generate_private_key(ec.SECP256R1())
    request = x509.CertificateSigningRequestBuilder().subject_name(x509.Name([])).sign(key, hashes.SHA256())
    issued = sign_subordinate(request.public_bytes(Encoding.PEM).decode(), root, ("lab", "pki"), ["a.example"], NOW)
    assert subordinate_problem(issued, root.certificate, ["a.example"], NOW) == ""
    assert subordinate_problem(issued, other.certificate, ["a.example"], NOW) == "issued by another CA"
    assert subordinate_problem(issued, root.certificate, ["b.example"], NOW) == "issued for other domains"
    assert "two thirds" in subordinate_problem(issued, root.certificate, ["a.example"], NOW + 1300 * DAY)
