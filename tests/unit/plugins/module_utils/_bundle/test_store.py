# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The bundle state that a host stores, tested in a temporary directory."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._bundle import store, wire
from ansible_collections.holdfast.platform.plugins.module_utils._bundle.plan import Refused


@pytest.fixture
def bundle_store(tmp_path: Path) -> store.Store:
    created = store.Store("one", tmp_path / "bundles")
    created.create()
    return created


def record(*texts: str) -> dict[str, Any]:
    files = {f"/etc/{text}": {"sha256": wire.Content.of_bytes(text.encode()).sha256} for text in texts}
    return {"files": files, "directories": {}}


def fill(bundle_store: store.Store, number: int, *texts: str) -> None:
    for text in texts:
        bundle_store.add(wire.Content.of_bytes(text.encode()))
    bundle_store.write_generation(number, record(*texts))
    bundle_store.set_current({"generation": number, "txid": "t", "made": []})


def test_new_bundle_has_no_state(tmp_path: Path) -> None:
    new = store.Store("new", tmp_path / "not there")
    assert (new.current(), new.numbers(), new.generation(1), new.journal(), new.pending(), new.outcome()) == (
        0, [], None, None, {}, {}
    )  # fmt: skip
    assert store.owned_by_others(new.root, "new") == {}
    store.carried_out(["new"], ["x.service"], new.root)
    assert not new.root.exists()


def test_garbage_collection_keeps_recent_and_current_generations(bundle_store: store.Store) -> None:
    for number, texts in enumerate([("a", "b"), ("b", "c"), ("c", "d")], start=1):
        fill(bundle_store, number, *texts)
    bundle_store.collect_garbage(2)
    assert bundle_store.numbers() == [2, 3]
    assert {text for text in "abcd" if bundle_store.has(wire.Content.of_bytes(text.encode()).sha256)} == set("bcd")
    bundle_store.set_current({"generation": 2, "txid": "t", "made": []})
    bundle_store.collect_garbage(1)
    assert bundle_store.numbers() == [2, 3]  # the current generation is kept regardless of age


def test_garbage_collection_keeps_preexisting_files(bundle_store: store.Store) -> None:
    fill(bundle_store, 0, "theirs")
    assert (bundle_store.current(), bundle_store.numbers(), bundle_store.generation(0)) == (
        0,
        [],
        None,
    )  # no generation yet
    fill(bundle_store, 1, "a")
    fill(bundle_store, 2, "b")
    bundle_store.collect_garbage(1)
    assert (bundle_store.numbers(), bundle_store.originals()) == ([2], record("theirs"))
    assert bundle_store.has(wire.Content.of_bytes(b"theirs").sha256)


def test_corrupt_content_is_not_stored(bundle_store: store.Store) -> None:
    wrong = wire.Content("0" * 64, 3, data=b"abc")
    with pytest.raises(wire.Damaged):
        bundle_store.add(wrong)
    assert list(bundle_store.objects.iterdir()) == []


@pytest.mark.parametrize(
    ("pending", "units", "remaining"),
    [
        ({"a": "restart"}, ["a"], {}),
        ({"a": "reload"}, ["a"], {}),
        ({"a": "reload", "b": "restart"}, ["a"], {"b": "restart"}),
        ({"a": "reload", "b": "restart"}, ["a", "b"], {}),
        ({"a": "reload"}, ["b"], {"a": "reload"}),
    ],
)
def test_only_the_effects_that_were_carried_out_are_cleared(
    bundle_store: store.Store, pending: dict[str, str], units: list[str], remaining: dict[str, str]
) -> None:
    bundle_store.write_pending(pending)
    store.carried_out(["one"], units, bundle_store.root)
    assert bundle_store.pending() == remaining


def test_owned_by_others_lists_current_and_in_progress_paths(bundle_store: store.Store) -> None:
    fill(bundle_store, 1, "a")
    bundle_store.write_generation(2, record("b"))
    bundle_store.write_journal({"generation": 2})  # a transaction in progress also owns its paths
    assert {path: owner["bundle"] for path, owner in store.owned_by_others(bundle_store.root, "two").items()} == {
        "/etc/a": "one",
        "/etc/b": "one",
    }
    assert store.owned_by_others(bundle_store.root, "one") == {}


def test_host_lock_refuses_a_second_bundle(bundle_store: store.Store) -> None:
    with (
        store.host_lock(bundle_store.root, "one"),
        pytest.raises(Refused, match="bundle one, process"),
        store.host_lock(bundle_store.root, "two", wait=0),
    ):
        raise AssertionError("two held the lock")


def test_unchanged_cache_depends_on_managed_paths_and_state_files(bundle_store: store.Store) -> None:
    fill(bundle_store, 3, "a/b.conf")
    bundle_store.set_current({"generation": 3, "txid": "t", "made": ["/etc/a", "/etc/not needed any more"]})
    names = ("current", "journal.json", "pending.json", "deferred.json", "generations/3.json")
    state = [str(bundle_store.directory / name) for name in names]
    assert bundle_store.cache_dependencies() == ["/etc/a/b.conf", "/etc/not needed any more/", *state]
