# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client that logs to a host's journal as an application would. Used by tests/chaos/writer.py."""

from __future__ import annotations

import json
import socket
from typing import Any


class Client:
    """A connection to the journal; settings: run."""

    def __init__(self, settings: dict[str, Any]) -> None:
        self.run = settings["run"]
        self.journal = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.journal.connect("/dev/log")

    def write(self, number: int) -> None:
        """Write one record, which the journal has received on return."""
        line = json.dumps({"message": f"chaos {self.run}", "number": f"{number:012d}"})
        self.journal.send(f"<14>chaos: {line}".encode())

    def refused(self, _: Exception) -> bool:
        """Return True: a record that was not sent was not stored."""
        return True

    def close(self) -> None:
        """Close the socket without waiting."""
        self.journal.close()
