# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Planning: a pure comparison of a bundle's desired state with the actual state.

This module never touches the host. A *state* is a plain mapping, so the journal and generations can store it as is:

    {"type": "absent"}
    {"type": "file", "sha256": hex, "size": bytes, "mode": int, "uid": int, "gid": int}
    {"type": "link", "target": str, "uid": int, "gid": int}
    {"type": "dir", "mode": int, "uid": int, "gid": int}
    {"type": "other"}                       a socket, device or pipe

A *manifest* is the desired state: {"files": {path: spec}, "directories": {path: spec}, "validate": [argv],
"keep": int}. A spec is a file or dir state plus "owner" and "group" as declared, "unit" and "effect", and
optionally "comments", the prefix of a file's comment lines.
uid or gid is None if the account does not exist yet, which only check mode allows.
"""

from __future__ import annotations

import posixpath
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Protocol

State = dict[str, Any]
Manifest = dict[str, Any]

ABSENT: State = {"type": "absent"}
IMPLIED: State = {"type": "dir", "mode": 0o755, "uid": 0, "gid": 0}
STRENGTH = {"none": 0, "reload": 1, "restart": 2}


class Refused(Exception):
    """The bundle cannot be applied, and nothing was changed. `facts` are added to the module result."""

    def __init__(self, message: str, **facts: Any):
        super().__init__(message)
        self.facts = facts


@dataclass
class Step:
    """A change to one path. `action` is mkdir, write, attributes, remove or rmdir."""

    action: str
    path: str
    before: State
    after: State


@dataclass
class Plan:
    """The steps of a run, in execution order.

    changes: [{"path", "change"}] as shown in the result. triggers: {path: {unit: effect}} for these changes.
    drift: [{"path", "change"}], the differences from the current generation. made: the directories that this bundle
    created and still owns.
    """

    steps: list[Step] = field(default_factory=list)
    changes: list[dict[str, str]] = field(default_factory=list)
    triggers: dict[str, dict[str, str]] = field(default_factory=dict)
    drift: list[dict[str, str]] = field(default_factory=list)
    made: list[str] = field(default_factory=list)

    @property
    def effects(self) -> dict[str, str]:
        """The {unit: reload|restart} effects of the changes."""
        return merge_effects(*self.triggers.values())


def merge_effects(*sets: Mapping[str, str]) -> dict[str, str]:
    """Merge {unit: effect} mappings, sorted by unit. Keep each unit's strongest effect, and omit units with none."""
    merged: dict[str, str] = {}
    for effects in sets:
        for unit, effect in effects.items():
            merged[unit] = max(effect, merged.get(unit, "none"), key=STRENGTH.__getitem__)
    return {unit: merged[unit] for unit in sorted(merged) if merged[unit] != "none"}


def strongest(effects: Mapping[str, str]) -> str:
    """Return the strongest effect of all units, or "none" if there are no effects."""
    return max(effects.values(), key=STRENGTH.__getitem__, default="none")


def difference(spec: State, there: State) -> str:
    """Return a comma-separated list of the differences between two states, or an empty string if they match.

    spec: a file or a directory, as in a manifest.

    >>> difference({"type": "file", "sha256": "a", "mode": 384, "uid": 0, "gid": 0}, ABSENT)
    'created'
    """
    if spec["type"] != there["type"]:
        return "created" if there["type"] == "absent" else "content"
    differences = []
    if spec["type"] == "file" and spec["sha256"] != there["sha256"]:
        differences.append("content")
    names = {"mode": "mode", "uid": "owner", "gid": "group"}
    differences += [names[key] for key in names if key in spec and spec[key] != there[key]]
    return ",".join(differences)


def may_be_comment_change(step: Step) -> bool:
    """Return whether a step changes only the content of an existing file that declares a comment prefix."""
    return (
        "comments" in step.after and step.before["type"] == "file" and difference(step.after, step.before) == "content"
    )


def without_comments(content: bytes, prefix: str) -> list[bytes]:
    r"""Return the lines that are not comments. A line that continues the previous one is never a comment.

    >>> without_comments(b"# why\n  # more\nport 1  # kept\n", "#")
    [b'port 1  # kept', b'']
    """
    kept: list[bytes] = []
    continued = False
    for line in content.split(b"\n"):
        continues = line.rstrip().endswith(b"\\")
        if continued or continues or not line.lstrip().startswith(prefix.encode()):
            kept.append(line)
        continued = continues
    return kept


def drift_of(recorded: State, there: State) -> str:
    """Describe how a path has drifted from its recorded state, or return an empty string if it has not."""
    if there["type"] == "absent":
        return "removed"
    return "type" if recorded["type"] != there["type"] else difference(recorded, there)


def ancestors(path: str) -> list[str]:
    """Return the ancestors of a path, outermost first, excluding the root directory.

    >>> ancestors("/etc/foo/x.conf")
    ['/etc', '/etc/foo']
    """
    parents = []
    parent = posixpath.dirname(path)
    while parent not in ("/", ""):
        parents.append(parent)
        parent = posixpath.dirname(parent)
    return parents[::-1]


