# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts that have been lived in: each thing on them is named, and a run takes none of it."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest

from tests.integration.conftest import ROOT, RunningLab, new_lab
from tests.lab.lab import PASSWORD
from tests.runs import good

pytestmark = pytest.mark.full  # hosts that others lived on take minutes to make

SITE = ROOT / "playbooks/site.yml"
SHOP = "runuser -u postgres -- psql -Atc 'SELECT count(*) FROM orders' shop"


@pytest.fixture(scope="module")
def lived() -> Iterator[RunningLab]:
    with new_lab("lived", "LIVED=1") as lab:
        yield lab


@pytest.fixture(scope="module")
def told(lived: RunningLab) -> str:
    """What `make assess` says."""
    return good(lived.make("assess"))


@pytest.mark.parametrize(
    ("effect", "host", "what"),
    [
        ("lost", "data-a1", "postgres listens on 5432, where PostgreSQL has to"),
        ("lost", "data-a1", "PostgreSQL has data here that are not ours: /var/lib/postgresql/17/main, .*MB"),
        ("lost", "data-b1", "redis-server listens on 6379, where Redis has to"),
        ("lost", "data-b1", "Redis has data here that are not ours: /var/lib/redis, "),
        ("lost", "data-c1", "table ip nat of /etc/nftables.conf, .* its translation of addresses too"),
        ("in the way", "data-c1", "the firewall table inet filter drops what it does not know"),
        ("in the way", "data-c1", r"connections to .* leave by 10\.\d+\.3\.77, not by 10\.\d+\.3\.11"),
        ("in the way", "app-c1", "the firewall table ip filter drops what it does not know"),
        ("the host", "app-c1", "its rules of sudo have a mistake: /etc/sudoers.d/web: bad permissions"),
        ("closed", "app-c1", "tcp 80 of nginx"),
        ("replaced", "app-c1", "/etc/hosts, without erp.example.org erp"),
        ("replaced", "data-c1", "/etc/nftables.conf$"),
        ("closed", "backup-b1", "tcp 8080 of docker-proxy"),
        ("in the way", "spare-b1", r"can't be looked at: .*Permission denied.*\n.*Where only root may, make a user"),
        ("new", "app-c1", "Base$"),
        ("the host", "app-c1", "Debian .*, language de_DE.UTF-8, cloud-init, http_proxy$"),
    ],
)
def test_each_thing_is_named(told: str, effect: str, host: str, what: str) -> None:
    assert re.search(f"^{effect} +{host} +{what}", told, re.MULTILINE), told


def test_a_look_costs_one_call_and_leaves_nothing(lived: RunningLab, told: str) -> None:
    assert re.findall(r"^total +(\d+) +(\d+) +\S+ +(\d+)", told, re.MULTILINE) == [("7", "0", "7")]
    for host in lived.containers:
        assert lived.run(host, "ls -d /var/lib/holdfast /etc/holdfast; true") == ""


@pytest.mark.parametrize(
    ("user", "reason", "way"),
    [
        ("bob", "Missing sudo password", "--ask-become-pass"),
        ("nobody-here", "Permission denied", "ansible_user, ansible_ssh_private_key_file"),
    ],
)
def test_a_host_that_can_not_be_looked_at_is_named(lived: RunningLab, user: str, reason: str, way: str) -> None:
    keys = "useradd -m -G sudo bob && cp -r ~deploy/.ssh ~bob/ && chown -R bob: ~bob/.ssh"
    lived.run("backup-a1", f"id bob 2> /dev/null || {{ {keys}; }}")
    told = good(lived.play(ROOT / "playbooks/assess.yml", "--limit", "backup-a1", "-e", f"ansible_user={user}"))
    assert re.search(rf"^in the way +backup-a1 +can't be looked at: .*{reason}.*\n +-> .*{way}", told, re.MULTILINE), (
        told
    )


def test_a_run_stops_before_its_first_change(lived: RunningLab) -> None:
    done = lived.play(SITE)
    assert done.returncode != 0
    assert "nothing was changed: " in done.stdout
    for name in ("data-a1/postgresql", "data-b1/redis", "data-c1/firewall", "app-c1/firewall"):
        assert f"run again with site_give_up={name} (holdfast: --confirm-data-loss {name})" in done.stdout
    assert " changed " not in done.stdout.partition("\nservice ")[0]
    assert not list((lived.lab.home / "secrets").iterdir())
    assert lived.run("data-b1", "ls -d /var/lib/holdfast /etc/holdfast; true") == ""


def test_a_service_of_others_outlives_what_is_not_its_successor(lived: RunningLab) -> None:
    good(lived.play(SITE, "--tags", "base", "--limit", "data-a1,data-b1", "-e", "site_give_up=secrets/spare-b1"))
    assert lived.run("data-a1", SHOP) == "1000\n"
    assert lived.run("data-b1", "redis-cli dbsize") == "1000\n"
    again = lived.play(SITE, "--limit", "data-a1,data-b1")
    assert "redis-server listens on 6379" in again.stdout
    assert again.returncode != 0


def test_a_host_that_takes_the_password_of_root_only_is_looked_at_with_it(lived: RunningLab) -> None:
    login = ("-e", "ansible_user=root", "--connection-password-file", str(lived.lab.home / PASSWORD))
    told = good(lived.play(ROOT / "playbooks/assess.yml", "--limit", "spare-b1", *login))
    assert "root logs in, who may not afterwards" in told
    assert "root logs in with a password, which sshd takes no more" in told


@pytest.mark.parametrize(
    "words", [("upgrade", "SERVICE=redis"), ("restore", "SERVICE=redis"), ("rotate", "SECRET=etcd/root")]
)
def test_no_operation_takes_a_server_of_others_for_a_member(lived: RunningLab, words: tuple[str, str]) -> None:
    done = lived.make(*words)
    assert done.returncode != 0
    assert "the data in /var/lib/redis are of a server that the site has not set up" in done.stdout
    assert "Record the start" not in done.stdout
    assert lived.run("data-b1", "redis-cli dbsize") == "1000\n"
