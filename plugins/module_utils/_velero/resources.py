# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create, await and delete Velero's custom resources."""

from __future__ import annotations

import secrets
import time
from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

from .._host.run import Failed
from .._host.wait import until
from .._kubernetes.client import ApiError, Client, Object

NAMESPACE = "velero"
API = f"/apis/velero.io/v1/namespaces/{NAMESPACE}"
COMPLETED = "Completed"
FAILED = ("Failed", "PartiallyFailed", "FailedValidation", "Canceled")
SCHEDULE, BACKUP = "velero.io/schedule-name", "velero.io/backup-name"
#: The selector of deployment/velero also matches the node agents, so `kubectl logs` may choose one of those instead.
LOGS = f"see `kubectl -n {NAMESPACE} logs -l name=velero --tail=-1`"


def items(client: Client, plural: str, **query: str) -> list[Object]:
    """Return the objects of one kind. Raises Failed if Velero is not installed."""
    try:
        return list(client.items(f"{API}/{plural}", **query))
    except ApiError as error:
        if error.status == HTTPStatus.NOT_FOUND:
            raise Failed("Velero is not installed; run `holdfast deploy kubernetes_apps,velero`") from error
        raise


def status(obj: Mapping[str, Any]) -> Object:
    """Return the status, which a new object does not have."""
    return dict(obj.get("status") or {})


def unique_name(prefix: str) -> str:
    """Return a name that sorts by time."""
    return f"{prefix}-{time.strftime('%Y%m%d%H%M%S', time.gmtime())}-{secrets.token_hex(2)}"


def create(client: Client, collection: str, manifest: Object) -> Object:
    """Create an object with a unique name. After a lost response, the conflict is with this process's own request."""
    created = client.request_unless_stale("POST", collection, manifest)
    return created or client.request("GET", f"{collection}/{manifest['metadata']['name']}")


def start(client: Client, kind: str, metadata: Object, spec: Object) -> str:
    """Create one of Velero's resources, and return its path."""
    collection = f"{API}/{kind.lower()}s"
    create(client, collection, {"apiVersion": "velero.io/v1", "kind": kind, "metadata": metadata, "spec": spec})
    return f"{collection}/{metadata['name']}"


def failure(obj: Object) -> str:
    """Return why an operation failed, or an empty string."""
    state = status(obj)
    if state.get("phase") not in FAILED:
        return ""
    causes = [state.get("failureReason"), state.get("message"), *state.get("validationErrors", ())]
    return ": ".join([state["phase"], *filter(None, causes)])


def finish(client: Client, path: str, seconds: float) -> Object:
    """Wait until an operation has completed or failed, and return it. Raises Failed on timeout."""
    live: Object = {}

    def poll() -> str:
        live.update(client.request("GET", path))
        phase = status(live).get("phase") or "New"
        return "" if phase in (COMPLETED, *FAILED) else phase

    if phase := until(poll, seconds, pause=1):
        name = f"{live['kind']} {live['metadata']['name']}"
        raise Failed(f"{name} is still {phase} after {seconds} s; see `kubectl -n {NAMESPACE} get pods`")
    return live


def delete(client: Client, paths: list[str], seconds: float) -> None:
    """Delete objects, and wait until they are gone. Raises Failed on timeout."""

    def remaining() -> list[str]:
        present = {path: live for path in paths if (live := client.get(path))}
        for path, live in present.items():
            if "deletionTimestamp" not in live["metadata"]:
                client.request_unless_stale("DELETE", path, {"preconditions": {"uid": live["metadata"]["uid"]}})
        return [path.partition("/namespaces/")[2] or path for path in present]

    if left := until(remaining, seconds, pause=1):
        raise Failed(f"still not deleted after {seconds} s: {', '.join(left)}")
