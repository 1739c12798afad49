# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a module on a host that may be down, without failing the task."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleConnectionFailure, AnsibleError

from ...module_utils._host import ports
from . import deadline


def _is_reachable(action: Any) -> bool:
    """Return whether the SSH port accepts connections. Behind a jump host that cannot be tested from here."""
    connection = action._connection
    if connection.transport != "ssh":
        return True
    arguments = " ".join(str(connection.get_option(f"ssh_{name}")) for name in ("args", "common_args", "extra_args"))
    if re.search(r"Proxy(Jump|Command)|(^|\s)-J", arguments):
        return False
    return ports.is_open(str(connection.get_option("host")), int(connection.get_option("port") or 22), deadline.PROBE)


def reason(error: object) -> str:
    """Extract the cause from SSH's output, without the host's address, so that equal causes compare equal."""
    text = str(error).removeprefix("Failed to connect to the host via ssh:").strip()
    last = text.splitlines()[-1] if text else "the connection was closed"
    return re.sub(r".*ssh: connect to host \S+ port \d+: |^\S+@\S+: ", "SSH: ", last)


def execute(
    action: Any,
    module: str,
    arguments: Mapping[str, Any],
    variables: Mapping[str, Any],
    seconds: float,
) -> tuple[dict[str, Any], str]:
    """Return the module's result and an error message. A slow but reachable host gets more time."""
    try:
        with deadline.within(seconds, lambda: _is_reachable(action)):
            result = action._execute_module(module, module_args=dict(arguments), task_vars=variables)
    except deadline.Expired:
        return {}, f"no response within {seconds:g} s"
    except AnsibleConnectionFailure as error:
        return {}, reason(error)
    except AnsibleError as error:  # such as a missing sudo password
        return {}, str(error)
    if result.get("failed"):
        return {}, reason(result.get("module_stderr") or result.get("msg", "the module failed"))
    return dict(result), ""
