# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The effects of a first deployment on an existing host, as a pure function of the desired state and the facts."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from ipaddress import ip_address, ip_network
from typing import Any

from ...module_utils._assess.data import MAX_FILES
from .._site import distributions
from .desired_state import DesiredState

#: The effects of a deployment, most severe first.
EFFECTS = ("lost", "in the way", "closed", "replaced", "new", "the host")
#: Minimum free MiB on a data file system: enough for packages, a day of logs and empty databases.
MIN_FREE_MIB = 3072
#: Maximum clock skew in seconds. Logins and certificates tolerate more, but clusters start to warn at this point.
MAX_CLOCK_SKEW = 2.0
#: DHCP client ports. The firewall accepts the replies to these clients.
DHCP_CLIENT_PORTS = frozenset({("udp", 68), ("udp", 546)})
NETWORK_FILE_SYSTEMS = ("nfs", "nfs4", "cifs", "smb3", "9p", "fuse.sshfs")
#: The directory that holds a node's cluster identity.
KUBERNETES = "/etc/kubernetes"

Facts = Mapping[str, Any]


@dataclass(frozen=True)
class Row:
    """A finding: the effect of a deployment, the description (`what`) and the remedy (`way`).

    loss: the name that confirms the loss, so that a deployment can continue. adoptable: whether a deployment can adopt
    the data instead. stops: whether the finding blocks the deployment.
    """

    effect: str
    what: str
    way: str = ""
    loss: str = ""
    adoptable: bool = False
    stops: bool = False


def evaluate(wanted: DesiredState, seen: Facts, began: float, ended: float) -> list[Row]:
    """Return the findings, most severe first.

    seen: the result of `collect_facts` on the host. began, ended: the controller's Unix time before and after the call.
    """
    checks: Sequence[Callable[[DesiredState, Facts], Iterator[Row]]] = (
        _port_conflicts, _data, _modified_files, _hosts_entries, _tables, _closed, _addresses, _login,
        _resolvers, _distribution, _system, _space,
    )  # fmt: skip
    rows = _block_kubernetes_node(wanted, seen, [row for check in checks for row in check(wanted, seen)])
    rows += _clock(seen["time"], began, ended)
    rows += [Row("in the way", f"cannot be inspected: {reason}") for reason in seen["unseen"]]
    return sorted((_suggest_adoption(wanted, row) for row in rows), key=lambda row: EFFECTS.index(row.effect))


def _block_kubernetes_node(wanted: DesiredState, seen: Facts, rows: list[Row]) -> list[Row]:
    """Block a Kubernetes node, with no override: our files would break its cluster and not bootstrap a new one."""
    services = {service for service, directories in seen.get("data", {}).items() if KUBERNETES in directories}
    if not services:
        return rows
    finding = f"{wanted.name} is already a node of a Kubernetes cluster, which a deployment would break"
    remedy = "remove the node from that cluster; see the Kubernetes section of docs/operations/adopt.md"
    return [
        Row("lost", finding, remedy, stops=True),
        *(row for row in rows if row.loss.partition("/")[2] not in services),
    ]


def _suggest_adoption(wanted: DesiredState, row: Row) -> Row:
    """Suggest adoption as the first remedy if the service supports it."""
    if row.loss.partition("/")[2] not in wanted.adopts:
        return row
    remedy = f"adopt its data into the site: site_adopt={row.loss} (holdfast: --adopt {row.loss}). Or {row.way}"
    return replace(row, way=remedy, adoptable=True)


