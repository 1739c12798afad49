# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The bootstrap_host filter: which host bootstraps a Kubernetes cluster."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.filter.kubernetes import FilterModule


@pytest.mark.parametrize(
    ("states", "host"),
    [
        ({"b": "unformed", "a": "unformed"}, "a"),
        ({"a": "unformed", "b": "founding"}, "b"),  # an interrupted bootstrap resumes on the same host
        ({"a": "joinable", "b": "founding"}, "b"),  # the API server of b already responds
        ({"a": "unformed", "b": "joinable"}, ""),  # one host sees an existing cluster
        ({"a": "unformed", "b": "member"}, ""),
        ({"a": "member"}, ""),
        ({}, ""),
    ],
)
def test_bootstrap_host_is_chosen_from_the_host_states(states: dict[str, str], host: str) -> None:
    assert FilterModule().filters()["bootstrap_host"](states) == host
