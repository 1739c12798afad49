# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory view that lookups use, tested with Ansible's real inventory and variable managers."""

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
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

LoadInventory = Callable[..., Inventory]

ORDINARY_INVENTORY = """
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

SITE_FILE = """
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
def load_inventory(tmp_path: Path) -> LoadInventory:
    """Write an inventory, parse it, and return the view from one of its hosts."""

    def read(text: str, host: str, file: str = "hosts.yml", facts: Any = None) -> Inventory:
        path, loader = tmp_path / file, DataLoader()
        path.write_text(text, encoding="utf-8")
        manager = InventoryManager(loader=loader, sources=[str(path)], parse=False)
        reader = InventoryModule() if file == "site.yml" else inventory_loader.get("yaml")
        reader.parse(manager._inventory, loader, str(path))
        manager._inventory.reconcile_inventory()
        variables = VariableManager(loader=loader, inventory=manager)
        for fact_host, reported in (facts or {}).items():
            variables.set_host_facts(fact_host, reported)
        HostVars(inventory=manager, variable_manager=variables, loader=loader)
        host_variables: dict[str, Any] = variables.get_vars(host=manager.get_host(host))
        return Inventory(host_variables, Templar(loader=loader, variables=host_variables))

    return read


def test_ordinary_inventory_provides_hosts_tiers_and_settings(
    load_inventory: LoadInventory, catalogue: Catalogue
) -> None:
    inventory = load_inventory(ORDINARY_INVENTORY, "db1")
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


def test_site_file_provides_hosts_tiers_and_settings(load_inventory: LoadInventory, catalogue: Catalogue) -> None:
    inventory = load_inventory(SITE_FILE, "db1", "site.yml")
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
    everywhere = {name for name, service in catalogue.services.items() if service.runs_on_all_hosts({"etcd"})}
    assert set(inventory.groups_of_host()) == {*everywhere, "etcd", "pool_data", "tier_data", "zone_a"}


def test_holders_are_the_hosts_with_a_credentials_file_for_the_secret(load_inventory: LoadInventory) -> None:
    files = "vars: {credentials_files: [{secret: \"{{ 'redis' }}/shop\", path: /x}]}"
    inventory = load_inventory(
        ORDINARY_INVENTORY.replace("zone: b}", f"zone: b, {files.removeprefix('vars: {')}"), "db1"
    )
    assert inventory.credential_holders(["redis/shop"]) == ["10.0.2.11"]
    assert inventory.credential_holders(["redis/other"]) == inventory.credential_holders([]) == []


def test_service_setting_is_read_from_the_hosts_of_the_service(load_inventory: LoadInventory) -> None:
    inventory = load_inventory(
        ORDINARY_INVENTORY.replace("db1: {}}", "db1: {}}, vars: {etcd_x: \"{{ 'y' }}\"}"), "10.0.3.9"
    )
    assert inventory.setting("etcd_x", "") == ""
    assert inventory.setting_of("etcd", "etcd_x", "") == "y"
    assert inventory.setting_of("etcd", "etcd_z", "none") == inventory.setting_of("redis", "etcd_x", "none") == "none"


def test_fully_qualified_host_name_gets_no_domain_suffix(load_inventory: LoadInventory, catalogue: Catalogue) -> None:
    hosts = "hosts: {db1.example.com: {address: 10.0.0.1, zone: a}}"
    inventory = load_inventory(f"all: {{vars: {{site_domain: example.org}}, {hosts}}}", "db1.example.com")
    assert [host["fqdn"] for host in inventory.hosts("all", catalogue)] == ["db1.example.com"]


def test_site_domain_and_site_admin_are_optional(load_inventory: LoadInventory, catalogue: Catalogue) -> None:
    inventory = load_inventory("all: {hosts: {db1: {address: 10.0.0.1, zone: a}}}", "db1")
    assert inventory.hosts("all", catalogue) == [{"name": "db1", "address": "10.0.0.1", "zone": "a", "fqdn": "db1"}]
    assert inventory.admin() == []


@pytest.mark.parametrize(
    ("text", "group", "message"),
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
            'hosts.db1.address ("db1.x"): a host needs an IP address',
        ),
        (
            "all: {hosts: {db1: {address: 10.0.0.1, zone: no}}}",
            "site",
            "hosts.db1.zone (false): YAML reads no and off as false; quote the value",
        ),
        ("all: {hosts: {db1: {}}, children: {etcd: {}}}", "etdc", "no such group or service; did you mean 'etcd'?"),
    ],
)
def test_missing_or_invalid_zone_address_or_group_is_reported(
    load_inventory: LoadInventory, catalogue: Catalogue, text: str, group: str, message: str
) -> None:
    with pytest.raises(InvalidError) as caught:
        load_inventory(text, "db1").hosts(group, catalogue)
    assert message in str(caught.value)


