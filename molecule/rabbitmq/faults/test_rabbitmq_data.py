# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs never lose messages without confirmation or block their own repair, and every object type converges."""

from __future__ import annotations

import json
import shlex
import subprocess
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml

from molecule.rabbitmq import lifecycle
from molecule.rabbitmq.conftest import EMPTY, MEMBERS, Cluster
from tests.integration import newer_packages
from tests.runs import assert_succeeded
from tests.waiting import eventually

FIRST, SECOND, THIRD = MEMBERS
CLIENT = "app-c1"
#: Drops new connections to the replication ports, like a firewall that does not open them.
BLOCK = """
nft add table inet blocked; nft add chain inet blocked input '{ type filter hook input priority -1; }'
nft add rule inet blocked input iifname != lo tcp dport 6000-6500 ct state new drop
"""
#: Creates a CA, a certificate for `till`, and a self-signed certificate with the same name. Prints the CA.
CERTIFICATES = """
set -e; mkdir -p /tmp/clients; cd /tmp/clients
make() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $1.key -out $1.crt "${@:2}"; }
make ca -subj /CN=clients -addext keyUsage=keyCertSign
make good -subj /CN=till -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE
make forged -subj /CN=till
cat ca.crt
"""
#: Arguments: address, certificate, optional queue. Logs in without a password; leaves one message unacknowledged.
CONNECT = """
import ssl, sys, time, pika
tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
if sys.argv[2] != "none":
    tls.load_cert_chain(f"/tmp/clients/{sys.argv[2]}.crt", f"/tmp/clients/{sys.argv[2]}.key")
options = {"ssl_options": pika.SSLOptions(tls, "rabbitmq.lab.internal"), "heartbeat": 0}
who = pika.credentials.ExternalCredentials()
try:
    channel = pika.BlockingConnection(pika.ConnectionParameters(sys.argv[1], 5671, "app", who, **options)).channel()
except (pika.exceptions.AMQPError, OSError):
    sys.exit(print("refused"))
print(channel.basic_get(sys.argv[3])[2].decode() if sys.argv[3:] else "accepted", flush=True)
sys.stdin.read()
"""
#: A package repository that offers only RabbitMQ 4.3, as an empty package.
NEXT_SERIES = f"""
set -e; rm -rf /srv/newer; mkdir -p /srv/newer/tree/DEBIAN; cd /srv/newer
printf 'Package: rabbitmq-server\\nVersion: 4.3.0-1\\nArchitecture: all\\nMaintainer: lab\\nDescription: empty\\n' \
  > tree/DEBIAN/control
dpkg-deb -b tree next.deb
{{ cat tree/DEBIAN/control; echo "Filename: ./next.deb"; echo "Size: $(stat -c %s next.deb)"
  echo "SHA256: $(sha256sum next.deb | cut -d' ' -f1)"; }} > Packages
echo 'deb [trusted=yes] file:/srv/newer ./' > {newer_packages.LIST}
apt-get -q update
"""


@dataclass
class Site:
    """Variables that persist across tests, to avoid unnecessary rolling restarts."""

    cluster: Cluster
    variables: dict[str, Any]

    @property
    def queues(self) -> dict[str, Any]:
        queues: dict[str, Any] = self.variables["rabbitmq_vhosts"]["app"]["queues"]
        return queues

    def play(self, name: str, *options: str, **more: Any) -> subprocess.CompletedProcess[str]:
        """Run a playbook. A mapping in `more` is merged into the variable."""
        merged = {
            key: self.variables.get(key, {}) | value if isinstance(value, dict) else value
            for key, value in more.items()
        }
        return self.cluster.play(name, "-e", json.dumps(self.variables | merged), *options)

    def require_restart(self) -> None:
        self.variables["rabbitmq_settings"]["channel_max"] += 1

    def get(self, path: str) -> Any:
        return self.cluster.api(FIRST, path)

    def online(self, host: str, stream: str) -> int:
        """Count the running replicas of a stream."""
        rows = json.loads(self.cluster.lab.run(host, "rabbitmqctl -q list_queues -p app name online --formatter json"))
        return len(next(row["online"] for row in rows if row["name"] == stream))


def output(done: subprocess.CompletedProcess[str], status: int = 0) -> str:
    assert done.returncode == status, done.stdout[-5000:] + done.stderr[-2000:]
    return " ".join((done.stdout + done.stderr).split())


