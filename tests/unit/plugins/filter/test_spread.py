# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The spread filter: hosts ordered round-robin across zones."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.filter.network import spread


def hosts(*names: str) -> list[dict[str, Any]]:
    """Build hosts from names: a1 is in zone a and has the address 10.0.0.1."""
    return [{"name": name, "zone": name[0], "address": f"10.0.0.{name[1:]}"} for name in names]


@pytest.mark.parametrize(
    ("host_names", "first", "order"),
    [
        ([], None, []),
        (["a1"], "b", ["a1"]),
        (["a1", "a2", "b1", "c1"], None, ["a1", "b1", "c1", "a2"]),
        (["a10", "a9", "b1"], None, ["a9", "b1", "a10"]),
        (["c1", "b1", "a1"], "b", ["b1", "a1", "c1"]),
        (["c2", "c1", "b1", "a1"], "c", ["c1", "a1", "b1", "c2"]),
        (["a1", "a2", "a3", "b1", "b2"], None, ["a1", "b1", "a2", "b2", "a3"]),
    ],
)
def test_hosts_are_ordered_round_robin_across_zones(host_names: list[str], first: str | None, order: list[str]) -> None:
    assert [host["name"] for host in spread(hosts(*host_names), first)] == order


@pytest.mark.parametrize("host", [{"zone": "a"}, {"address": "10.0.0.1"}, {"zone": "a", "address": "x"}, "a1"])
def test_host_without_a_valid_address_or_zone_is_rejected(host: Any) -> None:
    with pytest.raises(AnsibleFilterError, match="is not a host with `address` and `zone`"):
        spread([host])
