# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report the problems in a user's file, each with its cause and its fix.

A file is validated in two steps. A JSON schema checks its structure, and this module rewords the schema's errors. The
module that reads the file then checks its meaning. Each step reports all problems, not only the first.
"""

from __future__ import annotations

import codecs
import difflib
import json
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from . import limits

SCHEMAS = Path(__file__).parent / "schemas"


@dataclass(frozen=True)
class Problem:
    """One problem: its file, key and value, the cause and the fix."""

    file: str
    key: str
    value: Any
    reason: str
    fix: str

    def __str__(self) -> str:
        value = "" if self.value is None else f" ({format_value(self.value)})"
        return f"{self.file}: {self.key or 'the file'}{value}: {self.reason}; {self.fix}"


class InvalidError(ValueError):
    """A file is invalid. `problems` has all problems, and the message has a line for each, up to a limit."""

    def __init__(self, problems: Iterable[Problem]) -> None:
        self.problems = tuple(problems)
        super().__init__("\n".join(abridged([str(problem) for problem in self.problems])))


class InvalidValueError(ValueError):
    """A value does not match its type. The arguments are its key, the value, the reason and the fix."""


def abridged(lines: Sequence[str]) -> list[str]:
    """Return the first lines of a message, each of limited length, and a count of the others."""
    half = limits.PROBLEM_LENGTH // 2
    first = [f"{line[:half]} ... {line[-half:]}" if len(line) > 2 * half else line for line in lines[: limits.PROBLEMS]]
    return first + ([f"and {len(lines) - len(first)} more"] if len(lines) > len(first) else [])


def format_value(value: Any) -> str:
    """Format a value for a message, as JSON of at most 60 characters, without the login of a URL."""
    text = re.sub(r'://[^/"]*@', "://***@", json.dumps(value, default=str, ensure_ascii=False))
    return text if len(text) <= 60 else f"{text[:57]}..."


def nearest(word: Any, known: Iterable[str], what: str = "known") -> str:
    """Return the advice for an unknown word: the closest match, then all known words."""
    names = sorted(known)
    same = [name for name in names if name.lower() == str(word).lower()]
    close = same or difflib.get_close_matches(str(word), names, n=1)
    listed = f"{what}: {', '.join(names) if names else 'none'}"
    return f"did you mean {close[0]!r}? {listed}" if close else listed


def check_keys(value: Any, key: str, known: Collection[str], required: Sequence[str]) -> None:
    """Raise InvalidValueError unless a value is a mapping with all required keys and only known ones."""
    fix = f"set the keys {', '.join(required)}"
    if not isinstance(value, Mapping):
        raise InvalidValueError(key, None, "must be a mapping", fix)
    if unknown := sorted(str(name) for name in value if name not in known):
        raise InvalidValueError(f"{key}.{unknown[0]}", None, "unknown key", nearest(unknown[0], known))
    if missing := [name for name in required if name not in value]:
        raise InvalidValueError(f"{key}.{missing[0]}", None, "missing", fix)


class DuplicateKeyError(yaml.constructor.ConstructorError):
    """A mapping has a duplicate key. The message includes the key, but no value."""


class Loader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):  # type: ignore[misc]
    """A safe loader, in C if available, that rejects duplicate keys. Plain YAML loading keeps the last value."""

    def __init__(self, stream: Any) -> None:
        super().__init__(stream)
        self._checked: set[yaml.MappingNode] = set()

    def flatten_mapping(self, node: yaml.MappingNode) -> None:
        # Only the first time: merging adds the keys of `<<` to the node, and those may be overridden.
        if node not in self._checked:
            self._checked.add(node)
            seen: set[str] = set()
            for key in [key for key, _ in node.value if isinstance(key, yaml.ScalarNode)]:
                if key.value in seen:
                    raise DuplicateKeyError(None, None, f"duplicate key {key.value!r}", key.start_mark)
                seen.add(key.value)
        super().flatten_mapping(node)


def bytes_of(path: Path, file: str, limit: int = limits.FILE_BYTES) -> bytes:
    """Return the content of a file. `file` is its name in messages.

    :raises InvalidError: the file cannot be read, or is larger than `limit` bytes.
    """
    try:
        with path.open("rb") as stream:
            data = stream.read(limit + 1)
    except OSError as error:
        problem = Problem(file, "", None, f"cannot be read: {error.strerror}", "specify a readable file")
        raise InvalidError([problem]) from error
    if len(data) > limit:
        raise InvalidError([Problem(file, "", None, f"larger than {limit >> 20} MiB", "split it")])
    return data


def text_of(path: Path, file: str) -> str:
    """Return the text of a file, with Unix line endings. Raises InvalidError."""
    return decoded(bytes_of(path, file), file).replace("\r\n", "\n")


def read(path: Path, name: str | None = None) -> dict[str, Any]:
    """Read a YAML file that must contain a mapping. `name` is its name in messages.

    :raises InvalidError: the file is unreadable, invalid YAML or not a mapping, has a duplicate key or exceeds a limit.
    """
    file = name or str(path)
    text = text_of(path, file)
    try:
        limits.check_yaml(text)
        document = yaml.load(text, Loader=Loader)  # noqa: S506 -- a safe loader
    except yaml.YAMLError as error:
        raise InvalidError([yaml_problem(error, text, file)]) from error
    if not isinstance(document, dict):
        raise InvalidError([Problem(file, "", document, "must be a mapping", "write keys and values")])
    return document


def yaml_problem(error: yaml.YAMLError, text: str, file: str) -> Problem:
    """Describe an error of the YAML parser."""
    mark = getattr(error, "problem_mark", None)
    where = f"line {mark.line + 1}" if mark else ""
    if isinstance(error, limits.LimitError):
        return Problem(file, where, None, str(error.problem), "simplify the file")
    reason = describe_invalid_whitespace(text, mark) or getattr(error, "problem", None) or str(error)
    return Problem(file, where, None, f"not valid YAML: {reason}", "correct the line")


def unreadable(data: bytes, file: str) -> tuple[Problem, ...]:
    """Return why Ansible cannot read a variable file: invalid UTF-8 or YAML. Ansible reports neither file nor line."""
    text = ""
    try:
        text = _utf8(data, file)
        yaml.compose(text, Loader=yaml.SafeLoader)
    except InvalidError as error:
        return error.problems
    except yaml.YAMLError as error:
        return (yaml_problem(error, text, file),)
    return ()


def decoded(data: bytes, file: str) -> str:
    """Return the text of a file in UTF-8, or in UTF-16 with a byte-order mark, as some editors save it.

    :raises InvalidError: the file has neither encoding.
    """
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return data.decode("utf-16")
    return _utf8(data, file)


def _utf8(data: bytes, file: str) -> str:
    try:
        return data.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
        raise InvalidError([Problem(file, f"line {line}", None, "is not UTF-8", "save the file as UTF-8")]) from None


def describe_invalid_whitespace(text: str, mark: Any) -> str:
    """Describe the invalid whitespace at the parser's error position `mark`, or return an empty string."""
    before, line = ["", *text.splitlines(), "", ""][mark.line : mark.line + 2] if mark else ("", "")
    if "\t" in line[: len(line) - len(line.lstrip())]:
        return "starts with a tab, but YAML indentation must use spaces"
    return "this line or the previous one contains a non-breaking space" if "\xa0" in before + line else ""


