#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_preflight
short_description: Inspect a RabbitMQ host before anything is installed or configured
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Returns the missing packages and the installed RabbitMQ version, so that a new member can install the same version.
  - Fails if a raised disk limit exceeds the free space, because the alarm would block all publishers.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  packages:
    description: Packages that the host needs in addition to C(rabbitmq-server).
    type: list
    elements: str
    default: []
  disk_free:
    description: The declared value of C(disk_free_limit.absolute). Empty skips the check.
    type: str
    default: ''
  data_dir:
    description: The server's data directory. It need not exist yet.
    type: path
    default: /var/lib/rabbitmq/mnesia
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Inspect the host
  holdfast.platform.rabbitmq_preflight:
    packages: [restic]
    disk_free: 2GB
  register: __rabbitmq_host
"""

RETURN = r"""
version:
  description: The upstream version of the package C(rabbitmq-server). Empty if it is not installed.
  type: str
  returned: success
  sample: 4.0.5
missing:
  description: The packages that are not installed, including C(rabbitmq-server).
  type: list
  elements: str
  returned: success
"""

import shutil
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host import packages
from ..module_utils._host.run import Failed, run
from ..module_utils._rabbitmq import limits

SERVER = "rabbitmq-server"
CONFIGURATION = Path("/etc/rabbitmq/rabbitmq.conf")


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "packages": {"type": "list", "elements": "str", "default": []},
            "disk_free": {"type": "str", "default": ""},
            "data_dir": {"type": "path", "default": "/var/lib/rabbitmq/mnesia"},
        },
        supports_check_mode=True,
    )
    data = Path(module.params["data_dir"])
    free = shutil.disk_usage(next(path for path in (data, *data.parents) if path.exists())).free
    configured = CONFIGURATION.read_text(encoding="utf-8", errors="replace") if CONFIGURATION.exists() else ""
    if reason := limits.disk_refusal(module.params["disk_free"], configured, free):
        module.fail_json(msg=f"{reason}; nothing was changed")
    try:
        missing = packages.read_missing([SERVER, *module.params["packages"]])
        version = "" if SERVER in missing else run(["dpkg-query", "-W", "-f", "${source:Upstream-Version}", SERVER]).out
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, version=version, missing=missing)


if __name__ == "__main__":
    main()
