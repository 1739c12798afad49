# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health checks of the whole object store."""

from __future__ import annotations

from contextlib import closing
from http import HTTPStatus

from .._cluster import rest
from .._cluster.s3 import Credentials, S3Error
from .._host.run import Failed
from .._host.version import parse
from . import cluster, durability, s3

REPAIR = "run `systemctl start holdfast-object-store-repair` on the leader"


def find_problems(view: cluster.View, upgrade_to: str = "") -> list[str]:
    """Return a description of each problem of the cluster. upgrade_to: the target version of an upgrade."""
    problems = [problem for name in view.members for problem in view.problems(name)]
    advice = "" if problems else f" ({REPAIR})"
    problems += [
        cluster.describe_unreplicated(name, volumes) + advice
        for name in view.members
        if (volumes := view.unreplicated(name))
    ]
    problems += [f"{address} is part of the cluster but is not declared" for address in view.strangers]
    versions = {member.version: name for name, member in view.members.items() if member.version}
    if upgrade_to:
        target = parse(f"{upgrade_to}.0")
        newer = {version: name for version, name in versions.items() if parse(f"{version}.0") > target}
        problems += [
            f"{name} runs {version} and cannot be downgraded to {upgrade_to}" for version, name in newer.items()
        ]
    elif len(versions) > 1:
        summary = ", ".join(f"{name} runs {version}" for version, name in sorted(versions.items()))
        problems.append(f"members run different versions: {summary}; run `holdfast upgrade object_store`")
    return problems


def check_gateway(access: cluster.Access, name: str, key: Credentials) -> list[str]:
    """Return the problems of a member's gateway: it must list the buckets for the key, and for nobody else."""
    url = access.url(name, "s3")
    try:
        with closing(s3.Client([url], access.ca, key)) as client:
            client.buckets()
        problems = [] if durability.is_enabled(access, name) else ["writes are not flushed to disk; deploy the site"]
        with closing(s3.Client([url], access.ca, None)) as anonymous:
            return [*problems, f"{name} lists the buckets without a key"] if _lists(anonymous) else problems
    except (Failed, rest.FailedError, rest.UnavailableError, ValueError) as error:
        return [f"the S3 gateway on {name} failed: {error}"]


def _lists(client: s3.Client) -> bool:
    try:
        return bool(client.buckets())
    except S3Error as error:
        if error.status != HTTPStatus.FORBIDDEN:
            raise
        return False
