# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What lookups read of an inventory, in Ansible's own inventory and variables."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import inventory_loader
from ansible.template import Templar
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager

from ansible_collections.holdfast.platform.plugins.inventory.site import InventoryModule
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory, InventoryError

Open = Callable[..., Inventory]

BY_HAND = """
all:
  vars: {site_domain: north.example.org, site_admin: 192.0.2.7}
  hosts:
    db1: {ansible_host: 10.0.1.11, zone: a, tier: data}
    db2: {ansible_host: db2.example.org, address: "{{ '10.0.2.' ~ 11 }}", tier: data}
    10.0.3.9: {zone: "{{ 'c' }}", tier: app}
  children:
    etcd: {hosts: {db2: {}, db1: {}}}
    racks: {children: {b: {hosts: {db2: {}}, vars: {zone: b}}}}
"""

PLANNED = """
plugin: holdfast.platform.site
name: north
domain: north.example.org
admin: [192.0.2.0/24]
zones: {a: {cidr: 10.0.1.0/24}, b: {cidr: 10.0.2.0/24}, c: {cidr: 10.0.3.0/24}}
pools:
  data:
    tier: data
    services: [etcd]
    hosts:
      - {name: db1, zone: a, address: 10.0.1.11, vars: {ansible_host: 192.0.2.11}}
      - {name: db2, zone: b, address: 10.0.2.11}
      - {name: db3, zone: c, address: 10.0.3.11}
  app: {tier: app, hosts: [{name: app1, zone: c, address: 10.0.3.101}]}
ports: {etcd: {client: 10001}}
"""


@pytest.fixture(scope="module")
def catalogue() -> Catalogue:
    """Return the collection's own catalogue."""
    return services_catalogue.load()


@pytest.fixture
def opened(tmp_path: Path) -> Open:
    """Write an inventory, read it, and see it as one of its hosts does."""

    def read(text: str, host: str, file: str = "hosts.yml", facts: Any = None) -> Inventory:
        path, loader = tmp_path / file, DataLoader()
        path.write_text(text, encoding="utf-8")
        manager = InventoryManager(loader=loader, sources=[str(path)], parse=False)
        reader = InventoryModule() if file == "site.yml" else inventory_loader.get("yaml")
        reader.parse(manager._inventory, loader, str(path))
        manager._inventory.reconcile_inventory()
        variables = VariableManager(loader=loader, inventory=manager)
        for liar, said in (facts or {}).items():
            variables.set_host_facts(liar, said)
        HostVars(inventory=manager, variable_manager=variables, loader=loader)
        seen: dict[str, Any] = variables.get_vars(host=manager.get_host(host))
        return Inventory(seen, Templar(loader=loader, variables=seen))

    return read


def test_by_hand(opened: Open, catalogue: Catalogue) -> None:
    inventory = opened(BY_HAND, "db1")
    db1 = {"name": "db1", "address": "10.0.1.11", "zone": "a", "fqdn": "db1.north.example.org"}
    db2 = {"name": "db2", "address": "10.0.2.11", "zone": "b", "fqdn": "db2.north.example.org"}
    other = {"name": "10.0.3.9", "address": "10.0.3.9", "zone": "c", "fqdn": "10.0.3.9.north.example.org"}
    assert inventory.hosts("etcd", catalogue) == [db1, db2]
    assert inventory.hosts("racks", catalogue) == [db2]
    assert inventory.hosts("site", catalogue) == [other, db1, db2]
    assert inventory.hosts("base", catalogue) == [other, db1, db2]
    assert inventory.hosts("postgresql", catalogue) == []
    assert sorted(inventory.everyone()) == ["10.0.1.11", "10.0.2.11", "10.0.3.9"]
    assert list(inventory.members("etcd")) == ["10.0.2.11", "10.0.1.11"]
    assert list(inventory.members("postgresql")) == []
    assert sorted(inventory.tier("data")) == ["10.0.1.11", "10.0.2.11"]
    assert list(inventory.tier("edge")) == []
    assert inventory.admin() == ["192.0.2.7"]
    assert inventory.overrides() == {}
    assert inventory.groups_of_host() == ["etcd"]


