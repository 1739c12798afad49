# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects that the RabbitMQ drill imports."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import drill


def test_session_queues_and_built_in_exchanges_are_left_out_and_password_hashes_kept() -> None:
    entries = drill.importable(
        {
            "users": [{"name": "app", "password_hash": "c2FsdA=="}],
            "queues": [{"vhost": "v", "name": "orders"}, {"vhost": "v", "name": "reply", "durable": False}],
            "exchanges": [{"vhost": "v", "name": "amq.rabbitmq.trace"}],
            "bindings": [{"vhost": "v", "source": "amq.topic", "destination_type": "queue", "destination": "reply"}],
        }
    )
    assert list(entries) == [("users", "app"), ("queues", "v", "orders")]
    assert entries["users", "app"]["password_hash"] == "c2FsdA=="