class View(Protocol):
    """A read-only view of the host's file system."""

    def state(self, path: str) -> State:
        """Return the state of a path. A final symlink is followed only if the path ends in a slash."""

    def entries(self, path: str) -> Sequence[str]:
        """Return the names in a directory."""


def make_plan(
    manifest: Manifest, previous: Mapping[str, Any], made: Sequence[str], view: View, *, refuse_drift: bool = False
) -> Plan:
    """Compare the desired and actual states, and return the ordered steps.

    previous: the manifest of the current generation, or {}. made: the directories that this bundle created.
    Raises Refused if a directory or special file occupies a file's path, if a non-directory occupies a directory's
    path, or if `refuse_drift` is set and a path to be changed has drifted.
    """
    plan = Plan()
    old = {**previous.get("directories", {}), **previous.get("files", {})}
    needed = set(manifest["directories"])
    for path in [*manifest["files"], *manifest["directories"]]:
        needed.update(ancestors(path))

    _find_drift(plan, old, view)
    _plan_directories(plan, needed, manifest["directories"], view)
    _plan_files(plan, manifest["files"], view)
    _plan_removals(plan, set(previous.get("files", {})) - set(manifest["files"]), view)
    _plan_emptied(plan, needed, made, view)
    if refuse_drift:
        _refuse_drift(plan)
    specs = {**old, **manifest["files"], **manifest["directories"]}
    for change in plan.changes:
        spec = specs[change["path"]]
        if spec["unit"]:
            plan.triggers[change["path"]] = {spec["unit"]: spec["effect"]}
    return plan


def _refuse_drift(plan: Plan) -> None:
    drifted = {entry["path"]: entry["change"] for entry in plan.drift}
    overwritten = [change["path"] for change in plan.changes if change["path"] in drifted]
    if overwritten:
        listing = ", ".join(f"{path} ({drifted[path]})" for path in overwritten)
        raise Refused(
            f"changed by hand since the last run: {listing}. Add the edits to the role, revert them on the host, "
            "or set on_drift: undo to overwrite them.",
            drift=plan.drift,
        )


def _find_drift(plan: Plan, recorded: Mapping[str, State], view: View) -> None:
    for path in sorted(recorded):
        change = drift_of(recorded[path], view.state(path))
        if change:
            plan.drift.append({"path": path, "change": change})


def _plan_directories(plan: Plan, needed: set[str], declared: Mapping[str, State], view: View) -> None:
    """Plan the declared directories and missing parents (root:root 0755, not reported as separate changes)."""
    for path in sorted(needed):  # a parent sorts before its children
        actual = view.state(path)
        if actual["type"] == "link" and path not in declared and view.state(path + "/")["type"] == "dir":
            continue  # a parent may be a symlink to a directory, such as /var/run
        if actual["type"] not in ("dir", "absent"):
            raise Refused(f"{path} must be a directory, but is a {_kind(actual)}; move it away first.")
        after = declared.get(path)
        if actual["type"] == "absent":
            plan.steps.append(Step("mkdir", path, actual, dict(after or IMPLIED)))
            plan.made.append(path)
            if after:
                plan.changes.append({"path": path, "change": "created"})
        elif after and difference(after, actual):
            plan.steps.append(Step("attributes", path, actual, dict(after)))
            plan.changes.append({"path": path, "change": difference(after, actual)})


def _plan_files(plan: Plan, files: Mapping[str, State], view: View) -> None:
    for path in sorted(files):
        after, actual = files[path], view.state(path)
        if actual["type"] in ("dir", "other"):
            raise Refused(f"{path} is a {_kind(actual)}, but the bundle declares it as a file. Move it away first.")
        change = difference(after, actual)
        if not change:
            continue
        same = actual["type"] == "file" and actual["sha256"] == after["sha256"]
        plan.steps.append(Step("attributes" if same else "write", path, actual, dict(after)))
        plan.changes.append({"path": path, "change": change})


def _plan_removals(plan: Plan, dropped: set[str], view: View) -> None:
    for path in sorted(dropped):
        actual = view.state(path)
        if actual["type"] in ("file", "link"):
            plan.steps.append(Step("remove", path, actual, dict(ABSENT)))
            plan.changes.append({"path": path, "change": "removed"})


def _plan_emptied(plan: Plan, needed: set[str], made: Sequence[str], view: View) -> None:
    """Plan the removal of empty directories that this bundle created and no longer needs, innermost first."""
    removed = {step.path for step in plan.steps if step.action == "remove"}
    for path in sorted(made, reverse=True):
        actual = view.state(path)
        if actual["type"] != "dir":
            continue
        remaining = [name for name in view.entries(path) if posixpath.join(path, name) not in removed]
        if path in needed or remaining:
            plan.made.append(path)
        else:
            plan.steps.append(Step("rmdir", path, actual, dict(ABSENT)))
            removed.add(path)
    plan.made = sorted(set(plan.made))


def _kind(state: State) -> str:
    return {"dir": "directory", "link": "symlink", "other": "special file", "file": "file"}[state["type"]]
