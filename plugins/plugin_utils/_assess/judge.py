# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a first run would do to a host as it is. A pure function of what the site wants and what was seen."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from ipaddress import ip_address, ip_network
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._assess.data import MOST
from ansible_collections.holdfast.platform.plugins.plugin_utils._assess.wanted import Listener, Wanted

#: What a run would do, worst first.
EFFECTS = ("lost", "in the way", "closed", "replaced", "new", "the host")
#: MiB that have to be free where services keep data: packages, a day of logs, and databases that are still empty.
FREE = 3072
#: Seconds that a clock may be wrong by: logins and certificates bear more, clusters complain from here on.
SKEW = 2.0
#: Who asks for an address itself, and is answered: the firewall lets these answers in.
CLIENTS = frozenset({("udp", 68), ("udp", 546)})
REMOTE = ("nfs", "nfs4", "cifs", "smb3", "9p", "fuse.sshfs")
#: Where a node has its identity in a cluster.
KUBERNETES = "/etc/kubernetes"

Seen = Mapping[str, Any]


@dataclass(frozen=True)
class Row:
    """One finding: what a run would do, what was found, and the way out. loss: by which name a run may go on.

    adoptable: whether a run can take over what would be lost. stops: whether a run can't come to its end.
    """

    effect: str
    what: str
    way: str = ""
    loss: str = ""
    adoptable: bool = False
    stops: bool = False


def judge(wanted: Wanted, seen: Seen, began: float, ended: float) -> list[Row]:
    """Return the findings, worst first.

    seen: what `look.look` of the host gave, between `began` and `ended` by the controller's clock, in seconds.
    """
    judges: Sequence[Callable[[Wanted, Seen], Iterator[Row]]] = (
        _taken, _data, _written, _names, _tables, _closed, _addresses, _login, _resolvers, _system, _space,
    )  # fmt: skip
    rows = _joined(wanted, seen, [row for one in judges for row in one(wanted, seen)])
    rows += _clock(seen["time"], began, ended)
    rows += [Row("in the way", f"can't be looked at: {reason}") for reason in seen["unseen"]]
    return sorted((_adoptable(wanted, row) for row in rows), key=lambda row: EFFECTS.index(row.effect))


def _joined(wanted: Wanted, seen: Seen, rows: list[Row]) -> list[Row]:
    """Leave no name to give a Kubernetes cluster up by: our files would break it, and no other one would begin."""
    services = {service for service, places in seen.get("data", {}).items() if KUBERNETES in places}
    if not services:
        return rows
    what = f"{wanted.name} is a node of a Kubernetes cluster already, which a run would break"
    way = "take it out of there, as docs/operations/adopt.md says under Kubernetes"
    return [Row("lost", what, way, stops=True), *(row for row in rows if row.loss.partition("/")[2] not in services)]


def _adoptable(wanted: Wanted, row: Row) -> Row:
    """Name the better way out, where there is one."""
    if row.loss.partition("/")[2] not in wanted.adopts:
        return row
    way = f"let the site have its data: site_adopt={row.loss} (holdfast: --adopt {row.loss}). Or {row.way}"
    return replace(row, way=way, adoptable=True)


def unreachable(message: str) -> Row:
    """Judge a host that could not be looked at, by what Ansible says."""
    ways = {
        "sudo: ": "install sudo on the host, or log in as root: ansible_user",
        "sudoers": "let the user use sudo, or log in as somebody who may: ansible_user",
        "sudo": "give the password of sudo: --ask-become-pass, or ansible_become_password in a vaulted file",
        "Permission denied": "name the user and the key that may log in: ansible_user, ansible_ssh_private_key_file. "
        "Where only root may, make a user first: docs/first-site.md",
        "Host key verification failed": "log in once by hand (`ssh HOST`), and compare the key that it shows",
        "python": "install python3 on the host, or name it: ansible_python_interpreter",
    }
    way = next((way for word, way in ways.items() if word.lower() in message.lower()), "look whether `ssh HOST` works")
    return Row("in the way", f"can't be looked at: {' '.join(message.split())[:300]}", way)


def _taken(wanted: Wanted, seen: Seen) -> Iterator[Row]:
    """Ports that another program has."""
    for program, unit, listeners in _clashes(wanted, seen.get("listening", ())):
        for service in dict.fromkeys(listener.service for listener in listeners):
            own = [listener for listener in listeners if listener.service == service]
            ports = ", ".join(str(listener.port) for listener in own)
            keys = ", ".join(f"{listener.key}: ..." for listener in own if listener.key)
            end = f"end it (`systemctl disable --now {unit}`)" if unit else "end it"
            # Two can't run as one unit.
            beside = keys and (service, unit) not in wanted.units
            move = f", or move ours: ports: {{{service}: {{{keys}}}}}" if beside else ""
            yield Row(
                "lost",
                f"{program} listens on {ports}, where {wanted.titles[service]} has to",
                f"copy its data and {end}{move}",
                f"{wanted.name}/{service}",
            )


