# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Undoing a change whose restart the guard refused."""

from __future__ import annotations

import json

from .conftest import TREE, Bundle, Host

A, B = f"{TREE}/a.conf", f"{TREE}/b.conf"
STATE = "/var/lib/holdfast/bundles/test"


def file(content: str, effect: str = "restart") -> dict[str, str]:
    return {"content": content, "unit": "x.service", "effect": effect}


def test_repeated_attempts_return_to_the_working_generation(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: file("good")}, keep=2)
    before = host.snapshot()
    for attempt in range(3):
        result = bundle.apply({A: file(f"bad {attempt}"), B: "new"}, keep=2)
        assert host.driver("undo", result["rollback"]) == {}
        assert host.snapshot() == before
    assert host.run(f"ls {STATE}/generations").split() == ["1.json"]
    assert json.loads(host.read(f"{STATE}/pending.json")) == {"x.service": "restart"}
    assert not bundle.apply({A: file("good")}, keep=2)["changed"]


def test_change_of_another_run_is_kept(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: file("good")})
    ours = bundle.apply({A: file("ours")})
    bundle.apply({A: file("theirs")})
    assert "another run has changed bundle test" in host.driver("undo", ours["rollback"])["refused"]
    assert host.read(A) == "theirs"


def test_nothing_changes_if_the_previous_generation_was_not_kept(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: file("good")}, keep=1)
    result = bundle.apply({A: file("new")}, keep=1)
    assert "generation 1 of bundle test is not available" in host.driver("undo", result["rollback"])["refused"]
    assert not bundle.apply({A: file("new")}, keep=1)["changed"]


def test_only_a_new_generation_that_needs_a_restart_can_be_undone(bundle: Bundle, host: Host) -> None:
    assert bundle.apply({A: file("first")})["rollback"] == {}
    assert bundle.apply({A: file("first")})["rollback"] == {}
    host.write(A, "drift")
    assert bundle.apply({A: file("first")})["rollback"] == {}
    assert bundle.apply({A: file("reloaded", "reload")})["rollback"] == {}
    assert bundle.apply({A: file("checked")}, check_only=True)["rollback"] == {}
    assert bundle.apply({A: file("restarted")})["rollback"]["generation"] == 2
    assert bundle.roll_back()["rollback"] == {}


def test_change_that_replaces_an_unmanaged_file_cannot_be_undone(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: file("a")})
    host.write(B, "from the package")
    assert bundle.apply({A: file("a"), B: file("ours")})["rollback"] == {}


def test_change_that_installs_a_renamed_certificate_cannot_be_undone(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: file("old name")})
    host.write(f"{STATE}/deferred.json", json.dumps({B: {"content": "certificate", "effects": {}}}))
    assert bundle.apply({A: file("new name")}, check_first=False)["rollback"] == {}
    assert host.read(B) == "certificate"
