# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site's settings for a service override the role's, or are rejected with an error that names them."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import patroni
from tests.roles import evaluate_in_role, site

pytestmark = pytest.mark.ansible

POSTGRESQL = "{{ __postgresql_dynamic.postgresql.parameters }}"
SERVICES = {
    "postgresql": (POSTGRESQL, ["etcd", "postgresql"]),
    "redis": ("{{ __redis_dynamic }}", ["redis"]),
    "kubernetes_node": ("{{ __kubernetes_node_kubelet }}", ["kubernetes_node", "kubernetes"]),
}


@pytest.mark.parametrize(
    ("role", "variable", "overrides"),
    [
        ("postgresql", "postgresql_parameters", {"SSL": "off"}),
        ("postgresql", "postgresql_parameters", {"archive_command": "cp %p /mnt/%f"}),
        ("redis", "redis_settings", {"port": 6379}),
        ("redis", "redis_settings", {"masterauth": "x"}),
        ("kubernetes_node", "kubernetes_node_kubelet_extra", {"cgroupDriver": "cgroupfs"}),
    ],
)
def test_override_of_a_role_managed_setting_is_rejected_by_name(
    tmp_path: Path, role: str, variable: str, overrides: dict[str, Any]
) -> None:
    template, services = SERVICES[role]
    stores = {"postgresql_backup_stores": [{"name": "store"}]}
    output = evaluate_in_role(tmp_path, role, site(*services), {"file": template}, **{variable: overrides}, **stores)[
        "file"
    ]
    assert f"{variable}.{next(iter(overrides))}: reserved by the role" in output


def test_site_postgresql_parameters_override_the_role_defaults(tmp_path: Path) -> None:
    overrides = {
        "wal_level": "logical",
        "wal_keep_size": "1GB",
        "max_connections": 300,
        "archive_command": "cp %p /mnt/%f",
    }
    templates = {"all": POSTGRESQL, "file": "etc/patroni/config.yml.j2"}
    rendered = evaluate_in_role(
        tmp_path, "postgresql", site("etcd", "postgresql"), templates, postgresql_parameters=overrides
    )
    assert overrides.items() <= dict(rendered["all"]).items()
    assert rendered["all"]["hot_standby_feedback"] == "on"
    (local_parameters,) = re.findall(r"^  parameters: (.*)$", rendered["file"], re.M)
    assert not overrides.keys() & yaml.safe_load(local_parameters).keys()


def test_pgaudit_is_appended_to_the_site_shared_preload_libraries(tmp_path: Path) -> None:
    overrides = {"postgresql_audit": "ddl, role", "postgresql_parameters": {"shared_preload_libraries": "timescaledb"}}
    rendered = evaluate_in_role(tmp_path, "postgresql", site("etcd", "postgresql"), {"all": POSTGRESQL}, **overrides)
    assert rendered["all"]["shared_preload_libraries"] == "timescaledb,pgaudit"
    assert rendered["all"]["pgaudit.log"] == "ddl,role"
    patroni.check({"postgresql": {"parameters": rendered["all"]}})


def test_pgaudit_is_installed_even_when_auditing_is_off(tmp_path: Path) -> None:
    """A run with --limit enables pgaudit on all members, and a member without the package would fail to restart."""
    templates = {"members": "{{ __postgresql_packages }}", "drill": "{{ __postgresql_server_packages }}"}
    rendered = evaluate_in_role(tmp_path, "postgresql", site("etcd", "postgresql"), templates)
    assert ["postgresql-17-pgaudit" in packages for packages in rendered.values()] == [True, True]


def test_quotes_in_a_pgbouncer_password_are_escaped(tmp_path: Path) -> None:
    """pgbouncer.org, Authentication file format: a double quote is written twice."""
    template = {"file": "etc/pgbouncer/userlist.txt.j2"}
    rendered = evaluate_in_role(
        tmp_path, "postgresql", site("etcd", "postgresql"), template, postgresql_pgbouncer_password='q"uo"te'
    )
    assert rendered["file"].endswith(' "q""uo""te"\n')


