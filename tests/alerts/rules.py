# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The alerting rules of a lab site, and variants with shorter delays for quick tests."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import yaml

from tests.lab.running import ROOT, RunningLab
from tests.runs import assert_succeeded

Groups = Sequence[Mapping[str, Any]]
UNITS = {"s": 1, "m": 60, "h": 3600, "d": 86400}


def seconds(duration: str) -> int:
    """Convert a Prometheus duration, such as 1h30m, to seconds."""
    parts = re.findall(r"(\d+)([smhd])", duration)
    if "".join(map("".join, parts)) != duration:
        raise ValueError(f"{duration} is not a valid duration: use a value such as 30s or 5m")
    return sum(int(number) * UNITS[unit] for number, unit in parts)


def critical(groups: Groups) -> Iterator[Mapping[str, Any]]:
    """Yield the rules with critical severity."""
    for group in groups:
        yield from (rule for rule in group["rules"] if rule.get("labels", {}).get("severity") == "critical")


def shortened(groups: Groups, limit: str) -> Groups:
    """Return the same rules with a cap on their `for` duration."""

    def short(rule: Mapping[str, Any]) -> Mapping[str, Any]:
        return {**rule, "for": limit} if seconds(rule.get("for", "")) > seconds(limit) else rule

    return [{**group, "rules": [short(rule) for rule in group["rules"]]} for group in groups]


class _Dumper(yaml.SafeDumper):
    """A YAML dumper that marks Prometheus templates as unsafe, so that Ansible does not evaluate them."""

    def text(self, text: str) -> yaml.ScalarNode:
        return self.represent_scalar("!unsafe" if "{{" in text else "tag:yaml.org,2002:str", text)


_Dumper.add_representer(str, _Dumper.text)


def apply(lab: RunningLab, groups: Groups | None = None) -> None:
    """Deploy these rules to the site's Prometheus servers, or restore the site's own rules if there are none."""
    with TemporaryDirectory() as directory:
        options = ["--tags", "prometheus"]
        if groups:
            file = Path(directory, "rules.yml")
            file.write_text(yaml.dump({"prometheus_rules": groups}, Dumper=_Dumper), encoding="utf-8")
            options += ["-e", f"@{file}"]
        assert_succeeded(lab.play(ROOT / "playbooks/site.yml", *options))
