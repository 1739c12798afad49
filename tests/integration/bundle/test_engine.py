# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Bundle transactions on a real host: apply, refuse, remove and roll back, compared with check mode by default."""

from __future__ import annotations

import pytest

from .conftest import TREE, Bundle, Host

A, B = f"{TREE}/a.conf", f"{TREE}/b.conf"


def changes(result: dict) -> dict[str, str]:
    return {entry["path"]: entry["change"] for entry in result["paths"]}


def assert_no_leftovers(host: Host) -> None:
    assert host.run(f"find {TREE} -name '.holdfast*'; ls -A /var/lib/holdfast/bundles/test").split() in (
        ["current", "generations", "objects"],
        ["current", "generations", "objects", "pending.json"],
        ["generations", "objects", "outcome.json"],
        ["current", "generations", "objects", "outcome.json"],
        ["generations", "objects"],
    )


def test_applies_and_is_idempotent(bundle: Bundle, host: Host) -> None:
    files = {A: {"content": "a\n", "mode": 0o640, "group": "daemon"}, f"{TREE}/deep/down/x": b"\x00\xff"}
    first = bundle.apply(files, directories={f"{TREE}/d": {"mode": 0o700}})
    assert changes(first) == {f"{TREE}/d": "created", A: "created", f"{TREE}/deep/down/x": "created"}
    assert first["generation"] == 1
    tree = host.snapshot()
    assert tree[A][0] == "-rw-r-----"
    assert tree[f"{TREE}/d"][0] == "drwx------"
    assert tree[f"{TREE}/deep/down"][0] == "drwxr-xr-x"
    again = bundle.apply(files, directories={f"{TREE}/d": {"mode": 0o700}})
    assert not again["changed"]
    assert again["generation"] == 1
    assert host.run("stat -c %a /var/lib/holdfast/bundles /var/lib/holdfast/bundles/test").split() == ["700", "700"]
    assert_no_leftovers(host)


def test_undeclared_files_and_empty_directories_are_removed(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: "a", f"{TREE}/made/x": "x", f"{TREE}/shared/y": "y"}, directories={f"{TREE}/declared": {}})
    host.write(f"{TREE}/shared/of-others", "stays")
    result = bundle.apply({A: "a"})
    assert changes(result) == {f"{TREE}/made/x": "removed", f"{TREE}/shared/y": "removed"}
    assert set(host.snapshot()) == {A, f"{TREE}/shared", f"{TREE}/shared/of-others"}
    host.run(f"rm {TREE}/shared/of-others")
    assert bundle.apply({A: "a"})["changed"]
    assert set(host.snapshot()) == {A}
    assert changes(bundle.apply({})) == {A: "removed"}


def test_validator_sees_the_complete_new_file_set(bundle: Bundle, host: Host) -> None:
    """A main file and its includes are validated together, at their final paths, before anything is changed."""
    main, part = f"{TREE}/main.conf", f"{TREE}/part.d/x.nft"
    nft = [["nft", "-c", "-f", main]]
    include = f'include "{TREE}/part.d/*.nft"\n'
    table = "table inet holdfast_test {{\n  chain c {{\n    {rule}\n  }}\n}}\n"
    good = {main: include, part: table.format(rule="accept")}
    assert bundle.apply(good, validate=nft)["changed"]
    bad = {main: include, part: table.format(rule="bogus")}
    refused = bundle.apply(bad, validate=nft)
    assert f"`nft -c -f {main}` exited with 1" in refused["refused"]
    assert part in refused["refused"]
    assert not bundle.apply(good, validate=nft)["changed"]
    # The validator sees the new directories and does not see the removed files.
    seen = [["sh", "-c", f"test ! -e {part} && test -f {TREE}/new/y && test $(stat -c %a {TREE}/new/y) = 600"]]
    assert bundle.apply({main: "\n", f"{TREE}/new/y": {"content": "y", "mode": 0o600}}, validate=seen)["changed"]
    assert_no_leftovers(host)


def test_all_failing_validators_are_reported(bundle: Bundle) -> None:
    result = bundle.apply({A: "a"}, validate=[["sh", "-c", "echo one; exit 3"], ["true"], ["false"]])
    assert [failure["argv"][0] for failure in result["validation"]] == ["sh", "false"]
    assert "exited with 3:\none" in result["refused"]


def test_missing_validator_is_refused_in_a_real_run(bundle: Bundle) -> None:
    options = {"validate": [["no-such-program", A]]}
    real = bundle.apply({A: "a"}, check_first=False, **options)
    assert "`no-such-program" in real["refused"]
    assert "is not installed" in real["refused"]


