# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Test driver that runs as root on a lab host: calls a copy of the engine, kills it at each step, checks the result.

driver.py call < {"request", "contents": {hash: base64}, "check", "diff"}      -> the result, or {"refused", ...}
driver.py undo < the `rollback` of a result                                    -> {} or {"refused"}
driver.py snapshot < {"tree"}                                                  -> {path: attributes}
driver.py kill_everywhere < {"tree", "root"}                                   -> {"steps": [...], "wrong": [...]}
driver.py race < {"tree", "root", "rounds"}                                    -> {"confirmed", "rolled_back", "wrong"}
"""

from __future__ import annotations

import base64
import hashlib
import json
import os
import shutil
import signal
import stat
import sys
import time
from pathlib import Path

HERE = Path(__file__).parent
sys.path.insert(0, str(HERE))
# the engine is copied next to this file on the host
from engine import engine, store, watch, wire  # noqa: E402


def snapshot(tree: Path, *, identity: bool = True) -> dict:
    """Record type, mode, owner and content of each path in a tree; with `identity`, also files' mtime and inode."""
    entries = {}
    for directory, directories, names in os.walk(tree):
        for name in sorted(directories + names):
            path = Path(directory, name)
            info = path.lstat()
            entry = [stat.filemode(info.st_mode), info.st_uid, info.st_gid]
            if path.is_symlink():
                entry.append(str(path.readlink()))
            elif path.is_file():
                entry.append(hashlib.sha256(path.read_bytes()).hexdigest())
                if identity:
                    entry += [info.st_mtime_ns, info.st_ino, info.st_nlink]
            entries[str(path)] = entry
    return entries


def call(payload: dict) -> dict:
    contents = {}
    for text in payload.get("contents", {}).values():
        content = wire.Content.of_bytes(base64.b64decode(text))
        contents[content.sha256] = content
    try:
        return engine.run(
            payload["request"], contents, check=payload.get("check", False), diff=payload.get("diff", False)
        )
    except engine.Refused as refusal:
        return {"refused": str(refusal), **refusal.facts}
    except OSError as error:
        return {"refused": f"OSError: {error}"}


def undo(rollback: dict) -> dict:
    try:
        engine.undo(rollback)
    except engine.Refused as refusal:
        return {"refused": str(refusal)}
    return {}


def check_and_apply(payload: dict) -> dict:
    """Run check mode, then the real run, and report whether each modified the tree."""
    tree = Path(payload["tree"])
    before = snapshot(tree)
    predicted = call({**payload, "check": True})
    checked = snapshot(tree)
    real = call(payload)
    return {
        "predicted": predicted,
        "real": real,
        "check_touched": checked != before,
        "run_touched": snapshot(tree) != before,
    }


# -- killing -----------------------------------------------------------------------------------------------------------
def text(data: str) -> dict:
    content = wire.Content.of_bytes(data.encode())
    return {"sha256": content.sha256, "size": content.size}


def file_spec(data: str | None = None, mode: int = 0o644, owner: str = "root", effect: str = "reload") -> dict:
    sizes = {} if data is None else text(data)
    return {"owner": owner, "group": "root", "mode": mode, "unit": "x.service", "effect": effect, **sizes}


class Scene:
    """A bundle that covers every case: content, attributes, new and old directories, a conflicting link and file."""

    def __init__(self, tree: Path, root: Path):
        self.tree, self.root = tree, root
        self.store = store.Store("scene", root)
        t = str(tree)
        self.old = {
            "files": {
                f"{t}/changed.conf": file_spec("one\n"),
                f"{t}/pruned.conf": file_spec("pruned\n", effect="restart"),
                f"{t}/attributes.conf": file_spec("same\n"),
                f"{t}/old/deep/only.conf": file_spec("only\n"),
            },
            "directories": {f"{t}/d": file_spec(mode=0o755)},
            "validate": [],
            "keep": 3,
        }
        self.new = {
            "files": {
                f"{t}/changed.conf": file_spec("two\n"),
                f"{t}/attributes.conf": file_spec("same\n", mode=0o600, owner="daemon"),
                f"{t}/taken.conf": file_spec("taken\n"),
                f"{t}/link.conf": file_spec("no link any more\n"),
                f"{t}/new/deep/n.conf": file_spec("n\n"),
            },
            "directories": {f"{t}/d": file_spec(mode=0o700)},
            "validate": [["grep", "-q", "two", f"{t}/changed.conf"]],
            "keep": 3,
        }
        texts = ["one\n", "two\n", "pruned\n", "same\n", "only\n", "taken\n", "no link any more\n", "n\n"]
        self.contents = {content.sha256: content for content in (wire.Content.of_bytes(one.encode()) for one in texts)}

    def reset(self) -> None:
        """Activate the old generation, clear its pending effects, and create conflicting unmanaged files."""
        shutil.rmtree(self.tree, ignore_errors=True)
        shutil.rmtree(self.root, ignore_errors=True)
        self.tree.mkdir(parents=True)
        self.apply(self.old)
        self.store.write_pending({})
        (self.tree / "link.conf").symlink_to("/etc/hostname")
        taken = self.tree / "taken.conf"
        taken.write_text("somebody else's\n")
        os.link(taken, self.tree / "second-name")
        os.utime(taken, ns=(1_000_000_000, 1_000_000_000))
        os.setxattr(taken, "user.note", b"keep me")

    def apply(self, manifest: dict, *, check: bool = False, **more: object) -> dict:
        request = {"op": "apply", "name": "scene", "manifest": manifest, "on_drift": "undo", **more}
        return engine.run(request, self.contents, check=check, diff=False, root=self.root)


