# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Assemble a bundle from a role's file trees and the task's settings.

All functions are pure except `discover`, which lists the trees. The action plugin does the rendering.
"""

from __future__ import annotations

import base64
import binascii
import difflib
import fnmatch
import os
import posixpath
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

FILE_KEYS = ("owner", "group", "mode", "unit", "effect", "comments", "content", "base64", "template", "when")
COMMON_KEYS = ("owner", "group", "mode", "unit", "effect")
SOURCE_KEYS = ("content", "base64", "template")
COMMENT_PREFIXES = ("#", ";", "//", "--", "%")
EFFECTS = ("none", "reload", "restart")
DEFAULTS = {"owner": "root", "group": "root", "mode": "0644", "unit": None}
DIRECTORY_DEFAULTS = {"owner": "root", "group": "root", "mode": "0755", "unit": None, "effect": "none"}
NAME = re.compile(r"[a-z0-9][a-z0-9_-]{0,63}")
MODE = re.compile(r"[0-7]{3,4}")


class BundleError(ValueError):
    """A bundle setting is invalid. The message names the setting, the problem and the expected value."""


@dataclass(frozen=True)
class Source:
    """The source of a file's content: exactly one of template or file (paths on the controller), or data."""

    template: Path | None = None
    file: Path | None = None
    data: bytes | None = None


@dataclass(frozen=True)
class Entry:
    """A file of the bundle: its source and the attributes that are sent to the host."""

    source: Source
    want: dict[str, Any]


def discover(root: Path) -> dict[str, Source]:
    """Return {path on the host: source} for `templates/` and `files/` under a root.

    Names that start with an underscore, at any depth, are macros or template includes and are not installed. Raises
    BundleError if two sources map to the same path.
    """
    discovered: dict[str, Source] = {}
    for kind in ("templates", "files"):
        tree = root / kind
        for directory, directories, names in os.walk(tree, followlinks=True):
            directories[:] = sorted(name for name in directories if not name.startswith("_"))
            for name in sorted(names):
                if name.startswith("_"):
                    continue
                path = Path(directory, name)
                target = "/" + path.relative_to(tree).as_posix()
                source = Source(template=path) if kind == "templates" else Source(file=path)
                if kind == "templates":
                    target = target.removesuffix(".j2")
                if target in discovered:
                    other = discovered[target]
                    raise BundleError(f"{target} has two sources, {other.template or other.file} and {path}: keep one.")
                discovered[target] = source
    return discovered


def assemble(
    found: Mapping[str, Source],
    defaults: Mapping[str, Any],
    files: Mapping[str, Mapping[str, Any] | None],
    root: Path,
) -> dict[str, Entry]:
    """Combine the discovered files and the settings into {path: entry}, sorted by path.

    Patterns override the defaults in the order written, and an exact path overrides patterns. Raises BundleError.
    """
    base = {**DEFAULTS, **_checked("defaults", defaults, COMMON_KEYS)}
    exact, patterns = _split_patterns(found, files)
    entries = {}
    for path in sorted({*found, *exact}):
        settings = dict(base)
        for pattern, overrides in patterns.items():
            if fnmatch.fnmatchcase(path, pattern):
                settings.update(overrides)
        settings.update(exact.get(path, {}))
        if not _boolean(f"files[{path}].when", settings.pop("when", True)):
            continue
        source = _source(path, settings, found.get(path), root)
        entries[path] = Entry(source, attributes(path, settings) | _comments(path, settings.get("comments")))
    return entries


def directories(declared: Mapping[str, Mapping[str, Any] | None]) -> dict[str, dict[str, Any]]:
    """Return {path: attributes} for the declared directories. Raises BundleError."""
    result = {}
    for path in sorted(declared):
        settings = _checked(f"directories[{path}]", declared[path] or {}, COMMON_KEYS)
        result[_host_path("directories", path)] = attributes(path, {**DIRECTORY_DEFAULTS, **settings})
    return result


def commands(option: str, value: Iterable[Any]) -> list[list[str]]:
    """Validate and return a list of commands, each a list of arguments. Raises BundleError."""
    result = []
    for number, argv in enumerate(value):
        if not isinstance(argv, (list, tuple)) or not argv:
            raise BundleError(
                f"{option}[{number}] is {argv!r}; it must be a list of arguments, such as [nft, -c, -f, /etc/x.nft]."
            )
        result.append([str(word) for word in argv])
    return result


def name(value: str) -> str:
    """Validate and return a bundle name. Raises BundleError."""
    if not NAME.fullmatch(value):
        raise BundleError(f"name is {value!r}; it must consist of at most 64 lowercase letters, digits, - and _.")
    return value


def check_limits(options: Mapping[str, Any]) -> None:
    """Validate option dependencies and numeric ranges. Raises BundleError."""
    if options["keep"] < 1:
        raise BundleError(f"keep is {options['keep']}; at least 1 generation must be kept.")
    if options["confirm_within"] is not None and not 5 <= options["confirm_within"] <= 3600:
        raise BundleError(f"confirm_within is {options['confirm_within']}; it must be between 5 and 3600 seconds.")
    if options["activate"] and options["confirm_within"] is None:
        raise BundleError("activate requires confirm_within; to reload a unit, use effect and member instead.")
    if options["generation"] is not None and options["state"] != "rolled_back":
        raise BundleError("generation requires state: rolled_back.")


