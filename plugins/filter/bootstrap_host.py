# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Select the control plane that bootstraps a cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
name: bootstrap_host
short_description: Select the host that bootstraps a Kubernetes cluster
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns the host whose bootstrap was interrupted. Otherwise returns the first host by name, if no host belongs to a
    cluster or can reach one.
options:
  _input:
    description:
      - The membership state of each host in the run, by name, as returned by M(holdfast.platform.kubernetes_member).
    type: dict
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the host that bootstraps the cluster
  ansible.builtin.debug:
    msg: "{{ {'control-a1': 'unformed', 'control-b1': 'unformed'} | holdfast.platform.bootstrap_host }}"  # control-a1
"""

RETURN = r"""
_value:
  description: The host name, or an empty string if no host should bootstrap a cluster.
  type: str
"""

from collections.abc import Callable, Mapping
from typing import Any


def bootstrap_host(states: Mapping[str, str]) -> str:
    """Return the host that bootstraps the cluster, or an empty string."""
    interrupted = sorted(host for host, state in states.items() if state == "founding")
    if interrupted:
        return interrupted[0]
    return min(states, default="") if set(states.values()) == {"unformed"} else ""


class FilterModule:
    """The filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"bootstrap_host": bootstrap_host}
