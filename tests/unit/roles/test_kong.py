# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kong's configuration, rendered for a host with a virtual IP and a decK file."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.roles import evaluate_in_role, site

pytestmark = pytest.mark.ansible


def test_kong_config_is_rendered_for_a_virtual_ip_and_a_deck_file(tmp_path: Path) -> None:
    file = tmp_path / "kong.yml"
    file.write_text("_format_version: '3.0'\nservices: [{name: shop, url: 'http://a', tags: ['{{ a }}']}]\n")
    templates = {"conf": "etc/kong/kong.conf.j2", "served": "{{ __kong_entities.text }}"}
    role_vars = {"kong_deck_files": str(file), "kong_trusted_ips": "10.0.1.0/24", "kong_admin_remote": "yes"}
    rendered = evaluate_in_role(tmp_path, "kong", site("kong", "keepalived"), templates, **role_vars)
    assert {
        "proxy_listen = 0.0.0.0:8443 ssl http2 reuseport backlog=16384",
        "status_listen = 0.0.0.0:8100 ssl",
        "admin_listen = 127.0.0.1:8444 ssl, 10.0.1.11:8444 ssl",
        "trusted_ips = 10.0.1.0/24",
        "nginx_proxy_proxy_next_upstream = error timeout",
    } < set(rendered["conf"].splitlines())
    assert json.loads(rendered["served"])["services"] == [{"name": "shop", "url": "http://a", "tags": ["{{ a }}"]}]
