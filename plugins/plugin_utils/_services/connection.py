# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client's connection settings as text. Pure."""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import columns


def example(template: Sequence[str], found: Mapping[str, Any]) -> str | None:
    """Return a client's command line for a shell. It never holds the password. Of a list it takes the first entry."""
    values = {
        **{
            label: value[0] if isinstance(value, list) and value else value
            for label, value in found["settings"].items()
        },
        "host": found["hosts"][0]["address"],
        "name": found["name"],
        "port": found["port"],
        "user": found["user"],
        "ca": found["ca_file"],
    }

    def fill(match: re.Match[str]) -> str:
        return str(values.get(match[1]) or match[1].upper())

    return shlex.join(re.sub(r"\{(\w+)\}", fill, word) for word in template) or None


def lines(found: Mapping[str, Any]) -> list[str]:
    """Return a line for each setting."""
    hosts = [f"{host['address']} ({host['name']}, zone {host['zone']})" for host in found["hosts"]]
    rows = [("Hosts" if number == 0 else "", host) for number, host in enumerate(hosts)]
    rows += [("Name", f"{found['name']}, in the certificate of every member")] if found["name"] else []
    rows.append(("Ports", ", ".join(f"{number} ({name})" for name, number in found["ports"].items())))
    rows.append(("TLS CA", f"{found['ca_file']} on every host of the site"))
    for label, value in found["settings"].items():
        text = ", ".join(map(str, value)) if isinstance(value, list) else str(value)
        rows += [(label.replace("_", " ").capitalize(), text)] if text else []
    if found["user"]:
        rows.append(("User", found["user"]))
        hidden = "hidden; add --show-password" if found["secret"] else "not among the site's secrets"
        rows.append(("Password", found["password"] or hidden))
    elif found["users"]:
        rows.append(("Users", f"{', '.join(found['users'])}; choose one with --user"))
    return [*columns.aligned(rows), *(["", found["example"]] if found["example"] else [])]
