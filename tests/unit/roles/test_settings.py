# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site's settings of a program win over a role's, or they are refused by name."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import patroni
from tests.roles import shown, site

pytestmark = pytest.mark.ansible

POSTGRESQL = "{{ __postgresql_dynamic.postgresql.parameters }}"
SERVICES = {
    "postgresql": (POSTGRESQL, ["etcd", "postgresql"]),
    "redis": ("{{ __redis_dynamic }}", ["redis"]),
    "kubernetes_node": ("{{ __kubernetes_node_kubelet }}", ["kubernetes_node", "kubernetes"]),
}


@pytest.mark.parametrize(
    ("role", "variable", "given"),
    [
        ("postgresql", "postgresql_parameters", {"SSL": "off"}),
        ("postgresql", "postgresql_parameters", {"archive_command": "cp %p /mnt/%f"}),
        ("redis", "redis_settings", {"port": 6379}),
        ("redis", "redis_settings", {"masterauth": "x"}),
        ("kubernetes_node", "kubernetes_node_kubelet_extra", {"cgroupDriver": "cgroupfs"}),
    ],
)
def test_what_a_role_needs_is_refused_by_name(tmp_path: Path, role: str, variable: str, given: dict[str, Any]) -> None:
    show, services = SERVICES[role]
    stores = {"postgresql_backup_stores": [{"name": "store"}]}
    said = shown(tmp_path, role, site(*services), {"it": show}, **{variable: given}, **stores)["it"]
    assert f"{variable}.{next(iter(given))}: the role sets this itself" in said


def test_parameters_of_postgresql_win(tmp_path: Path) -> None:
    given = {"wal_level": "logical", "wal_keep_size": "1GB", "max_connections": 300, "archive_command": "cp %p /mnt/%f"}
    shows = {"all": POSTGRESQL, "file": "etc/patroni/config.yml.j2"}
    known = shown(tmp_path, "postgresql", site("etcd", "postgresql"), shows, postgresql_parameters=given)
    assert given.items() <= dict(known["all"]).items()
    assert known["all"]["hot_standby_feedback"] == "on"
    (own,) = re.findall(r"^  parameters: (.*)$", known["file"], re.M)
    assert not given.keys() & yaml.safe_load(own).keys()


def test_pgaudit_stands_beside_a_site_s_own_libraries(tmp_path: Path) -> None:
    given = {"postgresql_audit": "ddl, role", "postgresql_parameters": {"shared_preload_libraries": "timescaledb"}}
    known = shown(tmp_path, "postgresql", site("etcd", "postgresql"), {"all": POSTGRESQL}, **given)
    assert known["all"]["shared_preload_libraries"] == "timescaledb,pgaudit"
    assert known["all"]["pgaudit.log"] == "ddl,role"
    patroni.check({"postgresql": {"parameters": known["all"]}})


def test_members_have_pgaudit_before_a_site_wants_it(tmp_path: Path) -> None:
    """A run with --limit turns it on for all of them, and one without the package would not start again."""
    shows = {"members": "{{ __postgresql_packages }}", "drill": "{{ __postgresql_server_packages }}"}
    known = shown(tmp_path, "postgresql", site("etcd", "postgresql"), shows)
    assert ["postgresql-17-pgaudit" in packages for packages in known.values()] == [True, True]


def test_a_password_with_quotes_for_pgbouncer(tmp_path: Path) -> None:
    """pgbouncer.org, Authentication file format: a double quote is written twice."""
    show = {"file": "etc/pgbouncer/userlist.txt.j2"}
    known = shown(tmp_path, "postgresql", site("etcd", "postgresql"), show, postgresql_pgbouncer_password='q"uo"te')
    assert known["file"].endswith(' "q""uo""te"\n')


