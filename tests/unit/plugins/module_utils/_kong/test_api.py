# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is asked of Kong's Admin API, and what becomes of answers that are none."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import FailedError, LostError
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock
from ansible_collections.holdfast.platform.plugins.module_utils._kong import api, stored

TEXT = b'{"consumers":[{"username":"office","keyauth_credentials":[{"key":\n"open-sesame"\n}]}]}'


class Kong(api.Steady):
    """Keeps entities by path. problems: what its next requests that change something come to. lacks: a kind's path."""

    def __init__(self, *problems: Exception, lacks: str = "") -> None:
        super().__init__(["https://127.0.0.1:8444"])
        self.lacks = lacks
        self.problems, self.held = list(problems), dict[str, dict[str, dict[str, Any]]]()

    def request(self, url: str, path: str, *, method: str = "GET", body: Any = None, timeout: float = 1) -> Any:
        assert (url, timeout) == (self.urls[0], 1)
        kind, _, identity = path.strip("/").partition("?")[0].partition("/")
        if kind == self.lacks:
            raise FailedError("HTTP 404: Not found", 404)
        held = self.held.setdefault(kind, {})
        if method == "GET":
            every = list(held.values())
            if kind != "consumers" or len(every) < 2:
                return {"data": every, "next": None}
            page = int("offset" in path)  # one at a time
            return {"data": every[page : page + 1], "next": None if page else f"{path}&offset=x"}
        if self.problems:
            raise self.problems.pop(0)
        if method == "DELETE":
            del held[identity]
        else:
            held[identity] = {**held.get(identity, {}), **body}
        return None


def bring(kong: Kong, text: bytes = TEXT) -> tuple[list[str], float]:
    now = [0.0]
    clock = Clock(lambda: now[0], lambda seconds: now.__setitem__(0, now[0] + seconds))
    return stored.told(api.bring(kong, text, 30, clock).steps), now[0]


def test_members_have_heard_of_a_change_when_it_ends() -> None:
    kong = Kong()
    assert bring(kong) == (["write consumer office", "write key of consumer office"], api.HEARD)
    assert bring(kong) == ([], 0)


def test_all_pages_are_read() -> None:
    kong = Kong()
    declared = json.dumps({"consumers": [{"username": name} for name in ("office", "phone")]}).encode()
    bring(kong, declared)
    assert bring(kong, declared) == ([], 0)


@pytest.mark.parametrize("problem", [FailedError("no database", 500), LostError("timed out")])
def test_a_database_with_a_new_leader_is_waited_for(problem: Exception) -> None:
    steps, seconds = bring(Kong(problem, problem))
    assert (steps[0], seconds) == ("write consumer office", 2 + api.HEARD)


def test_one_that_stays_away_is_told_of() -> None:
    with pytest.raises(Failed, match="consumer office: no database"):
        bring(Kong(*[FailedError("no database", 500)] * 40))


def test_what_is_refused_is_told_at_once_and_without_credentials() -> None:
    with pytest.raises(Failed, match=r"^consumer office: HTTP 409: '\*+' is taken$"):
        bring(Kong(FailedError("HTTP 409: 'open-sesame' is taken", 409)))


def test_a_kind_that_this_kong_does_not_know_is_empty() -> None:
    assert api.held(Kong(lacks="jwts"))["jwt_secrets"] == []


def test_members_get_time_to_load_a_plugin_before_its_route() -> None:
    service = {"name": "shop", "routes": [{"name": "shop"}], "plugins": [{"name": "key-auth"}]}
    steps, seconds = bring(Kong(), json.dumps({"services": [service]}).encode())
    assert steps[1:] == ["write plugin key-auth of service shop", "write route shop of service shop"]
    assert seconds == 2 * api.HEARD


def test_only_a_deletion_may_find_nothing() -> None:
    gone = FailedError("HTTP 404: Not found", 404)
    api.take(Kong(gone), [stored.Step("DELETE", "services", "1", "service shop", "/services/1")])
    with pytest.raises(FailedError, match="service shop: HTTP 404"):
        api.take(Kong(gone), [stored.Step("PUT", "services", "1", "service shop", "/services/1", {})])