def test_planned(opened: Open, catalogue: Catalogue) -> None:
    inventory = opened(PLANNED, "db1", "site.yml")
    assert inventory.hosts("etcd", catalogue) == [
        {"name": "db1", "address": "10.0.1.11", "zone": "a", "fqdn": "db1.north.example.org"},
        {"name": "db2", "address": "10.0.2.11", "zone": "b", "fqdn": "db2.north.example.org"},
        {"name": "db3", "address": "10.0.3.11", "zone": "c", "fqdn": "db3.north.example.org"},
    ]
    assert [host["name"] for host in inventory.hosts("site", catalogue)] == ["app1", "db1", "db2", "db3"]
    assert list(inventory.tier("app")) == ["10.0.3.101"]
    assert list(inventory.tier("edge")) == []
    assert inventory.admin() == ["192.0.2.0/24"]
    assert inventory.overrides() == {"etcd": {"client": 10001}}
    everywhere = {name for name, service in catalogue.services.items() if service.spreads({"etcd"})}
    assert set(inventory.groups_of_host()) == {*everywhere, "etcd", "pool_data", "tier_data", "zone_a"}


def test_who_has_a_file_with_a_secret(opened: Open) -> None:
    files = "vars: {credentials_files: [{secret: \"{{ 'redis' }}/shop\", path: /x}]}"
    inventory = opened(BY_HAND.replace("zone: b}", f"zone: b, {files.removeprefix('vars: {')}"), "db1")
    assert inventory.holders(["redis/shop"]) == ["10.0.2.11"]
    assert inventory.holders(["redis/other"]) == inventory.holders([]) == []


def test_a_setting_of_a_service_is_that_of_its_hosts(opened: Open) -> None:
    inventory = opened(BY_HAND.replace("db1: {}}", "db1: {}}, vars: {etcd_x: \"{{ 'y' }}\"}"), "10.0.3.9")
    assert inventory.setting("etcd_x", "") == ""
    assert inventory.setting_of("etcd", "etcd_x", "") == "y"
    assert inventory.setting_of("etcd", "etcd_z", "none") == inventory.setting_of("redis", "etcd_x", "none") == "none"


def test_full_names(opened: Open, catalogue: Catalogue) -> None:
    hosts = "hosts: {db1.example.com: {address: 10.0.0.1, zone: a}}"
    inventory = opened(f"all: {{vars: {{site_domain: example.org}}, {hosts}}}", "db1.example.com")
    assert [host["fqdn"] for host in inventory.hosts("all", catalogue)] == ["db1.example.com"]


def test_no_domain(opened: Open, catalogue: Catalogue) -> None:
    inventory = opened("all: {hosts: {db1: {address: 10.0.0.1, zone: a}}}", "db1")
    assert inventory.hosts("all", catalogue) == [{"name": "db1", "address": "10.0.0.1", "zone": "a", "fqdn": "db1"}]
    assert inventory.admin() == []


@pytest.mark.parametrize(
    ("text", "ask", "message"),
    [
        ("all: {hosts: {db1: {address: 10.0.0.1}}}", "all", "hosts.db1.zone: missing; set the variable `zone` of db1"),
        (
            "all: {hosts: {db1: {zone: a}}}",
            "all",
            'hosts.db1.address ("db1"): a host needs an address; set the variable',
        ),
        (
            "all: {hosts: {db1: {ansible_host: db1.x, zone: a}}}",
            "all",
            'hosts.db1.address ("db1.x"): a host needs an address',
        ),
        (
            "all: {hosts: {db1: {address: 10.0.0.1, zone: no}}}",
            "site",
            "hosts.db1.zone (false): YAML reads no and off as false; put the word into quotes",
        ),
        ("all: {hosts: {db1: {}}, children: {etcd: {}}}", "etdc", "no such group or service; did you mean 'etcd'?"),
    ],
)
def test_what_is_missing(opened: Open, catalogue: Catalogue, text: str, ask: str, message: str) -> None:
    with pytest.raises(InventoryError) as caught:
        opened(text, "db1").hosts(ask, catalogue)
    assert message in str(caught.value)


