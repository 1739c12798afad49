# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inventory host names, which may be short names, FQDNs or addresses."""

from __future__ import annotations

from ipaddress import ip_address


def full_name(host: str, domain: str | None) -> str:
    """Return a host's FQDN. The inventory name may already be one, but an address does not count as one."""
    full = "." in host and not is_address(host)
    return host if full or not domain else f"{host}.{domain}"


def is_address(text: str) -> bool:
    try:
        ip_address(text)
    except ValueError:
        return False
    return True
