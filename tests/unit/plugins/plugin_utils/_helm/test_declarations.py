# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._helm import declarations
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

OCI = {"chart": "oci://example.org/charts/web", "version": "1.0.0"}
UPSTREAM = {"chart": "traefik", "repository": "https://example.org", "version": "1.0.0"}


def payload(directory: Path, releases=None, addons=None, mirror="", services=("kubernetes_gateway",)):
    rendered = {"crds": {"objects": []}, "traefik": {**UPSTREAM, "values": {"a": {"b": 1, "c": 1, "d": 1}}}}
    site = declarations.Site(directory, directory, mirror, services.__contains__, lambda *_: rendered)
    return declarations.payload(releases or {}, addons or {}, site)


@pytest.mark.parametrize(
    ("release", "message"),
    [
        ({}, "web.chart: missing"),
        ({"chart": "missing"}, r"web.chart .*neither an archive nor a directory"),
        ({"chart": "https://example.org/web.tgz"}, r"web.chart .*a name in `repository`"),
        ({"chart": "--debug", "repository": "https://example.org", "version": "1.0.0"}, "web.chart"),
        ({"chart": OCI["chart"]}, "web.version: missing"),
        (OCI | {"version": "^1.0"}, "web.version .*not a range"),
        (OCI | {"version": 1.1}, "web.version .*must be a string"),
        (OCI | {"repository": "https://example.org"}, "web.repository: cannot be combined"),
        (OCI | {"username": "me"}, "only one of username and password"),
        (OCI | {"objects": [{}]}, "web.objects: cannot be combined"),
        (OCI | {"timeout": "soon"}, "web.timeout .*not a duration"),
        (OCI | {"values_files": ["nothing.yaml"]}, "web.values_files .*matches no file"),
        (OCI | {"valeus": {"password": "hunter22"}}, "web.valeus: unknown key; did you mean 'values'"),
        (OCI | {"namespace": "Shop"}, "web.namespace"),
        ({"objects": [{"kind": "Pod"}]}, "apiVersion: is missing"),
        ({"objects": [], "values": {"a": 1}}, "web.values: applies only to a chart"),
    ],
)
def test_a_wrong_release_is_refused_by_key(tmp_path, release, message) -> None:
    with pytest.raises(InvalidError, match=message) as error:
        payload(tmp_path, {"web": release})
    assert "hunter22" not in str(error.value)


def test_addons_come_first_and_the_order_is_kept(tmp_path) -> None:
    releases = payload(
        tmp_path, {"z": OCI, "a": OCI, "other": OCI | {"name": "a", "namespace": "b"}}, {"traefik": None}
    )
    assert [f"{one['namespace']}/{one['name']}" for one in releases] == [
        "crds/crds",
        "traefik/traefik",
        "z/z",
        "a/a",
        "b/a",
    ]


def test_two_declarations_of_one_release_are_refused(tmp_path) -> None:
    with pytest.raises(InvalidError, match=r"releases.traefik: the same release as kubernetes_apps_addons.traefik"):
        payload(tmp_path, {"traefik": OCI}, {"traefik": {}})


def test_an_addon_needs_its_services_and_a_known_name(tmp_path) -> None:
    with pytest.raises(InvalidError, match="needs the service kubernetes_gateway"):
        payload(tmp_path, addons={"traefik": {}}, services=())
    with pytest.raises(InvalidError, match="did you mean 'traefik'"):
        payload(tmp_path, addons={"treafik": {}})


def test_the_sites_values_override_its_files_and_those_the_addons(tmp_path) -> None:
    (tmp_path / "values.yaml").write_text("a: {c: 2, d: 2}")
    release = payload(tmp_path, addons={"traefik": {"values_files": ["values.yaml"], "values": {"a": {"d": 3}}}})[1]
    assert release["values"] == {"a": {"b": 1, "c": 2, "d": 3}}


def test_the_mirror_is_asked_first_and_is_no_change(tmp_path) -> None:
    plain, mirrored = (
        payload(tmp_path, addons={"traefik": {}}, mirror=mirror)[1] for mirror in ("", "oci://site/charts")
    )
    assert mirrored["sources"] == [{"chart": "oci://site/charts/traefik", "version": "1.0.0"}, UPSTREAM]
    assert mirrored["identity"] == plain["identity"]
    own = payload(tmp_path, addons={"traefik": OCI}, mirror="oci://site/charts")[1]
    assert own["sources"] == [OCI]
    assert own["identity"] != plain["identity"]


def test_each_missing_key_is_reported_once() -> None:
    with pytest.raises(InvalidError) as error:
        declarations.validate({"kubernetes_apps_credentials": [{}]})
    assert [problem.key.rpartition(".")[2] for problem in error.value.problems] == ["name", "namespace"]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_values_file_means_what_it_means_to_helm(tmp_path, encoding) -> None:
    text = "ports: [22:22]\r\nmodes: [0644, 0o644]\r\nsince: 2027-01-01\r\ntcp: {80: web}\r\n"
    (tmp_path / "values.yaml").write_bytes(text.encode(encoding))
    (release,) = payload(tmp_path, {"web": OCI | {"values_files": ["values.yaml"]}})
    assert release["values"] == {"ports": ["22:22"], "modes": [420, 420], "since": "2027-01-01", "tcp": {"80": "web"}}
