#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: evidence
short_description: Record an operation in the site's audit log, and verify the log
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - The audit log is a file on the controller with one JSON record per line. Each record contains its own hash and that
    of the previous record, so a modified, removed, inserted or moved record is detected and identified.
  - The file alone cannot reveal that it was truncated or completely rewritten, so the managed hosts act as witnesses.
    Each host stores the chain heads that it has seen in C(/var/lib/holdfast/evidence), and never removes one.
  - O(state=recorded) and O(state=verified) run on the controller, without a connection. Use them with C(run_once).
  - The values of the site's secrets are replaced with asterisks before anything is written.
attributes:
  check_mode:
    support: full
    description: Reads and verifies the log, but writes nothing on the controller or the hosts.
  diff_mode:
    support: none
    description: A record has no diff.
options:
  state:
    description:
      - V(recorded) appends a record.
      - V(witnessed) stores the chain head on the host. If that fails, the result is a warning, never an error.
      - V(read) returns the chain heads that the host has stored.
      - V(verified) prints the latest operations, and fails if the chain is broken or differs from the stored heads.
    type: str
    choices: [recorded, witnessed, read, verified]
    default: recorded
  operation:
    description: The name of the operation. For O(state=recorded).
    type: str
  service:
    description: The service that the operation targets.
    type: str
    default: ""
  outcome:
    description: The outcome of the operation.
    type: str
    choices: [started, succeeded, failed]
  id:
    description: The RV(id) of the V(started) record of the same operation. Omit it to start a new operation.
    type: str
  hosts:
    description: The names of the targeted hosts.
    type: list
    elements: str
    default: []
  metrics:
    description: Metrics by name. Each is a number (seconds or bytes), a boolean or a line of up to 50,000 characters.
    type: dict
    default: {}
  reasons:
    description: The causes of the failure, by host. They are joined into one line and truncated to 500 characters.
    type: dict
    default: {}
  unreachable:
    description: Targeted hosts that were unreachable.
    type: list
    elements: str
    default: []
  witnessed:
    description: The RV(chains) of each host, by host name. For O(state=verified).
    type: dict
    default: {}
  last:
    description: The number of operations to print.
    type: int
    default: 20
  chain:
    description: Set by the action plugin.
    type: str
  sequence:
    description: Set by the action plugin.
    type: int
  hash:
    description: Set by the action plugin.
    type: str
notes:
  - The variable V(evidence_file) sets the path. The default is C(evidence.jsonl) next to the secrets directory.
seealso:
  - module: holdfast.platform.secrets
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Record the start
  holdfast.platform.evidence:
    operation: backup
    service: postgresql
    outcome: started
    hosts: "{{ ansible_play_hosts_all }}"
  register: started
  run_once: true

- name: Record the end
  holdfast.platform.evidence:
    id: "{{ started.id }}"
    operation: backup
    service: postgresql
    outcome: succeeded
    metrics: {bytes: 1048576, label: 20261121-120000F}
  run_once: true
"""

RETURN = r"""
id:
  description: The operation that the record belongs to.
  type: str
  returned: state is recorded
sequence:
  description: The record number, starting at 1.
  type: int
  returned: state is recorded
file:
  description: The file on the controller.
  type: str
  returned: state is recorded or verified
records:
  description: The number of records in the file.
  type: int
  returned: state is verified
chains:
  description: The chain heads that the host has stored, as [sequence, hash] pairs by chain.
  type: dict
  returned: state is read
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host import witness

#: The action plugin validates the task against these too.
ARGUMENTS = {
    "state": {"type": "str", "choices": ["recorded", "witnessed", "read", "verified"], "default": "recorded"},
    "operation": {"type": "str"},
    "service": {"type": "str", "default": ""},
    "outcome": {"type": "str", "choices": ["started", "succeeded", "failed"]},
    "id": {"type": "str"},
    "hosts": {"type": "list", "elements": "str", "default": []},
    "metrics": {"type": "dict", "default": {}},
    "reasons": {"type": "dict", "default": {}},
    "unreachable": {"type": "list", "elements": "str", "default": []},
    "witnessed": {"type": "dict", "default": {}},
    "last": {"type": "int", "default": 20},
    "chain": {"type": "str"},
    "sequence": {"type": "int"},
    "hash": {"type": "str"},
}


def main() -> None:
    module = AnsibleModule(
        argument_spec=ARGUMENTS,
        required_if=[
            ("state", "recorded", ("operation", "outcome")),
            ("state", "witnessed", ("chain", "sequence", "hash")),
        ],
        supports_check_mode=True,
    )
    params = module.params
    if params["state"] not in ("witnessed", "read"):
        module.fail_json(
            msg=f"state {params['state']} requires the action plugin; call this as a task, not as a module"
        )
    try:
        if params["state"] == "read":
            module.exit_json(changed=False, chains=witness.read())
        if not module.check_mode:
            witness.record_head(params["chain"], params["sequence"], params["hash"])
    except OSError as error:
        if params["state"] == "read":
            module.fail_json(msg=f"{witness.ROOT}: {error}")
        module.warn(f"{witness.ROOT}: this host cannot store the head of the audit log: {error}")
    # Storing a head is not a change to the host. The operation reports its own changes.
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
