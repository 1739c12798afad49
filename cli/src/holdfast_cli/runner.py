# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a playbook through ansible-runner, and pass its events to a handler."""

from __future__ import annotations

import os
import re
import signal
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from holdfast_cli.errors import SIGNAL_BASE, CommandError
from holdfast_cli.sites import Site

Event = Mapping[str, Any]

POLL_SECONDS = 0.1
#: Time for Ansible to stop its workers before it is killed.
GRACE_SECONDS = 5.0
#: Answers to prompts that nobody expected, so that they fail instead of waiting. \x04 is end of file.
REFUSALS = {r"(?i)(?:password|passphrase)[^\r\n]*: ?\Z": "\x04", r"\(yes/no[^\r\n]*\? ?\Z": "no"}


@contextmanager
def private_directory() -> Iterator[Path]:
    """Provide a temporary directory of mode 0700, in memory where possible: events and results pass through it."""
    places = (os.environ.get("XDG_RUNTIME_DIR"), "/dev/shm")  # noqa: S108 - only the parent of mkdtemp
    parent = next((place for place in places if place and os.access(place, os.W_OK)), None)
    with tempfile.TemporaryDirectory(prefix="holdfast-", dir=parent, ignore_cleanup_errors=True) as name:
        yield Path(name)


class Supervisor:
    """Stops a run on a signal, at a prompt, or when the event handler fails."""

    def __init__(self, handler: Callable[[Event], None]) -> None:
        self.error: Exception | None = None
        self._handler = handler
        self._pid: int | None = None
        self._deadline: float | None = None
        self._timed_pause = False

    def on_signal(self, number: int, _frame: object) -> None:
        """Note a signal; the next poll acts on it."""
        message = "interrupted. The operation may be incomplete: run the same command again to continue"
        self.error = CommandError(message, SIGNAL_BASE + number)

    def on_event(self, event: Event) -> bool:
        """Handle an event. Returns False, which keeps ansible-runner from saving it."""
        self._pid = self._pid or event.get("pid")
        if self._waits_for_input(event):
            self.error = CommandError("a task waits for keyboard input. Run the command again with --raw to answer it")
        try:
            self._handler(event)
        except Exception as error:  # raised once Ansible has stopped, or it would run on unattended
            self.error = self.error or error
        return False

    def should_kill(self) -> bool:
        """Interrupt Ansible first: its workers have their own sessions, which ansible-runner's kill would miss."""
        if self.error is None:
            return False
        if self._pid is None:
            return True
        if self._deadline is None:
            self._deadline = time.monotonic() + GRACE_SECONDS
            with suppress(ProcessLookupError):
                os.kill(self._pid, signal.SIGINT)
        return time.monotonic() > self._deadline

    def _waits_for_input(self, event: Event) -> bool:
        kind, text = event.get("event"), event.get("stdout", "")
        if kind == "playbook_on_task_start":
            self._timed_pause = False
        if kind == "verbose" and event.get("event_data", {}).get("resolved_action") == "ansible.builtin.pause":
            self._timed_pause = self._timed_pause or "Pausing for" in text
            return not self._timed_pause and text.startswith("[") and text.endswith(":")
        return kind == "playbook_on_vars_prompt"


def run(argv: Sequence[str], site: Site, passwords: Mapping[str, str], handler: Callable[[Event], None]) -> int:
    """Run an ansible-playbook command and return its exit code. Raises CommandError when it was stopped."""
    from ansible_runner import Runner, RunnerConfig  # noqa: PLC0415 - slow to import

    def handle(event: Event) -> None:
        # Ansible's prompts have been answered: they are no output for the user.
        if not any(re.match(pattern, event.get("stdout", "")) for pattern in passwords):
            handler(event)

    supervisor = Supervisor(handle)
    with _signals(supervisor.on_signal), private_directory() as directory:
        config = RunnerConfig(
            str(directory),
            playbook="replaced below",
            envvars=_environment(site),
            fact_cache_type=None,
            suppress_env_files=True,
            quiet=True,
        )
        config.prepare()
        # Set after prepare(), which would split a string into words and drops settings that have no file.
        config.command, config.cwd = list(argv), str(Path.cwd())
        config.pexpect_timeout, config.suppress_output_file = POLL_SECONDS, True
        answers = {re.compile(pattern): answer for pattern, answer in {**passwords, **REFUSALS}.items()}
        config.expect_passwords = answers | config.expect_passwords
        if "ANSIBLE_HOST_KEY_CHECKING" not in os.environ:
            del config.env["ANSIBLE_HOST_KEY_CHECKING"]  # ansible-runner turns the check off

        def on_status(status: Mapping[str, Any], **_ignored: object) -> None:
            if status["status"] == "running":  # this file has the whole environment, tokens included
                Path(config.artifact_dir, "command").unlink()

        runner = Runner(
            config, event_handler=supervisor.on_event, cancel_callback=supervisor.should_kill, status_handler=on_status
        )
        _status, code = runner.run()
    if supervisor.error:
        raise supervisor.error
    return 1 if code is None else int(code)


def _environment(site: Site) -> dict[str, str]:
    variables = site.environment() | {
        # ansible-runner's callback derives from this one, which lets a run skip what is cached as unchanged.
        "ANSIBLE_STDOUT_CALLBACK": "holdfast.platform.progress",
        # Larger results, such as many log lines, would be dropped silently.
        "MAX_EVENT_RES": str(2**31),
        "PWD": str(Path.cwd()),
    }
    # ansible-runner sets this variable, which hides the setting in ansible.cfg.
    if callbacks := site.config.paths("callback_plugins", "ANSIBLE_CALLBACK_PLUGINS"):
        variables["ANSIBLE_CALLBACK_PLUGINS"] = os.pathsep.join(callbacks)
    return variables


@contextmanager
def _signals(handler: Callable[[int, Any], None]) -> Iterator[None]:
    numbers = [signal.SIGINT, signal.SIGTERM]
    if signal.getsignal(signal.SIGHUP) != signal.SIG_IGN:  # nohup keeps its effect
        numbers.append(signal.SIGHUP)
    before = {number: signal.signal(number, handler) for number in numbers}
    try:
        yield
    finally:
        for number, previous in before.items():
            signal.signal(number, previous)
