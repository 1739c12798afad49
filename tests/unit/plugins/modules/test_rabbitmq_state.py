# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The requests that rabbitmq_state sends before it changes anything, against a local TLS server."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.modules.rabbitmq_state import reconcile
from tests.unit.plugins.conftest import Serve, Server

NO_RESPONSE = (0, b"")


@pytest.fixture
def server(serve: Serve) -> Server:
    """A member that responds but persists nothing."""
    return serve(
        {f"/api/{path}": (200, b"{}") for path in ("whoami", "definitions", "global-parameters/holdfast-declared")}
    )


def module_options(certificate: Path, **members: Server) -> dict[str, Any]:
    """The module's options; the first member is this host."""
    access = {"ca": str(certificate), "user": "holdfast", "password": "x", "name": next(iter(members))}
    urls = {name: item.url for name, item in sorted(members.items())}
    declared = {"vhosts": '{"shop": {}}', "users": [], "definitions": None}
    return {**access, **declared, "members": urls, "nodes": {}, "confirm_data_loss": [], "only_degraded": False}


def test_definitions_are_read_once_before_the_first_write(server: Server, certificate: Path) -> None:
    with pytest.raises(Failed, match=r"no effect after 3 attempts: vhost shop: created"):
        reconcile(module_options(certificate, a=server), check=False)
    assert [f"{item[0]} {item[1]}" for item in server.asked[:3]] == [
        "GET /api/whoami",
        "GET /api/definitions",
        "POST /api/definitions",
    ]


def test_local_member_is_queried_first_with_fallback_to_another(
    serve: Serve, server: Server, certificate: Path
) -> None:
    assert reconcile(module_options(certificate, b=server, a=serve({})), check=True)["steps"] == ["vhost shop: created"]
    down = serve({"/api/whoami": NO_RESPONSE})
    assert reconcile(module_options(certificate, b=down, a=server), check=True)["changed"]
    assert len(down.asked) == 1
    assert reconcile(module_options(certificate, a=down), check=True)["steps"][0].startswith(
        "all declared objects, once RabbitMQ runs"
    )


def test_wrong_password_is_an_error_and_not_a_stopped_member(serve: Serve, certificate: Path) -> None:
    with pytest.raises(Failed, match="wrong user name or password"):
        reconcile(module_options(certificate, a=serve({"/api/whoami": (401, b"")})), check=True)
