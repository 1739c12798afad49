# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import base64
import re
import uuid
from datetime import UTC, datetime
from typing import Any

import pytest
from cryptography import x509

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import authority
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import (
    Policy,
    Secret,
    SecretsError,
    check_name,
    fill,
    generate,
    placeholder,
    split_path,
    ssh_private_key,
    ssh_public_key,
)

NOW = datetime(2026, 11, 21, 9, 0, tzinfo=UTC)
OLD = Secret(current="kept", created="2026-01-01T00:00:00Z", policy=Policy())


@pytest.mark.parametrize(
    ("policy", "alphabet", "length"),
    [
        (Policy(), "alnum", 32),
        (Policy(length=8), "alnum", 8),
        (Policy(length=4096), "alnum", 4096),
        (Policy(length=64, alphabet="hex"), "hex", 64),
        (Policy(length=32, alphabet="base64"), "base64", 44),
        (Policy(alphabet="uuid"), "uuid", 36),
        (Policy(alphabet="bootstrap"), "bootstrap", 23),
    ],
)
@pytest.mark.parametrize("make", [generate, lambda policy: placeholder("etcd/root", policy)])
def test_values_have_the_length_and_alphabet_of_their_policy(
    make: Any, policy: Policy, alphabet: str, length: int
) -> None:
    value = make(policy)
    assert len(value) == length
    if alphabet == "base64":
        assert len(base64.b64decode(value, validate=True)) == policy.length
    elif alphabet == "uuid":
        assert str(uuid.UUID(value)) == value
    elif alphabet == "bootstrap":
        assert re.fullmatch(r"[a-z0-9]{6}\.[a-z0-9]{16}", value)
    else:
        assert value.isascii()
        assert value.isalnum()
        assert alphabet == "alnum" or set(value) <= set("0123456789abcdef")


def test_generated_values_differ() -> None:
    assert len({generate(Policy()) for _ in range(100)}) == 100


def test_placeholder_is_stable_per_secret_and_run() -> None:
    baseline = placeholder("etcd/root", Policy())
    assert baseline == placeholder("etcd/root", Policy())
    assert baseline != placeholder("etcd/other", Policy())
    assert baseline != placeholder("etcd/root", Policy(), key=b"another run")


# The first test vector of RFC 8032, section 7.1: seed and public key.
SEED = bytes.fromhex("9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60")
PUBLIC = bytes.fromhex("d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a")


def test_ssh_public_key_matches_the_rfc_8032_test_vector() -> None:
    private = ssh_private_key(SEED)
    assert private.startswith("-----BEGIN OPENSSH PRIVATE KEY-----\n")
    assert private.endswith("\n")
    kind, blob = ssh_public_key(private).split()
    assert (kind, base64.b64decode(blob)[-32:]) == ("ssh-ed25519", PUBLIC)


def test_ssh_keys_are_unique_and_placeholders_stable_within_a_run() -> None:
    policy = Policy(kind="ssh_key")
    assert len({ssh_public_key(generate(policy)) for _ in range(10)}) == 10
    first, second = (ssh_public_key(placeholder("etcd/backup_ssh", policy)) for _ in range(2))
    assert first == second
    assert first != ssh_public_key(placeholder("postgresql/backup_ssh", policy))


def test_ssh_public_key_rejects_a_password() -> None:
    with pytest.raises(SecretsError, match="not an SSH private key"):
        ssh_public_key("hunter2")


@pytest.mark.parametrize("kind", ["ec_key", "ca"])
def test_pem_keys_are_unique_and_placeholders_stable_within_a_run(kind: str) -> None:
    policy = Policy(kind=kind)
    assert len({authority.public_key_pem(generate(policy)) for _ in range(5)}) == 5
    first, second = (authority.public_key_pem(placeholder("kubernetes/ca", policy)) for _ in range(2))
    assert first == second
    assert first != authority.public_key_pem(placeholder("kubernetes/etcd_ca", policy))


def test_generated_service_ca_is_self_signed_with_a_unique_subject() -> None:
    values = [generate(Policy(kind="ca")) for _ in range(2)]
    certificate, other = (x509.load_pem_x509_certificates(value.encode())[0] for value in values)
    certificate.verify_directly_issued_by(certificate)
    assert certificate.extensions.get_extension_for_class(x509.BasicConstraints).value.ca
    assert certificate.extensions.get_extension_for_class(x509.KeyUsage).value.key_cert_sign
    assert other.subject != certificate.subject


def test_ssh_key_policy_is_serialized_without_irrelevant_fields() -> None:
    policy = Policy(kind="ssh_key", lifetime="90d")
    assert policy.as_data() == {"kind": "ssh_key", "rotation": "replace", "lifetime": "90d"}
    assert Policy.of(policy.as_data(), "here") == policy