def boolean_hint(value: bool) -> tuple[str, str]:
    """Return the reason and the fix for a boolean where a string is expected."""
    return f"YAML reads {'yes and on as true' if value else 'no and off as false'}", "quote the value"


@cache
def _validator(schema: str) -> Any:
    # Imported lazily: it is half of this module's import time, and a run does not need it after inventory validation.
    from jsonschema import Draft202012Validator  # noqa: PLC0415

    return Draft202012Validator(json.loads((SCHEMAS / f"{schema}.json").read_text(encoding="utf-8")))


def plain(value: Any) -> Any:
    """Return a copy of a variable's value in JSON's types, as a schema expects them. Dates become strings."""
    return json.loads(json.dumps(value, default=str))


def schema_problems(document: Any, schema: str, file: str) -> list[Problem]:
    """Validate a document against `schemas/<schema>.json`. The description of each leaf serves as the fix."""
    errors = _validator(schema).iter_errors(document)
    problems = [Problem(file, *details) for error in errors for details in _translate_error(error)]
    # Each error of `required` is translated to all missing keys.
    unique = {str(problem): problem for problem in problems}.values()
    return sorted(unique, key=lambda problem: [part.zfill(6) for part in re.split(r"(\d+)", problem.key)])


def _translate_error(error: Any) -> Iterator[tuple[str, Any, str, str]]:
    """Convert one jsonschema error to problems: the key, value, reason and fix of each."""
    path, value, schema = error.absolute_path, error.instance, error.schema
    key, expected = format_path(path), schema.get("description", "")
    is_name = "propertyNames" in list(error.relative_schema_path)[-2:]
    if isinstance(value, bool) and "string" in schema.get("type", ()):
        yield format_path([*path, str(value).lower()]) if is_name else key, value, *boolean_hint(value)
    elif is_name:
        yield format_path([*path, str(value)]), None, "not a valid name", expected
    elif error.validator == "additionalProperties":
        known = schema.get("properties", {})
        for name in value.keys() - known.keys():
            yield format_path([*path, str(name)]), value[name], "unknown key", nearest(name, known)
    elif error.validator == "required":
        for name in [name for name in error.validator_value if name not in value]:
            description = schema.get("properties", {}).get(name, {}).get("description", "")
            yield format_path([*path, name]), None, "missing", f"specify {description}" if description else "add it"
    elif error.validator == "enum":
        yield key, value, "not one of the possible values", nearest(value, map(str, error.validator_value), "possible")
    elif error.validator == "type":
        yield key, value, f"must be {_describe_types(error.validator_value)}", expected or "correct the value"
    elif error.validator == "uniqueItems":
        yield key, value, "contains a duplicate item", "list each item once"
    else:
        yield key, value, "not valid here", expected or error.message


_TYPES: Mapping[str, str] = {
    "object": "a mapping",
    "array": "a list",
    "string": "a string",
    "integer": "an integer",
    "boolean": "true or false",
    "null": "empty",
}


def _describe_types(types: str | list[str]) -> str:
    return " or ".join(_TYPES[name] for name in ([types] if isinstance(types, str) else types))


def format_path(path: Iterable[str | int]) -> str:
    """Format a key path, such as `pools.data.hosts[2].address`."""
    text = ""
    for part in path:
        text += f"[{part}]" if isinstance(part, int) else f".{part}" if text else str(part)
    return text
