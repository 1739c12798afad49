# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loading and validation of service descriptors."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._compat.deprecated_names import RESERVED_SERVICES
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import (
    Backup,
    Catalogue,
    CatalogueError,
    Certificate,
    Endpoint,
    Flow,
    Metrics,
    SecretPolicy,
    Use,
)

Describe = Callable[[dict[str, Any]], Path]

BASE: dict[str, Any] = {
    "kind": "stateless",
    "everywhere": True,
    "ports": {"ssh": {"number": 22}, "console": {"number": 23, "closed": True}},
    "operations": ["main"],
}
ETCD: dict[str, Any] = {
    "tier": "data",
    "kind": "quorum",
    "after": ["base"],
    "ports": {"client": {"number": 2379}, "peer": {"number": 2380}},
    "flows": [{"from": "etcd", "to": "peer"}, {"from": ["etcd", "tier/app", "admin", "site"], "to": "client"}],
    "secrets": {"root": {"length": 40, "lifetime": "90d", "rotation": "alternate"}, "join": {}},
    "certificates": {
        "etcd": {"owner": "etcd"},
        "client": {"owner": "root", "group": "etcd", "usage": ["client"], "names": ["kv"]},
    },
    "metrics": {"port": "client", "path": "/metrics"},
    "probe": {"port": "client"},
    "backup": {"method": "snapshot", "every": "1h"},
    "packages": ["etcd-.*"],
    "operations": ["main", "verify"],
}
POSTGRESQL: dict[str, Any] = {
    "tier": "data",
    "kind": "replicated",
    "after": ["etcd"],
    "secrets": {"etcd": {}, "superuser": {}},
    "uses": {"etcd": {"secret": "etcd", "prefixes": ["/pg/", "/a/"]}, "base": {"secret": "superuser"}},
    "packages": ["postgresql-.*", "patroni"],
    "operations": ["main"],
}


@pytest.fixture
def describe(tmp_path: Path) -> Describe:
    """Write descriptors, {service: mapping or YAML string}, and return their root directory."""

    def write(descriptors: dict[str, Any]) -> Path:
        for name, descriptor in descriptors.items():
            file = tmp_path / name / "meta" / "service.yml"
            file.parent.mkdir(parents=True)
            file.write_text(descriptor if isinstance(descriptor, str) else yaml.safe_dump(descriptor), encoding="utf-8")
        return tmp_path

    return write


def problems(root: Path) -> list[tuple[str, str, str]]:
    """Load the descriptors and return (key, reason, fix) of every problem."""
    with pytest.raises(CatalogueError) as caught:
        services_catalogue.load([root])
    assert all(problem.file.endswith("/meta/service.yml") for problem in caught.value.problems)
    return [(problem.key, problem.reason, problem.fix) for problem in caught.value.problems]


def test_descriptor_fields_are_loaded(describe: Describe) -> None:
    catalogue = services_catalogue.load([describe({"base": BASE, "etcd": ETCD})])
    etcd = catalogue.service("etcd")
    assert (etcd.tier, etcd.kind, etcd.everywhere, etcd.after, etcd.operations) == (
        "data",
        "quorum",
        False,
        ("base",),
        ("main", "verify"),
    )
    assert {name: (port.number, port.protocol) for name, port in etcd.ports.items()} == {
        "client": (2379, "tcp"),
        "peer": (2380, "tcp"),
    }
    assert etcd.flows == (Flow(("etcd",), "peer"), Flow(("etcd", "tier/app", "admin", "site"), "client"))
    assert catalogue.secrets_of(["etcd", "base", "etcd"]) == [
        SecretPolicy("etcd", "backup", 48, "alnum", None, "dual"),
        SecretPolicy("etcd", "backup_ssh", kind="ssh_key", rotation="dual"),
        SecretPolicy("etcd", "join", 32, "alnum", None, "replace"),
        SecretPolicy("etcd", "root", 40, "alnum", timedelta(days=90), "alternate"),
    ]
    assert catalogue.certificates_of("etcd") == (
        Certificate("etcd", "client", "root", "etcd", ("client",), ("kv",)),
        Certificate("etcd", "etcd", "etcd", "etcd", ("server", "client"), ()),
    )
    assert (etcd.metrics, etcd.probe) == ((Metrics("", "client"),), Endpoint("client", "/"))
    assert etcd.backup is not None
    assert (etcd.backup.method, etcd.backup.every) == ("snapshot", timedelta(hours=1))
    assert etcd.backup.rpo == timedelta(hours=1)
    assert [service.name for service in catalogue.backed_up(["etcd", "postgresql"])] == ["etcd"]


