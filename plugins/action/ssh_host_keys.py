# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller side of `ssh_host_keys`: derives the generation names and updates the known_hosts files."""

from __future__ import annotations

import hashlib
import shlex
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail

from ..plugin_utils._runs import result_cache
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._ssh import jumps, known_hosts

OWNER, NAME = "base", "ssh_host_keys"
ARGUMENTS = {
    "state": {"type": "str", "choices": ["present", "tested", "served", "trimmed"], "default": "present"},
    "known_hosts": {"type": "list", "elements": "path", "default": []},
}


class ActionModule(SecretsAction):
    """Action `holdfast.platform.ssh_host_keys`."""

    argument_spec = ARGUMENTS

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Run the module on the host, then update the known_hosts files on the controller."""
        state = arguments["state"]
        files = [Path(file).expanduser() for file in arguments["known_hosts"]]
        if missing := [file for file in files if not file.is_file()]:
            raise AnsibleActionFail(f"known_hosts: {missing[0]} does not exist; create it with an entry for each host")
        call = {"state": state, "generations": self._generations()}
        response = result_cache.execute_cached(self, "ssh_host_keys", call, self.variables)
        if response.get("failed"):
            return response
        try:
            changed = self._update_known_hosts(state, files, response)
        except OSError as error:
            raise AnsibleActionFail(f"{error.filename}: cannot be updated with the host's keys: {error}") from error
        return {**response, "known_hosts": changed, "changed": response["changed"] or bool(changed)}

    def _generations(self) -> dict[str, str]:
        """Return the generation names. They are hashes, so they reveal no part of the secret's values."""
        secret = self.required_secret(OWNER, NAME)
        if secret is None:
            return {"current": "none"}
        versions = {"current": secret.current, "next": secret.next, "previous": secret.previous}
        return {
            version: hashlib.sha256(value.encode()).hexdigest()[:12] for version, value in versions.items() if value
        }

    def _update_known_hosts(self, state: str, files: Sequence[Path], done: dict[str, Any]) -> list[str]:
        """Update the known_hosts files with this host's keys. Returns the changed files. Raises OSError."""
        if state not in ("present", "trimmed"):
            return []
        keys: Collection[str] = done["public_keys"]
        change = known_hosts.add_keys if state == "present" else known_hosts.remove_obsolete_keys
        existing = dict.fromkeys(file.resolve() for file in (*self._read(), *files) if file.is_file())
        return [str(file) for file in existing if change(file, keys, check=bool(self._task.check_mode))]

    def _read(self) -> list[Path]:
        """Return the user's known_hosts files that the connection to this host reads."""
        if "ssh" not in self._connection.transport:
            return []
        option = self._connection.get_option
        arguments = [
            part
            for name in ("ssh_args", "ssh_common_args", "ssh_extra_args")
            for part in shlex.split(option(name) or "")
        ]
        output = jumps.effective_config([option("ssh_executable") or "ssh", *arguments, str(option("host"))])
        setting = next((line for line in output.splitlines() if line.startswith("userknownhostsfile ")), "")
        return [Path(file).expanduser() for file in setting.split()[1:]]
