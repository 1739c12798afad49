# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Helpers that write logs on hosts and query them in Loki."""

from __future__ import annotations

import json
import shlex
from urllib.parse import urlencode

import pytest

from tests.integration.conftest import RunningLab

#: Sends a request with a client certificate from the site CA, and prints the response. A second argument is POSTed.
HTTP_CLIENT = """
import ssl, sys, urllib.request
pki = "/etc/holdfast/pki/loki/"
tls = ssl.create_default_context(cafile=pki + "ca.crt")
tls.load_cert_chain(pki + "loki.crt", pki + "loki.key")
data = sys.argv[2].encode() if len(sys.argv) > 2 else None
request = urllib.request.Request(sys.argv[1], data, {"Content-Type": "application/json"})
print(urllib.request.urlopen(request, context=tls, timeout=20).read().decode())
"""


class LokiLogs:
    """The logs of a running lab."""

    def __init__(self, lab: RunningLab) -> None:
        self.lab, self.members, self.hosts = lab, lab.group("loki"), lab.group("collector")

    def write_log(self, host: str, text: str, *options: str) -> None:
        """Write a record to a host's journal."""
        self.lab.run(host, f"logger {shlex.join(options)} -- {shlex.quote(text)}")

    def get(self, member: str, path: str, **options: object) -> str:
        """Return a member's response to a GET request, or an empty string if the request fails."""
        url = f"https://{self.lab.address(member)}:3100{path}?{urlencode(options)}"
        return self.lab.run(member, shlex.join(["python3", "-c", HTTP_CLIENT, url]), check=False).strip()

    def write(self, member: str, path: str, data: object = "") -> None:
        """Send a POST request to a member."""
        url = f"https://{self.lab.address(member)}:3100{path}"
        self.lab.run(member, shlex.join(["python3", "-c", HTTP_CLIENT, url, json.dumps(data)]))

    def search(self, text: str, member: str = "", since: str = "1h") -> list[tuple[str, dict[str, str]]]:
        """Return the text and labels of matching records. Search only `shop`, because sudo logs the same text."""
        query = f'{{service="shop"}} |= {json.dumps(text)}'
        response = self.get(member or self.members[0], "/loki/api/v1/query_range", query=query, since=since, limit=5000)
        streams = json.loads(response)["data"]["result"] if response else []
        return [(value[1], stream["stream"]) for stream in streams for value in stream["values"]]

    def count(self, text: str) -> int:
        """Return the number of records that contain this text."""
        query = f'sum(count_over_time({{service="shop"}} |= {json.dumps(text)} [1h]))'
        for member in self.members:
            if response := self.get(member, "/loki/api/v1/query", query=query):
                series = json.loads(response)["data"]["result"]
                return int(series[0]["value"][1]) if series else 0
        return 0


@pytest.fixture(scope="session")
def loki(lab: RunningLab) -> LokiLogs:
    """Return the site's logs."""
    return LokiLogs(lab)
