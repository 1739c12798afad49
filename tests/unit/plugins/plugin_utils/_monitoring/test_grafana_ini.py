# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values are written to grafana.ini with their meaning intact, or rejected with the name of the setting."""

from __future__ import annotations

import re
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring import grafana_ini
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


@pytest.mark.parametrize(
    ("value", "written"),
    [
        ("plum#7;tree", '"""plum#7;tree"""'),
        (" plum", '""" plum"""'),
        ("plum\\", '"""plum\\"""'),
        ("`plum", '"""`plum"""'),
        ('"""plum#7"""', '"""plum#7"""'),
        ("$__file{/etc/x}", "$__file{/etc/x}"),
        ("folded\n", "folded"),
        (["a.org", "b.org"], "a.org,b.org"),
        (False, "false"),
        (None, ""),
    ],
)
def test_values_are_quoted_and_formatted_for_grafana_ini(value: Any, written: str) -> None:
    assert grafana_ini.render({}, {"smtp": {"x": value}}) == f"\n[smtp]\nx = {written}"


def test_global_settings_come_first_and_an_empty_section_keeps_its_defaults() -> None:
    text = grafana_ini.render({"server": {"protocol": "https"}}, {"server": None, "instance_name": "north"})
    assert text == "instance_name = north\n\n[server]\nprotocol = https"


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"smtp": {"x": "plum\nenabled = false"}}, "smtp.x: has a line break"),
        ({"smtp": {"x": ["plum tree"]}}, "smtp.x: an item has a comma or a space"),
        ({"auth": {"ldap": {"x": "plum"}}}, "auth.ldap: nested too deeply"),
        ({"smtp": {"a = b": "plum"}}, "smtp.a = b: not a valid name"),
        ({"smtp.password": "plum"}, "smtp.password: not a section"),
    ],
)
def test_invalid_setting_is_rejected_without_showing_its_value(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InvalidError, match=re.escape(f"grafana_settings.{message}")) as error:
        grafana_ini.render({}, settings)
    assert "plum" not in str(error.value)
