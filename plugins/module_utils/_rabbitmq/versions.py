# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Supported upgrade paths of RabbitMQ, from the section "Upgrading" in the release notes of each series."""

from __future__ import annotations

from collections.abc import Mapping

from .._host.version import parse

Series = tuple[int, int]

#: The newest series that a series can upgrade to directly, where that is not the next one.
FURTHEST: Mapping[Series, Series] = {(3, 13): (4, 2), (4, 0): (4, 2)}
#: The first series without Mnesia.
KHEPRI_ONLY: Series = (4, 3)


def series(version: str) -> Series:
    """Return the major and minor numbers of a package version. Raises Failed."""
    return parse(version.rpartition(":")[2])[:2]


def refusal(before: str, after: str) -> str:
    """Return why a change from one package version to another is unsupported; empty if it is supported."""
    old, new = series(before), series(after)
    if new < old:
        return f"RabbitMQ does not support a downgrade from {before} to {after}"
    major, minor = FURTHEST.get(old, (old[0], old[1] + 1))
    if new <= (major, minor):
        return ""
    return (
        f"RabbitMQ does not support an upgrade from {before} to {after}: upgrade to the latest {major}.{minor}.x first "
        f"(pin rabbitmq-server to {major}.{minor}.* in /etc/apt/preferences.d)"
    )


def needs_khepri(version: str) -> str:
    """Return why a cluster on Mnesia cannot upgrade to a package version; empty if it can."""
    if series(version) < KHEPRI_ONLY:
        return ""
    return (
        f"RabbitMQ {version} needs the Khepri metadata store, and this cluster uses Mnesia. Set rabbitmq_khepri: true "
        "to migrate; that cannot be undone"
    )
