# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts with existing software: the assessment reports each finding, and a deployment destroys nothing."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest

from tests.integration.conftest import ROOT, RunningLab, new_lab
from tests.lab.lab import PASSWORD
from tests.runs import assert_succeeded

pytestmark = pytest.mark.full  # hosts with existing software take minutes to create

SITE = ROOT / "playbooks/site.yml"
COUNT_ORDERS = "runuser -u postgres -- psql -Atc 'SELECT count(*) FROM orders' shop"


@pytest.fixture(scope="module")
def existing_lab() -> Iterator[RunningLab]:
    with new_lab("lived", "LIVED=1") as lab:
        yield lab


@pytest.fixture(scope="module")
def report(existing_lab: RunningLab) -> str:
    """The output of `make assess`."""
    return assert_succeeded(existing_lab.make("assess"))


@pytest.mark.parametrize(
    ("effect", "host", "finding"),
    [
        ("lost", "data-a1", "postgres listens on 5432, which PostgreSQL needs"),
        ("lost", "data-a1", "PostgreSQL has unmanaged data on this host: /var/lib/postgresql/17/main, .*MB"),
        ("lost", "data-b1", "redis-server listens on 6379, which Redis needs"),
        ("lost", "data-b1", "Redis has unmanaged data on this host: /var/lib/redis, "),
        ("lost", "data-c1", "table ip nat in /etc/nftables.conf, .* including its NAT rules"),
        ("in the way", "data-c1", "the firewall table inet filter drops traffic by default"),
        ("in the way", "data-c1", r"connections to .* come from 10\.\d+\.3\.77, not 10\.\d+\.3\.11"),
        ("in the way", "app-c1", "the firewall table ip filter drops traffic by default"),
        ("the host", "app-c1", "the sudoers configuration has an error: /etc/sudoers.d/web: bad permissions"),
        ("closed", "app-c1", "tcp 80 of nginx"),
        ("replaced", "app-c1", "/etc/hosts, without erp.example.org erp"),
        ("replaced", "data-c1", "/etc/nftables.conf$"),
        ("closed", "backup-b1", "tcp 8080 of docker-proxy"),
        (
            "in the way",
            "spare-b1",
            r"cannot be inspected: .*Permission denied.*\n.*If only root can log in, create a user",
        ),
        ("new", "app-c1", "Base$"),
        ("the host", "app-c1", "Debian .*, locale de_DE.UTF-8, cloud-init, http_proxy$"),
    ],
)
def test_assessment_reports_each_finding(report: str, effect: str, host: str, finding: str) -> None:
    assert re.search(f"^{effect} +{host} +{finding}", report, re.MULTILINE), report


def test_assessment_takes_one_round_trip_per_host_and_leaves_no_state(existing_lab: RunningLab, report: str) -> None:
    assert re.findall(r"^total +(\d+) +(\d+) +\S+ +(\d+)", report, re.MULTILINE) == [("7", "0", "7")]
    for host in existing_lab.containers:
        assert existing_lab.run(host, "ls -d /var/lib/holdfast /etc/holdfast; true") == ""


@pytest.mark.parametrize(
    ("user", "reason", "remedy"),
    [
        ("bob", "Missing sudo password", "--ask-become-pass"),
        ("nobody-here", "Permission denied", "ansible_user, ansible_ssh_private_key_file"),
    ],
)
def test_inaccessible_host_is_reported_with_reason_and_remedy(
    existing_lab: RunningLab, user: str, reason: str, remedy: str
) -> None:
    keys = "useradd -m -G sudo bob && cp -r ~deploy/.ssh ~bob/ && chown -R bob: ~bob/.ssh"
    existing_lab.run("backup-a1", f"id bob 2> /dev/null || {{ {keys}; }}")
    report = assert_succeeded(
        existing_lab.play(ROOT / "playbooks/assess.yml", "--limit", "backup-a1", "-e", f"ansible_user={user}")
    )
    assert re.search(
        rf"^in the way +backup-a1 +cannot be inspected: .*{reason}.*\n +-> .*{remedy}", report, re.MULTILINE
    ), report


def test_deployment_refuses_data_loss_before_its_first_change(existing_lab: RunningLab) -> None:
    result = existing_lab.play(SITE)
    assert result.returncode != 0
    assert "nothing was changed: " in result.stdout
    for name in ("data-a1/postgresql", "data-b1/redis", "data-c1/firewall", "app-c1/firewall"):
        assert f"rerun with site_confirm_data_loss={name} (holdfast: --confirm-data-loss {name})" in result.stdout
    assert " changed " not in result.stdout.partition("\nservice ")[0]
    assert not list((existing_lab.lab.home / "secrets").iterdir())
    assert existing_lab.run("data-b1", "ls -d /var/lib/holdfast /etc/holdfast; true") == ""


def test_existing_servers_survive_deployment_of_the_base_role(existing_lab: RunningLab) -> None:
    assert_succeeded(
        existing_lab.play(
            SITE, "--tags", "base", "--limit", "data-a1,data-b1", "-e", "site_confirm_data_loss=secrets/spare-b1"
        )
    )
    assert existing_lab.run("data-a1", COUNT_ORDERS) == "1000\n"
    assert existing_lab.run("data-b1", "redis-cli dbsize") == "1000\n"
    second_run = existing_lab.play(SITE, "--limit", "data-a1,data-b1")
    assert "redis-server listens on 6379" in second_run.stdout
    assert second_run.returncode != 0


def test_host_with_only_a_root_password_can_be_assessed(existing_lab: RunningLab) -> None:
    login = ("-e", "ansible_user=root", "--connection-password-file", str(existing_lab.lab.home / PASSWORD))
    report = assert_succeeded(existing_lab.play(ROOT / "playbooks/assess.yml", "--limit", "spare-b1", *login))
    assert "the run logs in as root, and root login will be disabled" in report
    assert "root logs in with a password, which sshd will no longer accept" in report


@pytest.mark.parametrize(
    "arguments", [("upgrade", "SERVICE=redis"), ("restore", "SERVICE=redis"), ("rotate", "SECRET=etcd/root")]
)
def test_operations_refuse_to_treat_an_unmanaged_server_as_a_member(
    existing_lab: RunningLab, arguments: tuple[str, str]
) -> None:
    result = existing_lab.make(*arguments)
    assert result.returncode != 0
    assert "the data in /var/lib/redis belongs to a server that the site does not manage" in result.stdout
    assert "Record the start" not in result.stdout
    assert existing_lab.run("data-b1", "redis-cli dbsize") == "1000\n"
