# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a module is told about the guard of a cluster, and the adapter and the lock that follow from it.

The options are documented in the fragment `guard`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import guard, guard_spec, guards, replicas
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.lock import Lock, Unlocked
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Client, connected
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

OPTION = guard_spec.OPTION


def etcd(given: Mapping[str, Any]) -> Client:
    """Make a client of the etcd that has the lock."""
    return connected(given["lock"], given["lock"]["endpoints"])


def lock(given: Mapping[str, Any]) -> Lock:
    """Make the lock."""
    if not given["lock"]:
        return Unlocked()
    return Lock(etcd(given), etcd(given), given["lock"]["prefix"], given["controller"], given["name"])


def adapter(given: Mapping[str, Any]) -> guard.Adapter:
    """Make the adapter of the kind. Raises Failed when no service has brought it."""
    kind = given["kind"]
    if kind == "etcd" and given["servers"]:  # as the control planes of Kubernetes were told of before
        kind = "kubernetes"
    if kind == "replicas":
        return replicas.made(given)
    if kind not in guards.KINDS:
        raise Failed(f"guard.kind: '{kind}' is none of {', '.join(sorted(('replicas', *guards.KINDS)))}")
    made: guard.Adapter = guards.get(kind)(given)
    return made


def overdue(given: Mapping[str, Any] | None) -> dict[str, str]:
    """Return the effects that a member still owes to what no file tells."""
    made = adapter(given) if given else None
    return made.overdue(given["name"]) if given and isinstance(made, guard.Owed) else {}


def foresee(module: AnsibleModule, given: Mapping[str, Any] | None, name: str = "") -> list[str]:
    """Warn, in check mode, when the guard would refuse to stop the member as things are. Returns the reasons.

    given: the option, or None for a service without guard. name: another member than the option's own.
    """
    if not given:
        return []
    given = {**given, "name": name or given["name"]}
    reasons = guard.foresee(adapter(given), lock(given), given["name"])
    if reasons:
        module.warn(f"a run would be refused: {given['kind']}: {given['name']} may not stop now: {'; '.join(reasons)}")
    return reasons
