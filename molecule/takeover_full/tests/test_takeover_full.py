# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After the upgrade, Consul, Elasticsearch and RabbitMQ hold what was written under the release."""

from __future__ import annotations

from tests.chaos.services.elasticsearch import Elasticsearch
from tests.chaos.services.rabbitmq import RabbitMQ
from tests.integration.conftest import RunningLab
from tests.released import MEMBERS, consul_kv


def test_consul_keeps_its_keys(lab: RunningLab) -> None:
    assert consul_kv(lab, "get kept") == "later"


def test_elasticsearch_keeps_its_documents(lab: RunningLab) -> None:
    assert Elasticsearch(lab).api(MEMBERS[0], "/orders-kept/_source/1") == {"item": "later"}


def test_rabbitmq_keeps_its_messages(lab: RunningLab) -> None:
    request = {"count": 5, "ackmode": "ack_requeue_true", "encoding": "auto"}
    messages = RabbitMQ(lab).api(MEMBERS[0], "/queues/app/orders/get", "POST", request)
    assert sorted(message["payload"] for message in messages) == ["later", "released"]