def test_a_missing_validator_behind_a_shell_passes_in_check_mode_only(bundle: Bundle) -> None:
    validate = [["sh", "-c", "no-such-program"]]
    assert bundle.apply({A: "a"}, validate=validate, check_only=True)["changed"]
    assert "is not installed" in bundle.apply({A: "a"}, validate=validate, check_first=False)["refused"]


def test_validator_sees_nested_mounts(bundle: Bundle, host: Host) -> None:
    host.run(f"mkdir {TREE}/mounted && mount -t tmpfs none {TREE}/mounted && echo seen > {TREE}/mounted/x")
    result = bundle.apply(
        {A: "a", f"{TREE}/mounted/y": "y"},
        validate=[["grep", "-q", "seen", f"{TREE}/mounted/x"], ["test", "-f", A], ["test", "-f", f"{TREE}/mounted/y"]],
    )
    assert result["changed"]
    assert host.run(f"grep -c {TREE}/mounted /proc/mounts").strip() == "1"


def test_validator_writes_next_to_bundle_files_are_discarded(bundle: Bundle, host: Host) -> None:
    """This also applies next to a file that does not change."""
    unchanged_file = f"{TREE}/other/stays"
    bundle.apply({A: "a", unchanged_file: "s"})
    writes = [["sh", "-c", f"echo tried > {TREE}/other/written && test -f {TREE}/other/written"]]
    assert bundle.apply({A: "b", unchanged_file: "s"}, validate=writes)["changed"]
    assert host.run(f"ls {TREE}/other").split() == ["stays"]


def test_validates_files_in_a_new_top_level_directory(bundle: Bundle, host: Host) -> None:
    try:
        result = bundle.apply(
            {"/holdfast-test-root/x": "x", A: "a"},
            validate=[["test", "-f", "/holdfast-test-root/x"], ["test", "-f", A], ["test", "-d", "/proc/self"]],
        )
        assert result["changed"]
        assert changes(bundle.apply({}))["/holdfast-test-root/x"] == "removed"
        assert host.run("ls -d /holdfast-test-root", check=False) == ""
    finally:
        host.run("rm -rf /holdfast-test-root")


def test_validates_without_overlay(bundle: Bundle, host: Host) -> None:
    """If the kernel refuses an overlay (here: stacked on two others), the directory is copied instead."""
    host.run(
        f"mkdir {TREE}/lower {TREE}/up {TREE}/o && mount -t tmpfs none {TREE}/up && mkdir {TREE}/up/u {TREE}/up/w &&"
        f"mount -t overlay -o lowerdir={TREE}/lower,upperdir={TREE}/up/u,workdir={TREE}/up/w none {TREE}/o &&"
        f"echo there > {TREE}/o/old && chown daemon {TREE}/o/old"
    )
    mount_overlay = f"mount -t overlay -o lowerdir={TREE}/o,upperdir={TREE}/up/u,workdir={TREE}/up/w none /mnt"
    assert "wrong fs type" in host.run(f"{mount_overlay} 2>&1", check=False), "the kernel must refuse an overlay here"
    x = f"{TREE}/o/x"
    checks = [["grep", "-q", "there", f"{TREE}/o/old"], ["sh", "-c", f"test $(stat -c %U {TREE}/o/old) = daemon"]]
    assert bundle.apply({x: "x"}, validate=[*checks, ["test", "-f", x]])["changed"]
    assert "exited" in bundle.apply({x: "y"}, validate=[["grep", "-q", "x", x]])["refused"]
    host.run(f"umount {TREE}/o")


def test_old_generations_are_pruned_and_kept_ones_can_be_restored(bundle: Bundle, host: Host) -> None:
    unit = {"unit": "x.service", "effect": "reload"}
    for text in ("one", "two", "three"):
        bundle.apply({A: {"content": text, **unit}, f"{TREE}/{text}": text}, keep=2)
    host.run("rm /var/lib/holdfast/bundles/test/pending.json")
    assert host.run("ls /var/lib/holdfast/bundles/test/generations").split() == ["2.json", "3.json"]
    assert len(host.run("ls -A /var/lib/holdfast/bundles/test/objects").split()) == 2
    rollback = bundle.roll_back()
    assert (rollback["generation"], rollback["effects"]) == (2, {"x.service": "reload"})
    assert changes(rollback) == {A: "content", f"{TREE}/two": "created", f"{TREE}/three": "removed"}
    assert host.read(A) == "two"
    assert "has no generation before 2" in bundle.roll_back()["refused"]
    assert "generation 1 of bundle test is not available; available: 2, 3" in bundle.roll_back(1)["refused"]
    assert not bundle.roll_back(2)["changed"]
    assert bundle.roll_back(3)["generation"] == 3
    assert bundle.apply({A: "four"}, keep=2)["generation"] == 4


