# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show a run while it happens: a line per service, messages, warnings, and a spinner on a terminal."""

from __future__ import annotations

import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

import click

from holdfast_cli.record import Record, Stage
from holdfast_cli.text import clock, count, plain

if TYPE_CHECKING:
    from rich.console import RenderableType
    from rich.live import Live


class Display:
    """Prints the events of one run.

    stages: print a line per service. err: progress goes to stderr. messages_err: so do the playbook's messages.
    """

    def __init__(self, *, stages: bool, err: bool, messages_err: bool, verbose: bool, diff: bool) -> None:
        self.record = Record()
        self._stages, self._err, self._messages_err = stages, err, messages_err
        self._verbose, self._diff = verbose, diff
        self._live: Live | None = None
        self._announced: Stage | None = None

    @contextmanager
    def live(self) -> Iterator[None]:
        """Keep a spinner with the current task at the bottom of the terminal."""
        if not (sys.stderr if self._err else sys.stdout).isatty():
            yield
            return
        from rich.console import Console  # noqa: PLC0415 - slow to import
        from rich.live import Live  # noqa: PLC0415

        self._live = Live(
            console=Console(stderr=self._err),
            get_renderable=self._spinner,
            transient=True,
            refresh_per_second=4,
            redirect_stdout=False,
            redirect_stderr=False,
        )
        with self._live:
            yield

    def on_event(self, event: Mapping[str, Any]) -> None:
        """Record an event and print what it has for the user."""
        output = self.record.add(event)
        text = event.get("stdout", "").replace("\r", "")
        if self._verbose:
            if text and not output.messages and event["event"] != "error":
                self._print(text, err=self._err)
        else:
            if output.finished and self._stages:
                self._print(stage_line(output.finished), err=self._err)
            for warning in output.warnings:
                self._print(f"{click.style('warning:', fg='yellow')} {warning}", err=True)
            self._announce()
            changed = event["event"] == "runner_on_ok" and event["event_data"]["res"].get("changed")
            if self._diff and changed and text:
                self._print(text, err=self._err)
        if output.messages:
            self._print("\n".join(output.messages), err=self._messages_err)

    def _announce(self) -> None:
        """Name the running service in a log, which has no spinner."""
        stage = self.record.stage
        if self._stages and not self._live and stage.hosts and stage is not self._announced:
            self._announced = stage
            self._print(f"{'running':<8} {stage.name}", err=self._err)

    def _print(self, text: str, *, err: bool) -> None:
        if self._live and (sys.stderr if err else sys.stdout).isatty():
            from rich.text import Text  # noqa: PLC0415

            self._live.console.print(Text.from_ansi(text), soft_wrap=True)
        else:
            click.echo(text, err=err)

    def _spinner(self) -> RenderableType:
        from rich.text import Text  # noqa: PLC0415

        stage, elapsed = self.record.stage, time.monotonic() - self.record.started
        frame = "|/-\\"[int(elapsed * 4) % 4]
        line = Text.assemble((f"{frame} {clock(elapsed):<6} ", "cyan"), (stage.name, "bold"), "  ", plain(stage.task))
        line.no_wrap, line.overflow = True, "ellipsis"
        return line


def stage_line(stage: Stage) -> str:
    """Return the line for a service that has finished."""
    word, colour = ("changed", "yellow") if stage.changed else ("ok", "green")
    if stage.failing or stage.unreachable == stage.hosts:
        word, colour = "failed", "red"
    elif stage.unreachable or stage.caught:
        word, colour = "partial" if stage.unreachable else "done", "yellow"
    notes = [count(len(stage.hosts), "host")]
    notes += [f"{stage.changed} changed"] if stage.changed else []
    notes += [f"{len(stage.unreachable)} unreachable"] if stage.unreachable else []
    notes += [f"{count(stage.caught, 'error')} caught"] if stage.caught else []
    seconds = clock(time.monotonic() - stage.started)
    return f"{click.style(f'{word:<8}', fg=colour)} {stage.name:<32} {seconds:>5}  {', '.join(notes)}"
