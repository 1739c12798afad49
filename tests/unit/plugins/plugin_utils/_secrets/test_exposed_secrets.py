# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which secrets a compromised host exposes, according to the collection's catalog."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.exposed_secrets import exposed_paths
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue

CATALOGUE = catalogue.load(check=False)
#: The credential that every host uses to ship logs, in a site with a log backend.
LOGS = "logs/writer"
EXTRA = ("postgresql/orders", "redis/app_cache", "shop/app", "base/deploy_key", "pki/root_key")
ALL_SECRETS = [*(f"{secret.owner}/{secret.name}" for secret in CATALOGUE.secrets_of(CATALOGUE.services)), *EXTRA]


@pytest.mark.parametrize(
    ("groups", "credentials", "exposed", "not_exposed"),
    [
        pytest.param([], [], [LOGS], [path for path in ALL_SECRETS if path != LOGS], id="base services only"),
        pytest.param(
            ["etcd", "postgresql"],
            [],
            ["etcd/token", "etcd/backup_ssh", "postgresql/backup", "postgresql/superuser", "postgresql/orders"],
            ["redis/admin", "base/deploy_key", "shop/app"],
            id="data",
        ),
        pytest.param(["redis"], [], ["redis/sentinel", "redis/app_cache"], ["etcd/root"], id="Redis"),
        pytest.param(["app"], ["shop/app"], ["shop/app"], ["postgresql/orders"], id="an application"),
        pytest.param(["kubernetes_worker"], [], ["kubernetes/ca"], ["kubernetes/etcd_ca"], id="a worker"),
    ],
)
def test_compromised_host_exposes_only_the_secrets_it_uses(
    groups: list[str], credentials: list[str], exposed: list[str], not_exposed: list[str]
) -> None:
    result = exposed_paths(CATALOGUE.host_services(groups, {"logs"}), credentials, ALL_SECRETS)
    assert result[0] == "pki/ca"
    assert set(exposed) <= set(result)
    assert not set(not_exposed) & set(result)
