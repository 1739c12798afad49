# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Keycloak brings to the shared operations: its guard, the status of this host's member, and a login check."""

from __future__ import annotations

from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

from .._cluster import rest
from .._cluster.hooks import Hooks
from .._host.login import Login, Refused
from .._host.run import Failed
from .._status.report import Report
from . import client, cluster


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Query the member."""
    member, expected = cluster.query(guard["members"][guard["name"]], guard["access"]["ca"]), len(guard["members"])
    if member.problem:
        return Report(serving=member.serving, problems=[member.problem])
    return Report(problems=[f"sees {member.size} of {expected} members"] if member.size < expected else [])


def check_client_secret(login: Login, host: str, user: str, password: str) -> None:
    """Check that a member accepts a client's secret. Any confidential client may ask about a token."""
    if not login.database:
        raise Failed(f"the credential of the client {user} needs the key `database`, with the name of its realm")
    url, fields = login.url(host), {"client_id": user, "client_secret": password, "token": "none"}
    transport = rest.Transport(lambda: rest.tls_context(login.ca))
    try:
        response = client.post_form(transport, url, login.database, "token/introspect", fields)
    except (rest.UnreachableError, rest.TlsError) as error:
        raise Failed(str(error)) from error
    if response.status != HTTPStatus.OK:
        raise (Refused if response.status == HTTPStatus.UNAUTHORIZED else Failed)(str(client.failure(url, response)))


HOOKS = Hooks(
    guards={"keycloak": cluster.Adapter}, statuses={"keycloak": report}, logins={"keycloak": check_client_secret}
)
