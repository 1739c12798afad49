# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands shown in the docs, and the commands that `holdfast` and `make` run for them."""

from __future__ import annotations

import re
import shlex
import subprocess
from contextlib import chdir
from functools import cache
from itertools import takewhile
from pathlib import Path

import click
from click.testing import CliRunner

from holdfast_cli.main import holdfast
from holdfast_cli.parsing import Group

ROOT = Path(__file__).parents[1]
# docs/reference exists only after `make docs`, and must not change which tests run.
MANUAL = [path for path in ROOT.glob("docs/**/*.md") if not path.is_relative_to(ROOT / "docs/reference")]
DOCS = [ROOT / "README.md", *MANUAL, *ROOT.glob("roles/*/README.md")]
RUNBOOKS = [
    path for path in DOCS if path.parent.name == "operations" and path.stem not in ("commands", "lab", "chaos", "ci")
]
NEED_AN_OPTION = {"drain", "drill", "reboot", "restore", "rotate", "silence", "undrain", "unsilence"}


def page_commands(path: Path) -> list[list[str]]:
    """Return a page's runnable commands as argument lists, skipping those with `...`, `<x>` or `[x]` placeholders."""
    parts = path.read_text(encoding="utf-8").replace("\\\n", " ").split("```")
    lines = re.findall(r"`((?:holdfast|make|ansible-playbook) [^`]+)`", "".join(parts[::2]))
    lines += re.findall(r"(?:^ *|\$ |&& )((?:holdfast|make|ansible-playbook) .+)", "\n".join(parts[1::2]), re.MULTILINE)
    commands = []
    for line in lines:
        if not re.search(
            r"\.\.\.|<\w+>|\[\w+=|^make ssh|^holdfast (@|lab$)|^holdfast.* (COMMAND|DIRECTORY|SERVICE)\b", line
        ):
            words = shlex.split(line, comments=True)
            commands.append(list(takewhile(lambda word: word not in ("&&", ">", "|", "\\|"), words)))
    return commands


def resolve_command(words: list[str]) -> tuple[str, click.Command, list[str]]:
    """Resolve `holdfast` arguments to the command's name (such as `backup list`), the command and its arguments."""
    names = list[str]()
    command: click.Command = holdfast
    while isinstance(command, Group):
        name, words = (words[0], words[1:]) if words and words[0] in command.commands else (command.default, words)
        assert name, f"no such command: holdfast {shlex.join([*names, *words])}"
        names.append(name)
        command = command.commands[name]
    return " ".join(names), command, words


def is_only_mentioned(words: list[str]) -> bool:
    """Return whether a page only mentions a `holdfast` command, without its required argument."""
    name, command, arguments = resolve_command(words)
    return not arguments and (name in NEED_AN_OPTION or any(parameter.required for parameter in command.params))


def make_dry_run(make: list[str]) -> str:
    """Return the commands that `make` would run."""
    return _dry_run(*make)


@cache
def _dry_run(*make: str) -> str:
    # MAKEFLAGS would pass on the variables of the make that runs the tests, such as ARGS.
    argv = ["env", "--unset=MAKEFLAGS", "make", "--dry-run", "--no-print-directory", *make]
    return subprocess.run(argv, cwd=ROOT, capture_output=True, text=True, check=True).stdout


def playbook_command(words: list[str]) -> str:
    """Return the ansible-playbook command line that `holdfast` would run with these arguments."""
    with chdir(ROOT):
        result = CliRunner().invoke(holdfast, ["--show-command", *words], catch_exceptions=False)
    assert result.exit_code == 0, f"holdfast {shlex.join(words)}: {result.output}"
    return "".join(result.stdout.partition("ansible-playbook")[1:]).strip()


def make_playbook_command(make: list[str]) -> str:
    """Return the last ansible-playbook command line that `make` would run, or an empty string if there is none."""
    _, called, rest = make_dry_run(make).rpartition("bin/holdfast ")
    if not called:
        return ""
    return playbook_command(shlex.split(rest.partition("\n.venv/bin/")[0]))
