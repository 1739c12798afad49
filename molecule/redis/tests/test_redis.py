# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Black-box tests of a member: authentication, encryption and file permissions."""

from __future__ import annotations

import json

import pytest

from molecule.redis.conftest import MEMBERS, Redis

APP = """
import json, ssl, socket, sys
host, port, user, password, commands = json.load(sys.stdin)
tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
stream = tls.wrap_socket(socket.create_connection((host, port), 5), server_hostname="redis.lab.internal")
file = stream.makefile("rb")
for words in [["AUTH", user, password], *commands]:
    parts = [word.encode() for word in words]
    stream.sendall(b"*%d\\r\\n" % len(parts) + b"".join(b"$%d\\r\\n%s\\r\\n" % (len(p), p) for p in parts))
    print(file.readline().decode().strip())
"""


def send_as_application(
    redis: Redis, port: int, *commands: list[str], user: str = "", host: str = "data-a1"
) -> list[str]:
    """Send commands as an application in another tier. Returns the first line of each reply, starting with AUTH."""
    name, password = redis.lab.credential("redis/app_cache")
    request = json.dumps([redis.lab.address(host), port, user or name, password, commands])
    return redis.lab.run("app-c1", f"python3 -c '{APP}'", request).splitlines()


@pytest.mark.parametrize("host", MEMBERS)
def test_secret_files_are_private(redis: Redis, host: str) -> None:
    runtime_files = redis.lab.run(
        host, "stat -c '%a %U %n' /var/lib/redis/holdfast/{server.conf,users.acl} /var/lib/redis/sentinel/*"
    )
    assert all(
        line.split()[0] in ("600", "660", "640") and line.split()[1] == "redis" for line in runtime_files.splitlines()
    ), runtime_files
    directories = redis.lab.run(host, "stat -c '%a %U' /var/lib/redis/holdfast /var/lib/redis/sentinel")
    assert directories == "700 redis\n" * 2
    managed_files = redis.lab.run(
        host, "stat -c '%a %U %G' /etc/redis/holdfast-running.conf /etc/holdfast/redis/cli.env"
    )
    assert managed_files == "600 redis redis\n600 root root\n"


def test_application_is_limited_to_its_own_keys(redis: Redis) -> None:
    leader = redis.primary()
    commands = [["SET", "app:test", "1"], ["SET", "other", "1"], ["FLUSHALL"], ["CONFIG", "GET", "masterauth"]]
    replies = send_as_application(redis, 6379, *commands, host=leader)
    assert replies[:2] == ["+OK", "+OK"]
    assert all(line.startswith("-NOPERM") for line in replies[2:]), replies


def test_application_can_query_but_not_control_sentinels(redis: Redis) -> None:
    replies = send_as_application(redis, 26379, ["SENTINEL", "GET-MASTER-ADDR-BY-NAME", "lab"], user="")
    assert replies == ["+OK", "*2"]
    refused = send_as_application(redis, 26379, ["SENTINEL", "FAILOVER", "lab"], ["SENTINEL", "RESET", "lab"])
    assert refused[0] == "+OK"
    assert refused[1].startswith("-NOPERM")


def test_password_and_tls_are_required(redis: Redis) -> None:
    output = redis.lab.run(
        "data-b1", f"redis-cli --tls --cacert /etc/holdfast/ca.crt -h {redis.lab.address('data-a1')} ping", check=False
    )
    assert "NOAUTH" in output
    plain = redis.lab.run("data-b1", f"timeout 5 redis-cli -h {redis.lab.address('data-a1')} ping 2>&1", check=False)
    assert "PONG" not in plain
    assert send_as_application(redis, 6379, user="default")[0].startswith("-WRONGPASS")


def test_backup_timer_is_active(redis: Redis) -> None:
    substate = redis.lab.run("data-c1", "systemctl show --value -p SubState holdfast-backup-redis.timer").strip()
    assert substate in ("waiting", "running")  # running: its service is active; "elapsed" would never fire again


def test_first_deploy_writes_backup_to_each_store(redis: Redis) -> None:
    reports = [redis.lab.run(host, "cat /var/lib/holdfast/backup/redis/last.json || true") for host in MEMBERS]
    repositories = next(json.loads(text)["repositories"] for text in reports if text)
    assert {name for name, result in repositories.items() if result["id"]} == {"backup-a1", "backup-b1"}
