# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out in check mode whether a cluster exists, which must also work before it is deployed."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from pathlib import Path
from urllib.parse import urlsplit

from .._host import ports
from .._host.run import Failed

#: Seconds to wait for running members. Enough for an election; only a real run can start a member that is down.
MAX_WAIT = 60


def is_listening(urls: Iterable[str]) -> bool:
    """Return whether any of the URLs accepts a connection."""
    return any(ports.is_open(url.hostname or "", url.port or 443) for url in map(urlsplit, urls))


def warn_if_deployed(service: str, ca: str | None, warn: Callable[[str], None]) -> None:
    """Warn that no member is running, except before the first deployment, when the CA file does not exist yet."""
    if not ca or Path(ca).exists():
        warn(f"{service} is not running on any member, so everything is reported as a change")


def warn_unreadable(service: str, error: Exception, warn: Callable[[str], None]) -> None:
    """Warn that a member is running, but the cluster cannot be read."""
    warn(f"cannot read the current state of {service}, so everything is reported as a change: {error}")


def cluster_exists(
    service: str,
    urls: Iterable[str],
    probe: Callable[[float], bool],
    *,
    ca: str,
    timeout: float,
    warn: Callable[[str], None],
) -> bool:
    """Return the result of `probe`, or warn and return False if the cluster cannot be read.

    probe: waits up to the given seconds to find out whether the cluster exists, and raises Failed otherwise.
    That is not an error here, because a real run may first start members or replace their credentials.
    """
    if not is_listening(urls):
        warn_if_deployed(service, ca, warn)
        return False
    try:
        return probe(min(timeout, MAX_WAIT))
    except Failed as error:
        warn_unreadable(service, error, warn)
        return False
