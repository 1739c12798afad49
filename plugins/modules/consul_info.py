#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: consul_info
short_description: Find the version of Consul that a host must run
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - A host with data keeps its version. A new member gets the version that the servers run, and the first members of a
    cluster get the site's version.
  - With O(upgrade=true), fails if the upgrade would downgrade servers, advance more than two release series, or make
    agents newer than the servers.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  members:
    description: The API base URL of each server, by name, such as V(https://10.77.1.11:8501).
    type: dict
    required: true
  ca:
    description: File with the CA certificates that the servers are verified against.
    type: path
    default: /etc/holdfast/ca.crt
  kind:
    description: Whether this host runs a server or a client agent.
    type: str
    choices: [server, agent]
    required: true
  version:
    description: The site's version.
    type: str
    required: true
  upgrade:
    description: Whether to check an upgrade to O(version).
    type: bool
    default: false
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Find the version for this server
  holdfast.platform.consul_info:
    members: {data-a1: "https://10.77.1.11:8501"}
    kind: server
    version: "{{ lookup('holdfast.platform.artifact', 'consul') }}"
"""

RETURN = r"""
install:
  description: The version to install. Empty if that version is already installed and its binary runs.
  type: str
  returned: without O(upgrade)
anonymous_services:
  description: Services that were registered with this host's agent without a token, if the agent still allows that.
  type: list
  elements: str
  returned: without O(upgrade)
running:
  description: The version of each running server and agent, by name.
  type: dict
  returned: with O(upgrade)
"""

import platform
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._consul import installation, releases
from ..module_utils._host.run import Failed


def inspect(params: dict[str, Any]) -> dict[str, Any]:
    """Determine the version that a normal deploy installs."""
    server = params["kind"] == "server"
    required = installation.pinned_version(server=server) or releases.for_new_member(
        params["version"], releases.running(params["members"], params["ca"]), server=server
    )
    install = "" if required == installation.version() and installation.binary_runs() else required
    return {"install": install, "anonymous_services": [] if server else installation.anonymous_services()}


def check_upgrade(params: dict[str, Any]) -> dict[str, Any]:
    """Raise Failed if the upgrade is not supported."""
    members = releases.running(params["members"], params["ca"])
    refusals = releases.server_refusals if params["kind"] == "server" else releases.agent_refusals
    if reasons := refusals(params["version"], members):
        raise Failed(f"Nothing was upgraded: {'; '.join(reasons)}")
    return {"running": {member.name: member.version for member in members}}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "members": {"type": "dict", "required": True},
            "ca": {"type": "path", "default": "/etc/holdfast/ca.crt"},
            "kind": {"type": "str", "choices": ["server", "agent"], "required": True},
            "version": {"type": "str", "required": True},
            "upgrade": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    try:
        result = (check_upgrade if module.params["upgrade"] else inspect)(module.params)
    except Failed as error:
        module.fail_json(msg=str(error))
    if names := ", ".join(result.get("anonymous_services", ())):
        module.warn(
            f"{platform.node()} still allows registration without a token, because these services were registered that "
            f"way: {names}. Give their applications a token, register them again and rerun: docs/services/consul.md"
        )
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
