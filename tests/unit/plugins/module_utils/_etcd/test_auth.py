# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""etcd users and roles: the steps planned for each difference, and their order."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._etcd.auth import Actual, User, plan, range_end
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import encode_field
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

ROOT = frozenset({"root"})
ADMIN = User("root", "root-secret", role="root")
PG = User("pg", "pg-secret", ("/pg/",))
RANGE = ("/pg/", "/pg0", "READWRITE")


def actual(**changes: Any) -> Actual:
    """Return the state of a cluster that matches the declaration, with the given changes."""
    defaults: dict[str, Any] = {
        "enabled": True,
        "users": {"root": ROOT, "pg": frozenset({"pg"})},
        "roles": {"root": frozenset(), "pg": frozenset({RANGE})},
        "matching": frozenset({"root", "pg"}),
    }
    return Actual(**(defaults | changes))


@pytest.mark.parametrize(
    ("prefix", "end"),
    [("/pg/", "/pg0"), ("a", "b"), ("az", "a{"), ("/\u00e9", "/\u00ea"), ("/\u07ff", "/\u0800")],
)
def test_range_end_covers_every_key_with_the_prefix(prefix: str, end: str) -> None:
    assert range_end(prefix) == end
    assert f"{prefix}\U0010ffff".encode() < end.encode(), "every key with the prefix is in the range"


@pytest.mark.parametrize(
    ("state", "users", "descriptions"),
    [
        pytest.param(actual(), [PG], [], id="no changes"),
        pytest.param(
            Actual(),
            [],
            ["add user root", "add role root", "grant root its role", "enable authentication"],
            id="a new cluster",
        ),
        pytest.param(
            Actual(),
            [PG],
            [
                "add user root",
                "add role root",
                "grant root its role",
                "add user pg",
                "add role pg",
                "grant pg /pg/*",
                "grant pg its role",
                "enable authentication",
            ],
            id="a new cluster with a client",
        ),
        pytest.param(
            Actual(users={"root": frozenset()}),
            [],
            ["set the password of root", "add role root", "grant root its role", "enable authentication"],
            id="interrupted after the first step",
        ),
        pytest.param(
            actual(enabled=False, matching=frozenset()),
            [PG],
            ["set the password of root", "set the password of pg", "enable authentication"],
            id="authentication was disabled",
        ),
        pytest.param(actual(matching=ROOT), [PG], ["set the password of pg"], id="changed password"),
        pytest.param(
            actual(users={"root": ROOT}, roles={"root": frozenset()}, matching=ROOT),
            [PG],
            ["add user pg", "add role pg", "grant pg /pg/*", "grant pg its role"],
            id="a new user",
        ),
        pytest.param(
            actual(users={"root": ROOT, "pg": frozenset()}), [PG], ["grant pg its role"], id="a user without its role"
        ),
        pytest.param(
            actual(users={"root": ROOT, "pg": frozenset({"pg", "root"})}),
            [PG],
            ["revoke the role root from pg"],
            id="an extra role with more privileges",
        ),
        pytest.param(
            actual(roles={"root": frozenset(), "pg": frozenset({RANGE, ("/old/", "/old0", "READWRITE")})}),
            [PG],
            ["revoke pg /old/*"],
            id="a prefix that is no longer declared",
        ),
        pytest.param(
            actual(roles={"root": frozenset(), "pg": frozenset({("/pg/", "/pg0", "READ")})}),
            [PG],
            ["grant pg /pg/*"],
            id="read-only permission",
        ),
        pytest.param(
            actual(roles={"root": frozenset(), "pg": frozenset({RANGE, ("/x", "", "READ")})}),
            [PG],
            ["revoke pg /x*"],
            id="permission on a single key",
        ),
        pytest.param(
            actual(),
            [User("pg", "pg-secret", ("/b/", "/a/"))],
            ["grant pg /a/*", "grant pg /b/*", "revoke pg /pg/*"],
            id="grants come before revocations",
        ),
        pytest.param(
            actual(roles={"root": frozenset({("", "\0", "READWRITE")}), "pg": frozenset({RANGE})}),
            [PG],
            [],
            id="permissions that etcd reports for the root role",
        ),
        pytest.param(actual(), [], [], id="undeclared users are left alone"),
    ],
)
def test_plan_lists_the_steps_that_reconcile_users_and_roles(
    state: Actual, users: list[User], descriptions: list[str]
) -> None:
    assert [step.description for step in plan(state, [ADMIN, *users])] == descriptions


