# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Container logs are searchable by container, pod and namespace.

The site has no Kubernetes nodes, so the test writes the files in containerd's format.
"""

from __future__ import annotations

import json
import secrets
from datetime import UTC, datetime

import pytest

from tests.integration.conftest import ROOT
from tests.logs import Logs
from tests.runs import assert_succeeded
from tests.waiting import eventually

PODS = "/var/log/pods"
AUDIT = "/var/log/kubernetes/audit"
SOURCES = {
    "units": {},
    "files": {},
    "audit": {f"{AUDIT}/*.log": "kubernetes"},
    "containers": [f"{PODS}/*/*/*.log"],
}


@pytest.mark.full
def test_container_logs_are_labeled_with_container_pod_and_namespace(logs: Logs) -> None:
    host, mark = logs.hosts[0], secrets.token_hex(6)
    site = (ROOT / "playbooks/site.yml", "--tags", "collector", "--limit", host)
    assert_succeeded(logs.lab.play(*site, "-e", json.dumps({"__collector_sources": SOURCES})))
    directory = f"{PODS}/office_web-7d9f_{mark}/shop"
    now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%S.%f123Z")
    json_line = json.dumps({"msg": f"mark {mark} json", "level": "error", "token": "abc"})
    lines = f"{now} stdout F mark {mark} text\n{now} stderr F {json_line}\n"
    audit_event = json.dumps({"kind": "Event", "level": "Metadata", "verb": "delete", "user": {"username": mark}})
    try:
        logs.lab.run(host, f"mkdir -p {AUDIT}; cat >> {AUDIT}/audit.log", f"{audit_event}\n")
        logs.lab.run(host, f"mkdir -p {directory}; cat >> {directory}/0.log", lines)
        expected = {"host": host, "service": "shop", "pod": "web-7d9f", "namespace": "office"}
        text, structured = logs.wait_for_record(f"mark {mark} text"), logs.wait_for_record(f"mark {mark} json")
        assert expected.items() <= text.items()
        assert {**expected, "level": "error", "token": "***"}.items() <= structured.items()
        assert text["@timestamp"] == now
        audited = eventually(lambda: logs.audit_events(mark), 20, "the audit log has the user's event")
        assert audited == [{"host": host, "service": "kubernetes", "verb": "delete", "tier": "audit"}]
    finally:
        logs.lab.run(host, f"rm -rf {AUDIT} {PODS}/office_web-7d9f_{mark}")
        assert_succeeded(logs.lab.play(*site))
