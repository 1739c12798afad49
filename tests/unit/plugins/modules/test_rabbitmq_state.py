# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What RabbitMQ is asked before it is told something, against real TLS on this machine."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.modules.rabbitmq_state import reconcile
from tests.unit.plugins.conftest import Serve, Server

SILENT = (0, b"")


@pytest.fixture
def server(serve: Serve) -> Server:
    """A member that answers, and remembers nothing."""
    return serve(
        {f"/api/{path}": (200, b"{}") for path in ("whoami", "definitions", "global-parameters/holdfast-declared")}
    )


def given(certificate: Path, **members: Server) -> dict[str, Any]:
    """The module's options; the first member is this host."""
    access = {"ca": str(certificate), "user": "holdfast", "password": "x", "name": next(iter(members))}
    urls = {name: one.url for name, one in sorted(members.items())}
    declared = {"vhosts": '{"shop": {}}', "users": [], "definitions": None}
    return {**access, **declared, "members": urls, "nodes": {}, "give_up": [], "only_degraded": False}


def test_it_reads_once_before_it_writes(server: Server, certificate: Path) -> None:
    with pytest.raises(Failed, match=r"no effect after 3 attempts: vhost shop: made"):
        reconcile(given(certificate, a=server), check=False)
    assert [f"{one[0]} {one[1]}" for one in server.asked[:3]] == [
        "GET /api/whoami",
        "GET /api/definitions",
        "POST /api/definitions",
    ]


def test_this_member_is_asked_and_another_one_when_it_is_silent(
    serve: Serve, server: Server, certificate: Path
) -> None:
    assert reconcile(given(certificate, b=server, a=serve({})), check=True)["steps"] == ["vhost shop: made"]
    down = serve({"/api/whoami": SILENT})
    assert reconcile(given(certificate, b=down, a=server), check=True)["changed"]
    assert len(down.asked) == 1
    assert reconcile(given(certificate, a=down), check=True)["steps"][0].startswith(
        "all that is declared, once it runs"
    )


def test_a_wrong_password_is_none_that_does_not_run(serve: Serve, certificate: Path) -> None:
    with pytest.raises(Failed, match="wrong user name or password"):
        reconcile(given(certificate, a=serve({"/api/whoami": (401, b"")})), check=True)
