# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Black-box tests of a member: authentication, encryption and files."""

from __future__ import annotations

import json
from functools import partial

import pytest

from molecule.rabbitmq.conftest import MEMBERS, Cluster
from tests.waiting import eventually


@pytest.mark.parametrize("host", MEMBERS)
def test_secret_files_have_restrictive_permissions(rabbitmq: Cluster, host: str) -> None:
    files = {
        "/etc/holdfast/rabbitmq/home/.erlang.cookie": "400 rabbitmq",
        "/etc/holdfast/rabbitmq/access.json": "600 root",
        "/etc/rabbitmq/conf.d/10-first-start.conf": "640 root",
        "/etc/rabbitmq": "755 root",
    }
    output = rabbitmq.lab.run(host, f"stat -c '%a %U' {' '.join(files)}").splitlines()
    assert output == list(files.values())


def test_queues_have_a_replica_in_each_zone(rabbitmq: Cluster) -> None:
    queue = rabbitmq.api(MEMBERS[0], "/queues/app/orders?columns=type,members,policy,arguments")
    assert (queue["type"], len(queue["members"]), queue["policy"]) == ("quorum", 3, "dead-letters")
    assert queue["arguments"] == {"x-queue-type": "quorum", "x-delivery-limit": 5}


def test_only_the_current_password_is_accepted(rabbitmq: Cluster) -> None:
    """Log in like an application, from a host in another tier. The inactive user has no password."""
    user, password = rabbitmq.lab.credential("rabbitmq/app")
    other = {"app_a": "app_b", "app_b": "app_a"}[user]
    rabbitmq.prepare("app-c1", "tests")
    login = """
import json, ssl, sys, pika
host, user, password = json.load(sys.stdin)
tls = pika.SSLOptions(ssl.create_default_context(cafile="/etc/holdfast/ca.crt"), "rabbitmq.lab.internal")
who = pika.PlainCredentials(user, password)
try:
    pika.BlockingConnection(pika.ConnectionParameters(host, 5671, "app", who, ssl_options=tls)).close()
    print("in")
except Exception as error:
    print(type(error).__name__)
"""
    output = [
        rabbitmq.lab.run(
            "app-c1", f"python3 -c '{login}'", json.dumps([rabbitmq.lab.address("data-b1"), *login_pair])
        ).strip()
        for login_pair in ((user, password), (user, "wrong"), (other, password), (other, ""), ("guest", "guest"))
    ]
    assert output == ["in", *["ProbableAuthenticationError"] * 4]


def test_no_plaintext_listener_is_open(rabbitmq: Cluster) -> None:
    open_ = rabbitmq.lab.run("data-a1", "ss -Hlnt | awk '{print $4}' | sed 's/.*://' | sort -nu").split()
    assert {"5671", "15671", "25672"} <= set(open_)
    assert not {"5672", "15672"} & set(open_)
    command = (
        "openssl s_client -connect data-a1.lab.internal:25672 -CAfile /etc/holdfast/ca.crt </dev/null 2>&1 || true"
    )
    assert "Verify return code: 0 (ok)" in rabbitmq.lab.run("data-b1", command)


def test_rabbitmqctl_gets_replies_from_all_members(rabbitmq: Cluster) -> None:
    def lists_all_queues(host: str) -> bool:
        output = rabbitmq.lab.run(host, "rabbitmqctl -q -t 30 list_queues -p app name messages consumers")
        return {line.split()[0] for line in output.splitlines()} >= {"orders", "dead"}

    for host in MEMBERS:  # a busy member replies with {:badrpc, ...}
        eventually(partial(lists_all_queues, host), 60, f"{host} gets replies from all members")


def test_metrics_are_exposed(rabbitmq: Cluster) -> None:
    script = """
import ssl, urllib.request
tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
print(urllib.request.urlopen("https://data-a1.lab.internal:15691/metrics", context=tls).read().decode())
"""
    assert "rabbitmq_queues" in rabbitmq.lab.run("data-a1", f"python3 -c '{script}'")


def test_the_first_run_backs_up_to_each_store(rabbitmq: Cluster) -> None:
    reports = [rabbitmq.lab.run(host, "cat /var/lib/holdfast/backup/rabbitmq/last.json || true") for host in MEMBERS]
    repositories = next(json.loads(text)["repositories"] for text in reports if text)
    assert {name for name, result in repositories.items() if result["id"]} == {"backup-a1", "backup-b1"}
