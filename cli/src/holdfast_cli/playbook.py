# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One call of a playbook, and its ansible-playbook command line."""

from __future__ import annotations

import json
import os
import shlex
import shutil
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from holdfast_cli import installation
from holdfast_cli.sites import Site

Value = str | int | bool | None

#: Playbooks that also select services by tag.
TAGGED = frozenset({"site", "verify", "backup", "restore", "drill", "upgrade", "remove"})


@dataclass(frozen=True)
class Call:
    """A playbook of the collection with its variables and Ansible options. Empty variables are left out."""

    playbook: str
    site: Site
    variables: Mapping[str, Value] = field(default_factory=dict)
    options: Sequence[str] = ()
    by_path: bool = False

    def with_variables(self, **variables: Value) -> Call:
        """Return the same call with more variables."""
        return replace(self, variables={**self.variables, **variables})

    def argv(self) -> list[str]:
        """Return the command. The user's options come last, so their -e wins."""
        variables, tags = dict(self.variables), []
        if self.playbook in TAGGED and has_option(self.options, "--tags", "-t"):
            # Tags add up; a service in the variable would narrow them instead.
            service = str(variables.pop("site_service", None) or "")
            everything = "never" if self.playbook == "remove" else "all"
            tags = ["--tags", everything if service == "all" else service] if service else []
        name = f"holdfast.platform.{self.playbook}"
        if self.by_path:
            name = os.path.relpath(installation.collection() / f"playbooks/{self.playbook}.yml")
        program = installation.ansible("playbook")
        return [*program, name, *self.site.arguments(), *tags, *extra_vars(variables), *self.options]


def extra_vars(variables: Mapping[str, Value]) -> list[str]:
    """Return the -e option for variables. Strings are marked unsafe, so Ansible never evaluates them as templates."""
    values = {
        name: {"__ansible_unsafe": value} if isinstance(value, str) else value
        for name, value in variables.items()
        if value is not None and value is not False and value != ""
    }
    return ["-e", json.dumps(values, ensure_ascii=False)] if values else []


def has_option(options: Sequence[str], long: str, short: str) -> bool:
    """Return whether an option is among Ansible's, with or without an attached value."""
    return any(word.partition("=")[0] == long or word.startswith(short) for word in options)


def shell_line(argv: Sequence[str], environment: Mapping[str, str]) -> str:
    """Return a command as a line that can be pasted into a shell."""
    program = Path(argv[0])
    first = program.name if shutil.which(program.name) == argv[0] else argv[0]
    assignments = [f"{name}={shlex.quote(value)}" for name, value in environment.items()]
    return " ".join([*assignments, shlex.join([first, *argv[1:]])])
