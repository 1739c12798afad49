# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The disk limit, and which queues need confirmation or a replica."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import limits, queue_usage, replicas
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.queue_usage import Usage


@pytest.mark.parametrize(
    ("text", "size"), [("2GB", 2 * 10**9), ("2GiB", 2**31), (5000, 5000), ("1.5GB", None), ("2 GB", None), ("", None)]
)
def test_sizes_are_read_as_rabbitmq_reads_them(text: object, size: int | None) -> None:
    assert limits.size(text) == size


@pytest.mark.parametrize(
    ("declared", "configured", "refused"),
    [
        ("500GB", "2GB", True),
        ("500GB", "", True),
        ("9GB", "2GB", False),
        ("20GB", "20GB", False),
        ("20GB", "1TB", False),
    ],
)
def test_only_a_raised_limit_above_the_free_space_is_refused(declared: str, configured: str, refused: bool) -> None:
    file = f"heartbeat = 30\ndisk_free_limit.absolute = {configured}\n" if configured else ""
    assert bool(limits.disk_refusal(declared, file, free=10**10)) == refused


@pytest.mark.parametrize(
    ("usages", "reason"),
    [
        ([], ""),
        ([Usage(0, 0)], ""),
        ([Usage(1, 1), Usage(2, 0), None], "holds 3 messages"),
        ([Usage(0, 2)], "has 2 consumers"),
        ([Usage(0, 0), None], "did not report its message count"),
    ],
)
def test_only_queues_that_are_known_to_be_unused_may_be_deleted(usages: list[Usage | None], reason: str) -> None:
    assert queue_usage.at_risk(usages) == reason


def test_under_replicated_stream_is_selected_for_a_new_replica() -> None:
    members = {"short": "ab", "here": "ac", "full": "abd"}
    queues = [{"vhost": "v", "name": name, "type": "stream", "members": list(on)} for name, on in members.items()]
    queues.append({"vhost": "v", "name": "quorum", "type": "quorum", "members": ["a"]})
    assert replicas.under_replicated_streams(queues, "c", 5) == [("v", "short")]
