# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Query the Prometheus servers of a running lab."""

from __future__ import annotations

import json
from typing import Any

from tests.lab.running import RunningLab


def instant_query(lab: RunningLab, query: str, server: str = "") -> list[dict[str, Any]]:
    """Run an instant query and return the series. server: a host name; defaults to the first server."""
    server = server or lab.group("prometheus")[0]
    client = "--http.config.file=/etc/holdfast/prometheus/client.yml"
    url = f"https://{lab.address(server)}:9090"
    series: list[dict[str, Any]] = json.loads(
        lab.run(server, f"promtool query instant -o json {client} {url} '{query}'")
    )
    return series
