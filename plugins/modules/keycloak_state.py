#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: keycloak_state
short_description: Reconcile Keycloak's realms
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.keycloak
attributes:
  check_mode:
    support: full
    description: If no member responds, everything is reported as a change.
  diff_mode:
    support: full
    description: Shows the fields that differ, without secrets.
description:
  - Creates and updates realms, clients, client scopes, roles, groups, mappers, identity providers and signing keys,
    and the permanent administrators. Deletes the temporary administrator.
  - An object that is no longer declared is deleted if this module created it. Realms, users and groups with members
    are never deleted, and identity providers are only disabled.
options:
  objects:
    description: The objects, from P(holdfast.platform.keycloak_objects#filter).
    type: list
    elements: dict
    required: true
    suboptions:
      names:
        description: The kind of object, its realm, and its names in the realm.
        type: list
        elements: str
        required: true
      body:
        description: The fields that may be shown.
        type: dict
        default: {}
      secrets:
        description: The valid values of the object's secret, the current one first.
        type: list
        elements: str
        default: []
      export:
        description: For a realm that does not exist yet, the JSON document to import.
        type: str
        default: ""
"""

EXAMPLES = r"""
- name: Create a realm
  holdfast.platform.keycloak_state:
    members: {app-a1: "https://10.77.1.101:8443"}
    ca: /etc/holdfast/ca.crt
    secrets: ["{{ lookup('holdfast.platform.secret', 'keycloak/service') }}"]
    objects: [{names: [realm, staff], body: {enabled: true}}]
"""

RETURN = r"""
steps:
  description: The changes.
  type: list
  elements: str
  returned: success
  sample: ["add client staff: shop"]
kept:
  description: Groups that are no longer declared, but still have members or subgroups.
  type: list
  elements: str
  returned: success
token_lifespan:
  description: The longest lifespan of an access token in these realms, in seconds.
  type: int
  returned: success
"""

from contextlib import closing
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import check_mode, rest
from ..module_utils._host.run import Failed
from ..module_utils._keycloak import state, writer
from ..module_utils._keycloak.client import ACCESS, Admin


def reconcile(module: AnsibleModule, admin: Admin) -> dict[str, Any]:
    """Return the module's result."""
    params = module.params
    desired = {
        tuple(one["names"]): writer.Object(one["body"], one["secrets"], one["export"]) for one in params["objects"]
    }
    reconciler = state.Reconciler(admin, desired)
    if module.check_mode and not check_mode.is_listening(params["members"].values()):
        check_mode.warn_if_deployed("Keycloak", params["ca"], module.warn)
        planned = state.compare(reconciler.desired, {}, bool)
    else:
        planned = reconciler.converge(check=module.check_mode)
    result = state.summary(planned)
    for name in result["kept"]:
        module.warn(f"{name} is no longer declared, but was kept because it has members or subgroups")
    return {**result, "token_lifespan": state.token_lifespan(reconciler.realms.live)}


def main() -> None:
    objects = {"type": "list", "elements": "dict", "required": True, "options": writer.OBJECT}
    module = AnsibleModule(argument_spec={**ACCESS, "objects": objects}, supports_check_mode=True)
    try:
        with closing(Admin.of(module.params)) as admin:
            result = reconcile(module, admin)
    except (Failed, rest.FailedError, rest.UnreachableError, rest.UnavailableError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
