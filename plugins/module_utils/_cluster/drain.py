# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait for the client connections that use old credentials to close."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from .._host.run import Failed
from .._host.wait import REAL, Clock, until

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

#: Describes the connections that remain. Raises Failed.
Poll = Callable[[], list[str]]


@dataclass(frozen=True)
class Drain:
    """How a service reports the connections to wait for.

    required: the options that the service needs.
    watch: takes the module's options and the seconds that it may wait. Raises Failed.
    message: starts the error after the timeout.
    quiet: the default of the option `quiet`.
    fails_in_check_mode: whether remaining connections are an error in check mode too.
    """

    required: tuple[str, ...]
    watch: Callable[[Mapping[str, Any], int], Poll]
    message: str = "connections opened before the password was rotated are still open"
    quiet: int = 0
    fails_in_check_mode: bool = False


def wait(poll: Poll, timeout: float, quiet: float = 0, clock: Clock = REAL) -> list[str]:
    """Poll until there has been no connection for `quiet` seconds or `timeout` expires; return the connections left.

    The quiet period covers clients that have read the old credential but have not connected yet.
    """
    remaining: list[str] = []
    since: float | None = None

    def pending_reason() -> str:
        nonlocal remaining, since
        remaining, now = poll(), clock.now()
        since = None if remaining else now if since is None else since
        return "" if since is not None and now >= since + quiet else "a client may still connect"

    until(pending_reason, timeout, 1, clock)
    return remaining


def run(module: AnsibleModule, drain: Drain) -> None:
    """Wait until no connections remain or the module's timeout expires, then exit the module with those left."""
    params, started = module.params, REAL.now()
    timeout = 0 if module.check_mode else params["timeout"]
    quiet = drain.quiet if params["quiet"] is None else params["quiet"]
    try:
        remaining = wait(drain.watch(params, timeout), timeout, quiet)
    except Failed as error:
        module.fail_json(msg=str(error))
    if remaining and (drain.fails_in_check_mode or not module.check_mode):
        module.fail_json(
            msg=f"{drain.message} after {timeout} s: {'; '.join(remaining)}. "
            "Reconnect these clients with the new credential, or stop them; then rerun",
            connections=remaining,
        )
    module.exit_json(changed=False, connections=remaining, seconds=round(REAL.now() - started, 1))
