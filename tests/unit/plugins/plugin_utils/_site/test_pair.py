# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two site files that name each other, and the secrets that they share."""

from __future__ import annotations

from contextlib import contextmanager
from pathlib import Path

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret, SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.shared import SharedStore
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import model, pair
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


def document(name: str, number: int, services=("etcd", "postgresql"), host="", **keys) -> dict:
    hosts = [{"name": host or f"{name}1", "zone": "a", "address": f"10.0.{number}.1"}]
    pools = {"data": {"tier": "data", "services": list(services), "hosts": hosts}}
    return {"plugin": "holdfast.platform.site", "name": name, "domain": "x", "zones": {"a": {}}, "pools": pools, **keys}


def find(directory: Path, own: dict, north: dict | None) -> pair.Peer | None:
    for name, content in (("south", own), ("north", north)):
        if content:
            (directory / name).mkdir()
            (directory / name / "site.yml").write_text(yaml.safe_dump(content))
    return pair.find(own, model.build(own, catalogue.load()), directory / "south/site.yml", catalogue.load())


SOUTH, NORTH = document("south", 2, standby_of="north"), document("north", 1, standby="south")


def test_peer_has_its_members_and_ports_but_not_its_own_services(tmp_path: Path) -> None:
    ports = {"postgresql": {"server": 6000}, "shop": {"web": 80}}
    peer = find(tmp_path, SOUTH, document("north", 1, ["etcd", "postgresql", "shop"], standby="south/", ports=ports))
    variable = peer.variable(catalogue.load(), {})
    assert (variable["name"], variable["primary"]) == ("north", True)
    assert variable["members"] == {"postgresql": [{"name": "north1", "address": "10.0.1.1"}]}
    assert variable["ports"] == {"postgresql": {"server": 6000}}


@pytest.mark.parametrize(
    ("south", "north", "message"),
    [
        (SOUTH, None, r"south/site.yml: standby_of .*north/site.yml does not exist"),
        (SOUTH | {"standby_of": "south"}, None, "is this site"),
        (SOUTH | {"standby": "west"}, NORTH, "cannot have its own standby"),
        (SOUTH, document("north", 1), r"does not name this one; set .standby: south. in .*north/site.yml"),
        (SOUTH, NORTH | {"standby": "west"}, "does not name this one"),
        (SOUTH, NORTH | {"pools": []}, "north/site.yml: pools"),
        (SOUTH, NORTH | {"name": "south"}, "both sites are named south"),
        (SOUTH, document("north", 1, ["etcd"], standby="south"), "both sites must run postgresql"),
        (SOUTH, document("north", 1, host="south1", standby="south"), "has the host south1 in both sites"),
        (SOUTH, document("north", 2, standby="south"), "has the host 10.0.2.1 in both sites"),
        (document("south", 2, ["etcd", "postgresql", "grafana_database"], standby_of="north"), NORTH, "read-only"),
    ],
)
def test_sites_that_do_not_fit_are_rejected(tmp_path: Path, south, north, message) -> None:
    with pytest.raises(InvalidError, match=message):
        find(tmp_path, south, north)


class Memory(dict):
    def read(self, owner):
        return self.get(owner, {})

    @contextmanager
    def transaction(self, owner):
        yield self.setdefault(owner, {})

    def describe(self, owner):
        return f"north/{owner}.yml"


def test_standby_stores_only_replicated_and_application_secrets_at_the_primary() -> None:
    norths, value = Secret("north", ""), Secret("new", "")
    own, primary = Memory(), Memory(pki={"root_key": norths}, postgresql={"patroni": norths, "superuser": norths})
    store = SharedStore(own, primary, catalogue.load())
    assert (store.read("pki"), store.read("postgresql")) == ({}, {"superuser": norths})

    for path in ("postgresql/patroni", "postgresql/backup", "postgresql/orders", "redis/shop", "shop/session"):
        owner, name = path.split("/")
        with store.transaction(owner) as stored:
            stored[name] = value

    assert own == {"postgresql": {"patroni": value, "backup": value}, "redis": {"shop": value}, "shop": {}}
    assert primary["postgresql"] == {"patroni": norths, "superuser": norths, "orders": value}
    assert primary["shop"] == {"session": value}


def test_standby_does_not_invent_the_secrets_of_its_primary() -> None:
    store = SharedStore(Memory(), Memory(), catalogue.load())
    with pytest.raises(SecretsError, match=r"north/pki\.yml: missing"), store.transaction("postgresql"):
        pytest.fail("the transaction started")
