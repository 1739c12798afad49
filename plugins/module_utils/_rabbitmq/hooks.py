# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What RabbitMQ brings to the shared operations."""

from __future__ import annotations

from .._cluster.hooks import Hooks
from . import guard, login, status, versions

HOOKS = Hooks(
    guards={"rabbitmq": guard.Adapter},
    statuses={"rabbitmq": status.report},
    logins={"rabbitmq": login.log_in},
    refusals={"rabbitmq-server": versions.refusal},
)
