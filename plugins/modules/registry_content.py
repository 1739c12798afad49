#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: registry_content
short_description: Push the container images and Helm charts that the site's registry lacks
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
attributes:
  check_mode:
    support: full
    description: Reports the missing content, or all content if the registry does not respond. Nothing is transferred.
  diff_mode:
    support: none
    description: RV(missing) lists the changes.
description:
  - Runs on a member of the registry. Images are copied with skopeo. Nothing is deleted.
  - An image from upstream is present if its tag exists, with the digest in its reference if there is one. Upstream is
    then not contacted.
  - An archive or a chart is uploaded from the controller only if the registry has other content under its name, or
    none. Relative paths start at the inventory directory.
options:
  state:
    description:
      - V(present) pushes the missing content.
      - V(validated) only checks O(images), O(charts) and their files, on the controller.
      - V(verified) fails if content is missing, or if the login is rejected.
    type: str
    choices: [present, validated, verified]
    default: present
  images:
    description: Image references, or mappings with a reference in C(name) and a file in C(archive).
    type: list
    elements: raw
    default: []
  charts:
    description: Paths or glob patterns of packaged charts.
    type: list
    elements: str
    default: []
  name:
    description: The registry's name and pull port. An image with this prefix is stored without it.
    type: str
    required: true
  pull:
    description: The URL of this member's read-only listener.
    type: str
    required: true
  push:
    description: The URL of this member's listener for pushes.
    type: str
    required: true
  ca:
    description: The CA file that verifies both listeners.
    type: path
    required: true
  user:
    description: The account for pushes.
    type: str
    required: true
  password:
    description: The password of O(user).
    type: str
    required: true
  payload:
    description: Set by the action plugin. The declared content, and the uploaded files.
    type: dict
"""

EXAMPLES = r"""
- name: Push the images and charts
  holdfast.platform.registry_content:
    images: ["traefik:v3.7.1", {name: "example.org/shop:1", archive: files/shop.tar}]
    charts: [files/charts/*.tgz]
    name: registry.north.example.org:5043
    pull: https://10.77.1.21:5043
    push: https://10.77.1.21:5044
    ca: /etc/holdfast/ca.crt
    user: ci
    password: "{{ lookup('holdfast.platform.secret', 'registry/ci') }}"
"""

RETURN = r"""
missing:
  description: The names in the registry that were pushed, or would be in check mode.
  type: list
  elements: str
  returned: success
  sample: ["docker.io/library/traefik:v3.7.1", "charts/shop:1.0.0"]
"""

from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._registry.content import UPSTREAM, Item, Registry

ARGUMENTS: dict[str, Any] = {
    "state": {"type": "str", "choices": ["present", "validated", "verified"], "default": "present"},
    "images": {"type": "list", "elements": "raw", "default": []},
    "charts": {"type": "list", "elements": "str", "default": []},
    "name": {"type": "str", "required": True},
    "pull": {"type": "str", "required": True},
    "push": {"type": "str", "required": True},
    "ca": {"type": "path", "required": True},
    "user": {"type": "str", "required": True},
    "password": {"type": "str", "required": True, "no_log": True},
    "payload": {"type": "dict"},
}
#: Seconds to wait for a listener that the previous task has started.
START_TIMEOUT = 15


def perform(params: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    """Return the module's result. `ask` has the indexes of the items whose files it needs first. Raises Failed."""
    items, files = [Item(**item) for item in params["payload"]["items"]], params["payload"]["files"]
    verify = params["state"] == "verified"
    access = {key: params[key] for key in ("pull", "push", "ca", "user", "password")}
    registry = Registry(**access, wait=0 if check or verify else START_TIMEOUT)
    try:
        missing = [item for item in items if not registry.has(item)]
    except Failed:
        if verify or not check:
            raise
        missing = items
    names = [item.name for item in missing]
    if verify:
        registry.check_login()
        if missing:
            raise Failed(f"the registry lacks {', '.join(names)}; run `holdfast deploy registry`")
    if check or not missing:
        return {"changed": bool(missing), "missing": names}
    if ask := [items.index(item) for item in missing if item.kind != UPSTREAM and item.source not in files]:
        return {"changed": False, "ask": ask}
    registry.check_login()
    problems = []
    for item in missing:  # an upstream that is unreachable must not keep the other content out
        try:
            registry.add(item, files.get(item.source, ""))
        except (Failed, OSError) as error:
            problems.append(f"{item.key} ({item.name}): {error}")
    failure = {"failed": True, "msg": "\n".join(problems)} if problems else {}
    return {"changed": len(problems) < len(missing), "missing": names, **failure}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    if module.params["payload"] is None:
        module.fail_json(msg="this module must be called through its action plugin")
    try:
        result = perform(module.params, check=module.check_mode)
    except Failed as error:
        module.fail_json(msg=str(error))
    (module.fail_json if result.pop("failed", False) else module.exit_json)(**result)


if __name__ == "__main__":
    main()
