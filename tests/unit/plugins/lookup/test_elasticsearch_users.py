# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The old passwords that this run waits to drain."""

from __future__ import annotations

from dataclasses import replace

from ansible_collections.holdfast.platform.plugins.lookup.elasticsearch_users import draining_secrets
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import controller
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Journal, Policy, Secret

POLICY = Policy(rotation="alternate")


def test_run_waits_only_for_the_secrets_it_is_about_to_drain() -> None:
    journal = Journal(
        id="x", phase="switched", began="", before="", controller=controller.name(), until="", token=1,
        switched="2026-11-21T10:00:00+00:00",
    )  # fmt: skip
    secrets = {
        "elasticsearch/shop": Secret("new", "", policy=POLICY, previous="old", journal=journal),
        "elasticsearch/still": Secret("new", "", policy=POLICY),
        "elasticsearch/later": Secret("old", "", policy=POLICY, next="new", journal=replace(journal, phase="added")),
        "elasticsearch/theirs": Secret("new", "", policy=POLICY, journal=replace(journal, controller="other")),
    }
    declared = {name.partition("/")[2]: {"secret": name} for name in secrets}
    assert draining_secrets(declared, secrets.__getitem__) == {"elasticsearch/shop": 1795255200.0}
