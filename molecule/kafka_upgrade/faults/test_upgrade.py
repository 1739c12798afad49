# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An upgrade rolls, and enables the new release's features only on request."""

from __future__ import annotations

from molecule.kafka.conftest import MEMBERS, Kafka
from tests.runs import assert_unchanged


def releases(kafka: Kafka) -> set[str]:
    command = "basename $(dirname $(readlink /proc/$(systemctl show -P MainPID kafka)/cwd))"
    return {kafka.lab.run(member, command).partition("-")[0] for member in MEMBERS}


def test_a_deployment_keeps_the_version(kafka: Kafka) -> None:
    assert_unchanged(kafka.deploy())
    assert releases(kafka) == {"4.3.2"}


def test_a_rolling_upgrade_loses_no_record_and_is_finalized_separately(kafka: Kafka) -> None:
    with kafka.writing("upgrade"):
        kafka.holdfast("upgrade", "kafka", "--yes")
    assert releases(kafka) == {"4.4.0"}
    assert kafka.features()["metadata.version"].startswith("4.3-")
    processes = kafka.processes()
    kafka.holdfast("upgrade", "kafka", "--yes", "-e", "kafka_upgrade_finalize=true")
    assert kafka.features()["metadata.version"].startswith("4.4-")
    assert kafka.processes() == processes


def test_a_downgrade_is_refused(kafka: Kafka) -> None:
    output = kafka.holdfast("upgrade", "kafka", "--yes", "-e", "kafka_version=4.3.2", code=2)
    assert "a downgrade is not supported" in " ".join(output.split())
