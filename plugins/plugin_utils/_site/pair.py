# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site and its standby: read the other site's file, and check that the two fit together."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .._services.catalogue import Catalogue
from . import model
from .problems import InvalidError, Problem, read

#: The variable that describes the other site, as `Peer.variable` returns it.
VARIABLE = "site_peer"
#: Each key of a site file that names the other site, and the key that must point back.
KEYS = {"standby": "standby_of", "standby_of": "standby"}


@dataclass(frozen=True)
class Peer:
    """The other site of a pair. primary: whether this site is declared as its standby, whichever is active now."""

    site: model.Site
    directory: Path
    primary: bool

    def variable(self, catalogue: Catalogue, settings: Mapping[str, Any]) -> dict[str, Any]:
        """Return `site_peer`. settings: the variables that the inventory plugin would give to the peer's hosts."""
        return {
            "name": self.site.name,
            "directory": str(self.directory),
            "primary": self.primary,
            "members": _members(self.site, catalogue),
            "ports": self.site.ports,
            "variables": {"site_name": self.site.name, "site_domain": self.site.domain, **settings},
        }


def find(document: Mapping[str, Any], site: model.Site, file: Path, catalogue: Catalogue) -> Peer | None:
    """Return the site that a valid site file names in `standby` or `standby_of`. Raises InvalidError."""
    keys = [key for key in KEYS if key in document]
    if not keys:
        return None
    key, directory = keys[0], file.resolve().parent

    def invalid(reason: str, fix: str) -> Problem:
        return Problem(str(file), key, document[key], reason, fix)

    if len(keys) > 1:
        raise InvalidError([invalid("a standby cannot have its own standby", "remove standby or standby_of")])
    other = (directory.parent / document[key]).resolve()
    other_file = next((path for name in ("site.yml", "site.yaml") if (path := other / name).is_file()), None)
    if other_file is None or other == directory:
        reason = "is this site" if other == directory else f"{other / 'site.yml'} does not exist"
        raise InvalidError([invalid(reason, f"name the other site's directory, relative to {directory.parent}")])
    declared = read(other_file)
    peer = model.build(_without_unknown_services(declared, catalogue), catalogue, str(other_file))
    if (other.parent / declared.get(KEYS[key], other)).resolve() != directory:
        fix = f"set `{KEYS[key]}: {directory.name}` in {other_file}"
        raise InvalidError([invalid("the other site does not name this one", fix)])
    standby = site if key == "standby_of" else peer
    if problems := [invalid(*problem) for problem in _mismatches(site, peer, standby, catalogue)]:
        raise InvalidError(problems)
    return Peer(peer, other, primary=key == "standby_of")


def _without_unknown_services(document: Any, catalogue: Catalogue) -> Any:
    """Drop the services from the other site's own `roles/`. That site's runs report any misspelled ones."""
    try:
        pools = {
            name: {**pool, "services": [one for one in pool.get("services", ()) if one in catalogue.services]}
            for name, pool in document["pools"].items()
        }
        ports = {name: ports for name, ports in document.get("ports", {}).items() if name in catalogue.services}
    except (AttributeError, KeyError, TypeError):  # the schema describes the problem
        return document
    return {**document, "pools": pools, "ports": ports}


def _members(site: model.Site, catalogue: Catalogue) -> dict[str, list[dict[str, str]]]:
    """Return the members of each service that streams between the sites, sorted by name."""
    members = {
        service.name: [
            {"name": host.name, "address": host.address}
            for host in sorted(site.hosts, key=lambda host: host.name)
            if f"pool_{host.pool}" in site.children.get(service.name, ())
        ]
        for service in catalogue.following("stream")
    }
    return {name: hosts for name, hosts in members.items() if hosts}


def _mismatches(
    site: model.Site, peer: model.Site, standby: model.Site, catalogue: Catalogue
) -> Iterator[tuple[str, str]]:
    """Yield the reason and the fix for each conflict between two sites."""
    if site.name == peer.name:
        yield f"both sites are named {site.name}", "give each site its own name"
    own, others = _members(site, catalogue), _members(peer, catalogue)
    if not own or own.keys() != others.keys():
        streamed = " or ".join(service.name for service in catalogue.following("stream"))
        yield f"both sites must run {', '.join(sorted(own.keys() ^ others.keys())) or streamed}", "add it to a pool"
    for service in own.keys() & others.keys():
        for field in ("name", "address"):
            if shared := {one[field] for one in own[service]} & {one[field] for one in others[service]}:
                yield f"{service} has the host {min(shared)} in both sites", f"give each member a unique {field}"
    for name in sorted(catalogue.services.keys() & set(model.populated_groups(standby))):
        for use in catalogue.services[name].uses:
            if use.of in own:
                yield f"{name} writes to {use.of}, which is read-only on a standby", f"remove it from {standby.name}"
