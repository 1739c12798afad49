#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module holdfast.platform.patroni_config."""

from __future__ import annotations

DOCUMENTATION = r"""
module: patroni_config
short_description: Reconcile Patroni's dynamic configuration and perform the required restarts
version_added: 0.1.0
description:
  - Compares the dynamic configuration of a Patroni cluster with the desired one and writes all differences in one
    request.
  - The declaration is authoritative, so undeclared keys are removed. The keys V(pause) and V(standby_cluster) and the
    replication slots under V(slots) are managed externally. They are preserved unless declared, and removed if
    declared as V(null).
  - Equivalent spellings of a value are not a change (V(on) and V(true), V(256MB) and V(262144kB), V(10) and V("10")).
  - After a change, waits until every reachable member reports the new configuration.
  - With O(guard), performs a guarded rolling restart through Patroni of the members with a pending PostgreSQL restart.
    Each member must be back in sync before the next restarts. Standbys restart first, then the leader after a
    switchover. If a limit is lowered that must not be lower on a standby than on its primary, the leader restarts
    first, without a switchover. Pending restarts are read from Patroni, so the next run completes an interrupted one.
  - Before writing anything, rejects secrets and any setting that Patroni would silently drop or adjust.
  - In check mode, if nothing is running at any of the addresses, reports the entire configuration as a change.
  - Run it with C(run_once) on any host that can reach the REST API.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
options:
  urls:
    description:
      - URLs of the members' REST APIs, V(https://<address>:<port>). The first member that responds is used.
    type: list
    elements: str
    required: true
    aliases: [url]
  config:
    description: The complete desired dynamic configuration.
    type: dict
    required: true
  ca_path:
    description:
      - File on the host with the CA certificates that sign the members' certificates. Defaults to the system CAs.
    type: path
  username:
    description: User name for the REST API.
    type: str
  password:
    description: Password for the REST API.
    type: str
  client_cert:
    description: Client certificate, if the REST API requires one.
    type: path
  client_key:
    description: Private key of the client certificate.
    type: path
  timeout:
    description: Seconds to wait for a member to respond. Check mode tries each member once.
    type: int
    default: 30
attributes:
  check_mode:
    support: full
    description: Reports changes without writing them, and warns if the guard would currently refuse the restarts.
  diff_mode:
    support: full
    description: Shows the complete configuration before and after, as YAML.
author:
  - Holdfast founders (@holdfast)
"""

EXAMPLES = r"""
- name: Reconcile the dynamic configuration
  holdfast.platform.patroni_config:
    urls: ["https://10.77.1.11:8008", "https://10.77.2.11:8008", "https://10.77.3.11:8008"]
    ca_path: /etc/holdfast/pki/postgresql/ca.crt
    username: patroni
    password: "{{ lookup('holdfast.platform.secret', 'postgresql/patroni') }}"
    config:
      ttl: 30
      loop_wait: 10
      retry_timeout: 10
      synchronous_mode: true
      postgresql:
        use_pg_rewind: true
        parameters:
          max_connections: 200
          shared_buffers: 256MB
  run_once: true
"""

RETURN = r"""
restart_required:
  description: Names of the members that had a pending PostgreSQL restart.
  returned: success
  type: list
  elements: str
  sample: [data-a1, data-b1]
restarts:
  description: The switchovers and restarts, in order. In check mode, the members that would be restarted.
  returned: success
  type: list
  elements: str
  sample: [restart data-b1, restart data-c1, switch over from data-a1 to data-b1, restart data-a1]
restart:
  description: The parameters changed by this run that require a restart.
  returned: success
  type: dict
  contains:
    order:
      description:
        - The restart order. V(none); V(any); V(standbys_first) if a limit is raised; V(primary_first) if one is
          lowered; V(mixed) for both, which restarts the standbys, then the primary, then the standbys again.
      type: str
      returned: success
    raised:
      description: Raised limits, which the standbys must apply before the primary.
      type: list
      elements: str
      returned: success
    lowered:
      description: Lowered limits, which the primary must apply before the standbys.
      type: list
      elements: str
      returned: success
    other:
      description: Other parameters that need a restart, in any order.
      type: list
      elements: str
      returned: success
url:
  description: URL of the member that was queried; null if no member is running yet (check mode).
  returned: success
  type: str
"""

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import check_mode, guard_spec, refusals
from ..module_utils._cluster import guard as cluster_guard
from ..module_utils._etcd.lock import create_lock
from ..module_utils._host.run import Failed
from ..module_utils._postgresql import guard, patroni, patroni_restart
from ..module_utils._postgresql.patroni_reconcile import NotConvergedError, Outcome, reconcile
from ..module_utils._postgresql.patroni_rest import Client, FailedError, UnavailableError, UnreachableError

