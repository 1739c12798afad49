# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read third-party files that an inventory refers to: rule files, dashboards, exports and manifests."""

from __future__ import annotations

import glob
import json
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import yaml

from . import limits
from .problems import InvalidError, Loader, Problem, text_of, yaml_problem


class _Loader(Loader):
    """Reads a lone `=`, timestamps and `53:53` as strings, and `0o644` as a number, as Kubernetes and Prometheus do."""


def _integer(loader: _Loader, node: yaml.ScalarNode) -> Any:
    return node.value if ":" in node.value else loader.construct_yaml_int(node)


for _tag in ("value", "timestamp"):
    _Loader.add_constructor(f"tag:yaml.org,2002:{_tag}", yaml.SafeLoader.construct_yaml_str)
_Loader.add_constructor("tag:yaml.org,2002:int", _integer)
_Loader.add_implicit_resolver("tag:yaml.org,2002:int", re.compile(r"0o[0-7]+$"), ["0"])


def find(patterns: Iterable[str], directory: Path, variable: str) -> list[Path]:
    """Return the files that match paths or glob patterns, without duplicates. Relative paths start at `directory`.

    :raises InvalidError: a pattern matches no file, or a file is empty, such as after a failed export. Otherwise the
        objects that the file declared would be removed.
    """
    paths: dict[Path, None] = {}
    for pattern in patterns:
        path = directory / Path(pattern).expanduser()
        matches = [path] if path.is_file() else [directory / name for name in _matches(pattern, directory)]
        files = [match for match in matches if match.is_file()]
        if not files:
            fix = f"relative paths start at {directory}"
            raise InvalidError([Problem("inventory", variable, pattern, "matches no file", fix)])
        for file in files:
            if file.stat().st_size < 16 and not text_of(file, str(file)).strip():
                fix = f"export it again, or remove it from {variable}"
                raise InvalidError([Problem(str(file), "", None, "is empty", fix)])
        paths |= dict.fromkeys(files)
    return list(paths)


def _matches(pattern: str, directory: Path) -> list[str]:
    # Path.glob takes no absolute pattern.
    return sorted(glob.glob(str(Path(pattern).expanduser()), root_dir=directory, recursive=True))  # noqa: PTH207


def parse(path: Path) -> list[Any]:
    """Return the documents of a YAML or JSON file, without the empty ones.

    :raises InvalidError: it cannot be read or parsed, or exceeds a limit.
    """
    file = str(path)
    text = text_of(path, file)
    if path.suffix.lower() == ".json":
        return [_json(text, file)] if text.strip() else []
    try:
        limits.check_yaml(text)
        return [document for document in yaml.load_all(text, Loader=_Loader) if document is not None]
    except yaml.YAMLError as error:
        raise InvalidError([yaml_problem(error, text, file)]) from None


def _json(text: str, file: str) -> Any:
    too_deep = InvalidError([Problem(file, "", None, f"nested deeper than {limits.DEPTH} levels", "flatten it")])
    try:
        document = json.loads(text)
    except json.JSONDecodeError as error:
        problem = Problem(file, f"line {error.lineno}", None, f"not valid JSON: {error.msg}", "correct the line")
        raise InvalidError([problem]) from None
    except RecursionError:
        raise too_deep from None
    level = [document]
    for _ in range(limits.DEPTH):
        nested = (one.values() if isinstance(one, dict) else one for one in level if isinstance(one, (dict, list)))
        level = [child for children in nested for child in children]
    if any(isinstance(one, (dict, list)) for one in level):
        raise too_deep
    return document
