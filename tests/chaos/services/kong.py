# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chaos tests for Kong, which uses the same clients and log format as nginx."""

from __future__ import annotations

from tests.chaos import faults
from tests.chaos.services.nginx import ZONE, Nginx


class Kong(Nginx):
    """One member in each zone, with Prometheus as the backend."""

    name = "kong"
    port = 8443
    log = "/usr/local/kong/logs/access.log"


SERVICE = Kong
Kong.faults = {**faults.zone_faults(ZONE), **faults.server_faults("kong", ZONE, kill="systemctl kill -s KILL kong")}
