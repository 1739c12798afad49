# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading from a cluster with a member that is down."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import Unreachable
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import Client, read


def test_a_dead_member_is_tried_again_only_if_the_others_fail(monkeypatch):
    client = Client({name: f"https://{name}.invalid:9200" for name in "abc"}, "ca.crt", "user", "password")
    dead, asked = {"a"}, []

    def request_member(member, _path, **_):
        asked.append(member)
        if member in dead:
            raise Unreachable("timed out")
        return member

    monkeypatch.setattr(client, "request_member", request_member)
    assert [read(client, "/") for _ in range(3)] == ["b"] * 3
    assert asked == ["a", "b", "b", "b"]
    dead = {"b", "c"}
    assert read(client, "/") == "a"