def in_child(action, kill_at: int | None = None) -> tuple[int, list[str]]:
    """Run an action in a child process that kills itself at a step. Return the wait status and the steps reached."""
    reader, writer = os.pipe()
    child = os.fork()
    if not child:
        own_pid, count = os.getpid(), 0

        def step(name: str) -> None:
            nonlocal count
            if os.getpid() != own_pid:  # the validators' process
                return
            os.write(writer, name.encode() + b"\n")
            if count == kill_at:
                os.kill(own_pid, signal.SIGKILL)
            count += 1

        store._step = step
        try:
            action()
        except BaseException as error:
            os.write(writer, f"failed: {type(error).__name__}: {error}\n".encode())
        os._exit(0)
    os.close(writer)
    with os.fdopen(reader) as stream:
        steps = stream.read().splitlines()
    return os.waitpid(child, 0)[1], steps


def recover(scene: Scene) -> None:
    with store.host_lock(scene.root, "scene"):
        engine.recover(scene.store, "test")


EFFECTS = {"x.service": "restart"}  # required by pruned.conf


def kill_everywhere(payload: dict) -> dict:
    scene = Scene(Path(payload["tree"]), Path(payload["root"]))
    errors: list[str] = []

    def expect(at: str, what: str, actual: object, *wanted: object) -> None:
        if actual not in wanted:
            errors.append(f"{at}: {what}: {actual!r} is not {wanted!r}")

    def stable(value: dict) -> dict:
        """Drop inodes, times and link counts, because every reset recreates the files."""
        return {path: entry[:4] for path, entry in value.items()}

    scene.reset()
    before = stable(snapshot(scene.tree))
    status, steps = in_child(lambda: scene.apply(scene.new))
    after = stable(snapshot(scene.tree))
    expect("no kill", "status", status, 0)
    expect("no kill", "leftovers", [path for path in after if ".holdfast" in path], [])
    activation = steps.index("move current")

    for number, name in enumerate(steps):
        scene.reset()
        exact = snapshot(scene.tree)
        status, _ = in_child(lambda: scene.apply(scene.new), kill_at=number)
        expect(name, "killed", status, signal.SIGKILL)
        predicted = scene.apply(scene.new, check=True)
        recover(scene)
        actual = snapshot(scene.tree)
        if number <= activation:
            expect(name, "after recovery, byte for byte", actual, exact)
            expect(name, "unmanaged attributes", os.getxattr(scene.tree / "taken.conf", "user.note"), b"keep me")
        else:
            expect(name, "after recovery", stable(actual), after)
        expect(name, "journal", scene.store.journal(), None)
        result = scene.apply(scene.new)
        for key in ("changed", "paths", "effects", "effect", "drift"):
            expect(name, f"check mode's {key}", predicted[key], result[key])
        expect(name, "effects", result["effects"], EFFECTS)
        expect(name, "final state", stable(snapshot(scene.tree)), after)
        expect(name, "idempotence", scene.apply(scene.new)["changed"], False)

    # kill the recovery itself at every step
    last = max(number for number, name in enumerate(steps) if number <= activation)
    recoveries = 0
    number = 0
    while True:
        scene.reset()
        exact = snapshot(scene.tree)
        in_child(lambda: scene.apply(scene.new), kill_at=last)
        status, names = in_child(lambda: recover(scene), kill_at=number)
        if status == 0:
            break
        recoveries += 1
        recover(scene)
        expect(f"recovery, {names[-1]}", "byte for byte", snapshot(scene.tree), exact)
        expect(f"recovery, {names[-1]}", "journal", scene.store.journal(), None)
        number += 1
    expect("fixture", "before", stable(exact), before)
    return {"steps": steps, "recoveries": recoveries, "wrong": errors}


