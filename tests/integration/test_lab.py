# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's `make` targets against real containers: hosts, zone faults and cleanup."""

from __future__ import annotations

import json
import os
import re
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import docker
import pytest

from tests.integration.conftest import new_lab
from tests.lab.lab import Lab
from tests.waiting import eventually

CHECKOUT = Path(__file__).resolve().parents[2]
FIRST, SECOND = Lab("lab-test"), Lab("lab-test-2")
HOSTS = ["app-c1", "backup-a1", "backup-b1", "data-a1", "data-b1", "data-c1", "spare-b1"]

RECEIVE = """
import socket
server = socket.socket(type=socket.SOCK_DGRAM); server.bind(("", 9999)); print("listens", flush=True)
print(server.recv(9).decode())
"""
SEND = """
import socket, time
for _ in range(10):
    socket.socket(type=socket.SOCK_DGRAM).sendto(b"hello", ("{to}", 9999)); time.sleep(0.1)
"""
STREAM_IN = """
import socket
server = socket.create_server(("", 9998)); peer, _ = server.accept()
while data := peer.recv(99): open("/tmp/stream", "ab").write(data)
"""
STREAM_OUT = """
import socket, time
peer = socket.create_connection(("data-b1", 9998), 5)
while True: peer.send(b"."); time.sleep(0.05)
"""


def make(*arguments: str, lab: Lab = FIRST, fails: bool = False) -> str:
    """Run make as a user would and return its stdout and stderr."""
    environment = {
        key: value for key, value in os.environ.items() if key not in ("MAKEFLAGS", "MAKELEVEL", "HOLDFAST_LAB")
    }
    argv = ["make", *arguments, f"LAB={lab.name}"]
    result = subprocess.run(argv, cwd=CHECKOUT, env=environment, text=True, capture_output=True, check=False)
    assert (result.returncode != 0) == fails, result.stdout + result.stderr
    return result.stdout + result.stderr


def login(host: str, lab: Lab) -> list[str]:
    """The command line that logs in to a host."""
    return lab.ssh_command(lab.containers(docker.from_env())[host].labels["holdfast.address"])


