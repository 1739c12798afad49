# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""HAProxy does not send Patroni the health checks whose result it already has."""

from __future__ import annotations

import csv

from tests.waiting import eventually

STATISTICS = """
import socket
with socket.socket(socket.AF_UNIX) as admin:
    admin.connect("/run/haproxy/admin.sock")
    admin.sendall(b"show stat\\n")
    print(admin.makefile().read().removeprefix("# "))
"""


def counts(lab, host):
    """Return how many checks this host's HAProxy has made, and how many of them reached Patroni."""
    rows = list(csv.DictReader(lab.run(host, "python3 -", STATISTICS).splitlines()))
    made = sum(int(row["stot"]) for row in rows if row["pxname"] == "checks")
    return made, sum(int(row["stot"]) for row in rows if row["svname"] == "patroni")


def test_a_healthy_cluster_gets_a_third_of_the_checks(lab):
    host = lab.group("postgresql")[0]
    made, forwarded = counts(lab, host)
    eventually(lambda: counts(lab, host)[0] >= made + 45, 60, "45 more checks")
    made_later, forwarded_later = counts(lab, host)
    assert 0 < forwarded_later - forwarded < (made_later - made) / 2
