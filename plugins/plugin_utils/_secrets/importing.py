# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values that come from elsewhere: reading a file of them, and what an import makes of an owner's secrets.

Nothing here opens a store. Messages name secrets and lines, never a value.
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

from ansible_collections.holdfast.platform.plugins.plugin_utils._pki import authority
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import (
    Policy,
    Secret,
    SecretsError,
    ssh_public_key,
    stamp,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import limits, problems

# A line NAME=value, as shells and container engines read it: quoted, perhaps over several lines, or as it stands.
# https://docs.docker.com/compose/how-tos/environment-variables/variable-interpolation/#env-file-syntax
_LINE = re.compile(
    r"""(?:export[ \t]+)?(?P<name>[A-Za-z_][A-Za-z0-9_]*)[ \t]*=
    (?:[ \t]*(?:"(?P<double>(?:[^"\\]|\\.)*)"|'(?P<single>(?:[^'\\]|\\.)*)')[ \t]*(?:[ \t]\#[^\n]*)?
    |(?P<plain>[^\n]*))\n""",
    re.VERBOSE | re.DOTALL,
)
_NOTHING = re.compile(r"(?:[ \t]*(?:#[^\n]*)?\n)*[ \t]*")  # empty lines and comments
_VARIABLE = re.compile(r"(?<!\\)(?:\\\\)*\$[A-Za-z_{($]")
_ESCAPED = {"n": "\n", "r": "\r", "t": "\t"}
# What web pages and word processors make of spaces and quotes: hard to see, and no service takes it for the same.
_TYPESET = {
    "a non-breaking or invisible space": re.compile("[\u00a0\u2007\u202f\u200b\u2060\ufeff]"),
    "typographic quotes around it": re.compile("^[\u2018-\u201f\u00ab].*[\u2018-\u201f\u00bb]$"),
}


def parse(text: str, where: str, known: Iterable[str], decrypt: Callable[[str], str]) -> dict[str, str]:
    """The values of a file, by path (`etcd/root`).

    text: YAML or JSON, `{owner: {name: value}}`, with values that may be `!vault`; or lines `ETCD_ROOT=value`, whose
    names are those of `known`, the paths that the site declares. decrypt: opens a value of Ansible Vault.
    Raises SecretsError that names everything which is not right.
    """
    text = "\n".join([*text.splitlines(), ""])
    begin = _end_of(_NOTHING, text)
    if begin == len(text):
        raise SecretsError(f"{where}: holds nothing")
    found = _environment(text, where, known) if _LINE.match(text, begin) else _mapping(text, where, decrypt)
    wrong = [f"{path}: has to be a text that is not empty (quote numbers)" for path in found if not found[path]]
    if wrong:
        raise SecretsError(f"{where}: {'; '.join(problems.abridged(wrong))}")
    return found


def _environment(text: str, where: str, known: Iterable[str]) -> dict[str, str]:
    names: dict[str, list[str]] = {}
    for path in known:
        names.setdefault(path.replace("/", "_").upper(), []).append(path)
    found: dict[str, str] = {}
    unknown = []
    for name, value in _assignments(text, where):
        paths = names.get(name.upper(), [])
        if len(paths) != 1:
            unknown.append(f"{name} ({' or '.join(paths)}?)" if paths else name)
        elif paths[0] in found:
            raise SecretsError(f"{where}: {name} stands there twice; keep one")
        else:
            found[paths[0]] = value
    if unknown:
        names_shown = ", ".join(problems.abridged(unknown))
        raise SecretsError(f"{where}: no secret of this site: {names_shown}; a line is OWNER_NAME=value")
    return found


def _assignments(text: str, where: str) -> Iterator[tuple[str, str]]:
    """Give the names and values of lines NAME=value."""
    place = _end_of(_NOTHING, text)
    while place < len(text):
        at = f"{where}: line {text.count(chr(10), 0, place) + 1}"
        line = _LINE.match(text, place)
        if line is None:
            raise SecretsError(f"{at}: is no line OWNER_NAME=value")
        yield line["name"], _value(line, at)
        place = _end_of(_NOTHING, text, line.end())


def _end_of(pattern: re.Pattern[str], text: str, place: int = 0) -> int:
    found = pattern.match(text, place)
    return found.end() if found else place


def _value(line: re.Match[str], at: str) -> str:
    if line["single"] is not None:
        return line["single"].replace("\\'", "'")
    quoted = line["double"] is not None
    value = line["double"] if quoted else re.split(r"\s#", line["plain"], maxsplit=1)[0].strip()
    if not quoted and value[:1] in ("'", '"'):
        raise SecretsError(f"{at}: after the closing quote a comment may follow, and nothing else")
    if not quoted and value.endswith(";"):
        raise SecretsError(f"{at}: ends with a semicolon; take it away, or put the value into quotes")
    if _VARIABLE.search(value):
        raise SecretsError(f"{at}: a $ begins a variable there; put the value into single quotes")
    return re.sub(r"\\(.)", lambda one: _ESCAPED.get(one[1], one[1]), value, flags=re.DOTALL) if quoted else value


def _mapping(text: str, where: str, decrypt: Callable[[str], str]) -> dict[str, str]:
    content = _content(text, where, decrypt)
    if not isinstance(content, dict):
        raise SecretsError(f"{where}: has to be a mapping of owners, each with a mapping of names to values")
    found: dict[str, str] = {}
    wrong = []
    for owner, values in content.items():
        if not isinstance(values, dict):
            odd = " (it has a non-breaking space; type it again)" * ("\xa0" in f"{values}")
            wrong.append(f"{owner}: has to be a mapping of names to values{odd}")
            continue
        for name, value in values.items():
            try:
                found[f"{owner}/{name}"] = value.encode().decode()  # not with half a character, as JSON may have it
            except (AttributeError, UnicodeEncodeError):
                wrong.append(f"{owner}/{name}: has to be a text that is not empty (quote numbers)")
    if wrong:
        raise SecretsError(f"{where}: {'; '.join(problems.abridged(wrong))}")
    return found


def _content(text: str, where: str, decrypt: Callable[[str], str]) -> Any:
    """What a file of JSON or YAML holds."""

    def once(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        names = Counter(name for name, _ in pairs)
        if twice := next((name for name, count in names.items() if count > 1), None):
            raise SecretsError(f"{where}: the key {twice!r} stands here twice")
        return dict(pairs)

    # JSON first: YAML does not take its tabs and surrogate pairs.
    with contextlib.suppress(json.JSONDecodeError, RecursionError):
        return json.loads(text, object_pairs_hook=once)

    class Loader(problems.Loader):
        """Knows Ansible's own values."""

    Loader.add_constructor("!vault", lambda loader, node: decrypt(str(loader.construct_scalar(node))))
    Loader.add_constructor("!unsafe", lambda loader, node: str(loader.construct_scalar(node)))
    try:
        limits.check_yaml(text)
        return yaml.load(text, Loader=Loader)  # noqa: S506 - a safe loader
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        line = f" (line {min(mark.line + 1, text.count(chr(10)))})" if mark else ""
        if isinstance(error, (problems.TwiceError, limits.LimitError)):
            raise SecretsError(f"{where}: {error.problem}{line}") from None
        # The parser's own message quotes the text around the fault.
        odd = problems.odd_space(text, mark)
        what = f"is neither YAML nor lines OWNER_NAME=value{line}"
        raise SecretsError(f"{where}: {what}{': ' * bool(odd)}{odd}") from None


def check(values: Mapping[str, str], policies: Mapping[str, Policy | None], where: str) -> None:
    """Raise SecretsError that names every value which nothing declares, or which is not of its policy's shape.

    policies: what the site declares, by path; None for the parts of a CA. A shorter value than the policy's is taken:
    it is in use, and its successor will be of the right length.
    """
    wrong = [f"{path}: no secret of this site" for path in values if path not in policies]
    wrong += [
        f"{path}: {reason}"
        for path, value in values.items()
        if path in policies and (reason := _shape(value, policies[path]))
    ]
    if wrong:
        known = f". Known are {', '.join(sorted(policies))}" if any(path not in policies for path in values) else ""
        raise SecretsError(f"{where}: {'; '.join(problems.abridged(sorted(wrong)))}{known}")


def _shape(value: str, policy: Policy | None) -> str:
    """What is wrong with a value; empty when nothing is."""
    if policy is None:
        return "" if value.startswith("-----BEGIN ") else "has to be in PEM form"
    if policy.kind == "ssh_key":
        try:
            ssh_public_key(value)
        except SecretsError:
            return "has to be a private key of SSH without a passphrase"
        return ""
    if policy.kind in ("ec_key", "ca"):
        return "" if _is_pem(value, certificate=policy.kind == "ca") else f"has to be PEM ({_PEM[policy.kind]})"
    if any(ord(letter) < 32 or ord(letter) == 127 for letter in value):
        return "holds a line end or another control character"
    if typeset := next((what for what, form in _TYPESET.items() if form.search(value)), None):
        return f"has {typeset}, as copied from a page; type it anew"
    if policy.alphabet == "hex" and re.fullmatch("[0-9a-fA-F]+", value) is None:
        return "has to be of hexadecimal digits (alphabet: hex)"
    if policy.alphabet == "uuid" and re.fullmatch("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}", value) is None:
        return "has to be a UUID (alphabet: uuid)"
    if policy.alphabet == "bootstrap" and re.fullmatch(r"[a-z0-9]{6}\.[a-z0-9]{16}", value) is None:
        return "has to be a token of Kubernetes, such as abcdef.0123456789abcdef (alphabet: bootstrap)"
    if policy.alphabet == "base64":
        try:
            base64.b64decode(value, validate=True)
        except binascii.Error:
            return "has to be base64 (alphabet: base64)"
    return ""


_PEM = {"ec_key": "a private key", "ca": "a private key, then its certificate"}


def _is_pem(value: str, *, certificate: bool) -> bool:
    try:
        authority.public_part(value)
        return not certificate or bool(x509.load_pem_x509_certificates(value.encode()))
    except (authority.PkiError, ValueError):
        return False


def take_in(
    held: MutableMapping[str, Secret],
    owner: str,
    values: Mapping[str, str],
    policies: Mapping[str, Policy | None],
    now: datetime,
) -> tuple[list[str], list[str]]:
    """Put an owner's values (by name) in, with the declared policies. Returns the paths that are made, and replaced.

    Raises SecretsError for a secret whose rotation is under way: its versions have to stay what the journal says.
    """
    made: list[str] = []
    replaced: list[str] = []
    for name, value in sorted(values.items()):
        path, before = f"{owner}/{name}", held.get(name)
        if before is not None and before.current == value:
            continue
        if before is not None and before.journal:
            raise SecretsError(
                f"{path}: its rotation is under way ('{before.journal.phase}' done); finish or abort it, then import"
            )
        (made if before is None else replaced).append(path)
        held[name] = Secret(
            current=value, created=stamp(now), policy=policies[path], slot=before.slot if before else Secret.slot
        )
    return made, replaced
