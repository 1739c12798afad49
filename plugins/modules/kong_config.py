#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kong_config
short_description: Let Kong serve what a file declares
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Compares the sum of the file with that of what Kong has loaded, and gives it the file when they differ. Kong takes
    it as a whole or not at all, without a restart.
  - Where Kong has a database, one member is enough for all. Entities are compared one by one. What was declared before
    and is not any more is deleted; what people made by hand stays, and is named in a warning.
  - An entity that is no longer declared stays, with a warning, while entities made by hand depend on it.
  - A route is served only after its plugins are in effect, and is disabled before they are deleted.
  - Kong's Admin API lets in who shows a certificate of the site.
attributes:
  check_mode:
    support: full
    description: Says whether Kong would get another configuration. Works before Kong is there, too.
  diff_mode:
    support: none
    description: The file has one, in the bundle that writes it.
options:
  path:
    description: The file with the configuration, in Kong's declarative format as JSON.
    type: path
    required: true
  state:
    description:
      - V(present) gives it to Kong.
      - V(verified) fails unless Kong has it, and each upstream has a target that serves.
    type: str
    choices: [present, verified]
    default: present
  database:
    description: Whether Kong has a database.
    type: bool
    default: false
  role:
    description:
      - What Kong is to others, in its own words.
      - A V(control_plane) answers no requests, and tells data planes what to serve.
      - A V(data_plane) is told by others. Nothing is given to it; the call waits until it has what the file declares.
        O(url) is that of its status API.
    type: str
    choices: [traditional, control_plane, data_plane]
    default: traditional
  changes:
    description: Whether the file is about to change; for check mode, which leaves it as it is.
    type: bool
    default: false
  url:
    description: Base URL of Kong's Admin API.
    type: str
    required: true
  ca:
    description: File of the authorities that its certificate is checked against.
    type: path
    required: true
  certificate:
    description: File of the certificate to show.
    type: path
    required: true
  key:
    description: File of its key.
    type: path
    required: true
  timeout:
    description:
      - Seconds for which Kong may be busy or its database away, and for which an upstream may be without a target.
    type: int
    default: 60
"""

EXAMPLES = r"""
- name: Load what is declared
  holdfast.platform.kong_config:
    path: /etc/kong/declared.json
    url: https://127.0.0.1:8444
    ca: /etc/holdfast/pki/kong/ca.crt
    certificate: /etc/holdfast/pki/kong/kong.crt
    key: /etc/holdfast/pki/kong/kong.key
"""

RETURN = r"""
problems:
  description: What is wrong, in words.
  type: list
  elements: str
  returned: with O(state=verified)
steps:
  description: What was written and deleted, without credentials; in check mode, what would be.
  type: list
  elements: str
  returned: with O(database=true)
  sample: [write service shop]
others:
  description: What people made by hand.
  type: list
  elements: str
  returned: with O(database=true)
kept:
  description: What is no longer declared, and stays because RV(others) depend on it.
  type: list
  elements: str
  returned: with O(database=true)
"""

import json
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import AbsentError, Client, FailedError
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until
from ansible_collections.holdfast.platform.plugins.module_utils._kong import api, led, loaded, stored


def declared(given: dict[str, Any]) -> bytes:
    """Return the configuration that this Kong has to have."""
    text = Path(given["path"]).read_bytes()
    return led.marked(text) if given["role"] == "control_plane" else text


def told(client: Client, text: bytes) -> list[str]:
    """Say why a data plane does not have what is declared."""
    try:
        return [reason] if (reason := led.lacks(client, text)) else []
    except (AbsentError, FailedError) as error:
        return [str(error)]


def judge(client: Client, text: bytes, role: str, *, database: bool) -> list[str]:
    """Say what is wrong."""
    other = "Kong serves another configuration than the declared one"
    try:
        if role == "data_plane":
            if reasons := told(client, text):
                return reasons
        elif database:
            if steps := stored.plan(json.loads(text), api.held(client)).steps:
                return [f"{other}: {', '.join(dict.fromkeys(step.name for step in steps))}"]
        elif loaded.read(client) != loaded.sum_of(text):
            return [other]
        # A control plane asks no server, and knows of none.
        return (
            [f"no server answers for {name}" for name in loaded.unserved(client, text)]
            if role != "control_plane"
            else []
        )
    except (AbsentError, FailedError) as error:
        return [str(error)]


def present(client: Client, given: dict[str, Any], *, check: bool) -> bool:
    """Let Kong have the file; whether it had another one. Raises Failed."""
    if check and given["changes"]:
        return True
    text = Path(given["path"]).read_bytes()
    try:
        # A reload returns before new listeners are open, and a former data plane had none.
        if loaded.read(client, 0 if check else given["timeout"]) == loaded.sum_of(text):
            return False
    except AbsentError as error:
        if check:  # it is down, and reads the file when it starts
            return False
        raise Failed(str(error)) from error
    except FailedError as error:
        raise Failed(str(error)) from error
    if not check:
        loaded.load(client, text, given["timeout"])
    return True


def entities(module: AnsibleModule, client: Client) -> None:
    """Let a Kong with a database have the file, and end. Raises Failed."""
    given, plan = module.params, stored.Plan([], [], {})
    if not module.check_mode:
        plan = api.bring(client, declared(given), given["timeout"])
    elif not given["changes"]:
        try:
            plan = stored.plan(json.loads(declared(given)), api.held(client))
        except AbsentError:  # it is down, and its database has what it had
            pass
        except FailedError as error:
            raise Failed(str(error)) from error
    if plan.others:
        module.warn(f"kong: nobody declares these, and they stay: {', '.join(plan.others)}")
    if plan.kept:
        module.warn(f"kong: no longer declared, but kept because undeclared entities need them: {', '.join(plan.kept)}")
    changed = bool(plan.steps) or (module.check_mode and given["changes"])
    module.exit_json(changed=changed, steps=stored.told(plan.steps), others=plan.others, kept=plan.kept)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "path": {"type": "path", "required": True},
            "state": {"type": "str", "choices": ["present", "verified"], "default": "present"},
            "database": {"type": "bool", "default": False},
            "role": {
                "type": "str",
                "choices": ["traditional", "control_plane", "data_plane"],
                "default": "traditional",
            },
            "changes": {"type": "bool", "default": False},
            "url": {"type": "str", "required": True},
            "ca": {"type": "path", "required": True},
            "certificate": {"type": "path", "required": True},
            "key": {"type": "path", "required": True, "no_log": False},
            "timeout": {"type": "int", "default": 60},
        },
        supports_check_mode=True,
    )
    given = module.params
    make = api.Steady if given["database"] else Client
    client = make([given["url"]], ca_path=given["ca"], client_cert=given["certificate"], client_key=given["key"])
    role, problems = given["role"], list[str]()
    try:
        if given["state"] == "present" and role != "data_plane":
            if given["database"]:
                entities(module, client)
            module.exit_json(changed=present(client, given, check=module.check_mode))
        if given["state"] == "verified":
            text = declared(given)
            problems = until(lambda: judge(client, text, role, database=given["database"]), given["timeout"], 1)
        elif not module.check_mode:
            problems = until(lambda: told(client, declared(given)), given["timeout"], 1)
    except (Failed, OSError) as error:
        module.fail_json(msg=f"kong: {error}")
    if problems:
        module.fail_json(msg=f"kong: {'; '.join(problems)}", problems=problems)
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
