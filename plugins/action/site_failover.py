# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of a failover between sites: the plan, the public names and the hook."""

from __future__ import annotations

import os
import subprocess
import time
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ansible.errors import AnsibleActionFail

from ..plugin_utils._runs import human, result_file
from ..plugin_utils._site import pair, public_names
from ..plugin_utils._site.inputs import to_bool
from ..plugin_utils._site.problems import InvalidValueError, Problem
from ..plugin_utils._status.action import MembersAction

if TYPE_CHECKING:
    from ..plugin_utils._site.dns_update import PublicNames

HOOK, HOOK_TIMEOUT = "site_failover_hook", 300


class ActionModule(MembersAction):
    """Action `holdfast.platform.site_failover`."""

    ARGUMENTS = {  # noqa: RUF012 - read-only
        "operation": {"type": "str", "choices": ["plan", "announce", "summarize"], "required": True},
        "lines": {"type": "list", "elements": "str", "default": []},
        "problems": {"type": "list", "elements": "str", "default": []},
    }

    def perform(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Run the requested `operation`."""
        if params["operation"] == "announce":
            return self._announce()
        if params["operation"] == "summarize":
            if problems := "; ".join(params["problems"]):
                raise AnsibleActionFail(f"{problems}. This site is active; fix the cause and rerun the command")
            lines = [f"{self.variables['site_name']} is the active site.", *params["lines"]]
            return result_file.deliver({"lines": lines}, self.variables, self._templar)
        lines = [*params["lines"], *self._restored(), *self._announcements()]
        if not to_bool(self.inventory.setting("site_plan_only", False)):
            return {"changed": False, "lines": lines}
        plan = {"hosts": list(self.variables["ansible_play_hosts"]), "lines": lines}
        return result_file.deliver(plan, self.variables, self._templar)

    def _restored(self) -> Iterator[str]:
        """Describe the data of each service that does not stream."""
        hostvars, carriers, peer = self.variables["hostvars"], self.carriers(), self.variables[pair.VARIABLE]["name"]
        for service in (one for one in self.placed() if one.has_own_restore):
            if service.standby is None:
                yield f"{service.name}: keeps this site's own data."
            elif service.standby.method == "restore":
                results = (hostvars[host].get(f"failover_{service.name}", {}) for host in carriers[service.name])
                records = [result["backup"] for result in results if "backup" in result]
                taken = max((record["time"] for record in records), default=0)
                age = f"{peer}'s backup of {human.timestamp(taken)} ({human.duration(time.time() - taken)} ago)"
                pending = " A refresh is running or was interrupted." if any(one["pending"] for one in records) else ""
                yield f"{service.name}: has {age if taken else f'no data of {peer}'}.{pending}"

    def _announcements(self) -> Iterator[str]:
        """Describe how clients find this site. In an emergency, a DNS server that is down is only a warning."""
        names, hook = self._public_names(), self._hook()
        if names:
            yield from names.lines()
            try:
                self._apply(names, check=True)
            except AnsibleActionFail as error:
                if to_bool(self.inventory.setting("failover_planned", False)):
                    raise
                yield f"Warning: the DNS update will fail: {error.message}"
        if hook:
            yield f"Hook: {hook}"
        if not (names or hook):
            yield f"Point the public names at this site yourself: neither {public_names.VARIABLE} nor {HOOK} is set."

    def _public_names(self) -> PublicNames | None:
        settings = self.inventory.setting(public_names.VARIABLE, {})
        if not settings:
            return None
        try:
            public_names.validate(settings)
            from ..plugin_utils._site.dns_update import PublicNames  # noqa: PLC0415 - an optional library
        except InvalidValueError as error:
            raise AnsibleActionFail(str(Problem("inventory", *error.args))) from None
        except ImportError:
            raise AnsibleActionFail(f"{public_names.VARIABLE}: needs a library: pip install dnspython") from None
        return PublicNames(settings)

    def _apply(self, names: PublicNames, *, check: bool) -> bool:
        from ..plugin_utils._site.dns_update import UpdateError  # noqa: PLC0415 - an optional library

        try:
            return names.apply(check=check)
        except UpdateError as error:
            raise AnsibleActionFail(str(error)) from None

    def _hook(self) -> Path | None:
        if not (name := self.inventory.setting(HOOK, "")):
            return None
        path = Path(self.variables["site_directory"], Path(str(name)).expanduser())
        if not (path.is_file() and os.access(path, os.X_OK)):
            raise AnsibleActionFail(f"{HOOK}: {path} is not an executable file")
        return path

    def _announce(self) -> dict[str, Any]:
        """Update the names and run the hook, each even if the other fails. The playbook fails later, for `problems`."""
        names, hook, changed, errors = self._public_names(), self._hook(), False, []
        try:
            changed = names is not None and self._apply(names, check=False)
        except AnsibleActionFail as error:
            errors.append(error.message)
        if hook and (failure := self._run_hook(hook)):
            errors.append(f"{HOOK}: {hook}: {failure}")
        return {"changed": changed or hook is not None, "problems": errors}

    def _run_hook(self, hook: Path) -> str:
        sites = [str(self.variables["site_name"]), str(self.variables[pair.VARIABLE]["name"])]
        try:
            done = subprocess.run(
                [hook, *sites], cwd=self.variables["site_directory"], stdin=subprocess.DEVNULL, capture_output=True,
                text=True, errors="replace", timeout=HOOK_TIMEOUT, check=False,
            )  # fmt: skip
        except (OSError, subprocess.TimeoutExpired) as error:
            return str(error)
        return f"exit status {done.returncode}: {done.stderr.strip()[-500:]}" if done.returncode else ""