@pytest.mark.parametrize(
    ("declared", "backup"),
    [
        ({"method": "restic", "every": "1d"}, Backup("restic", timedelta(days=1), timedelta(days=1))),
        (
            {"method": "pgbackrest", "every": "6h", "rpo": "5m"},
            Backup("pgbackrest", timedelta(hours=6), timedelta(minutes=5)),
        ),
    ],
)
def test_backup_method_interval_and_rpo_are_loaded(
    describe: Describe, declared: dict[str, str], backup: Backup
) -> None:
    catalogue = services_catalogue.load([describe({"base": BASE, "etcd": changed(ETCD, "backup", declared)})])
    assert catalogue.service("etcd").backup == backup


LOGIN = {"user": "reader", "secret": "root"}


@pytest.mark.parametrize(
    ("declared", "metrics"),
    [
        ({"port": "client"}, (Metrics("", "client", "/metrics", "https"),)),
        (
            {"port": "client", "path": "/m", "login": LOGIN},
            (Metrics("", "client", "/m", user="reader", secret="root"),),
        ),
        (
            {
                "peers": {"port": "peer", "scheme": "http"},
                "clients": {"port": "client", "server_name": "kv.example.org"},
            },
            (Metrics("clients", "client", server_name="kv.example.org"), Metrics("peers", "peer", scheme="http")),
        ),
    ],
)
def test_metrics_endpoints_are_loaded(describe: Describe, declared: dict[str, Any], metrics: Any) -> None:
    catalogue = services_catalogue.load([describe({"base": BASE, "etcd": changed(ETCD, "metrics", declared)})])
    assert catalogue.service("etcd").metrics == metrics


def test_only_a_scraping_service_reads_the_metrics_credentials(describe: Describe) -> None:
    etcd = changed(ETCD, "metrics.login", LOGIN)
    catalogue = services_catalogue.load([describe({"base": BASE, "etcd": etcd, "watch": BASE | {"scrapes": True}})])
    assert {name: entry.reads for name, entry in catalogue.services.items()} == {
        "base": (),
        "etcd": (),
        "watch": ("etcd/root",),
    }


def test_descriptor_can_override_the_default_backup_secret(describe: Describe) -> None:
    catalogue = services_catalogue.load(
        [describe({"base": BASE, "etcd": changed(ETCD, "secrets", {"backup": {"length": 64}})})]
    )
    assert [(secret.name, secret.length) for secret in catalogue.service("etcd").secrets] == [
        ("backup", 64),
        ("backup_ssh", 32),
    ]


def test_uses_and_guarded_packages_are_loaded(describe: Describe) -> None:
    catalogue = services_catalogue.load([describe({"base": BASE, "etcd": ETCD, "postgresql": POSTGRESQL})])
    assert catalogue.service("postgresql").uses == (
        Use("postgresql", "base", "superuser", ()),
        Use("postgresql", "etcd", "etcd", ("/pg/", "/a/")),
    )
    assert catalogue.service("etcd").uses == ()
    assert [service.packages for service in catalogue.services.values()] == [
        (),
        ("etcd-.*",),
        ("postgresql-.*", "patroni"),
    ]


