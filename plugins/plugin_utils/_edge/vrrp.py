# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The VRRP instances of a host: each virtual IP with its health check, and the hosts that share it."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from ipaddress import IPv4Interface
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.behind import refused
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import shaped
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import UnfitError, nearest

#: The instance that `keepalived_address` declares.
MAIN = "shared"
KEYS = ("address", "router_id", "interface", "check", "port", "path", "ca")
#: The variables that decide which hosts share an address, without their prefix, and the role's defaults for them.
ELECTION: Mapping[str, Any] = {"address": "", "router_id": 64, "instances": {}}
_LIMITS = {"router_id": 255, "port": 65535}
#: keepalived.conf has no escapes, so only these characters are accepted.
_STRINGS = {
    "interface": (r"[\w.@:-]*", "write the name of a network interface, such as eth0"),
    "check": ("https|http|tcp", "write https, http or tcp"),
    "path": (r"(/[\w./~%?&=+,:@-]*)?", "write a path that begins with /, without spaces, quotes, $, # or !"),
    "ca": (r"(/[\w./@+-]+)?", "write an absolute path without spaces or quotes"),
}


def instances(host: str, members: Sequence[Mapping[str, str]], settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the instances of one host, each with `name`, KEYS, `ip`, `source`, `peers` and `priority`.

    members: all hosts with keepalived, {name, address}, sorted. settings: by host, its variables without the prefix
    `keepalived_`; other hosts need only those of ELECTION.

    :raises InvalidError: a value is wrong, or addresses and router ids do not pair up.
    """
    declared = {member["name"]: _declared(settings[member["name"]]) for member in members}
    if not declared[host]:
        fix = "write an IPv4 address with the length of its network, such as 10.0.0.10/24"
        raise refused("keepalived_address", None, f"{host} has no virtual IP", fix)
    _check_elections(declared, {member["address"]: member["name"] for member in members})
    (source,) = (member["address"] for member in members if member["name"] == host)
    found = []
    for own in declared[host]:
        sharing = [one["address"] for one in members if any(own["ip"] == its["ip"] for its in declared[one["name"]])]
        peers = [address for address in sharing if address != source]
        found.append({**own, "source": source, "peers": peers, "priority": 250 - sharing.index(source)})
    return found


def _declared(settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the instances that a host's variables declare. Those of `keepalived_instances` inherit missing keys."""
    common = {key: _checked(key, settings[key], f"keepalived_{key}") for key in KEYS[1:] if key in settings}
    found = [_instance(MAIN, settings["address"], common, "keepalived_")] if settings["address"] else []
    for name, given in sorted((str(name), given) for name, given in (settings["instances"] or {}).items()):
        where = f"keepalived_instances.{name}"
        if name == MAIN or not re.fullmatch(r"[a-z0-9][a-z0-9_-]*", name):
            raise refused(where, None, "not a valid name", f"use lower-case letters, digits, _ and -, and not {MAIN}")
        if not isinstance(given, Mapping):
            raise refused(where, given, "must be a mapping", "write {address: 10.0.0.10/24, router_id: 65}")
        for key in sorted(map(str, given.keys() - set(KEYS))):
            raise refused(f"{where}.{key}", None, "unknown key", nearest(key, KEYS))
        own = {key: _checked(key, value, f"{where}.{key}") for key, value in given.items() if key != "address"}
        found.append(_instance(name, given.get("address"), common | own, f"{where}."))
    return found


def _instance(name: str, address: Any, settings: Mapping[str, Any], prefix: str) -> dict[str, Any]:
    try:
        parsed = IPv4Interface(str(address) if "/" in str(address) else "")
    except ValueError:
        fix = "write an IPv4 address with the length of its network, such as 10.0.0.10/24"
        raise refused(f"{prefix}address", address, "not a virtual IP", fix) from None
    return {**settings, "name": name, "address": parsed.with_prefixlen, "ip": str(parsed.ip), "prefix": prefix}


def _checked(key: str, value: Any, where: str) -> Any:
    try:
        value = shaped(value, {"type": "int" if key in _LIMITS else "str"}, where)
    except UnfitError as error:
        raise refused(*error.args) from None
    if key in _LIMITS:
        if value not in range(1, _LIMITS[key] + 1):
            raise refused(where, value, "out of range", f"write a number from 1 to {_LIMITS[key]}")
    elif not re.fullmatch(_STRINGS[key][0], value, re.ASCII):
        raise refused(where, value, "not valid here", _STRINGS[key][1])
    return value


def _check_elections(declared: Mapping[str, Sequence[Mapping[str, Any]]], hosts: Mapping[str, str]) -> None:
    """keepalived identifies an election by the router id alone, so ids and addresses must pair one to one."""
    by_id: dict[int, tuple[str, str]] = {}
    by_ip: dict[str, tuple[str, int]] = {}
    for host, own in declared.items():
        for number, one in enumerate(own):
            ip, router_id, prefix = one["ip"], one["router_id"], one["prefix"]
            if ip in hosts:
                raise refused(f"{prefix}address", ip, f"is the address of {hosts[ip]}", "choose a free address")
            if any(ip == other["ip"] for other in own[:number]):
                raise refused(f"{prefix}address", ip, f"{host} declares it twice", "remove one of them")
            other, other_ip = by_id.setdefault(router_id, (host, ip))
            if other_ip != ip:
                reason = f"is used for {other_ip} on {other} and for {ip} on {host}"
                raise refused(f"{prefix}router_id", router_id, reason, "give each virtual IP its own router id")
            other, other_id = by_ip.setdefault(ip, (host, router_id))
            if other_id != router_id:
                reason = f"{ip} has this router id on {host} and {other_id} on {other}"
                raise refused(f"{prefix}router_id", router_id, reason, "use the same one on all hosts that share it")
