# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The add-ons' schema, templates and page agree, and wrong options are refused by key."""

from __future__ import annotations

import re

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._helm import declarations
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError
from tests.unit.conventions.test_docs import ROOT, blocks

ADDONS = declarations.known_addons()
TEMPLATES = ROOT / "roles/kubernetes_apps/templates/_addons"
PAGE = ROOT / "docs/services/kubernetes_addons.md"
EXAMPLES = {
    name: settings
    for block in blocks(PAGE, "yaml")
    for name, settings in yaml.safe_load(block).get(declarations.ADDONS, {}).items()
}


def refusal(name, settings):
    with pytest.raises(InvalidError) as raised:
        declarations.validate({declarations.ADDONS: {name: settings}})
    return str(raised.value)


def test_each_addon_has_a_template_and_a_valid_example():
    assert {path.name for path in TEMPLATES.iterdir()} == {f"{name}.yml.j2" for name in ADDONS}
    assert ADDONS.keys() - EXAMPLES.keys() <= {"pod-metrics", "traefik", "velero"}
    declarations.validate({declarations.ADDONS: EXAMPLES})


@pytest.mark.parametrize("name", ADDONS)
def test_template_matches_the_schema_and_the_page(name):
    template = (TEMPLATES / f"{name}.yml.j2").read_text(encoding="utf-8")
    assert f"\n{name}:\n" in f"\n{template}", "no release takes the overrides"
    used = set(re.findall(r"(?<![.\w])options\.(\w+)", template))
    assert used == set(ADDONS[name]["properties"]["options"].get("properties", ()))
    (row,) = [line for line in PAGE.read_text(encoding="utf-8").splitlines() if line.startswith(f"| `{name}` |")]
    versions = re.findall(r"^(?:  version: |\{% set version = .*')(v?\d[\d.]+)", template, re.MULTILINE)
    assert row.split(" | ")[1] == (versions[0] if versions else "none")
    earlier = list(ADDONS)[: list(ADDONS).index(name)]
    assert set(ADDONS[name].get("x-addons", ())) <= set(earlier)


@pytest.mark.parametrize("name", ADDONS)
def test_an_unknown_option_is_refused(name):
    options = EXAMPLES.get(name, {}).get("options", {}) | {"colour": "red"}
    key = "options.colour" if "properties" in ADDONS[name]["properties"]["options"] else "options"
    assert f"{declarations.ADDONS}.{name}.{key}" in refusal(name, {"options": options})


@pytest.mark.parametrize(
    ("name", "required"),
    [
        ("cert-manager", ["role"]),
        ("external-secrets", ["namespaces"]),
        ("external-dns", ["server", "zones", "key_name", "secret"]),
        ("argo-cd", ["repository", "host", "issuer", "admins"]),
        ("csi-driver-nfs", ["server", "share"]),
    ],
)
def test_missing_options_are_named(name, required):
    assert f"{name}.options: missing; specify {{" in refusal(name, {})
    assert set(re.findall(r"options\.(\w+): missing; specify \w", refusal(name, {"options": {}}))) == set(required)


@pytest.mark.parametrize(
    ("name", "wrong", "key"),
    [
        ("cert-manager", {"role": "../root/sign-intermediate"}, "role"),
        ("external-secrets", {"namespaces": []}, "namespaces"),
        ("external-secrets", {"namespaces": ["Shop"]}, "namespaces[0]"),
        ("external-dns", {"algorithm": "hmac-md5"}, "algorithm"),
        ("external-dns", {"secret": "tsig"}, "secret"),
        ("metallb", {"layer2": {"a": ["10.0.1.240"]}}, "layer2.a[0]"),
        ("metallb", {"bgp": {"asn": 1, "addresses": ["10.0.9.0/24"]}}, "bgp.peers"),
        ("argo-cd", {"repository": "https://me:token@git.example.org/apps.git"}, "repository"),
        ("argo-cd", {"viewers": ["/qa, role:admin"]}, "viewers[0]"),
        ("istio", {"namespaces": {"shop": {"plaintext": {"web": {"ports": [80]}}}}}, "shop.plaintext.web.labels"),
        ("csi-driver-nfs", {"share": "export"}, "share"),
    ],
)
def test_a_wrong_option_is_refused_by_key(name, wrong, key):
    message = refusal(name, {"options": EXAMPLES[name]["options"] | wrong})
    assert re.search(rf"{name}\.options\.(\w+\.)?{re.escape(key)}[ :]", message), message


def test_metallb_needs_addresses():
    assert "metallb.options: missing" in refusal("metallb", {})
    assert "layer2" in refusal("metallb", {"options": {}})
