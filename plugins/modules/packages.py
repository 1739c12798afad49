#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: packages
short_description: Install a service's packages without starting the service
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Installs what is missing in one call and starts nothing. The service starts once it has its configuration.
  - What a host has to be for the service is checked first, as O(requires) says.
  - A package that is installed is left as it is, whatever its version; versions change through the V(upgrade) verb of
    a role.
  - Complete in check mode on a host where nothing is installed, and where the package lists are missing.
attributes:
  check_mode:
    support: full
    description: Says which packages would be installed.
  diff_mode:
    support: none
    description: Packages have no diff.
options:
  names:
    description:
      - Packages that have to be there. A name can say which version to install, as apt writes it.
    type: list
    elements: str
    required: true
  before:
    description:
      - Files that a package reads while it is being installed; a path and its content each.
      - They are written only when something has to be installed. What somebody else has in their places is back after
        that. A bundle owns them afterwards, if anything does.
    type: dict
    default: {}
  pins:
    description:
      - By package, the only version (V(8.19.4)) or series (V(8.19)) that apt may choose from now on. An empty value
        removes the pin.
      - A pin never changes an installed package, and a version in O(names) overrides it.
    type: dict
    default: {}
  defer:
    description:
      - Install nothing, and return RV(missing) and RV(versions). For roles that choose a version before they install.
    type: bool
    default: false
  users:
    description:
      - System users that have to be there, each with a group of its name. For programs that come without a package,
        which would make them.
    type: list
    elements: str
    default: []
  data:
    description:
      - Which version the service's data on the host have to be of, when there are any. Packages of another major
        version can't run them, and nothing is installed then; nor where their directory is a mount point without data.
    type: dict
    suboptions:
      files:
        description: Pattern of the files in which the data tell their version.
        type: str
        required: true
      version:
        description: The version that the packages are for.
        type: str
        required: true
      key:
        description: The variable that asks for it, for the message.
        type: str
        required: true
  requires:
    description: What the host has to be. If it is not, nothing is changed, and all that it lacks is told.
    type: dict
    suboptions:
      kernel:
        description: The oldest version of the kernel.
        type: str
        default: ''
      memory:
        description: Memory in MiB.
        type: int
        default: 0
      swap:
        description: Whether the host may have swap.
        type: bool
        default: true
      controllers:
        description: Controllers of cgroups, of either version.
        type: list
        elements: str
        default: []
      modules:
        description:
          - Kernel modules, each with a path that is there when it is in force. One that can be loaded is enough.
        type: dict
        default: {}
      ports:
        description: TCP ports that nobody may listen on as long as packages are missing.
        type: list
        elements: int
        default: []
      files:
        description: Files that a service has open.
        type: int
        default: 0
      maps:
        description: Areas of memory that one process maps (C(vm.max_map_count)). A host that can raise it has them.
        type: int
        default: 0
      unit:
        description: The service's own unit. While it runs, who listens on O(requires.ports) is the service itself.
        type: str
        default: ''
  mark:
    description: Private. What this module keeps its answer under, so that the next run need not ask.
    type: str
    default: ''
"""

EXAMPLES = r"""
- name: Install the packages
  holdfast.platform.packages:
    names: [postgresql-17, patroni]
    before:
      /etc/postgresql-common/createcluster.d/holdfast.conf: "create_main_cluster = false\n"
"""

RETURN = r"""
installed:
  description: The packages that were set up, with what they needed.
  type: list
  elements: str
  returned: always
missing:
  description: The packages that are not installed.
  type: list
  elements: str
  returned: with O(defer=true)
versions:
  description: The version of each package that the host has.
  type: dict
  returned: with O(defer=true)
users:
  description: The users that were made.
  type: list
  elements: str
  returned: always
data:
  description: Whether the host has data of the service; false when O(data) does not say how to tell.
  type: bool
  returned: always
"""

import dataclasses

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import member
from ansible_collections.holdfast.platform.plugins.module_utils._host import packages, requirements, settled
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "names": {"type": "list", "elements": "str", "required": True},
            "before": {"type": "dict", "default": {}},
            "pins": {"type": "dict", "default": {}},
            "defer": {"type": "bool", "default": False},
            "users": {"type": "list", "elements": "str", "default": []},
            "data": {
                "type": "dict",
                "options": {
                    "files": {"type": "str", "required": True},
                    "version": {"type": "str", "required": True},
                    "key": {"type": "str", "required": True, "no_log": False},
                },
            },
            "requires": {
                "type": "dict",
                "options": {
                    "kernel": {"type": "str", "default": ""},
                    "memory": {"type": "int", "default": 0},
                    "swap": {"type": "bool", "default": True},
                    "controllers": {"type": "list", "elements": "str", "default": []},
                    "modules": {"type": "dict", "default": {}},
                    "ports": {"type": "list", "elements": "int", "default": []},
                    "files": {"type": "int", "default": 0},
                    "maps": {"type": "int", "default": 0},
                    "unit": {"type": "str", "default": ""},
                },
            },
            "mark": {"type": "str", "default": "", "no_log": True},
        },
        supports_check_mode=True,
    )
    try:
        data = bool(module.params["data"]) and packages.insist(**module.params["data"])
        wanted = packages.read_missing(module.params["names"])
        if module.params["requires"]:
            unit, options = module.params["requires"]["unit"], dict(module.params["requires"])
            del options["unit"]
            requires = requirements.Wanted(**options)
            # Later the service itself listens there.
            if not wanted or (unit and member.read_units([unit])[0].runs):
                requires = dataclasses.replace(requires, ports=())
            problems = requirements.judge(requires, requirements.read(requires))
            if problems:
                module.fail_json(msg="nothing was changed: " + "; ".join(problems), problems=problems)
        if not module.check_mode:
            packages.allow_services()  # a run that was killed while it installed may have forbidden them
            packages.put_back(module.params["before"])
        pinned = packages.pin(module.params["pins"], check=module.check_mode)
        if module.params["defer"]:
            versions = packages.read_versions(module.params["names"])
            module.exit_json(changed=bool(pinned), installed=[], users=[], data=data, missing=wanted, versions=versions)
        # Before the packages: a vendor's own script takes those that are there.
        users = packages.add_users(module.params["users"], check=module.check_mode)
        installed: list[str] = []
        if wanted:
            with packages.in_place({} if module.check_mode else module.params["before"]):
                installed = packages.install(wanted, check=module.check_mode)
    except Failed as error:
        module.fail_json(msg=str(error))
    result = {"installed": installed, "users": users, "data": data}
    # What a host has to be can change without a file that tells.
    if not (wanted or users or module.check_mode or module.params["requires"] or module.params["pins"]):
        files = [module.params["data"]["files"]] if module.params["data"] else []
        settled.leave(module.params["mark"], result, [*settled.ACCOUNTS, *packages.RESTS_ON], files)
    module.exit_json(changed=bool(wanted or users or pinned), **result)


if __name__ == "__main__":
    main()