def test_rollback_to_generation_zero_restores_preexisting_files(bundle: Bundle, host: Host) -> None:
    host.write(A, "theirs")
    host.run(f"chown daemon {A}; chmod 600 {A}")
    before = host.snapshot()
    for text in ("one", "two", "three"):
        bundle.apply({A: text, B: text}, keep=1)
    assert "generation: 0 restores the files that the bundle replaced" in bundle.roll_back()["refused"]
    assert changes(bundle.roll_back(0)) == {A: "content,mode,owner", B: "removed"}
    assert host.snapshot() == before
    host.write(A, "theirs, newer")
    assert bundle.apply({A: "four"}, keep=1)["generation"] == 4
    bundle.roll_back(0)
    assert host.read(A) == "theirs, newer"


def test_rollback_to_a_corrupt_generation_is_refused(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: "one"})
    bundle.apply({A: "two"})
    host.run("for f in /var/lib/holdfast/bundles/test/objects/*; do if grep -q one $f; then printf bad > $f; fi; done")
    assert "missing or corrupt" in bundle.roll_back()["refused"]
    assert host.read(A) == "two"


def test_symlink_at_a_file_path_is_replaced_not_followed(bundle: Bundle, host: Host) -> None:
    host.write(f"{TREE}/elsewhere", "untouched")
    host.run(f"ln -s elsewhere {A}")
    assert changes(bundle.apply({A: "file now"})) == {A: "content"}
    assert host.read(f"{TREE}/elsewhere") == "untouched"
    assert host.snapshot()[A][0] == "-rw-r--r--"


def test_parent_directory_may_be_a_symlink(bundle: Bundle, host: Host) -> None:
    host.run(f"mkdir {TREE}/real && ln -s real {TREE}/link")
    assert bundle.apply({f"{TREE}/link/x": "x"}, validate=[["test", "-f", f"{TREE}/real/x"]])["changed"]
    assert host.read(f"{TREE}/real/x") == "x"


@pytest.mark.parametrize(
    ("setup_command", "reason"),
    [
        (f"mkdir {A}", f"{A} is a directory, but the bundle declares it as a file"),
        (f"mkfifo {A}", f"{A} is a special file, but the bundle declares it as a file"),
        (f"touch {TREE}/dir", f"{TREE}/dir must be a directory, but is a file"),
        (f"ln -s nowhere {TREE}/dir", f"{TREE}/dir must be a directory, but is a symlink"),
        (
            f"mkdir {TREE}/real; ln -s real {TREE}/d",
            f"{TREE}/d must be a directory, but is a symlink",
        ),
    ],
)
def test_path_with_a_conflicting_file_type_is_refused(
    bundle: Bundle, host: Host, setup_command: str, reason: str
) -> None:
    host.run(setup_command)
    result = bundle.apply({A: "a", B: "b", f"{TREE}/dir/x": "x"}, directories={f"{TREE}/d": {}})
    assert reason in result["refused"]


def test_drift_is_refused_undone_or_adopted(bundle: Bundle, host: Host) -> None:
    files = {A: {"content": "a", "unit": "x.service", "effect": "restart"}, B: "b"}
    bundle.apply(files)
    host.run("rm /var/lib/holdfast/bundles/test/pending.json")
    host.run(f"echo edited > {A}; chmod 600 {B}; chown daemon:daemon {B}")
    drift = [{"path": A, "change": "content"}, {"path": B, "change": "mode,owner,group"}]
    refused = bundle.apply(files, on_drift="refuse")
    assert f"changed by hand since the last run: {A} (content), {B} (mode,owner,group)" in refused["refused"]
    assert refused["drift"] == drift
    undone = bundle.apply(files, on_drift="undo")
    assert undone["drift"] == drift
    assert undone["effects"] == {"x.service": "restart"}
    assert undone["generation"] == 1
    assert host.read(A) == "a"
    assert host.snapshot()[B][:3] == ["-rw-r--r--", 0, 0]
    host.run(f"rm {A}")
    assert changes(bundle.apply(files)) == {A: "created"}
    # A manual edit that matches the role's new content is not a conflict.
    host.run(f"printf new > {A}")
    adopted = bundle.apply({**files, A: "new"}, on_drift="refuse")
    assert (adopted["changed"], adopted["generation"]) == (False, 2)


