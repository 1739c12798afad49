# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `guard` module option, and the adapter and lock built from it.

The options are documented in the `guard` doc fragment.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import guard, guard_spec, guards, replicas
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.lock import Lock, Unlocked
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Client, create_client
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

OPTION = guard_spec.OPTION


def etcd(options: Mapping[str, Any]) -> Client:
    """Create a client for the etcd cluster that stores the lock."""
    return create_client(options["lock"], options["lock"]["endpoints"])


def lock(options: Mapping[str, Any]) -> Lock:
    """Create the lock."""
    if not options["lock"]:
        return Unlocked()
    return Lock(etcd(options), etcd(options), options["lock"]["prefix"], options["controller"], options["name"])


def adapter(options: Mapping[str, Any]) -> guard.Adapter:
    """Create the adapter for the guard's kind. Raises Failed if no service provides one."""
    kind = options["kind"]
    if kind == "etcd" and options["servers"]:  # legacy form of the guard for Kubernetes control planes
        kind = "kubernetes"
    if kind == "replicas":
        return replicas.create_adapter(options)
    if kind not in guards.KINDS:
        raise Failed(f"guard.kind: '{kind}' is not one of {', '.join(sorted(('replicas', *guards.KINDS)))}")
    instance: guard.Adapter = guards.get(kind)(options)
    return instance


def pending_effects(options: Mapping[str, Any] | None) -> dict[str, str]:
    """Return the member's pending effects that no file change indicates."""
    instance = adapter(options) if options else None
    return instance.overdue(options["name"]) if options and isinstance(instance, guard.HasPendingEffects) else {}


def warn_if_refused(module: AnsibleModule, options: Mapping[str, Any] | None, name: str = "") -> list[str]:
    """Warn in check mode if the guard would refuse to stop the member now, and return the reasons.

    options: the `guard` option, or None for an unguarded service. name: a member other than the one in the option.
    """
    if not options:
        return []
    options = {**options, "name": name or options["name"]}
    reasons = guard.predict_refusal(adapter(options), lock(options), options["name"])
    if reasons:
        module.warn(
            f"a run would be refused: {options['kind']}: {options['name']} cannot be stopped now: {'; '.join(reasons)}"
        )
    return reasons
