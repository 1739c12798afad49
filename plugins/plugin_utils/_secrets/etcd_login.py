# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the hosts of a service log in to etcd, which stores its lock."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ...filter.network import endpoints
from .._services.catalogue import Catalogue, Service
from .._site.inventory import Inventory
from . import rotation
from .model import Secret


def client_files(service: Service) -> dict[str, str]:
    """Return the `ca`, `certificate` and `key` of a service's first client certificate."""
    pki = f"/etc/holdfast/pki/{service.name}"
    name = next(certificate.name for certificate in service.certificates if "client" in certificate.usage)
    return {"ca": f"{pki}/ca.crt", "certificate": f"{pki}/{name}.crt", "key": f"{pki}/{name}.key"}


def access(
    service: Service, catalogue: Catalogue, inventory: Inventory, read: Callable[[str], Secret]
) -> dict[str, Any]:
    """Return those files, with `endpoints`, `user` and `password`. The service must use etcd."""
    use = next(use for use in service.uses if use.of == "etcd" and use.prefixes)
    secret, port = read(f"{service.name}/{use.secret}"), catalogue.port("etcd", "client", inventory.overrides())
    account = rotation.credential(service.name, secret, own=True)
    return {
        **client_files(service),
        "endpoints": list(endpoints(inventory.hosts("etcd", catalogue), port)),
        "user": account.user if account else service.name,
        "password": secret.current,
    }
