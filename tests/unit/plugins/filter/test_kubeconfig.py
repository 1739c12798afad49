# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kubeconfig filter: time-limited cluster access for one user."""

from __future__ import annotations

import base64
import json
from datetime import UTC, datetime, timedelta

import pytest
from ansible.errors import AnsibleFilterError
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec

from ansible_collections.holdfast.platform.plugins.filter.kubernetes import kubeconfig
from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import authority

SERVERS = {"control-a1": "https://10.0.1.11:6443", "control-b1": "https://10.0.2.11:6443"}


def new_ca() -> str:
    key = ec.generate_private_key(ec.SECP256R1())
    return authority.key_pem(key) + authority.self_signed_certificate(key)


def test_client_certificate_has_the_user_groups_and_expiry() -> None:
    old, new = new_ca(), new_ca()
    config = json.loads(kubeconfig([new, old], "anna", SERVERS, ["developers", "on call"], "8h"))
    leaf = x509.load_pem_x509_certificate(base64.b64decode(config["users"][0]["user"]["client-certificate-data"]))
    assert leaf.subject.rfc4514_string() == "CN=anna,O=on call,O=developers"
    assert timedelta(hours=7, minutes=59) < leaf.not_valid_after_utc - datetime.now(UTC) <= timedelta(hours=8)
    trusted = x509.load_pem_x509_certificates(
        base64.b64decode(config["clusters"][0]["cluster"]["certificate-authority-data"])
    )
    assert len(trusted) == 2
    leaf.verify_directly_issued_by(trusted[0])
    assert config["current-context"] == "control-a1"
    assert [entry["cluster"]["server"] for entry in config["clusters"]] == list(SERVERS.values())


@pytest.mark.parametrize(
    ("user", "groups", "lifetime", "reason"),
    [
        ("anna", ["system:masters"], "1h", "'system:masters' is reserved by Kubernetes"),
        ("system:admin", [], "1h", "'system:admin' is reserved"),
        ("", [], "1h", "'' must be 1 to 64 characters long"),
        ("anna", [], "31d", "its lifetime is limited to 30 days"),
        ("anna", [], "forever", "'forever' is not a duration"),
    ],
)
def test_reserved_or_empty_name_and_invalid_lifetime_are_rejected(
    user: str, groups: list[str], lifetime: str, reason: str
) -> None:
    with pytest.raises(AnsibleFilterError, match=reason):
        kubeconfig([new_ca()], user, SERVERS, groups, lifetime)


def test_kubeconfig_is_refused_without_a_cluster_ca() -> None:
    with pytest.raises(AnsibleFilterError, match="deploy the site first"):
        kubeconfig([], "anna", SERVERS)
