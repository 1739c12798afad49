#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Apply the complete set of files that a role owns on a host, as one transaction."""

from __future__ import annotations

DOCUMENTATION = r"""
module: bundle
short_description: Apply a role's configuration files as one transaction
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Renders a role's C(templates/) and C(files/) on the controller and applies them to the host in one call, as one
    transaction. Both trees mirror the paths on the host. The C(.j2) suffix is removed.
  - On the host, the files are compared, validated at their final paths in a private mount namespace, staged next to
    their targets and swapped in by rename. A failure at any step leaves or restores the previous files, byte for byte.
    If the process is killed, the next run of the bundle restores them.
  - Files that the bundle previously owned and no longer declares are removed.
  - The result lists the units that must be reloaded or restarted. They stay listed until M(holdfast.platform.member)
    has done so, even across interrupted runs.
  - Names under C(templates/) and C(files/) that start with an underscore are not installed. Use them for macros and
    template includes.
options:
  name:
    description: Name of the bundle, unique per host. Lowercase letters, digits, C(-) and C(_).
    type: str
    required: true
  state:
    description:
      - V(present) applies the role's files.
      - V(rolled_back) restores an earlier generation that the host has retained.
    type: str
    choices: [present, rolled_back]
    default: present
  generation:
    description: The generation to restore with O(state=rolled_back). Defaults to the one before the current generation.
      V(0) restores the original files that the bundle replaced.
    type: int
  root:
    description: Directory that contains C(templates/) and C(files/). Defaults to the task's role, or else the playbook
      directory.
    type: path
  defaults:
    description:
      - Default settings for all files. The keys are V(owner) and V(group) (default root), V(mode) (a quoted octal
        number, default 0644), V(unit) and V(effect).
      - V(effect) is the action on the unit when the file changes, one of V(none), V(reload) and V(restart). It defaults
        to restart if a unit is set.
    type: dict
    default: {}
  files:
    description:
      - Per-file settings. Each key is a path on the host, or a pattern with C(*), C(?) or C([...]), where C(*) also
        matches slashes. Later patterns override earlier ones, and an exact path overrides all patterns.
      - Accepts the keys of O(defaults). In addition, V(content) (a string) or V(base64) (bytes) defines a file that is
        in neither tree, V(template) renders a file under C(templates/) to this path, and V(when=false) omits the file.
      - V(comments) is the prefix of the file's comment lines, such as C(#). A change to those lines alone is written
        but has no effect on the unit. Do not set it if a multi-line value could contain such a line.
    type: dict
    default: {}
  directories:
    description:
      - Directories that must exist, by path, with V(owner), V(group), V(mode) (default 0755), V(unit) and V(effect)
        (default none).
      - Missing parent directories are created as root with mode 0755. The bundle removes the directories that it
        created once they are unused and empty.
    type: dict
    default: {}
  validate:
    description:
      - Commands, each a list of arguments, that validate all files at their final paths before anything is changed.
        They run as root in a private mount namespace that contains the new files.
      - In check mode, validators that are not installed yet are skipped.
    type: list
    elements: list
    default: []
  on_drift:
    description: Whether to V(undo) manual changes made since the last run, or to V(refuse) to overwrite them.
    type: str
    choices: [undo, refuse]
    default: undo
  keep:
    description: Number of generations to retain on the host.
    type: int
    default: 5
  activate:
    description:
      - Commands, each a list of arguments, that activate the files. They run after the swap and again after a rollback.
        Requires O(confirm_within).
    type: list
    elements: list
    default: []
  confirm_within:
    description:
      - Seconds within which the controller must confirm a change over a new connection. Otherwise the host restores the
        previous generation and runs O(activate) again. Use it for files that could lock out the controller, such as the
        firewall or sshd configuration. A run that changes nothing starts no timer.
    type: int
attributes:
  check_mode:
    support: full
    description: Compares and validates the files, and reports the same result as a real run.
  diff_mode:
    support: full
    description: Shows diffs of text files. Binary files and files that are not world-readable are only reported as
      changed.
requirements:
  - Linux with Python 3.9 or newer on the host, and root privileges.
seealso:
  - module: holdfast.platform.member
"""

