# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about variable files: settings without effect, and values that YAML or Jinja would change.

None of these is an error, because each may be intended.
"""

from __future__ import annotations

import difflib
import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import yaml
from ansible import constants

from . import inputs
from .templates import UNSAFE_HINT

#: Top-level keys that identify another application's file, with advice on where that file belongs.
_FOREIGN = {
    "_format_version": "a decK file; list it in kong_deck_files, or declare kong_services",
    "rabbit_version": "a RabbitMQ definitions export; list it in rabbitmq_definitions_files",
}
#: Numbers whose value does not look like their spelling: octal, base 60, or with a trailing zero as in a version.
_ALTERED = re.compile(r"0[0-9]+|[0-9]+(?::[0-9]+)+|[1-9][0-9]*\.[0-9]+0")
_MUSTACHE = re.compile(r"{{{?[\w.@]+}}|{{ *_[a-z]")
_TAG = "tag:yaml.org,2002:"


@dataclass(frozen=True)
class VariableFile:
    """A file in group_vars or host_vars. `text` is empty for an encrypted file."""

    path: Path
    folder: Path
    text: str
    variables: Mapping[Any, Any]

    @property
    def entry(self) -> Path:
        """The top-level entry in the folder: this file, or the directory that contains it."""
        return self.folder / self.path.relative_to(self.folder).parts[0]

    @property
    def owner(self) -> str:
        """The group or host that the file applies to."""
        return self.entry.stem if self.entry.suffix in constants.YAML_FILENAME_EXTENSIONS else self.entry.name


def warnings(files: Sequence[VariableFile], groups: Collection[str], hosts: Collection[str]) -> Iterator[str]:
    """Yield all warnings for the files of a site."""
    words = Counter(word for file in files for word in re.findall(r"\w+", file.text))
    defined = Counter(name for file in files if file.text for name in file.variables)
    for file in files:
        for name, value in file.variables.items():
            # A variable that a template refers to is user-defined, not a typo.
            if isinstance(name, str) and (hint := _variable_hint(name, value, used=words[name] > defined[name])):
                yield f"{file.path}: {name}: {hint}"
        yield from _misparsed_values(file)
    owners: dict[tuple[Path, str], list[VariableFile]] = {}
    for file in files:
        owners.setdefault((file.folder, file.owner), []).append(file)
    for (folder, owner), owner_files in owners.items():
        kind, known = ("group", groups) if folder.name == "group_vars" else ("host", hosts)
        if owner not in known and (close := _similar_owner(owner, known, kind)):
            yield f"{owner_files[0].entry}: has no effect, the site has no {kind} {owner}; did you mean {close}?"
        yield from _overridden(owner_files)


def _variable_hint(name: str, value: Any, *, used: bool) -> str:
    option = inputs.option_of(name)
    if option is not None:
        emptied = value is None and option["type"] == "list" and option.get("default")
        return "has no items, which replaces the default; write [] if that is intended" if emptied else ""
    if name in _FOREIGN:
        return f"this file has no effect here, it is {_FOREIGN[name]}"
    close = "" if used or name.startswith("ansible_") else _similar_variable(name.lower())
    return f"did you mean {close}?" if close and close != name else ""


@cache
def _similar_variable(name: str) -> str:
    """Return the known variable that differs from a name by a typo or by its last word."""
    known = inputs.variable_names()
    close = difflib.get_close_matches(name, known, n=1, cutoff=0.9)
    shorter = name.rpartition("_")[0]
    longer = [one for one in known if "_" in name and one.rpartition("_")[0] == name]
    return next(iter(close or longer), shorter if shorter in known else "")


def _similar_owner(owner: str, known: Collection[str], kind: str) -> str:
    """Return the group or host that a file was probably meant for. Other files may belong to another inventory."""
    if kind == "host":
        return next((name for name in (owner.lower(), owner.partition(".")[0]) if name in known), "")
    prefixed = [f"{prefix}_{owner}" for prefix in ("pool", "zone", "tier") if f"{prefix}_{owner}" in known]
    return next(iter(prefixed or difflib.get_close_matches(owner.lower(), known, n=1, cutoff=0.85)), "")


def _overridden(files: Iterable[VariableFile]) -> Iterator[str]:
    """Warn about the files of one group or host that Ansible skips, and about variables that a later file replaces."""
    order = ["", *constants.YAML_FILENAME_EXTENSIONS]
    entries = {file.entry: order.index(file.entry.name.removeprefix(file.owner)) for file in files}
    read, *skipped = sorted(entries, key=entries.__getitem__)
    for entry in skipped:
        yield f"{entry}: has no effect, Ansible reads only {read}; move its variables there"
    first: dict[Any, Path] = {}
    for file in files:
        for name, value in file.variables.items() if file.entry == read else ():
            merges = constants.DEFAULT_HASH_BEHAVIOUR == "merge" and isinstance(value, dict)
            if first.setdefault(name, file.path) != file.path and not merges:
                yield f"{file.path}: {name}: replaces the whole value of {first[name]}; set it in one file"


def _misparsed_values(file: VariableFile) -> Iterator[str]:
    """Warn about values that do not reach the service as written, without showing the values."""
    root = yaml.compose(file.text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    for name, node in root.value if isinstance(root, yaml.MappingNode) else ():
        option = inputs.option_of(str(name.value)) or {}
        if option.get("type") not in ("str", "list", "dict") or "declared" in option:
            continue
        for key, scalar in _scalars(node, name.value):
            kind = scalar.tag.removeprefix(_TAG)
            if kind in ("int", "float") and _ALTERED.fullmatch(scalar.value):
                yield f"{file.path}: {key}: YAML parses this as a number and changes its digits; quote the value"
            elif option.get("verbatim") and kind == "bool" and scalar.value not in ("true", "false"):
                yield f"{file.path}: {key}: YAML parses this as a boolean; quote the value, or write true or false"
            elif option.get("verbatim") and kind == "str" and _MUSTACHE.search(scalar.value):
                yield f"{file.path}: {key}: Ansible evaluates this as Jinja; {UNSAFE_HINT}"


def _scalars(node: yaml.Node, key: str) -> Iterator[tuple[str, yaml.ScalarNode]]:
    if not node.tag.startswith(_TAG):  # !unsafe or !vault
        return
    if isinstance(node, yaml.MappingNode):
        for name, value in node.value:
            yield from _scalars(value, f"{key}.{name.value}")
    elif isinstance(node, yaml.SequenceNode):
        for number, value in enumerate(node.value):
            yield from _scalars(value, f"{key}[{number}]")
    elif isinstance(node, yaml.ScalarNode):
        yield key, node
