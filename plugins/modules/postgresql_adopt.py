#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module holdfast.platform.postgresql_adopt."""

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_adopt
short_description: Bootstrap a PostgreSQL cluster from the data of an existing server
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Run it on a host that is not a member yet, before Patroni starts.
  - On the host named in O(adopt), stops the existing server and starts the first member from a clone of its data
    directory. The original data stays in place, and the server is set to manual start. If anything fails before the
    member becomes the leader, the original server is started again.
  - Preflight checks run before the server stops and report all problems at once, such as libraries missing from
    O(parameters), tablespaces, or too little disk space for the clone.
  - Server settings that are not in O(parameters) are carried over.
  - On other hosts with an existing server, refuses to create a member until O(confirm_data_loss) names that server.
    The server is then stopped, and its data is kept.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
  - holdfast.platform.postgresql_recovery
options:
  adopt:
    description: Servers to adopt, as C(<host>/postgresql). At most one entry may be a PostgreSQL server.
    type: list
    elements: str
    default: []
  bootstrap:
    description: Whether the cluster is being bootstrapped, meaning no member has data. Adoption requires this.
    type: bool
    required: true
  members:
    description: Locales and extensions of each member, by host. All members need those that the server's databases use.
    type: dict
    default: {}
  version:
    description: The major version of the cluster.
    type: str
    required: true
  passwords:
    description: The roles that Patroni needs, with their passwords.
    type: dict
    default: {}
  replication_user:
    description: The role in O(passwords) that replicas use for streaming replication.
    type: str
    default: replicator
  prefix:
    description: Prefix of the cluster's Patroni keys in etcd, with a trailing slash.
    type: str
    required: true
  confirm_data_loss:
    description: Names for which permanent data loss is confirmed. This module uses C(<host>/postgresql).
    type: list
    elements: str
    default: []
attributes:
  check_mode:
    support: full
    description: Reports whether the server can be adopted.
  diff_mode:
    support: none
    description: An adoption has no diff.
"""

EXAMPLES = r"""
- name: Adopt the existing server on data-a1
  holdfast.platform.postgresql_adopt:
    adopt: [data-a1/postgresql]
    bootstrap: true
    version: "17"
    stanza: lab
    bin_dir: /usr/lib/postgresql/17/bin
    data_dir: /var/lib/postgresql/17/holdfast
    prefix: /holdfast/postgresql/lab/
    guard: "{{ __postgresql_guard }}"
"""

RETURN = r"""
adopted:
  description: Data directory of the adopted server; empty if no server was adopted.
  type: str
  returned: always
settings:
  description: The settings that were carried over.
  type: dict
  returned: when a server was adopted
"""

from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import data_loss, guard_spec
from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._host.run import Failed
from ..module_utils._postgresql import adopt, driver, recovery
from ..module_utils._postgresql import restore_steps as steps

#: The unit that runs the copied data until it becomes the member's data directory.
UNIT = "holdfast-postgresql-adopt"


def stop_unmanaged_servers(module: AnsibleModule, own: str) -> bool:
    """Stop unmanaged servers if their loss is confirmed, and return whether any was running. Raises Failed."""
    servers = adopt.list_servers()
    losses = [data_loss.Loss(own, f"an unmanaged PostgreSQL server has data in {server.data}") for server in servers]
    reasons = data_loss.unconfirmed(losses, module.params["confirm_data_loss"])
    if reasons:
        raise Failed("; ".join(reasons))
    running = [server for server in servers if server.runs]
    for server in running if not module.check_mode else ():
        adopt.stop_server(server)
    return bool(running)


def adopt_server(module: AnsibleModule, server: adopt.Server, settings: dict[str, str]) -> None:
    """Start the member from the server's data and settings. Raises Failed after restarting the original server."""
    params = module.params
    data = Path(params["data_dir"])
    staging = data.with_name(f"{data.name}.adopted")
    instance = recovery.Instance(params["bin_dir"], str(staging), UNIT, params["stanza"], archive=False)
    adopt.stop_server(server)
    try:
        adopt.copy_data(server, staging, settings)
        adopt.enable_checksums(instance)
        with recovery.temporary_server(instance, params["parameters"], "the copied data") as session:
            adopt.create_rewind_role(session)
            steps.set_passwords(session, params["passwords"], params["replication_user"])
        steps.delete_dcs_keys(params)
        staging.rename(data)
    except (Failed, OSError, driver.Error):
        adopt.start_server(server)
        raise
    steps.start_as_leader(params)


def execute(module: AnsibleModule) -> dict[str, Any]:
    """Perform the adoption and return the module result. Raises Failed."""
    params = module.params
    local_name = f"{params['guard']['name']}/postgresql"
    requested = [name for name in params["adopt"] if name.endswith("/postgresql")]
    if Path(params["data_dir"], "PG_VERSION").exists():
        return {"changed": False, "adopted": ""}
    if local_name not in requested:
        return {"changed": stop_unmanaged_servers(module, local_name), "adopted": ""}
    if len(requested) > 1:
        raise Failed(f"a cluster can adopt only one server, but {', '.join(requested)} are listed for adoption")
    if not params["bootstrap"] or steps.running_leader(steps.cluster_members(params)):
        raise Failed(
            f"{local_name} cannot be adopted: the cluster already has data. Migrate the server's data with pg_dump"
        )
    server = adopt.select_server(adopt.list_servers(), params["version"])
    if not server.runs:  # stopped by an interrupted run or manually; it must be running to be queried
        if module.check_mode:
            return {"changed": True, "adopted": str(server.data)}
        adopt.start_server(server)
    facts = adopt.check_adoptable(
        server, Path(params["data_dir"]), params["parameters"], params["guard"]["name"], params["members"]
    )
    for warning in adopt.warnings(facts):
        module.warn(f"{local_name}: {warning}")
    settings = adopt.inherited_settings(facts["settings"], params["parameters"])
    if not module.check_mode:
        with restore_lock("postgresql"):
            adopt_server(module, server, settings)
    return {"changed": True, "adopted": str(server.data), "settings": settings}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **recovery.OPTIONS,
            "adopt": {"type": "list", "elements": "str", "default": []},
            "bootstrap": {"type": "bool", "required": True},
            "members": {"type": "dict", "default": {}},
            "version": {"type": "str", "required": True},
            "passwords": {"type": "dict", "default": {}, "no_log": True},
            "replication_user": {"type": "str", "default": "replicator"},
            "prefix": {"type": "str", "required": True},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
            "guard": guard_spec.OPTION,
        },
        supports_check_mode=True,
    )
    if not module.check_mode:
        driver.require(module)
    with driver.report_errors(module):
        module.exit_json(**execute(module))


if __name__ == "__main__":
    main()
