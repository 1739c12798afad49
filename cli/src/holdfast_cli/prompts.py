# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Everything that is asked before a run: passwords and confirmation. A run itself never waits for input."""

from __future__ import annotations

import getpass
import re
import sys
from collections.abc import Sequence
from itertools import pairwise

import click

from holdfast_cli.config import Config
from holdfast_cli.errors import NOT_CONFIRMED, USAGE, CommandError

#: Short flags of ansible-playbook that can be combined, as in -Kv.
FLAGS = re.compile(r"-[bCDJkKv]+")
#: Inputs that only a direct child process inherits.
INHERITED = re.compile(r"(?:^|[=@])(/dev/stdin|/dev/fd/\d+|/proc/self/fd/\d+)$|-file=(-)$")


def interactive() -> bool:
    """Return whether somebody can see and answer a question."""
    return sys.stdin is not None and sys.stdin.isatty()


def require_terminal() -> None:
    """Refuse an operation that needs confirmation when nobody can give it."""
    if not interactive():
        message = "this operation needs confirmation, and there is no terminal. Nothing was changed. Pass --yes"
        raise CommandError(message, NOT_CONFIRMED)


def confirm(site: str, plan: Sequence[str], *, prepared: bool = False) -> None:
    """Show what will happen, and return only if the user agrees. prepared: planning has changed the hosts."""
    click.echo("\n".join([f"Site: {site}", *plan]), err=True)
    require_terminal()
    if not click.confirm("Continue?", default=False, err=True):
        raise CommandError(f"cancelled. {'No data' if prepared else 'Nothing'} was changed", NOT_CONFIRMED)


def password_prompts(options: Sequence[str], config: Config) -> dict[str, str]:
    """Return the password prompts that Ansible will show with these options: label, and pattern of the prompt."""
    letters = "".join(word for word in options if FLAGS.fullmatch(word))
    prompts = {}
    if "k" in letters or "--ask-pass" in options or config.enabled("defaults", "ask_pass", "ANSIBLE_ASK_PASS"):
        prompts["SSH password"] = r"SSH password: \Z"
    become = config.enabled("privilege_escalation", "become_ask_pass", "ANSIBLE_BECOME_ASK_PASS")
    if "K" in letters or "--ask-become-pass" in options or become:
        prompts["BECOME password"] = r"(?:BECOME|SUDO) password[^\r\n]*: \Z"
    words = [part for word in options for part in (word.split("=", 1) if word.startswith("--vault-id=") else [word])]
    identities = [value for name, value in pairwise(words) if name == "--vault-id"]
    identities += config.value("defaults", "vault_identity_list", "ANSIBLE_VAULT_IDENTITY_LIST").split(",")
    for identity in identities:
        name, _at, source = identity.strip().rpartition("@")
        if source == "prompt":
            name = name or "default"
            prompts[f"Vault password ({name})"] = rf"Vault password \({re.escape(name)}\): \Z"
    vault = config.enabled("defaults", "ask_vault_pass", "ANSIBLE_ASK_VAULT_PASS")
    if "J" in letters or {"--ask-vault-pass", "--ask-vault-password"} & set(options) or vault:
        prompts["Vault password"] = r"Vault password: \Z"
    return prompts


def passwords(options: Sequence[str], config: Config) -> dict[str, str]:
    """Ask for the passwords that Ansible will want. Return them by the pattern of Ansible's prompt."""
    for previous, word in pairwise(["", *options]):
        if INHERITED.search(word) or (word == "-" and previous.endswith("-file")):
            raise CommandError(f"{word}: the run cannot read this shell's pipes. Use a file, or pass --raw", USAGE)
    prompts = password_prompts(options, config)
    if prompts and not interactive():
        raise CommandError(
            f"cannot ask for the {next(iter(prompts))} without a terminal. "
            "Use --become-password-file, --vault-password-file or an SSH key",
            USAGE,
        )
    return {pattern: getpass.getpass(f"{label}: ") for label, pattern in prompts.items()}