def test_passwords_of_redis_stay_text(tmp_path: Path) -> None:
    """Root's shell reads one of the files."""
    shows = {"shell": "etc/holdfast/redis/cli.env.j2", "server": "etc/redis/holdfast-running.conf.j2"}
    passwords = {"redis_admin_passwords": ["fish&chips 'n' 5"], "redis_replica_password": 'k9 "plum\\é'}
    known = shown(tmp_path, "redis", site("redis"), shows, **passwords)
    (tmp_path / "cli.env").write_text(known["shell"])
    script = f'. {tmp_path}/cli.env; printf %s "$REDISCLI_AUTH"'
    done = subprocess.run(["sh", "-c", script], capture_output=True, text=True, check=True)
    assert (done.stdout, done.stderr) == ("fish&chips 'n' 5", "")
    assert r'''masterauth "k9 \"plum\\é"''' in known["server"].splitlines()


def test_the_password_of_etcd_s_root_stays_text(tmp_path: Path) -> None:
    """systemd reads the file, with the rules of shells."""
    show = {"file": "etc/holdfast/etcd/etcdctl.env.j2"}
    known = shown(tmp_path, "etcd", site("etcd"), show, etcd_root_password="fish&chips 'n' \\ 5")
    (tmp_path / "env").write_text(known["file"])
    script = f'. {tmp_path}/env; printf %s "$ETCDCTL_USER"'
    done = subprocess.run(["sh", "-c", script], capture_output=True, text=True, check=True)
    assert done.stdout == "root:fish&chips 'n' \\ 5"


@pytest.mark.parametrize(
    ("password", "said"),
    [
        ("fish #5", "\ndefault_pass = 'fish #5'\n"),
        ("it's 5", "\ndefault_pass = it's 5\n"),
        ("it's #5", "rabbitmq/admin: has both ' and #"),
    ],
)
def test_the_first_password_of_rabbitmq_stays_text(tmp_path: Path, password: str, said: str) -> None:
    show = {"file": "etc/rabbitmq/conf.d/10-first-start.conf.j2"}
    assert said in shown(tmp_path, "rabbitmq", site("etcd", "rabbitmq"), show, rabbitmq_admin_password=password)["file"]


HOSTS = {"hosts": {"db1": {"address": "10.0.1.11", "zone": "a", "__base_host_keys": {"files": []}}}}
ORDINARY = {"all": {"children": {"etcd": HOSTS, "postgresql": HOSTS}}}


@pytest.mark.parametrize(
    ("role", "file", "given", "line"),
    [
        ("base", "ssh/sshd_config.d/10-holdfast.conf.j2", {"base_ssh_root": False}, "PermitRootLogin no"),
        ("base", "chrony/chrony.conf.j2", {"base_time_servers": "a.example, b.x"}, "pool b.x iburst maxsources 2"),
        ("base", "systemd/journald.conf.d/10-holdfast.conf.j2", {"base_journal_size": "1 gb"}, "SystemMaxUse=1G"),
        ("base", "sysctl.d/60-holdfast.conf.j2", {"base_sysctl_network": {"net.x": True}}, "net.x = 1"),
        ("postgresql", "patroni/config.yml.j2", {"postgresql_synchronous_mode": False}, "    synchronous_mode: false"),
        ("redis", "holdfast/redis/cli.env.j2", {"redis_admin_passwords": "a,b"}, "REDISCLI_AUTH=a,b"),
    ],
)
def test_what_ordinary_inventories_hand_over(
    tmp_path: Path, role: str, file: str, given: dict[str, Any], line: str
) -> None:
    """Nothing brings their variables into form before the role reads them."""
    assert line in shown(tmp_path, role, ORDINARY, {"file": f"etc/{file}"}, **given)["file"].splitlines()


@pytest.mark.parametrize(("members", "probe"), [(1, "/primary"), (3, "/replica?lag=16MB")])
def test_who_answers_at_the_port_for_replicas(tmp_path: Path, members: int, probe: str) -> None:
    """A lone member does, or who reads there would find nobody."""
    inventory = site("etcd", "postgresql")
    del inventory["pools"]["data"]["hosts"][members:]
    known = shown(tmp_path, "postgresql", inventory, {"file": "etc/haproxy/haproxy.cfg.j2"})
    assert re.findall(r"uri (\S+)", known["file"]) == ["/primary", probe]
