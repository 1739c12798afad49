# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Consul client against local TLS servers: server selection and the handling of lost responses."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._consul.client import (
    Client,
    Refused,
    UnknownOutcome,
    Unreachable,
    path,
)
from ansible_collections.holdfast.platform.plugins.module_utils._consul.cluster import select_token
from tests.unit.plugins.conftest import Serve

NO_LEADER = (500, b"No cluster leader")
NO_RESPONSE = (0, b"")


def test_requests_reuse_one_connection(serve: Serve, certificate: Path) -> None:
    server = serve({"/v1/kv/a%20b/c": (200, b'[{"Key": "a b/c"}]')})
    with Client([server.url], ca=str(certificate), token="hunter2") as client:
        assert client.get(path("kv", "a b/c"), recurse="") == [{"Key": "a b/c"}]
        assert client.get("/v1/kv/other", absent=()) == ()
        assert client.write("PUT", "/v1/kv/a%20b/c", {"x": 1}) == [{"Key": "a b/c"}]
    assert server.asked[0] == ("GET", "/v1/kv/a%20b/c?recurse=", "hunter2", b"")
    assert server.connections == 1


def test_unavailable_servers_are_skipped(serve: Serve, certificate: Path) -> None:
    dead, leaderless = serve({"/v1/x": NO_RESPONSE}), serve({"/v1/x": NO_LEADER})
    good = serve({"/v1/x": (200, b"1")})
    with Client(["https://127.0.0.1:1", dead.url, leaderless.url, good.url], ca=str(certificate)) as client:
        assert client.get("/v1/x") == 1
        assert client.get("/v1/x") == 1
    assert (len(dead.asked), len(leaderless.asked), len(good.asked)) == (1, 1, 2)


def test_unreachable_error_lists_the_failure_of_each_server(serve: Serve, certificate: Path) -> None:
    leaderless = serve({"/v1/x": NO_LEADER})
    with (
        Client(["https://127.0.0.1:1", leaderless.url], ca=str(certificate)) as client,
        pytest.raises(Unreachable, match=r"127.0.0.1:1: .*refused.*No cluster leader"),
    ):
        client.write("PUT", "/v1/x")


@pytest.mark.parametrize("response", [NO_RESPONSE, (500, b"leadership lost while committing log")])
def test_write_with_unknown_outcome_is_not_retried(
    serve: Serve, certificate: Path, response: tuple[int, bytes]
) -> None:
    first, second = serve({"/v1/x": response}), serve({"/v1/x": (200, b"true")})
    with Client([first.url, second.url], ca=str(certificate)) as client, pytest.raises(UnknownOutcome):
        client.write("PUT", "/v1/x", {})
    assert second.asked == []


def test_refusal_is_not_retried_and_does_not_leak_the_token(serve: Serve, certificate: Path) -> None:
    first, second = serve({"/v1/x": (403, b"ACL not found")}), serve({})
    with (
        Client([first.url, second.url], ca=str(certificate), token="hunter2") as client,
        pytest.raises(Refused, match="refused GET /v1/x: ACL not found") as error,
    ):
        client.get("/v1/x")
    assert error.value.status == 403
    assert "hunter2" not in str(error.value)
    assert second.asked == []


def test_health_of_an_unhealthy_cluster_is_read_despite_http_429(serve: Serve, certificate: Path) -> None:
    server = serve({"/v1/operator/autopilot/health": (429, b'{"Healthy": false, "Servers": []}')})
    with Client([server.url], ca=str(certificate)) as client:
        assert client.health() == {"Healthy": False, "Servers": []}


@pytest.mark.parametrize(
    ("response", "selected"),
    [((200, b"{}"), "one"), ((403, b"ACL not found"), ""), ((404, b"Supplied token does not exist"), "")],
)
def test_unknown_token_is_recognized_in_every_version(
    serve: Serve, certificate: Path, response: tuple[int, bytes], selected: str
) -> None:
    with Client([serve({"/v1/acl/token/self": response}).url], ca=str(certificate)) as client:
        assert select_token(client, ["one", "two"]) == selected
