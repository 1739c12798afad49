# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether this host runs a scheduled job: the first host to claim a scheduled time in etcd gets it.

The role installs this file as the `ExecCondition` of a job's claim unit, so it depends only on the standard library.
Its argument is a JSON file with the access to etcd, and the job's `name` and `schedule`. The claim records when the job
is due again, so a host that is late, or catches up after its boot, does not repeat a run.
"""

from __future__ import annotations

import base64
import http.client
import json
import re
import socket
import ssl
import subprocess
import sys
import time
import uuid
from collections.abc import Mapping
from datetime import datetime
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

#: Exit statuses of `ExecCondition`.
RUN, SKIP, FAIL = 0, 1, 255
#: Seconds to keep trying, which covers an election or a restart of etcd.
RETRY_FOR = 120


def next_time(schedule: str) -> float | None:
    """Return the Unix time at which a schedule elapses next, if it does."""
    argv = ["systemd-analyze", "calendar", "--", schedule]
    output = subprocess.run(argv, capture_output=True, text=True, check=True, timeout=60).stdout
    match = re.search(r"(?:Next elapse|\(in UTC\)): \w+ (\S+ \S+) UTC", output)
    return datetime.fromisoformat(f"{match[1]}+00:00").timestamp() if match else None


def is_due(last: Mapping[str, Any], schedule: str, now: float) -> bool:
    """Return whether a job is due after the last claim, which is empty before the first."""
    return last.get("schedule") != schedule or (last["next"] is not None and now >= last["next"])


def _encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def claim(endpoint: str, settings: Mapping[str, Any], own: Mapping[str, Any], now: float) -> Mapping[str, Any]:
    """Store this claim if the job is due, and return the claim that counts. It is safe to repeat."""
    context = ssl.create_default_context(cafile=settings["ca"])
    context.load_cert_chain(settings["certificate"], settings["key"])
    connection = http.client.HTTPSConnection(urlsplit(endpoint).netloc, timeout=10, context=context)

    def post(path: str, body: object, headers: Mapping[str, str]) -> Any:
        connection.request("POST", f"/v3/{path}", json.dumps(body), headers)
        response = connection.getresponse()
        if response.status != http.client.OK:
            raise OSError(response.read().decode(errors="replace"))
        return json.load(response)

    login = post("auth/authenticate", {"name": settings["user"], "password": settings["password"]}, {})
    headers, key = {"Authorization": login["token"]}, _encoded(f"/holdfast/{settings['name']}/job")
    while True:
        [entry] = post("kv/range", {"key": key}, headers).get("kvs", [{}])
        last = json.loads(base64.b64decode(entry["value"])) if entry else {}
        if not is_due(last, own["schedule"], now) or last.get("id") == own["id"]:
            return last
        unchanged = {"key": key, "target": "MOD", "result": "EQUAL", "mod_revision": entry.get("mod_revision", "0")}
        put = {"request_put": {"key": key, "value": _encoded(json.dumps(own))}}
        post("kv/txn", {"compare": [unchanged], "success": [put]}, headers)


def main(file: str) -> int:
    """Return the exit status."""
    settings, now, problem = json.loads(Path(file).read_text(encoding="utf-8")), time.time(), ""
    schedule = settings["schedule"]
    own = {"id": uuid.uuid4().hex, "host": socket.gethostname(), "schedule": schedule, "next": next_time(schedule)}
    while time.time() < now + RETRY_FOR:
        for endpoint in settings["endpoints"]:
            try:
                winner = claim(endpoint, settings, own, now)
            except (OSError, ValueError, http.client.HTTPException) as error:
                problem = f"{endpoint}: {error}"
            else:
                sys.stdout.write(f"{winner['host']} has claimed this run\n")
                return RUN if winner["id"] == own["id"] else SKIP
        time.sleep(3)
    sys.stderr.write(f"the job does not run, because etcd is unavailable: {problem}\n")
    return FAIL


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1]))
    except Exception as error:  # Python's own status, 1, would skip the job silently
        sys.stderr.write(f"the job cannot be claimed: {error!r}\n")
        sys.exit(FAIL)
