# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Point public names at this site, with one signed dynamic update (RFC 2136)."""

from __future__ import annotations

import socket
from collections.abc import Mapping
from typing import Any

import dns.exception
import dns.message
import dns.query
import dns.rcode
import dns.rdata
import dns.tsig
import dns.update

from .public_names import DEFAULTS, VARIABLE, absolute, as_list, record_type

TIMEOUT = 5
TYPES = ("A", "AAAA", "CNAME")
_ERRORS = (OSError, EOFError, dns.exception.DNSException)


class UpdateError(Exception):
    """No server has accepted the update. The message has each server's reason."""


class PublicNames:
    """The records of a valid `site_failover_dns`."""

    def __init__(self, settings: Mapping[str, Any]) -> None:
        """Store the settings without connecting."""
        self._settings = given = {**DEFAULTS, **settings}
        self._key = dns.tsig.Key(str(given["key_name"]), str(given["key_secret"]).strip(), str(given["key_algorithm"]))
        self.records = {
            absolute(str(name), given["zone"]): sorted(
                (record_type(one), f"{one.rstrip('.')}." if record_type(one) == "CNAME" else str(one))
                for one in as_list(targets)
            )
            for name, targets in given["records"].items()
        }

    def lines(self) -> list[str]:
        """Describe the records."""
        return [
            f"DNS: {name} points to {', '.join(target for _, target in targets)} (TTL {self._settings['ttl']} s)."
            for name, targets in self.records.items()
        ]

    def apply(self, *, check: bool) -> bool:
        """Update the first server that accepts it, and return whether a record differed. Raises UpdateError.

        check: send an empty update instead, which tests the server, the zone and the key.
        """
        errors = []
        for server in map(str, as_list(self._settings["servers"])):
            try:
                return self._apply(str(socket.getaddrinfo(server, None)[0][4][0]), check=check)
            except (*_ERRORS, UpdateError) as error:
                errors.append(f"{server}: {str(error) or type(error).__name__}")
        raise UpdateError(f"{VARIABLE}: {'; '.join(errors)}")

    def _apply(self, address: str, *, check: bool) -> bool:
        outdated = self._outdated(address)
        update = dns.update.UpdateMessage(absolute("@", self._settings["zone"]), keyring=self._key)
        for name in () if check else outdated:
            for kind in TYPES:
                update.delete(name, kind)
            for kind, target in self.records[name]:
                update.add(name, int(self._settings["ttl"]), kind, target)
        try:
            code = self._send(address, update).rcode()
        except _ERRORS:
            if check or self._outdated(address):  # otherwise, only the response was lost
                raise
            code = dns.rcode.NOERROR
        if code != dns.rcode.NOERROR:
            raise UpdateError(f"{dns.rcode.to_text(code)}; check `zone`, and that the key may update these names")
        if not check and (ignored := self._outdated(address)):
            raise UpdateError(f"the server ignored the update of {ignored[0]}; a CNAME cannot have other records")
        return bool(outdated)

    def _send(self, address: str, message: dns.message.Message) -> dns.message.Message:
        return dns.query.tcp(message, address, TIMEOUT, int(self._settings["port"]))

    def _outdated(self, address: str) -> list[str]:
        """Return the names whose records differ on a server."""

        def current(name: str) -> set[tuple[dns.rdata.Rdata, int]]:
            queries = [dns.message.make_query(name, kind, flags=0) for kind in ("A", "AAAA")]
            for query in queries:
                query.use_tsig(self._key)  # the key may select the server's view
            answers = [rrset for query in queries for rrset in self._send(address, query).answer]
            return {(one, rrset.ttl) for rrset in answers if str(rrset.name).lower() == name for one in rrset}

        ttl = int(self._settings["ttl"])
        return [
            name
            for name, targets in self.records.items()
            if current(name) != {(dns.rdata.from_text("IN", kind, target), ttl) for kind, target in targets}
        ]
