# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Existing firewalls on a host: what each nftables table drops, and whether it does NAT.

iptables rules, including those of Docker and ufw, also appear as nftables tables. Every table is evaluated: a packet
dropped by one table is lost even if our table accepts it.
"""

from __future__ import annotations

import glob
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from .._host.run import Failed, run

#: The `base` role replaces this file. Tables defined only here or in its includes disappear at the next boot.
CONFIG_FILE = Path("/etc/nftables.conf")
INCLUDE = re.compile(r'^\s*include\s+"([^"\n]+)"', re.MULTILINE)


def read() -> list[dict[str, Any]]:
    """Return the tables in the format of `tables`, or an empty list if nftables is not installed. Raises Failed."""
    try:
        ruleset = run(["nft", "-j", "list", "ruleset"], timeout=30).out
    except Failed as error:
        if "not installed" in str(error):
            return []
        raise
    return tables(json.loads(ruleset)["nftables"], read_replaced_config())


def read_replaced_config(file: Path = CONFIG_FILE) -> str:
    """Return the text of the file and of its includes (nft(8)), except the files that `base` also includes."""
    kept = {str(path) for path in file.parent.glob("nftables.d/*.nft")}
    texts: dict[str, str] = {}
    patterns = [file.name]
    for pattern in patterns:  # the list grows as includes are found
        for name in {*glob.glob(str(file.parent / pattern))} - kept - texts.keys():  # noqa: PTH207 - absolute
            if Path(name).is_file():
                texts[name] = Path(name).read_text(encoding="utf-8", errors="replace")
                patterns += INCLUDE.findall(texts[name])
    return "\n".join(texts.values())


def tables(ruleset: Sequence[Mapping[str, Any]], configured: str) -> list[dict[str, Any]]:
    """Return {family, name, rules, drops, translates, configured} for each table that has rules or drops by default.

    ruleset: the objects from `nft -j list ruleset` (libnftables-json(5)). drops: the hooks that drop by default.
    configured: whether the table is defined in the `configured` argument, which is the text of the rule files.
    """
    summaries = []
    for table in (item["table"] for item in ruleset if "table" in item):
        family, name = table["family"], table["name"]
        chains = {item["name"]: item for item in _table_objects(ruleset, "chain", table)}
        rules: dict[str, list[Any]] = {chain: [] for chain in chains}
        for rule in _table_objects(ruleset, "rule", table):
            rules[rule["chain"]].append(rule["expr"])
        bases = [chain for chain in chains.values() if "hook" in chain]
        drops = {
            item["hook"]
            for item in bases
            if item.get("policy") == "drop" or _drops_by_default(item["name"], rules, set())
        }
        count = sum(map(len, rules.values()))
        # A table is defined by a block or a command. The default family is ip.
        definition = rf"^\s*(add\s+)?table\s+({family}\s+){'?' * (family == 'ip')}{re.escape(name)}\s*(\{{|;|$)"
        if count or drops:
            summaries.append(
                {
                    "family": family,
                    "name": name,
                    "rules": count,
                    "drops": sorted(drops),
                    "translates": any(item["type"] == "nat" and rules[item["name"]] for item in bases),
                    "configured": bool(re.search(definition, configured, re.MULTILINE)),
                }
            )
    return summaries


def _table_objects(
    ruleset: Sequence[Mapping[str, Any]], kind: str, table: Mapping[str, Any]
) -> Iterator[Mapping[str, Any]]:
    """Return the chains or the rules of a table."""
    for item in ruleset:
        if kind in item and (item[kind]["family"], item[kind]["table"]) == (table["family"], table["name"]):
            yield item[kind]


def _drops_by_default(chain: str, rules: Mapping[str, Sequence[Any]], seen: set[str]) -> bool:
    """Return whether a chain, or a chain that it jumps to, drops everything that earlier rules did not accept.

    Conditional drop rules do not count. Kubernetes creates such rules, and they are not a default-deny firewall.
    """
    seen.add(chain)
    for expression in rules.get(chain, ()):
        verdicts = [_verdict(statement) for statement in expression]
        if None in verdicts:
            continue
        verdict, target = next((item for item in verdicts if item and item[0]), ("", ""))
        if verdict in ("accept", "return"):
            return False
        if verdict in ("drop", "reject") or (target and target not in seen and _drops_by_default(target, rules, seen)):
            return True
    return False


def _verdict(statement: Any) -> tuple[str, str] | None:
    """Return the verdict of a rule statement and its target chain, or None if the statement is a condition.

    iptables features that nftables cannot express appear as null or `xt`.
    """
    if not isinstance(statement, dict) or len(statement) != 1:
        return None
    [(kind, value)] = statement.items()
    if kind == "xt" and value.get("type") == "target":
        return value["name"].lower(), ""
    if kind in ("accept", "drop", "reject", "return"):
        return kind, ""
    if kind in ("jump", "goto"):
        return kind, value["target"]
    return ("", "") if kind in ("counter", "log") else None