def _clashes(wanted: Wanted, listening: Sequence[Seen]) -> Iterator[tuple[str, str, list[Listener]]]:
    """List the programs, with their unit, that listen where services of the site will."""
    for program, unit in dict.fromkeys((one["program"], one["unit"]) for one in listening):
        has = {(one["protocol"], one["port"]) for one in listening if (one["program"], one["unit"]) == (program, unit)}
        listeners = [one for one in wanted.listeners if (one.protocol, one.port) in has]
        if listeners:
            yield program, unit, listeners


def _data(wanted: Wanted, seen: Seen) -> Iterator[Row]:
    """Data of a server that is not ours."""
    for service, places in seen.get("data", {}).items():
        for place, found in places.items():
            title = wanted.titles[service]
            more = "more than " if found["files"] >= MOST else ""
            yield Row(
                "lost",
                f"{title} has data here that are not ours: {place}, {more}{_size(found['bytes'])}",
                f"a run founds a {title} of its own: copy these data first, and move {place} away",
                f"{wanted.name}/{service}",
            )


def _written(wanted: Wanted, seen: Seen) -> Iterator[Row]:
    """Files that somebody wrote; those of a program that runs for somebody are its end."""
    for path, running in seen.get("written", {}).items():
        service = wanted.files[path]
        if path == "/etc/hosts":
            continue
        units = ", ".join(running)
        if running and service not in wanted.everywhere:
            what = f"{units} runs with a {path} of its own, and {wanted.titles[service]} writes another"
            yield Row("lost", what, "let it run on another host", f"{wanted.name}/{service}")
        else:
            what = path + (f", and {units} restarts" if units else "")
            way = f"{service}_* has settings for what it says. It is kept as generation 0 of the bundle {service}"
            yield Row("replaced", what, way)
    if "base" in wanted.titles and seen.get("time_daemons"):
        daemons = ", ".join(seen["time_daemons"])
        yield Row("replaced", f"{daemons}, by chrony", "base_time_servers names the servers that it asks")


def _names(wanted: Wanted, seen: Seen) -> Iterator[Row]:
    """Names that people gave to addresses."""
    lost = {address: names for address, names in seen.get("names", {}).items() if address not in wanted.site}
    if lost and "base" in wanted.titles:
        keep = ", ".join(f"{address}: [{', '.join(names.split())}]" for address, names in lost.items())
        what = f"/etc/hosts, without {', '.join(lost.values())}"
        yield Row("replaced", what, f"to keep them: base_hosts: {{{keep}}}")


def _tables(wanted: Wanted, seen: Seen) -> Iterator[Row]:
    """Firewalls of others: what they drop is lost, whatever ours accepts. Beside ours they have been let stand."""
    loss = f"{wanted.name}/firewall" if "base" in wanted.titles else ""
    for table in seen.get("tables", ()):
        name = f"{table['family']} {table['name']}"
        if name == "inet holdfast":
            continue
        if table["configured"]:
            what = f"table {name} of /etc/nftables.conf, {table['rules']} rule(s): gone at the next boot"
            what += ", its translation of addresses too" if table["translates"] else ""
            way = f"to keep it, move it to a file /etc/nftables.d/NAME.nft that begins with `destroy table {name}`"
            yield Row("lost", what, way, loss)
        if "input" in table["drops"]:
            what = f"the firewall table {name} drops what it does not know, and so what the site needs"
            end = f"`ufw disable`, `systemctl disable --now firewalld`, or `nft delete table {name}`"
            way = f"end that firewall ({end}), and let ours have what it lets in: base_firewall_flows"
            yield Row("in the way", what, way, loss)
        if "forward" in table["drops"] and wanted.pods:
            what = f"table {name} drops what is forwarded, and so what pods of different nodes say to each other"
            yield Row("in the way", what, "take Docker, or that firewall, off this node")


def _closed(wanted: Wanted, seen: Seen) -> Iterator[Row]:
    """Programs that others reach today, and that no flow leads to."""
    if not wanted.firewall or "base" not in wanted.titles:
        return
    taken = {(one.protocol, one.port) for one in wanted.listeners}
    open_now: dict[tuple[str, str], list[int]] = {}
    for one in seen.get("listening", ()):
        port = (one["protocol"], one["port"])
        if port not in wanted.accepted | taken | CLIENTS and not _loopback(one["address"]):
            ports = open_now.setdefault((one["program"], one["protocol"]), [])
            ports += [one["port"]] if one["port"] not in ports else []
    for (program, protocol), ports in open_now.items():
        keep = ", ".join(f"{{port: {port}, protocol: {protocol}, sources: [...]}}" for port in ports)
        what = f"{protocol} {', '.join(map(str, ports))} of {program}: nobody reaches it any more"
        yield Row("closed", what, f"to keep it open: base_firewall_flows: [{keep}]")


def _loopback(address: str) -> bool:
    return address not in ("*", "") and ip_address(address).is_loopback


