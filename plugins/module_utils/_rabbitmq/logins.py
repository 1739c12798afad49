# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The login check for RabbitMQ passwords."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._host.login import Login
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import login as rabbitmq


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Log in to one member."""
    rabbitmq.log_in(rabbitmq.Server(host, login.port, login.name, login.ca), user, password)
