# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Allowed Kubernetes upgrade paths and version skew."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.version import parse
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import version as kube_version
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.version import ClusterVersions

METRICS = """\
# HELP apiserver_requested_deprecated_apis [STABLE] Gauge of deprecated APIs that have been requested
apiserver_requested_deprecated_apis{group="policy",removed_release="1.36",resource="budgets",version="v1beta1"} 1
apiserver_requested_deprecated_apis{group="",removed_release="",resource="endpoints",subresource="",version="v1"} 1
apiserver_requested_deprecated_apis{group="x",removed_release="1.40",resource="y",subresource="",version="v2"} 1
"""


@pytest.mark.parametrize(
    ("version", "numbers"), [("v1.36.3", (1, 36, 3)), ("3.6.8-0", (3, 6, 8)), ("v1.37.0-rc.1", (1, 37, 0))]
)
def test_version_is_parsed_into_major_minor_and_patch(version: str, numbers: tuple[int, int, int]) -> None:
    assert parse(version) == numbers


def test_invalid_version_is_named_in_the_error() -> None:
    with pytest.raises(Failed, match=r"'latest' is not a valid version; expected a version such as v1\.36\.3"):
        parse("latest")


@pytest.mark.parametrize(
    ("servers", "kubelets", "reason"),
    [
        ({"a": "v1.35.4"}, {"n": "v1.35.4"}, ""),
        ({"a": "v1.36.1"}, {"n": "v1.33.0"}, ""),
        ({"a": "v1.36.3", "b": "v1.35.4"}, {}, ""),
        ({"a": "v1.36.3"}, {"n": "v1.36.3"}, ""),
        ({"a": "v1.34.9"}, {}, "a runs v1.34.9, and minor versions cannot be skipped: upgrade to v1.35 before v1.36.3"),
        ({"a": "v1.36.4"}, {}, "a runs v1.36.4, and Kubernetes cannot be downgraded: the lock file has v1.36.3"),
        ({"a": ""}, {}, "a does not respond"),
        (
            {"a": "v1.35.4"},
            {"n": "v1.32.9"},
            "the kubelet on n runs v1.32.9, more than 3 minor versions behind v1.36.3: upgrade that node first",
        ),
        ({"a": "v1.36.3"}, {"n": "v1.37.0"}, "the kubelet on n runs v1.37.0, and must not be newer than an API server"),
    ],
)
def test_upgrade_is_checked_against_the_version_skew_policy(
    servers: dict[str, str], kubelets: dict[str, str], reason: str
) -> None:
    assert kube_version.upgrade_blockers("v1.36.3", ClusterVersions(servers, kubelets)) == ([reason] if reason else [])


def test_outdated_servers_and_outdated_or_drained_nodes_need_upgrade() -> None:
    reading = ClusterVersions(
        {"a": "v1.36.3", "b": "v1.35.4"}, {"n": "v1.35.4", "m": "v1.36.3", "o": "v1.36.3"}, drained=["o"]
    )
    assert reading.outdated_servers("v1.36.3") == ["b"]
    assert reading.outdated_nodes("v1.36.3") == ["n", "o"]


def test_used_apis_removed_in_the_target_version_are_listed() -> None:
    reading = ClusterVersions({}, {}, removed=kube_version.removed_apis(METRICS))
    assert reading.removed == {"policy/v1beta1/budgets": "1.36", "x/v2/y": "1.40"}
    assert kube_version.apis_removed_by(reading, "v1.36.3") == ["policy/v1beta1/budgets"]
    assert kube_version.apis_removed_by(reading, "v1.35.4") == []
