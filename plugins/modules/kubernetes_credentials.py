#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_credentials
short_description: Deliver the site's credentials to namespaces as Secrets
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Applies one Secret per entry, and deletes those that are no longer declared. In a namespace that denies traffic, a
    NetworkPolicy lets pods reach the service.
  - When a Secret changes, the Deployments, StatefulSets and DaemonSets that use it get a rolling update. During a
    rotation, the module waits for that.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: Uses server-side dry runs. Without a cluster, every Secret is reported as created.
  diff_mode:
    support: full
    description: Shows which keys change, but no values.
options:
  entries:
    description: The C(entries) from the lookup P(holdfast.platform.kubernetes_credentials#lookup).
    type: list
    elements: dict
    required: true
  ca:
    description: The file with the site's trusted roots, which each Secret gets as C(ca.crt).
    type: path
    required: true
  timeout:
    description: Seconds to wait for the rolling updates of a rotation.
    type: int
    default: 600
"""

EXAMPLES = r"""
- name: Deliver the credentials
  holdfast.platform.kubernetes_credentials:
    entries: "{{ lookup('holdfast.platform.kubernetes_credentials', kubernetes_apps_credentials).entries }}"
    ca: /etc/holdfast/ca.crt
  run_once: true
"""

RETURN = r"""
paths:
  description: Changed objects and restarted workloads, each with its name in C(path) and the change in C(change).
  type: list
  elements: dict
  returned: always
"""

from pathlib import Path
from typing import Any

from ..module_utils._host.quiet_module import QuietModule
from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import applyset, client, consumers, credentials, namespaces
from ..module_utils._kubernetes.apply import Apply, Outcome

SET = "holdfast-credentials"


def _key(entry: dict[str, Any]) -> applyset.Key:
    return applyset.Key("", "Secret", entry["namespace"], entry["name"])


def deliver(module: QuietModule) -> tuple[Outcome, list[str]]:
    """Return the changed objects and the restarted workloads. Raises Failed."""
    params, check = module.params, module.check_mode
    if check and not Path(params["kubeconfig"]).is_file():
        return Outcome(created=[str(_key(entry)) for entry in params["entries"]]), []
    api, ca = client.connect(params["kubeconfig"]), Path(params["ca"]).read_text(encoding="utf-8")
    names = sorted({entry["namespace"] for entry in params["entries"]})
    missing = [name for name in names if not api.get(f"/api/v1/namespaces/{name}")]
    for name in () if check else missing:
        namespaces.ensure(api, name)
    entries = [entry for entry in params["entries"] if not check or entry["namespace"] not in missing]
    objects = [one for entry in entries for one in (credentials.secret(entry, ca), *credentials.policies(api, entry))]
    outcome = Apply(api, SET, "kube-system").run(objects, check=check)
    outcome.created += [str(_key(entry)) for entry in params["entries"] if entry not in entries]
    stale = consumers.find(api, [_key(entry) for entry in entries])
    for pod in sorted({one.pod for one in stale if one.workload is None}):
        module.warn(f"{pod} has old credentials, and no Deployment, StatefulSet or DaemonSet replaces it")
    restarted = consumers.restart(api, stale, check=check)
    rotating = [_key(entry) for entry in entries if entry["rotating"] and not check]
    if reasons := consumers.wait(api, rotating, params["timeout"]):
        raise Failed(f"not restarted after {params['timeout']} s: {'; '.join(reasons)}. Rerun to continue.")
    return outcome, restarted


def main() -> None:
    module = QuietModule(
        argument_spec={
            **client.ARGUMENTS,
            "entries": {"type": "list", "elements": "dict", "required": True},
            "ca": {"type": "path", "required": True},
            "timeout": {"type": "int", "default": 600},
        },
        supports_check_mode=True,
    )
    # The default invocation would show the passwords in verbose output.
    try:
        outcome, restarted = deliver(module)
    except (Failed, OSError) as error:
        module.fail_json(str(error), invocation={})
    changes = {"deleted": outcome.pruned, "created": outcome.created, "changed": outcome.configured}
    paths = [{"path": key, "change": how} for how, keys in (changes | {"restarted": restarted}).items() for key in keys]
    diff = [applyset.ansible_diff(*entry) for entry in outcome.diff]
    module.exit_json(changed=bool(paths), paths=paths, diff=diff, invocation={})


if __name__ == "__main__":
    main()
