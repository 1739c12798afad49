#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubernetes_objects
short_description: Apply a set of objects to a Kubernetes cluster and prune undeclared ones
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Applies any number of manifests in one task with server-side apply, and waits until the objects are ready.
  - The API validates all manifests before anything changes. If it rejects any, the task fails with all the reasons.
  - A set is an ApplySet (KEP-3659). Members that are no longer declared are deleted. Unmanaged objects are preserved,
    even if they were copied with the set's label. An object that belongs to another set is refused.
  - A namespace that is no longer declared but contains unmanaged objects is left unchanged, with all its contents,
    until it is listed in O(confirm_data_loss). The same applies to a CustomResourceDefinition (CRD) with unmanaged
    objects, and to a claimed volume. The task continues with a warning.
  - Namespaces and CRDs are applied first, and admission webhooks last. Deployments wait up to a minute for nodes to
    become ready, because pods stay on the node where they are first scheduled.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: Uses a server-side dry run. If the cluster does not exist yet, every object is reported as created.
  diff_mode:
    support: full
    description: Shows every changed object before and after. Secret values are never shown.
options:
  name:
    description: Name of the set and of its parent ConfigMap.
    type: str
    required: true
  namespace:
    description: Namespace of the parent ConfigMap.
    type: str
    default: kube-system
  objects:
    description:
      - The manifests. Objects of kind C(List) are expanded into their items.
      - C($(KUBERNETES_VERSION)) in a manifest is replaced with the minimum API server version of a kubeadm cluster,
        such as V(v1.36.3), regardless of the lock file.
    type: list
    elements: dict
    required: true
  wait:
    description: Seconds to wait for the objects to become ready. V(0) disables waiting.
    type: int
    default: 300
  confirm_data_loss:
    description:
      - Confirms data loss for these objects, which are deleted with all unmanaged objects in them. Examples are
        V(namespace/shop) and V(definition/widgets.test).
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Apply the cluster's base objects
  holdfast.platform.kubernetes_objects:
    name: holdfast-base
    objects: "{{ lookup('ansible.builtin.template', 'base.yml.j2') | from_yaml_all }}"
  run_once: true
"""

RETURN = r"""
created:
  description: Objects that were created, in the form C(Deployment.apps kube-system/coredns).
  type: list
  elements: str
  returned: always
configured:
  description: Existing objects that were updated.
  type: list
  elements: str
  returned: always
pruned:
  description: Objects that are no longer declared, and unmanaged objects that are deleted with a namespace or CRD.
  type: list
  elements: str
  returned: always
kept:
  description: Reasons why namespaces and CRDs that are no longer declared were kept.
  type: list
  elements: str
  returned: always
paths:
  description: Changed objects, each with its name in C(path) and the type of change in C(change). Deletions come first.
  type: list
  elements: dict
  returned: always
waiting:
  description: Reasons why objects are not ready, from a single check. Objects that would change are excluded.
  type: list
  elements: str
  returned: in check mode
msg:
  description: One-sentence summary of all drift from the declared state. Empty if there is none.
  type: str
  returned: in check mode
"""

import json
from pathlib import Path

from ..module_utils._host.quiet_module import QuietModule
from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import applyset, kubeadm
from ..module_utils._kubernetes.apply import Apply, Outcome, wait_until_ready
from ..module_utils._kubernetes.client import ARGUMENTS, Client, connect

_VERSION = "$(KUBERNETES_VERSION)"


def main() -> None:
    module = QuietModule(
        argument_spec={
            "name": {"type": "str", "required": True},
            "namespace": {"type": "str", "default": "kube-system"},
            "objects": {"type": "list", "elements": "dict", "required": True},
            **ARGUMENTS,
            "wait": {"type": "int", "default": 300},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    params = module.params
    # The invocation shown in verbose output. It omits the objects, which may be Secrets.
    invocation = {"invocation": {"module_args": {name: value for name, value in params.items() if name != "objects"}}}
    try:
        if module.check_mode and not Path(params["kubeconfig"]).is_file():
            outcome = Outcome(created=[str(applyset.key(manifest)) for manifest in applyset.parse(params["objects"])])
            module.exit_json(msg=_drift_summary(outcome, []), **_result(outcome), waiting=[], **invocation)
        client = connect(params["kubeconfig"])
        apply = Apply(client, params["name"], params["namespace"])
        objects = substitute_version(client, params["objects"])
        outcome = apply.run(objects, check=module.check_mode, confirm_data_loss=params["confirm_data_loss"])
        for reason in outcome.kept:
            module.warn(reason)
        if module.check_mode:
            changing = {*outcome.created, *outcome.configured}
            unchanged = [
                manifest for manifest in applyset.parse(objects) if str(applyset.key(manifest)) not in changing
            ]
            waiting = wait_until_ready(client, unchanged, 0)
            module.exit_json(msg=_drift_summary(outcome, waiting), **_result(outcome), waiting=waiting, **invocation)
        if params["wait"]:
            reasons = wait_until_ready(client, objects, params["wait"])
            if reasons:
                message = f"not ready after {params['wait']} s: {'; '.join(reasons)}. Rerun to continue."
                module.fail_json(message, **_result(outcome), **invocation)
    except Failed as failure:
        module.fail_json(str(failure), **invocation)
    module.exit_json(**_result(outcome), **invocation)


def substitute_version(client: Client, objects: list[dict[str, object]]) -> list[dict[str, object]]:
    """Substitute the cluster version into the objects. Raises Failed if it is needed but unknown."""
    text = json.dumps(objects)
    if _VERSION not in text:
        return objects
    version = kubeadm.cluster_version(client)
    if not version:
        raise Failed(f"objects: {_VERSION} is used, but the cluster has no kubeadm-config ConfigMap with the version")
    substituted: list[dict[str, object]] = json.loads(text.replace(_VERSION, version))
    return substituted


def _drift_summary(outcome: Outcome, waiting: list[str]) -> str:
    """Summarize the drift from the declared state; empty if there is none."""
    parts = {
        "would be created": outcome.created,
        "would be changed": outcome.configured,
        "would be deleted": outcome.pruned,
        "not ready": waiting,
    }
    summaries = [f"{label}: {', '.join(names)}" for label, names in parts.items() if names]
    return "; ".join([*summaries, *(["no longer declared but still present: see the warning"] if outcome.kept else [])])


def _result(outcome: Outcome) -> dict[str, object]:
    changes = {"deleted": outcome.pruned, "created": outcome.created, "changed": outcome.configured}
    return {
        "changed": outcome.changed,
        "created": outcome.created,
        "configured": outcome.configured,
        "pruned": outcome.pruned,
        "kept": outcome.kept,
        "paths": [{"path": key, "change": change} for change, keys in changes.items() for key in keys],
        "diff": [applyset.ansible_diff(*entry) for entry in outcome.diff],
    }


if __name__ == "__main__":
    main()
