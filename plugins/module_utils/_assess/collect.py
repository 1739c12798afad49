# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect all the facts that an assessment needs from a host in one call."""

from __future__ import annotations

import os
import platform
import re
import shutil
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from .._bundle import store
from .._host import minimum_versions, requirements
from .._host.run import Failed, run
from . import data, firewall, host_access, listening, modified_files


def managed_services(root: Path = store.ROOT) -> list[str]:
    """Return the services that Holdfast already manages on this host: those with an active bundle."""
    if not root.is_dir():
        return []
    return sorted(path.name for path in root.iterdir() if path.is_dir() and store.Store(path.name, root).current())


def hostname() -> str:
    """Return the host name, or an empty string if it would change at the next boot."""
    file = Path("/etc/hostname")
    persistent = file.read_text(encoding="utf-8").strip() if file.is_file() else ""
    return persistent if persistent == platform.node() else ""


def collect_facts(services: Mapping[str, Mapping[str, Any]], peers: list[str]) -> dict[str, Any]:
    """Collect the facts that matter for deploying these services on this host.

    services: {name: {data: patterns, files: paths, requires: `Requirements` fields, minimum: a list of `Minimum`}}.
    peers: addresses of other hosts. A fact that cannot be collected is omitted, and its error is listed under `unseen`.
    """
    patterns = [pattern for service in services.values() for pattern in service["data"]]
    collectors: dict[str, Callable[[], Any]] = {
        "addresses": lambda: re.findall(r"inet6? ([0-9a-f.:]+)", run(["ip", "-o", "address"]).out),
        "data": lambda: {name: data.find(spec["data"]) for name, spec in services.items()},
        "lacks": lambda: {
            name: requirements.check(spec["requires"]) for name, spec in services.items() if spec["requires"]
        },
        "leaves_by": lambda: host_access.source_addresses(peers),
        "listening": listening.read,
        "names": lambda: parse_hosts(Path("/etc/hosts").read_text(encoding="utf-8")),
        "resolvers": resolvers,
        "space": lambda: data.space([*patterns, "/var/lib/x"]),
        "sudoers": sudoers,
        "tables": firewall.read,
        "time_daemons": time_daemons,
        "too_old": lambda: minimum_versions.read(
            [minimum for spec in services.values() for minimum in spec.get("minimum", ())]
        ),
        "written": lambda: modified_files.read(path for spec in services.values() for path in spec["files"]),
    }
    user = host_access.user()
    facts: dict[str, Any] = {
        "system": system(),
        "login": {"user": user, "from": host_access.ssh_client_address(), "keys": host_access.has_keys(user)},
        "unseen": [],
    }
    for name, collector in collectors.items():
        try:
            facts[name] = collector()
        except (Failed, OSError, ValueError) as error:
            facts["unseen"].append(f"{name}: {error}")
    return {**facts, "time": time.time()}


def system() -> dict[str, Any]:
    """Return {name, id, codename, machine, kernel, python, memory (MiB), language, proxies, cloud_init}."""
    release = dict(re.findall(r'^(\w+)="?(.*?)"?$', Path("/etc/os-release").read_text(encoding="utf-8"), re.MULTILINE))
    locale = Path("/etc/default/locale")
    language = re.findall(r'^LANG="?([^"\n]+)', locale.read_text(encoding="utf-8") if locale.is_file() else "", re.M)
    return {
        "name": release.get("PRETTY_NAME", "unknown"),
        "id": release.get("ID", ""),
        "codename": release.get("VERSION_CODENAME", ""),
        "machine": platform.machine(),
        "kernel": platform.release(),
        "python": platform.python_version(),
        "memory": requirements.read(requirements.Requirements()).memory,
        "language": "".join(language[:1]),
        "proxies": proxies(),
        "cloud_init": Path("/usr/bin/cloud-init").exists() and not Path("/etc/cloud/cloud-init.disabled").exists(),
    }


def parse_hosts(hosts: str) -> dict[str, str]:
    """Parse /etc/hosts text into {address: names}, skipping loopback and multicast entries."""
    entries: dict[str, str] = {}
    for line in hosts.splitlines():
        address, *aliases = line.partition("#")[0].split() or [""]
        if aliases and not re.match(r"127\.|::1$|f[ef]0[0-2]::|ff", address):
            entries[address] = " ".join([*entries.get(address, "").split(), *aliases])
    return entries


def proxies(file: Path = Path("/etc/environment")) -> list[str]:
    """Return the names of the proxy variables that are set. Values are omitted because they may contain a password.

    file: the environment for login sessions. Whether a run inherits it depends on the become method.
    """
    text = file.read_text(encoding="utf-8") if file.is_file() else ""
    names = {*os.environ, *re.findall(r"^\s*(?:export\s+)?(\w+)=", text, re.MULTILINE)}
    return sorted({name.lower() for name in names} & {"http_proxy", "https_proxy"})


def resolvers() -> list[str]:
    """Return the name servers that containers on this host would use, as the kubelet determines them."""
    files = [Path("/run/systemd/resolve/resolv.conf"), Path("/etc/resolv.conf")]
    text = next((file.read_text(encoding="utf-8") for file in files if file.is_file()), "")
    return re.findall(r"^nameserver\s+(\S+)", text, re.MULTILINE)


def sudoers() -> str:
    """Return the errors in the sudoers files, or an empty string if they are valid or sudo is not installed."""
    if not shutil.which("visudo"):
        return ""
    result = run(["visudo", "-c"], check=False, timeout=30)
    errors = [line for line in (result.out + result.err).splitlines() if not line.endswith("parsed OK")]
    return "; ".join(errors)[:500] if result.status else ""


def time_daemons() -> list[str]:
    """Return the installed time daemon packages other than chrony. A host can have only one time daemon."""
    listing = run(["dpkg-query", "-W", "-f", "${db:Status-Abbrev} ${Package} ${Provides}\n"]).out
    rows = [line.split(maxsplit=2) for line in listing.splitlines() if line.startswith("ii") and "time-daemon" in line]
    return [row[1] for row in rows if row[1] != "chrony"]
