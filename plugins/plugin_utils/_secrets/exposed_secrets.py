# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Determine which of the site's secrets a compromised host or controller exposes. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from .._services.catalogue import Service
from .model import split_path

#: Anyone with the key can use the host's certificate until it expires. Only a new CA invalidates it.
_CA = "pki/ca"
#: The base role's secrets either exist only in the controller's backend, or are host keys replaced with the host.
_EXCLUDED_OWNER = "base"


def exposed_paths(services: Iterable[Service], credentials: Iterable[str], held: Collection[str]) -> list[str]:
    """Return the paths of all secrets that a host has access to, and of the CA, to invalidate its certificate.

    services: the host's services. credentials: the secrets that its applications use. held: all of the site's secrets.
    A service's members see all secrets that the service owns, either in plaintext or from clients that log in.
    """
    placed = {service.name: service for service in services if service.name != _EXCLUDED_OWNER}
    exposed = {path for path in held if split_path(path)[0] in placed}
    exposed |= {path for service in placed.values() for path in service.reads if path in held}
    return [_CA, *sorted(exposed | set(credentials))]


def all_paths(held: Collection[str]) -> list[str]:
    """Return the paths of all of the site's secrets, with one path for all parts of the CA."""
    return sorted({_CA if split_path(path)[0] == split_path(_CA)[0] else path for path in held})
