# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After the upgrade, Consul, Elasticsearch, RabbitMQ and the logs hold what was written under the release."""

from __future__ import annotations

import pytest

from tests.chaos.services.elasticsearch import Elasticsearch
from tests.chaos.services.rabbitmq import RabbitMQ
from tests.integration.conftest import RunningLab
from tests.logs import Logs
from tests.metrics import instant_query
from tests.released import MEMBERS, consul_kv


def test_consul_keeps_its_keys(lab: RunningLab) -> None:
    assert consul_kv(lab, "get kept") == "later"


def test_elasticsearch_keeps_its_documents(lab: RunningLab) -> None:
    assert Elasticsearch(lab).api(MEMBERS[0], "/orders-kept/_source/1") == {"item": "later"}


def test_rabbitmq_keeps_its_messages(lab: RunningLab) -> None:
    request = {"count": 5, "ackmode": "ack_requeue_true", "encoding": "auto"}
    messages = RabbitMQ(lab).api(MEMBERS[0], "/queues/app/orders/get", "POST", request)
    assert sorted(message["payload"] for message in messages) == ["later", "released"]


@pytest.mark.parametrize("source", ["journal", "file"])
@pytest.mark.parametrize("stage", ["unread", "queued", "delivered"])
def test_each_log_line_is_stored_once(lab: RunningLab, source: str, stage: str) -> None:
    assert Logs(lab).wait_for_record(f"takeover {source} {stage}")["host"] == MEMBERS[1]


def test_collector_metrics_keep_their_names_and_report_no_loss(lab: RunningLab) -> None:
    for query in ("otelcol_exporter_sent_log_records > 0", "holdfast:collector_rejected:total == 0"):
        found = instant_query(lab, query, lab.group("prometheus")[0])
        assert sorted(series["metric"]["host"] for series in found) == sorted(lab.group("collector")), query
