# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.filter.variables import unreserved

RESERVED = {"port": 0, "ssl": "on", "masterauth": "hunter2"}


@pytest.mark.parametrize("settings", [{}, {"maxclients": 100}, {"port": "0", "SSL": True}])
def test_settings_that_do_not_conflict_with_the_role_are_returned(settings: dict[str, Any]) -> None:
    assert unreserved(settings, "x_settings", RESERVED) == settings


def test_overriding_reserved_settings_is_rejected() -> None:
    with pytest.raises(AnsibleFilterError) as error:
        unreserved({"Port": 6379, "maxclients": 1, "masterauth": "mine"}, "x_settings", RESERVED)
    assert str(error.value).startswith("x_settings.Port, x_settings.masterauth: reserved by the role")


def test_nested_spelling_of_a_reserved_dotted_name_is_rejected():
    reserved = {"path.data": "/var/lib/search", "xpack.security.enabled": True}
    nested = {"path": {"data": "/srv", "repo": "/mnt"}, "xpack": {"security": {"enabled": False}}}
    with pytest.raises(AnsibleFilterError, match=r"^x\.path\.data, x\.xpack\.security\.enabled: reserved by the role"):
        unreserved(nested, "x", reserved)
