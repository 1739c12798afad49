# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the object store brings to the shared operations: its guard, a member's status, and a login check."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import closing
from typing import Any

from .._cluster import rest
from .._cluster.hooks import Hooks
from .._cluster.s3 import Credentials, S3Error
from .._host.login import Login, Refused
from .._host.run import Failed
from .._status.report import Report
from . import cluster, s3
from .guard import Adapter

_REJECTED = ("InvalidAccessKeyId", "SignatureDoesNotMatch")


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Report this member's servers, and its volumes that have no second replica."""
    name, access = guard["name"], Adapter(guard).access
    view = cluster.read(access)
    problems = view.problems(name)
    if volumes := view.unreplicated(name):
        problems.append(cluster.describe_unreplicated(name, volumes))
    leader = view.leader == name
    role = "leader" if leader else "follower"
    return Report(serving=not view.members[name].errors, problems=problems, role=role, leader=leader)


def check_key(login: Login, host: str, user: str, password: str) -> None:
    """Check that a gateway accepts an access key. The key does not need any permission."""
    try:
        with closing(s3.Client([login.url(host)], login.ca, Credentials(user, password))) as client:
            client.request("GET", "/")
    except S3Error as error:
        if error.code != "AccessDenied":
            raise (Refused if error.code in _REJECTED else Failed)(str(error)) from error
    except rest.UnavailableError as error:
        raise Failed(str(error)) from error


HOOKS = Hooks(guards={"object_store": Adapter}, statuses={"object_store": report}, logins={"object_store": check_key})
