# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The bundle engine: one configuration transaction on a managed host.

A transaction recovers any interrupted transaction, compares, validates in a private mount namespace, stages files next
to their targets, syncs the journal, swaps by rename, updates `current`, records pending effects and drops the journal.

The journal's `phase` records which changes may be visible, and so what recovery has to do:

    staging     none: the staged files are removed
    swapping    any: every step is undone, or the transaction is completed if `current` was already updated
    confirming  all, but the controller has not confirmed them: every step is undone, and `activate` runs again

`current` is the only authority on the active generation. The process that holds the host lock and finds the journal
decides the outcome, so a confirmation and a timer that fires at the same moment cannot both win.
"""

from __future__ import annotations

import contextlib
import grp
import os
import pwd
import secrets
import signal
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from . import diff as bundle_diff
from . import files, sandbox, watch, wire
from . import plan as bundle_plan
from . import store as bundle_store
from .plan import Refused, State
from .store import ROOT, Store, carried_out

__all__ = ["Refused", "carried_out", "run", "take_back", "undo"]

ACTIVATE_TIMEOUT = 120
# Lock timeout for the confirmation and the rollback timer. The transaction that they decide on may still be running.
CONFIRM_LOCK_TIMEOUT = 600
Result = dict[str, Any]


class Interrupted(BaseException):
    """The process received a termination signal during a transaction."""


def run(
    request: Mapping[str, Any], contents: Mapping[str, wire.Content], *, check: bool, diff: bool, root: Path = ROOT
) -> Result:
    """Execute one request from the controller and return the module result.

    request: {"op": "apply", "name", "manifest", "txid", "on_drift", "confirm_within", "activate"}
             {"op": "roll_back", "name", "generation" or None, ...}
             {"op": "confirm", "name", "txid", "cause"}: commit a transaction, or report that it was rolled back
    contents: the file contents sent with the request, by hash.
    Raises Refused if nothing was changed or everything was rolled back, or OSError.
    """
    if os.geteuid():
        raise Refused("applying a bundle requires root; run the task with become: true.")
    store = Store(request["name"], root)
    try:
        if request["op"] == "confirm":
            return confirm(store, request["txid"])
        with contextlib.ExitStack() as stack:
            if not check:
                store.create()
            if root.is_dir():
                stack.enter_context(bundle_store.host_lock(root, store.name))
            with _signals():
                return _Transaction(store, request, contents, check=check, diff=diff).run()
    except Interrupted as interrupted:
        raise Refused(f"{interrupted}; the next run of this bundle will clean up.") from interrupted


def undo(rollback: Mapping[str, Any]) -> None:
    """Restore the generation that an apply replaced, and delete the one that it added. Effects stay pending.

    rollback: from the result of that apply. Raises Refused if the bundle has changed since, or OSError.
    """
    store = Store(rollback["name"], ROOT)
    request = {"op": "roll_back", "generation": rollback["generation"]}
    with bundle_store.host_lock(ROOT, store.name):
        undone = store.current_state()
        if undone["txid"] != rollback["txid"]:
            raise Refused(f"another run has changed bundle {store.name} since.")
        _Transaction(store, request, {}, check=False, diff=False).run()
        # Otherwise, repeated attempts would push the working generation out of those that the host keeps.
        store.delete_generation(undone["generation"])


class _Transaction:
    """One apply or rollback. The caller holds the host lock."""

    def __init__(
        self,
        store: Store,
        request: Mapping[str, Any],
        contents: Mapping[str, wire.Content],
        *,
        check: bool,
        diff: bool,
    ):
        self.store, self.request, self.contents, self.check, self.diff = store, request, contents, check, diff
        self.txid = request.get("txid") or secrets.token_hex(6)
        self.result: Result = {}
        self.pending = store.pending()
        self.interrupted: list[dict[str, Any]] = []  # steps of an interrupted transaction that check mode must not undo
        self._recovered: dict[str, str] = {}
        self.on_disk: dict[str, str] = {}  # hash -> path of a file with that content

    def run(self) -> Result:
        view = self._recover()
        manifest = self._manifest()
        self._check_owners(manifest)
        current = self.store.generation(self.store.current()) or {}
        created_directories = self.store.current_state()["made"]
        refuse = self.request.get("on_drift") == "refuse"
        plan = bundle_plan.make_plan(manifest, current, created_directories, view, refuse_drift=refuse)
        self._index_contents(plan, manifest, view)
        missing = self._missing(plan, manifest)
        if missing:
            return {"changed": False, "missing": missing, **self._recovered}
        self._ignore_comment_changes(plan)
        self._report(plan)
        if self.diff:
            self.result["diff"] = self._diff(plan)
        if plan.steps and self.request["op"] == "apply":
            self._validate(plan.steps, list(manifest["files"]), manifest["validate"])
        if not self.check:
            self._commit(plan, manifest, current)
            if self.request["op"] == "apply" and "confirm" not in self.result:
                self._install_deferred()
        return {**self.result, **self._recovered}

    # -- preparation ---------------------------------------------------------------------------------------------------
    def _recover(self) -> files.Observer:
        """Recover an interrupted transaction. Check mode only computes the state that recovery would produce."""
        journal = self.store.journal()
        assumed: dict[str, State] = {}
        if journal and self.check:
            if _is_committed(self.store, journal):
                self.pending = journal["effects"]
            elif journal["phase"] != "staging":
                self.interrupted = journal["steps"]
                assumed = {entry["path"]: entry["before"] for entry in journal["steps"]}
        elif journal:
            self._recovered["recovered"] = recover(self.store, "the next run came before it was finished")
            self.pending = self.store.pending()
        return files.Observer(assumed)

    def _manifest(self) -> bundle_plan.Manifest:
        """Return the desired manifest, with owners and groups resolved to numeric IDs."""
        if self.request["op"] == "roll_back":
            return self._rollback_manifest()
        manifest: bundle_plan.Manifest = dict(self.request["manifest"])
        for kind, type_ in (("files", "file"), ("directories", "dir")):
            manifest[kind] = {
                path: {**spec, "type": type_, **self._accounts(path, spec)} for path, spec in manifest[kind].items()
            }
        return manifest

    def _accounts(self, path: str, spec: Mapping[str, Any]) -> dict[str, int | None]:
        ids: dict[str, int | None] = {}
        for key, number, look_up in (("owner", "uid", pwd.getpwnam), ("group", "gid", grp.getgrnam)):
            name = str(spec[key])
            ids[number] = None
            with contextlib.suppress(KeyError):
                ids[number] = int(name) if name.isdigit() else look_up(name)[2]  # pw_uid or gr_gid
            if ids[number] is None and not self.check:
                raise Refused(f"{path}: {key} {name} does not exist on the host; create it before applying the bundle.")
        return ids

    def _rollback_manifest(self) -> bundle_plan.Manifest:
        """Return the manifest of the generation to roll back to."""
        current, available = self.store.current(), self.store.numbers()
        number = self.request.get("generation")
        if number is None:
            number = max((candidate for candidate in available if candidate < current), default=0)
            if not number:
                hint = "; generation: 0 restores the files that the bundle replaced" if self.store.originals() else ""
                raise Refused(f"bundle {self.store.name} has no generation before {current} to roll back to{hint}.")
        record = self.store.generation(number) if number else self.store.originals()
        if not record:
            listing = ", ".join(str(candidate) for candidate in available) or "none"
            raise Refused(f"generation {number} of bundle {self.store.name} is not available; available: {listing}.")
        self.request = {**self.request, "generation": number}
        return record

    def _check_owners(self, manifest: bundle_plan.Manifest) -> None:
        owned = bundle_store.owned_by_others(self.store.root, self.store.name)
        for path, spec in {**manifest["files"], **manifest["directories"]}.items():
            other = owned.get(path)
            if other and not (spec["type"] == "dir" and not bundle_plan.difference(spec, other["state"])):
                raise Refused(
                    f"{path} already belongs to bundle {other['bundle']}; bundle {self.store.name} cannot also own it. "
                    "Remove the path from one of the bundles."
                )

    def _index_contents(self, plan: bundle_plan.Plan, manifest: bundle_plan.Manifest, view: files.Observer) -> None:
        """Index the existing files by hash, so that their content does not need to be transferred."""
        for path in [step.path for step in plan.steps] + list(manifest["files"]):
            state = view.state(path)
            if state["type"] == "file":
                self.on_disk[state["sha256"]] = path

    def _missing(self, plan: bundle_plan.Plan, manifest: bundle_plan.Manifest) -> list[str]:
        """Return the hashes of required contents that are neither in the request nor on the host."""
        required = {state["sha256"] for state in manifest["files"].values()}
        if self.request["op"] == "roll_back":
            if not all(self.store.is_intact(sha256) for sha256 in required):
                number = self.request["generation"]
                raise Refused(f"generation {number} cannot be restored: some of its files are missing or corrupt.")
            return []
        if self.check:
            required = {
                step.after["sha256"]
                for step in plan.steps
                if step.action == "write"
                and (
                    manifest["validate"]
                    or (self.diff and bundle_diff.is_shown(step.after))
                    or bundle_plan.may_be_comment_change(step)
                )
            }
        return [sha256 for sha256 in sorted(required) if self._content(sha256) is None]

    def _content(self, sha256: str) -> wire.Content | None:
        """Look up a content in the request, the store or the existing files."""
        content = self.contents.get(sha256) or self.store.content(sha256)
        if content is None and sha256 in self.on_disk:
            path = Path(self.on_disk[sha256])
            content = wire.Content(sha256, path.stat().st_size, path=path)
        return content

    def _require_content(self, sha256: str) -> wire.Content:
        content = self._content(sha256)
        if content is None:
            raise Refused(f"content {sha256} is no longer on the host; run again.")
        return content

    def _ignore_comment_changes(self, plan: bundle_plan.Plan) -> None:
        """Cancel the effect of each file in which only comment lines change."""
        for step in filter(bundle_plan.may_be_comment_change, plan.steps):
            before, after = (
                bundle_plan.without_comments(self._require_content(state["sha256"]).read(), step.after["comments"])
                for state in (step.before, step.after)
            )
            if before == after:
                plan.triggers.pop(step.path, None)

    def _validate(
        self, steps: list[bundle_plan.Step], paths: Sequence[str], validators: Sequence[Sequence[str]]
    ) -> None:
        """Run the validators. Check mode skips those that are not installed, because a real run installs them first."""
        if self.check:  # without validators, no mount namespace is needed
            validators = [argv for argv in validators if sandbox.find_program(argv[0])]
        candidate = sandbox.Candidate(steps, paths, validators, self._require_content, self.interrupted)
        failures = sandbox.validate(candidate) if validators else []
        if self.check:
            failures = [one for one in failures if one["why"] != sandbox.NOT_INSTALLED]
        if not failures:
            return
        secrets_ = [
            self._require_content(step.after["sha256"]).read()
            for step in steps
            if step.action == "write" and bundle_diff.is_secret(step.after) and step.after["size"] <= bundle_diff.LIMIT
        ]
        for failure in failures:
            failure["output"] = bundle_diff.mask(failure["output"], secrets_)
        texts = [f"`{' '.join(one['argv'])}` {one['why']}:\n{one['output']}".rstrip(" :\n") for one in failures]
        raise Refused("validation failed, nothing was changed. " + "\n".join(texts), validation=failures)

    # -- result --------------------------------------------------------------------------------------------------------
    def _report(self, plan: bundle_plan.Plan) -> None:
        effects = bundle_plan.merge_effects(self.pending, plan.effects)
        self.result.update(
            changed=bool(plan.steps),
            paths=plan.changes,
            drift=plan.drift,
            effects=effects,
            effect=bundle_plan.strongest(effects),
            generation=self.store.current(),
            rollback={},
        )

    def _diff(self, plan: bundle_plan.Plan) -> list[dict[str, str]]:
        entries: list[dict[str, str]] = []
        for step in plan.steps:
            if step.action in ("write", "remove", "attributes"):
                states = [state for state in (step.before, step.after) if bundle_diff.is_shown(state)]
                texts = {state["sha256"]: self._require_content(state["sha256"]).read() for state in states}
                entries += bundle_diff.show(step.path, step.before, step.after, texts)
        return entries

    # -- the transaction -----------------------------------------------------------------------------------------------
    def _commit(self, plan: bundle_plan.Plan, manifest: bundle_plan.Manifest, current: bundle_plan.Manifest) -> None:
        store = self.store
        number = self._number(manifest, current)
        self.result["generation"] = number
        if not plan.steps and number == store.current():
            if manifest != current:
                store.write_generation(number, manifest)  # only the effects or validators have changed
            return
        # A rollback would delete an unmanaged file that this change replaces.
        is_reversible = store.current() not in (0, number) and not self._replaced_originals(plan.steps)
        if self.request["op"] == "apply" and is_reversible and "restart" in plan.effects.values():
            self.result["rollback"] = {"name": store.name, "generation": store.current(), "txid": self.txid}
        confirm_within = self.request.get("confirm_within") if plan.steps else None
        journal: dict[str, Any] = {
            "txid": self.txid,
            "phase": "staging",
            "generation": number,
            "new": number not in [0, *store.numbers()],
            "made": plan.made,
            "stages": files.staging_directories(plan.steps, self.txid),
            "emptied": [step.path for step in plan.steps if step.action == "rmdir"],
            "effects": self.result["effects"],
            "activate": self.request.get("activate") or [] if confirm_within else [],
            "keep": manifest["keep"],
            "steps": [],
            "result": {key: value for key, value in self.result.items() if key != "diff"},
        }
        store.write_journal(journal)
        try:
            self._stage(plan, manifest, journal)
            if confirm_within:
                bundle_store._step("arm the timer")
                watch.arm(store, self.txid, confirm_within)
            files.swap(journal["steps"])
            if confirm_within:
                _advance(store, journal, "confirming")
                _activate(journal["activate"])
                self.result["confirm"] = {"txid": self.txid, "seconds": confirm_within}
                return
            finish(store, journal)
        except BaseException as error:
            if not _is_committed(store, journal):
                _abort(store, error)
            if not isinstance(error, OSError):
                raise
            self.result["warnings"] = [f"the next run of this bundle must clean up on the host: {_explain(error)}"]

    def _install_deferred(self) -> None:
        """Install certificates whose names changed, now that the matching configuration is active."""
        deferred = self.store.deferred()
        for path, entry in deferred.items():
            effects = bundle_plan.merge_effects(self.result["effects"], entry["effects"])
            self.store.write_pending(effects)
            bundle_store.write_durably(Path(path), entry["content"], 0o644)
            self.result.update(changed=True, effects=effects, effect=bundle_plan.strongest(effects))
        if deferred:
            self.store.write_deferred({})
            self.result["rollback"] = {}  # the previous configuration does not match these certificates

    def _number(self, manifest: bundle_plan.Manifest, current: bundle_plan.Manifest) -> int:
        """Return the generation number: the rollback target, the current one if the files match, or a new one."""
        if self.request["op"] == "roll_back":
            return int(self.request["generation"])
        if current and _states(current) == _states(manifest):
            return self.store.current()
        return max([0, *self.store.numbers()]) + 1

    def _stage(self, plan: bundle_plan.Plan, manifest: bundle_plan.Manifest, journal: dict[str, Any]) -> None:
        """Do everything that needs disk space before any change becomes visible."""
        store = self.store
        for sha256 in sorted({state["sha256"] for state in manifest["files"].values()}):
            bundle_store._step(f"keep {sha256[:12]}")
            store.add(self._require_content(sha256))
        bundle_store.sync_directory(store.objects)
        steps = [step for step in plan.steps if step.action != "rmdir"]
        journal["steps"] = files.stage(steps, self.txid, self._require_content)
        if self.request["op"] == "apply":
            self._save_originals(plan.steps)
            bundle_store._step("write the generation")
            store.write_generation(journal["generation"], manifest)
        _advance(store, journal, "swapping")

    def _replaced_originals(self, steps: Sequence[bundle_plan.Step]) -> list[bundle_plan.Step]:
        """Return the steps that replace an unmanaged file."""
        managed = (self.store.generation(self.store.current()) or {}).get("files", {})
        return [step for step in steps if step.before["type"] == "file" and step.path not in managed]

    def _save_originals(self, steps: Sequence[bundle_plan.Step]) -> None:
        """Save the unmanaged files that the bundle replaces as generation 0, which is kept permanently."""
        replaced = self._replaced_originals(steps)
        if not replaced:
            return
        for step in replaced:
            self.store.add(self._require_content(step.before["sha256"]))
        bundle_store.sync_directory(self.store.objects)
        originals = (self.store.originals() or {}).get("files", {})
        for step in replaced:
            accounts = {"owner": str(step.before["uid"]), "group": str(step.before["gid"])}
            originals[step.path] = {**step.after, **step.before, **accounts}
        self.store.write_generation(0, {"files": originals, "directories": {}, "validate": [], "keep": 1})


def _advance(store: Store, journal: dict[str, Any], phase: str) -> None:
    bundle_store._step(f"journal {phase}")
    journal["phase"] = phase
    store.write_journal(journal)
    bundle_store._step(f"{phase} begins")


def _is_committed(store: Store, journal: Mapping[str, Any]) -> bool:
    return bool(store.current_state()["txid"] == journal["txid"])


def finish(store: Store, journal: Mapping[str, Any]) -> None:
    """Activate a generation whose files are in place, and clean up. Idempotent."""
    bundle_store._step("move current")
    store.set_current({key: journal[key] for key in ("generation", "txid", "made")})
    bundle_store._step("note pending effects")
    store.write_pending(journal["effects"])
    files.sweep(journal["stages"], journal["emptied"])
    bundle_store._step("remove the journal")
    store.close_journal()
    bundle_store._step("collect garbage")
    store.collect_garbage(journal["keep"])


def recover(store: Store, reason: str) -> str:
    """Recover an interrupted transaction; return "finished" or "rolled back". Needs the host lock. Raises OSError."""
    journal = store.journal()
    if not journal:
        return ""
    if _is_committed(store, journal):
        watch.disarm(store)
        finish(store, journal)
        return "finished"
    roll_back(store, journal, reason)
    return "rolled back"


def roll_back(store: Store, journal: Mapping[str, Any], reason: str) -> None:
    """Undo an uncommitted transaction, byte for byte. Idempotent. Raises OSError."""
    if journal["phase"] != "staging":
        files.undo(journal["steps"])
        with contextlib.suppress(Refused):  # the old files are restored; a failed command must not leave the journal
            _activate(journal["activate"])
    files.sweep(journal["stages"], [])
    if journal["new"]:
        store.delete_generation(journal["generation"])
    store.write_outcome(txid=journal["txid"], confirmed=False, reason=reason)
    watch.disarm(store)
    bundle_store._step("remove the journal")
    store.close_journal()


def confirm(store: Store, txid: str) -> Result:
    """Commit the transaction if it is still pending. Raises Refused with `rolled_back` if it was rolled back."""
    with bundle_store.host_lock(store.root, store.name, wait=CONFIRM_LOCK_TIMEOUT), _signals():
        journal = store.journal()
        if journal and journal["txid"] == txid and journal["phase"] == "confirming":
            store.write_outcome(txid=txid, confirmed=True, result=journal["result"])
            finish(store, journal)
            watch.disarm(store)
        elif journal and journal["txid"] == txid:
            recover(store, "it was interrupted before it could be confirmed")
        outcome = store.outcome()
        if outcome.get("txid") != txid:
            raise Refused("the host has no record of this change; nothing was changed.", rolled_back=False)
        if not outcome["confirmed"]:
            raise Refused(f"the host rolled back the change: {outcome['reason']}.", rolled_back=True)
        result: Result = outcome["result"]
        return result


def take_back(name: str, txid: str, root: Path = ROOT) -> None:
    """Roll back the transaction unless it has been confirmed. This is the entry point of the rollback timer."""
    store = Store(name, root)
    with bundle_store.host_lock(root, name, wait=CONFIRM_LOCK_TIMEOUT), _signals():
        journal = store.journal()
        is_pending = journal is not None and journal["txid"] == txid
        outcome = (
            recover(store, "nobody confirmed it in time over a fresh connection") if is_pending else "already resolved"
        )
        print(f"bundle {name}: change {txid}: {outcome}", flush=True)


def _abort(store: Store, error: BaseException) -> None:
    """Roll back after a failure and report the outcome. Always raises."""
    reason = _explain(error)
    journal = store.journal()
    if isinstance(error, wire.Damaged):
        store.forget(error.sha256)
    try:
        if journal:
            roll_back(store, journal, reason)
    except OSError as rollback_error:
        raise Refused(
            f"{reason}. The previous generation could not be restored yet ({_explain(rollback_error)}); "
            "the next run will restore it."
        ) from error
    raise Refused(f"{reason}. The previous generation is in place, byte for byte.") from error


def _explain(error: BaseException) -> str:
    if isinstance(error, OSError) and error.filename:
        return f"{error.filename}: {error.strerror}"
    return str(error).rstrip(".") or type(error).__name__


def _activate(commands: Sequence[Sequence[str]]) -> None:
    """Run the activation commands. Raises Refused if one fails."""
    for argv in commands:
        bundle_store._step(f"activate {' '.join(argv)}")
        try:
            result = sandbox.execute(argv, ACTIVATE_TIMEOUT)
        except (OSError, subprocess.TimeoutExpired) as error:
            raise Refused(f"`{' '.join(argv)}`: {error}") from error
        if result.returncode:
            output = result.stdout.decode(errors="replace").strip()[-2000:]
            raise Refused(f"`{' '.join(argv)}` exited with {result.returncode}: {output}")


@contextlib.contextmanager
def _signals() -> Iterator[None]:
    """Turn SIGTERM and SIGINT into errors that roll back the transaction. Ignore SIGHUP from a lost connection."""

    def interrupt(number: int, _frame: object) -> None:
        raise Interrupted(f"interrupted by {signal.Signals(number).name}")

    handlers: dict[signal.Signals, Any] = {
        signal.SIGTERM: interrupt, signal.SIGINT: interrupt, signal.SIGHUP: signal.SIG_IGN
    }  # fmt: skip
    previous = {number: signal.signal(number, handler) for number, handler in handlers.items()}
    try:
        yield
    finally:
        for number, handler in previous.items():
            signal.signal(number, handler)


def _states(manifest: bundle_plan.Manifest) -> dict[str, Any]:
    """Return the parts of a manifest that distinguish one generation from another."""
    keys = ("type", "sha256", "mode", "uid", "gid")
    return {
        path: [state.get(key) for key in keys]
        for path, state in {**manifest["directories"], **manifest["files"]}.items()
    }
