# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variable report_targets."""

from __future__ import annotations

import re

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._report.targets import Target, resolve
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

RPOS = {"db": 300.0, "cache": 7200.0, "search": None}


def test_defaults_come_from_the_descriptors() -> None:
    assert resolve({}, RPOS, "all.yml") == {
        "db": Target(900, 300),
        "cache": Target(900, 7200),
        "search": Target(900, 3600),
        "site": Target(900, 7200),
    }


def test_a_service_overrides_the_default_key_by_key() -> None:
    targets = resolve({"default": {"rto": "1h"}, "db": {"rpo": "1m"}, "site": {"rto": "1d"}}, RPOS, "all.yml")
    assert (targets["db"], targets["site"]) == (Target(3600, 60), Target(86400, 7200))


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ("15m", 'report_targets ("15m"): not a mapping'),
        ({"cach": {}}, "report_targets.cach: not a service of this site that has backups; did you mean 'cache'?"),
        ({"db": "5m"}, 'report_targets.db ("5m"): not a mapping'),
        ({"db": {"RTO": "5m"}}, "report_targets.db.RTO: unknown key; did you mean 'rto'?"),
        ({"db": {"rpo": 300}}, "report_targets.db.rpo (300): not a duration"),
    ],
)
def test_errors_name_the_file_the_key_and_the_cause(given: object, message: str) -> None:
    with pytest.raises(InvalidError, match=re.escape(f"all.yml: {message}")):
        resolve(given, RPOS, "all.yml")
