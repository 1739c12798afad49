# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The release history."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._application.history import LOG, STACK, History
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


def release(version, checksum=None):
    return {"version": version, "sha256": (checksum or version).rjust(64, "0")[::-1], "source": f"/{version}.tar"}


def released(*versions):
    history = History()
    for version in versions:
        history.begin("release", release(version), "rolling", "run")
        history.commit(0)
    return History.parse(history.text())


def test_each_rollback_goes_one_release_further_back() -> None:
    history = released("1", "2", "2", "3")
    for expected in ("2", "1"):
        history.begin("rollback", history.previous(), "immediate", "run")
        history.commit(0)
        assert history.current == release(expected)
    with pytest.raises(Failed, match="no earlier release"):
        history.previous()


def test_only_a_commit_changes_the_current_release() -> None:
    history = released("1")
    history.begin("release", release("2"), "canary", "killed")
    history.begin("release", release("3"), "rolling", "run")
    history.end("failed", "it crashed")
    assert (history.current, history.revision) == (release("1"), 1)
    assert [one["outcome"] for one in history.log] == ["succeeded", "interrupted", "failed"]


def test_a_released_version_cannot_get_other_contents() -> None:
    with pytest.raises(Failed, match="give it a new version"):
        released("1", "2").begin("release", release("1", "a"), "rolling", "run")


def test_a_release_after_a_restore_of_etcd_overtakes_the_hosts() -> None:
    history = released("1")
    history.begin("release", release("9"), "rolling", "run")
    history.commit(7)
    assert history.revision == 8


def test_the_document_stays_small() -> None:
    history = released(*map(str, range(150)))
    assert (len(history.stack), len(history.log)) == (STACK, LOG)


@pytest.mark.parametrize(
    ("state", "decision", "needed"),
    [
        ("", "", True),
        ("", "skip", True),
        ("failed", "", True),
        ("failed", "skip", True),
        ("done", "rerun", False),
        ("started", "rerun", True),
        ("started", "skip", False),
    ],
)
def test_a_migration_runs_until_it_is_done(state, decision, needed) -> None:
    history = History(migrations={release("1")["sha256"]: {"state": state}})
    assert history.needs_migration(release("1"), decision) is needed


def test_a_migration_with_an_unknown_result_is_not_repeated_unasked() -> None:
    history = History(migrations={release("1")["sha256"]: {"state": "started", "host": "app1"}})
    with pytest.raises(Failed, match="started on app1"):
        history.needs_migration(release("1"), "")


@pytest.mark.parametrize("text", ["", "[]", '{"format": 2}', '{"format": 1, "other": 1}'])
def test_an_unreadable_history_is_not_taken_for_an_empty_one(text) -> None:
    with pytest.raises(Failed, match="damaged"):
        History.parse(text)