@pytest.fixture(scope="module")
def site(rabbitmq: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """The site with a stream, client certificates and more plugins, just after a rolling restart."""
    rabbitmq.prepare(CLIENT, "data")
    ca = tmp_path_factory.mktemp("clients") / "ca.crt"
    ca.write_text(rabbitmq.lab.run(CLIENT, CERTIFICATES), encoding="ascii")
    variables = yaml.safe_load((rabbitmq.lab.inventory / "group_vars/rabbitmq.yml").read_text(encoding="utf-8"))
    variables["rabbitmq_users"]["till"] = {"certificate": True, "permissions": {"app": {"read": ".*"}}}
    variables |= {
        "rabbitmq_plugins": "rabbitmq_shovel rabbitmq_federation rabbitmq_mqtt",
        "rabbitmq_settings": {"channel_max": 500, "mqtt.listeners.tcp": "none", "mqtt.listeners.ssl.default": 8883},
        "rabbitmq_client_certificates": True,
        "rabbitmq_client_ca_files": [str(ca)],
    }
    configured = Site(rabbitmq, variables)
    configured.queues["events"] = {"type": "stream"}
    for number in range(6):
        rabbitmq.api(FIRST, f"/queues/app/spread-{number}", "PUT", {"durable": True})
    assert_succeeded(configured.play("site"))
    yield configured
    for name in ("events", *(f"spread-{number}" for number in range(6))):
        rabbitmq.api(FIRST, f"/queues/app/{name}", "DELETE")
    assert_succeeded(rabbitmq.play("site"))


def test_leaders_are_rebalanced_after_a_rolling_restart(site: Site) -> None:
    def is_balanced() -> bool:
        leaders = Counter(queue.get("leader") for queue in site.get("/queues?disable_stats=true&columns=leader"))
        return len(leaders) == len(MEMBERS) and max(leaders.values()) - min(leaders.values()) <= 2

    eventually(is_balanced, 30, "the queue leaders are balanced across the members", pause=2)


def test_only_certificates_from_the_configured_ca_can_log_in(site: Site) -> None:
    lab = site.cluster.lab
    command = f"python3 -c {shlex.quote(CONNECT)} {lab.address(SECOND)}"
    results = [lab.run(CLIENT, f"{command} {name}").strip() for name in ("good", "forged", "none")]
    assert results == ["accepted", "refused", "refused"]


def test_mqtt_uses_the_site_certificate(site: Site) -> None:
    check = "openssl s_client -connect localhost:8883 -CAfile /etc/holdfast/ca.crt </dev/null 2>&1 || true"
    handshake = site.cluster.lab.run(FIRST, check)
    assert "BEGIN CERTIFICATE" in handshake
    assert "Verify return code: 0 (ok)" in handshake


def test_a_stream_replicates_and_confirms(site: Site) -> None:
    eventually(lambda: site.online(FIRST, "events") == 3, 60, "the stream has three replicas", pause=2)
    site.cluster.send("events", "confirmed")


def test_a_disk_limit_that_would_block_publishers_is_refused(site: Site) -> None:
    refused = output(site.play("site", rabbitmq_disk_free="500TB"), 2)
    assert "rabbitmq_disk_free: 500TB is more than" in refused
    assert "500TB" not in site.cluster.lab.run(FIRST, "cat /etc/rabbitmq/rabbitmq.conf")


def test_a_stuck_stream_and_wrong_limits_do_not_block_their_repair(site: Site) -> None:
    lab = site.cluster.lab
    start_times = {host: site.cluster.start_time(host) for host in MEMBERS}
    # This stream's replicas could not reconnect after a restart either.
    site.cluster.api(FIRST, "/queues/app/events", "DELETE")
    events = site.queues.pop("events")
    try:
        for host in MEMBERS:
            lab.run(host, BLOCK)
        stuck = {**site.variables["rabbitmq_vhosts"]["app"], "queues": site.queues | {"stuck": {"type": "stream"}}}
        assert_succeeded(site.play("site", rabbitmq_vhosts={"app": stuck}))
        assert "stream queue app/stuck is not replicated to rabbit@" in output(site.play("verify"), 2)
        lab.run(SECOND, "rabbitmqctl -q set_disk_free_limit 500000GB")
        lab.run(THIRD, "rabbitmqctl -q set_vm_memory_high_watermark 0.0001")
        site.require_restart()
        assert_succeeded(site.play("site"))
    finally:
        for host in MEMBERS:
            lab.run(host, "nft delete table inet blocked", check=False)
        site.queues["events"] = events
    assert site.get("/queues/app/stuck") is None
    assert site.get("/health/checks/alarms") == {"status": "ok"}
    assert not {site.cluster.start_time(host) for host in MEMBERS} & set(start_times.values())


@pytest.mark.full
def test_a_replaced_member_gets_the_version_and_the_replicas_of_the_cluster(site: Site) -> None:
    """Its classic queue needs confirmation, a newer version is available, and the others have a pending restart."""
    lab = site.cluster.lab
    site.cluster.api(FIRST, "/queues/app/events", "PUT", {"durable": True, "arguments": {"x-queue-type": "stream"}})
    classic = {"durable": True, "arguments": {"x-queue-type": "classic"}}
    site.cluster.api(SECOND, "/queues/app/only-here", "PUT", classic)
    site.cluster.send("only-here", "lost", host=SECOND)
    start_times = site.cluster.start_time(SECOND)
    loss = f"rabbitmq/rabbit@{SECOND}.lab.internal"
    refused = output(site.play("remove", remove_host=SECOND), 2)
    assert "app/only-here holds 1 messages" in refused
    assert f"site_confirm_data_loss={loss}" in refused
    assert site.cluster.start_time(SECOND) == start_times
    assert_succeeded(site.play("remove", remove_host=SECOND, site_confirm_data_loss=loss))
    lab.run(SECOND, f"dpkg -r rabbitmq-server; {EMPTY}", timeout=120)
    try:
        lab.run(SECOND, NEXT_SERIES, timeout=180)
        # With --limit, the version comes from hosts outside the run. The misspelled plugin aborts before the join.
        stopped = site.play("site", "--limit", SECOND, rabbitmq_plugins=["rabbitmq_shoval"])
        assert "_shoval is not installed" in output(stopped, 2)
        installed = newer_packages.versions(lab, (FIRST, SECOND), ["rabbitmq-server"])
        assert installed[SECOND] == installed[FIRST]
        site.require_restart()
        assert_succeeded(site.play("site"))
        eventually(lambda: site.online(SECOND, "events") == 3, 60, "the stream has three replicas again", pause=2)
        assert "upgrade to the latest 4.2.x first" in output(site.play("upgrade"), 2)
    finally:
        newer_packages.withdraw(lab, [SECOND])


@pytest.mark.full
def test_erlang_changes_only_in_an_upgrade(site: Site) -> None:
    lab = site.cluster.lab
    assert '"erlang-.*"' in lab.run(THIRD, "apt-config dump Unattended-Upgrade::Package-Blacklist")
    start_times = {host: site.cluster.start_time(host) for host in MEMBERS}
    newer_packages.offer(lab, [THIRD], ["erlang-xmerl"], "1")
    try:
        assert_succeeded(site.play("upgrade"))
    finally:
        newer_packages.withdraw(lab, [THIRD])
    assert newer_packages.versions(lab, [THIRD], ["erlang-xmerl"])[THIRD]["erlang-xmerl"].endswith("+lab1")
    assert [host for host in MEMBERS if site.cluster.start_time(host) != start_times[host]] == [THIRD]


def test_objects_in_a_definitions_file_are_declared(site: Site, tmp_path: Path) -> None:
    """When the file is no longer listed, a queue with an unacknowledged message is kept."""
    lab, template = site.cluster.lab, "{{ not a template }}"
    export = site.get("/definitions")
    export["vhosts"].append({"name": "moved", "metadata": {"description": template}})
    account = next(user for user in export["users"] if user["name"].startswith("app") and user["password_hash"])
    export["users"] = [*(user for user in export["users"] if user["name"] == "holdfast"), {**account, "name": "moved"}]
    export["permissions"] = export["topic_permissions"] = export["bindings"] = []
    export["vhosts"] = [vhost for vhost in export["vhosts"] if vhost["name"] != "/"]
    export["queues"] = [{"vhost": "app", "name": "moved", "durable": True, "auto_delete": False, "arguments": {}}]
    (tmp_path / "export.json").write_text(json.dumps(export), encoding="utf-8")
    assert_succeeded(site.play("site", rabbitmq_definitions_files=str(tmp_path / "export.json")))
    assert site.get("/vhosts/moved")["description"] == template
    assert site.get("/users/moved")["password_hash"] == account["password_hash"]
    assert site.get("/queues/app/moved?columns=type") == {"type": "classic"}
    site.cluster.send("moved", "unacknowledged")
    argv = ["docker", "exec", "-i", str(lab.containers[CLIENT].name), "python3", "-c", CONNECT]
    with subprocess.Popen(
        [*argv, lab.address(FIRST), "good", "moved"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as consumer:
        assert consumer.stdout
        assert consumer.stdout.readline() == "unacknowledged\n"
        assert "queue app/moved is no longer declared, but holds 1 messages" in output(site.play("site"))
    assert (site.get("/vhosts/moved"), site.get("/users/moved")) == (None, None)
    assert eventually(lambda: site.cluster.consume("moved"), 30, "the message is requeued") == ["unacknowledged"]


def test_every_object_type_converges_through_its_lifecycle(site: Site) -> None:
    for stage in lifecycle.STAGES:
        assert "no longer declared" not in output(site.play("site", **lifecycle.declared(stage))), stage
        assert list(lifecycle.mismatches(stage, site.get)) == [], stage
