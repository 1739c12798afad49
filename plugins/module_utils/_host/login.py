# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test logins that verify a credential. Each service implements them as `LOGINS` in its package's `logins.py`."""

from __future__ import annotations

from dataclasses import dataclass

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


class Refused(Failed):
    """The service rejected the credential. Any other failure is inconclusive."""


@dataclass(frozen=True)
class Login:
    """A service that must accept the credential.

    kind is the protocol. Every entry in hosts is tried and must prove that it is `name`. For etcd and Patroni, hosts
    are base URLs, and certificate and key are the client certificate and key files.
    """

    kind: str
    name: str
    hosts: tuple[str, ...]
    port: int
    database: str
    ca: str
    certificate: str = ""
    key: str = ""

    def url(self, host: str) -> str:
        """Return the base URL of one of the hosts."""
        return f"https://[{host}]:{self.port}" if ":" in host else f"https://{host}:{self.port}"