def run_on(host: str, command: str, lab: Lab = FIRST) -> str:
    """Output of a command on a host."""
    result = subprocess.run([*login(host, lab), command], text=True, capture_output=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout.strip()


def background(host: str, script: str, lab: Lab = FIRST) -> subprocess.Popen[str]:
    """Start a Python script on a host in the background."""
    argv = [*login(host, lab), "python3", "-"]
    process = subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    assert process.stdin is not None
    process.stdin.write(script)
    process.stdin.close()
    return process


def datagram_arrives(source: str, target: str) -> bool:
    """Whether a datagram gets from one host to another."""
    receiver = background(target, RECEIVE)
    assert receiver.stdout is not None
    assert receiver.stdout.readline() == "listens\n"
    background(source, SEND.format(to=target)).wait(20)
    run_on(target, "echo -n nothing > /dev/udp/127.0.0.1/9999")
    return receiver.stdout.read().strip() == "hello"


def can_connect(source: str, target: str) -> bool:
    """Whether a host can open a connection to another."""
    probe = f"timeout 1 bash -c 'exec 3<> /dev/tcp/{target}/22' 2> /dev/null && echo open || echo closed"
    return run_on(source, probe) == "open"


def network_of(lab: Lab) -> str:
    return str(json.loads((lab.home / "lab.json").read_text())["network"])


@pytest.fixture(scope="module", autouse=True)
def labs() -> Iterator[None]:
    with new_lab(FIRST.name), new_lab(SECOND.name):
        yield


@pytest.fixture
def healed() -> Iterator[None]:
    yield
    make("zone-heal", "ZONE=b")


def test_deploy_user_can_log_in_with_sudo_and_hosts_reach_each_other() -> None:
    for host in HOSTS:
        output = run_on(host, "hostname -f; id -un; sudo -n id -un; systemctl is-system-running --wait")
        assert output.split() == [f"{host}.lab.internal", "deploy", "root", "running"]
    for other in HOSTS:
        assert can_connect("data-a1", other)
        assert can_connect("app-c1", f"{other}.lab.internal")


def test_new_host_has_no_firewall_rules_and_has_package_lists() -> None:
    assert run_on("data-a1", "sudo nft list ruleset") == ""
    assert "Candidate: 17" in run_on("data-a1", "apt-cache policy postgresql-17")


def test_host_supports_overlay_mounts_timers_and_hostname_changes() -> None:
    overlay = """
        mount -t tmpfs t /mnt && mkdir /mnt/u /mnt/w
        mount -t overlay o -o lowerdir=/etc,upperdir=/mnt/u,workdir=/mnt/w /etc && echo staged > /etc/hostname
        cat /etc/hostname"""
    assert run_on("data-a1", f"sudo unshare -m sh -ec '{overlay}'; cat /etc/hostname").split() == ["staged", "data-a1"]
    run_on("data-a1", "sudo systemd-run --on-active=1 --timer-property=AccuracySec=100ms touch /tmp/fired")
    eventually(lambda: "fired" in run_on("data-a1", "ls /tmp"), 30, "the timer has fired")
    assert run_on("data-a1", "sudo hostnamectl set-hostname other && cat /etc/hostname") == "other"
    run_on("data-a1", "sudo hostnamectl set-hostname data-a1 2> /dev/null")


def test_make_ssh_passes_the_command_verbatim() -> None:
    typed = """echo "$HOME" 'a  b'; echo it\\'s $((6 * 7))"""
    assert make("ssh", "HOST=data-a1", f"CMD={typed}").split("\n")[:2] == ["/home/deploy a  b", "it's 42"]


def test_repeated_make_lab_keeps_the_same_containers() -> None:
    before = {name: container.id for name, container in FIRST.containers(docker.from_env()).items()}
    make("lab")
    assert {name: container.id for name, container in FIRST.containers(docker.from_env()).items()} == before


def test_concurrent_lab_up_commands_both_succeed() -> None:
    environment = {**os.environ, "HOLDFAST_LAB": FIRST.name}
    argv = [str(CHECKOUT / ".venv/bin/python"), "-m", "tests.lab", "up"]
    runs = [subprocess.Popen(argv, cwd=CHECKOUT, env=environment, stderr=subprocess.PIPE) for _ in range(2)]
    assert [run.wait(120) for run in runs] == [0, 0]


@pytest.mark.full
def test_only_one_of_two_checkouts_can_claim_a_lab_name(tmp_path: Path) -> None:
    environments = [{**os.environ, "HOLDFAST_LAB": "lab-test-3", "HOLDFAST_LAB_HOME": str(tmp_path / x)} for x in "ab"]
    argv = [str(CHECKOUT / ".venv/bin/python"), "-m", "tests.lab"]
    try:
        runs = [subprocess.Popen([*argv, "up"], cwd=CHECKOUT, env=e, stderr=subprocess.PIPE) for e in environments]
        exit_codes = {run.communicate(timeout=300)[1].decode(): run.returncode for run in runs}
        assert sorted(exit_codes.values()) == [0, 1], exit_codes
        assert "a lab 'lab-test-3' is already running from" in next(text for text, code in exit_codes.items() if code)
    finally:
        for environment in environments:
            subprocess.run([*argv, "down"], cwd=CHECKOUT, env=environment, check=True, capture_output=True)


def test_labs_have_isolated_networks() -> None:
    assert network_of(FIRST) != network_of(SECOND)
    other = SECOND.containers(docker.from_env())["data-b1"].labels["holdfast.address"]
    assert not can_connect("data-a1", other)


def test_removed_host_is_recreated_and_trusted_by_ssh() -> None:
    docker.from_env().containers.get(f"{SECOND.name}-data-c1").remove(force=True)
    assert "creating data-c1" in make("lab", lab=SECOND)
    assert run_on("data-c1", "hostname", lab=SECOND) == "data-c1"


@pytest.mark.usefixtures("healed")
def test_partition_stalls_open_connections_and_healing_resumes_them() -> None:
    run_on("data-b1", "rm -f /tmp/stream")
    server = background("data-b1", STREAM_IN)
    eventually(lambda: ":9998" in run_on("data-b1", "ss -Hltn"), 30, "the server listens")
    client = background("data-a1", STREAM_OUT)
    eventually(lambda: run_on("data-b1", "cat /tmp/stream"), 30, "the stream arrives")
    make("zone-cut", "ZONE=b")
    sizes = []
    for _ in range(2):
        sizes.append(int(run_on("data-b1", "stat -c %s /tmp/stream")))
        time.sleep(1)
    assert sizes[0] == sizes[1] > 0
    assert not can_connect("data-a1", "data-b1")
    assert not can_connect("data-b1", "data-c1")
    assert can_connect("data-a1", "data-c1")
    assert "zone partitioned (both)" in make("lab-status")
    make("zone-heal", "ZONE=b")
    assert can_connect("data-a1", "data-b1")
    eventually(lambda: int(run_on("data-b1", "stat -c %s /tmp/stream")) > sizes[0], 30, "the stream resumes")
    for process in (client, server):
        process.kill()


@pytest.mark.usefixtures("healed")
@pytest.mark.parametrize(
    ("direction", "inbound", "outbound"), [("in", False, True), ("out", True, False), ("both", False, False)]
)
def test_zone_partition_blocks_inbound_outbound_or_both_directions(
    direction: str, inbound: bool, outbound: bool
) -> None:
    make("zone-cut", "ZONE=b", f"WAY={direction}")
    assert datagram_arrives("data-a1", "data-b1") is inbound
    assert datagram_arrives("data-b1", "data-a1") is outbound
    assert datagram_arrives("data-a1", "data-c1")


@pytest.mark.usefixtures("healed")
def test_a_killed_zone_stays_down_until_it_is_healed() -> None:
    run_on("data-b1", "sudo touch /var/kept /etc/kept /run/lost")
    make("zone-kill", "ZONE=b")
    time.sleep(2)
    assert re.search(r"data-b1 .*exited", make("lab-status"))
    assert not can_connect("data-a1", "data-b1")
    make("zone-heal", "ZONE=b")
    assert can_connect("data-a1", "data-b1")
    assert run_on("data-b1", "ls /var/kept /etc/kept /run/lost 2> /dev/null || true").split() == [
        "/etc/kept",
        "/var/kept",
    ]


def test_ansible_reboot_changes_the_boot_id_and_keeps_etc_hosts() -> None:
    before = run_on("data-c1", "cat /proc/sys/kernel/random/boot_id")
    run_on("data-c1", "echo 192.0.2.9 elsewhere | sudo tee -a /etc/hosts")
    argv = [".venv/bin/ansible", "-i", "inventories/lab", "data-c1", "-b", "-m", "ansible.builtin.reboot"]
    environment = {**os.environ, "HOLDFAST_LAB": FIRST.name, "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg")}
    subprocess.run(argv, cwd=CHECKOUT, env=environment, check=True, timeout=120, capture_output=True)
    assert run_on("data-c1", "cat /proc/sys/kernel/random/boot_id") != before
    assert "elsewhere" in run_on("data-c1", "cat /etc/hosts")
    assert can_connect("data-c1", "data-a1")


