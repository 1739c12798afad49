# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pure logic for which Kubernetes upgrade paths are allowed."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from .._host.version import parse

#: How many minor versions a kubelet may lag behind an API server (kubernetes.io, Version Skew Policy, "kubelet").
KUBELET_SKEW = 3

#: The API server metric that records requests to API versions that a later release removes.
_REMOVED = re.compile(r"(?m)^apiserver_requested_deprecated_apis\{([^}]*)\} 1$")


@dataclass(frozen=True)
class ClusterVersions:
    """The versions in a cluster.

    servers: by URL, empty if unreachable; kubelets: by node; cluster: the version in kubeadm's configuration;
    drained: nodes that an upgrade drained; removed: APIs in use that a later release removes.
    """

    servers: Mapping[str, str]
    kubelets: Mapping[str, str]
    cluster: str = ""
    drained: Sequence[str] = ()
    removed: Mapping[str, str] = field(default_factory=dict)

    def outdated_nodes(self, target: str) -> list[str]:
        """Return the nodes that need an upgrade to the target version, or whose upgrade was interrupted."""
        return sorted(name for name, version in self.kubelets.items() if version != target or name in self.drained)

    def outdated_servers(self, target: str) -> list[str]:
        """Return the API servers that need an upgrade to the target version."""
        return sorted(url for url, version in self.servers.items() if version != target)


def upgrade_blockers(target: str, versions: ClusterVersions) -> list[str]:
    """Return why the cluster cannot be upgraded to the target version; empty if it can."""
    target_version = parse(target)
    reasons = [f"{url} does not respond" for url, version in versions.servers.items() if not version]
    for url, version in versions.servers.items():
        if version and parse(version) > target_version:
            reasons.append(f"{url} runs {version}, and Kubernetes cannot be downgraded: the lock file has {target}")
        elif version and parse(version)[:2] < (target_version[0], target_version[1] - 1):
            step = f"v{target_version[0]}.{parse(version)[1] + 1}"
            reasons.append(
                f"{url} runs {version}, and minor versions cannot be skipped: upgrade to {step} before {target}"
            )
    for name, version in versions.kubelets.items():
        if parse(version) > target_version:
            reasons.append(f"the kubelet on {name} runs {version}, and must not be newer than an API server")
        elif parse(version)[1] < target_version[1] - KUBELET_SKEW:
            reasons.append(
                f"the kubelet on {name} runs {version}, more than {KUBELET_SKEW} minor versions behind {target}: "
                "upgrade that node first"
            )
    return reasons


def apis_removed_by(versions: ClusterVersions, target: str) -> list[str]:
    """Return the APIs in use that the target version no longer serves."""
    target_version = parse(target)[:2]
    return sorted(api for api, release in versions.removed.items() if parse(f"{release}.0")[:2] <= target_version)


def removed_apis(metrics: str) -> dict[str, str]:
    """Map each deprecated API in use to the release that removes it, such as 1.37, from API server metrics."""
    removals = {}
    for labels in _REMOVED.findall(metrics):
        label_values = dict(re.findall(r'(\w+)="([^"]*)"', labels))
        if label_values.get("removed_release"):
            parts = [label_values.get(label) for label in ("group", "version", "resource")]
            name = "/".join(filter(None, parts))
            removals[name] = label_values["removed_release"]
    return removals
