# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kong's hybrid mode: control planes use the database and push the configuration to data planes.

Upstreams are the only configuration that a data plane exposes. Control planes therefore get an unused marker upstream
with the hash of the declared configuration. It is written last, so a data plane that has it has all earlier changes.
"""

from __future__ import annotations

import json
from http import HTTPStatus

from .._cluster.rest import Client, FailedError
from .dbless import config_hash
from .planner import TAG_PREFIX

MARKER_UPSTREAM = f"{TAG_PREFIX}declared"


def add_marker(text: bytes) -> bytes:
    """Return a declarative configuration with the marker upstream added."""
    document = json.loads(text)
    marker = {"name": MARKER_UPSTREAM, "targets": [{"target": "127.0.0.1:1", "tags": [config_hash(text)]}]}
    return json.dumps({**document, "upstreams": [*document.get("upstreams", ()), marker]}).encode()


def sync_problem(client: Client, text: bytes) -> str:
    """Return why a data plane is out of sync, or an empty string. Raises UnreachableError or FailedError."""
    try:
        targets = client.request(client.urls[0], f"/upstreams/{MARKER_UPSTREAM}/targets")["data"]
    except FailedError as error:
        if error.status != HTTPStatus.NOT_FOUND:
            raise
        targets = []
    if any(config_hash(text) in (target.get("tags") or ()) for target in targets):
        return ""
    return "this Kong data plane has an outdated configuration: it has not received the update from a control plane"
