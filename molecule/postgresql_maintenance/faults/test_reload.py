# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connections that survive an HAProxy reload are still closed when the leader changes."""

from __future__ import annotations

import shlex

from tests.chaos.services.postgresql import PostgreSQL
from tests.integration.conftest import RunningLab
from tests.integration.postgresql_client import CLIENT_HOST, NAME
from tests.waiting import eventually

FILE = "/tmp/held"  # noqa: S108 - on a lab host
#: A client that is never idle. It logs the role of its server until the connection closes.
CLIENT = f"""
import psycopg2, sys, time
user, password = sys.stdin.read().split()
where = dict(host={NAME!r}, port=5000, dbname='app', user=user, password=password)
held = psycopg2.connect(**where, sslmode='verify-full', sslrootcert='/etc/holdfast/ca.crt')
held.autocommit = True
log = open({FILE!r}, 'w', buffering=1)
try:
    while True:
        with held.cursor() as cursor:
            cursor.execute('SELECT pg_is_in_recovery()')
            log.write('replica\\n' if cursor.fetchone()[0] else 'leader\\n')
        time.sleep(0.5)
except psycopg2.Error:
    log.write('closed')
"""


def test_connection_opened_before_reload_closes_on_switchover(lab: RunningLab) -> None:
    service = PostgreSQL(lab)
    first = service.leader()
    lab.run(CLIENT_HOST, f"apt-get -qy install python3-psycopg2 >/dev/null; rm -f {FILE}", timeout=300)
    client = f'read -r login; setsid python3 -c {shlex.quote(CLIENT)} <<<"$login" >/dev/null 2>&1 &'
    lab.run(CLIENT_HOST, client, " ".join(lab.credential("postgresql/app_rw")))
    eventually(lambda: "leader" in lab.run(CLIENT_HOST, f"cat {FILE}"), 30, "the client is connected")
    for host in service.members:
        lab.run(host, "systemctl reload haproxy")
    lab.run(first, f"patronictl -c /etc/patroni/config.yml switchover --leader {first} --force", timeout=120)
    eventually(lambda: "closed" in lab.run(CLIENT_HOST, f"cat {FILE}"), 60, "the client is disconnected")
    eventually(lambda: not service.sync_problem(), 60, "the members are in sync")
