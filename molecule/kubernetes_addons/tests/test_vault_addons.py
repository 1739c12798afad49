# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""cert-manager and External Secrets use the site's Vault."""

from __future__ import annotations

from typing import Any

from cryptography import x509
from cryptography.x509 import verification

from molecule.kubernetes_addons.conftest import Site
from tests.waiting import eventually


def conditions(obj: dict[str, Any]) -> str:
    return " ".join(
        f"{one['type']}={one['status']} {one['message']}" for one in obj.get("status", {}).get("conditions", ())
    )


def test_a_certificate_chains_to_the_site_ca_through_an_intermediate(site: Site) -> None:
    leaf, *chain = x509.load_pem_x509_certificates(site.certificate("first")["tls.crt"])
    roots = x509.load_pem_x509_certificates(site.ca.encode())
    builder = verification.PolicyBuilder().store(verification.Store(roots))
    path = builder.build_server_verifier(x509.DNSName("first.apps.addons.internal")).verify(leaf, chain)
    assert len(path) == 3


def test_a_name_outside_the_role_is_refused(site: Site) -> None:
    spec = {
        "secretName": "bank",
        "dnsNames": ["bank.example.org"],
        "issuerRef": {"kind": "ClusterIssuer", "name": "site"},
    }
    site.create("cert-manager.io/v1", "Certificate", "uploads", "bank", spec)

    def requests() -> str:
        return " ".join(map(conditions, site.objects("cert-manager.io/v1", "uploads", "certificaterequests")))

    eventually(lambda: "not allowed by this role" in requests(), 60, "Vault refuses the name")
    assert site.secret("uploads", "bank") == {}


def test_a_secret_follows_vault_only_in_the_listed_namespaces(site: Site, secrets_engine: Any) -> None:
    secrets_engine.create_or_update_secret("notes/mail", {"token": "first"})
    for namespace in ("notes", "uploads"):
        site.external_secret(namespace, "mail", "notes/mail")
    eventually(lambda: site.secret("notes", "mail") == {"token": b"first"}, 90, "the Secret is created")
    secrets_engine.create_or_update_secret("notes/mail", {"token": "second"})
    eventually(lambda: site.secret("notes", "mail") == {"token": b"second"}, 60, "the Secret is updated")
    (refused,) = site.objects("external-secrets.io/v1", "uploads", "externalsecrets")
    assert "Ready=False" in conditions(refused)
    assert site.secret("uploads", "mail") == {}


def test_prometheus_scrapes_the_addons(site: Site) -> None:
    def scraped() -> set[str]:
        return {labels["namespace"] for labels in site.query('up{job="kubernetes_apps/pods"} == 1')}

    eventually(lambda: scraped() >= {"cert-manager", "external-secrets", "velero"}, 90, "all add-ons are scraped")
    assert site.query('up{job="kubernetes_apps/pods"} == 0') == []
    assert site.query('ALERTS{service="velero", alertname="MetricsMissing"}') == []
