# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures for the monitoring servers and the pager."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import pytest

from tests.alerts.pager import Pager, listening
from tests.integration.conftest import RunningLab
from tests.metrics import instant_query

#: These tests depend on the hosts of this scenario's site. The `site` scenario has different hosts.
collect_ignore = ["tests/test_prometheus.py"] if os.environ.get("HOLDFAST_SITE", "monitoring") != "monitoring" else []
SERVERS = ("watch-a1", "watch-b1")
ALERTMANAGERS = ("paging-c1", *SERVERS)
MEMBERS = ("data-a1", "data-b1", "data-c1")
#: Prints the status and body of a GET request, or the TLS error. Arguments: the URL, a client certificate and its key.
HTTP_GET_SCRIPT = """
import ssl, sys, urllib.error, urllib.request
context = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
if sys.argv[2:]:
    context.load_cert_chain(*sys.argv[2:])
try:
    answer = urllib.request.urlopen(sys.argv[1], context=context, timeout=10)
    print(answer.status, answer.read().decode())
except urllib.error.HTTPError as error:
    print(error.code)
except OSError as error:
    print(error)
"""


@dataclass(frozen=True)
class Monitoring:
    """The monitoring servers of a running lab."""

    lab: RunningLab
    pager: Pager

    def query(self, server: str, query: str) -> list[dict[str, Any]]:
        """Run an instant query on a Prometheus server."""
        return instant_query(self.lab, query, server)

    def http_get(self, host: str, url: str, *certificate: str) -> str:
        """Send a GET request from a host, without a password, and return the output."""
        return self.lab.run(host, f"python3 - {' '.join([url, *certificate])}", HTTP_GET_SCRIPT)

    def notifications(self, alert: str, **labels: str) -> list[Mapping[str, Any]]:
        """Return the notifications that the pager received for an alert, in order."""
        return self.pager.notifications(alert, **labels)


@pytest.fixture(scope="session")
def watch(lab: RunningLab) -> Iterator[Monitoring]:
    """The monitoring servers, with a pager that receives their notifications."""
    with listening(lab) as pager:
        yield Monitoring(lab, pager)
