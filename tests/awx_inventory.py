# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inventories as AWX passes them to jobs: a script that prints the imported inventory, limited to some hosts."""

from __future__ import annotations

import json
from collections.abc import Collection
from pathlib import Path


def write_awx_inventory(listed: str, hosts: Collection[str], script: Path) -> Path:
    """Write the inventory script for these hosts. listed: the output of `ansible-inventory --list --export`."""
    groups = json.loads(listed)
    hostvars = {host: variables for host, variables in groups.pop("_meta")["hostvars"].items() if host in hosts}
    for group in groups.values():
        group["hosts"] = [host for host in group.get("hosts", ()) if host in hosts]
    document = json.dumps({**groups, "_meta": {"hostvars": hostvars}})
    script.write_text(f"#!/bin/sh\ncat <<'END'\n{document}\nEND\n", encoding="utf-8")
    script.chmod(0o755)
    return script
