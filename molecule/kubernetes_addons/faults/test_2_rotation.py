# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The add-ons keep working after the secrets in their values and objects are rotated."""

from __future__ import annotations

from typing import Any

from molecule.kubernetes_addons.conftest import Site
from tests.runs import assert_unchanged
from tests.waiting import eventually

SECRETS = {"cert-manager": "site-vault", "external-secrets": "site-vault", "velero": "velero"}


def test_a_rotation_reaches_all_three_addons(site: Site, secrets_engine: Any) -> None:
    before = {namespace: site.secret(namespace, name) for namespace, name in SECRETS.items()}
    site.holdfast("rotate", "vault/cert_manager,vault/external_secrets,object_store/velero_app", "--yes")
    assert [name for name, data in before.items() if data in ({}, site.secret(name, SECRETS[name]))] == []
    assert site.certificate("rotated")["tls.crt"]
    secrets_engine.create_or_update_secret("notes/rotated", {"token": "third"})
    site.external_secret("notes", "rotated-token", "notes/rotated")
    eventually(lambda: site.secret("notes", "rotated-token") == {"token": b"third"}, 90, "the Secret is created")
    site.holdfast("backup", "velero")
    assert_unchanged(site.deploy("kubernetes_apps,velero"))
