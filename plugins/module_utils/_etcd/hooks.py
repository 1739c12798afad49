# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What etcd brings to the shared operations: its guard, a member's status, and tests of passwords and the token key."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._cluster.hooks import Hooks
from .._host.login import Login, Refused
from .._status.report import Report
from . import client as etcd
from . import guard, versions


def report(options: Mapping[str, Any], _service: str) -> Report:
    """Query the member's Raft state. Raises Failed."""
    status = etcd.create_client(options["access"], [options["members"][options["name"]]]).status()
    is_leader = status.leader == status.id
    return Report(
        serving=status.leader != "0",
        problems=["no leader"] if status.leader == "0" else list(status.errors),
        role="leader" if is_leader else "learner" if status.learner else "follower",
        leader=is_leader,
        position=status.raft_index,
        lag_unit="entries",
    )


def _client(login: Login, host: str) -> etcd.Client:
    return etcd.Client([host], ca=login.ca, certificate=login.certificate, key=login.key)


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Log in with a password."""
    try:
        _client(login, host).post("auth/authenticate", {"name": user, "password": password})
    except etcd.Refused as refusal:
        if refusal.code == etcd.INVALID_ARGUMENT:  # "authentication failed, invalid user ID or password"
            raise Refused(str(refusal)) from refusal
        raise


def check_token_key(login: Login, host: str, user: str, password: str) -> None:
    """Test the token signing key, passed as the password. The trailing newline of its file is part of the key."""
    try:
        _client(login, host).check_token_key(f"{password}\n", user)
    except etcd.Refused as refusal:
        if refusal.code == etcd.UNAUTHENTICATED:
            raise Refused(str(refusal)) from refusal
        raise


HOOKS = Hooks(
    guards={"etcd": guard.Adapter},
    statuses={"etcd": report},
    logins={"etcd": log_in, "etcd_token": check_token_key},
    refusals={"etcd-server": versions.refusal},
)
