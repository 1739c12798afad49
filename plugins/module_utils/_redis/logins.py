# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The login check for Redis passwords."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._host.login import Login, Refused
from ansible_collections.holdfast.platform.plugins.module_utils._redis import client as redis


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Log in to one server."""
    server = redis.Server(host, login.port, login.ca, name=login.name, timeout=10)
    try:
        with redis.Client(server, user, [password]) as client:
            client.log_in()
    except redis.Refused as refusal:
        raise Refused(str(refusal)) from refusal