@pytest.mark.parametrize(
    ("data", "message"),
    [
        ({"lenght": 32}, "unknown key 'lenght'; valid keys are length, alphabet, lifetime, rotation, kind"),
        ({"kind": "gpg_key"}, "kind is 'gpg_key', but must be one of text, ssh_key"),
        ({"length": 7}, "length is 7, but must be a number from 8 to 4096"),
        ({"length": "32"}, "length is '32'"),
        ({"length": True}, "length is True"),
        ({"alphabet": "words"}, "alphabet is 'words', but must be one of alnum, hex, base64"),
        ({"rotation": "never"}, "rotation is 'never', but must be one of replace, dual, alternate, none"),
        ({"lifetime": "90"}, "lifetime: '90' is not a duration"),
    ],
)
def test_invalid_policy_is_rejected_with_its_location(data: dict[str, Any], message: str) -> None:
    with pytest.raises(SecretsError) as error:
        Policy.of(data, "site_secrets.shop.key")
    assert str(error.value).startswith("site_secrets.shop.key: ")
    assert message in str(error.value)


@pytest.mark.parametrize(
    "secret",
    [
        Secret(current="a", created="2026-01-01T00:00:00Z"),
        Secret(current="a", created="2026-01-01T00:00:00Z", policy=Policy(length=8, alphabet="hex", lifetime="90d")),
        Secret(current="b", previous="a", next="c", created="x", policy=Policy(rotation="alternate")),
    ],
)
def test_secret_round_trips_through_serialization(secret: Secret) -> None:
    assert Secret.of(secret.as_data(), "x") == secret


@pytest.mark.parametrize(
    ("data", "message"),
    [
        ("hunter2", "is not a mapping"),
        ({"created": "hunter2"}, "root.current: must be a non-empty string"),
        ({"current": ""}, "root.current: must be a non-empty string"),
        ({"current": 5}, "root.current: must be a non-empty string"),
        ({"current": "hunter2", "previous": ["hunter2"]}, "root.previous: must be a non-empty string"),
        ({"current": "hunter2", "length": 1}, "length is 1"),
    ],
)
def test_invalid_entry_is_rejected_without_showing_its_value(data: Any, message: str) -> None:
    with pytest.raises(SecretsError) as error:
        Secret.of(data, "secrets/etcd.yml: root")
    assert message in str(error.value)
    assert "hunter2" not in str(error.value)


def test_secret_repr_hides_all_values() -> None:
    assert "hunter2" not in repr(Secret(current="hunter2", previous="hunter2", next="hunter2", created="x"))


@pytest.mark.parametrize("name", ["etcd", "a", "pg_rewind2"])
def test_valid_secret_names_are_accepted(name: str) -> None:
    assert check_name("a secret", name) == name


@pytest.mark.parametrize("name", ["", "A", "9a", "../etc", "a/b", "a.yml", "a-b", "_a", "a" * 64, "a\n", None, 5])
def test_invalid_secret_names_are_rejected(name: Any) -> None:
    with pytest.raises(SecretsError, match="is not a valid name for a secret"):
        check_name("a secret", name)


def test_split_path_accepts_only_owner_slash_name() -> None:
    assert split_path("etcd/root") == ("etcd", "root")
    for path in ("etcd", "etcd/", "/root", "etcd/root/x", "../root"):
        with pytest.raises(SecretsError):
            split_path(path)


@pytest.mark.parametrize(
    ("present", "declared", "generated"),
    [
        ({}, {}, []),
        ({}, {"b": Policy(), "a": Policy()}, ["a", "b"]),
        ({"a": OLD}, {"a": Policy()}, []),
        ({"a": OLD}, {"a": Policy(), "b": Policy(rotation="alternate")}, ["b"]),
        ({"gone": OLD}, {"a": Policy()}, ["a"]),
    ],
)
def test_fill_generates_only_missing_secrets(
    present: dict[str, Secret], declared: dict[str, Policy], generated: list[str]
) -> None:
    secrets = dict(present)
    assert fill(secrets, declared, NOW) == generated
    assert secrets.keys() == {*present, *generated}
    assert all(secrets[name] == secret for name, secret in present.items())
    for name in generated:
        assert secrets[name].created == "2026-11-21T09:00:00Z"
        assert secrets[name].policy == declared[name]
        assert secrets[name].versions() == [secrets[name].current]
    assert fill(secrets, declared, NOW) == []


def test_a_new_policy_keeps_the_value() -> None:
    secrets = {"a": OLD}
    assert fill(secrets, {"a": Policy(length=64)}, NOW) == []
    assert secrets["a"].current == "kept"
    assert secrets["a"].policy == Policy(length=64)
