# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ship the open orders."""

from __future__ import annotations

import os
import signal
import threading

from .database import execute

stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
while not stopping.wait(2):
    execute("UPDATE orders SET shipped_by = %s WHERE shipped_by IS NULL", os.environ["APP_VERSION"])
