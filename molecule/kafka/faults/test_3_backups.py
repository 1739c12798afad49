# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup, its drill, and a restore into the running cluster."""

from __future__ import annotations

from molecule.kafka.conftest import Kafka
from molecule.kafka.faults.test_1_state import ACLS, TOPICS

GROUPS = "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand"
SETTINGS = "org.apache.kafka.tools.ConfigCommand"
ACL = "--allow-principal User:guest --allow-host 192.0.2.1 --operation Read --topic by-hand"
QUOTA = "--entity-type users --entity-name guest"


def test_a_restore_adds_what_was_deleted_and_rewinds_only_named_groups(kafka: Kafka) -> None:
    kafka.tool(TOPICS, "--create --topic by-hand --partitions 2 --config retention.ms=3600000")
    kafka.tool(ACLS, f"--add {ACL}")
    kafka.tool(SETTINGS, f"--alter {QUOTA} --add-config consumer_byte_rate=1024")
    kafka.tool(GROUPS, "--reset-offsets --group guests --topic by-hand --to-earliest --execute")
    for group in ("shop-deleted", "shop-ahead", "shop-rewound"):
        kafka.commit(group, 5)
    assert kafka.offsets()["guests", "by-hand"] == 0
    kafka.holdfast("backup", "kafka")
    assert "quotas: 3" in " ".join(kafka.holdfast("drill", "kafka", "--yes").split())

    kafka.tool(TOPICS, "--delete --topic by-hand")
    kafka.tool(ACLS, f"--remove --force {ACL}")
    kafka.tool(SETTINGS, f"--alter {QUOTA} --delete-config consumer_byte_rate")
    kafka.tool(GROUPS, "--delete --group shop-deleted")
    for group in ("shop-ahead", "shop-rewound"):
        kafka.commit(group, 9)
    before = kafka.processes()
    with kafka.writing("restore"):
        kafka.holdfast("restore", "kafka", "--yes", "-e", "kafka_restore_groups=shop-rewound")
    described = kafka.tool(TOPICS, "--describe --topic by-hand")
    assert "PartitionCount: 2" in described
    assert "retention.ms=3600000" in described
    assert "principal=User:guest, host=192.0.2.1" in kafka.tool(ACLS, "--list")
    assert "consumer_byte_rate=1024" in kafka.tool(SETTINGS, f"--describe {QUOTA}")
    offsets = kafka.offsets()
    assert [offsets[f"shop-{name}", "orders"] for name in ("deleted", "ahead", "rewound")] == [5, 9, 5]
    assert ("guests", "by-hand") not in offsets  # the topic is a new one
    assert kafka.processes() == before
