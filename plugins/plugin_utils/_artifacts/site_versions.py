# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The versions that a site chooses in its inventory, for lock file entries that name a `variable`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._site.inventory import Inventory
from .._site.problems import InvalidError, Problem
from .lock import Chooser


def chooser(variables: Mapping[str, Any] | None, templar: Any, *, all_hosts: bool = False) -> Chooser:
    """Return the `chosen` argument of `lock.load`. It raises InvalidError if hosts disagree.

    A version comes from the current host or from the group with the artifact's name, so the controller and the
    service's clients see it too. all_hosts: also check every other host, which is too slow to repeat for each host.
    """
    known = variables or {}

    def set_in(group: str, variable: str) -> dict[str, str]:
        hosts = known.get("groups", {}).get(group)
        if not hosts or "hostvars" not in known:  # a template that is evaluated through hostvars has none itself
            return {}
        values = Inventory(known, templar).settings(hosts, variable)
        return {host: str(value) for host, value in values.items() if value != ""}

    def chosen(name: str, variable: str) -> str:
        values = set_in(name, variable)
        if (own := templar.template(known.get(variable))) not in (None, ""):
            values[str(known.get("inventory_hostname"))] = str(own)
        source, version = next(iter(values.items()), ("the controller", ""))
        for host, value in (values | (set_in("all", variable) if all_hosts else {})).items():
            if value != version:
                reason = f"is {value} for {host}, but {version or 'unset'} for {source}"
                raise InvalidError([Problem("inventory", variable, None, reason, "set it only in group_vars/all")])
        return version

    return chosen
