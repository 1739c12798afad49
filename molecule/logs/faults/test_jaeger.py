# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""At least one Jaeger member stays up during a rolling restart."""

from __future__ import annotations

from tests.logs import Logs
from tests.runs import assert_succeeded

DROP_IN = "/run/systemd/system/holdfast-jaeger.service.d"
SLOW = "[Service]\nExecStartPre=/bin/sleep 4\n"
SETTINGS = {"max_span_age": "100h"}


def downtime(logs: Logs, host: str) -> tuple[int, int]:
    """Return the start and end of the last restart, in microseconds on the clock that the lab's hosts share."""
    show = "systemctl show --value holdfast-jaeger --property=Active{}TimestampMonotonic"
    begin, end = (int(logs.lab.run(host, show.format(edge))) for edge in ("Exit", "Enter"))
    return begin, end


def test_members_restart_one_at_a_time(logs: Logs) -> None:
    first, last = members = logs.lab.group("jaeger")
    started = max(downtime(logs, host)[1] for host in members)
    for host in members:
        logs.lab.run(host, f"mkdir -p {DROP_IN}; cat > {DROP_IN}/slow.conf", SLOW)
    try:
        assert_succeeded(logs.run("site", "--tags", "jaeger", jaeger_elasticsearch_settings=SETTINGS))
        one, other = sorted(downtime(logs, host) for host in members)
        assert started < one[0] < one[1] < other[0] < other[1]
        # A member that is down does not block the run: it is started before the other one restarts.
        down = max(members, key=lambda host: downtime(logs, host))
        logs.lab.run(down, "systemctl stop holdfast-jaeger")
    finally:
        for host in members:
            logs.lab.run(host, f"rm -r {DROP_IN}")
        assert_succeeded(logs.run("site", "--tags", "jaeger"))
    assert downtime(logs, down)[1] < downtime(logs, first if down == last else last)[0]
