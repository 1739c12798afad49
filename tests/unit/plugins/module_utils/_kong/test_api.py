# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests to Kong's Admin API, and the handling of errors and lost responses."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import FailedError, ResponseLostError
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock
from ansible_collections.holdfast.platform.plugins.module_utils._kong import api, planner

CONFIG = b'{"consumers":[{"username":"office","keyauth_credentials":[{"key":\n"open-sesame"\n}]}]}'


class Kong(api.KeepAliveClient):
    """Stores entities by path. problems: errors for the next write requests. lacks: an entity path that returns 404."""

    def __init__(self, *problems: Exception, lacks: str = "") -> None:
        super().__init__(["https://127.0.0.1:8444"])
        self.lacks = lacks
        self.problems, self.entities = list(problems), dict[str, dict[str, dict[str, Any]]]()

    def request(self, url: str, path: str, *, method: str = "GET", body: Any = None, timeout: float = 1) -> Any:
        assert (url, timeout) == (self.urls[0], 1)
        kind, _, identity = path.strip("/").partition("?")[0].partition("/")
        if kind == self.lacks:
            raise FailedError("HTTP 404: Not found", 404)
        entities = self.entities.setdefault(kind, {})
        if method == "GET":
            listed = list(entities.values())
            if kind != "consumers" or len(listed) < 2:
                return {"data": listed, "next": None}
            page = int("offset" in path)  # one entity per page
            return {"data": listed[page : page + 1], "next": None if page else f"{path}&offset=x"}
        if self.problems:
            raise self.problems.pop(0)
        if method == "DELETE":
            del entities[identity]
        else:
            entities[identity] = {**entities.get(identity, {}), **body}
        return None


def apply_config(kong: Kong, text: bytes = CONFIG) -> tuple[list[str], float]:
    now = [0.0]
    clock = Clock(lambda: now[0], lambda seconds: now.__setitem__(0, now[0] + seconds))
    return planner.describe_steps(api.sync(kong, text, 30, clock).steps), now[0]


def test_apply_waits_for_propagation_only_after_a_change() -> None:
    kong = Kong()
    assert apply_config(kong) == (["write consumer office", "write key of consumer office"], api.PROPAGATION_DELAY)
    assert apply_config(kong) == ([], 0)


def test_all_pages_are_read() -> None:
    kong = Kong()
    declared = json.dumps({"consumers": [{"username": name} for name in ("office", "phone")]}).encode()
    apply_config(kong, declared)
    assert apply_config(kong, declared) == ([], 0)


@pytest.mark.parametrize("problem", [FailedError("no database", 500), ResponseLostError("timed out")])
def test_writes_are_retried_during_a_database_failover(problem: Exception) -> None:
    steps, seconds = apply_config(Kong(problem, problem))
    assert (steps[0], seconds) == ("write consumer office", 2 + api.PROPAGATION_DELAY)


def test_persistent_database_outage_is_reported() -> None:
    with pytest.raises(Failed, match="consumer office: no database"):
        apply_config(Kong(*[FailedError("no database", 500)] * 40))


def test_refusal_is_reported_at_once_with_credentials_masked() -> None:
    with pytest.raises(Failed, match=r"^consumer office: HTTP 409: '\*+' is taken$"):
        apply_config(Kong(FailedError("HTTP 409: 'open-sesame' is taken", 409)))


def test_entity_type_unknown_to_kong_is_read_as_empty() -> None:
    assert api.fetch_entities(Kong(lacks="jwts"))["jwt_secrets"] == []


def test_members_get_time_to_load_a_plugin_before_its_route() -> None:
    service = {"name": "shop", "routes": [{"name": "shop"}], "plugins": [{"name": "key-auth"}]}
    steps, seconds = apply_config(Kong(), json.dumps({"services": [service]}).encode())
    assert steps[1:] == ["write plugin key-auth of service shop", "write route shop of service shop"]
    assert seconds == 2 * api.PROPAGATION_DELAY


def test_http_404_is_tolerated_only_for_a_deletion() -> None:
    not_found = FailedError("HTTP 404: Not found", 404)
    api.execute_steps(Kong(not_found), [planner.Step("DELETE", "services", "1", "service shop", "/services/1")])
    with pytest.raises(FailedError, match="service shop: HTTP 404"):
        api.execute_steps(Kong(not_found), [planner.Step("PUT", "services", "1", "service shop", "/services/1", {})])
