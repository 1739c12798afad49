# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Change the Erlang cookie of a running server without a restart.

A server has only one cookie and checks it when a connection is established (erlang:set_cookie/1). Existing connections
stay open, so the cluster keeps working if all members change the cookie within seconds.
"""

from __future__ import annotations

from pathlib import Path

from .._host import durable
from .._host.run import Failed, run

#: The configured cookie, which the server reads at startup.
CONFIGURED_COOKIE = Path("/etc/holdfast/rabbitmq/home/.erlang.cookie")
#: The cookie in use. The systemd unit records it at each start.
ACTIVE_COOKIE = Path("/run/holdfast-rabbitmq.cookie")
#: The server reads the file itself, so the cookie never appears in a command line argument.
SET_COOKIE = '{{ok, Text}} = file:read_file("{path}"), erlang:set_cookie(binary_to_atom(string:trim(Text))).'


def differs() -> bool:
    """Return whether the running server's cookie differs from the configured one."""
    return ACTIVE_COOKIE.exists() and ACTIVE_COOKIE.read_bytes() != CONFIGURED_COOKIE.read_bytes()


def apply_cookie() -> None:
    """Apply the configured cookie to the running server. Raises Failed."""
    argv = ["rabbitmqctl", "-q", "eval", SET_COOKIE.format(path=CONFIGURED_COOKIE)]
    # An interrupted run may have applied the new cookie without recording it.
    for cookie in (ACTIVE_COOKIE, CONFIGURED_COOKIE):
        env = {"RABBITMQ_ERLANG_COOKIE": cookie.read_text(encoding="utf-8").strip()}
        result = run(argv, env=env, timeout=120, check=False)
        if result.status == 0:
            durable.write(ACTIVE_COOKIE, CONFIGURED_COOKIE.read_text(encoding="utf-8"), 0o600)
            return
    raise Failed(f"cannot apply the new cookie to the server: {(result.err or result.out).strip()[:1000]}")
