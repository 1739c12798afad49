# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import consumers
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.client import parse_timestamp

CREATED, BEFORE, CHANGED, AFTER = (f"2027-01-01T00:0{minute}:00Z" for minute in range(4))
VOLUME = {"volumes": [{"secret": {"secretName": "database"}}]}


def secret(changed: str = CHANGED):
    fields = [{"manager": "holdfast", "time": changed}, {"manager": "kubectl-label", "time": AFTER}]
    return {
        "metadata": {"name": "database", "resourceVersion": "7", "creationTimestamp": CREATED, "managedFields": fields}
    }


def pod(spec=VOLUME, phase="Running", **metadata):
    return {"metadata": {"creationTimestamp": BEFORE, **metadata}, "spec": spec, "status": {"phase": phase}}


@pytest.mark.parametrize(
    ("given", "stale"),
    [
        (pod(), True),
        (pod({"volumes": [{"projected": {"sources": [{"secret": {"name": "database"}}]}}]}), True),
        (pod({"initContainers": [{"envFrom": [{"secretRef": {"name": "database"}}]}]}), True),
        (pod({"containers": [{"env": [{"valueFrom": {"secretKeyRef": {"name": "database"}}}]}]}), True),
        (pod({"volumes": [{"name": "database", "configMap": {"name": "database"}}]}), False),
        (pod(creationTimestamp=AFTER), False),
        (pod(creationTimestamp=CHANGED), True),
        (pod(creationTimestamp=CHANGED, annotations={"credentials.platform.holdfast/database": "7"}), False),
        (pod(annotations={"credentials.platform.holdfast/database": "6"}), True),
        (pod(phase="Succeeded"), False),
        (pod(deletionTimestamp="2027-01-01T00:09:00Z"), True),
        (pod(deletionTimestamp=CHANGED), False),
    ],
)
def test_stale_pods(given, stale) -> None:
    assert consumers.is_stale(given, secret(), parse_timestamp(AFTER)) is stale


def test_creating_a_secret_makes_no_pod_stale() -> None:
    assert not consumers.is_stale(pod(creationTimestamp=CREATED), secret(CREATED), 0)