def test_two_bundles_cannot_own_one_path(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: "a"}, directories={f"{TREE}/d": {"mode": 0o750}})
    other = Bundle(host, "test-other")
    refused = other.apply({A: "x"})["refused"]
    assert f"{A} already belongs to bundle test; bundle test-other cannot also own it" in refused
    assert "belongs to bundle test" in other.apply({}, directories={f"{TREE}/d": {"mode": 0o700}})["refused"]
    assert other.apply({B: "b"}, directories={f"{TREE}/d": {"mode": 0o750}})["changed"]


def test_unknown_owner_is_refused_except_in_check_mode(bundle: Bundle, host: Host) -> None:
    files = {A: {"content": "a", "owner": "nosuchuser"}}
    refused = bundle.apply(files, check_first=False)
    assert f"{A}: owner nosuchuser does not exist on the host" in refused["refused"]
    # Only check mode accepts it: a package that is not installed yet may create the account.
    checked = host.driver(
        "call",
        {
            "check": True,
            "request": {
                "name": "test",
                "op": "apply",
                "manifest": {
                    "files": {A: {"owner": "nosuchuser", "group": "0", "mode": 420, "unit": None, "effect": "none",
                                  "sha256": "0" * 64, "size": 1}},
                    "directories": {}, "validate": [], "keep": 5,
                },
            },
        },
    )  # fmt: skip
    assert changes(checked) == {A: "created"}


def test_effects_stay_pending_until_they_are_applied(bundle: Bundle) -> None:
    reload_settings = {"unit": "one.service", "effect": "reload"}
    first = bundle.apply(
        {A: {"content": "1", **reload_settings}, B: {"content": "1", "unit": "two.service", "effect": "restart"}}
    )
    assert first["effects"] == {"one.service": "reload", "two.service": "restart"}
    assert first["effect"] == "restart"
    second = bundle.apply({A: {"content": "1", **reload_settings}})  # nothing was restarted in between
    assert second["effects"] == {"one.service": "reload", "two.service": "restart"}
    third = bundle.apply({A: {"content": "1", **reload_settings}})
    assert (third["changed"], third["effects"]) == (False, second["effects"])


@pytest.mark.parametrize(
    ("change", "effects"),
    [
        ({"content": "# new\n# longer\nport 1\n"}, {}),
        ({"content": "# new\nport 2\n"}, {"one.service": "restart"}),
        ({"content": "# old\n# port 1\n"}, {"one.service": "restart"}),
        ({"content": "# new\nport 1\n", "mode": 0o640}, {"one.service": "restart"}),
    ],
)
def test_a_change_to_comments_alone_restarts_nothing(bundle: Bundle, host: Host, change: dict, effects: dict) -> None:
    bundle.apply({A: {"content": "# old\nport 1\n", "mode": 0o600}})
    result = bundle.apply({A: {"mode": 0o600, "unit": "one.service", "effect": "restart", "comments": "#", **change}})
    assert (result["changed"], result["effects"]) == (True, effects)
    assert host.run(f"cat {A}").strip() == change["content"].strip()


def test_a_comment_change_keeps_a_pending_restart(bundle: Bundle) -> None:
    settings = {"unit": "one.service", "effect": "restart", "comments": "#"}
    bundle.apply({A: {"content": "# old\nport 1\n", **settings}})
    assert bundle.apply({A: {"content": "# new\nport 1\n", **settings}})["effects"] == {"one.service": "restart"}


def test_concurrent_run_is_refused_and_names_the_lock_holder(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: "a"})
    lock = "/var/lib/holdfast/bundles/lock"
    host.run(f"exec 9< {lock}; flock 9; sleep 99 > /dev/null 2>&1 &")
    assert "bundle test, process" in bundle.apply({A: "b"}, check_first=False)["refused"]
    host.run(f"pkill -fx 'sleep 99'; flock {lock} true")
    assert bundle.apply({A: "b"})["changed"]


