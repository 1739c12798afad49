# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Upgrade paths, the version of a new member, and feature flags."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._builtin import SERVICES
from ansible_collections.holdfast.platform.plugins.module_utils._cluster import upgrade
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import health, member, versions


@pytest.mark.parametrize(
    ("installed", "candidate"),
    [("4.0.5-6", "4.0.5-6+deb13u2"), ("4.0.5-6", "4.2.9-1"), ("3.13.7-1", "4.2.0-1"), ("4.2.9-1", "1:4.3.0-1")],
)
def test_supported_upgrade_is_planned(installed: str, candidate: str) -> None:
    package = upgrade.Package("rabbitmq-server", installed, candidate)
    assert upgrade.decide([package], {"rabbitmq-server": "unit"}, {"unit": 1.0}, SERVICES).units == ["unit"]


@pytest.mark.parametrize(
    ("installed", "candidate", "reason"),
    [
        ("4.0.5-6", "4.3.5-1", "latest 4.2.x first"),
        ("4.1.8-1", "4.3.0-1", "latest 4.2.x first"),
        ("3.10.8-1", "4.0.5-6", "latest 3.11.x first"),
        ("4.1.8-1", "4.0.5-6", "does not support a downgrade"),
    ],
)
def test_an_unsupported_upgrade_is_refused(installed: str, candidate: str, reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        upgrade.decide(
            [upgrade.Package("rabbitmq-server", installed, candidate)], {"rabbitmq-server": "unit"}, {}, SERVICES
        )


def test_khepri_is_optional_until_a_version_requires_it() -> None:
    flags = [{"name": name, "stability": "stable", "state": "disabled"} for name in ("khepri_db", "rabbitmq_4.2.0")]
    assert health.disabled_flags(flags) == ["rabbitmq_4.2.0"]
    assert health.disabled_flags(flags, khepri=True) == ["khepri_db", "rabbitmq_4.2.0"]
    assert not versions.needs_khepri("4.2.9-1")
    assert "rabbitmq_khepri: true" in versions.needs_khepri("4.3.0-1")


def test_a_host_joins_only_with_a_version_that_the_cluster_runs() -> None:
    member.require_version("c", "4.0.5", ["4.0.5", "4.1.8"])
    with pytest.raises(Failed, match=r"c has rabbitmq-server 4\.2\.5, but the cluster runs 4\.0\.5"):
        member.require_version("c", "4.2.5", ["4.0.5"])
