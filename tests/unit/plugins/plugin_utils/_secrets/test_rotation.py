# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Policy, Secret, SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.rotation import (
    FINAL_LEASE,
    LEASE,
    PHASES,
    Account,
    Run,
    abort,
    accounts,
    acquire_lease,
    begin,
    close,
    credential,
    enter,
    finish,
    host_lease,
    is_due,
    next_rotation,
    remaining,
    select_secrets,
)

NOW = datetime(2026, 11, 21, 9, 0, tzinfo=UTC)
RUN = Run("alice@laptop, process 1", NOW)
OTHER = Run("bob@desk, process 2", NOW)
PATH = "postgresql/app"
OLD = Secret(current="old", created="2026-01-01T00:00:00Z", policy=Policy(rotation="alternate", lifetime="90d"))
STARTED = begin(PATH, OLD, "new", "r1", RUN)


def round_trip(secret: Secret) -> Secret:
    """Round-trip the secret through its stored form, which is what a killed run leaves for the next run."""
    return Secret.of(secret.as_data(), PATH)


def after_phase(phase: str, secret: Secret = STARTED, run: Run = RUN) -> Secret:
    """Return the secret after the phase has completed."""
    for name in PHASES[PHASES.index("prepared") + 1 : PHASES.index(phase) + 1]:
        if name not in remaining(secret):
            continue
        secret = round_trip(finish(PATH, round_trip(enter(PATH, secret, name, run)), name, run))
    return secret


def during_phase(phase: str) -> Secret:
    """Return the secret while the phase is in progress."""
    before = PHASES[PHASES.index(phase) - 1]
    return round_trip(enter(PATH, after_phase(before), phase, RUN))


def values(secret: Secret) -> tuple[str | None, ...]:
    return secret.current, secret.next, secret.previous, secret.retired


@pytest.mark.parametrize(
    ("phase", "versions", "accepted"),
    [
        ("prepared", ("old", "new", None, None), ["old", "new"]),
        ("added", ("old", "new", None, None), ["old", "new"]),
        ("verified", ("old", "new", None, None), ["old", "new"]),
        ("switched", ("new", None, "old", None), ["new", "old"]),
        ("drained", ("new", None, "old", None), ["new", "old"]),
        ("retired", ("new", None, None, "old"), ["new"]),
    ],
)
def test_each_phase_has_the_expected_versions_and_accepted_passwords(
    phase: str, versions: tuple[str | None], accepted: list[str]
) -> None:
    for secret in [after_phase(phase)] + ([during_phase(phase)] if phase != "prepared" else []):
        assert values(secret) == versions
        assert secret.accepted() == accepted


def test_completed_rotation_keeps_only_the_new_value_and_swaps_slots() -> None:
    secret = close(PATH, after_phase("retired"), RUN)
    assert secret == Secret(current="new", created="2026-11-21T09:00:00Z", policy=OLD.policy, slot="b")
    again = after_phase("retired", begin(PATH, secret, "newer", "r2", RUN))
    assert close(PATH, again, RUN).slot == "a"


@pytest.mark.parametrize("phase", PHASES[1:])
def test_each_phase_is_idempotent_and_resumable(phase: str) -> None:
    entered = during_phase(phase)
    assert enter(PATH, entered, phase, RUN) == entered
    later = Run("carol@ci, process 3", NOW + LEASE + timedelta(seconds=1))
    resumed = begin(PATH, entered, "another value", "r2", later)
    assert values(resumed) == values(entered)
    assert resumed.journal is not None
    assert (resumed.journal.id, resumed.journal.token) == ("r1", int(later.now.timestamp()))
    ended = close(PATH, after_phase("retired", resumed, later), later)
    assert ended == close(PATH, after_phase("retired"), RUN)


@pytest.mark.parametrize("phase", PHASES[1:])
@pytest.mark.parametrize("moment", [during_phase, after_phase])
def test_abort_rolls_back_unless_the_old_value_is_already_retired(phase: str, moment: object) -> None:
    secret = during_phase(phase) if moment is during_phase else after_phase(phase)
    if phase == "retired":
        with pytest.raises(SecretsError, match="postgresql/app: the old value is already rejected"):
            abort(PATH, secret, RUN)
        return
    aborted = round_trip(abort(PATH, secret, RUN))
    assert abort(PATH, aborted, RUN) == aborted
    assert aborted.current == "old"
    assert aborted.slot == "a"
    assert "new" in (aborted.previous, aborted.retired)
    assert remaining(aborted) in ((*PHASES[3:],), (*PHASES[5:],))
    last = after_phase("retired", aborted)
    assert values(last) == ("old", None, None, "new")
    assert close(PATH, last, RUN) == OLD