# -- full and read-only disks ------------------------------------------------------------------------------------------
def test_a_full_disk_changes_nothing(bundle: Bundle, host: Host) -> None:
    host.run(f"mkdir {TREE}/small && mount -t tmpfs -o size=256k none {TREE}/small")
    small = f"{TREE}/small/x"
    bundle.apply({A: "a", small: "x" * 100_000})
    before = host.snapshot()
    result = bundle.apply({A: "b", small: "y" * 200_000}, check_first=False)
    assert f"{small}: No space left on device" in result["refused"]
    assert "byte for byte" in result["refused"]
    assert host.snapshot() == before
    assert_no_leftovers(host)
    assert bundle.apply({A: "b", small: "y" * 100_000})["changed"]


def test_full_disk_under_the_state_directory_changes_nothing(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: "a"})
    state = "/var/lib/holdfast/bundles/test"
    saved = "/var/lib/holdfast/kept"
    host.run(f"mv {state} {saved}; mkdir {state}; mount -t tmpfs -o size=64k none {state}; cp -a {saved}/. {state}")
    try:
        before = host.snapshot()
        refused = bundle.apply({A: "b" * 100_000}, check_first=False)["refused"]
        assert f"{state}/objects: No space left on device" in refused
        assert host.snapshot() == before
        assert not bundle.apply({A: "a"})["changed"]
    finally:
        host.run(f"umount {state}; rm -r {state}; mv {saved} {state}")


def test_a_read_only_target_changes_nothing(bundle: Bundle, host: Host) -> None:
    host.run(f"mkdir {TREE}/ro && mount -t tmpfs none {TREE}/ro && mount -o remount,ro {TREE}/ro")
    bundle.apply({A: "a"})
    before = host.snapshot()
    result = bundle.apply({A: "b", f"{TREE}/ro/x": "x"}, check_first=False)
    assert f"{TREE}/ro/x: Read-only file system" in result["refused"]
    assert host.snapshot() == before
    assert_no_leftovers(host)


def test_failed_rename_rolls_back_the_transaction(bundle: Bundle, host: Host) -> None:
    """A file that is a mount point does not fail until the middle of the swap."""
    bundle.apply({A: "a", B: "b"})
    host.run(f"touch {TREE}/z; mount --bind {TREE}/z {TREE}/z")
    before = host.snapshot()
    result = bundle.apply({A: "new", B: "new", f"{TREE}/new/dir": "n", f"{TREE}/z": "z"}, check_first=False)
    assert f"{TREE}/z: " in result["refused"]
    assert "byte for byte" in result["refused"]
    assert host.snapshot() == before
    assert_no_leftovers(host)


# -- killed ------------------------------------------------------------------------------------------------------------
def test_sigkill_at_any_step_leaves_the_old_or_new_generation(host: Host) -> None:
    """SIGKILL at each step of a transaction, then of its recovery, leaves exactly the old or the new generation."""
    report = host.driver("kill_everywhere", {"tree": "/dev/shm/tree", "root": "/dev/shm/state"})
    assert report["wrong"] == []
    assert len(report["steps"]) > 25
    assert report["recoveries"] > 10


def test_sigkill_while_awaiting_confirmation_is_recovered(host: Host) -> None:
    report = host.driver("kill_confirmation", {"tree": "/dev/shm/tree", "root": "/dev/shm/state"})
    assert report["wrong"] == []
    assert {"arm the timer", "confirming begins", "activate true"} <= set(report["steps"])
    assert 0 < report["confirmed"] < len(report["confirmation"])


def test_sigkill_during_rollback_is_recovered(host: Host) -> None:
    report = host.driver("kill_roll_back", {"tree": "/dev/shm/tree", "root": "/dev/shm/state"})
    assert report["wrong"] == []
    assert len(report["steps"]) > 15


def test_race_between_confirmation_and_timer_has_one_winner(host: Host) -> None:
    report = host.driver("race", {"tree": "/dev/shm/tree", "root": "/dev/shm/state", "rounds": 40})
    assert report["wrong"] == []
    assert report["confirmed"] + report["rolled_back"] == 40


def test_sigterm_aborts_the_transaction_without_changes(bundle: Bundle, host: Host) -> None:
    bundle.apply({A: "a"})
    before = host.snapshot()
    host.run_when_sleeping(20, f"pkill -TERM -f '^python3 {ENGINE_PATTERN}'")
    result = bundle.apply({A: "b"}, validate=[["sleep", "20"]], check_first=False)
    assert "interrupted by SIGTERM" in result["refused"]
    assert host.snapshot() == before
    assert bundle.apply({A: "b"})["changed"]


ENGINE_PATTERN = "/var/lib/holdfast-test/driver.py call"