def test_apt_uses_the_package_cache_and_falls_back_to_direct_access() -> None:
    proxy_command = "/usr/lib/holdfast-lab/apt-proxy"
    log = Path("/var/cache/holdfast/packages/log/apt-cacher.log")
    assert run_on("app-c1", proxy_command).startswith("http://")
    run_on("app-c1", "sudo apt-get update && sudo apt-get install -y tree")
    address = FIRST.containers(docker.from_env())["app-c1"].labels["holdfast.address"]
    fetched = rf"\|{re.escape(address)}\|.*/tree_"
    eventually(lambda: re.search(fetched, log.read_text()), 20, "the cache has seen the host")
    run_on("app-c1", "echo '172.17.0.1 9' | sudo tee /usr/lib/holdfast-lab/packages-cache")
    assert run_on("app-c1", proxy_command) == "DIRECT"
    run_on("app-c1", "sudo apt-get update && sudo apt-get install -y jq")


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["lab", "SITE=nowhere"], r"SITE=nowhere is unknown.*known labs: .*lab"),
        (["zone-kill", "ZONE=x"], r"ZONE=x is not in lab 'lab-test'; known: a, b, c"),
        (["zone-cut"], r"ZONE=\? is not in lab"),
        (["zone-cut", "ZONE=a", "WAY=up"], r"WAY=up is unknown; known: in, out, both"),
        (["ssh", "HOST=nobody"], f"HOST=nobody is not in lab 'lab-test'; known: {', '.join(HOSTS)}"),
    ],
)
def test_invalid_make_argument_is_rejected_with_the_valid_values(arguments: list[str], message: str) -> None:
    assert re.search(message, make(*arguments, fails=True))


def test_lab_down_leaves_nothing_behind() -> None:
    network = network_of(SECOND)
    run_on("data-a1", "true", lab=SECOND)
    make("lab-down", lab=SECOND)
    client = docker.from_env()
    label = f"holdfast.lab={SECOND.name}"
    assert client.containers.list(all=True, filters={"label": label}) == []
    assert client.networks.list(filters={"label": label}) == []
    assert client.volumes.list(filters={"label": label}) == []
    assert not SECOND.home.exists()
    tables = subprocess.run(["nft", "list", "tables"], text=True, capture_output=True, check=True).stdout
    assert "holdfast_lab_test_2" not in tables
    assert "holdfast_lab_test" in tables
    connections = subprocess.run(["ss", "-Htn", "dst", network], text=True, capture_output=True, check=True).stdout
    assert connections == ""
