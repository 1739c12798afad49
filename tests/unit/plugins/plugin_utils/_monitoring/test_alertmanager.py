# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Undefined names in Alertmanager's configuration are reported with their variable and key."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.filter.monitoring import alertmanager_problems


def test_undefined_receivers_and_time_intervals_are_reported() -> None:
    nested = {"receiver": "oncal", "mute_time_intervals": ["weekend"], "active_time_intervals": ["office-hours"]}
    routes = [{"receiver": "nobody", "routes": [nested]}]
    problems = alertmanager_problems([{"name": "oncall"}], [*routes], [{"name": "weekend"}], "pulse")
    assert [text.partition(";")[0].removeprefix("inventory: ") for text in problems] == [
        'alertmanager_heartbeat ("pulse"): not defined in alertmanager_receivers',
        'alertmanager_routes[0].routes[0].receiver ("oncal"): not defined in alertmanager_receivers',
        'alertmanager_routes[0].routes[0].active_time_intervals ("office-hours"): '
        "not defined in alertmanager_time_intervals",
    ]


@pytest.mark.parametrize(
    ("text", "templates", "valid"),
    [
        ('{{ template "shop.text" . }}', [], False),
        ('{{- template "shop.text" . }}', ['{{ define "shop.title" }}'], False),
        ('{{ template "shop.text" . }}', ['{{- define "shop.text" -}}'], True),
        ('{{ template "shop.text" . }}', None, True),
        ('{{ define "x" }}x{{ end }}{{ template "x" }}', [], True),
        ('{{ template "slack.default.title" . }} {{ template "__subject" . }}', [], True),
    ],
)
def test_only_undefined_templates_are_reported(text: str, templates: list[str] | None, valid: bool) -> None:
    problems = alertmanager_problems([{"name": "chat", "slack_configs": [{"text": text}]}], [], [], "", templates)
    expected = 'inventory: alertmanager_receivers[0].slack_configs[0].text ("shop.text")'
    assert [problem.partition(": not defined")[0] for problem in problems] == ([] if valid else [expected])