EXAMPLES = r"""
- name: Apply the configuration
  holdfast.platform.bundle:
    name: haproxy
    defaults: {unit: haproxy.service, effect: reload}
    files:
      /etc/haproxy/certs/*.pem: {mode: '0600'}
      /etc/default/haproxy: {effect: restart}
    validate:
      - [haproxy, -c, -f, /etc/haproxy/haproxy.cfg]
  register: __haproxy_bundle

- name: Apply the firewall rules and roll back if the controller is locked out
  holdfast.platform.bundle:
    name: firewall
    validate: [[nft, -c, -f, /etc/nftables.conf]]
    activate: [[systemctl, reload, nftables]]
    confirm_within: 60

- name: Roll back to the previous generation
  holdfast.platform.bundle:
    name: haproxy
    state: rolled_back
"""

RETURN = r"""
paths:
  description: The paths that were changed, or would be in check mode.
  type: list
  elements: dict
  returned: success
  sample: [{path: /etc/haproxy/haproxy.cfg, change: content}]
effects:
  description: The pending action for each unit, including actions left over from earlier runs.
  type: dict
  returned: success
  sample: {haproxy.service: reload}
effect:
  description: The strongest of the effects.
  type: str
  returned: success
  sample: reload
generation:
  description: The active generation.
  type: int
  returned: success
rollback:
  description:
    - The value for O(holdfast.platform.member#module:rollback).
    - Empty unless this task replaced an earlier generation with one that needs a restart.
  type: dict
  returned: success
  version_added: 1.0.0
drift:
  description: The paths that were changed manually since the last run, with the type of change.
  type: list
  elements: dict
  returned: success
  sample: [{path: /etc/haproxy/haproxy.cfg, change: mode}]
recovered:
  description: How an interrupted earlier run was recovered.
  type: str
  returned: when an interrupted run was found
  sample: rolled back
validation:
  description: Validators that failed, with their output.
  type: list
  elements: dict
  returned: when validation failed
rolled_back:
  description: Whether a change that required confirmation was rolled back.
  type: bool
  returned: with O(confirm_within) on failure
round_trips:
  description: The number of module calls.
  type: int
  returned: always
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._bundle import engine, wire
from ..module_utils._bundle.store import Store
from ..module_utils._host import result_cache

# A result is not cached if any of these keys is set, because work was done or is still pending.
UNCACHEABLE_KEYS = ("changed", "missing", "drift", "effects", "recovered", "confirm", "warnings")


def main() -> None:
    commands = {"type": "list", "elements": "list", "default": []}
    module = AnsibleModule(
        argument_spec={
            "name": {"type": "str", "required": True},
            "state": {"type": "str", "choices": ["present", "rolled_back"], "default": "present"},
            "generation": {"type": "int"},
            "root": {"type": "path"},
            "defaults": {"type": "dict", "default": {}},
            "files": {"type": "dict", "default": {}},
            "directories": {"type": "dict", "default": {}},
            "validate": commands,
            "on_drift": {"type": "str", "choices": ["undo", "refuse"], "default": "undo"},
            "keep": {"type": "int", "default": 5},
            "activate": commands,
            "confirm_within": {"type": "int"},
            # Set by the action plugin. The payload holds the entire request, and is never displayed or logged.
            "_payload": {"type": "str", "no_log": True},
            "_contents": {"type": "path"},
        },
        supports_check_mode=True,
    )
    if not module.params["_payload"]:
        module.fail_json(msg="bundle requires its action plugin; call it as holdfast.platform.bundle in a task.")
    try:
        request, contents = wire.unpack(module.params["_payload"])
        if module.params["_contents"]:
            contents.update(wire.read_file(Path(module.params["_contents"])))
        result = engine.run(request, contents, check=module.check_mode, diff=module._diff)
    except engine.Refused as refusal:
        module.fail_json(msg=str(refusal), **refusal.facts)
    except (OSError, ValueError) as error:
        module.fail_json(msg=f"bundle {module.params['name']}: {error}")
    if not module.check_mode and not any(result.get(key) for key in UNCACHEABLE_KEYS):
        cached_result = {key: value for key, value in result.items() if key != "diff"}
        result_cache.save(
            request.get("mark", ""),
            cached_result,
            [*result_cache.ACCOUNTS, *Store(request["name"]).cache_dependencies()],
        )
    module.exit_json(**result)


if __name__ == "__main__":
    main()
