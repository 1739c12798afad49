# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Log settings apply to existing indices, and revert to the defaults when they are removed."""

from __future__ import annotations

import json
from datetime import UTC, datetime, timedelta

from tests.logs import Logs
from tests.runs import assert_succeeded

KEEPER = "/etc/holdfast/logs/keeper.json"
DAILY = ("holdfast-logs-", "holdfast-traces-")
#: Index, age in days, and whether it survives `long: 2w` with the other tiers omitted.
INDICES = [
    ("holdfast-logs-short", 6, True),
    ("holdfast-logs-short", 9, False),
    ("holdfast-logs-long", 13, True),
    ("holdfast-logs-long", 16, False),
    ("holdfast-logs-web_2", 13, True),
    ("holdfast-logs-web_2", 16, False),
    ("holdfast-logs-audit", 300, True),
    ("holdfast-logs-audit", 367, False),
    ("holdfast-traces-jaeger-span", 9, True),  # kept for years, which exceeds the shard limit
    ("unrelated", 400, True),
]


def create(logs: Logs, prefix: str, age: int) -> str:
    """Create a daily index of this age, and return its name."""
    name = f"{prefix}-{datetime.now(UTC) - timedelta(days=age):%Y.%m.%d}"
    assert logs.api(logs.members[0], f"/{name}/_doc?refresh=true", "POST", {"message": "old"})
    return name


def replicas(logs: Logs) -> dict[str, int]:
    """Return the replica count of each index."""
    return {row["index"]: int(row["rep"]) for row in logs.api(logs.members[0], "/_cat/indices?format=json")}


def test_retention_and_replicas_follow_the_inventory(logs: Logs) -> None:
    host = logs.members[0]
    survives = {create(logs, prefix, age): kept for prefix, age, kept in INDICES}
    [unrelated] = [name for name in survives if name.startswith("unrelated")]
    try:
        result = logs.run("site", "--tags", "logs", logs_replicas=0, logs_keep={"long": "2w", "traces": "3y"})
        assert "while a zone is down" in " ".join((assert_succeeded(result) + result.stderr).split())
        logs.lab.run(host, "systemctl start holdfast-logs")
        counts = replicas(logs)
        assert {name: name in counts for name in survives} == survives
        assert {count for name, count in counts.items() if name.startswith(DAILY)} == {0}
        assert counts[unrelated] == 1
    finally:
        result = logs.run("site", "--tags", "logs")
        logs.api(host, f"/{unrelated}", "DELETE")
    assert "while a zone is down" not in " ".join((assert_succeeded(result) + result.stderr).split())
    assert {count for name, count in replicas(logs).items() if name.startswith(DAILY)} == {1}
    assert logs.api(host, "/_cluster/health?wait_for_status=green&timeout=18s")


def test_the_size_limit_spares_audit_and_current_logs(logs: Logs) -> None:
    host = logs.members[0]
    old, audit, current = (
        create(logs, f"holdfast-logs-{tier}", age) for tier, age in (("long", 2), ("audit", 3), ("long", 0))
    )
    settings = logs.lab.run(host, f"cat {KEEPER}")
    try:
        # The smallest limit that the inventory accepts is too large for a lab to exceed.
        logs.lab.run(host, f"cat > {KEEPER}", json.dumps(json.loads(settings) | {"max_size": 1}))
        logs.lab.run(host, "systemctl start holdfast-logs", check=False)
        assert {old, audit, current} - replicas(logs).keys() == {old}
        result = logs.run("verify", "--tags", "logs")
        assert result.returncode
        assert "holdfast-logs.service has failed" in result.stdout
    finally:
        logs.lab.run(host, f"cat > {KEEPER}; systemctl start holdfast-logs", settings)
