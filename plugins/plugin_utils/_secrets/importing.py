# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse and validate a file of existing values, and merge them into an owner's secrets.

This module does not open a backend. Messages name secrets and line numbers, never values.
"""

from __future__ import annotations

import base64
import binascii
import contextlib
import json
import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, MutableMapping
from datetime import datetime
from typing import Any

import yaml
from cryptography import x509

from .._pki import authority
from .._site import limits, problems
from .model import Policy, Secret, SecretsError, ssh_public_key, stamp

# A NAME=value line, as shells and container engines parse it: unquoted, or quoted and possibly multiline.
# https://docs.docker.com/compose/how-tos/environment-variables/variable-interpolation/#env-file-syntax
_LINE = re.compile(
    r"""(?:export[ \t]+)?(?P<name>[A-Za-z_][A-Za-z0-9_]*)[ \t]*=
    (?:[ \t]*(?:"(?P<double>(?:[^"\\]|\\.)*)"|'(?P<single>(?:[^'\\]|\\.)*)')[ \t]*(?:[ \t]\#[^\n]*)?
    |(?P<plain>[^\n]*))\n""",
    re.VERBOSE | re.DOTALL,
)
_IGNORED = re.compile(r"(?:[ \t]*(?:#[^\n]*)?\n)*[ \t]*")  # blank lines and comments
_VARIABLE = re.compile(r"(?<!\\)(?:\\\\)*\$[A-Za-z_{($]")
_ESCAPED = {"n": "\n", "r": "\r", "t": "\t"}
# Spaces and quotes substituted by web pages and word processors. They are hard to spot, and services reject the value.
_TYPOGRAPHIC = {
    "a non-breaking or invisible space": re.compile("[\u00a0\u2007\u202f\u200b\u2060\ufeff]"),
    "typographic quotes around it": re.compile("^[\u2018-\u201f\u00ab].*[\u2018-\u201f\u00bb]$"),
}


def parse(text: str, where: str, known: Iterable[str], decrypt: Callable[[str], str]) -> dict[str, str]:
    """Return the values in a file, by path (`etcd/root`).

    text: YAML or JSON, `{owner: {name: value}}`, where values may be `!vault`; or `ETCD_ROOT=value` lines, whose names
    correspond to `known`, the paths that the site declares. decrypt: decrypts an Ansible Vault value.
    Raises SecretsError that lists every problem.
    """
    text = "\n".join([*text.splitlines(), ""])
    start = _end_of(_IGNORED, text)
    if start == len(text):
        raise SecretsError(f"{where}: is empty")
    parsed = _environment(text, where, known) if _LINE.match(text, start) else _mapping(text, where, decrypt)
    errors = [f"{path}: must be a non-empty string (quote numbers)" for path in parsed if not parsed[path]]
    if errors:
        raise SecretsError(f"{where}: {'; '.join(problems.abridged(errors))}")
    return parsed


def _environment(text: str, where: str, known: Iterable[str]) -> dict[str, str]:
    names: dict[str, list[str]] = {}
    for path in known:
        names.setdefault(path.replace("/", "_").upper(), []).append(path)
    parsed: dict[str, str] = {}
    unknown = []
    for name, value in _assignments(text, where):
        paths = names.get(name.upper(), [])
        if len(paths) != 1:
            unknown.append(f"{name} ({' or '.join(paths)}?)" if paths else name)
        elif paths[0] in parsed:
            raise SecretsError(f"{where}: {name} appears twice; keep one")
        else:
            parsed[paths[0]] = value
    if unknown:
        names_shown = ", ".join(problems.abridged(unknown))
        raise SecretsError(f"{where}: not a secret of this site: {names_shown}; the line format is OWNER_NAME=value")
    return parsed


def _assignments(text: str, where: str) -> Iterator[tuple[str, str]]:
    """Yield the name and value of each NAME=value line."""
    position = _end_of(_IGNORED, text)
    while position < len(text):
        location = f"{where}: line {text.count(chr(10), 0, position) + 1}"
        line = _LINE.match(text, position)
        if line is None:
            raise SecretsError(f"{location}: is not in the format OWNER_NAME=value")
        yield line["name"], _value(line, location)
        position = _end_of(_IGNORED, text, line.end())


def _end_of(pattern: re.Pattern[str], text: str, place: int = 0) -> int:
    match = pattern.match(text, place)
    return match.end() if match else place


def _value(line: re.Match[str], at: str) -> str:
    if line["single"] is not None:
        return line["single"].replace("\\'", "'")
    quoted = line["double"] is not None
    value = line["double"] if quoted else re.split(r"\s#", line["plain"], maxsplit=1)[0].strip()
    if not quoted and value[:1] in ("'", '"'):
        raise SecretsError(f"{at}: only a comment may follow the closing quote")
    if not quoted and value.endswith(";"):
        raise SecretsError(f"{at}: ends with a semicolon; remove it, or quote the value")
    if _VARIABLE.search(value):
        raise SecretsError(f"{at}: $ would start a variable here; put the value in single quotes")
    return re.sub(r"\\(.)", lambda match: _ESCAPED.get(match[1], match[1]), value, flags=re.DOTALL) if quoted else value


def _mapping(text: str, where: str, decrypt: Callable[[str], str]) -> dict[str, str]:
    content = _content(text, where, decrypt)
    if not isinstance(content, dict):
        raise SecretsError(f"{where}: must be a mapping of owners, each with a mapping of names to values")
    parsed: dict[str, str] = {}
    errors = []
    for owner, values in content.items():
        if not isinstance(values, dict):
            hint = " (it contains a non-breaking space; retype it)" * ("\xa0" in f"{values}")
            errors.append(f"{owner}: must be a mapping of names to values{hint}")
            continue
        for name, value in values.items():
            try:
                parsed[f"{owner}/{name}"] = value.encode().decode()  # rejects lone surrogates, which JSON allows
            except (AttributeError, UnicodeEncodeError):
                errors.append(f"{owner}/{name}: must be a non-empty string (quote numbers)")
    if errors:
        raise SecretsError(f"{where}: {'; '.join(problems.abridged(errors))}")
    return parsed


def _content(text: str, where: str, decrypt: Callable[[str], str]) -> Any:
    """Parse the contents of a JSON or YAML file."""

    def reject_duplicates(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        names = Counter(name for name, _ in pairs)
        if duplicate := next((name for name, count in names.items() if count > 1), None):
            raise SecretsError(f"{where}: the key {duplicate!r} appears twice")
        return dict(pairs)

    # Try JSON first: YAML rejects the tabs and surrogate pairs that JSON allows.
    with contextlib.suppress(json.JSONDecodeError, RecursionError):
        return json.loads(text, object_pairs_hook=reject_duplicates)

    class Loader(problems.Loader):
        """A loader that supports Ansible's tags."""

    Loader.add_constructor("!vault", lambda loader, node: decrypt(str(loader.construct_scalar(node))))
    Loader.add_constructor("!unsafe", lambda loader, node: str(loader.construct_scalar(node)))
    try:
        limits.check_yaml(text)
        return yaml.load(text, Loader=Loader)  # noqa: S506 - a safe loader
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        line = f" (line {min(mark.line + 1, text.count(chr(10)))})" if mark else ""
        if isinstance(error, (problems.DuplicateKeyError, limits.LimitError)):
            raise SecretsError(f"{where}: {error.problem}{line}") from None
        # Omit the parser's message, which quotes the text around the error.
        hint = problems.describe_invalid_whitespace(text, mark)
        cause = f"is neither YAML nor OWNER_NAME=value lines{line}"
        raise SecretsError(f"{where}: {cause}{': ' * bool(hint)}{hint}") from None


