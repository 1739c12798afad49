# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The content and the HTML of the report."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._report import findings, page, targets
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs.human import timestamp

NOW, DAY = 1800000000, 86400
DRILL = {"operation": "drill", "service": "db", "outcome": "succeeded", "time": timestamp(NOW - 60), "seconds": 20}
WHOLE = {**DRILL, "operation": "restore", "service": "site", "figures": {"rto_seconds": 421, "rpo_seconds": 42}}


def sources(text: str = "x", error: str | None = None) -> page.Sources:
    """Return a site that meets its targets. text: used for every name. error: of its second host and repository."""
    member = {"host": text, "state": "healthy", "leader": True, "role": text}
    service = {"members": [member], "certificate_expires": timestamp(NOW + 90 * DAY), "problems": [error] * bool(error)}
    repository: dict[str, Any] = {"service": "db", "repository": text, "error": None, "point_in_time": True}
    repository |= {"earliest": timestamp(NOW - DAY), "backups": [{"time": timestamp(NOW - 600)}]}
    return page.Sources(
        status={
            "site": text,
            "time": timestamp(NOW),
            "state": "degraded" if error else "healthy",
            "hosts": [{"name": text, "zone": text, "error": None}, {"name": "other", "zone": "", "error": error}],
            "services": [{"name": "db", **service}, {"name": "agent", **service}],
        },
        repositories=[repository, {**repository, "repository": "offsite", "error": error}],
        secrets=[{"secret": text, "created": timestamp(NOW - 3 * DAY), "due": ""}],
        secrets_error="",
        records=[{**DRILL, "figures": {"rpo": 5}}],
        audit_log=findings.audit_log(2, [], 1),
        targets=targets.resolve({}, {"db": 300}, ""),
        intervals={"db": 3600},
        issued={"db": NOW - 10 * DAY},
        agents=["agent"],
    )


def visible(given: page.Sources) -> str:
    body = page.render(page.content(given)).partition("<body>")[2]
    return " ".join(re.sub("<[^>]*>", " ", body).split())


def test_healthy_site_shows_measurements_targets_members_and_ages() -> None:
    text = visible(sources())
    assert "Every service is healthy and meets its targets." in text
    assert "✓ 20 s target 15 min; in a drill ✓ 5 s target 5 min" in text
    assert "Zone x x ✓ db x Backup repositories" in text
    assert "db offsite 1" in text
    assert "db 10 d ✓ in 90 d" in text
    assert "x 3 d \N{EN DASH} not scheduled" in text
    assert "Whole site ? never no drill or restore is recorded ? not measured" in text


@pytest.mark.parametrize(
    ("changes", "level"),
    [
        ({"records": []}, "unknown"),
        ({"audit_log": findings.audit_log(2, [], 0)}, "unknown"),
        ({"audit_log": findings.audit_log(2, ["modified"], 1)}, "missed"),
        ({"secrets": [], "secrets_error": "no vault password"}, "unknown"),
        ({"secrets": [{"secret": "a", "created": timestamp(1), "due": timestamp(2)}]}, "missed"),
        ({"repositories": []}, "missed"),
        ({"targets": targets.resolve({}, {}, "")}, "unknown"),
    ],
)
def test_one_gap_keeps_the_site_from_passing(changes: dict[str, Any], level: str) -> None:
    given = replace(sources(), **changes)
    assert page.content(given)["level"] == level
    assert "meets its targets" not in visible(given)


def test_unreachable_host_leaves_its_certificates_unproven() -> None:
    summary = page.content(sources(error="timed out"))["summary"]
    assert (summary["Health"].detail, summary["Certificates"].level) == ("1 of 2 hosts reachable", "unknown")


@pytest.mark.parametrize(
    ("changes", "level"),
    [({}, "met"), ({"outcome": "failed"}, "missed"), ({"outcome": "failed", "time": timestamp(NOW - 99 * DAY)}, "met")],
)
def test_only_a_recent_restore_of_the_whole_site_counts(changes: dict[str, str], level: str) -> None:
    given = replace(sources(), records=[*sources().records, WHOLE | changes])
    assert page.content(given)["level"] == level
    assert ("✓ 7 min 1 s target 15 min; in a restore ✓ 42 s" in visible(given)) == (not changes)


def test_text_is_escaped_and_nothing_is_loaded() -> None:
    markup = '"><img src=x>{{ 6 * 7 }}'
    html = page.render(page.content(sources(markup, error=markup)))
    assert "&#34;&gt;&lt;img src=x&gt;{{ 6 * 7 }}" in html
    assert not re.search(r"<(img|script|link|a|iframe)\b|url\(|@import|https?:", html)