def unreachable(message: str) -> Row:
    """Return the finding for a host that could not be inspected, with a remedy based on Ansible's error."""
    remedies = {
        "sudo: ": "install sudo on the host, or log in as root: ansible_user",
        "sudoers": "allow the user to use sudo, or log in as a user who can: ansible_user",
        "sudo": "provide the sudo password: --ask-become-pass, or ansible_become_password in a vaulted file",
        "Permission denied": "set a user and key that can log in: ansible_user, ansible_ssh_private_key_file. "
        "If only root can log in, create a user first: docs/first-site.md",
        "Host key verification failed": "log in manually once (`ssh HOST`) and verify the host key fingerprint",
        "python": "install python3 on the host, or set its path: ansible_python_interpreter",
    }
    remedy = next(
        (remedy for word, remedy in remedies.items() if word.lower() in message.lower()), "check that `ssh HOST` works"
    )
    return Row("in the way", f"cannot be inspected: {' '.join(message.split())[:300]}", remedy)


def _port_conflicts(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    """Report ports that another process already uses."""
    bound: dict[tuple[str, str], set[tuple[str, int]]] = {}  # by process and unit
    for entry in seen.get("listening", ()):
        bound.setdefault((entry["program"], entry["unit"]), set()).add((entry["protocol"], entry["port"]))
    for (program, unit), sockets in bound.items():
        listeners = [listener for listener in wanted.listeners if (listener.protocol, listener.port) in sockets]
        for service in dict.fromkeys(listener.service for listener in listeners):
            service_listeners = [listener for listener in listeners if listener.service == service]
            ports = ", ".join(str(listener.port) for listener in service_listeners)
            keys = ", ".join(f"{listener.key}: ..." for listener in service_listeners if listener.key)
            stop = f"stop it (`systemctl disable --now {unit}`)" if unit else "stop it"
            # Two servers cannot run side by side if they share a unit name.
            can_coexist = keys and (service, unit) not in wanted.units
            move = f", or change the site's ports: ports: {{{service}: {{{keys}}}}}" if can_coexist else ""
            yield Row(
                "lost",
                f"{program} listens on {ports}, which {wanted.titles[service]} needs",
                f"back up its data and {stop}{move}",
                f"{wanted.name}/{service}",
            )


def _data(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    """Report the data of unmanaged servers."""
    for service, directories in seen.get("data", {}).items():
        for path, usage in directories.items():
            title = wanted.titles[service]
            more = "more than " if usage["files"] >= MAX_FILES else ""
            yield Row(
                "lost",
                f"{title} has unmanaged data on this host: {path}, {more}{_size(usage['bytes'])}",
                f"a deployment bootstraps a new {title}: back up this data first, and move {path} away",
                f"{wanted.name}/{service}",
            )


def _modified_files(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    """Report locally modified files. Replacing the file of a running, unmanaged service counts as a loss."""
    for path, running in seen.get("written", {}).items():
        service = wanted.files[path]
        if path == "/etc/hosts":
            continue
        units = ", ".join(running)
        if running and service not in wanted.everywhere:
            finding = f"{units} runs with a custom {path}, which {wanted.titles[service]} would overwrite"
            yield Row("lost", finding, "move that service to another host", f"{wanted.name}/{service}")
        else:
            finding = path + (f", which restarts {units}" if units else "")
            remedy = (
                f"move its settings to the {service}_* variables. The file is kept as generation 0 of bundle {service}"
            )
            yield Row("replaced", finding, remedy)
    if "base" in wanted.titles and seen.get("time_daemons"):
        daemons = ", ".join(seen["time_daemons"])
        yield Row("replaced", f"{daemons}, by chrony", "set its time servers in base_time_servers")


def _hosts_entries(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    """Report the custom /etc/hosts entries that would be removed."""
    lost = {address: names for address, names in seen.get("names", {}).items() if address not in wanted.site}
    if lost and "base" in wanted.titles:
        keep = ", ".join(f"{address}: [{', '.join(names.split())}]" for address, names in lost.items())
        finding = f"/etc/hosts, without {', '.join(lost.values())}"
        yield Row("replaced", finding, f"to keep them: base_hosts: {{{keep}}}")


def _tables(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    """Report other firewalls, which drop packets even if ours accepts them. They block only the first `base` run."""
    loss = f"{wanted.name}/firewall" if "base" in wanted.titles else ""
    for table in seen.get("tables", ()):
        name = f"{table['family']} {table['name']}"
        if name == "inet holdfast":
            continue
        if table["configured"]:
            finding = f"table {name} in /etc/nftables.conf, {table['rules']} rule(s): lost at the next boot"
            finding += ", including its NAT rules" if table["translates"] else ""
            reset = f"add table {name}; delete table {name}"  # Debian 12's nft has no `destroy`
            remedy = f"to keep it, move it to a file /etc/nftables.d/NAME.nft that starts with `{reset}`"
            yield Row("lost", finding, remedy, loss)
        if "input" in table["drops"]:
            finding = f"the firewall table {name} drops traffic by default, including traffic that the site needs"
            commands = f"`ufw disable`, `systemctl disable --now firewalld`, or `nft delete table {name}`"
            remedy = f"disable that firewall ({commands}), and add the traffic that it allows to base_firewall_flows"
            yield Row("in the way", finding, remedy, loss)
        if "forward" in table["drops"] and wanted.pods:
            finding = f"table {name} drops forwarded packets, including traffic between pods on different nodes"
            yield Row("in the way", finding, "remove Docker, or that firewall, from this node")


def _closed(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    """Report ports that are reachable now and that no firewall flow will allow."""
    if not wanted.firewall or "base" not in wanted.titles:
        return
    taken = {(entry.protocol, entry.port) for entry in wanted.listeners}
    open_now: dict[tuple[str, str], list[int]] = {}
    for entry in seen.get("listening", ()):
        port = (entry["protocol"], entry["port"])
        if port not in wanted.accepted | taken | DHCP_CLIENT_PORTS and not _loopback(entry["address"]):
            ports = open_now.setdefault((entry["program"], entry["protocol"]), [])
            ports += [entry["port"]] if entry["port"] not in ports else []
    for (program, protocol), ports in open_now.items():
        keep = ", ".join(f"{{port: {port}, protocol: {protocol}, sources: [...]}}" for port in ports)
        finding = f"{protocol} {', '.join(map(str, ports))} of {program}: will no longer be reachable"
        yield Row("closed", finding, f"to keep it open: base_firewall_flows: [{keep}]")


def _loopback(address: str) -> bool:
    return address not in ("*", "") and ip_address(address).is_loopback


def _addresses(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    """Compare the inventory address with the host's addresses and with the source address that other hosts see."""
    if seen.get("addresses") and wanted.address not in seen["addresses"]:
        addresses = ", ".join(address for address in seen["addresses"] if not _loopback(address))
        finding = f"{wanted.address} is not an address of the host, which has {addresses}"
        yield Row("in the way", finding, "set the host's `address` to one of these; ansible_host can be different")
        return
    hosts_by_source: dict[str, list[str]] = {}
    for peer, source in seen.get("leaves_by", {}).items():
        if source != wanted.address:
            hosts_by_source.setdefault(source, []).append(wanted.site.get(peer, peer))
    for source, hosts in hosts_by_source.items():
        to = ", ".join(hosts)
        if source:
            finding = (
                f"connections to {to} come from {source}, not {wanted.address}: the firewalls there will drop them"
            )
            remedy = (
                f"set the route's source (`ip route change ... src {wanted.address}`), or use {source} as `address`"
            )
            yield Row("in the way", finding, remedy)
        else:
            yield Row("in the way", f"there is no route to {to}", "add a route")


def _login(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    """Check that the controller can still log in after the deployment."""
    if "base" not in wanted.titles:
        return
    login = seen["login"]
    user, origin = login["user"], login["from"]
    if user == "root" and not wanted.root:
        remedy = "log in as a user with sudo access (ansible_user), or set base_ssh_root: prohibit-password"
        yield Row("in the way", "the run logs in as root, and root login will be disabled", remedy)
    if origin and wanted.firewall and not _within(origin, [*wanted.admin, *wanted.site]):
        finding = f"you connect from {origin}, which `admin` does not allow"
        yield Row("in the way", finding, f"admin: [{origin}] in site.yml")
    if origin and not login["keys"] and user not in wanted.users:
        remedy = f"base_users: {{{user}: {{keys: [...]}}}}"
        yield Row("in the way", f"{user} logs in with a password, which sshd will no longer accept", remedy)


def _within(address: str, networks: Sequence[str]) -> bool:
    """Return whether an address is in one of the networks. Host names and patterns are ignored."""
    parsed = ip_address(address)
    for text in networks:
        with suppress(ValueError):
            if parsed in ip_network(text, strict=False):
                return True
    return False


def _resolvers(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    servers = seen.get("resolvers")
    if servers == []:
        yield Row("in the way", "/etc/resolv.conf has no name server: packages cannot be downloaded", "add one")
    elif servers and wanted.resolves and (loopback := [server for server in servers if _loopback(server)]):
        finding = f"the name server {', '.join(loopback)} is a loopback address: CoreDNS would query itself and exit"
        remedy = "list only servers that pods can reach, in /etc/resolv.conf or kubernetes_content_dns_forward"
        yield Row("in the way", finding, remedy)


def _distribution(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    system = seen["system"]
    actual = distributions.identify(system["id"], system["codename"])
    if not actual:
        yield Row("in the way", f"the host runs {system['name']}", f"supported: {', '.join(distributions.KNOWN)}")
    elif actual != wanted.distribution:
        finding = f"the host runs {system['name']}, but site_distribution is {wanted.distribution}"
        yield Row("in the way", finding, f"set site_distribution: {actual} for this host")
    # The site's repositories are not configured yet, so their packages are checked when they are installed.
    for finding, remedy in () if wanted.repositories else seen.get("too_old", ()):
        yield Row("in the way", finding, remedy, stops=True)


def _system(wanted: DesiredState, seen: Facts) -> Iterator[Row]:
    system = seen["system"]
    for service, reasons in seen.get("lacks", {}).items():
        yield from (Row("in the way", f"{wanted.titles[service]}: {reason}") for reason in reasons)
    if wanted.titles:
        yield Row("new", ", ".join(wanted.titles.values()))
    if seen.get("sudoers"):
        yield Row("the host", f"the sudoers configuration has an error: {seen['sudoers']}", "fix it with `visudo`")
    extra = [f"locale {system['language']}"] if system["language"] else []
    extra += ["cloud-init"] if system["cloud_init"] else []
    extra += system["proxies"]
    memory, python = f"{system['memory']} MiB memory", f"Python {system['python']}"
    yield Row("the host", ", ".join([system["name"], f"kernel {system['kernel']}", memory, python, *extra]))


def _space(wanted: DesiredState, seen: Facts) -> Iterator[Row]:  # noqa: ARG001 - same signature as the other checks
    for path, usage in seen.get("space", {}).items():
        if usage["read_only"]:
            yield Row("in the way", f"{path} is mounted read-only", "remount it read-write")
        if usage["free"] < MIN_FREE_MIB:
            yield Row("in the way", f"{path} has {usage['free']} MiB free", f"at least {MIN_FREE_MIB} MiB is required")
        if usage["type"] in NETWORK_FILE_SYSTEMS:
            finding = f"{path} is on {usage['type']}: databases lose data there if the network fails"
            yield Row("in the way", finding, "mount a local disk")


def _clock(time: float, began: float, ended: float) -> Iterator[Row]:
    """Compare the host's clock with the controller's time before and after the call."""
    skew = time - ended if time > ended else min(time - began, 0)
    if abs(skew) > MAX_CLOCK_SKEW:
        side = "ahead of" if skew > 0 else "behind"
        finding = f"the clock is {abs(skew):.0f} s {side} the controller's"
        yield Row("in the way", finding, "set the clock, or configure reachable time servers: base_time_servers")


def _size(number: int) -> str:
    """Format a byte count in human-readable units."""
    for unit in ("B", "kB", "MB"):
        if number < 1000:
            return f"{number:.0f} {unit}"
        number //= 1000
    return f"{number} GB"
