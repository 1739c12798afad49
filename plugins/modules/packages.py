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
  - Installs the missing packages in one call without starting any service. The service starts after it is configured.
  - The host requirements in O(requires) are checked first.
  - Installed packages are left unchanged, regardless of their version. To change versions, use the role's V(upgrade)
    entry point.
  - Check mode works even on a host that has none of the packages installed and no package lists.
attributes:
  check_mode:
    support: full
    description: Reports which packages would be installed.
  diff_mode:
    support: none
    description: Packages have no diff.
options:
  names:
    description:
      - Packages that must be installed. A name can include a version in apt syntax.
    type: list
    elements: str
    required: true
  before:
    description:
      - Files that a package reads during installation, as a mapping of path to content.
      - They are written only if a package must be installed. Existing files at these paths are restored afterward.
        After the installation, only a bundle manages these files, if anything does.
    type: dict
    default: {}
  pins:
    version_added: 0.2.0
    description:
      - By package, the only version (V(8.19.4)) or series (V(8.19)) that apt may choose from now on. An empty value
        removes the pin.
      - A pin never changes an installed package, and a version in O(names) overrides it.
    type: dict
    default: {}
  minimum:
    version_added: 1.0.0
    description:
      - The oldest versions that work. If a package must be installed and the host or its repositories have only an
        older version, the task fails and installs nothing. Not checked in check mode.
    type: list
    elements: dict
    default: []
    suboptions:
      service:
        description: The name of the service, for the error message.
        type: str
        required: true
      versions:
        description: The oldest version of each package, such as V(4.0).
        type: dict
        required: true
      repository:
        description: The vendor's repository that has newer packages, for the error message.
        type: str
        default: ''
  conflicts:
    version_added: 1.0.0
    description:
      - Packages that rule out an installation, each with the reason for the error message. Checked only if a package
        must be installed.
    type: dict
    default: {}
  repository:
    version_added: 1.0.0
    description:
      - An apt repository to add when its package is missing and no configured repository has that package.
      - It is removed again if another apt source lists the same URI. Packages from one repository share its entry.
    type: dict
    suboptions:
      package:
        description: The package that the repository provides. A version pattern can follow, as in V(loki=3.*).
        type: str
        required: true
      source:
        description:
          - C(uris), C(suites), C(components) (default V(main)), C(key) (an armored public key or its URL) and
            C(fingerprint). apt trusts only the key with that fingerprint. An empty mapping removes the repository.
        type: dict
        required: true
      variable:
        description: The name of the variable that sets O(repository.source), for error messages.
        type: str
        required: true
      refresh:
        description: Add the repository and read its key again even if the package is installed, as before an upgrade.
        type: bool
        default: false
  defer:
    version_added: 0.2.0
    description:
      - Install nothing, and return RV(missing) and RV(versions). For roles that choose a version before they install.
      - O(repository), O(pins) and O(users) still apply.
    type: bool
    default: false
  users:
    version_added: 0.2.0
    description:
      - System users that must exist, each with a group of the same name. Use this for software that has no package to
        create its user.
    type: list
    elements: str
    default: []
  data:
    version_added: 0.2.0
    description:
      - The version that any existing service data on the host must have. Packages of a different major version cannot
        use the data, so nothing is installed on a mismatch. The same applies if the data directory is a mount point
        without data.
    type: dict
    suboptions:
      files:
        description: Glob pattern for the files that contain the version of the data.
        type: str
        required: true
      version:
        description: The version that the packages are for.
        type: str
        required: true
      key:
        description: The name of the variable that sets the version, for the error message.
        type: str
        required: true
  find:
    version_added: 1.0.0
    description: Text to look for in existing files, by path, without a separate task. RV(found) has the result.
    type: dict
    default: {}
  service:
    version_added: 1.0.0
    description: Fail without changing anything while a major upgrade of this service is unfinished on the host.
    type: str
  requires:
    version_added: 0.2.0
    description: Host requirements. If any is not met, nothing is changed and all unmet requirements are reported.
    type: dict
    suboptions:
      kernel:
        description: Minimum kernel version.
        type: str
        default: ''
      memory:
        description: Minimum memory in MiB.
        type: int
        default: 0
      swap:
        description: Whether swap may be enabled.
        type: bool
        default: true
      controllers:
        description: Required cgroup controllers (v1 or v2).
        type: list
        elements: str
        default: []
      modules:
        description:
          - Required kernel modules, each with a path that exists when it is loaded. A loadable module is sufficient.
        type: dict
        default: {}
      ports:
        description: TCP ports that must be free while packages are still missing.
        type: list
        elements: int
        default: []
      files:
        description: Number of open files that the service needs.
        type: int
        default: 0
      maps:
        description: Number of memory mappings that a process needs (C(vm.max_map_count)). A host that can raise the
          limit meets the requirement.
        type: int
        default: 0
      unit:
        description: The service's own unit. While it is running, the service is assumed to be the listener on
          O(requires.ports).
        type: str
        default: ''
  mark:
    version_added: 0.2.0
    description: Internal. The key under which the module caches its result, so that the next run can skip it.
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
  description: The packages that were installed, including dependencies.
  type: list
  elements: str
  returned: always
