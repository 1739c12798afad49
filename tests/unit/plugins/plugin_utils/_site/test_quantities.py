# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sizes, durations, counts and retention maps."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.filter.variables import typed
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidValueError
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.quantities import converted

HEAP = {"type": "size", "unit": "MiB", "min": "128MiB", "max": "64GiB"}
SIZE = {"type": "size", "allow": [0]}
DAYS = {"type": "duration", "unit": "d", "min": 1}
DURATION = {"type": "duration"}
SERVICES = catalogue.load().services


@pytest.mark.parametrize(
    ("declaration", "value", "result"),
    [
        (HEAP, 512, 512),
        (HEAP, "512", 512),
        (HEAP, "8g", 8192),
        (HEAP, "1.5 GiB", 1536),
        (SIZE, "50 gb", "50GB"),
        (SIZE, "1.5T", "1536GB"),
        (SIZE, "1024MB", "1024MB"),
        (SIZE, "0", 0),
        (DAYS, "30", 30),
        (DAYS, "30d", 30),
        (DAYS, "2 weeks", 14),
        (DAYS, "48h", 2),
        (DURATION, "14d", "14d"),
        (DURATION, "1h30m", "90m"),
        (DURATION, "1y", "1y"),
    ],
)
def test_size_or_duration_is_converted_to_the_declared_form(declaration, value, result):
    assert converted(value, declaration, "x") == result


@pytest.mark.parametrize(
    ("declaration", "value", "reason"),
    [
        (HEAP, 8, "too small (a number without a unit is in MiB)"),
        (HEAP, "1T", "too large"),
        (HEAP, True, "not a size"),
        (HEAP, None, "not a size"),
        (HEAP, -512, "not a size"),
        (SIZE, 80, "a size needs a unit"),
        (SIZE, "80%", "not a size"),
        (SIZE, "1G 5M", "not a size"),
        (DAYS, 0, "too small (a number without a unit is in d)"),
        (DAYS, "36h", "not a multiple of 1d"),
        (DURATION, 90, "a duration needs a unit"),
        (DURATION, "6M", "not a duration"),
        ({"type": "count"}, 1.5, "not a count"),
    ],
)
def test_invalid_quantity_is_rejected_with_a_reason(declaration, value, reason):
    with pytest.raises(InvalidValueError) as caught:
        converted(value, declaration, "x")
    assert caught.value.args[:3] == ("x", value, reason)


@pytest.mark.parametrize("variable", [name for name in inputs.variable_names() if name.endswith("_backup_keep")])
def test_a_retention_map_keeps_its_defaults_and_refuses_unknown_keys(variable):
    hourly = {} if variable == "neo4j_backup_keep" else {"hourly": 24}  # its backups are daily
    assert typed({"daily": "30"}, variable) == {**hourly, "daily": 30, "weekly": 4, "monthly": 12}
    with pytest.raises(AnsibleFilterError, match=f"{variable}.weeks: unknown key; did you mean 'weekly'"):
        typed({"weeks": 4}, variable)
    [problem] = inputs.coerce_variables({variable: {"days": "{{ days }}"}}, "all.yml")
    assert str(problem).startswith(f"all.yml: {variable}.days: unknown key")
    assert not list(inputs.coerce_variables({variable: {"daily": "{{ days }}"}}, "all.yml"))


@pytest.mark.parametrize(
    "variable", [name for service in SERVICES.values() for name in (*service.types, *service.verbatim)]
)
def test_descriptors_name_variables_of_their_role(variable):
    assert inputs.option_of(variable).keys() & {"declared", "verbatim"}


def test_integer_option_accepts_a_value_with_a_unit():
    variables = {"etcd_quota_backend_bytes": "8GiB", "postgresql_backup_days": "2w", "redis_down_after": "5s"}
    assert not list(inputs.coerce_variables(variables, "all.yml"))
    assert list(variables.values()) == [8 * 1024**3, 14, 5000]


@pytest.mark.parametrize("variable", ["redis_maxmemory", "backup_store_quota", "postgresql_backup_limit"])
def test_tiny_size_limit_that_would_delete_data_is_rejected(variable):
    [problem] = inputs.coerce_variables({variable: 8}, "all.yml")
    assert str(problem) == f"all.yml: {variable} (8): too small (a number without a unit is in B); the minimum is 1MiB"