@pytest.mark.parametrize(
    ("path", "value", "key", "reason", "fix"),
    [
        ("uses", ["etcd"], "uses", "must be a mapping", "a mapping of the services that this one uses"),
        ("uses.etcd", "etcd", "uses.etcd", "must be a mapping", "{secret: etcd, prefixes: [/holdfast/x/]}"),
        ("uses.etcd.secret", None, "uses.etcd.secret", "missing", "the name of one of this service's own secrets"),
        ("uses.etcd.secret", "ectd", "uses.etcd.secret", "unknown secret", "did you mean 'etcd'?"),
        ("uses.etcd.secret", "root", "uses.etcd.secret", "unknown secret", "known: etcd, superuser"),
        ("uses.etcd.user", "pg", "uses.etcd.user", "unknown key", "known: forget, optional, prefixes, secret"),
        ("uses.etcd.prefixes", "/pg/", "uses.etcd.prefixes", "must be a list", "a list of key prefixes"),
        ("uses.etcd.prefixes", [""], "uses.etcd.prefixes[0]", "not valid here", "a key prefix"),
        ("uses.etcd.prefixes", ["/a", "/a"], "uses.etcd.prefixes", "contains a duplicate item", "list each item once"),
        ("uses.etdc", {"secret": "etcd"}, "uses.etdc", "unknown service", "did you mean 'etcd'?"),
        ("packages", "patroni", "packages", "must be a list", "a list of regular expressions"),
        ("packages", [""], "packages[0]", "not valid here", "a regular expression"),
        ("packages", ["a", "a"], "packages", "contains a duplicate item", "list each item once"),
    ],
)
def test_invalid_uses_or_packages_are_reported_with_a_fix(
    describe: Describe, *, path: str, value: Any, key: str, reason: str, fix: str
) -> None:
    root = describe({"base": BASE, "etcd": ETCD, "postgresql": changed(POSTGRESQL, path, value)})
    [(found, actual_reason, actual_fix)] = problems(root)
    assert found == key
    assert reason in actual_reason
    assert fix in actual_fix


@pytest.mark.parametrize("check", [True, False])
def test_collection_descriptors_load_with_base_first(check: bool) -> None:
    catalogue = services_catalogue.load(check=check)
    order = catalogue.order()
    assert sorted(order) == list(catalogue.services)
    assert order[0] == "base"


@pytest.mark.parametrize(
    ("after", "order"),
    [
        ({"a": [], "b": [], "c": []}, ["a", "b", "c"]),
        ({"a": ["c"], "b": [], "c": []}, ["b", "c", "a"]),
        ({"a": ["b"], "b": ["c"], "c": ["d"], "d": []}, ["d", "c", "b", "a"]),
        ({"a": ["d"], "b": ["a", "c"], "c": ["d"], "d": []}, ["d", "a", "c", "b"]),
    ],
)
def test_services_are_ordered_by_dependency_then_name(
    describe: Describe, after: dict[str, list[str]], order: list[str]
) -> None:
    root = describe({name: BASE | {"after": names} for name, names in after.items()})
    assert services_catalogue.load([root]).order() == order


def changed(document: dict[str, Any], path: str, value: Any) -> dict[str, Any]:
    """Return a descriptor with a new value at a path such as `ports.client.number`. None removes the key."""
    head, _, rest = path.partition(".")
    if rest:
        return document | {head: changed(document.get(head, {}), rest, value)}
    return {key: item for key, item in (document | {head: value}).items() if item is not None}


