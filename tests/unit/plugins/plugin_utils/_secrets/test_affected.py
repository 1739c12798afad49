# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which services in the collection's catalog are affected by the rotation of a secret."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.affected import (
    affected_services,
    excluded_clusters,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue

SERVICES = catalogue.load(check=False).services


@pytest.mark.parametrize(
    ("secrets", "services"),
    [
        pytest.param([], [], id="no secrets"),
        pytest.param(["redis/app_cache"], ["credentials", "redis"], id="application password"),
        pytest.param(
            ["postgresql/etcd"], ["credentials", "etcd", "postgresql"], id="one service's user in another service"
        ),
        pytest.param(["postgresql/superuser"], ["credentials", "postgresql"], id="a service's own user"),
        pytest.param(
            ["redis/backup_ssh"], ["backup_store", "credentials", "redis"], id="SSH key for the backup stores"
        ),
        pytest.param(["shop/app"], ["credentials"], id="secret of an application with its own service"),
        pytest.param(["redis/admin", "etcd/root"], ["credentials", "etcd", "redis"], id="two secrets of two services"),
    ],
)
def test_rotation_affects_the_services_that_own_or_use_the_secret(secrets: list[str], services: list[str]) -> None:
    delivering = ["kubernetes_apps"] if secrets else []  # like credentials, it can have any secret
    assert affected_services(secrets, SERVICES) == sorted(services + delivering)


def test_ca_rotation_affects_every_service_that_supports_rotation() -> None:
    assert affected_services(["pki/intermediate"], SERVICES) == sorted(s for s in SERVICES if SERVICES[s].rotates)


def test_backup_store_host_key_affects_every_service_with_backups() -> None:
    affected = affected_services(["backup_store/host_key"], SERVICES)
    assert {"backup_store", *(s for s in SERVICES if SERVICES[s].backup)} <= set(affected)


def test_certificate_renewal_affects_services_with_certificates() -> None:
    affected = affected_services([], SERVICES, certificates=True)
    assert affected == sorted(s for s in SERVICES if SERVICES[s].certificates)


@pytest.mark.parametrize(
    ("secret", "hosts", "clusters"),
    [
        pytest.param("postgresql/superuser", ["app1"], ["postgresql"], id="the owner"),
        pytest.param("postgresql/etcd", ["db1"], ["etcd"], id="the service that has the user"),
        pytest.param("postgresql/etcd", ["db2", "etcd1"], [], id="one member of each"),
        pytest.param("pki/intermediate", ["db1", "etcd1"], [], id="a service that a deployment updates"),
        pytest.param("redis/admin", ["app1"], [], id="a service without hosts"),
    ],
)
def test_a_cluster_without_a_member_in_the_run_is_excluded(secret: str, hosts: list[str], clusters: list[str]) -> None:
    groups = {"postgresql": ["db1", "db2"], "etcd": ["etcd1"], "nginx": ["app1"], "prometheus": ["app1"], "redis": []}
    assert excluded_clusters([secret], SERVICES, groups, hosts) == clusters