@pytest.mark.parametrize(
    ("admin", "reported"),
    [
        ("nobody", "neither an address nor a network; write 10.0.0.5 or 10.0.0.0/24"),
        ("10.0.0.1/24", "a host address, not a network address; write 10.0.0.0/24"),
        ("300.1.1.1", "neither an address nor a network"),
    ],
)
def test_invalid_site_admin_network_is_rejected(load_inventory: LoadInventory, admin: str, reported: str) -> None:
    with pytest.raises(InvalidError, match=reported):
        load_inventory(f"all: {{hosts: {{db1: {{}}}}, vars: {{site_admin: [192.0.2.7, {admin}]}}}}", "db1").admin()


def test_numeric_zones_and_string_lists_and_ports_are_coerced(
    load_inventory: LoadInventory, catalogue: Catalogue
) -> None:
    """Zones may be numbers, and lists may be strings because an INI file has no lists."""
    inventory = load_inventory(
        "all: {hosts: {db1: {address: 10.0.0.1, zone: 0}}, vars: {site_admin: '10.0.0.0/31, 192.0.2.7', "
        "site_ports: {etcd: {client: '10001'}}}}",
        "db1",
    )
    assert inventory.hosts("site", catalogue) == [{"name": "db1", "address": "10.0.0.1", "zone": "0", "fqdn": "db1"}]
    assert inventory.admin() == ["10.0.0.0/31", "192.0.2.7"]
    assert inventory.overrides() == {"etcd": {"client": 10001}}


@pytest.mark.parametrize(
    ("ports", "reported"),
    [
        ("{postgresql: 10000}", r"site_ports.postgresql \(10000\): must be a mapping; write `key: value` pairs"),
        ("10000", "site_ports .10000.: must be a mapping"),
        ("{etcd: {client: http}}", "site_ports.etcd.client .*: not a whole number"),
    ],
)
def test_malformed_site_ports_is_rejected(load_inventory: LoadInventory, ports: str, reported: str) -> None:
    with pytest.raises(InvalidError, match=reported):
        load_inventory(f"all: {{hosts: {{db1: {{}}}}, vars: {{site_ports: {ports}}}}}", "db1").overrides()


@pytest.mark.parametrize(
    ("injected", "facts", "reported"),
    [
        pytest.param(
            True, {"db1": {"address": "10.0.2.11"}}, "db1 reports address as facts", id="host reports its own address"
        ),
        pytest.param(True, {"db2": {"zone": "a"}}, "db2 reports zone as facts", id="another host reports its zone"),
        pytest.param(
            True,
            {"db1": {"etcd_members": [], "services": {}}},
            "db1 reports etcd_members",
            id="host reports a role variable",
        ),
        pytest.param(True, {"db1": {"ansible_hostname": "db1", "services": {}}}, "", id="harmless facts"),
        pytest.param(False, {"db1": {"address": "10.0.2.11", "zone": "b"}}, "", id="fact injection disabled"),
    ],
)
def test_host_facts_cannot_override_site_settings(
    load_inventory: LoadInventory,
    catalogue: Catalogue,
    monkeypatch: pytest.MonkeyPatch,
    *,
    injected: bool,
    facts: Any,
    reported: str,
) -> None:
    for setting in ("ansible.constants.INJECT_FACTS_AS_VARS", "ansible.vars.manager._INJECT_FACTS"):
        monkeypatch.setattr(setting, injected, raising=False)  # the second one exists since core 2.21
    monkeypatch.setenv("ANSIBLE_INJECT_FACT_VARS", str(injected))  # core 2.20 reads the setting each time
    if reported:
        with pytest.raises(AnsibleError, match=reported):
            load_inventory(ORDINARY_INVENTORY, "db1", facts=facts).hosts("etcd", catalogue)
    else:
        found = load_inventory(ORDINARY_INVENTORY, "db1", facts=facts).hosts("etcd", catalogue)
        assert [(host["address"], host["zone"]) for host in found] == [("10.0.1.11", "a"), ("10.0.2.11", "b")]


def test_a_cluster_member_needs_an_ipv4_address(load_inventory, catalogue):
    inventory = load_inventory(ORDINARY_INVENTORY.replace("10.0.1.11", "'fd00:22::11'"), "db1")
    with pytest.raises(InvalidError, match=r"hosts.db1.address .*: members of etcd need an IPv4 address"):
        inventory.hosts("etcd", catalogue)
