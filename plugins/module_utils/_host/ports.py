# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check whether a TCP port is open."""

from __future__ import annotations

import socket


def is_open(host: str, port: int, timeout: float = 2) -> bool:
    """Return whether the host accepts a connection on the port."""
    try:
        socket.create_connection((host, port), timeout).close()
    except OSError:
        return False
    return True
