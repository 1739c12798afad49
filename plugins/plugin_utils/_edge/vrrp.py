# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The VRRP instances of a host: each virtual IP with its health check, and the hosts that share it."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from ipaddress import IPv4Interface
from typing import Any

from .._services.catalogue import Catalogue
from .._site.inputs import coerce
from .._site.inventory import Inventory
from .._site.problems import InvalidValueError, nearest
from .backends import invalid_value

#: The instance that `keepalived_address` declares.
MAIN = "shared"
KEYS = ("address", "router_id", "interface", "check", "port", "path", "ca")
#: The variables that decide which hosts share an address, without their prefix, and the role's defaults for them.
ELECTION: Mapping[str, Any] = {"address": "", "router_id": 64, "instances": {}}
_LIMITS = {"router_id": 255, "port": 65535}
#: keepalived.conf has no escapes, so only these characters are accepted.
_STRINGS = {
    "interface": (r"[\w.@:-]*", "specify the name of a network interface, such as eth0"),
    "check": ("https|http|tcp", "use https, http or tcp"),
    "path": (r"(/[\w./~%?&=+,:@-]*)?", "specify a path that starts with /, without spaces, quotes, $, # or !"),
    "ca": (r"(/[\w./@+-]+)?", "specify an absolute path without spaces or quotes"),
}


def instances(host: str, members: Sequence[Mapping[str, str]], settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the instances of one host, each with `name`, KEYS, `ip`, `source`, `peers` and `priority`.

    members: all keepalived hosts as {name, address}, sorted. settings: the variables of each host, without the prefix
    `keepalived_`. Other hosts need only the keys in ELECTION.

    :raises InvalidError: a value is invalid, or addresses and router IDs do not map one to one.
    """
    declared = {member["name"]: _declared_instances(settings[member["name"]]) for member in members}
    if not declared[host]:
        fix = "specify an IPv4 address with its prefix length, such as 10.0.0.10/24"
        raise invalid_value("keepalived_address", None, f"{host} has no virtual IP", fix)
    _check_elections(declared, {member["address"]: member["name"] for member in members})
    (source,) = (member["address"] for member in members if member["name"] == host)
    result = []
    for instance in declared[host]:
        sharing = [
            candidate["address"]
            for candidate in members
            if any(instance["ip"] == other["ip"] for other in declared[candidate["name"]])
        ]
        peers = [address for address in sharing if address != source]
        result.append({**instance, "source": source, "peers": peers, "priority": 250 - sharing.index(source)})
    return result


def _declared_instances(settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the instances that a host's variables declare. Those of `keepalived_instances` inherit missing keys."""
    common = {key: _validate(key, settings[key], f"keepalived_{key}") for key in KEYS[1:] if key in settings}
    result = [_instance(MAIN, settings["address"], common, "keepalived_")] if settings["address"] else []
    for name, spec in sorted((str(name), spec) for name, spec in (settings["instances"] or {}).items()):
        where = f"keepalived_instances.{name}"
        if name == MAIN or not re.fullmatch(r"[a-z0-9][a-z0-9_-]*", name):
            raise invalid_value(
                where, None, "not a valid name", f"use lower-case letters, digits, _ and -, and not {MAIN}"
            )
        if not isinstance(spec, Mapping):
            raise invalid_value(where, spec, "must be a mapping", "use the form {address: 10.0.0.10/24, router_id: 65}")
        for key in sorted(map(str, spec.keys() - set(KEYS))):
            raise invalid_value(f"{where}.{key}", None, "unknown key", nearest(key, KEYS))
        overrides = {key: _validate(key, value, f"{where}.{key}") for key, value in spec.items() if key != "address"}
        result.append(_instance(name, spec.get("address"), common | overrides, f"{where}."))
    return result


def _instance(name: str, address: Any, settings: Mapping[str, Any], prefix: str) -> dict[str, Any]:
    try:
        parsed = IPv4Interface(str(address) if "/" in str(address) else "")
    except ValueError:
        fix = "specify an IPv4 address with its prefix length, such as 10.0.0.10/24"
        raise invalid_value(f"{prefix}address", address, "not a virtual IP", fix) from None
    return {**settings, "name": name, "address": parsed.with_prefixlen, "ip": str(parsed.ip), "prefix": prefix}


def _validate(key: str, value: Any, where: str) -> Any:
    try:
        value = coerce(value, {"type": "int" if key in _LIMITS else "str"}, where)
    except InvalidValueError as error:
        raise invalid_value(*error.args) from None
    if key in _LIMITS:
        if value not in range(1, _LIMITS[key] + 1):
            raise invalid_value(where, value, "out of range", f"use a number from 1 to {_LIMITS[key]}")
    elif not re.fullmatch(_STRINGS[key][0], value, re.ASCII):
        raise invalid_value(where, value, "not valid here", _STRINGS[key][1])
    return value


def _check_elections(declared: Mapping[str, Sequence[Mapping[str, Any]]], hosts: Mapping[str, str]) -> None:
    """Check that router IDs and addresses map one to one: keepalived identifies an election by router ID alone."""
    by_id: dict[int, tuple[str, str]] = {}
    by_ip: dict[str, tuple[str, int]] = {}
    for host, host_instances in declared.items():
        for number, instance in enumerate(host_instances):
            ip, router_id, prefix = instance["ip"], instance["router_id"], instance["prefix"]
            if ip in hosts:
                raise invalid_value(f"{prefix}address", ip, f"is the address of {hosts[ip]}", "choose a free address")
            if any(ip == other["ip"] for other in host_instances[:number]):
                raise invalid_value(f"{prefix}address", ip, f"{host} declares it twice", "remove one of them")
            other, other_ip = by_id.setdefault(router_id, (host, ip))
            if other_ip != ip:
                reason = f"is used for {other_ip} on {other} and for {ip} on {host}"
                raise invalid_value(f"{prefix}router_id", router_id, reason, "give each virtual IP its own router ID")
            other, other_id = by_ip.setdefault(ip, (host, router_id))
            if other_id != router_id:
                reason = f"{ip} has this router ID on {host} and {other_id} on {other}"
                raise invalid_value(
                    f"{prefix}router_id", router_id, reason, "use the same ID on all hosts that share the IP"
                )


def rule_groups(inventory: Inventory, catalogue: Catalogue) -> list[dict[str, Any]]:
    """Return the Prometheus rule groups for the virtual IPs in an inventory."""
    hosts = [host["name"] for host in inventory.hosts("keepalived", catalogue)]
    return virtual_ips(*(inventory.settings(hosts, f"keepalived_{name}") for name in ("address", "instances")))


def virtual_ips(addresses: Mapping[str, Any], instances: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return a group that records which host may hold which virtual IP.

    addresses, instances: `keepalived_address` and `keepalived_instances` by host. The inventory is the source, so the
    series exist even when all of these hosts are down.
    """
    pairs = list(addresses.items())
    pairs += [
        (host, instance.get("address"))
        for host, host_instances in instances.items()
        for instance in host_instances.values()
    ]
    rules = [
        {"record": "holdfast_virtual_ip_info", "expr": "vector(1)", "labels": {"address": address, "host": host}}
        for host, address in sorted({(host, str(address).partition("/")[0]) for host, address in pairs if address})
    ]
    return [{"name": "holdfast/virtual_ips", "rules": rules}] if rules else []
