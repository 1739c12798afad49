#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: helm_releases
short_description: Install, upgrade and prune a cluster's Helm releases
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs Helm 4 on a control plane node. All releases are rendered, and their objects validated by the API, before
    anything changes. They are then applied in order.
  - A release with the declared chart and values gets no new revision. Objects that differ from its manifest are
    repaired.
  - The CRDs in a chart's C(crds/) are installed and upgraded, and never deleted.
  - A failed upgrade is rolled back, and an interrupted one is recovered by the next run.
  - Releases that Holdfast installed and that are no longer declared are uninstalled.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: full
    description: Uses server-side dry runs. Without a cluster or without Helm, every release is reported as installed.
  diff_mode:
    support: full
    description: Shows every changed object. The site's secrets, and the contents of Secrets, are masked.
options:
  releases:
    description: The value of C(kubernetes_apps_releases).
    type: dict
    default: {}
  addons:
    description: The value of C(kubernetes_apps_addons).
    type: dict
    default: {}
  mirror:
    description: An OCI repository that is asked for the add-ons' charts before their upstream is.
    type: str
    default: ''
  ca:
    description: File with CAs that chart repositories may use, besides the system's.
    type: path
    default: ''
  rotating:
    description: Reconcile only the releases that contain a secret whose rotation is in progress, and prune nothing.
    type: bool
    default: false
  confirm_data_loss:
    description: Releases whose volumes, CRDs and namespaces may be deleted, such as V(release/shop/web).
    type: list
    elements: str
    default: []
  payload:
    description: Internal. The releases with their charts, from the action plugin.
    type: list
    elements: dict
    default: []
"""

EXAMPLES = r"""
- name: Reconcile the releases
  holdfast.platform.helm_releases:
    releases:
      shop: {chart: "oci://registry.example.org/charts/shop", version: 1.4.0, values: {replicas: 3}}
  run_once: true
"""

RETURN = r"""
paths:
  description: Changed releases, each with C(namespace/name) in C(path) and the action in C(change).
  type: list
  elements: dict
  returned: always
problems:
  description: The releases that differ from the inventory, and the objects of the others that are not ready.
  type: list
  elements: str
  returned: in check mode
"""

import tempfile
from pathlib import Path
from typing import Any

from ..module_utils._helm import masking
from ..module_utils._helm.cli import Helm
from ..module_utils._helm.model import Release
from ..module_utils._helm.releases import Outcome, Releases
from ..module_utils._host.quiet_module import QuietModule
from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import applyset, client

ARGUMENTS: dict[str, Any] = {
    **client.ARGUMENTS,
    "releases": {"type": "dict", "default": {}},
    "addons": {"type": "dict", "default": {}},
    "mirror": {"type": "str", "default": ""},
    "ca": {"type": "path", "default": ""},
    "rotating": {"type": "bool", "default": False},
    "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
    "payload": {"type": "list", "elements": "dict", "default": []},
}


def main() -> None:
    module = QuietModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    params, failure = module.params, ""
    declared = [Release(**release) for release in params["payload"]]
    outcome = Outcome(actions={release.id: "installed" for release in declared} if module.check_mode else {})
    installed = Path(params["kubeconfig"]).is_file() and module.get_bin_path("helm", opt_dirs=["/usr/local/bin"])
    if installed or not module.check_mode:
        with tempfile.TemporaryDirectory(prefix="holdfast-helm-") as home:
            helm = Helm(params["kubeconfig"], Path(home), params["ca"])
            try:
                releases = Releases(client.connect(params["kubeconfig"]), helm, params["confirm_data_loss"])
                outcome = releases.outcome
                releases.run(declared, check=module.check_mode, prune=not params["rotating"])
            except Failed as error:
                failure = str(error)
    result = {
        "paths": [{"path": name, "change": action} for name, action in outcome.actions.items()],
        "diff": [applyset.ansible_diff(*entry) for entry in outcome.diff],
        "notes": outcome.warnings,
        **({"msg": failure, "failed": True} if failure else {}),
    }
    if module.check_mode:
        result["problems"] = [f"{name} would be {action}" for name, action in outcome.actions.items()] + outcome.unready
    secrets = masking.secret_values([*outcome.old_values, *params["payload"]])
    # The default invocation would show the values in verbose output.
    module.exit_json(changed=bool(outcome.actions), invocation={}, **masking.mask(result, masking.forms(secrets)))


if __name__ == "__main__":
    main()
