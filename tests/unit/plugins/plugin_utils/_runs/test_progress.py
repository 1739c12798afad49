# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Table-driven tests of the progress callback's output and counters."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import progress


@pytest.mark.parametrize(
    ("roles", "service"),
    [
        (["holdfast.platform.application"], "Play name"),
        ([], "Play name"),
        (["holdfast.platform.etcd"], "etcd"),
        (["etcd"], "etcd"),
        (["holdfast.platform._common", "holdfast.platform.etcd"], "etcd"),
        (["holdfast.platform.etcd", "holdfast.platform._common"], "etcd"),
        (["holdfast.platform._common"], "Play name"),
        (["/srv/site.d/roles/shop"], "shop"),
    ],
)
def test_service_name_comes_from_the_roles_or_the_play_name(roles: list[str], service: str) -> None:
    assert progress.service_name(roles, "Play name") == service


@pytest.mark.parametrize(
    ("action", "result", "options", "trips"),
    [
        ("ansible.builtin.ping", {}, {}, 1),
        ("ansible.builtin.ping", {}, {"local": True}, 0),
        ("ansible.builtin.ping", {"skipped": True}, {}, 0),
        ("ansible.builtin.debug", {"msg": "x"}, {}, 0),
        ("ansible.builtin.template", {}, {}, 2),
        ("ansible.builtin.command", {"attempts": 3}, {}, 3),
        ("holdfast.platform.bundle", {"round_trips": 2}, {}, 2),
        ("holdfast.platform.secrets", {}, {}, 0),
        ("ansible.builtin.file", {"results": [{}, {"skipped": True}, {}]}, {"loop": True}, 2),
        ("ansible.builtin.file", {"results": []}, {"loop": True}, 0),
        # A module's own `results` key does not mean that the task is a loop.
        ("ansible.builtin.dnf", {"results": ["a", "b"]}, {}, 1),
        ("ansible.builtin.command", {"censored": "hidden", "changed": True}, {}, 1),
    ],
)
def test_round_trips_are_counted_from_the_task_result(
    action: str, result: dict[str, Any], options: dict[str, bool], trips: int
) -> None:
    assert progress.round_trips(action, result, **options) == trips


@pytest.mark.parametrize(
    ("result", "lines"),
    [
        ({}, []),
        ({"paths": None}, []),
        ({"paths": ["/etc/a", {"path": "/etc/b", "change": "mode"}]}, ["/etc/b (mode)"]),
        ({"paths": [{"path": "/etc/b"}]}, ["/etc/b (changed)"]),
        (
            {"paths": [{"path": f"/{n}", "change": "created"} for n in range(14)]},
            [*(f"/{n} (created)" for n in range(12)), "and 2 more"],
        ),
    ],
)
def test_changed_paths_are_listed_and_truncated(result: dict[str, Any], lines: list[str]) -> None:
    assert progress.changed_paths(result) == lines


@pytest.mark.parametrize(
    ("result", "lines"),
    [
        ({}, ["no message"]),
        ({"msg": "why\n"}, ["why"]),
        ({"msg": ["one", "two"]}, ["one", "two"]),
        ({"censored": "hidden"}, ["hidden"]),
        (
            {"msg": "exit", "rc": 3, "stderr": "bad\nworse\n", "stdout": "x"},
            ["exit", "return code 3", "| bad", "| worse"],
        ),
        ({"msg": "bad", "stderr": "bad\n", "stdout": "more"}, ["bad", "| more"]),
        ({"msg": "m", "stdout": "\n".join(map(str, range(20)))}, ["m", *(f"| {n}" for n in range(8, 20))]),
    ],
)
def test_failure_lines_show_message_return_code_and_output(result: dict[str, Any], lines: list[str]) -> None:
    assert progress.failure_lines(result) == lines


def test_only_changed_loop_items_are_listed() -> None:
    results = [{"item": "a", "changed": True}, {"item": "b"}, "not a result"]
    assert progress.changed_items(results, lambda item: str(item["item"])) == ["a"]
    assert progress.changed_items(None) == []


def test_tally_sums_statistics_per_service_and_in_total() -> None:
    tally = progress.Tally(100.0)
    tally.enter("base", 100.5, 1.0)
    tally.record("base", "a", "Install", trips=2, changed=True, outcome="ok")
    tally.record("base", "b", "Install", trips=1, changed=False, outcome="unreachable")
    tally.enter("etcd", 102.5, 1.5)
    tally.record("etcd", "a", "Apply", trips=1, changed=False, outcome="failed")
    tally.enter("base", 103.0, 1.75)
    tally.record("base", "a", "Handle", trips=1, changed=True, outcome="failed")
    tally.enter("never ran", 104.0, 2.0)
    tally.close(105.0, 2.25, failed={"a"}, unreachable={"b"})

    assert tally.statistics() == {
        "seconds": 5.0,
        "processor": 2.25,
        "services": {
            "base": {"changed": 2, "seconds": 3.0, "processor": 0.75, "round_trips": {"a": 3, "b": 1}},
            "etcd": {"changed": 0, "seconds": 0.5, "processor": 0.25, "round_trips": {"a": 1}},
        },
    }
    assert tally.table() == [
        "service  hosts  changed  seconds  round trips  per host",
        "base         2        2      3.0            4         3  UNREACHABLE b (Install); FAILED a (Handle)",
        "etcd         1        0      0.5            1         1  FAILED a (Apply)",
        "total        2        2      5.0            5",
    ]


def test_rescued_and_ignored_hosts_are_not_reported_as_failed() -> None:
    tally = progress.Tally(0.0)
    tally.record("base", "a", "Try", trips=1, changed=False, outcome="failed")
    tally.record("base", "b", "Try", trips=1, changed=False, outcome="unreachable")
    tally.close(1.0, failed=(), unreachable=())
    assert not any("FAILED" in line or "UNREACHABLE" in line for line in tally.table())


@pytest.mark.parametrize(("seconds", "text"), [(0, "0:00"), (59.9, "0:59"), (125, "2:05"), (3600, "60:00")])
def test_elapsed_time_is_formatted_as_minutes_and_seconds(seconds: float, text: str) -> None:
    assert progress.clock(seconds) == text


@pytest.mark.parametrize(
    ("text", "columns", "expected"), [("short", 80, "short"), ("0123456789", 10, "012345..."), ("0123456789", 2, "...")]
)
def test_text_is_truncated_to_the_column_width(text: str, columns: int, expected: str) -> None:
    assert progress.truncate(text, columns) == expected