missing:
  description: The packages that are not installed.
  type: list
  elements: str
  returned: with O(defer=true)
versions:
  description: The installed version of each package.
  type: dict
  returned: always
users:
  description: The users that were created.
  type: list
  elements: str
  returned: always
data:
  description: Whether the host has data for the service. Always false without O(data).
  type: bool
  returned: always
found:
  version_added: 1.0.0
  description: The files in O(find) that contain their text.
  type: list
  elements: str
  returned: unless O(defer=true)
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import member, unfinished
from ..module_utils._host import minimum_versions, packages, repository, requirements, result_cache
from ..module_utils._host.run import Failed


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "names": {"type": "list", "elements": "str", "required": True},
            "before": {"type": "dict", "default": {}},
            "pins": {"type": "dict", "default": {}},
            "minimum": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "service": {"type": "str", "required": True},
                    "versions": {"type": "dict", "required": True},
                    "repository": {"type": "str", "default": ""},
                },
            },
            "conflicts": {"type": "dict", "default": {}},
            "repository": repository.OPTION,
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
            "find": {"type": "dict", "default": {}},
            "service": {"type": "str"},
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
        if module.params["service"]:
            unfinished.refuse(module.params["service"])
        data = bool(module.params["data"]) and packages.check_data_version(**module.params["data"])
        missing = packages.read_missing(module.params["names"])
        if missing:
            packages.refuse_conflicts(module.params["conflicts"])
        if module.params["requires"]:
            requires = dict(module.params["requires"])
            unit = requires.pop("unit")
            # Once installed, the service itself listens on these ports.
            if not missing or (unit and member.read_units([unit])[0].is_running):
                requires["ports"] = ()
            problems = requirements.check(requires)
            if problems:
                module.fail_json(msg="nothing was changed: " + "; ".join(problems), problems=problems)
        if not module.check_mode:
            packages.allow_services()  # a run killed during an installation may have left service starts blocked
            packages.restore_originals(module.params["before"])
        sourced = repository.configure(module.params["repository"], check=module.check_mode)
        pinned = packages.pin(module.params["pins"], check=module.check_mode)
        if module.params["defer"]:
            users = packages.add_users(module.params["users"], check=module.check_mode)
            versions = packages.read_versions(module.params["names"])
            changed = bool(users or pinned or sourced)
            module.exit_json(changed=changed, installed=[], users=users, data=data, missing=missing, versions=versions)
        if missing and not module.check_mode:
            minimum_versions.enforce(module.params["minimum"])
        # Create the users first, so that vendor maintainer scripts reuse them.
        users = packages.add_users(module.params["users"], check=module.check_mode)
        installed: list[str] = []
        if missing:
            with packages.preinstall_files({} if module.check_mode else module.params["before"]):
                installed = packages.install(missing, check=module.check_mode)
        versions = packages.read_versions(module.params["names"])
    except Failed as error:
        module.fail_json(msg=str(error))
    found = [
        path
        for path, text in module.params["find"].items()
        if Path(path).is_file() and str(text).encode() in Path(path).read_bytes()
    ]
    result = {"installed": installed, "users": users, "data": data, "versions": versions, "found": found}
    # Host requirements can stop being met without any file changing, so such results are not cached.
    uncached = any(module.params[name] for name in ("requires", "pins", "repository"))
    if not (missing or users or module.check_mode or uncached):
        files = [module.params["data"]["files"]] if module.params["data"] else []
        paths = [*result_cache.ACCOUNTS, *packages.CACHE_DEPENDENCIES, *module.params["find"]]
        files += [str(unfinished.ROOT / module.params["service"])] if module.params["service"] else []
        result_cache.save(module.params["mark"], result, paths, files)
    module.exit_json(changed=bool(missing or users or pinned or sourced), **result)


if __name__ == "__main__":
    main()