def check(values: Mapping[str, str], policies: Mapping[str, Policy | None], where: str) -> None:
    """Raise SecretsError that lists every value that is undeclared or does not match its policy's format.

    policies: the site's declarations by path; None for the parts of a CA. A value may be shorter than its policy
    requires, because it is already in use. The next generated value has the declared length.
    """
    errors = [f"{path}: not a secret of this site" for path in values if path not in policies]
    errors += [
        f"{path}: {reason}"
        for path, value in values.items()
        if path in policies and (reason := _format_error(value, policies[path]))
    ]
    if errors:
        known = f". Declared: {', '.join(sorted(policies))}" if any(path not in policies for path in values) else ""
        raise SecretsError(f"{where}: {'; '.join(problems.abridged(sorted(errors)))}{known}")


def _format_error(value: str, policy: Policy | None) -> str:
    """Return why a value does not match its policy, or an empty string."""
    if policy is None:
        return "" if value.startswith("-----BEGIN ") else "must be in PEM format"
    if policy.kind == "issued":
        return "is created by its service, and cannot be imported"
    if policy.kind == "ssh_key":
        try:
            ssh_public_key(value)
        except SecretsError:
            return "must be an SSH private key without a passphrase"
        return ""
    if policy.kind in ("ec_key", "ca"):
        return "" if _is_pem(value, certificate=policy.kind == "ca") else f"must be PEM ({_PEM[policy.kind]})"
    if any(ord(char) < 32 or ord(char) == 127 for char in value):
        return "contains a line break or another control character"
    if typeset := next((description for description, form in _TYPOGRAPHIC.items() if form.search(value)), None):
        return f"has {typeset}, as if copied from a web page; retype it"
    if policy.alphabet == "hex" and re.fullmatch("[0-9a-fA-F]+", value) is None:
        return "must be hexadecimal (alphabet: hex)"
    if policy.alphabet == "uuid" and re.fullmatch("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}", value) is None:
        return "must be a UUID (alphabet: uuid)"
    if policy.alphabet == "bootstrap" and re.fullmatch(r"[a-z0-9]{6}\.[a-z0-9]{16}", value) is None:
        return "must be a Kubernetes bootstrap token, such as abcdef.0123456789abcdef (alphabet: bootstrap)"
    if policy.alphabet == "base64":
        try:
            base64.b64decode(value, validate=True)
        except binascii.Error:
            return "must be base64 (alphabet: base64)"
    return ""


_PEM = {"ec_key": "a private key", "ca": "a private key, then its certificate"}


def _is_pem(value: str, *, certificate: bool) -> bool:
    try:
        authority.public_key_pem(value)
        return not certificate or bool(x509.load_pem_x509_certificates(value.encode()))
    except (authority.PkiError, ValueError):
        return False


def merge_values(
    held: MutableMapping[str, Secret],
    owner: str,
    values: Mapping[str, str],
    policies: Mapping[str, Policy | None],
    now: datetime,
) -> tuple[list[str], list[str]]:
    """Merge an owner's values (by name), with the declared policies. Returns the created and the replaced paths.

    Raises SecretsError for a secret that is being rotated, because its versions must keep matching the journal.
    """
    created: list[str] = []
    replaced: list[str] = []
    for name, value in sorted(values.items()):
        path, before = f"{owner}/{name}", held.get(name)
        if before is not None and before.current == value:
            continue
        if before is not None and before.journal:
            raise SecretsError(
                f"{path}: a rotation is in progress ('{before.journal.phase}' done); finish or abort it, then import"
            )
        (created if before is None else replaced).append(path)
        held[name] = Secret(
            current=value, created=stamp(now), policy=policies[path], slot=before.slot if before else Secret.slot
        )
    return created, replaced
