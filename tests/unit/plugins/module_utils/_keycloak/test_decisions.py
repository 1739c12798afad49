# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Keycloak's reconciler, guard and build decide."""

from __future__ import annotations

import json

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._keycloak import builds, cluster, hooks, model, state

OWNED = {"attributes": {model.OWNED: ["true"]}}


@pytest.mark.parametrize(
    ("declared", "live", "expected"),
    [
        ({"a": [1, 2], "b": "", "c": False, "d": {}}, {"a": [2, 1], "e": 1}, []),
        ({"a": {"b.c": "1"}}, {"a": {"b.c": "2", "d": "3"}}, ["a.b.c"]),
        ({"a": [], "b": False}, {"a": [1], "b": True}, ["a", "b"]),
    ],
)
def test_only_declared_fields_are_compared(declared: dict, live: dict, expected: list[str]) -> None:
    assert model.differences(declared, live) == expected


def test_subgroups_are_removed_first_and_a_foreign_one_protects_its_parents() -> None:
    paths = {"/a": OWNED, "/a/b": OWNED, "/ab": OWNED, "/ab/foreign": {}}
    planned = state.compare({}, {("group", "r", path): body for path, body in paths.items()}, lambda _key: False)
    assert [change.key[2] for change in planned.removals] == ["/a/b", "/a"]
    assert planned.kept == [("group", "r", "/ab")]


def test_only_holdfasts_signing_keys_and_temporary_administrators_are_removed() -> None:
    names = [("signing key", "r", "holdfast-1"), ("signing key", "r", "rsa-generated")]
    names += [("client", realm, "holdfast-bootstrap-1") for realm in ("master", "r")]
    planned = state.compare({}, {key: {} for key in names}, bool)
    assert [change.key for change in planned.removals] == [names[0], names[2]]


@pytest.mark.parametrize(("sizes", "split"), [((3, 3, 3), 0), ((2, 2, 0), 0), ((3, 3, 0), 0), ((2, 2, 1), 3)])
def test_ready_members_must_all_see_each_other(sizes: tuple[int, ...], split: int) -> None:
    members = {name: cluster.Member("" if size else "down", size) for name, size in zip("abc", sizes, strict=True)}
    assert len(cluster.split(members)) == split


@pytest.mark.parametrize(
    ("failed", "down"),
    [
        ([], False),
        (["Keycloak cluster health check"], False),
        (["Keycloak database connections async health check"], True),
        (["Keycloak cluster health check", "Graceful Shutdown"], True),
    ],
)
def test_a_member_that_only_misses_its_coordinator_is_not_down(
    monkeypatch: pytest.MonkeyPatch, failed: list[str], down: bool
) -> None:
    checks = [{"name": "Keycloak Initialized", "status": "UP"}, *({"name": name, "status": "DOWN"} for name in failed)]
    problem = cluster._failed_checks(json.dumps({"checks": checks}).encode())
    members = {"a": cluster.Member(problem, 2), "b": cluster.Member("unreachable")}
    monkeypatch.setattr(cluster, "query", lambda url, _ca: members[url])
    options = {"name": "a", "members": {name: name for name in members}, "access": {"ca": ""}}
    assert cluster.Adapter(options).load().down("a") is down
    assert hooks.report(options, "keycloak").serving is not down


def test_options_are_checked_against_the_usage() -> None:
    usage = "-v, --verbose  Print\n--log-level <level>\n--feature-<name> <enabled>\n    see --other\n"
    names = ["verbose", "log-level", "feature-docker", "spi-a--b--c", "log-levle", "other"]
    assert builds.unknown_options(names, usage) == ["log-levle", "other"]
