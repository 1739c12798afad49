# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check a site by letting Ansible read its inventory. No host is contacted."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from holdfast_cli import failures, installation
from holdfast_cli.errors import USAGE, CommandError
from holdfast_cli.sites import Site
from holdfast_cli.text import plain

MESSAGE_START = re.compile(r"^(?=\[(?:DEPRECATION WARNING|WARNING|ERROR)\]: )", re.MULTILINE)


@dataclass(frozen=True)
class Findings:
    """The hosts and warnings of a valid site."""

    hosts: Sequence[str]
    warnings: Sequence[str]


def command(site: Site, options: Sequence[str] = ()) -> list[str]:
    """Return the command that reads a site with all its variables."""
    return [*installation.ansible("inventory"), "--list", *site.arguments(), *options]


def validate(site: Site, options: Sequence[str] = (), environment: Mapping[str, str] | None = None) -> Findings:
    """Read a site. Raises CommandError with Ansible's messages if it is invalid."""
    strict = {"ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED": "true", "ANSIBLE_NOCOLOR": "true"}
    variables = {**os.environ, **site.environment(), **strict, **(environment or {})}
    done = subprocess.run(command(site, options), env=variables, capture_output=True, text=True, check=False)
    if usage := re.search(r"^ansible.inventory: error: (.*)", done.stderr, re.MULTILINE):
        raise CommandError(f"ansible-inventory: {usage[1]}", USAGE)
    messages = [text.strip() for text in MESSAGE_START.split(plain(done.stderr)) if text.strip()]
    if done.returncode:
        text = "\n".join(message.removeprefix("[ERROR]: ") for message in messages)
        step = None if "in the site model" in text else failures.advice(text)
        raise CommandError(f"{text}\nnext: {step}" if step else text)
    # With -v, Ansible's own lines come before the JSON.
    groups = json.loads(done.stdout[done.stdout.index("{\n") :])
    hosts = sorted({host for group in groups.values() for host in group.get("hosts", ())})
    if not hosts:
        raise CommandError(f"{site.label()}: the inventory has no hosts")
    return Findings(hosts, [message.removeprefix("[WARNING]: ") for message in messages])
