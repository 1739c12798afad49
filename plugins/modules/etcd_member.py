#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_member
short_description: Bootstrap, join or leave an etcd cluster
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - With O(state=inspected), only reports the host's membership state, based on its data directory and the live cluster.
  - With O(state=present), a host without data joins the live cluster as a learner, and is promoted once it has caught
    up. A stale member with the same name or address is replaced. The join is refused while another member is
    unreachable, because an additional voter would raise the quorum.
  - With O(state=bootstrapped), a host without data starts as an initial member of a new cluster of O(members).
    Use this only if no member of the cluster has data.
  - With O(state=absent), the member O(name) is removed, whether it is up or down. A leader first transfers its
    leadership. The removal is refused unless a majority of the other members responds. Run it on any host that can
    reach them.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.etcd
attributes:
  check_mode:
    support: full
    description: Reports whether the membership would change.
  diff_mode:
    support: none
    description: Membership has no diff.
options:
  state:
    description: The operation to perform.
    type: str
    choices: [inspected, present, bootstrapped, absent]
    default: inspected
  name:
    description: Name of this member.
    type: str
    required: true
  peer_url:
    description:
      - URL at which the other members reach this one. Required for every O(state) except V(absent), where it
        identifies a member that was added but never started.
    type: str
  members:
    description: Peer URLs of all members by name, for a new cluster.
    type: dict
    default: {}
  token:
    description: Name of the cluster, which keeps the members of different clusters apart.
    type: str
    default: etcd
  data_dir:
    description: Data directory of the member.
    type: path
    default: /var/lib/etcd/holdfast
  unit:
    description: The member's systemd unit.
    type: str
    default: etcd.service
  timeout:
    version_added: 0.2.0
    description: Seconds to wait for a learner to catch up, and then for the promoted member to respond.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Query the membership state of this host
  holdfast.platform.etcd_member:
    name: data-a1
    peer_url: https://10.77.1.11:2380
    endpoints: [https://10.77.2.11:2379, https://10.77.3.11:2379]
    ca: /etc/holdfast/pki/etcd/ca.crt
    certificate: /etc/holdfast/pki/etcd/etcd.crt
    key: /etc/holdfast/pki/etcd/etcd.key
    password: "{{ etcd_root_password }}"
  register: __etcd_member
"""

RETURN = r"""
standing:
  description:
    - The host's membership state before this call.
    - V(member) has data. V(learner) has data but is not a voter yet. V(joinable) has no data, and a live cluster
      exists. V(unformed) has no data, and no member responds.
  type: str
  returned: unless O(state=absent)
asked:
  description: Whether the other members could be queried. False in check mode on a host without certificates.
  type: bool
  returned: unless O(state=absent)
members:
  description: Names of the members of the live cluster.
  type: list
  elements: str
  returned: always
leader:
  description: The new leader, or an empty string if the removed member was not the leader.
  type: str
  returned: with O(state=absent)
"""

from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._etcd import member as rules
from ..module_utils._etcd.client import ACCESS, Client, Member, create_client
from ..module_utils._host.run import Failed


def join(module: AnsibleModule, client: Client, identity: rules.Identity, live: list[Member]) -> None:
    """Add this host to the live cluster and start its member."""
    stale_member = rules.make_room(client, identity, live)
    members = live if rules.is_already_added(identity, live) else client.add(identity.peer_url)
    cluster = rules.initial_cluster(
        identity, [member for member in members if not stale_member or member.id != stale_member.id]
    )
    start(module, "existing", cluster)


def start(module: AnsibleModule, state: str, cluster: str) -> None:
    """Start the member for the first time."""
    content = rules.environment(state, cluster, module.params["token"])
    rules.start_first_time(module.params["unit"], Path(module.params["data_dir"]), content)


def ensure_member(module: AnsibleModule, client: Client) -> dict[str, Any]:
    """Determine the host's membership state, and bootstrap or join if requested."""
    params = module.params
    identity = rules.Identity(params["name"], params["peer_url"])
    live = rules.live_members(client)
    data = Path(params["data_dir"])
    queried = not module.check_mode or Path(params["ca"]).exists()
    data_state = {"has_data": (data / "member").exists(), "forming": (data / rules.FIRST_START).exists()}
    membership = rules.membership_state(identity, **data_state, live=live)
    # A majority of this run's hosts may already have bootstrapped the cluster, with this host as a member.
    actionable_by_state = {
        "present": (rules.JOINABLE, rules.LEARNER) if queried else (rules.UNFORMED,),
        "bootstrapped": (rules.UNFORMED, rules.JOINABLE),
    }
    actionable = actionable_by_state.get(params["state"], ())
    if params["state"] == "bootstrapped" and membership == rules.JOINABLE:
        rules.check_bootstrapped(identity, live or ())
    if membership in actionable and not module.check_mode:
        if params["state"] == "bootstrapped":
            start(module, "new", ",".join(f"{name}={url}" for name, url in sorted(params["members"].items())))
        else:
            if membership == rules.JOINABLE:
                join(module, client, identity, live or [])
            rules.promote(client, identity, params["timeout"])
            rules.wait_until_serving(client, identity, params["timeout"])
    return {
        "changed": membership in actionable,
        "standing": membership,
        "asked": queried,
        "members": [member.name for member in live or ()],
    }


def leave(module: AnsibleModule, client: Client) -> dict[str, Any]:
    """Remove the member from the cluster."""
    changed, leader = rules.leave(client, module.params["name"], module.params["peer_url"], act=not module.check_mode)
    return {"changed": changed, "leader": leader, "members": [member.name for member in client.members()]}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {
                "type": "str",
                "choices": ["inspected", "present", "bootstrapped", "absent"],
                "default": "inspected",
            },
            "name": {"type": "str", "required": True},
            "peer_url": {"type": "str"},
            "members": {"type": "dict", "default": {}},
            "token": {"type": "str", "default": "etcd", "no_log": False},
            "data_dir": {"type": "path", "default": "/var/lib/etcd/holdfast"},
            "unit": {"type": "str", "default": "etcd.service"},
            "timeout": {"type": "int", "default": 120},
            **ACCESS,
        },
        required_if=[("state", state, ["peer_url"]) for state in ("inspected", "present", "bootstrapped")],
        supports_check_mode=True,
    )
    params = module.params
    client = create_client(params, params["endpoints"])
    try:
        module.exit_json(**(leave if params["state"] == "absent" else ensure_member)(module, client))
    except Failed as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