@pytest.mark.parametrize(
    ("admin", "said"),
    [
        ("nobody", "neither an address nor a network; write 10.0.0.5 or 10.0.0.0/24"),
        ("10.0.0.1/24", "an address within a network, not the network; write 10.0.0.0/24"),
        ("300.1.1.1", "neither an address nor a network"),
    ],
)
def test_admin_that_is_no_network(opened: Open, admin: str, said: str) -> None:
    with pytest.raises(InventoryError, match=said):
        opened(f"all: {{hosts: {{db1: {{}}}}, vars: {{site_admin: [192.0.2.7, {admin}]}}}}", "db1").admin()


def test_what_people_write(opened: Open, catalogue: Catalogue) -> None:
    """Zones that are numbers, and texts where an INI file has no lists."""
    inventory = opened(
        "all: {hosts: {db1: {address: 10.0.0.1, zone: 0}}, vars: {site_admin: '10.0.0.0/31, 192.0.2.7', "
        "site_ports: {etcd: {client: '10001'}}}}",
        "db1",
    )
    assert inventory.hosts("site", catalogue) == [{"name": "db1", "address": "10.0.0.1", "zone": "0", "fqdn": "db1"}]
    assert inventory.admin() == ["10.0.0.0/31", "192.0.2.7"]
    assert inventory.overrides() == {"etcd": {"client": 10001}}


@pytest.mark.parametrize(
    ("ports", "said"),
    [
        ("{postgresql: 10000}", r"site_ports.postgresql \(10000\): must be a mapping; write names and values"),
        ("10000", "site_ports .10000.: must be a mapping"),
        ("{etcd: {client: http}}", "site_ports.etcd.client .*: not a whole number"),
    ],
)
def test_ports_in_another_form(opened: Open, ports: str, said: str) -> None:
    with pytest.raises(InventoryError, match=said):
        opened(f"all: {{hosts: {{db1: {{}}}}, vars: {{site_ports: {ports}}}}}", "db1").overrides()


@pytest.mark.parametrize(
    ("injected", "facts", "said"),
    [
        pytest.param(True, {"db1": {"address": "10.0.2.11"}}, "db1 reports address as facts", id="its own address"),
        pytest.param(True, {"db2": {"zone": "a"}}, "db2 reports zone as facts", id="another host lies"),
        pytest.param(True, {"db1": {"etcd_members": [], "services": {}}}, "db1 reports etcd_members", id="a role's"),
        pytest.param(True, {"db1": {"ansible_hostname": "db1", "services": {}}}, "", id="honest ones"),
        pytest.param(False, {"db1": {"address": "10.0.2.11", "zone": "b"}}, "", id="facts are no variables"),
    ],
)
def test_a_host_does_not_decide_the_sites_settings(
    opened: Open, catalogue: Catalogue, monkeypatch: pytest.MonkeyPatch, *, injected: bool, facts: Any, said: str
) -> None:
    for setting in ("ansible.constants.INJECT_FACTS_AS_VARS", "ansible.vars.manager._INJECT_FACTS"):
        monkeypatch.setattr(setting, injected, raising=False)  # the latter from core 2.21 on
    monkeypatch.setenv("ANSIBLE_INJECT_FACT_VARS", str(injected))  # core 2.20 asks each time
    if said:
        with pytest.raises(AnsibleError, match=said):
            opened(BY_HAND, "db1", facts=facts).hosts("etcd", catalogue)
    else:
        found = opened(BY_HAND, "db1", facts=facts).hosts("etcd", catalogue)
        assert [(host["address"], host["zone"]) for host in found] == [("10.0.1.11", "a"), ("10.0.2.11", "b")]


def test_a_cluster_member_needs_an_ipv4_address(opened, catalogue):
    inventory = opened(BY_HAND.replace("10.0.1.11", "'fd00:22::11'"), "db1")
    with pytest.raises(InventoryError, match=r"hosts.db1.address .*: members of etcd need an IPv4 address"):
        inventory.hosts("etcd", catalogue)