def attributes(path: str, settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return a path's attributes for the host: owner, group, mode (numeric), unit and effect. Raises BundleError."""
    mode = settings["mode"]
    if not isinstance(mode, str) or not MODE.fullmatch(mode):
        raise BundleError(f"{path}: mode is {mode!r}; it must be a quoted octal number such as '0640'.")
    unit = settings["unit"] or None
    effect = settings.get("effect") or ("restart" if unit else "none")
    if effect not in EFFECTS:
        raise BundleError(f"{path}: effect is {effect!r}; it must be one of {', '.join(EFFECTS)}.")
    if effect != "none" and not unit:
        raise BundleError(f"{path}: effect is {effect} but unit is not set; specify the unit to {effect}.")
    owner, group = (str(settings[key]) for key in ("owner", "group"))
    return {"owner": owner, "group": group, "mode": int(mode, 8), "unit": unit, "effect": effect}


def _comments(path: str, prefix: object) -> dict[str, str]:
    if prefix is None:
        return {}
    if prefix not in COMMENT_PREFIXES:
        raise BundleError(f"{path}: comments is {prefix!r}; it must be one of {' '.join(COMMENT_PREFIXES)}, in quotes.")
    return {"comments": str(prefix)}


def _split_patterns(
    discovered: Mapping[str, Source], files: Mapping[str, Mapping[str, Any] | None]
) -> tuple[dict[str, dict[str, Any]], dict[str, dict[str, Any]]]:
    """Split the settings into exact paths and patterns. A key with * ? [ is a pattern unless a source has that path."""
    exact: dict[str, dict[str, Any]] = {}
    patterns: dict[str, dict[str, Any]] = {}
    for key, declared in files.items():
        settings = _checked(f"files[{key}]", declared or {}, FILE_KEYS)
        has_source = bool(settings.keys() & SOURCE_KEYS)
        if key in discovered or not re.search(r"[*?\[]", key):
            path = _host_path("files", key)
            if path not in discovered and not has_source and _boolean(f"files[{key}].when", settings.get("when", True)):
                raise BundleError(
                    f"files[{key}]: there is no template or file with this path{_nearest(key, discovered)}, "
                    "and none of content, base64 and template is set."
                )
            exact[path] = settings
        else:
            if has_source:
                raise BundleError(f"files[{key}]: a pattern cannot define content; use an exact path.")
            patterns[key] = settings
    for pattern in patterns:
        if not any(fnmatch.fnmatchcase(path, pattern) for path in {*discovered, *exact}):
            raise BundleError(f"files[{pattern}]: the pattern matches no file of the bundle.")
    return exact, patterns


def _source(path: str, settings: Mapping[str, Any], discovered: Source | None, root: Path) -> Source:
    source_keys = [key for key in SOURCE_KEYS if settings.get(key) is not None]
    if len(source_keys) > 1:
        raise BundleError(f"files[{path}]: {' and '.join(source_keys)} are mutually exclusive.")
    if not source_keys:
        if discovered is None:
            raise BundleError(f"files[{path}]: content is empty; provide a string.")
        return discovered
    value = settings[source_keys[0]]
    if source_keys[0] == "template":
        template = root / "templates" / str(value)
        if not template.is_file():
            raise BundleError(f"files[{path}]: template {value} is not in {root / 'templates'}.")
        return Source(template=template)
    if source_keys[0] == "content":
        if not isinstance(value, str):
            raise BundleError(
                f"files[{path}]: content is a {type(value).__name__}; it must be a string (use a filter)."
            )
        return Source(data=value.encode())
    try:
        return Source(data=base64.b64decode(str(value), validate=True))
    except binascii.Error as error:
        raise BundleError(f"files[{path}]: base64 cannot be decoded: {error}.") from error


def _checked(where: str, settings: Mapping[str, Any], valid: Iterable[str]) -> dict[str, Any]:
    if not isinstance(settings, Mapping):
        raise BundleError(f"{where} must be a mapping, not {settings!r}.")
    for key in settings:
        if key not in valid:
            raise BundleError(f"{where}: unknown key {key}{_nearest(key, valid)}; valid keys are {', '.join(valid)}.")
    return dict(settings)


def _host_path(where: str, path: str) -> str:
    if not path.startswith("/") or posixpath.normpath(path) != path or path == "/":
        raise BundleError(
            f"{where}[{path}]: the path must be absolute, without . or .. components and without a trailing slash."
        )
    return path


def _nearest(key: str, valid: Iterable[str]) -> str:
    close = difflib.get_close_matches(str(key), list(valid), 1)
    return f" (did you mean {close[0]}?)" if close else ""


def _boolean(where: str, value: Any) -> bool:
    if isinstance(value, bool):
        return value
    text = str(value).lower()
    if text not in ("true", "false", "yes", "no"):
        raise BundleError(f"{where} is {value!r}; it must be true or false.")
    return text in ("true", "yes")
