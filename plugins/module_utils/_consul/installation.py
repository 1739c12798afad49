# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inspect the local Consul installation: the binary, the data, and services registered with the agent."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from .._host.run import Failed, run

CURRENT = Path("/opt/holdfast/artifacts/consul/current")
BINARY = "/usr/local/bin/consul"
DATA = Path("/var/lib/consul")
TOKENS = Path("/etc/consul.d/tokens.json")


def version(current: Path = CURRENT) -> str:
    """Return the installed version; an empty string if there is none."""
    return current.readlink().name.rpartition("-")[0] if current.is_symlink() else ""


def pinned_version(current: Path = CURRENT, data: Path = DATA, *, server: bool) -> str:
    """Return the installed version if the host has data, or an empty string. Only an upgrade may change that version.

    The `raft` directory contains `raft.db` or `wal/`, depending on the version.
    """
    has_data = (data / ("raft" if server else "node-id")).exists()
    return version(current) if has_data else ""


def binary_runs() -> bool:
    """Return whether the installed binary runs."""
    try:
        run([BINARY, "version"], timeout=60)
    except Failed:
        return False
    return True


def anonymous_services() -> list[str]:
    """Return the services that were registered without a token, as long as the agent still allows that.

    The agent stores each with the token that authorized it, which in this case is its default token.
    """
    default = _json(TOKENS).get("acl", {}).get("tokens", {}).get("default")
    stored = [_json(file) for file in DATA.glob("services/*") if file.is_file()]
    return sorted({service["Service"]["Service"] for service in stored if default and service.get("Token") == default})


def _json(file: Path) -> dict[str, Any]:
    try:
        return dict(json.loads(file.read_text(encoding="utf-8")))
    except (OSError, ValueError):  # missing, or being written
        return {}
