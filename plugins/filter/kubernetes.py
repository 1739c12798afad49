# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters for a Kubernetes cluster: its bootstrap host, its users' kubeconfigs and its declared resources."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from ..plugin_utils._kubernetes import kubeconfig as rules
from ..plugin_utils._kubernetes.content import content
from ..plugin_utils._pki import authority
from ..plugin_utils._site.duration import parse_duration
from ..plugin_utils._site.filter_errors import filter_errors
from ..plugin_utils._site.problems import InvalidError


def bootstrap_host(states: Mapping[str, str]) -> str:
    """Return the host that bootstraps the cluster, or an empty string."""
    interrupted = sorted(host for host, state in states.items() if state == "founding")
    if interrupted:
        return interrupted[0]
    return min(states, default="") if set(states.values()) == {"unformed"} else ""


def kubeconfig(
    authorities: Sequence[str], user: str, servers: Mapping[str, str], groups: Sequence[str] = (), life: str = "12h"
) -> str:
    """Return the content of the kubeconfig file. Raises AnsibleFilterError."""
    with filter_errors(authority.PkiError, ValueError, prefix="kubeconfig: "):
        person = rules.User(user, groups, parse_duration(life))
        config = rules.build_kubeconfig(authorities, person, servers, datetime.now(UTC))
    return json.dumps(config, indent=2) + "\n"


def kubernetes_content(
    declared: Mapping[str, Any], hosts: Sequence[Mapping[str, str]], pools: Mapping[str, str]
) -> dict[str, Any]:
    """Convert the declared variables. Raises AnsibleFilterError that lists the invalid ones."""
    with filter_errors(InvalidError):
        return content(declared, hosts, pools)


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"bootstrap_host": bootstrap_host, "kubeconfig": kubeconfig, "kubernetes_content": kubernetes_content}
