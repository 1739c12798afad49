# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cypher statements over Neo4j's query API."""

from __future__ import annotations

from typing import Any

from .._cluster import rest


def query(client: rest.Client, database: str, statement: str, **parameters: str) -> list[list[Any]]:
    """Send a statement once, and return its rows. Raises the errors of `rest`."""
    body = {"statement": statement, "parameters": parameters}
    response = client.request(client.urls[0], f"/db/{database}/query/v2", method="POST", body=body, timeout=60)
    if errors := response.get("errors"):  # the status is sent before the statement ends
        raise rest.FailedError(errors[0]["message"])
    return list(response["data"]["values"])
