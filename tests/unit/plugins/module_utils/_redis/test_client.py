# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis users and settings: the commands sent to a running server, and the RESP protocol."""

from __future__ import annotations

import hashlib
import socket
from collections.abc import Sequence
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._redis import client as redis
from ansible_collections.holdfast.platform.plugins.module_utils._redis import state, users
from ansible_collections.holdfast.platform.plugins.module_utils._redis.client import Access, Error
from ansible_collections.holdfast.platform.plugins.module_utils._redis.member import Monitor
from ansible_collections.holdfast.platform.plugins.module_utils._redis.users import DEFAULT, User

APP = User("app", ("one", "two"), ("+@all", "-@dangerous"), ("app:*",), ("app:*",))


def digest(password: str) -> str:
    return hashlib.sha256(password.encode()).hexdigest()


def getuser_reply(passwords: Sequence[str], flags: Sequence[str] = ("on",), commands: str = "+@all") -> list[Any]:
    """Return an ACL GETUSER reply."""
    reported = {"flags": list(flags), "passwords": [digest(secret) for secret in passwords], "commands": commands}
    rest = {"keys": "~app:*", "channels": "&app:*", "selectors": []}
    return [item for pair in (reported | rest).items() for item in pair]


BUFFERS = "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60"
SCRATCH = getuser_reply((), ("off",))


@pytest.mark.parametrize(
    ("live", "messages"),
    [
        (getuser_reply(("two", "one")), []),
        (None, ["user app: is new"]),
        (getuser_reply(("one",)), ["user app: 2 passwords replace the current 1"]),
        (getuser_reply(("one", "two"), ("off",)), ["user app: has the wrong on, off or nopass flag"]),
        (
            getuser_reply(("one", "two"), ("on", "nopass")),
            ["user app: has the wrong on, off or nopass flag"],
        ),
        (getuser_reply(("one", "two"), commands="+@read"), ["user app: permissions differ"]),
    ],
)
def test_missing_or_drifted_user_is_reset_with_acl_setuser(live: Any, messages: list[str]) -> None:
    plan = users.plan([APP], {"app": (live, SCRATCH)}, ["app"])
    assert list(plan.descriptions) == messages
    rules = ["reset", "on", *sorted((f"#{digest('one')}", f"#{digest('two')}"))]
    assert list(plan.commands) == [
        ("ACL", "SETUSER", "app", *rules, "~app:*", "&app:*", "+@all", "-@dangerous") for _ in messages
    ]


def test_undeclared_users_are_deleted() -> None:
    plan = users.plan([], {}, ["left", "holdfast-scratch"])
    assert list(plan.commands) == [("ACL", "DELUSER", "left")]


def test_users_exist_only_where_they_have_server_or_sentinel_rights() -> None:
    declared = [
        {"name": "replica", "passwords": ["x"], "commands": ["+psync"], "keys": [], "channels": [], "discovery": []},
        {"name": "app", "passwords": ["x"], "commands": [], "keys": [], "channels": [], "discovery": ["+role"]},
    ]
    assert [user.name for user in users.from_params(declared)] == [DEFAULT, "replica"]
    assert users.from_params(declared, sentinel=True) == [User(DEFAULT), User("app", ("x",), ("+role",), (), ("*",))]


def test_acl_file_holds_hashes_instead_of_passwords() -> None:
    text = users.render_acl_file([User(DEFAULT), User("a", ("secret",), ("+ping",), ("%R~x", "y"))])
    assert text == f"user default reset off\nuser a reset on #{digest('secret')} %R~x ~y +ping\n"


@pytest.mark.parametrize(
    ("wanted", "live", "messages"),
    [
        ({"maxmemory": "512mb"}, {"maxmemory": "536870912"}, []),
        ({"maxmemory": "1g"}, {"maxmemory": "536870912"}, ["maxmemory: '536870912' -> '1000000000'"]),
        ({"appendonly": True}, {"appendonly": "no"}, ["appendonly: 'no' -> 'yes'"]),
        ({"masterauth": "new"}, {"masterauth": "old"}, ["masterauth changed"]),
        ({"activedefrag": "Yes"}, {"activedefrag": "yes"}, []),
        ({"repl-backlog-size": "1048576b"}, {"repl-backlog-size": "1048576"}, []),
        ({"notify-keyspace-events": "Ex"}, {"notify-keyspace-events": "xE"}, []),
        ({"notify-keyspace-events": "KEg$lshzxetd"}, {"notify-keyspace-events": "AKE"}, []),
        (
            {"notify-keyspace-events": "Ex"},
            {"notify-keyspace-events": "xK"},
            ["notify-keyspace-events: 'xK' -> 'Ex'"],
        ),
        ({"client-output-buffer-limit": "replica 256mb 64MB 60"}, {"client-output-buffer-limit": BUFFERS}, []),
        (
            {"client-output-buffer-limit": "pubsub 1mb 0 0 normal 0 0 0"},
            {"client-output-buffer-limit": BUFFERS},
            [f"client-output-buffer-limit: '{BUFFERS}' -> 'pubsub 1mb 0 0 normal 0 0 0'"],
        ),
    ],
)
def test_settings_are_compared_after_normalization(
    wanted: dict[str, Any], live: dict[str, str], messages: list[str]
) -> None:
    assert list(state.plan_settings(wanted, live).descriptions) == messages