def test_special_characters_in_redis_passwords_are_quoted(tmp_path: Path) -> None:
    """A root shell sources one of the files."""
    templates = {"shell": "etc/holdfast/redis/cli.env.j2", "server": "etc/redis/holdfast-running.conf.j2"}
    passwords = {"redis_admin_passwords": ["fish&chips 'n' 5"], "redis_replica_password": 'k9 "plum\\é'}
    rendered = evaluate_in_role(tmp_path, "redis", site("redis"), templates, **passwords)
    (tmp_path / "cli.env").write_text(rendered["shell"])
    script = f'. {tmp_path}/cli.env; printf %s "$REDISCLI_AUTH"'
    result = subprocess.run(["sh", "-c", script], capture_output=True, text=True, check=True)
    assert (result.stdout, result.stderr) == ("fish&chips 'n' 5", "")
    assert r'''masterauth "k9 \"plum\\é"''' in rendered["server"].splitlines()


def test_special_characters_in_the_etcd_root_password_are_quoted(tmp_path: Path) -> None:
    """systemd parses the file with shell quoting rules."""
    template = {"file": "etc/holdfast/etcd/etcdctl.env.j2"}
    rendered = evaluate_in_role(tmp_path, "etcd", site("etcd"), template, etcd_root_password="fish&chips 'n' \\ 5")
    (tmp_path / "env").write_text(rendered["file"])
    script = f'. {tmp_path}/env; printf %s "$ETCDCTL_USER"'
    result = subprocess.run(["sh", "-c", script], capture_output=True, text=True, check=True)
    assert result.stdout == "root:fish&chips 'n' \\ 5"


@pytest.mark.parametrize(
    ("password", "output"),
    [
        ("fish #5", "\ndefault_pass = 'fish #5'\n"),
        ("it's 5", "\ndefault_pass = it's 5\n"),
        ("it's #5", "rabbitmq/admin: contains both ' and #"),
    ],
)
def test_initial_rabbitmq_password_is_quoted_or_rejected(tmp_path: Path, password: str, output: str) -> None:
    template = {"file": "etc/rabbitmq/conf.d/10-first-start.conf.j2"}
    assert (
        output
        in evaluate_in_role(tmp_path, "rabbitmq", site("etcd", "rabbitmq"), template, rabbitmq_admin_password=password)[
            "file"
        ]
    )


HOSTS = {"hosts": {"db1": {"address": "10.0.1.11", "zone": "a", "__base_host_keys": {"files": []}}}}
PLAIN_INVENTORY = {"all": {"children": {"etcd": HOSTS, "postgresql": HOSTS}}}


@pytest.mark.parametrize(
    ("role", "file", "overrides", "line"),
    [
        ("base", "ssh/sshd_config.d/10-holdfast.conf.j2", {"base_ssh_root": False}, "PermitRootLogin no"),
        ("base", "chrony/chrony.conf.j2", {"base_time_servers": "a.example, b.x"}, "pool b.x iburst maxsources 2"),
        ("base", "systemd/journald.conf.d/10-holdfast.conf.j2", {"base_journal_size": "1 gb"}, "SystemMaxUse=1G"),
        ("base", "sysctl.d/60-holdfast.conf.j2", {"base_sysctl_network": {"net.x": True}}, "net.x = 1"),
        ("postgresql", "patroni/config.yml.j2", {"postgresql_synchronous_mode": False}, "    synchronous_mode: false"),
        ("redis", "holdfast/redis/cli.env.j2", {"redis_admin_passwords": "a,b"}, "REDISCLI_AUTH=a,b"),
    ],
)
def test_roles_accept_raw_values_from_a_plain_inventory(
    tmp_path: Path, role: str, file: str, overrides: dict[str, Any], line: str
) -> None:
    """Nothing normalizes the variables of a plain inventory before the role reads them."""
    assert (
        line
        in evaluate_in_role(tmp_path, role, PLAIN_INVENTORY, {"file": f"etc/{file}"}, **overrides)["file"].splitlines()
    )


@pytest.mark.parametrize(("members", "probe"), [(1, "/primary"), (3, "/replica?lag=16MB")])
def test_replica_port_routes_to_the_primary_only_in_a_one_member_cluster(
    tmp_path: Path, members: int, probe: str
) -> None:
    """A single member must serve the replica port, or read-only clients would have no backend."""
    inventory = site("etcd", "postgresql")
    del inventory["pools"]["data"]["hosts"][members:]
    rendered = evaluate_in_role(tmp_path, "postgresql", inventory, {"file": "etc/haproxy/haproxy.cfg.j2"})
    assert re.findall(r"uri (\S+)", rendered["file"]) == ["/primary", probe]
