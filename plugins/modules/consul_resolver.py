#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: consul_resolver
short_description: Make a host resolve .consul names through its DNS forwarder
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Makes the forwarder the first name server in C(/etc/resolv.conf), unless that file is a symlink. Warns about
    C(options rotate).
  - O(state=verified) resolves C(consul.service.consul), and reports the cause if that fails.
attributes:
  check_mode:
    support: full
    description: Reports whether the file would change.
  diff_mode:
    support: none
    description: One line is added or moved.
options:
  address:
    description: The address of the forwarder.
    type: str
    required: true
  state:
    description: Whether to configure the host or to check it.
    type: str
    choices: [present, verified]
    default: present
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Check that .consul names resolve
  holdfast.platform.consul_resolver:
    address: 127.0.0.55
    state: verified
"""

RETURN = r"""
resolved:
  description: Whether systemd-resolved manages C(/etc/resolv.conf).
  type: bool
  returned: success
"""

import socket

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._consul import resolver
from ..module_utils._host.run import run

NAME = "consul.service.consul"
UNIT = "holdfast-consul-names.service"


def verify(address: str) -> list[str]:
    """Return the problems with resolving the DNS name of the Consul servers."""
    problems = resolver.problems(address)
    if run(["systemctl", "is-active", "--quiet", UNIT], check=False).status:
        problems.append(f"{UNIT} is not running. Deploy with the tag consul_names")
    try:
        socket.getaddrinfo(NAME, None, socket.AF_INET)
    except OSError as error:
        causes = problems or [f"no Consul server answers the forwarder at {address}. Run verify with the tag consul"]
        return [f"{NAME} does not resolve ({error.strerror})", *causes]
    return problems


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "address": {"type": "str", "required": True},
            "state": {"type": "str", "choices": ["present", "verified"], "default": "present"},
        },
        supports_check_mode=True,
    )
    address, changed = module.params["address"], False
    if module.params["state"] == "verified":
        if problems := verify(address):
            module.fail_json(msg="; ".join(problems))
    else:
        try:
            changed = resolver.put_first(address, check=module.check_mode)
        except OSError as error:
            module.fail_json(msg=f"cannot add `nameserver {address}` to {resolver.FILE}: {error.strerror}")
        for problem in resolver.manual_problems(address):
            module.warn(problem)
    module.exit_json(changed=changed, resolved=resolver.is_resolved())


if __name__ == "__main__":
    main()