def test_steps_have_the_expected_api_paths_and_bodies() -> None:
    steps = {step.description: (step.path, step.body) for step in plan(Actual(), [ADMIN, PG])}
    assert list(steps)[-1] == "enable authentication", "enabled last, once every user can log in"
    assert steps["add user root"] == ("auth/user/add", {"name": "root", "password": "root-secret"})
    assert steps["add role pg"] == ("auth/role/add", {"name": "pg"})
    assert steps["grant pg its role"] == ("auth/user/grant", {"user": "pg", "role": "pg"})
    permission = {"permType": "READWRITE", "key": encode_field("/pg/"), "range_end": encode_field("/pg0")}
    assert steps["grant pg /pg/*"] == ("auth/role/grant", {"name": "pg", "perm": permission})
    assert steps["enable authentication"] == ("auth/enable", {})
    [revoke, strip] = plan(
        actual(
            users={"root": ROOT, "pg": frozenset({"pg", "root"})},
            roles={"root": frozenset(), "pg": frozenset({RANGE, ("/o", "/p", "READ")})},
        ),
        [ADMIN, PG],
    )
    assert (revoke.path, revoke.body) == (
        "auth/role/revoke",
        {"role": "pg", "key": encode_field("/o"), "range_end": encode_field("/p")},
    )
    assert (strip.path, strip.body) == ("auth/user/revoke", {"name": "pg", "role": "root"})


def test_passwords_are_hidden_from_descriptions_and_reprs() -> None:
    steps = plan(Actual(), [ADMIN, PG])
    assert "-secret" not in "".join(step.description for step in steps) + repr(steps) + repr(PG)


def test_an_empty_prefix_is_refused() -> None:
    with pytest.raises(Failed, match="an empty prefix matches every key; use a prefix such as /service/"):
        plan(Actual(), [ADMIN, User("pg", "x", ("",))])


@pytest.mark.parametrize(
    ("state", "users", "descriptions"),
    [
        pytest.param(actual(), [ADMIN, User("pg", None)], ["delete user pg"], id="retired user is deleted"),
        pytest.param(actual(users={"root": ROOT}), [ADMIN, User("pg", None)], [], id="retired user is already deleted"),
        pytest.param(
            actual(),
            [ADMIN, User("root_b", "other", role="root")],
            ["add user root_b", "grant root_b the role root"],
            id="a second administrator",
        ),
        pytest.param(
            actual(users={"root": ROOT, "root_b": ROOT}, matching=frozenset({"root_b"}), leaking=ROOT),
            [User("root", None, role="root", former="root-secret"), User("root_b", "other", role="root")],
            ["set the password of root"],
            id="root is being retired",
        ),
        pytest.param(
            actual(users={"root": ROOT, "root_b": ROOT}, matching=frozenset({"root_b"})),
            [User("root", None, role="root"), User("root_b", "other", role="root")],
            [],
            id="root is already retired",
        ),
        pytest.param(
            Actual(),
            [User("root", None, role="root"), User("root_b", "other", role="root")],
            [
                "add user root",
                "add role root",
                "grant root its role",
                "add user root_b",
                "grant root_b the role root",
                "enable authentication",
            ],
            id="a new cluster with rotated secrets",
        ),
    ],
)
def test_plan_adds_and_retires_users_during_rotation(state: Actual, users: list[User], descriptions: list[str]) -> None:
    assert [step.description for step in plan(state, users)] == descriptions


def test_retired_root_gets_a_random_password() -> None:
    retired = User("root", None, role="root", former="root-secret")
    [step] = plan(actual(leaking=ROOT), [retired], draw=lambda: "drawn")
    assert step.body == {"name": "root", "password": "drawn"}
