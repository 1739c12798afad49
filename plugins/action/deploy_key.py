# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the deploy key file and test logins with the key's versions. Everything runs on the controller."""

from __future__ import annotations

import os
import shlex
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail

from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._ssh.deploy_key import DeployKeyError, was_key_accepted, write

OWNER, NAME = "base", "deploy_key"
ARGUMENTS = {
    "state": {"type": "str", "choices": ["present", "accepted", "refused"], "default": "present"},
    "version": {"type": "str", "choices": ["current", "next", "retired"], "default": "current"},
    "file": {"type": "path"},
}
# These options come first because ssh uses the first value. Identities accumulate, and ours is offered first.
OPTIONS = [
    *("BatchMode=yes", "ControlMaster=no", "ControlPath=none", "IdentityAgent=none", "IdentitiesOnly=yes"),
    *("UpdateHostKeys=no", "LogLevel=DEBUG1", "ConnectTimeout=10", "ConnectionAttempts=3"),
]


class ActionModule(SecretsAction):
    """Action `holdfast.platform.deploy_key`."""

    argument_spec = ARGUMENTS
    required_if = (("state", "present", ("file",)),)
    errors = (*SecretsAction.errors, DeployKeyError, OSError)

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Write the key file or test a login."""
        secret = self.required_secret(OWNER, NAME)
        if arguments["state"] == "present":
            if not arguments["file"]:
                raise AnsibleActionFail(
                    "base_deploy_key_file: is not set; set it to the path of the key file on the controller"
                )
            file = Path(arguments["file"]).expanduser()
            return {"changed": secret is not None and write(file, secret, check=self._task.check_mode)}
        value = getattr(secret, arguments["version"], None)
        if not value:
            raise AnsibleActionFail(f"{OWNER}/{NAME}: has no {arguments['version']} value to log in with")
        accepted = self._log_in(value)
        if accepted is not (arguments["state"] == "accepted"):
            raise AnsibleActionFail(
                f"{OWNER}/{NAME}: sshd {'still accepts' if accepted else 'does not accept'} "
                f"the {arguments['version']} key"
            )
        return {}

    def _log_in(self, key: str) -> bool:
        """Return whether a new login with this key succeeds. Raises DeployKeyError if the result is inconclusive."""
        if "ssh" not in self._connection.transport:
            raise DeployKeyError(f"cannot test a key over a connection of type {self._connection.transport}")
        with tempfile.NamedTemporaryFile("w", prefix="holdfast-deploy-") as file:  # 0600
            file.write(f"{key.rstrip()}\n")
            file.flush()
            process = subprocess.run(
                self._command(file.name), stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False,
                timeout=120, env={**os.environ, "LC_ALL": "C.UTF-8"},
            )  # fmt: skip
            return was_key_accepted(file.name, process.returncode, process.stderr)

    def _command(self, file: str) -> Sequence[str]:
        """Return the ssh command line for this host's connection, with a different key."""
        option = self._connection.get_option
        argv = [option("ssh_executable") or "ssh"]
        argv += [part for setting in (*OPTIONS, f"IdentityFile={file}") for part in ("-o", setting)]
        for name in ("ssh_args", "ssh_common_args", "ssh_extra_args"):
            argv += shlex.split(option(name) or "")
        for flag, name in (("-p", "port"), ("-l", "remote_user")):
            argv += [flag, str(option(name))] if option(name) else []
        return [*argv, str(option("host")), "true"]
