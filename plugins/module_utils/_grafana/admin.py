# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The password of Grafana's administrator. Grafana applies the configured one only when it creates the user.

Source: grafana.com/docs, "User API" and "Grafana CLI".
"""

from __future__ import annotations

from http import HTTPStatus

from .._cluster.rest import Client, FailedError
from .._host.run import run

_CLI = ("grafana", "cli", "--homepath", "/usr/share/grafana", "--config", "/etc/grafana/grafana.ini")


def is_accepted(client: Client) -> bool:
    """Return whether Grafana accepts the client's password. Raises UnreachableError and FailedError."""
    try:
        client.request(client.urls[0], "/api/user")
    except FailedError as error:
        if error.status != HTTPStatus.UNAUTHORIZED:
            raise
        return False
    return True


def reconcile(client: Client, password: str, *, check: bool) -> bool:
    """Reset the password if Grafana rejects it, and return whether it did. Raises as is_accepted does, and Failed.

    The command runs pending migrations, so it must not run while the server starts. A server that answers has
    finished its own.
    """
    if is_accepted(client):
        return False
    if not check:
        run([*_CLI, "admin", "reset-admin-password", "--password-from-stdin"], stdin=f"{password}\n", user="grafana")
    return True