# -- killing a change that needs confirmation --------------------------------------------------------------------------
def kill_confirmation(payload: dict) -> dict:
    """Kill a change that needs confirmation, then the confirmation, at every step; fire the timer afterward.

    The timer's decision, the files and the host's response to a late confirmation must agree.
    """
    scene = Scene(Path(payload["tree"]), Path(payload["root"]))
    watch.arm = lambda *_: None  # the test fires the timer itself
    sys.stdout, stdout = sys.stderr, sys.stdout
    errors: list[str] = []

    def change() -> None:
        scene.apply(scene.new, txid="t", confirm_within=60, activate=[["true"]])

    def resolve(at: str, exact: dict, *, must_be_old: bool) -> bool:
        engine.take_back("scene", "t", scene.root)
        old = snapshot(scene.tree) == exact
        try:
            reports_confirmed = bool(engine.confirm(scene.store, "t"))
        except engine.Refused as refusal:
            reports_confirmed = False
            if refusal.facts["rolled_back"] is not True:
                errors.append(f"{at}: not reported as rolled back: {refusal}")
        if old == reports_confirmed or (must_be_old and not old) or scene.store.journal():
            errors.append(f"{at}: old files {old}, host reports confirmed {reports_confirmed}")
        if not old and scene.store.current() != 2:
            errors.append(f"{at}: new files, generation {scene.store.current()}")
        return old

    def each_step(prepare, action, *, must_be_old: bool) -> tuple[list[str], int]:
        number = confirmed_count = 0
        while True:
            scene.reset()
            exact = snapshot(scene.tree)
            prepare()
            status, names = in_child(action, kill_at=number)
            if status == 0:
                return names, confirmed_count
            at = names[-1]
            confirmed_count += not resolve(at, exact, must_be_old=must_be_old)
            number += 1

    applied, _ = each_step(lambda: None, change, must_be_old=True)
    confirmed, confirmed_count = each_step(change, lambda: engine.confirm(scene.store, "t"), must_be_old=False)
    sys.stdout = stdout
    return {"steps": applied, "confirmation": confirmed, "confirmed": confirmed_count, "wrong": errors}


def kill_roll_back(payload: dict) -> dict:
    """Kill a rollback to an earlier generation at every step, then complete the rollback."""
    scene = Scene(Path(payload["tree"]), Path(payload["root"]))
    errors: list[str] = []
    number = 0
    request = {"op": "roll_back", "name": "scene", "generation": 1}

    def roll_back() -> None:
        engine.run(request, {}, check=False, diff=False, root=scene.root)

    while True:
        scene.reset()
        scene.apply(scene.new)
        exact = snapshot(scene.tree)
        status, names = in_child(roll_back, kill_at=number)
        if status == 0:
            return {"steps": names, "wrong": errors}
        recover(scene)
        current = scene.store.current()
        if (snapshot(scene.tree) == exact) != (current == 2) or scene.store.journal():
            errors.append(f"{names[-1]}: generation {current}")
        roll_back()
        if scene.store.current() != 1 or (scene.tree / "changed.conf").read_text() != "one\n":
            errors.append(f"{names[-1]}: rollback failed")
        if scene.store.numbers() != [1, 2]:
            errors.append(f"{names[-1]}: generations {scene.store.numbers()}")
        number += 1


# -- the race between confirmation and timer ---------------------------------------------------------------------------
def race(payload: dict) -> dict:
    """Confirm and roll back at the same time: exactly one must win, and both must report the same winner."""
    scene = Scene(Path(payload["tree"]), Path(payload["root"]))
    watch.arm = lambda *_: None  # the timer is the other child
    confirmed = rolled_back = 0
    errors = []
    for number in range(payload["rounds"]):
        scene.reset()
        exact = snapshot(scene.tree)
        txid = f"race{number}"
        scene.apply(scene.new, txid=txid, confirm_within=60, activate=[])
        start = time.time() + 0.02

        def contender(action, start: float = start) -> int:
            child = os.fork()
            if not child:
                os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
                time.sleep(max(0.0, start - time.time()))
                try:
                    action()
                except engine.Refused:
                    os._exit(1)
                os._exit(0)
            return child

        actions = {
            "confirm": lambda txid=txid: engine.confirm(scene.store, txid),
            "roll back": lambda txid=txid: engine.take_back("scene", txid, scene.root),
        }
        order = sorted(actions, reverse=bool(number % 2))
        children = {name: contender(actions[name]) for name in order}
        codes = {name: os.waitpid(child, 0)[1] for name, child in children.items()}
        won = codes["confirm"] == 0
        current = scene.store.current()
        same = snapshot(scene.tree) == exact
        confirmed += won
        rolled_back += not won
        if codes["roll back"] or won != (current == 2) or won == same or scene.store.journal():
            errors.append(f"round {number}: confirmed={won}, generation {current}, old files {same}")
    return {"confirmed": confirmed, "rolled_back": rolled_back, "wrong": errors}


if __name__ == "__main__":
    store.LOCK_WAIT = 1.0
    actions = {
        "call": call,
        "undo": undo,
        "check_and_apply": check_and_apply,
        "snapshot": lambda payload: snapshot(Path(payload["tree"]), identity=False),
        "kill_everywhere": kill_everywhere,
        "kill_confirmation": kill_confirmation,
        "kill_roll_back": kill_roll_back,
        "race": race,
    }
    json.dump(actions[sys.argv[1]](json.load(sys.stdin)), sys.stdout)
