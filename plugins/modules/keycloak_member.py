#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: keycloak_member
short_description: Build Keycloak on a host, or prepare its database
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
attributes:
  check_mode:
    support: partial
    description: Reports whether a build or a bootstrap is due.
    details: A build that does not exist yet is not checked for compatibility.
  diff_mode:
    support: none
    description: The module does not return a diff.
description:
  - Each version and set of options is built in a directory of its own, beside the running server.
options:
  state:
    description:
      - V(inspected) changes nothing.
      - V(built) unpacks and builds O(version), and asks Keycloak whether it can run beside the deployed build.
      - V(bootstrapped) creates or migrates the schema, and adds a temporary administrator. It does nothing while one
        of the O(members) accepts connections.
    type: str
    choices: [inspected, built, bootstrapped]
    required: true
  version:
    description: The version. By default, the deployed one.
    type: str
    default: ""
  options:
    description: Names of server options. The build fails if its version lacks one.
    type: list
    elements: str
    default: []
  checksum:
    description: A checksum of the options that need a new build when they change.
    type: str
    default: ""
  providers:
    description: Paths of JAR files to include in the build.
    type: list
    elements: path
    default: []
  configuration:
    description: The content of keycloak.conf for the new build.
    type: str
    default: ""
  java:
    description: Environment variables with the JVM's options.
    type: dict
    default: {}
  members:
    description: The base URL of each member, by name.
    type: dict
    default: {}
  secret:
    description: The temporary administrator's secret.
    type: str
    default: ""
  timeout:
    description: Seconds to wait for a build or a migration.
    type: int
    default: 3600
"""

EXAMPLES = r"""
- name: Read the deployed version
  holdfast.platform.keycloak_member:
    state: inspected
"""

RETURN = r"""
deployed:
  description: The version that the unit starts; empty on a new host.
  type: str
  returned: success
home:
  description: The directory of the build.
  type: str
  returned: success
current:
  description: Whether that build exists and is the one that the unit starts.
  type: bool
  returned: success
ready:
  description: Whether the unit is running.
  type: bool
  returned: success
incompatibility:
  description: Why all members must stop before they change to this build; empty if they need not.
  type: str
  returned: success
"""

from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import check_mode
from ..module_utils._cluster.member import read_units
from ..module_utils._host.run import Failed
from ..module_utils._keycloak import builds


def apply(params: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    """Return the module's result. Raises Failed."""
    active, tool = builds.active(), builds.Tool(params["java"], params["timeout"])
    deployed = builds.version_of(active) if active else ""
    home = builds.home_for(params["version"] or deployed, params["checksum"], params["providers"])
    changed, incompatibility = False, ""
    if params["state"] == "built":
        changed = not builds.is_complete(home)
        if changed and not check:
            tool.build(home, params["configuration"], params["options"], params["providers"])
        if active and active != home and builds.is_complete(active) and builds.is_complete(home):
            incompatibility = tool.incompatibility(active, home, params["configuration"])
    elif params["state"] == "bootstrapped":
        changed = not check_mode.is_listening(params["members"].values())
        if changed and active and not check:
            tool.create_temporary_administrator(active, params["secret"])
    return {
        "changed": changed,
        "deployed": deployed,
        "home": str(home),
        "current": home == active and builds.is_complete(home),
        "ready": read_units(["keycloak.service"])[0].is_running,
        "incompatibility": incompatibility,
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["inspected", "built", "bootstrapped"], "required": True},
            "version": {"type": "str", "default": ""},
            "options": {"type": "list", "elements": "str", "default": []},
            "checksum": {"type": "str", "default": ""},
            "providers": {"type": "list", "elements": "path", "default": []},
            "configuration": {"type": "str", "default": "", "no_log": True},
            "java": {"type": "dict", "default": {}},
            "members": {"type": "dict", "default": {}},
            "secret": {"type": "str", "default": "", "no_log": True},
            "timeout": {"type": "int", "default": 3600},
        },
        supports_check_mode=True,
    )
    try:
        result = apply(module.params, check=module.check_mode)
    except (Failed, OSError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