def test_unknown_setting_is_named_in_the_error() -> None:
    with pytest.raises(Failed, match="redis_settings: this Redis version has no setting maxmemori"):
        state.plan_settings({"maxmemori": 1}, {"maxmemory": "0"})


WATCH = Monitor("lab", "a", 2, 5000, 30000, "sentinel", "secret")
FILE = {"auth-user": "sentinel", "auth-pass": "secret", "sentinel-user": "sentinel", "sentinel-pass": "secret"}
SENTINEL_SETTINGS = {
    "quorum": "2",
    "down-after-milliseconds": "5000",
    "failover-timeout": "30000",
    "parallel-syncs": "1",
}


@pytest.mark.parametrize(
    ("reported", "file", "commands"),
    [
        (SENTINEL_SETTINGS, FILE, []),
        (SENTINEL_SETTINGS | {"quorum": "1"}, FILE, [("SENTINEL", "SET", "lab", "quorum", "2")]),
        (SENTINEL_SETTINGS, FILE | {"auth-pass": "old"}, [("SENTINEL", "SET", "lab", "auth-pass", "secret")]),
        (
            SENTINEL_SETTINGS,
            FILE | {"sentinel-pass": "old"},
            [("SENTINEL", "CONFIG", "SET", "sentinel-pass", "secret")],
        ),
    ],
)
def test_only_drifted_sentinel_settings_are_sent(reported: Any, file: Any, commands: Any) -> None:
    plan = state.plan_monitoring(WATCH, reported, file, "10.0.0.1:6379")
    assert list(plan.commands) == commands
    assert "secret" not in str(plan)


def test_new_sentinel_starts_monitoring_and_requires_a_primary() -> None:
    plan = state.plan_monitoring(WATCH, None, {}, "10.0.0.1:6379")
    assert plan.commands[0] == ("SENTINEL", "MONITOR", "lab", "10.0.0.1", 6379, 2)
    with pytest.raises(Failed, match="no primary to monitor"):
        state.plan_monitoring(WATCH, None, {}, "")


def test_resp_replies_are_parsed_and_a_closed_connection_fails() -> None:
    client_socket, server_socket = socket.socketpair()
    client = Access("/ca", "me", ["x"]).client("h:1")
    client._stream = client_socket, client_socket.makefile("rb")
    server_socket.sendall(b"+OK\r\n-ERR no\r\n:-3\r\n$-1\r\n$5\r\na\r\nb\x80\r\n*2\r\n$1\r\nx\r\n*0\r\n")
    assert client.pipeline([("X", 1)] * 6) == ["OK", Error("ERR no"), -3, None, "a\r\nb\udc80", ["x", []]]
    assert server_socket.recv(18) == b"*2\r\n$1\r\nX\r\n$1\r\n1\r\n"
    server_socket.close()
    with pytest.raises(redis.Unreachable, match="h:1 is not responding"):
        client.call("PING")


@pytest.mark.parametrize("reply", [b"", b"+OK", b":12\r", b"$5\r\nab\r\n", b"$2\r\nab", b"*2\r\n:1\r\n"])
def test_truncated_reply_is_not_taken_for_a_value(reply: bytes) -> None:
    client_socket, server_socket = socket.socketpair()
    client = Access("/ca", "me", ["x"]).client("h:1")
    client._stream = client_socket, client_socket.makefile("rb")
    with server_socket:
        server_socket.sendall(reply)
        server_socket.shutdown(socket.SHUT_WR)
        with pytest.raises(redis.Unreachable, match="the server closed the connection"):
            client.call("PING")


@pytest.mark.parametrize(("text", "parts"), [("10.0.0.1:6379", ("10.0.0.1", 6379)), ("[::1]:1", ("::1", 1))])
def test_address_is_split_into_host_and_port(text: str, parts: tuple[str, int]) -> None:
    assert redis.split_address(text) == parts


def test_address_without_a_port_is_rejected() -> None:
    with pytest.raises(Failed, match="'db1' is not a valid address"):
        redis.split_address("db1")


def test_error_reply_in_a_pipeline_names_the_rejected_command() -> None:
    client_socket, server_socket = socket.socketpair()
    with server_socket, Access("/ca", "me", ["x"]).client("h:1") as client:
        client._stream = client_socket, client_socket.makefile("rb")
        server_socket.sendall(b":0\r\n-NOPERM no\r\n")
        with pytest.raises(Failed, match="redis h:1 rejected ACL USERS: NOPERM no"):
            users.diff_users(client, [])
