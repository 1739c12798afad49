# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values in kong.conf are written as Kong's loader reads them."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.filter.config_files import kong_conf


@pytest.mark.parametrize(
    ("name", "value", "text"),
    [
        ("real_ip_recursive", True, "on"),
        ("untrusted_lua", False, "off"),
        ("plugins", ["bundled", "shop"], "bundled,shop"),
        ("nginx_http_gzip_types", ["text/css", "text/xml"], "text/css text/xml"),
        ("trusted_ips", "10.0.0.0/255.0.0.0, 10.1.1.1, 192.0.2.0-192.0.2.3", "10.0.0.0/8,192.0.2.0/30"),
        ("pg_password", "a#b\r\n c", r"a\#b c"),
        ("dns_resolver", None, ""),
    ],
)
def test_value_is_rendered_in_kong_conf_syntax(name: str, value: Any, text: str) -> None:
    assert kong_conf({name: value}) == f"{name} = {text}".strip()


@pytest.mark.parametrize("settings", [{"pg": {"host": "a"}}, {"a = b\nc": 1}, {"trusted_ips": ["everybody"]}])
def test_setting_that_kong_conf_cannot_express_is_rejected(settings: dict[str, Any]) -> None:
    with pytest.raises(AnsibleFilterError, match=next(iter(settings))):
        kong_conf(settings)