def test_abort_before_the_added_phase_restores_the_old_secret() -> None:
    assert close(PATH, after_phase("retired", abort(PATH, STARTED, RUN)), RUN) == OLD


def test_out_of_order_phase_is_rejected() -> None:
    with pytest.raises(SecretsError, match="'prepared' is followed by 'added', not 'switched'"):
        enter(PATH, STARTED, "switched", RUN)
    with pytest.raises(SecretsError, match="'retired' is followed by the end, not 'added'"):
        enter(PATH, after_phase("retired"), "added", RUN)
    with pytest.raises(SecretsError, match="'switched' was never entered"):
        finish(PATH, after_phase("verified"), "switched", RUN)
    with pytest.raises(SecretsError, match="'retired' was never entered"):
        finish(PATH, after_phase("drained"), "retired", RUN)
    with pytest.raises(SecretsError, match="cannot be closed before drained, retired"):
        close(PATH, after_phase("switched"), RUN)
    with pytest.raises(SecretsError, match="no rotation is in progress"):
        enter(PATH, OLD, "added", RUN)


def test_second_run_is_refused_while_the_first_holds_the_lease() -> None:
    with pytest.raises(
        SecretsError, match="alice@laptop, process 1 is already rotating it, in the phase after 'prepared'"
    ):
        begin(PATH, STARTED, "x", "r2", OTHER)
    with pytest.raises(SecretsError, match="its lock expires at 2026-11-21T09:10:00Z"):
        abort(PATH, STARTED, OTHER)


@pytest.mark.parametrize(
    "run",
    [
        replace(OTHER, now=NOW + LEASE),
        replace(OTHER, dead=frozenset({RUN.controller})),
        replace(OTHER, take_over=True),
    ],
)
def test_takeover_of_a_rotation_fences_the_previous_run(run: Run) -> None:
    taken = acquire_lease(PATH, STARTED, run)
    assert taken.journal is not None
    assert STARTED.journal is not None
    assert taken.journal.controller == OTHER.controller
    assert taken.journal.token > STARTED.journal.token
    with pytest.raises(SecretsError, match=r"bob@desk, process 2 has taken over its rotation \(token 1"):
        enter(PATH, taken, "added", RUN)


def test_entering_a_phase_renews_the_lease() -> None:
    later = replace(RUN, now=NOW + timedelta(minutes=9))
    entered = enter(PATH, STARTED, "added", later)
    assert entered.journal is not None
    assert entered.journal.until == "2026-11-21T09:19:00Z"


@pytest.mark.parametrize(
    ("secret", "expected"),
    [
        (OLD, [Account("app_a", "old"), Account("app_b", None, login=False)]),
        (after_phase("added"), [Account("app_a", "old"), Account("app_b", "new")]),
        (after_phase("switched"), [Account("app_a", "old"), Account("app_b", "new")]),
        (after_phase("retired"), [Account("app_a", None, login=False), Account("app_b", "new")]),
    ],
)
def test_alternating_secret_has_two_accounts_in_each_phase(secret: Secret, expected: list[Account]) -> None:
    assert accounts("app", secret) == expected


def test_repr_hides_secret_values_during_a_rotation() -> None:
    assert "old" not in repr(after_phase("switched"))
    assert "new" not in repr(after_phase("switched"))


@pytest.mark.parametrize(
    ("policy", "created", "expected"),
    [
        (Policy(lifetime="90d"), "2026-08-23T09:00:00Z", True),
        (Policy(lifetime="90d"), "2026-08-23T09:00:01Z", False),
        (Policy(lifetime=None), "2020-01-01T00:00:00Z", False),
        (Policy(lifetime="90d", rotation="none"), "2020-01-01T00:00:00Z", False),
        (None, "2020-01-01T00:00:00Z", False),
    ],
)
def test_rotatable_secret_is_due_once_its_lifetime_has_elapsed(
    policy: Policy | None, created: str, expected: bool
) -> None:
    assert is_due(Secret("x", created, policy=policy), NOW) is expected


def test_secret_with_a_rotation_in_progress_is_due() -> None:
    fresh = replace(STARTED, created="2026-11-21T08:00:00Z")
    assert is_due(fresh, NOW)
    assert next_rotation(replace(fresh, policy=Policy(lifetime="1d"))) == datetime(2026, 11, 22, 8, tzinfo=UTC)


