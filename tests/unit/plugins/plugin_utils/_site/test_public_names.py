# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The validation of site_failover_dns. The scenario `standby` sends the updates to BIND."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._site import public_names
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.dns_update import PublicNames
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidValueError

VALID = {"servers": "192.0.2.53", "zone": "Example.org.", "key_name": "k", "key_secret": "c2VjcmV0\n"}


def test_names_are_relative_to_the_zone_and_types_follow_the_targets() -> None:
    records = {"@": ["192.0.2.1", "2001:db8::1"], "*.shop": "lb.example.net", "API.example.org": "192.0.2.2"}
    public_names.validate(VALID | {"records": records})
    assert PublicNames(VALID | {"records": records}).records == {
        "example.org.": [("A", "192.0.2.1"), ("AAAA", "2001:db8::1")],
        "*.shop.example.org.": [("CNAME", "lb.example.net.")],
        "api.example.org.": [("A", "192.0.2.2")],
    }


@pytest.mark.parametrize(
    ("change", "key"),
    [
        ({"server": "x"}, "server"),
        ({"servers": ["192.0.2.53:53"]}, "servers"),
        ({"ttl": "30s"}, "ttl"),
        ({"port": True}, "port"),
        ({"key_secret": '"c2VjcmV0"'}, "key_secret"),
        ({"key_algorithm": "hmac-md5"}, "key_algorithm"),
        ({"records": {}}, "records"),
        ({"records": {"a b": "192.0.2.1"}}, "records.a b"),
        ({"records": {"www.example.net.": "192.0.2.1"}}, "records.www.example.net."),
        ({"records": {"www": "192.0.2.300"}}, "records.www"),
        ({"records": {"www": []}}, "records.www"),
        ({"records": {"www": ["lb.example.net", "192.0.2.1"]}}, "records.www"),
        ({"records": {"@": "lb.example.net"}}, "records.@"),
    ],
)
def test_error_names_the_key_but_no_value(change, key) -> None:
    with pytest.raises(InvalidValueError) as error:
        public_names.validate(VALID | {"records": {"www": "192.0.2.1"}} | change)
    assert error.value.args[:2] == (f"site_failover_dns.{key}", None)
