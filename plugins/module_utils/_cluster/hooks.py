# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a service brings to the shared operations, and how they find it.

The core never imports a service: each module passes `Services` to the operation that it runs.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from .._host.run import Failed

if TYPE_CHECKING:
    from .._backup.repository import Repository
    from .._host.login import ApiKeys, Login
    from .._status.report import Report
    from .guard import Adapter
    from .lock import Lock

#: The `guard` option of a module.
Options = Mapping[str, Any]


@dataclass(frozen=True)
class Hooks:
    """The functions of one service. All are optional, and may raise Failed.

    guards: by `guard.kind`; create the adapter from the option.
    statuses: by `guard.kind`; report on this host's member, given the option and the service's name.
    logins: by `login.kind`; log in to one host with a user and a password, and raise Refused if it rejects them.
    api_keys: by `login.kind`; return the keys of a credential file. `<kind>_key` is the kind of their login.
    refusals: by package; return why it cannot be upgraded from one version to another, or an empty string.
    listings: by service; list the backups of a service that does not use restic.
    """

    guards: Mapping[str, Callable[[Options], Adapter]] = field(default_factory=dict)
    statuses: Mapping[str, Callable[[Options, str], Report]] = field(default_factory=dict)
    logins: Mapping[str, Callable[[Login, str, str, str], None]] = field(default_factory=dict)
    api_keys: Mapping[str, Callable[..., ApiKeys]] = field(default_factory=dict)
    refusals: Mapping[str, Callable[[str, str], str]] = field(default_factory=dict)
    listings: Mapping[str, Callable[[str], list[Repository]]] = field(default_factory=dict)


@dataclass(frozen=True)
class Services:
    """The services that a module knows.

    find: returns the hooks that may have a kind, a package or a service. lock: creates the lock of a `guard` option.
    """

    find: Callable[[str], Hooks]
    lock: Callable[[Options], Lock]

    def adapter(self, options: Options) -> Adapter:
        """Create the adapter for a guard's kind. Raises Failed if no service provides one."""
        kind = options["kind"]
        if not (create := self.find(kind).guards.get(kind)):
            raise Failed(f"guard.kind: '{kind}' is unknown; for your own guard, name its module in guard.hooks")
        return create(options)
