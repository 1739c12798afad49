# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Vault brings to the shared operations: its guard, the status of this host's member, and a login check."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import closing
from typing import Any

from .._cluster.hooks import Hooks
from .._host.login import Login, Refused
from .._status.report import Report, down
from . import cluster
from .client import ADMIN, OWN_AUTH, RECOVERY, SNAPSHOT, Access, LoginRefused
from .guard import Adapter


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Query the member, which needs no token."""
    with closing(Adapter(guard).access) as access:
        member = cluster.query(access.server(guard["name"]))
    if member.problem:
        return down(member.problem.removeprefix("is "))
    role = "active" if member.active else "standby"
    return Report(role=role, leader=member.active, position=member.applied, lag_unit="entries")


def check_secret_id(login: Login, host: str, user: str, password: str) -> None:
    """Check that a member accepts an AppRole's secret ID. user: the role ID."""
    mount = OWN_AUTH if user in (ADMIN, RECOVERY, SNAPSHOT) else "approle"
    with closing(Access({host: login.url(host)}, login.ca)) as access:
        try:
            access.server(host).log_in([(user, password)], mount)
        except LoginRefused as error:
            raise Refused(str(error)) from None


HOOKS = Hooks(guards={"vault": Adapter}, statuses={"vault": report}, logins={"vault": check_secret_id})
