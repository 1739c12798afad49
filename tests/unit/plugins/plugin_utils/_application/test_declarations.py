# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""From an application's file to its service, its units, its route and its plan."""

from __future__ import annotations

import hashlib

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._application import (
    artifacts,
    environment,
    gates,
    layout,
    plan,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.routes import with_routes
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.affected import affected_services
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue, plays
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

SHOP = {"artifact": "shop-{version}.tar", "version": "1", "command": ["run"], "port": 8000}


def load(directory, name="shop", **changes):
    (directory / "apps").mkdir()
    declared = {key: value for key, value in (SHOP | changes).items() if value is not None}
    (directory / f"apps/{name}.app.yml").write_text(yaml.safe_dump(declared))
    return catalogue.load([catalogue.ROLES, directory / "roles"])


@pytest.mark.parametrize(("link", "target"), [("apps", "apps"), ("apps/till.app.yml", "apps/shop.app.yml")])
def test_a_linked_declaration_uses_the_files_of_the_site_that_links_it(tmp_path, link, target) -> None:
    load(tmp_path, artifact="files/shop.tar")
    (tmp_path / "south" / link).parent.mkdir(parents=True)
    (tmp_path / "south" / link).symlink_to(tmp_path / target)
    services = catalogue.load([catalogue.ROLES, tmp_path / "south/roles"]).services
    (application,) = (one.application for one in services.values() if one.application)
    release = artifacts.resolve(application, {"version": "1", "sha256": "0" * 64})
    assert release["source"] == str(tmp_path / "south/files/shop.tar")


def test_an_application_follows_what_it_needs_and_takes_part_in_its_rotation(tmp_path) -> None:
    known = load(tmp_path, needs=["redis/shop"])
    assert known.order().index("redis") < known.order().index("shop")
    assert "shop" in affected_services(["redis/shop_app"], known.services)
    assert "shop" not in affected_services(["redis/admin"], known.services)


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"version": 1.10}, "version (1.1): must be a string"),
        ({"command": "run --fast"}, "must be a list"),
        ({"command": None}, "command: an application has either"),
        ({"artifact": "http://example.org/a.tar"}, "artifact"),
        ({"artifact": "https://me:hidden@example.org/a.tar"}, 'artifact ("https://***@example.org/a.tar")'),
        ({"helth": "/"}, "did you mean 'health'"),
        ({"port": None, "route": {"site": "shop"}}, "route: needs a port"),
        ({"schedule": "daily"}, "a scheduled job has no port"),
        ({"env": {"DEBUG": False}}, "quote the value"),
        ({"memory": "lots"}, "memory"),
        ({"release": {"step": "0s"}}, "release.step"),
        ({"needs": ["postgres/shop"]}, "did you mean 'postgresql'"),
        ({"needs": ["postgresql/postgres"]}, "reserved"),
        ({"needs": ["redis/a", "redis/b"]}, "more than once"),
        ({"secrets": {"key": {"length": "long"}}}, "secrets.key.length"),
        ({"name": "redis"}, "also defined in"),
        ({"name": "my-shop"}, "not a valid name"),
    ],
)
def test_an_invalid_file_is_refused_by_name(tmp_path, changes, message) -> None:
    with pytest.raises(InvalidError, match=r"apps/[a-z-]+\.app\.yml") as error:
        load(tmp_path, **changes)
    assert message in str(error.value)


@pytest.mark.parametrize("selection", ["all", "redis", "shop,shop", "shp"])
def test_a_release_selects_one_application(tmp_path, selection) -> None:
    with pytest.raises(InvalidError, match="not the name of one application"):
        plays.selected(selection, load(tmp_path), "release")


def test_a_route_joins_a_declared_site_but_does_not_replace_a_path(tmp_path) -> None:
    services = load(tmp_path, route={"site": "www", "path": "/api/", "strip": True}).services.values()
    assert with_routes({"www": {"names": ["a.example.org"]}}, services) == {
        "www": {"names": ["a.example.org"], "paths": {"/api/": {"service": "shop", "strip": True}}}
    }
    with pytest.raises(InvalidError, match=r"route\.path"):
        with_routes({"www": {"paths": {"/api/": {"files": "/srv"}}}}, services)


def test_systemd_expands_nothing_in_a_command() -> None:
    line = layout.command_line(["run", "${PORT}", "$HOME 5% \\", 'a"\n;'], 8001)
    assert line == r'"run" "8001" "$$HOME 5%% \\" "a\"\n;"'


@pytest.mark.parametrize(
    ("changes", "message"),
    [({"env": {"PORT": 1}}, "env.PORT"), ({"env_templates": {"URL": "$HOTS"}}, "did you mean 'HOST'")],
)
def test_an_invalid_variable_is_refused(tmp_path, changes, message) -> None:
    with pytest.raises(InvalidError, match=message):
        environment.complete(load(tmp_path, **changes).service("shop").application, {"HOST": ""})


@pytest.mark.parametrize(
    ("strategy", "middle"),
    [
        ("rolling", "stage:b1,a1,a2 switch:a1,a2 switch:b1"),
        ("blue-green", "stage:b1,a1,a2 switch:b1,a1,a2"),
        ("canary", "split:b1,a1,a2 judge:b1 switch:b1,a1,a2"),
    ],
)
def test_the_migration_comes_before_any_traffic_and_the_commit_after_all(strategy, middle) -> None:
    begun = {"release": {"version": "2"}, "strategy": strategy, "operation": "release", "migrate": True}
    steps = plan.steps(begun, {"b1": "b", "a1": "a", "a2": "a"}, [5], beside=True)
    assert " ".join(f"{one['step']}:{','.join(one['hosts'])}" for one in steps) == (
        f"install:b1,a1,a2 migrate:b1 {middle} commit:b1 retire:b1,a1,a2"
    )


def test_the_declared_checksum_counts_only_for_the_declared_version(tmp_path) -> None:
    application = load(tmp_path, sha256="a" * 64).service("shop").application
    checksum = hashlib.sha256(b"two").hexdigest()
    (tmp_path / "shop-2.tar").write_bytes(b"two")
    (tmp_path / "shop-2.tar.sha256").write_bytes(f"\ufeff{checksum.upper()} *dist/shop-2.tar\r\n".encode())
    assert artifacts.resolve(application, {"version": "1"})["sha256"] == "a" * 64
    release = artifacts.resolve(application, {"version": "2"})
    assert artifacts.fetch(release, tmp_path / "cache").read_bytes() == b"two"
    (tmp_path / "shop-2.tar").unlink()
    assert artifacts.fetch(release, tmp_path / "cache").read_bytes() == b"two"


@pytest.mark.parametrize(
    "given", [{"version": "../1"}, {"version": 1.1}, {"version": "1", "source": "https://a:hidden@b/c.tar"}]
)
def test_an_invalid_request_is_refused(tmp_path, given) -> None:
    with pytest.raises(InvalidError, match="release_") as error:
        artifacts.resolve(load(tmp_path).service("shop").application, given)
    assert "hidden" not in str(error.value)


def test_a_gate_that_cannot_run_fails(tmp_path, monkeypatch) -> None:
    release = {"source": str(tmp_path / "shop.tar")}
    with pytest.raises(Failed, match="cannot read the signature"):
        gates.check(release, tmp_path / "shop.tar", {"cosign_key": "cosign.pub"}, tmp_path)
    (tmp_path / "shop.tar.sigstore.json").write_text("{}")
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(Failed, match="the gate cosign"):
        gates.check(release, tmp_path / "shop.tar", {"cosign_key": "cosign.pub"}, tmp_path)
