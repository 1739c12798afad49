# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage the gossip encryption keyring. Each member decrypts with any installed key and encrypts with the primary key.

A new key is installed on all members before it becomes primary, and an old key is removed once it is unused. The key in
the configuration file applies only to a member's first start.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from .client import Client, path


class KeyringRequest(NamedTuple):
    """One keyring request. `description` does not reveal the key."""

    method: str
    key: str
    description: str


def plan(rings: Sequence[Mapping[str, Any]], accepted: Sequence[str], former: Iterable[str]) -> list[KeyringRequest]:
    """Return the requests that bring the keyrings up to date.

    rings: the response of `operator/keyring`. accepted: the valid keys, the primary first. former: the site's retired
    keys, which are removed. Other keys are left alone.
    """
    if not accepted:
        return []

    def on_all_members(kind: str, key: str) -> bool:
        return all(pool.get(kind, {}).get(key, 0) >= pool["NumNodes"] for pool in rings)

    requests = [
        KeyringRequest("POST", key, "install a new gossip key on all members")
        for key in accepted
        if not on_all_members("Keys", key)
    ]
    if not on_all_members("PrimaryKeys", accepted[0]):
        requests.append(KeyringRequest("PUT", accepted[0], "change the primary gossip key"))
    installed = {key for pool in rings for key in pool.get("Keys", {})}
    obsolete = sorted(set(former) & installed - set(accepted))
    return requests + [KeyringRequest("DELETE", key, "remove an old gossip key") for key in obsolete]


def reconcile(client: Client, accepted: Sequence[str], former: Iterable[str], *, check: bool) -> list[str]:
    """Send and describe the keyring requests. Each one completes when all members have responded. Raises Failed."""
    requests = plan(client.get(path("operator/keyring")), accepted, former) if accepted else []
    if not check:
        for request in requests:
            client.write(request.method, path("operator/keyring"), {"Key": request.key})
    return [request.description for request in requests]
