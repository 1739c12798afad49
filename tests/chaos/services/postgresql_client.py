# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write numbers to PostgreSQL as an application would. Runs on a lab host, next to writer.py."""

from __future__ import annotations

import json
import math
import random
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

import psycopg2

# SQLSTATEs that leave the outcome of a commit unknown: connection lost, operator intervention (possible while a commit
# waits for a standby), system and internal errors, and statement completion unknown. PostgreSQL 17, appendix A.
UNKNOWN_OUTCOME = ("08", "57", "58", "XX", "40003")


class Client:
    """One connection. settings: `run` and the connection parameters.

    `credentials` names a JSON file with the user and password, which is read for each connection. With `lifetime`
    (minimum and maximum seconds), the client reconnects after a random time in that range, as pooled connections do.
    """

    def __init__(self, settings: dict[str, Any]) -> None:
        self.settings = settings
        self.run = settings["run"]
        self._connect()

    def _connect(self) -> None:
        parameters, file = self.settings["connection"], self.settings.get("credentials")
        self.connection = psycopg2.connect(**parameters, **(json.loads(Path(file).read_text()) if file else {}))
        self.connection.autocommit = True
        lifetime = self.settings.get("lifetime")
        self.until = time.monotonic() + random.uniform(*lifetime) if lifetime else math.inf  # noqa: S311

    def write(self, number: int) -> None:
        if time.monotonic() > self.until:
            self.close()
            self._connect()
        self.connection.cursor().execute("INSERT INTO app.chaos_ledger VALUES (%s, %s)", [self.run, number])

    def refused(self, error: Exception) -> bool:
        code = getattr(error, "pgcode", None) or "08"
        return not str(code).startswith(UNKNOWN_OUTCOME)

    def close(self) -> None:
        with suppress(psycopg2.Error):
            self.connection.close()
