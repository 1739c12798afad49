# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test logins that verify a credential. Each service implements them in its hooks."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Protocol

from .run import Failed


class Refused(Failed):
    """The service rejected the credential. Any other failure is inconclusive."""


@dataclass(frozen=True)
class Login:
    """A service that must accept the credential.

    kind is the protocol. Every entry in hosts is tried and must prove that it is `name`. Where the protocol needs a
    client certificate, hosts are base URLs, and certificate and key are its files. path: that of an HTTP check.
    """

    kind: str
    name: str
    hosts: tuple[str, ...]
    port: int
    database: str
    ca: str
    certificate: str = ""
    key: str = ""
    path: str = ""

    @classmethod
    def of(cls, option: Mapping[str, Any]) -> Login:
        """Parse the `login` of a credential."""
        fields = {key: value for key, value in option.items() if key != "hooks"}
        return cls(**{**fields, "hosts": tuple(option["hosts"])})

    def url(self, host: str) -> str:
        """Return the base URL of one of the hosts."""
        return f"https://[{host}]:{self.port}" if ":" in host else f"https://{host}:{self.port}"


class ApiKeys(Protocol):
    """The API keys of one credential file. A key has the fields `id`, `api_key` and `encoded`."""

    def stored_key(self) -> dict[str, str]:
        """Return the key in the file; empty if there is none."""

    def get(self) -> tuple[dict[str, str], bool]:
        """Return the key for the file, and whether the existing key was updated. Raises Failed."""

    def expire_others(self, used: str) -> bool:
        """Set all other keys to expire soon, and return whether there were any. Raises Failed."""
