# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that all site commands share."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

import click

#: Options of ansible-playbook that work without `--`: names, metavar (None for a flag), help.
ANSIBLE: tuple[tuple[tuple[str, ...], str | None, str], ...] = (
    (("--limit", "-l"), "PATTERN", "Only these hosts or groups."),
    (("--check", "-C"), None, "Dry run: change nothing."),
    (("--diff", "-D"), None, "Show changes to files."),
    (("--extra-vars", "-e"), "VARS", "Set variables: key=value, JSON or @file."),
    (("--tags", "-t"), "TAGS", "Run tasks with these tags."),
    (("--skip-tags",), "TAGS", "Skip tasks with these tags."),
    (("--forks", "-f"), "N", "Hosts to work on in parallel."),
    (("--user", "-u"), "USER", "SSH user."),
    (("--private-key",), "FILE", "SSH private key."),
    (("--ask-pass", "-k"), None, "Ask for the SSH password."),
    (("--ask-become-pass", "-K"), None, "Ask for the sudo password."),
    (("--become-password-file",), "FILE", "Read the sudo password from a file."),
    (("--ask-vault-pass", "--ask-vault-password", "-J"), None, "Ask for the vault password."),
    (("--vault-password-file",), "FILE", "Read the vault password from a file."),
    (("--vault-id",), "ID", "Vault identity, such as prod@prompt."),
)


class Shared(click.Option):
    """An option that every site command has. It may also come before the command."""


class Passed(Shared):
    """An option that is passed to Ansible unchanged."""


@dataclass(frozen=True)
class Options:
    """The values of the shared options."""

    site: str | None = None
    inventories: tuple[str, ...] = ()
    yes: bool = False
    raw: bool = False
    show_command: bool = False
    verbose: int = 0
    confirm_data_loss: str = ""
    adopt: str = ""
    ansible: tuple[str, ...] = ()

    @property
    def check(self) -> bool:
        """Return whether this is a dry run."""
        return "--check" in self.ansible or "-C" in self.ansible


def shared(taken: Sequence[str] = ()) -> list[click.Parameter]:
    """Return the shared options, without the long names that a command uses for something else."""
    own: list[click.Parameter] = [
        Shared(["--site", "-s"], metavar="NAME|PATH", help="The site. Default: that of the current directory."),
        Shared(["--inventory", "-i", "inventories"], metavar="PATH", multiple=True, help="Any Ansible inventory."),
        Shared(["--yes", "-y"], is_flag=True, help="Do not ask for confirmation."),
        Shared(["--verbose", "-v"], count=True, help="Show every task; -vv and more add Ansible's details."),
        Shared(["--show-command"], is_flag=True, help="Print the ansible-playbook command and exit."),
        Shared(["--raw"], is_flag=True, help="Run that command with Ansible's own output and exit code."),
        Shared(
            ["--confirm-data-loss", "confirm_data_loss"],
            metavar="NAME",
            multiple=True,
            help="Allow deleting this data.",
        ),
        Shared(["--adopt"], metavar="HOST/SERVICE", multiple=True, help="Take over this existing server."),
    ]
    for names, metavar, text in ANSIBLE:
        free = [name for name in names if name not in taken]
        kind: dict[str, Any] = {"metavar": metavar, "multiple": True} if metavar else {"is_flag": True}
        own.append(Passed([*free, _key(names[0])], help=text, **kind))
    return own


def extract(values: dict[str, Any], rest: Sequence[str]) -> Options:
    """Remove the shared options from a command's values. rest: the words after `--`."""
    ansible: list[str] = []
    for names, metavar, _text in ANSIBLE:
        given = values.pop(_key(names[0]))
        if metavar:
            # argparse would take a separate value with a leading dash for an option.
            for value in given:
                ansible += [f"{names[0]}={value}"] if value.startswith("-") else [names[0], value]
        elif given:
            ansible.append(names[0])
    names_lists = {key: ",".join(filter(None, values.pop(key))) for key in ("confirm_data_loss", "adopt")}
    plain = {key: values.pop(key) for key in ("site", "inventories", "yes", "raw", "show_command", "verbose")}
    return Options(
        **plain,
        confirm_data_loss=names_lists["confirm_data_loss"],
        adopt=names_lists["adopt"],
        ansible=(*ansible, *rest),
    )


def _key(name: str) -> str:
    return f"ansible_{name.lstrip('-').replace('-', '_')}"
