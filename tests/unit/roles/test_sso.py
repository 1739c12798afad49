# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Single sign-on for the services that the `sso` scenario lacks, and its bad input."""

from __future__ import annotations

import configparser

import jmespath
import pytest
import yaml

from tests.roles import evaluate_in_role, site

pytestmark = pytest.mark.ansible
SSO = {"site_sso": {"realm": "staff", "admins": ["/ops"]}, "keycloak_url": "https://login.example.org"}
ISSUER = "https://login.example.org/realms/staff"


def inventory(*services: str) -> dict:
    return site("etcd", "postgresql", "keycloak", *services) | {"backups": False}


def test_grafana_admits_only_people_with_a_role(tmp_path):
    wanted = {"ini": "etc/grafana/grafana.ini.j2", "realm": "{{ lookup('holdfast.platform.sso', 'keycloak').staff }}"}
    settings = {"server": {"root_url": "https://grafana.example.org/"}}
    values = evaluate_in_role(tmp_path, "grafana", inventory("grafana"), wanted, **SSO, grafana_settings=settings)
    ini = configparser.ConfigParser(interpolation=None)
    ini.read_string(values["ini"])
    oauth = ini["auth.generic_oauth"]
    assert (oauth["token_url"], oauth["role_attribute_strict"]) == (f"{ISSUER}/protocol/openid-connect/token", "true")
    claims = (["viewer", "admin"], ["viewer"], ["/admin"])
    assert [jmespath.search(oauth["role_attribute_path"], {"groups": one}) for one in claims] == ["Admin", "Viewer", ""]
    assert list(values["realm"]["clients"]) == [oauth["client_id"]]
    assert values["realm"]["clients"]["grafana"]["redirectUris"] == ["https://grafana.example.org/login/generic_oauth"]


def test_kubernetes_trusts_the_realm_beside_the_sites_other_issuers(tmp_path):
    wanted = {"file": "etc/holdfast/kubernetes/authentication.yaml.j2"}
    variables = SSO | {"kubernetes_oidc": {"work": {"url": "https://id.example.com", "audiences": ["k"]}}}
    variables["site_sso"] = SSO["site_sso"] | {"ca": "system"}
    own, other = yaml.safe_load(evaluate_in_role(tmp_path, "kubernetes", inventory(), wanted, **variables)["file"])[
        "jwt"
    ]
    assert own["issuer"] == {"url": ISSUER, "audiences": ["kubernetes"], "audienceMatchPolicy": "MatchAny"}
    assert own["claimMappings"]["groups"] == {"claim": "groups", "prefix": "sso:"}
    assert other["issuer"]["url"] == "https://id.example.com"


def test_kubernetes_binds_the_roles_beside_the_sites_own_groups(tmp_path):
    wanted = {"access": "{{ __kubernetes_content_declared.kubernetes_content_access }}"}
    values = evaluate_in_role(
        tmp_path, "kubernetes_content", inventory(), wanted, **SSO, kubernetes_content_access={"view": ["qa"]}
    )
    assert values["access"] == {"cluster-admin": ["sso:admin"], "view": ["sso:viewer", "qa"]}


def test_a_bad_setting_is_refused_by_key(tmp_path):
    wanted = {"sso": "{{ __vault_sso }}"}
    error = evaluate_in_role(tmp_path, "vault", inventory(), wanted, site_sso={"realm": "staff", "admins": ["ops"]})[
        "sso"
    ]
    assert "site_sso.admins[0]" in error
    assert "set keycloak_url" in error


def test_a_protected_path_is_refused_on_a_host_without_the_proxy(tmp_path):
    sites = {"office": {"paths": {"/": {"files": "/srv", "sso": "viewer"}}}}
    values = evaluate_in_role(
        tmp_path, "nginx", inventory("nginx"), {"sites": "{{ __nginx_config }}"}, nginx_sites=sites
    )
    assert "nginx_sites.office.paths./.sso" in values["sites"]
    assert "lacks the service oauth2_proxy" in values["sites"]


def test_a_protected_route_is_refused_on_a_host_without_the_proxy(tmp_path):
    services = {"shop": {"to": ["http://10.9.0.1"], "sso": "viewer"}}
    wanted = {"entities": "{{ __kong_entities.shown }}"}
    error = evaluate_in_role(tmp_path, "kong", site("kong"), wanted, kong_services=services)["entities"]
    assert "kong_services.shop: has single sign-on, but this host lacks the service oauth2_proxy" in error


def test_kong_loads_the_plugin_beside_the_sites_own(tmp_path):
    wanted, settings = {"conf": "etc/kong/kong.conf.j2"}, {"plugins": "bundled, billing"}
    conf = evaluate_in_role(tmp_path, "kong", site("kong"), wanted, kong_settings=settings)["conf"]
    assert "plugins = bundled,billing,holdfast-sso" in conf.splitlines()


def test_an_undeclared_api_client_is_refused(tmp_path):
    variables = SSO | {"site_sso": SSO["site_sso"] | {"api_clients": ["shopp"]}}
    error = evaluate_in_role(tmp_path, "vault", inventory(), {"sso": "{{ __vault_sso }}"}, **variables)["sso"]
    assert 'site_sso.api_clients[0] ("shopp"): not an application' in error