@pytest.mark.parametrize(
    ("path", "value", "key", "reason", "fix"),
    [
        ("afer", ["base"], "afer", "unknown key", "did you mean 'after'?"),
        ("kind", None, "kind", "missing", "specify quorum, replicated or stateless"),
        ("operations", None, "operations", "missing", "specify a list of the operations"),
        ("tier", None, "tier", "missing", "or `everywhere: true`"),
        ("tier", "dta", "tier", "not one of the possible values", "did you mean 'data'?"),
        ("kind", "quorate", "kind", "not one of the possible values", "did you mean 'quorum'?"),
        ("everywhere", "yes", "everywhere", "must be true or false", "true to run on every host"),
        ("after", "base", "after", "must be a list", "a list of services"),
        ("after", ["bsae"], "after[0]", "unknown service", "did you mean 'base'?"),
        ("after", ["base", "base"], "after", "contains a duplicate item", "list each item once"),
        ("ports", [2379], "ports", "must be a mapping", "a mapping of port names"),
        ("ports.client", 2379, "ports.client", "must be a mapping", "{number: 2379}"),
        ("ports.client.number", "2379", "ports.client.number", "must be an integer", "1 to 65535"),
        ("ports.client.number", 65536, "ports.client.number", "not valid here", "1 to 65535"),
        ("ports.client.number", 0, "ports.client.number", "not valid here", "1 to 65535"),
        ("ports.client.number", 2380, "ports.peer.number", "already used by ports.client", "its own number"),
        ("ports.client.protocol", "tpc", "ports.client.protocol", "not one of the possible values", "'tcp'"),
        ("ports.client.nmber", 1, "ports.client.nmber", "unknown key", "did you mean 'number'?"),
        ("ports.Client", {"number": 1}, "ports.Client", "not a valid name", "lowercase letters"),
        ("flows", {"from": "etcd"}, "flows", "must be a list", "a list of {from, to}"),
        ("flows", [{"from": "etcd"}], "flows[0].to", "missing", "the name of one of the service's ports"),
        ("flows", [{"from": "etdc", "to": "peer"}], "flows[0].from", "unknown service, tier or network", "'etcd'"),
        (
            "flows",
            [{"from": "tier/ap", "to": "peer"}],
            "flows[0].from",
            "unknown service, tier or network",
            "'tier/app'",
        ),
        (
            "flows",
            [{"from": ["etcd", "adm1n"], "to": "peer"}],
            "flows[0].from",
            "unknown service, tier or network",
            "'admin'",
        ),
        ("flows", [{"from": [], "to": "peer"}], "flows[0].from", "not valid here", "a service, tier/<tier>"),
        ("flows", [{"from": 7, "to": "peer"}], "flows[0].from", "must be a string or a list", "a service, tier/<tier>"),
        ("flows", [{"from": "etcd", "to": "pear"}], "flows[0].to", "unknown port", "did you mean 'peer'?"),
        ("secrets.root.length", 4, "secrets.root.length", "not valid here", "8 to 4096"),
        ("secrets.root.alphabet", "hexx", "secrets.root.alphabet", "not one of the possible values", "'hex'"),
        ("secrets.root.lifetime", "90 days", "secrets.root.lifetime", "not valid here", "such as 90d"),
        ("secrets.root.rotation", "replce", "secrets.root.rotation", "not one of the possible values", "'replace'"),
        ("secrets.root.lenght", 9, "secrets.root.lenght", "unknown key", "did you mean 'length'?"),
        ("certificates.etcd.owner", None, "certificates.etcd.owner", "missing", "the system user"),
        (
            "certificates.etcd.usage",
            ["sever"],
            "certificates.etcd.usage[0]",
            "not one of the possible values",
            "'server'",
        ),
        ("certificates.etcd.names", ["k_v"], "certificates.etcd.names[0]", "not valid here", "one DNS label"),
        ("metrics.port", "clint", "metrics.port", "unknown port", "did you mean 'client'?"),
        ("metrics", "client", "metrics", "must be a mapping", "or several of these by name"),
        ("metrics", {}, "metrics", "not valid here", "or several of these by name"),
        ("metrics", {"path": "/x"}, "metrics.port", "missing", "the name of one of the service's ports"),
        ("metrics", {"a": {"path": "/x"}}, "metrics.a.port", "missing", "the name of one of the service's ports"),
        ("metrics", {"a": {"port": "x"}}, "metrics.a.port", "unknown port", "known: client, peer"),
        ("metrics.pth", "/x", "metrics.pth", "unknown key", "did you mean 'path'?"),
        ("metrics.scheme", "tls", "metrics.scheme", "not one of the possible values", "http, https"),
        ("metrics.login", {"user": "x"}, "metrics.login.secret", "missing", "the user's password"),
        ("metrics.login", LOGIN | {"secret": "rot"}, "metrics.login.secret", "unknown secret", "did you mean 'root'?"),
        ("scrapes", "yes", "scrapes", "must be true or false", "open their metrics ports to it"),
        ("probes", "x", "probes", "unknown port", "known: client, peer"),
        ("probe.port", "x", "probe.port", "unknown port", "known: client, peer"),
        ("probe.path", "health", "probe.path", "not valid here", "a path that starts with /"),
        ("backup.every", None, "backup.every", "missing", "the backup interval"),
        ("backup.method", "tape", "backup.method", "not one of the possible values", "pgbackrest, restic, snapshot"),
        ("backup.rpo", "soon", "backup.rpo", "not valid here", "such as 5m"),
        ("backup.every", "hourly", "backup.every", "not valid here", "such as 1h"),
        ("connects", {"bsae": "ssh"}, "connects.bsae", "unknown service", "did you mean 'base'?"),
        ("connects", {"base": ["ssh", "shh"]}, "connects.base", "unknown port", "did you mean 'ssh'?"),
        (
            "connects",
            {"base": "console"},
            "connects.base",
            "the port is closed to other services",
            "add a flow from etcd",
        ),
        ("follows", ["bsae"], "follows[0]", "unknown service", "did you mean 'base'?"),
        ("hosts", {"upgrad": "all"}, "hosts.upgrad", "not a valid name", "an operation"),
        ("operations", ["main", "verfy"], "operations[1]", "not one of the possible values", "did you mean 'verify'?"),
    ],
)
def test_invalid_descriptor_field_is_reported_with_a_fix(
    describe: Describe, *, path: str, value: Any, key: str, reason: str, fix: str
) -> None:
    [(found, actual_reason, actual_fix)] = problems(describe({"base": BASE, "etcd": changed(ETCD, path, value)}))
    assert found == key
    assert reason in actual_reason
    assert fix in actual_fix


