# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Vault's files with a transit seal, which no scenario has, at a site without PostgreSQL or backups."""

from __future__ import annotations

import json

import pytest

from tests.roles import evaluate_in_role, site

pytestmark = pytest.mark.ansible
CA = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"


def test_transit_seal_and_settings_reach_the_configuration(tmp_path):
    transit = {"url": "https://vault.south.example.org:8200", "key": "north", "token": 'a"b', "ca": CA}
    variables = {"vault_unseal": "transit", "vault_transit": transit, "vault_settings": {"ui": False}}
    wanted = {name: f"{{{{ __vault_{name} }}}}" for name in ("problems", "objects")}
    for name in ("holdfast.json", "transit-ca.crt", "static.key"):
        wanted[name] = f"{{{{ __vault_own_files['/etc/vault.d/{name}'] }}}}"

    values = evaluate_in_role(tmp_path, "vault", site("etcd", "vault") | {"backups": False}, wanted, **variables)

    assert (values["problems"], values["objects"]) == ("", [])
    configuration = json.loads(values["holdfast.json"]["content"])
    assert configuration["ui"] is False
    assert configuration["seal"] == {
        "transit": {
            "address": transit["url"],
            "key_name": "north",
            "token": 'a"b',
            "mount_path": "transit",
            "tls_ca_cert": "/etc/vault.d/transit-ca.crt",
        }
    }
    assert values["transit-ca.crt"]["content"] == CA
    assert values["static.key"]["when"] is False
