#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: silence
short_description: Create or expire an Alertmanager silence
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Silences the alerts that match all of the specified labels, or expires such a silence. The request goes to the first
    Alertmanager that responds, which replicates the change to the others.
  - Changes nothing if the alerts are already silenced for at least that long.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.prometheus
attributes:
  check_mode:
    support: full
    description: Reports whether a change is needed.
  diff_mode:
    support: none
    description: The module returns no diff.
options:
  state:
    description: Whether the silence should exist.
    type: str
    choices: [present, absent]
    default: present
  labels:
    description: Alert labels to match, such as V({"host":"data-a1"}). A list matches any of its values.
    type: dict
    required: true
  duration:
    description: Duration of the silence, such as V(30m), V(2h) or V(1d).
    type: str
    default: 1h
  author:
    description: Author of the silence.
    type: str
    default: holdfast
  reason:
    description:
      - Comment on the silence. Defaults to V(planned work).
      - With O(state=absent), only silences with this comment are expired. If omitted, all silences with these labels
        are expired.
    type: str
  needed:
    description: Whether to fail if no Alertmanager responds.
    type: bool
    default: true
  urls:
    description: Base URLs of the Alertmanagers.
    type: list
    elements: str
    required: true
  ca:
    description: Path to the CA bundle that verifies the server certificate.
    type: path
    required: false
    default: /etc/holdfast/ca.crt
"""

EXAMPLES = r"""
- name: Silence the alerts for a host during maintenance
  holdfast.platform.silence:
    labels: {host: data-a1}
    duration: 2h
    author: alice
    reason: new disks
    urls: [https://10.77.1.61:9093]
    user: admin
    password: "{{ lookup('holdfast.platform.secret', 'alertmanager/web') }}"
"""

RETURN = r"""
ids:
  description: The IDs of the silences that were created or expired.
  type: list
  elements: str
  returned: always
msg:
  description: A description of the result.
  type: str
  returned: always
"""

from datetime import datetime, timezone

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.rest import Client, FailedError, UnavailableError, UnreachableError
from ..module_utils._prometheus import silences
from ..module_utils._prometheus.access import ACCESS


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            "labels": {"type": "dict", "required": True},
            "duration": {"type": "str", "default": "1h"},
            "author": {"type": "str", "default": "holdfast"},
            "reason": {"type": "str"},
            "needed": {"type": "bool", "default": True},
            "urls": {"type": "list", "elements": "str", "required": True},
            **ACCESS,
            "ca": {"type": "path", "default": "/etc/holdfast/ca.crt"},
        },
        supports_check_mode=True,
    )
    params = module.params
    labels = {
        name: sorted(map(str, value)) if isinstance(value, list) else [str(value)]
        for name, value in params["labels"].items()
    }
    selector = ", ".join(f"{name} {' or '.join(values)}" for name, values in labels.items())
    if not labels or not all(labels.values()):
        module.fail_json(msg="labels: empty; specify at least one, or all alerts would be silenced")
    try:
        until = silences.expiry_time(params["duration"], datetime.now(timezone.utc))
        client = Client(params["urls"], username=params["user"], password=params["password"], ca_path=params["ca"])
        url, existing = client.first("/api/v2/silences")
        matching = silences.find_matching(existing, labels)
        if params["state"] == "present":
            if any(silences.lasts_until(item, until) for item in matching):
                module.exit_json(changed=False, ids=[], msg=f"alerts for {selector} are already silenced for that long")
            created = []
            if not module.check_mode:
                body = silences.build_silence(labels, until, params["author"], params["reason"] or "planned work")
                created = [client.request(url, "/api/v2/silences", method="POST", body=body)["silenceID"]]
            module.exit_json(
                changed=True, ids=created, msg=f"silenced alerts for {selector} until {until:%Y-%m-%d %H:%M} UTC"
            )
        expired = [item["id"] for item in matching if params["reason"] in (None, item["comment"])]
        for item in expired if not module.check_mode else ():
            client.request(url, f"/api/v2/silence/{item}", method="DELETE")
        message = f"expired the silence for {selector}" if expired else f"no silence found for {selector}"
        module.exit_json(changed=bool(expired), ids=expired, msg=message)
    except (UnreachableError, FailedError, UnavailableError) as error:
        if params["needed"]:
            module.fail_json(msg=f"no silence was changed: {error}")
        module.exit_json(changed=False, ids=[], msg=f"alerts are not silenced: {error}")
    except ValueError as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
