# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that people had before become the site's, with all that was in them."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator

import pytest

from tests.integration.conftest import ROOT, RunningLab, new_lab
from tests.integration.newcomer import instructions
from tests.runs import good, unchanged

pytestmark = pytest.mark.full  # hosts that others lived on take minutes to make

SHOP = "cd / && runuser -u postgres -- psql -Atc 'SELECT count(*) FROM orders' shop"
GERMAN = ("-e", "postgresql_packages=locales-all")
KEYS = "/usr/local/lib/holdfast/redis/cli dbsize"
COUNT = "etcdctl get --prefix shop/ --count-only --write-out fields | grep Count"
ALL = '"Count" : 100\n'
#: A server with keys, as the package sets it up; then what docs/operations/adopt.md says.
OLD_ETCD = f"""
apt-get install -qq -y etcd-server etcd-client >/dev/null 2>&1
systemctl start etcd
seq 100 | xargs -I@ etcdctl put shop/@ @ >/dev/null
{COUNT}
"""
BRING_KEYS = """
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
#: What the page tells people to type before `holdfast deploy`.
READY = instructions((ROOT / "docs/operations/assess.md").read_text(encoding="utf-8").partition("clears the way")[2])[
    :-1
]


@pytest.fixture(scope="module")
def lived() -> Iterator[RunningLab]:
    with new_lab("adopt", "LIVED=1") as lab:
        for _, command in READY:
            good(lab.command("sh", "-c", command.replace(".lab/holdfast", str(lab.lab.home)), LAB=lab.name))
        assert lab.run("data-c1", OLD_ETCD) == ALL
        yield lab


def site(lab: RunningLab, *arguments: str) -> subprocess.CompletedProcess[str]:
    """The site as far as the two servers need it."""
    wiki = {"port": 8080, "protocol": "tcp", "sources": [lab.address("app-c1")]}
    return lab.play(
        ROOT / "playbooks/site.yml", "--tags", "base,etcd,backup_store,postgresql,redis",
        "-e", "site_adopt=data-a1/postgresql,data-b1/redis", "-e", "site_give_up=data-c1/firewall,data-c1/etcd",
        "-e", json.dumps({"base_firewall_flows": [wiki]}),
        *arguments,
    )  # fmt: skip


def test_an_etcd_is_replaced_only_when_somebody_names_it(lived: RunningLab) -> None:
    refused = site(lived, "-e", "site_give_up=data-c1/firewall")
    assert refused.returncode != 0
    said = " ".join(refused.stdout.split())
    assert "Etcd has data here that are not ours: /var/lib/etcd/default, " in said
    assert "run again with site_give_up=data-c1/etcd (holdfast: --confirm-data-loss data-c1/etcd)" in said
    assert "--confirm-data-loss data-c1/firewall" not in said
    assert lived.run("data-c1", COUNT) == ALL


def test_what_can_not_be_taken_along_is_told_and_the_server_goes_on(lived: RunningLab) -> None:
    ask = "cd / && runuser -u postgres -- psql -qc "
    lived.run("data-a1", f"install -d -o postgres /srv/fast && {ask} \"CREATE TABLESPACE fast LOCATION '/srv/fast'\"")
    refused = site(lived)
    assert refused.returncode != 0
    assert "nothing was changed, because it has tablespaces, fast: " in refused.stdout
    assert "members lack what its databases need (data-b1: de_DE.utf8; data-c1: de_DE.utf8)" in refused.stdout
    assert lived.run("data-a1", SHOP) == "1000\n"
    assert lived.run("data-b1", "redis-cli dbsize") == "1000\n"
    lived.run("data-a1", f"{ask} 'DROP TABLESPACE fast'")


def test_the_site_begins_with_their_data(lived: RunningLab) -> None:
    lived.run("data-b1", "redis-cli set late yes")  # after its last snapshot
    good(site(lived, *GERMAN))
    for host in ("data-a1", "data-b1", "data-c1"):
        assert lived.run(host, SHOP) == "1000\n"
        assert lived.run(host, KEYS) == "1001\n"
    assert lived.run("data-a1", "cat /var/lib/postgresql/17/main/PG_VERSION") == "17\n"  # the way back
    good(lived.play(ROOT / "playbooks/verify.yml", "--tags", "postgresql,redis"))


def test_a_container_of_docker_serves_those_whom_the_inventory_names(lived: RunningLab) -> None:
    lived.run("backup-b1", "systemctl restart nftables")
    url = f"http://{lived.address('backup-b1')}:8080"
    ask = f"python3 -c \"import urllib.request as u; print(u.urlopen('{url}', timeout=5).read())\" 2>&1; true"
    assert "our wiki" in lived.run("app-c1", ask)
    assert "timed out" in lived.run("data-a1", ask)


def test_a_provider_s_password_of_root_opens_nothing_any_more(lived: RunningLab) -> None:
    assert {"permitrootlogin no", "passwordauthentication no"} <= {*lived.run("spare-b1", "sshd -T").splitlines()}


def test_keys_of_an_old_etcd_come_over_by_hand(lived: RunningLab) -> None:
    assert lived.run("data-c1", BRING_KEYS).endswith(ALL)


def test_the_same_command_again_changes_nothing(lived: RunningLab) -> None:
    unchanged(site(lived, *GERMAN))
    unchanged(site(lived, *GERMAN, "--check"))
