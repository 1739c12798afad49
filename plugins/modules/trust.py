#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: trust
short_description: Test which CAs a host trusts and which certificates it serves during a CA rotation
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - C(playbooks/rotate.yml) runs this on every host before it continues a rotation of the site CA.
  - The controller issues probe certificates for the host's own names, valid for fifteen minutes. The host verifies
    them against every CA bundle under C(/etc/holdfast). It also presents them in real handshakes to every port on which
    its services serve their certificates, as declared in the catalog.
  - This module changes nothing.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: There is nothing to show.
options:
  state:
    description:
      - V(accepted) fails unless all files and ports trust the next CA.
      - V(served) fails unless the current CA issued all of the host's certificates, both in files and on ports.
      - V(refused) fails if any file or port trusts the retired CA. It passes if the retired CA has the same root as the
        current one, because then only the certificates needed renewal.
    type: str
    choices: [accepted, served, refused]
    required: true
  payload:
    description: Internal. The request that the action plugin sends to the host.
    type: dict
    suboptions:
      ports:
        description: The ports on which the host serves its certificates.
        type: list
        elements: dict
      probes:
        description: The probe certificates, with their keys.
        type: dict
      issuer:
        description: The certificate of the current issuer.
        type: str
notes:
  - Requires C(openssl) on the host.
seealso:
  - module: holdfast.platform.certificate
  - module: holdfast.platform.rotation
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Verify that every host trusts the new CA
  holdfast.platform.trust:
    state: accepted
"""

RETURN = r"""
ports:
  description: The tested ports, as C(service/port).
  type: list
  elements: str
  returned: success
  sample: [etcd/client, etcd/peer]
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._certificate import trust
from ..module_utils._host.run import Failed
from ..module_utils._postgresql.login import offers_tls


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["accepted", "served", "refused"], "required": True},
            "payload": {
                "type": "dict",
                "options": {
                    "ports": {"type": "list", "elements": "dict"},
                    "probes": {"type": "dict", "no_log": True},
                    "issuer": {"type": "str"},
                },
            },
        },
        supports_check_mode=True,
    )
    if module.params["payload"] is None:
        module.fail_json(msg="this module can only be called by its action plugin")
    request = trust.TrustCheck.of(module.params["payload"], offers_tls)
    try:
        problems = trust.check(module.params["state"], request)
    except Failed as failure:
        module.fail_json(msg=str(failure))
    if problems:
        module.fail_json(msg="; ".join(problems))
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
