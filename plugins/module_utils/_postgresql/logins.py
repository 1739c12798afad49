# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Login checks for PostgreSQL and Patroni passwords."""

from __future__ import annotations

from http import HTTPStatus

from ansible_collections.holdfast.platform.plugins.module_utils._host.login import Login, Refused
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import login as postgresql
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import patroni_rest


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Log in to PostgreSQL."""
    server = postgresql.Server(host, login.port, login.name, login.database, login.ca)
    postgresql.log_in(server, user, password)


def log_in_to_patroni(login: Login, host: str, user: str, password: str) -> None:
    """Send an empty PATCH: Patroni checks the password first, then rejects the empty change."""
    client = patroni_rest.Client(
        [host],
        ca_path=login.ca,
        client_cert=login.certificate,
        client_key=login.key,
        username=user,
        password=password,
    )
    try:
        client.request(client.urls[0], "/config", method="PATCH", body={})
    except patroni_rest.FailedError as error:
        if error.status == HTTPStatus.UNAUTHORIZED:
            raise Refused(str(error)) from error
        if error.status != HTTPStatus.BAD_REQUEST:
            raise Failed(str(error)) from error
    except (patroni_rest.UnreachableError, FileNotFoundError) as error:
        raise Failed(str(error)) from error
