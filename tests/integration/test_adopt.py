# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adoption: existing servers become part of the site and keep all their data."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator

import pytest

from tests.integration.conftest import ROOT, RunningLab, new_lab
from tests.integration.newcomer import instructions
from tests.runs import assert_succeeded, assert_unchanged

pytestmark = pytest.mark.full  # hosts with existing software take minutes to create

COUNT_ORDERS = "cd / && runuser -u postgres -- psql -Atc 'SELECT count(*) FROM orders' shop"
WITH_LOCALES = ("-e", "postgresql_packages=locales-all")
COUNT_REDIS_KEYS = "/usr/local/lib/holdfast/redis/cli dbsize"
COUNT_ETCD_KEYS = "etcdctl get --prefix shop/ --count-only --write-out fields | grep Count"
ALL_ETCD_KEYS = '"Count" : 100\n'
#: Sets up a stock etcd server with keys. The next script migrates them as docs/operations/adopt.md describes.
OLD_ETCD = f"""
apt-get install -qq -y etcd-server etcd-client >/dev/null 2>&1
systemctl start etcd
seq 100 | xargs -I@ etcdctl put shop/@ @ >/dev/null
{COUNT_ETCD_KEYS}
"""
MIGRATE_KEYS = """
runuser -u etcd -- etcd --data-dir /var/lib/etcd/default --listen-peer-urls http://127.0.0.1:12380 \\
  --listen-client-urls http://127.0.0.1:12379 --advertise-client-urls http://127.0.0.1:12379 >/dev/null 2>&1 &
old=$!
. /etc/holdfast/etcd/etcdctl.env
sleep 5
cd /etc/holdfast/pki/etcd
timeout 20 etcdctl --endpoints 127.0.0.1:12379 make-mirror --dest-insecure-transport=false \\
  --dest-cacert ca.crt --dest-cert etcd.crt --dest-key etcd.key --dest-user "$ETCDCTL_USER" https://127.0.0.1:2379
kill $old
set -a
. /etc/holdfast/etcd/etcdctl.env
etcdctl get --prefix shop/ --count-only --write-out fields | grep Count
"""
#: The commands in docs/operations/assess.md that precede `holdfast deploy`.
PREPARATION = instructions(
    (ROOT / "docs/operations/assess.md").read_text(encoding="utf-8").partition("clears the way")[2]
)[:-1]


@pytest.fixture(scope="module")
def existing_lab() -> Iterator[RunningLab]:
    assert PREPARATION, "the commands were not found in docs/operations/assess.md"
    with new_lab("adopt", "LIVED=1") as lab:
        for _, command in PREPARATION:
            assert_succeeded(lab.command("sh", "-c", command.replace(".lab/holdfast", str(lab.lab.home)), LAB=lab.name))
        assert lab.run("data-c1", OLD_ETCD) == ALL_ETCD_KEYS
        yield lab


def deploy(lab: RunningLab, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Deploy only the services that the two adopted servers need."""
    wiki = {"port": 8080, "protocol": "tcp", "sources": [lab.address("app-c1")]}
    return lab.play(
        ROOT / "playbooks/site.yml", "--tags", "base,etcd,backup_store,postgresql,redis",
        "-e", "site_adopt=data-a1/postgresql,data-b1/redis",
        "-e", "site_confirm_data_loss=data-c1/firewall,data-c1/etcd",
        "-e", json.dumps({"base_firewall_flows": [wiki]}),
        *arguments,
    )  # fmt: skip


def test_existing_etcd_is_not_replaced_without_data_loss_confirmation(existing_lab: RunningLab) -> None:
    refused = deploy(existing_lab, "-e", "site_confirm_data_loss=data-c1/firewall")
    assert refused.returncode != 0
    output = " ".join(refused.stdout.split())
    assert "Etcd has unmanaged data on this host: /var/lib/etcd/default, " in output
    assert "rerun with site_confirm_data_loss=data-c1/etcd (holdfast: --confirm-data-loss data-c1/etcd)" in output
    assert "--confirm-data-loss data-c1/firewall" not in output
    assert existing_lab.run("data-c1", COUNT_ETCD_KEYS) == ALL_ETCD_KEYS


def test_refused_adoption_reports_reasons_and_leaves_servers_running(existing_lab: RunningLab) -> None:
    command_line = "cd / && runuser -u postgres -- psql -qc "
    existing_lab.run(
        "data-a1", f"install -d -o postgres /srv/fast && {command_line} \"CREATE TABLESPACE fast LOCATION '/srv/fast'\""
    )
    refused = deploy(existing_lab)
    assert refused.returncode != 0
    assert "nothing was changed, because it has tablespaces (fast): " in refused.stdout
    missing = "(data-b1: de_DE.utf8; data-c1: de_DE.utf8)"
    assert f"members lack locales or extensions that its databases need {missing}" in refused.stdout
    assert existing_lab.run("data-a1", COUNT_ORDERS) == "1000\n"
    assert existing_lab.run("data-b1", "redis-cli dbsize") == "1000\n"
    existing_lab.run("data-a1", f"{command_line} 'DROP TABLESPACE fast'")


def test_adoption_copies_postgresql_and_redis_data_to_all_members(existing_lab: RunningLab) -> None:
    existing_lab.run("data-b1", "redis-cli set late yes")  # after its last snapshot
    assert_succeeded(deploy(existing_lab, *WITH_LOCALES))
    for host in ("data-a1", "data-b1", "data-c1"):
        assert existing_lab.run(host, COUNT_ORDERS) == "1000\n"
        assert existing_lab.run(host, COUNT_REDIS_KEYS) == "1001\n"
    assert existing_lab.run("data-a1", "cat /var/lib/postgresql/17/main/PG_VERSION") == "17\n"  # kept for rollback
    assert_succeeded(existing_lab.play(ROOT / "playbooks/verify.yml", "--tags", "postgresql,redis"))


def test_docker_container_is_reachable_only_from_declared_sources(existing_lab: RunningLab) -> None:
    existing_lab.run("backup-b1", "systemctl restart nftables")
    url = f"http://{existing_lab.address('backup-b1')}:8080"
    command_line = f"python3 -c \"import urllib.request as u; print(u.urlopen('{url}', timeout=5).read())\" 2>&1; true"
    assert "our wiki" in existing_lab.run("app-c1", command_line)
    assert "timed out" in existing_lab.run("data-a1", command_line)


def test_ssh_root_login_and_password_authentication_are_disabled(existing_lab: RunningLab) -> None:
    assert {"permitrootlogin no", "passwordauthentication no"} <= {
        *existing_lab.run("spare-b1", "sshd -T").splitlines()
    }


def test_keys_of_the_old_etcd_can_be_migrated_manually(existing_lab: RunningLab) -> None:
    assert existing_lab.run("data-c1", MIGRATE_KEYS).endswith(ALL_ETCD_KEYS)


def test_repeated_adoption_changes_nothing(existing_lab: RunningLab) -> None:
    assert_unchanged(deploy(existing_lab, *WITH_LOCALES))
    assert_unchanged(deploy(existing_lab, *WITH_LOCALES, "--check"))