SECRETS = {
    "a/old": OLD,
    "a/fresh": replace(OLD, created="2026-11-01T00:00:00Z"),
    "a/never": replace(OLD, policy=Policy(rotation="none")),
    "a/one": replace(OLD, policy=Policy(rotation="replace")),
    "b/one": replace(OLD, policy=Policy(rotation="replace")),
    "pki/key": Secret("x", "2020-01-01T00:00:00Z"),
}

SERVED = {"a/one"}


def test_selection_returns_due_or_named_secrets_and_rejects_others() -> None:
    assert list(select_secrets(SECRETS, [], NOW, SERVED, due=True)) == ["a/old"]
    assert list(select_secrets(SECRETS, ["a/fresh", "a/old", "a/fresh"], NOW, SERVED)) == ["a/fresh", "a/old"]
    with pytest.raises(
        SecretsError, match=r"a/nothing: is not a secret of this site; .* rotated: a/fresh, a/old, a/one"
    ):
        select_secrets(SECRETS, ["a/nothing"], NOW, SERVED)
    assert list(select_secrets(SECRETS, ["a/one"], NOW, SERVED)) == ["a/one"]
    with pytest.raises(
        SecretsError, match=r"b/one: its service accepts one value at a time .* not managed by Holdfast"
    ):
        select_secrets(SECRETS, ["b/one"], NOW, SERVED)
    with pytest.raises(SecretsError, match="a/never: is never rotated"):
        select_secrets(SECRETS, ["a/never"], NOW, SERVED)


def test_begin_rejects_a_secret_that_is_never_rotated() -> None:
    for secret in (SECRETS["a/never"], SECRETS["pki/key"]):
        with pytest.raises(SecretsError, match="is never rotated"):
            begin(PATH, secret, "x", "r", RUN)


@pytest.mark.parametrize(
    ("data", "message"),
    [
        ({"slot": "c"}, "x.slot: is 'c', but must be one of a, b"),
        ({"journal": {"id": "1"}}, "x.journal: is not a valid rotation journal"),
        ({"journal": vars(STARTED.journal) | {"token": "1"}}, "x.journal.token: must be of type int"),
        ({"journal": None}, "x.journal: is not a valid rotation journal"),
        ({"retired": ""}, "x.retired: must be a non-empty string"),
    ],
)
def test_corrupt_rotation_entry_is_rejected(data: dict[str, object], message: str) -> None:
    with pytest.raises(SecretsError, match=message.replace(".", r"\.")):
        Secret.of({"current": "v", "created": "", **data}, "x")


def test_internal_accounts_use_the_plain_name_for_the_first_slot() -> None:
    """The first user keeps the plain name, which sites deployed with a single user already have."""
    names = [[(a.user, a.login) for a in accounts("pool", secret, own=True)] for secret in (OLD, during_phase("added"))]
    assert names == [[("pool", True), ("pool_b", False)], [("pool", True), ("pool_b", True)]]
    assert credential("pool", OLD, own=True) == Account("pool", "old")
    assert credential("pool", during_phase("switched"), own=True) == Account("pool_b", "new")
    assert credential("pool", during_phase("switched"), "previous", own=True) == Account("pool", "old")
    assert credential("pool", during_phase("retired"), "retired", own=True) == Account("pool", "old")


def test_replace_rotation_has_one_account_and_no_next_credential() -> None:
    """There is only ever one user, and no client logs in with a value that the service does not have yet."""
    single_value = replace(OLD, policy=Policy(rotation="replace"))
    started = begin(PATH, single_value, "new", "r1", RUN)
    assert accounts("postgres", started, own=True) == [Account("postgres", "old")]
    assert credential("postgres", started, "next") is None
    switched = enter(PATH, after_phase("verified", started), "switched", RUN)
    assert accounts("postgres", switched) == [Account("postgres", "new")]
    assert credential("postgres", switched, "previous") == Account("postgres", "old")


def test_host_lease_has_the_token_of_the_run_and_is_short_in_the_last_phase() -> None:
    token = int(NOW.timestamp())
    assert host_lease([OLD, STARTED], RUN.controller) == (token, LEASE)
    assert host_lease([during_phase("retired"), STARTED], RUN.controller) == (token, LEASE)
    assert host_lease([OLD, during_phase("retired")], RUN.controller) == (token, FINAL_LEASE)
    assert host_lease([OLD, STARTED], OTHER.controller)[0] == 0
