# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run administrative commands that have no HTTP API with `weed shell`, which reads /etc/seaweedfs/security.toml."""

from __future__ import annotations

from .._host.run import Failed, run
from .cluster import Access


def execute(access: Access, *commands: str, timeout: float = 120) -> str:
    """Run commands in one session and return their output. Raises Failed if any of them fails."""
    masters = ",".join(access.address(name, "master") for name in access.members)
    try:
        return run(["weed", "shell", f"-master={masters}"], stdin="\n".join([*commands, ""]), timeout=timeout).out
    except Failed as error:
        raise Failed(f"{'; '.join(commands)}: {error}") from error
