# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compute a host's desired certificates from a descriptor's `certificates` and the host's variables. No I/O."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .._site.duration import parse_duration
from .._site.host_names import is_address
from .authority import USAGES, CertificateSpec, PkiError, host_names

# The name is used as a file name; `ca.crt` is reserved for the trusted roots.
NAME = re.compile(r"[a-z][a-z0-9_-]*")
KEYS = ("owner", "group", "usage", "names")


@dataclass(frozen=True)
class Plan:
    """Certificates by name: `wanted` for the signer, and `slots` (the key's owner and group) for the host."""

    wanted: Mapping[str, CertificateSpec]
    slots: Mapping[str, Mapping[str, str]]


def read_plan(
    declared: Mapping[str, Any], *, hostname: str, domain: str | None, addresses: Sequence[str | None], lifetime: str
) -> Plan:
    """Parse the certificate declarations for one host.

    declared: {name: {owner, group, usage, names}}, as in a descriptor. owner defaults to root, group to the owner, and
    usage to server and client. addresses: candidates for the host's address; the first valid IP address is used.
    Raises PkiError with the key, the cause and the expected value.
    """
    try:
        duration = parse_duration(lifetime)
    except ValueError as error:
        raise PkiError(f"lifetime: {error}") from error
    address = next((candidate for candidate in addresses if candidate and is_address(candidate)), None)
    desired: dict[str, CertificateSpec] = {}
    slots: dict[str, Mapping[str, str]] = {}
    for name, entry in sorted(declared.items()):
        where = f"certificates.{name}"
        if NAME.fullmatch(str(name)) is None or name == "ca":
            raise PkiError(f"{where}: use lowercase letters, digits, _ and - for the name, and not 'ca'")
        if not isinstance(entry, Mapping):
            raise PkiError(f"{where}: must be a mapping with the keys {', '.join(KEYS)}")
        if unknown := sorted(entry.keys() - set(KEYS)):
            raise PkiError(f"{where}: unknown key '{unknown[0]}'; valid keys are {', '.join(KEYS)}")
        for key in ("usage", "names"):
            if not isinstance(entry.get(key) or [], list | tuple):
                raise PkiError(f"{where}.{key}: must be a list")
        usage = tuple(entry.get("usage") or USAGES)
        if invalid := [word for word in usage if word not in USAGES]:
            raise PkiError(f"{where}.usage: '{invalid[0]}' is unknown; valid values are {', '.join(USAGES)}")
        owner = str(entry.get("owner") or "root")
        slots[name] = {"owner": owner, "group": str(entry.get("group") or owner)}
        desired[name] = CertificateSpec(
            host_names(hostname, domain, address, entry.get("names") or ()), usage, duration
        )
    if not desired:
        raise PkiError("certificates: neither the service's descriptor nor the task declares any")
    return Plan(desired, slots)
