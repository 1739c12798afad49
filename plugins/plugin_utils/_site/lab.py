# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Locate the selected lab, and provide the connection variables for its hosts.

A lab's state is the directory `<checkout>/.lab/<name>/`, which the lab tool populates: `lab.json` with the lab's
name, site, network, packages_proxy, off-site bucket and each pool's distribution, the SSH key `id_ed25519`,
`known_hosts`, `vault-password`, `secrets/`.
"""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .problems import InvalidError, Problem

CHECKOUT = Path(__file__).resolve().parents[3]


@dataclass(frozen=True)
class Lab:
    """A lab's name, its directory, and the content of its lab.json ({} if the lab is not running)."""

    name: str
    directory: Path
    state: Mapping[str, Any] = field(default_factory=dict)

    def variables(self, *, standby: bool = False) -> dict[str, Any]:
        """Return the variables of every host of the lab's site, or of that site's standby."""
        known_hosts = shlex.quote(str(self.directory / "known_hosts"))
        options = f"-o UserKnownHostsFile={known_hosts} -o StrictHostKeyChecking=yes -o IdentitiesOnly=yes"
        if not self.state:  # other machines may have the declared addresses
            refusal = f"ProxyCommand=sh -c 'echo the lab {self.name} is not running, see HOLDFAST_LAB >&2; exit 1'"
            options += f" -o {shlex.quote(refusal)}"
        optional = {"lab_packages_proxy": self.state.get("packages_proxy"), "site_offsite": self.state.get("offsite")}
        return {
            "lab_name": self.name,
            "ansible_user": "deploy",
            "ansible_ssh_private_key_file": str(self.directory / "id_ed25519"),
            "ansible_ssh_extra_args": options,
            "secrets_dir": str(self.directory / ("standby-secrets" if standby else "secrets")),
            "secrets_vault_password_file": str(self.directory / "vault-password"),
        } | {name: value for name, value in optional.items() if value}


def find(environment: Mapping[str, str]) -> Lab:
    """Return the selected lab: HOLDFAST_LAB (default holdfast) in HOLDFAST_LAB_HOME (default .lab).

    :raises InvalidError: the name is invalid, or lab.json cannot be read.
    """
    name = environment.get("HOLDFAST_LAB") or "holdfast"
    if not re.fullmatch(r"[a-z0-9][a-z0-9-]*", name):
        raise InvalidError(
            [Problem("environment", "HOLDFAST_LAB", name, "invalid lab name", "use lowercase letters, digits and -")]
        )
    directory = Path(environment.get("HOLDFAST_LAB_HOME") or CHECKOUT / ".lab") / name
    file = directory / "lab.json"
    try:
        state = json.loads(file.read_text(encoding="utf-8"))
    except FileNotFoundError:
        state = {}
    except (OSError, ValueError) as error:
        raise InvalidError([Problem(str(file), "", None, f"cannot be read: {error}", "start the lab again")]) from error
    if not isinstance(state, dict):
        raise InvalidError([Problem(str(file), "", state, "must be a mapping", "start the lab again")])
    return Lab(name, directory, state)
