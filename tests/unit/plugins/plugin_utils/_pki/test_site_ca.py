# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import subprocess
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki.authority import (
    CertificateSpec,
    PkiError,
    check_authority,
    make_root,
    needs_issue,
    sign,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._pki.site_ca import (
    POLICY,
    authority_of,
    expand_path,
    fill_authority,
    new_values,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.rotation import (
    Run,
    abort,
    begin,
    close,
    enter,
    finish,
)

NOW = datetime(2026, 11, 21, 9, 0, tzinfo=UTC)
ALL = ["intermediate_certificate", "intermediate_key", "root_certificate", "root_key"]


def generated() -> dict[str, Secret]:
    secrets: dict[str, Secret] = {}
    assert fill_authority(secrets, "lab", NOW) == ALL
    return secrets


COMPLETE = generated()


@pytest.mark.parametrize(
    ("missing", "regenerated"),
    [
        (set(), []),
        ({"root_key"}, []),  # offline
        (set(ALL), ALL),
        ({"intermediate_key"}, ALL[:2]),
        ({"intermediate_certificate"}, ALL[:2]),
        ({"intermediate_certificate", "intermediate_key"}, ALL[:2]),
    ],
)
def test_fill_authority_generates_only_the_missing_ca_parts(missing: set[str], regenerated: list[str]) -> None:
    secrets = {name: secret for name, secret in COMPLETE.items() if name not in missing}
    original = dict(secrets)
    assert fill_authority(secrets, "lab", NOW) == regenerated
    assert all(secrets[name] == secret for name, secret in original.items() if name not in regenerated)
    authority = authority_of(secrets)
    assert authority is not None
    check_authority(authority, NOW)


@pytest.mark.parametrize(
    ("missing", "message"),
    [
        ({"root_certificate"}, "pki/root_certificate: is missing, but other parts of the CA exist"),
        ({"root_certificate", "intermediate_key"}, "pki/root_certificate: is missing"),
        ({"root_key", "intermediate_key"}, "pki/root_key: is offline, but is needed to create the intermediate"),
    ],
)
def test_unrecoverable_ca_is_rejected_and_left_unchanged(missing: set[str], message: str) -> None:
    secrets = {name: secret for name, secret in COMPLETE.items() if name not in missing}
    original = dict(secrets)
    with pytest.raises(PkiError) as error:
        fill_authority(secrets, "lab", NOW)
    assert str(error.value).startswith(message)
    assert secrets == original


def test_mismatched_or_expired_ca_is_rejected() -> None:
    secrets = {**COMPLETE, "intermediate_key": generated()["intermediate_key"]}
    with pytest.raises(PkiError, match="pki/intermediate_key: does not match pki/intermediate_certificate"):
        fill_authority(secrets, "lab", NOW)
    with pytest.raises(PkiError, match="is valid from"):
        fill_authority(dict(COMPLETE), "lab", NOW + timedelta(days=2000))


def test_current_and_next_roots_are_trusted_but_retired_is_not() -> None:
    other = make_root("new", NOW).certificate
    secrets = {**COMPLETE, "root_certificate": replace(COMPLETE["root_certificate"], next=other, retired="gone")}
    authority = authority_of(secrets)
    assert authority is not None
    assert authority.roots == (COMPLETE["root_certificate"].current, other)


def test_trust_bundle_order_is_stable_when_the_new_root_becomes_current() -> None:
    """Otherwise services that read the roots only at startup would be restarted needlessly."""
    old, new = make_root("old", NOW).certificate, make_root("new", NOW + timedelta(days=1)).certificate
    before, after = (
        authority_of({**COMPLETE, "root_certificate": replace(COMPLETE["root_certificate"], **versions)})
        for versions in ({"current": old, "next": new}, {"current": new, "previous": old})
    )
    assert before is not None
    assert after is not None
    assert before.bundle == after.bundle == old + new


SITE = {f"pki/{name}": secret for name, secret in COMPLETE.items()} | {"etcd/root": Secret("x", "")}
RUN = Run("me", NOW)
PARTS = {
    "pki/ca": ["pki/root_certificate", "pki/root_key", "pki/intermediate_certificate", "pki/intermediate_key"],
    "pki/intermediate": ["pki/intermediate_certificate", "pki/intermediate_key"],
}


def rotated(secrets: dict[str, Secret], path: str, *phases: str) -> dict[str, Secret]:
    """Return all secrets after a CA rotation has completed these phases."""
    secrets = dict(secrets)
    for name, value in new_values(secrets, expand_path(secrets, path), "lab", NOW).items():
        secrets[name] = begin(name, secrets[name], value, "r", RUN)
    for phase in phases:
        for name in PARTS[path]:
            secrets[name] = finish(name, enter(name, secrets[name], phase, RUN), phase, RUN)
    return secrets


def ca(secrets: dict[str, Secret], version: str = "current") -> tuple[str, int] | None:
    """Check that a version of the CA can sign; return its intermediate and the number of trusted roots."""
    authority = authority_of({name.partition("/")[2]: secret for name, secret in secrets.items()}, version)
    if authority is None:
        return None
    check_authority(authority, NOW)
    return authority.intermediate.certificate, len(authority.roots)


@pytest.mark.parametrize(("path", "roots"), [("pki/ca", 2), ("pki/intermediate", 1)])
def test_ca_rotation_switches_the_intermediate_and_retires_the_old_one(path: str, roots: int) -> None:
    old = COMPLETE["intermediate_certificate"].current
    added = rotated(SITE, path, "added", "verified")
    assert ca(added) == (old, roots)
    new = ca(added, "next")
    assert new is not None
    assert new[0] != old
    switched = rotated(SITE, path, "added", "verified", "switched", "drained")
    assert ca(switched, "retired") is None
    generated, trusted = ca(switched) or ("", 0)
    assert generated != old
    assert trusted == roots
    retired = {
        name: enter(name, secret, "retired", RUN) if name in PARTS[path] else secret
        for name, secret in switched.items()
    }
    assert ca(retired) == (generated, 1)
    assert (ca(retired, "retired") or ("", 0))[0] == old
    for name in PARTS[path]:
        closed = close(name, finish(name, retired[name], "retired", RUN), RUN)
        assert (closed.versions(), closed.journal, closed.policy) == ([switched[name].current], None, POLICY)


@pytest.mark.parametrize("phases", [("added",), ("added", "verified", "switched")])
def test_abort_rolls_back_to_the_old_ca(phases: tuple[str, ...]) -> None:
    secrets = rotated(SITE, "pki/ca", *phases)
    for name in PARTS["pki/ca"]:
        secrets[name] = abort(name, secrets[name], RUN)
    assert (ca(secrets) or ("", 0))[0] == COMPLETE["intermediate_certificate"].current


@pytest.mark.parametrize(
    ("secrets", "path", "expected"),
    [
        (SITE, "pki/ca", PARTS["pki/ca"]),
        (SITE, "pki/intermediate", PARTS["pki/intermediate"]),
        (
            {name: secret for name, secret in SITE.items() if name != "pki/root_key"},
            "pki/ca",
            PARTS["pki/ca"][:1] + PARTS["pki/ca"][2:],
        ),
        (SITE, "etcd/root", ["etcd/root"]),
        (SITE, "pki/root_key", ["pki/root_key"]),
        ({}, "pki/ca", ["pki/ca"]),
        (rotated(SITE, "pki/intermediate"), "pki/intermediate", PARTS["pki/intermediate"]),
    ],
)
def test_rotation_path_expands_to_the_ca_parts(secrets: dict[str, Secret], path: str, expected: list[str]) -> None:
    assert expand_path(secrets, path) == expected


def test_ca_rotation_is_refused_during_an_intermediate_rotation() -> None:
    with pytest.raises(PkiError, match=r"pki/ca: a rotation of pki/intermediate_certificate, .* is in progress"):
        expand_path(rotated(SITE, "pki/intermediate"), "pki/ca")


CA = {name: secret for name, secret in SITE.items() if name.startswith("pki/")}
OFFLINE = {name: secret for name, secret in SITE.items() if name != "pki/root_key"}


@pytest.mark.parametrize(
    ("secrets", "path", "message"),
    [
        (
            OFFLINE,
            "pki/intermediate",
            "pki/root_key: is offline, but is needed to sign the new intermediate; put it back",
        ),
        (OFFLINE, "pki/ca", "pki/root_key: is offline, so the rotation could not be rolled back"),
        (
            SITE | {"pki/root_key": replace(SITE["pki/root_key"], current="gone")},
            "pki/intermediate",
            "pki/root_key: cannot be read as a private key",
        ),
        (
            OFFLINE | {"pki/root_certificate": replace(SITE["pki/root_certificate"], next="x")},
            "pki/ca",
            "pki/intermediate_certificate.next: is missing, but is set for root_certificate",
        ),
        (
            {name: replace(secret, next=generated()[name.partition("/")[2]].current) for name, secret in CA.items()},
            "pki/ca",
            "pki/intermediate_key: does not match",
        ),
    ],
)
def test_renewal_fails_without_a_root_key_or_with_invalid_next_values(
    secrets: dict[str, Secret], path: str, message: str
) -> None:
    with pytest.raises(PkiError) as error:
        new_values(secrets, expand_path(secrets, path), "lab", NOW)
    assert str(error.value).startswith(message)


def test_lost_root_key_does_not_block_rotation_to_a_new_ca() -> None:
    secrets = SITE | {"pki/root_key": replace(SITE["pki/root_key"], current="gone")}
    assert set(new_values(secrets, expand_path(secrets, "pki/ca"), "lab", NOW)) == set(PARTS["pki/ca"])


def test_rotation_uses_an_external_ca_supplied_as_next() -> None:
    external_ca = {f"pki/{name}": secret.current for name, secret in generated().items()}
    secrets = {name: replace(secret, next=external_ca.get(name)) for name, secret in OFFLINE.items()}
    names = expand_path(secrets, "pki/ca")
    assert new_values(secrets, names, "lab", NOW) == {name: external_ca[name] for name in names}


def external_ca(directory: Path, usage: str) -> dict[str, Secret]:
    """Return a CA created with openssl, with RSA keys, stored as an operator would write it."""
    script = """
    set -e; cd "$1"; umask 077
    openssl req -x509 -newkey rsa:2048 -nodes -keyout root.key -out root.crt -days 30 -subj "/CN=Corporate" \\
        -addext "$2" 2>&1
    printf 'basicConstraints=critical,CA:TRUE,pathlen:0\nsubjectKeyIdentifier=hash\nauthorityKeyIdentifier=keyid\n' >ext
    echo "$2" >>ext
    openssl req -newkey rsa:2048 -nodes -keyout sub.key -out sub.csr -subj "/CN=Site" 2>&1
    openssl x509 -req -in sub.csr -CA root.crt -CAkey root.key -set_serial 7 -days 20 -extfile ext -out sub.crt 2>&1
    """
    subprocess.run(["sh", "-c", script, "sh", directory, usage], check=True, capture_output=True)
    files = {"root_certificate": "root.crt", "intermediate_certificate": "sub.crt", "intermediate_key": "sub.key"}
    return {name: Secret.of({"current": (directory / file).read_text()}, name) for name, file in files.items()}


def test_external_ca_without_key_usage_is_rejected(tmp_path: Path) -> None:
    """Python on Debian 13 rejects such a CA, and so does every Python client on the hosts."""
    with pytest.raises(
        PkiError,
        match=r"servers and clients reject its certificates for .*: Path length given without key usage",
    ):
        fill_authority(external_ca(tmp_path, "nsComment=none"), "lab", datetime.now(UTC))


def test_external_ca_is_used_unchanged_and_signs_valid_certificates(tmp_path: Path) -> None:
    """Nothing is generated, and the CA can sign."""
    secrets = external_ca(tmp_path, "keyUsage=critical,keyCertSign,cRLSign")
    now = datetime.now(UTC)
    assert fill_authority(secrets, "lab", now) == []
    authority = authority_of(secrets)
    assert authority is not None
    wanted = CertificateSpec(("db1.lab.internal",), ("server",), timedelta(days=90))
    key = ec.generate_private_key(ec.SECP256R1())
    request = x509.CertificateSigningRequestBuilder().subject_name(x509.Name([])).sign(key, hashes.SHA256())
    chain = sign(request.public_bytes(Encoding.PEM).decode(), authority, wanted, now)
    file = tmp_path / "chain"
    file.write_text(chain)
    verify: list[str | Path] = ["openssl", "verify", "-CAfile", tmp_path / "root.crt", "-untrusted", file, file]
    subprocess.run(verify, check=True, capture_output=True)
    public = key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()
    assert needs_issue(chain, public, authority, wanted, now) is None


def test_authority_is_none_until_the_ca_is_complete() -> None:
    assert authority_of({}) is None
    assert authority_of({"root_certificate": COMPLETE["root_certificate"]}) is None
