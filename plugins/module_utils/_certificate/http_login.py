# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The login checks of services that need no hooks for it: one GET request."""

from __future__ import annotations

from collections.abc import Mapping
from http import HTTPStatus

from .._cluster import rest
from .._cluster.hooks import Hooks
from .._host.login import Login, Refused
from .._host.run import Failed


def _get(login: Login, host: str, headers: Mapping[str, str]) -> None:
    url = login.url(host)
    try:
        status = rest.Transport(lambda: rest.tls_context(login.ca)).send(url, login.path, headers=headers).status
    except (rest.FailedError, rest.UnreachableError) as error:
        raise Failed(str(error)) from error
    # An API may have only paths that take POST requests.
    if status >= HTTPStatus.MULTIPLE_CHOICES and status != HTTPStatus.METHOD_NOT_ALLOWED:
        raise (Refused if status == HTTPStatus.UNAUTHORIZED else Failed)(f"{url}{login.path}: HTTP {status}")


HOOKS = Hooks(
    logins={
        "basic": lambda login, host, user, password: _get(login, host, rest.basic_auth(user, password)),
        "bearer": lambda login, host, _user, password: _get(login, host, {"Authorization": f"Bearer {password}"}),
    }
)
