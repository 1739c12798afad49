# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Record upstream's checksums and image digests in a site's lock file."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ..plugin_utils._artifacts import lock, pin_file, pins, site_versions
from ..plugin_utils._runs import ansible_internals
from ..plugin_utils._site.problems import InvalidError

ARGUMENTS = {
    "names": {"type": "list", "elements": "str", "default": []},
    "architecture": {"type": "str", "choices": list(lock.ARCHITECTURES)},
    "lock": {"type": "path"},
}


class ActionModule(ActionBase):
    """Action `holdfast.platform.pin`."""

    BYPASS_HOST_LOOP = True  # once per play
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Query upstream, then add all missing pins in one write."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, params = self.validate_argument_spec(ARGUMENTS)
        path = _site_lock(params["lock"], task_vars or {})
        architectures = [params["architecture"]] if params["architecture"] else lock.ARCHITECTURES
        chosen = site_versions.chooser(task_vars, self._templar, all_hosts=True)
        try:
            before = pin_file.read_text(path)
            new = pins.find_new(_select(path, [name for name in params["names"] if name], chosen), architectures)
            after = pin_file.with_pins(before, new, str(path))
            diff = {"before": before if path.exists() else "", "after": after, "after_header": str(path)}
            if new and not self._task.check_mode:
                pin_file.write(path, before, after)
        except (InvalidError, OSError) as error:
            raise AnsibleActionFail(f"nothing was changed: {error}") from None
        result.update(changed=bool(new), lock=str(path), added=new, lines=_lines(path, new, self._task.check_mode))
        return result | ({"diff": diff} if new and self._task.diff else {})


def _site_lock(named: str | None, variables: Mapping[str, Any]) -> Path:
    """Return the lock file to write: the named one, or the default that the inventory plugin finds."""
    if named:
        if Path(named).resolve() == lock.LOCK:
            raise AnsibleActionFail(f"{named}: is the collection's lock file; point mirror_lock to a file of the site")
        return Path(named).absolute()
    for host in variables["groups"]["all"]:
        if "mirror_lock" in ansible_internals.raw_variables(variables["hostvars"], host):
            raise AnsibleActionFail(
                f"{host} has a mirror_lock that the controller lacks; set it in group_vars/all, without inventory_dir "
                "or other host variables"
            )
    if not variables.get("site_directory"):
        raise AnsibleActionFail("the inventory has no site file; set mirror_lock to the lock file's path")
    return Path(variables["site_directory"]) / lock.SITE_LOCK


def _select(path: Path, names: list[str], chosen: lock.Chooser) -> list[lock.Artifact]:
    """Return the named artifacts, or all that have a release. Raises InvalidError."""
    artifacts = lock.load(path if path.exists() else None, require_pins=False, chosen=chosen).select(names)
    if names and (problems := [problem for artifact in artifacts if (problem := artifact.lacks("release"))]):
        raise InvalidError(problems)
    return [artifact for artifact in artifacts if not artifact.lacks("release")]


def _lines(path: Path, new: pin_file.Pins, check: bool) -> list[str]:
    if not new:
        return [f"{path}: nothing to add; the pins match upstream"]
    added = [f"{pin}  {origin}" for values in new.values() for origin, pin in values.items()]
    if check:
        return [*added, f"{path}: would add these pins"]
    return [*added, f"{path}: added these pins. Commit the file, and run `holdfast mirror` before you deploy"]
