#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: certificate
short_description: Issue and install a service's certificates on a host
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - For every certificate in the service's descriptor, maintains C(<name>.key) (mode 0600, with the declared
    owner), C(<name>.crt) (leaf and intermediate) and C(ca.crt) (the site's trusted roots) in one directory.
  - The key is generated on the host and never leaves it. The controller signs the host's CSR with the site's
    intermediate CA, which P(holdfast.platform.secrets#module) creates.
  - A certificate is issued if it is missing or unreadable, belongs to another key or CA, has missing or extra names,
    has a different usage, is valid for longer than O(lifetime), is not yet valid or has expired, or has passed two
    thirds of its lifetime.
  - If the names of a valid certificate change and O(bundle) has been applied on the host before, the next successful
    apply of that bundle installs the new certificate. A rejected configuration therefore keeps the old certificate.
  - Takes one module call if there is nothing to issue and two otherwise, regardless of the number of certificates.
attributes:
  check_mode:
    description: Reports which certificates would be issued, even if the host lacks openssl or the key's owner.
    support: full
  diff_mode:
    description: Lists each issued certificate with the reason. Certificates and keys are not shown.
    support: full
options:
  service:
    description: The name of the service in the catalog.
    type: str
    required: true
  directory:
    description:
      - The directory for the files. The default is C(/etc/holdfast/pki/<service>).
      - A missing directory is created, owned by root and world-readable. An existing one keeps its mode.
      - With another directory, each certificate gets a symlink in the default one, where the expiry alert and
        C(holdfast verify) look for it. An existing file or symlink of that name is kept.
    type: path
  certificates:
    description:
      - The certificates by name. The default is the certificates in the service's descriptor.
      - Every certificate includes the host's FQDN, short name and address, C(localhost) and 127.0.0.1.
    type: dict
  effects:
    description:
      - Maps each unit that keeps the old files in memory to V(reload) or V(restart).
      - When a certificate or C(ca.crt) changes, these effects are queued in O(bundle) before anything is written.
        The bundle's next result includes them, and P(holdfast.platform.member#module) applies them.
        A role must therefore run certificate, bundle and member in that order.
      - Check mode does not add them to the bundle's result.
    type: dict
    default: {}
  trust_effects:
    version_added: 0.2.0
    description:
      - Effects to apply in addition to O(effects) when the trusted roots in C(ca.crt) change. Use this for units that
        read the roots only at startup, such as etcd, or that have no certificate of their own.
    type: dict
    default: {}
  bundle:
    description: The bundle that queues O(effects) and O(trust_effects). The default is the service name.
    type: str
  lifetime:
    description: How long a new certificate is valid, such as V(90d) or V(12h). It never outlives the intermediate CA.
    type: str
    default: 300d
  payload:
    description: Internal. The request that the action plugin sends to the host.
    type: dict
  mark:
    version_added: 0.2.0
    description: Internal. The key under which the module caches its result, so that the next run can skip the call.
    type: str
    default: ''
notes:
  - Requires C(openssl) on the host.
  - Uses the host variables C(site_domain) and C(address), falling back to C(ansible_host) if that is an IP address.
seealso:
  - module: holdfast.platform.secrets
"""

EXAMPLES = r"""
- name: Issue the certificates
  holdfast.platform.certificate:
    service: etcd

- name: Issue the certificates and reload the units when they change
  holdfast.platform.certificate:
    service: postgresql
    effects: {haproxy.service: reload, pgbouncer.service: reload}

- name: Issue a certificate that no descriptor declares
  holdfast.platform.certificate:
    service: shop
    certificates:
      web: {owner: www-data, usage: [server], names: [shop]}
"""

RETURN = r"""
certificates:
  description: Every certificate by name.
  type: dict
  returned: always
  contains:
    issued:
      description: Whether this task issued the certificate or, in check mode, would issue it.
      type: bool
    reason:
      description: Why the certificate was issued, or empty.
      type: str
    not_after:
      description: Expiry time in UTC, ISO 8601. Empty in check mode if there is no certificate yet.
      type: str
    serial:
      description: Serial number in hexadecimal. Empty in check mode if there is no certificate yet.
      type: str
  sample: {etcd: {issued: true, reason: missing, not_after: "2027-02-19T09:00:00Z", serial: 5f1c}}
paths:
  description: Files and directories that were changed.
  type: list
  elements: str
  returned: always
round_trips:
  description: Number of module calls on the host.
  type: int
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._bundle.plan import Refused
from ..module_utils._certificate.requests import Task, converge
from ..module_utils._host import result_cache
from ..module_utils._host.run import Failed


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "service": {"type": "str", "required": True},
            "directory": {"type": "path"},
            "certificates": {"type": "dict"},
            "effects": {"type": "dict", "default": {}},
            "trust_effects": {"type": "dict", "default": {}},
            "bundle": {"type": "str"},
            "lifetime": {"type": "str", "default": "300d"},
            "payload": {"type": "dict"},
            "mark": {"type": "str", "default": "", "no_log": True},
        },
        supports_check_mode=True,
    )
    if module.params["payload"] is None:
        module.fail_json(msg="this module can only be called by its action plugin")
    try:
        task = Task.of(module.params["directory"], module.params["payload"])
        result = converge(task, check=module.check_mode)
    except (Failed, Refused) as error:
        module.fail_json(msg=str(error))
    except OSError as error:
        module.fail_json(msg=f"{error.filename}: {error.strerror}")
    if not (result["changed"] or module.check_mode):
        result_cache.save(module.params["mark"], result, [*result_cache.ACCOUNTS, *task.cache_dependencies])
    module.exit_json(**result)


if __name__ == "__main__":
    main()