def _addresses(wanted: Wanted, seen: Seen) -> Iterator[Row]:
    """The address of the inventory, and the one that others see."""
    if seen.get("addresses") and wanted.address not in seen["addresses"]:
        has = ", ".join(address for address in seen["addresses"] if not _loopback(address))
        what = f"{wanted.address} is no address of the host, which has {has}"
        yield Row("in the way", what, "give the host one of these as `address`; ansible_host may be another")
        return
    ways: dict[str, list[str]] = {}
    for peer, source in seen.get("leaves_by", {}).items():
        if source != wanted.address:
            ways.setdefault(source, []).append(wanted.site.get(peer, peer))
    for source, hosts in ways.items():
        to = ", ".join(hosts)
        if source:
            what = f"connections to {to} leave by {source}, not by {wanted.address}: the firewalls there drop them"
            way = f"let the route name it (`ip route change ... src {wanted.address}`), or take {source} as `address`"
            yield Row("in the way", what, way)
        else:
            yield Row("in the way", f"there is no route to {to}", "let the network have one")


def _login(wanted: Wanted, seen: Seen) -> Iterator[Row]:
    """Whether the run can still log in afterwards."""
    if "base" not in wanted.titles:
        return
    login = seen["login"]
    user, origin = login["user"], login["from"]
    if user == "root" and not wanted.root:
        way = "log in as somebody with sudo (ansible_user), or set base_ssh_root: prohibit-password"
        yield Row("in the way", "root logs in, who may not afterwards", way)
    if origin and wanted.firewall and not _within(origin, [*wanted.admin, *wanted.site]):
        what = f"you come from {origin}, which `admin` does not let in"
        yield Row("in the way", what, f"admin: [{origin}] in site.yml")
    if origin and not login["keys"] and user not in wanted.users:
        way = f"base_users: {{{user}: {{keys: [...]}}}}"
        yield Row("in the way", f"{user} logs in with a password, which sshd takes no more", way)


def _within(address: str, networks: Sequence[str]) -> bool:
    """Tell whether an address lies in one of the networks; names and patterns are none."""
    own = ip_address(address)
    for text in networks:
        try:
            network = ip_network(text, strict=False)
        except ValueError:
            continue
        if own.version == network.version and own in network:
            return True
    return False


def _resolvers(wanted: Wanted, seen: Seen) -> Iterator[Row]:
    servers = seen.get("resolvers")
    if servers == []:
        yield Row("in the way", "/etc/resolv.conf names no name server: packages are not found", "name one")
    elif servers and wanted.resolves and (own := [server for server in servers if _loopback(server)]):
        what = f"the name server {', '.join(own)} is the host itself: CoreDNS would ask itself, and end"
        way = "name only servers that pods reach, in /etc/resolv.conf or kubernetes_content_dns_forward"
        yield Row("in the way", what, way)


def _system(wanted: Wanted, seen: Seen) -> Iterator[Row]:
    system = seen["system"]
    if (system["id"], system["version"].partition(".")[0]) != ("debian", "13"):
        yield Row("in the way", f"this is {system['name']}", "Debian 13 is what the services are made for")
    for service, reasons in seen.get("lacks", {}).items():
        yield from (Row("in the way", f"{wanted.titles[service]}: {reason}") for reason in reasons)
    if wanted.titles:
        yield Row("new", ", ".join(wanted.titles.values()))
    if seen.get("sudoers"):
        yield Row("the host", f"its rules of sudo have a mistake: {seen['sudoers']}", "mend it with `visudo`")
    extra = [f"language {system['language']}"] if system["language"] else []
    extra += ["cloud-init"] if system["cloud_init"] else []
    extra += system["proxies"]
    memory, python = f"{system['memory']} MiB memory", f"Python {system['python']}"
    yield Row("the host", ", ".join([system["name"], f"kernel {system['kernel']}", memory, python, *extra]))


def _space(wanted: Wanted, seen: Seen) -> Iterator[Row]:  # noqa: ARG001 - a judge like the others
    for place, found in seen.get("space", {}).items():
        if found["read_only"]:
            yield Row("in the way", f"{place} is mounted read-only", "mount it to be written")
        if found["free"] < FREE:
            yield Row("in the way", f"{place} has {found['free']} MiB free", f"{FREE} are needed at least")
        if found["type"] in REMOTE:
            what = f"{place} is {found['type']}: databases lose data there when the network fails"
            yield Row("in the way", what, "mount a disk of the host")


def _clock(time: float, began: float, ended: float) -> Iterator[Row]:
    """The host's clock, against the controller's before and after."""
    wrong = time - ended if time > ended else min(time - began, 0)
    if abs(wrong) > SKEW:
        side = "ahead of" if wrong > 0 else "behind"
        what = f"the clock is {abs(wrong):.0f} s {side} the controller's"
        yield Row("in the way", what, "set it, or name reachable time servers: base_time_servers")


def _size(number: int) -> str:
    """Return bytes as people say them."""
    for unit in ("B", "kB", "MB"):
        if number < 1000:
            return f"{number:.0f} {unit}"
        number //= 1000
    return f"{number} GB"
