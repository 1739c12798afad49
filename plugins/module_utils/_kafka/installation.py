# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka's release on this host, and its command line tools."""

from __future__ import annotations

import re
from pathlib import Path

from .._host.processes import main_pid
from .._host.run import Failed, run
from .._host.version import parse
from .client import HOME, Client

UNIT = "kafka.service"
ADMIN = "/etc/kafka/admin.properties"


def _running() -> Path | None:
    """Return the release of the running server, which is its working directory."""
    pid = main_pid(UNIT)
    try:
        return Path(f"/proc/{pid}/cwd").readlink()
    except OSError:
        return None


def runs_other_release() -> bool:
    """Return whether the server needs a restart to run the current release."""
    return _running() not in (None, HOME.resolve())


def tool(main: str, *arguments: str) -> str:
    """Run one of Kafka's tools as its user, and return the output. Raises Failed."""
    java = ["java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", f"{HOME}/libs/*"]
    return run([*java, main, *arguments], user="kafka").out


def refuse_downgrade(version: str) -> None:
    """Raise Failed if a version is of an older series than this member's, whose metadata it may not read."""
    current = HOME.resolve().parent.name.partition("-")[0]
    if version and parse(version)[:2] < parse(current)[:2]:
        raise Failed(f"kafka_version ({version}): this member has {current}, and a downgrade is not supported")


def finalize(client: Client, version: str) -> bool:
    """Enable the features of a release, which cannot be undone, and return whether any was new. Raises Failed."""
    server = client.servers[client.broker]
    command = ("org.apache.kafka.tools.FeatureCommand", f"--bootstrap-server={server.address}:{server.broker}")

    def levels() -> list[str]:
        return re.findall(r"FinalizedVersionLevel: (\S+)", tool(*command, f"--command-config={ADMIN}", "describe"))

    before = levels()
    tool(*command, f"--command-config={ADMIN}", "upgrade", f"--release-version={version.rpartition('.')[0]}")
    return levels() != before
