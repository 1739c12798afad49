#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kong_config
short_description: Apply a declarative configuration to Kong
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - In DB-less mode, compares the hash of the file with the hash of the loaded configuration, and loads the file if they
    differ. Kong applies it atomically, without a restart.
  - With a database, running the module on one member updates all members. Entities are compared individually. Entities
    that are no longer declared are deleted. Manually created entities are kept and listed in a warning.
  - An entity that is no longer declared is kept, with a warning, while manually created entities depend on it.
  - A route is served only after its plugins are in effect, and is disabled before they are deleted.
  - Kong's Admin API requires a client certificate from the site CA.
attributes:
  check_mode:
    support: full
    description: Reports whether the configuration would change. Also works before Kong is installed.
  diff_mode:
    support: none
    description: The bundle that writes the file shows the diff.
options:
  path:
    description: Path of the configuration file, in Kong's declarative JSON format.
    type: path
    required: true
  state:
    description:
      - V(present) applies the configuration.
      - V(verified) fails unless Kong runs this configuration and every upstream has a healthy target.
    type: str
    choices: [present, verified]
    default: present
  database:
    description: Whether Kong uses a database.
    type: bool
    default: false
  role:
    description:
      - The value of Kong's C(role) setting.
      - A V(control_plane) proxies no requests. It pushes the configuration to the data planes.
      - A V(data_plane) receives its configuration from a control plane. The module changes nothing on it, and waits
        until it has the declared configuration. O(url) is the URL of its Status API.
    type: str
    choices: [traditional, control_plane, data_plane]
    default: traditional
  changes:
    description: Whether the file would change. Used in check mode, which does not write the file.
    type: bool
    default: false
  url:
    description: Base URL of Kong's Admin API.
    type: str
    required: true
  ca:
    description: Path of the CA certificates that verify Kong's certificate.
    type: path
    required: true
  certificate:
    description: Path of the client certificate.
    type: path
    required: true
  key:
    description: Path of the client certificate's private key.
    type: path
    required: true
  timeout:
    description:
      - Seconds to wait while Kong is busy, its database is unavailable, or an upstream has no healthy target.
    type: int
    default: 60
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Apply the declarative configuration
  holdfast.platform.kong_config:
    path: /etc/kong/declared.json
    url: https://127.0.0.1:8444
    ca: /etc/holdfast/pki/kong/ca.crt
    certificate: /etc/holdfast/pki/kong/kong.crt
    key: /etc/holdfast/pki/kong/kong.key
"""

RETURN = r"""
problems:
  description: A message for each problem found.
  type: list
  elements: str
  returned: with O(state=verified)
steps:
  description: The writes and deletions, without credentials. In check mode, the planned ones.
  type: list
  elements: str
  returned: with O(database=true)
  sample: [write service shop]
others:
  description: The manually created entities.
  type: list
  elements: str
  returned: with O(database=true)
kept:
  description: The entities that are no longer declared, but are kept because RV(others) depend on them.
  type: list
  elements: str
  returned: with O(database=true)
"""

import json
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.rest import Client, FailedError, UnreachableError
from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until
from ..module_utils._kong import api, dbless, hybrid, planner

ERRORS = (Failed, OSError, FailedError, UnreachableError)


def desired_config(given: dict[str, Any]) -> bytes:
    """Return the desired configuration of this member."""
    text = Path(given["path"]).read_bytes()
    return hybrid.add_marker(text) if given["role"] == "control_plane" else text


def verify(client: Client, text: bytes, given: dict[str, Any]) -> list[str]:
    """Return why Kong does not have the declared configuration and, with state=verified, its unhealthy upstreams."""
    mismatch = "Kong's running configuration differs from the declared one"
    try:
        if given["role"] == "data_plane":
            if reason := hybrid.sync_problem(client, text):
                return [reason]
        elif given["database"]:
            if steps := planner.plan(json.loads(text), api.fetch_entities(client)).steps:
                return [f"{mismatch}: {', '.join(dict.fromkeys(step.name for step in steps))}"]
        elif dbless.loaded_hash(client) != dbless.config_hash(text):
            return [mismatch]
        # A control plane runs no health checks, so it does not know the state of the targets.
        if given["role"] == "control_plane" or given["state"] != "verified":
            return []
        return [f"no healthy target for upstream {name}" for name in dbless.unhealthy_upstreams(client, text)]
    except (UnreachableError, FailedError) as error:
        return [str(error)]


def load_dbless(client: Client, given: dict[str, Any], *, check: bool) -> bool:
    """Load the file into a DB-less Kong, and return whether the configuration changed. Raises one of ERRORS."""
    if check and given["changes"]:
        return True
    text = Path(given["path"]).read_bytes()
    try:
        # A reload returns before new listeners are open, and a former data plane had none.
        if dbless.loaded_hash(client, 0 if check else given["timeout"]) == dbless.config_hash(text):
            return False
    except UnreachableError:
        if check:  # Kong is down, and reads the file when it starts
            return False
        raise
    if not check:
        dbless.load(client, text, given["timeout"])
    return True


def sync_database(module: AnsibleModule, client: Client) -> None:
    """Sync a database-backed Kong to the file, and exit the module. Raises one of ERRORS."""
    params, plan = module.params, planner.Plan([], [], {})
    if not module.check_mode:
        plan = api.sync(client, desired_config(params), params["timeout"])
    elif not params["changes"]:
        with suppress(UnreachableError):  # Kong is down, so assume that its database is unchanged
            plan = planner.plan(json.loads(desired_config(params)), api.fetch_entities(client))
    if plan.others:
        module.warn(f"kong: these entities are not declared and were kept: {', '.join(plan.others)}")
    if plan.kept:
        module.warn(f"kong: no longer declared, but kept because undeclared entities need them: {', '.join(plan.kept)}")
    changed = bool(plan.steps) or (module.check_mode and params["changes"])
    module.exit_json(changed=changed, steps=planner.describe_steps(plan.steps), others=plan.others, kept=plan.kept)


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
    params = module.params
    client_class = api.KeepAliveClient if params["database"] else Client
    client = client_class(
        [params["url"]], ca_path=params["ca"], client_cert=params["certificate"], client_key=params["key"]
    )
    problems: list[str] = []
    try:
        if params["state"] == "present" and params["role"] != "data_plane":
            if params["database"]:
                sync_database(module, client)
            module.exit_json(changed=load_dbless(client, params, check=module.check_mode))
        if params["state"] == "verified" or not module.check_mode:
            text = desired_config(params)
            problems = until(lambda: verify(client, text, params), params["timeout"], 1)
    except ERRORS as error:
        module.fail_json(msg=f"kong: {error}")
    if problems:
        module.fail_json(msg=f"kong: {'; '.join(problems)}", problems=problems)
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