@pytest.mark.parametrize(
    ("text", "key", "reason"),
    [
        ("kind: [", "line 2", "not valid YAML"),
        ("kind: a\nkind: b\n", "line 2", "duplicate key 'kind'"),
        ("- kind\n", "", "must be a mapping"),
        ("", "", "must be a mapping"),
    ],
)
def test_descriptor_that_is_not_a_valid_yaml_mapping_is_rejected(
    describe: Describe, text: str, key: str, reason: str
) -> None:
    [(found, actual_reason, _)] = problems(describe({"etcd": text}))
    assert found == key
    assert reason in actual_reason


@pytest.mark.parametrize(
    ("after", "cycles"),
    [
        ({"a": ["a"]}, ["dependency cycle: a after a"]),
        ({"a": ["b"], "b": ["a"], "c": ["a"]}, ["dependency cycle: a after b after a"]),
        ({"a": ["b"], "b": ["c"], "c": ["a"]}, ["dependency cycle: a after b after c after a"]),
        (
            {"a": ["b"], "b": ["a"], "c": ["d"], "d": ["c"]},
            ["dependency cycle: a after b after a", "dependency cycle: c after d after c"],
        ),
    ],
)
def test_dependency_cycles_are_reported(describe: Describe, after: dict[str, list[str]], cycles: list[str]) -> None:
    found = problems(describe({name: BASE | {"after": names} for name, names in after.items()}))
    assert [(key, actual_reason) for key, actual_reason, _ in found] == [("after", cycle) for cycle in cycles]


def test_problems_of_all_descriptors_are_reported_together(describe: Describe) -> None:
    found = problems(describe({"a": BASE | {"knd": 1, "operations": ["mian"]}, "b": {"kind": "quorum"}}))
    assert [key for key, _, _ in found] == ["knd", "operations[0]", "tier", "operations"]


def test_service_name_must_be_a_valid_ansible_group_name(describe: Describe) -> None:
    [(_, reason, fix)] = problems(describe({"web-shop": BASE}))
    assert reason == "not a valid Ansible group name"
    assert fix.startswith("rename the role")


@pytest.mark.parametrize(
    ("operation", "names"),
    [
        ("main", ["base", "a", "b", "c"]),
        ("remove", ["b", "a"]),  # a service is removed before its dependencies
        ("rotate", ["a", "c", "b"]),  # a has no rotate operation, but has a secret; b runs last
        ("upgrade", ["a"]),  # b's upgrade is called by another service
        ("drill", []),
    ],
)
def test_plays_are_selected_and_ordered_per_operation(describe: Describe, operation: str, names: list[str]) -> None:
    services = {
        "a": {"after": ["base"], "secrets": {"x": {}}, "operations": ["main", "remove", "upgrade"]},
        "b": {
            "after": ["a"],
            "last": ["rotate"],
            "hosts": {"upgrade": ""},
            "operations": ["main", "remove", "rotate", "upgrade"],
        },
        "c": {"after": ["b"], "operations": ["main", "rotate"]},
    }
    descriptors_by_name = {
        name: {"tier": "app", "kind": "stateless", **declared} for name, declared in services.items()
    }
    catalogue = services_catalogue.load([describe({"base": BASE, **descriptors_by_name})])
    assert [service.name for service in catalogue.plays(operation)] == names


