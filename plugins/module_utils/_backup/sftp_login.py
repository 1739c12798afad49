# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test SFTP logins: whether the server accepts a key and presents the expected host key."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .._host import directories
from .._host.run import CommandResult, Failed, run

OPTIONS = {
    "name": {"type": "str", "required": True},
    "address": {"type": "str", "required": True},
    "port": {"type": "int", "required": True},
    "user": {"type": "str", "required": True},
    "key": {"type": "str", "required": True, "no_log": True},
    "known_hosts": {"type": "list", "elements": "str", "required": True},
}

# ssh's messages for a rejected client key or host key (sshconnect.c and sshconnect2.c in OpenSSH). Any other error is
# inconclusive.
_REFUSED = re.compile(r"Permission denied \(|Host key verification failed")


def log_in(login: Mapping[str, Any]) -> str:
    """Open and close an SFTP session. Returns why either side rejected it, or an empty string. Raises Failed.

    login: matches OPTIONS. Its `key` is the private key, and `known_hosts` has the server's permitted host keys.
    """
    texts = {"key": login["key"].rstrip("\n") + "\n", "known_hosts": "\n".join(login["known_hosts"]) + "\n"}
    with directories.private_files(texts) as files:
        options = {
            "BatchMode": "yes",
            "IdentitiesOnly": "yes",
            "IdentityFile": str(files["key"]),
            "UserKnownHostsFile": str(files["known_hosts"]),
            "GlobalKnownHostsFile": "/dev/null",
            "StrictHostKeyChecking": "yes",
            "UpdateHostKeys": "no",
            "ConnectTimeout": "10",
        }
        argv = ["ssh", "-F", "none", *(part for item in options.items() for part in ("-o", "=".join(item)))]
        target = ["-p", str(login["port"]), "-l", login["user"], login["address"]]
        return parse_result(login["name"], run([*argv, *target, "-s", "sftp"], check=False, timeout=60))


def parse_result(name: str, done: CommandResult) -> str:
    """Return an empty string if ssh succeeded, or the reason for a rejection. Raises Failed for any other error."""
    if done.status == 0:
        return ""
    lines = [line.strip() for line in done.err.splitlines() if line.strip()]
    rejection = next((line for line in lines if _REFUSED.search(line)), "")
    if not rejection:
        raise Failed(f"{name}: ssh exited with status {done.status}, output: {' '.join(lines)[-300:] or 'nothing'}")
    return rejection