#: Seconds to wait for a restarted member to be back in sync.
SYNC_TIMEOUT = 180


def restart(options: Mapping[str, Any]) -> list[str]:
    """Perform the pending restarts. Raises guard.Refused or Failed."""
    adapter = guard.create_adapter(options)
    return patroni_restart.rolling_restart(adapter, lambda name: create_lock({**options, "name": name}), SYNC_TIMEOUT)


def predict_restarts(module: AnsibleModule, options: Mapping[str, Any], outcome: Outcome) -> list[str]:
    """Return the restarts that would happen, and warn if the guard would currently refuse the first one."""
    if outcome.url is None or not (outcome.restart or outcome.restart_required):
        return []
    adapter = guard.create_adapter(options)
    state = adapter.load()
    members = outcome.restart_required or sorted(state.members)
    first = patroni_restart.next_to_restart(state) or patroni_restart.first_to_restart(state, outcome.restart)
    options = {**options, "name": first or options["name"]}
    refusals.predict(module, options, adapter, create_lock(options))
    return [f"restart {name}" for name in members]


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "urls": {"type": "list", "elements": "str", "required": True, "aliases": ["url"]},
            "config": {"type": "dict", "required": True},
            "ca_path": {"type": "path"},
            "username": {"type": "str"},
            "password": {"type": "str", "no_log": True},
            "client_cert": {"type": "path"},
            "client_key": {"type": "path", "no_log": False},
            "timeout": {"type": "int", "default": 30},
            "guard": guard_spec.OPTION,
        },
        required_together=[["username", "password"], ["client_cert", "client_key"]],
        supports_check_mode=True,
    )
    options = dict(module.params)
    config, timeout, urls, guard = (options.pop(name) for name in ("config", "timeout", "urls", "guard"))
    options.pop("url", None)
    try:
        outcome = reconcile(Client(urls, **options), config, check=module.check_mode, timeout=timeout)
        restarts: list[str] = []
        if guard and module.check_mode:
            restarts = predict_restarts(module, guard, outcome)
        elif guard and outcome.restart_required:
            restarts = restart(guard)
    except cluster_guard.Refused as refusal:
        refusals.fail(module, "postgresql", refusal, "a member has a pending restart")
    except Failed as error:
        module.fail_json(msg=f"the rolling restart failed: {error}")
    except patroni.ConfigError as error:
        module.fail_json(msg=f"config: {error}")
    except ValueError as error:
        module.fail_json(msg=str(error))
    except UnavailableError as error:
        module.fail_json(msg=f"no cluster member responds: {error}")
    except (UnreachableError, FailedError, NotConvergedError) as error:
        module.fail_json(msg=f"the dynamic configuration could not be reconciled: {error}")
    if outcome.url is None:
        check_mode.warn_if_deployed("Patroni", module.params["ca_path"], module.warn)
    result = {
        "changed": bool(outcome.plan.changes or restarts),
        "restarts": restarts,
        "restart_required": list(outcome.restart_required),
        "restart": {
            "order": outcome.restart.order,
            **{key: list(names) for key, names in asdict(outcome.restart).items()},
        },
        "url": outcome.url,
    }
    if outcome.plan.changes:
        result["diff"] = {
            "before_header": "dynamic configuration",
            "after_header": "dynamic configuration",
            "before": patroni.to_yaml(patroni.mask(outcome.before)),
            "after": patroni.to_yaml(patroni.mask(outcome.plan.after)),
        }
    module.exit_json(**result)


if __name__ == "__main__":
    main()
