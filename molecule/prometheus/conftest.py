# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The servers, and the person who is told, as this scenario's tests use them."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import pytest

from tests.alerts.pager import Pager, listening
from tests.integration.conftest import RunningLab
from tests.metrics import asked

#: These know the hosts of this scenario's own site; the scenario `site` has others.
collect_ignore = ["tests/test_prometheus.py"] if os.environ.get("HOLDFAST_SITE", "monitoring") != "monitoring" else []
SERVERS = ("watch-a1", "watch-b1")
ALERTMANAGERS = ("tell-c1", *SERVERS)
MEMBERS = ("data-a1", "data-b1", "data-c1")
#: Says what a GET comes to: status and answer, or why TLS failed. Arguments: the URL, a client's certificate and key.
ASK = """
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
class Watch:
    """The servers of a running lab."""

    lab: RunningLab
    pager: Pager

    def asked(self, server: str, query: str) -> list[dict[str, Any]]:
        """What a Prometheus answers to a query."""
        return asked(self.lab, query, server)

    def got(self, host: str, url: str, *certificate: str) -> str:
        """What one host gets from another, without a login."""
        return self.lab.run(host, f"python3 - {' '.join([url, *certificate])}", ASK)

    def heard(self, alert: str, **labels: str) -> list[Mapping[str, Any]]:
        """What the pager was told of an alert, in order."""
        return self.pager.heard(alert, **labels)


@pytest.fixture(scope="session")
def watch(lab: RunningLab) -> Iterator[Watch]:
    """The servers, with a pager that hears them."""
    with listening(lab) as pager:
        yield Watch(lab, pager)
