#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: redis_member
short_description: Prepare a host to join a Redis cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Queries the running members and Sentinels for the primary. A host without data becomes its replica. A host with
    data keeps the role in its own data and files.
  - Writes the initial files of Redis and Sentinel, and never overwrites a file that they have rewritten. The only
    exception is the ACL file of a process that is stopped or rejects all current passwords.
  - If C(appendonly) has changed in the settings, makes the running server persist its data in the format that its next
    start loads.
  - Does not start anything. Pass RV(effects) to M(holdfast.platform.member) for that.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.redis
  - holdfast.platform.redis.member
attributes:
  check_mode:
    support: full
    description: Reports the files that would be written.
  diff_mode:
    support: none
    description: The files contain passwords.
options:
  primary:
    description: The primary of a new cluster, or one of its primaries. Set it only when all members are V(unformed).
    type: str
    default: ''
  reinitialize:
    description:
      - Whether to reinitialize the members regardless of their current state. A restore uses this to get RV(candidate),
        and to write the initial files into staging O(directories) next to the live ones.
    type: bool
    default: false
  owner:
    description: The system user that Redis and Sentinel run as.
    type: str
    default: redis
  units:
    description: The systemd units of the server and the Sentinel.
    type: dict
    default: {server: redis-server.service, sentinel: redis-sentinel.service}
"""

EXAMPLES = r"""
- name: Check the membership status of this host
  holdfast.platform.redis_member:
    name: "{{ inventory_hostname }}"
  register: __redis_member
"""

RETURN = r"""
standing:
  description: V(member), V(joinable) or V(unformed).
  type: str
  returned: always
asked:
  description: Whether the other members could be queried. This is false in check mode on a host without certificates.
  type: bool
  returned: always
candidate:
  description: The member that would be the primary of a new cluster.
  type: str
  returned: always
primary:
  description: The current primary, or an empty string if there is none.
  type: str
  returned: always
written:
  description: Files that were written.
  type: list
  elements: str
  returned: always
effects:
  description: The units that the written files affect, each mapped to V(restart).
  type: dict
  returned: always
pending:
  description: Whether M(holdfast.platform.redis_shards) has work to do, now or once the members are running.
  type: bool
  returned: always
"""

from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import member
from ..module_utils._host.run import Failed
from ..module_utils._redis import cluster, data, shards, users
from ..module_utils._redis import member as rules


def read_processes(params: dict[str, Any], *components: str) -> dict[str, rules.Process]:
    """Read the state of this host's `server` or `sentinel`."""
    access, processes = cluster.access_from_params(params), {}
    for component, unit in zip(components, member.read_units([params["units"][name] for name in components])):
        acl = users.render_acl_file(users.from_params(params["users"], sentinel=component == "sentinel"))
        state = rules.login_state(access, params["here"][component], runs=unit.is_running)
        processes[component] = rules.Process(Path(params["directories"][component]), acl, state)
    return processes


def write(
    params: dict[str, Any], processes: dict[str, rules.Process], files: dict[Path, str], *, check: bool
) -> dict[str, Any]:
    """Switch a running server's persistence format if needed, write the files, and report the changes."""
    converted = False
    if not check:
        if processes["server"].state == "yes" and not params["reinitialize"]:
            access = cluster.access_from_params(params)
            converted = rules.switch_persistence(access, params["here"]["server"], data.read_settings())
        rules.write_files(files, params["owner"])
    directories = {path.parent for path in files}
    affected = [component for component, process in processes.items() if process.directory in directories]
    return {
        "changed": bool(files) or converted,
        "written": sorted(map(str, files)),
        "effects": {params["units"][component]: "restart" for component in sorted(affected)},
    }


def prepare_member(params: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Determine the host's membership status, and write the missing files."""
    name, addresses = params["name"], params["members"]
    reading = cluster.query_from_params(params)
    has_data = rules.has_data(Path(params["directories"]["server"]))
    processes = read_processes(params, "server", "sentinel")
    status = rules.UNFORMED if params["reinitialize"] else rules.membership_status(reading, name, has_data=has_data)
    primary = addresses[params["primary"]] if params["primary"] else ""
    watch = rules.monitor_from_params(params)
    files = rules.initial_files(status, reading, processes, addresses[name], watch, primary=primary)
    monitored = rules.monitored_primary(processes["sentinel"].directory / rules.SENTINEL, params["cluster"])
    return {
        **write(params, processes, files, check=check),
        "standing": status,
        "candidate": reading.name_of(rules.initial_primary(reading, monitored)),
        "primary": cluster.primary_name(reading),
        "pending": False,
    }


def prepare_shard_member(params: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Prepare a Redis Cluster node. Raises Failed if these members cannot form a cluster."""
    reading = shards.query_from_params(params)
    has_data = rules.has_data(Path(params["directories"]["server"]))
    processes = read_processes(params, "server")
    any_reachable = bool(reading.reachable) and not params["reinitialize"]
    status = rules.shard_membership_status(has_data=has_data, answered=any_reachable)
    bootstrapping = not has_data and not reading.primaries
    candidate = shards.initial_primaries(params["zones"], params["replicas"])[0] if bootstrapping else ""
    own, watch = params["members"][params["name"]], rules.monitor_from_params(params)
    standalone = cluster.ClusterView({}, {})  # every node starts as its own primary
    files = rules.initial_files(status, standalone, processes, own, watch, primary=own if params["primary"] else "")
    result = write(params, processes, files, check=check)
    try:
        pending = bool(files or shards.next_steps(reading, params["replicas"]) or shards.convergence_problems(reading))
    except Failed:
        pending = True
    return {**result, "standing": status, "candidate": candidate, "primary": "", "pending": pending}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **rules.OPTIONS,
            "primary": {"type": "str", "default": ""},
            "reinitialize": {"type": "bool", "default": False},
            "owner": {"type": "str", "default": "redis"},
            "units": {
                "type": "dict",
                "default": {"server": "redis-server.service", "sentinel": "redis-sentinel.service"},
            },
        },
        supports_check_mode=True,
    )
    prepare = prepare_shard_member if module.params["topology"] == "cluster" else prepare_member
    try:
        queried = not module.check_mode or Path(module.params["ca"]).exists()
        module.exit_json(asked=queried, **prepare(module.params, check=module.check_mode))
    except Failed as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
