# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that a silence refers to hosts, zones and services of the site."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import Problem, nearest


def unknown(labels: Mapping[str, Sequence[str]], known: Mapping[str, Collection[str]]) -> list[Problem]:
    """Report each value that is not part of the site. Both mappings are keyed by label: host, zone and service."""
    return [
        Problem("the command line", f"silence_{label}", value, f"the site has no such {label}", nearest(value, names))
        for label, names in known.items()
        for value in labels.get(label, ())
        if value not in names
    ]