def test_namespaces_get_credentials_after_every_service_that_creates_them():
    services = services_catalogue.load().services
    assert {name for name, one in services.items() if one.provides} <= set(services["kubernetes_apps"].after)


def test_dependents_are_deployed_after_a_service_marked_last(describe):
    services = {"a": {"last": ["main"]}, "b": {"after": ["a"]}, "c": {"after": ["b"]}, "d": {}}
    descriptors_by_name = {
        name: {"tier": "app", "kind": "stateless", "operations": ["main"], **entry} for name, entry in services.items()
    }
    catalogue = services_catalogue.load([describe(descriptors_by_name)])
    assert [service.name for service in catalogue.plays("main")] == ["d", "a", "b", "c"]


@pytest.mark.parametrize("name", sorted(services_catalogue.RESERVED))
def test_reserved_service_name_is_rejected(describe: Describe, name: str) -> None:
    [(_, reason, fix)] = problems(describe({name: BASE}))
    assert reason == "this name is reserved"
    assert "reserved names: admin, all, backups, clients, pods, site, ungrouped" in fix


def test_part_of_a_role_is_loaded_as_a_separate_service(describe: Describe) -> None:
    agent = {"kind": "stateless", "everywhere": True, "after": ["shop"], "operations": ["main"]}
    root = describe({"base": BASE, "shop": {**BASE, "after": ["base"]}, "shop/parts/agent": agent})
    found = services_catalogue.load([root])
    assert found.order() == ["base", "shop", "shop_agent"]
    assert found.service("shop_agent").role == str(root / "shop/parts/agent")


def test_service_defined_in_two_roots_is_rejected(tmp_path: Path) -> None:
    for root in ("one", "two"):
        file = tmp_path / root / "etcd" / "meta" / "service.yml"
        file.parent.mkdir(parents=True)
        file.write_text(yaml.safe_dump(BASE), encoding="utf-8")
    with pytest.raises(CatalogueError, match=r"also defined in .*/one/etcd/meta/service\.yml; keep only one"):
        services_catalogue.load([tmp_path / "one", tmp_path / "two"])


@pytest.mark.parametrize(
    "name", sorted({path.parts[-3] for path in services_catalogue.ROLES.glob("*/meta/service.yml")} - RESERVED_SERVICES)
)
def test_own_service_replaces_a_later_built_in_one_with_its_name(describe: Describe, name: str) -> None:
    own = describe({name: BASE})
    assert services_catalogue.load([services_catalogue.ROLES, own]).service(name).directory == own / name


def test_built_in_services_neither_wait_for_nor_admit_a_replacement(describe: Describe) -> None:
    own = describe({name: BASE | {"after": ["kubernetes"]} for name in ("registry", "vault")})
    kubernetes = services_catalogue.load([services_catalogue.ROLES, own]).service("kubernetes")
    assert kubernetes.after == ("kubernetes_node",)
    assert kubernetes.flows
    assert "vault" not in repr(kubernetes.flows)


def test_own_service_cannot_replace_a_released_one(describe: Describe) -> None:
    with pytest.raises(CatalogueError, match="also defined in"):
        services_catalogue.load([services_catalogue.ROLES, describe({"redis": BASE})])


@pytest.mark.parametrize(
    "descriptor", [{"operations": ["main"]}, BASE | {"flows": "x"}, BASE | {"ports": {"a": {"nr": 1}}}]
)
def test_unusable_descriptor_is_rejected_even_without_validation(
    describe: Describe, descriptor: dict[str, Any]
) -> None:
    with pytest.raises(CatalogueError):
        services_catalogue.load([describe({"a": descriptor})], check=False)


@pytest.fixture
def catalogue(describe: Describe) -> Catalogue:
    """Return a catalogue of base and etcd."""
    return services_catalogue.load([describe({"base": BASE, "etcd": ETCD})])


