# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The accounts on the backup stores, and the backup repositories of a service."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from ...module_utils._backup.restic import OFFSITE
from .._secrets import rotation
from .._secrets.model import Policy, Secret, SecretsError, Store, placeholder, ssh_public_key
from .._secrets.store import declared_policy
from .._site import offsite
from .._site.problems import InvalidValueError
from .catalogue import Catalogue

STORE = "backup_store"
#: The secret that a service uses to log in to the backup stores.
KEY = "backup_ssh"
# The path as the client sees it. A client can see only its own directory on the backup store.
PATH = "/data"


def account(service: str) -> str:
    """Return the service's system user on the backup stores."""
    return f"backup-{service}"


def public_keys(store: Store, owner: str, name: str, *, check: bool) -> list[str]:
    """Return the public key of every version of an SSH key that is in use or about to be, the current one first.

    In check mode, a missing key is replaced with a placeholder. Raises SecretsError.
    """
    secret = store.read(owner).get(name)
    if secret is None:
        if not check:
            raise SecretsError(
                f"{owner}/{name}: is not in {store.describe(owner)}; run the task holdfast.platform.secrets"
            )
        return [ssh_public_key(placeholder(f"{owner}/{name}", declared_policy(owner, name) or Policy(kind="ssh_key")))]
    return [ssh_public_key(value) for value in secret.accepted()]


def accounts(catalogue: Catalogue, groups: Iterable[str], store: Store, *, check: bool) -> list[dict[str, Any]]:
    """Return the backup store account of each service in an inventory: {service, user, keys}.

    groups: the inventory's groups that have hosts. Raises SecretsError.
    """
    return [
        {
            "service": service.name,
            "user": account(service.name),
            "keys": public_keys(store, service.name, KEY, check=check),
        }
        for service in catalogue.backed_up(groups)
    ]


def repositories(
    service: str, hosts: Sequence[Mapping[str, str]], port: int, keys: Sequence[str], every: timedelta
) -> list[dict[str, Any]]:
    """Return a service's repository on each backup store: {name, address, zone, port, user, path, known_hosts, every}.

    hosts: the backup stores, from the `hosts` lookup. keys: their host keys. known_hosts has lines in OpenSSH's format
    (sshd(8), SSH_KNOWN_HOSTS FILE FORMAT). every: the descriptor's backup interval, returned in seconds.
    """
    return [
        {
            "name": host["name"],
            "address": host["address"],
            "zone": host["zone"],
            "port": port,
            "user": account(service),
            "path": PATH,
            "known_hosts": [f"{_known_hosts_name(host['address'], port)} {key}" for key in keys],
            "every": int(every.total_seconds()),
        }
        for host in hosts
    ]


def offsite_repositories(
    service: str, bucket: Mapping[str, str], hosts: Sequence[Mapping[str, str]], every: timedelta
) -> list[dict[str, Any]]:
    """Return a list with a service's repository in the off-site bucket, if the site has one.

    hosts: the backup stores. Raises InvalidValueError if one of them has the name of that repository.
    """
    if not bucket:
        return []
    if any(host["name"] == OFFSITE for host in hosts):
        raise InvalidValueError("hosts", OFFSITE, "is the name of the off-site repository", "rename this backup store")
    return [{**offsite.repository(bucket, service), "name": OFFSITE, "every": int(every.total_seconds())}]


def _known_hosts_name(address: str, port: int) -> str:
    """Return a server's name in known_hosts. ssh includes the port only if it is not 22."""
    return address if port == 22 else f"[{address}]:{port}"


def rotating(services: Iterable[str], store: Store, phase: str, controller: str) -> list[str]:
    """Return the keys of these services and of the backup stores that this controller is rotating in this phase."""
    keys = [(STORE, "host_key"), *((service, KEY) for service in services)]
    secrets = [(owner, name, store.read(owner).get(name)) for owner, name in keys]
    return [f"{owner}/{name}" for owner, name, key in secrets if key and rotation.is_at_phase(key, phase, controller)]


@dataclass(frozen=True)
class Keys:
    """The SSH keys of a service (client) and of the backup stores (server).

    paths: the keys that are in the rotation phase, as returned by `rotating`.
    """

    service: str
    client: Secret
    server: Secret
    paths: Sequence[str]


def login_checks(
    keys: Keys, phase: str, hosts: Sequence[Mapping[str, str]], port: int
) -> dict[str, list[dict[str, Any]]]:
    """Return the test logins that a rotation requires from a member to every backup store: {accepted, refused}.

    A backup store has one host key at a time, so the new key is tested at `drained`, while rollback is still possible.
    """
    client_rotating, server_rotating = f"{keys.service}/{KEY}" in keys.paths, f"{STORE}/host_key" in keys.paths
    host_keys = keys.server.accepted()
    expected: dict[str, list[tuple[bool, str | None, list[Any]]]] = {
        "accepted": [
            (client_rotating and phase == "verified", keys.client.next, host_keys),
            (server_rotating and phase == "drained", keys.client.current, [keys.server.current]),
        ],
        "refused": [
            (client_rotating and phase == "retired", keys.client.retired, host_keys),
            (server_rotating and phase == "retired", keys.client.current, [keys.server.retired]),
        ],
    }
    return {
        state: [
            {
                "name": f"{keys.service} at {host['name']}",
                "address": host["address"],
                "port": port,
                "user": account(keys.service),
                "key": key,
                "known_hosts": [
                    f"{_known_hosts_name(host['address'], port)} {ssh_public_key(value)}"
                    for value in server_keys
                    if value
                ],
            }
            for due, key, server_keys in logins
            if due and key
            for host in hosts
        ]
        for state, logins in expected.items()
    }
