# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of findings for all hosts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from .._runs.columns import aligned
from .findings import EFFECTS, Row

HEAD = ("effect", "hosts", "finding and remedy")
#: Maximum number of host names shown next to a finding. Longer lists go on a line below it.
MAX_INLINE_HOSTS = 3


def lines(found: Mapping[str, Sequence[Row]]) -> list[str]:
    """Return the table for {host: rows}, most severe first. A finding shared by several hosts is listed once."""
    hosts: dict[tuple[str, str, str], list[str]] = {}
    for host in sorted(found):
        for row in found[host]:
            hosts.setdefault((row.effect, row.what, row.way), []).append(host)
    cells = [HEAD]
    for (effect, finding, remedy), names in sorted(hosts.items(), key=lambda item: EFFECTS.index(item[0][0])):
        everywhere, many = len(names) == len(found) > 1, len(names) > MAX_INLINE_HOSTS
        where = "all hosts" if everywhere else f"{len(names)} hosts" if many else ", ".join(names)
        cells.append((effect, where, finding))
        cells += [("", "", f"on {', '.join(names)}")] if many and not everywhere else []
        cells += [("", "", f"-> {remedy}")] if remedy else []
    return aligned(cells)
