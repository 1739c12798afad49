# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Format a client's connection settings as text. No I/O."""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping, Sequence
from typing import Any

from .._runs import columns


def example(template: Sequence[str], info: Mapping[str, Any]) -> str | None:
    """Return a client's shell command, without the password. For a list setting, the first entry is used."""
    values = {
        **{
            label: value[0] if isinstance(value, list) and value else value for label, value in info["settings"].items()
        },
        "host": info["hosts"][0]["address"],
        "name": info["name"],
        "port": info["port"],
        "user": info["user"],
        "ca": info["ca_file"],
    }

    def fill(match: re.Match[str]) -> str:
        return str(values.get(match[1]) or match[1].upper())

    return shlex.join(re.sub(r"\{(\w+)\}", fill, word) for word in template) or None


def lines(info: Mapping[str, Any]) -> list[str]:
    """Return a line for each setting."""
    hosts = [f"{host['address']} ({host['name']}, zone {host['zone']})" for host in info["hosts"]]
    rows = [("Hosts" if number == 0 else "", host) for number, host in enumerate(hosts)]
    rows += [("Name", f"{info['name']}, in the certificate of every member")] if info["name"] else []
    rows.append(("Ports", ", ".join(f"{number} ({name})" for name, number in info["ports"].items())))
    rows.append(("TLS CA", f"{info['ca_file']} on every host of the site"))
    for label, value in info["settings"].items():
        text = ", ".join(map(str, value)) if isinstance(value, list) else str(value)
        rows += [(label.replace("_", " ").capitalize(), text)] if text else []
    if info["user"]:
        rows.append(("User", info["user"]))
        hidden = "hidden; add --show-password" if info["secret"] else "not among the site's secrets"
        rows.append(("Password", info["password"] or hidden))
    elif info["users"]:
        rows.append(("Users", f"{', '.join(info['users'])}; choose one with --user"))
    return [*columns.aligned(rows), *(["", info["example"]] if info["example"] else [])]