@pytest.mark.parametrize(
    ("overrides", "number"),
    [
        (None, 2379),
        ({}, 2379),
        ({"etcd": {}}, 2379),
        ({"etcd": {"peer": 1}}, 2379),
        ({"etcd": {"client": 10001}}, 10001),
    ],
)
def test_port_returns_the_override_or_the_default(
    catalogue: Catalogue, overrides: dict[str, dict[str, int]] | None, number: int
) -> None:
    assert catalogue.port("etcd", "client", overrides) == number


@pytest.mark.parametrize(
    ("service", "port", "message"),
    [
        ("etdc", "client", "unknown service; did you mean 'etcd'? known: base, etcd"),
        ("etcd", "clint", "unknown port; did you mean 'client'? known: client, peer"),
    ],
)
def test_unknown_service_or_port_is_rejected_with_a_suggestion(
    catalogue: Catalogue, service: str, port: str, message: str
) -> None:
    with pytest.raises(CatalogueError) as caught:
        catalogue.port(service, port)
    assert message in str(caught.value)


@pytest.mark.parametrize(
    ("overrides", "keys"),
    [
        ({}, []),
        ({"etcd": {"client": 1, "peer": 2}}, []),
        ({"etdc": {"client": 1}}, ["ports.etdc"]),
        ({"etcd": {"clint": 1, "peer": 2}, "bsae": {}}, ["ports.etcd.clint", "ports.bsae"]),
    ],
)
def test_overrides_of_unknown_services_or_ports_are_reported(
    catalogue: Catalogue, overrides: dict[str, dict[str, int]], keys: list[str]
) -> None:
    assert [problem.key for problem in catalogue.validate_port_overrides(overrides, "site.yml", "ports")] == keys


def test_fixed_ports_cannot_be_overridden() -> None:
    overrides = {"kubernetes": {"api": 7000, "etcd_client": 12379, "etcd_peer": 2380}, "keepalived": {"vrrp": 113}}
    messages = [
        str(problem) for problem in services_catalogue.load().validate_port_overrides(overrides, "site.yml", "ports")
    ]
    assert messages == [
        "site.yml: ports.kubernetes.etcd_client (12379): kubernetes can only listen on port 2379; remove the override; "
        "if another service needs this port, move that service's port",
        "site.yml: ports.keepalived.vrrp (113): keepalived can only listen on port 112; remove the override; "
        "if another service needs this port, move that service's port",
    ]


@pytest.mark.parametrize(
    ("overrides", "clashes"),
    [
        ({}, []),
        ({"etcd": {"client": 22}}, ["base.ssh and etcd.client both listen on tcp port 22"]),
        ({"etcd": {"client": 22}, "base": {"ssh": 2222}}, []),
        ({"etcd": {"client": 2380}}, ["etcd.client and etcd.peer both listen on tcp port 2380"]),
    ],
)
def test_port_conflicts_are_detected_after_overrides(
    catalogue: Catalogue, overrides: dict[str, dict[str, int]], clashes: list[str]
) -> None:
    assert catalogue.port_conflicts(catalogue.services.values(), overrides) == clashes


def test_udp_and_tcp_may_share_a_port_number(describe: Describe) -> None:
    dns = BASE | {"ports": {"queries": {"number": 53, "protocol": "udp"}, "transfers": {"number": 53}}}
    catalogue = services_catalogue.load([describe({"dns": dns})])
    assert catalogue.port_conflicts(catalogue.services.values(), {}) == []


@pytest.mark.parametrize(
    ("groups", "names"),
    [([], ["base"]), (["etcd", "zone_a"], ["base", "etcd"]), (["base"], ["base"]), (["Etcd"], ["base"])],
)
def test_placed_returns_group_services_and_site_wide_services(
    catalogue: Catalogue, groups: list[str], names: list[str]
) -> None:
    assert [service.name for service in catalogue.site_services(groups)] == names


@pytest.mark.parametrize(("site", "included"), [({"etcd", "backup"}, True), ({"backup"}, False), (set(), False)])
def test_conditional_site_wide_service_requires_its_companion(
    describe: Describe, site: set[str], included: bool
) -> None:
    sender = BASE | {"everywhere": ["etcd"], "ports": {}}
    catalogue = services_catalogue.load([describe({"base": BASE, "etcd": ETCD, "sender": sender})])
    assert [service.name for service in catalogue.host_services((), site)] == ["base", *["sender"][: int(included)]]
