# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert definitions exports (from the management UI or `rabbitmqctl export_definitions`) to declared objects."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from .._host.run import Failed
from . import model
from .model import Key, Objects, Password

#: Every export includes the default user, whose password is publicly known.
SKIPPED_USERS = (*model.OWN_USERS, "guest")


def parse_exports(documents: Iterable[Mapping[str, Any]]) -> tuple[Objects, dict[str, Password]]:
    """Return the objects and passwords in the documents, each with `file` and `content`. Raises Failed."""
    objects: Objects = {}
    passwords: dict[str, Password] = {}
    files: dict[Key, str] = {}
    for document in documents:
        file = str(document["file"])
        entries = {model.identity(section, entry): entry for section, entry in _entries(file, document["content"])}
        parsed = {key: model.normalize(key[0], entry) for key, entry in entries.items()}
        for key in set(parsed) - model.transient(parsed):
            if model.vhost_of(key) == model.OWN_VHOST or model.user_of(key) in SKIPPED_USERS or model.is_built_in(key):
                continue
            if objects.setdefault(key, parsed[key]) != parsed[key]:
                raise Failed(f"{file}: {model.describe(key)} differs from the one in {files[key]}; remove one of them")
            files[key] = file
            if key[0] == "users":
                passwords[key[1]] = _password(entries[key])
    return dict(sorted(objects.items())), passwords


def _entries(file: str, content: Any) -> Iterator[tuple[str, Mapping[str, Any]]]:
    if not isinstance(content, Mapping) or not set(content) & set(model.SECTIONS):
        raise Failed(f"{file}: not a RabbitMQ definitions export: it has none of {', '.join(model.SECTIONS)}")
    # A single-vhost export names the virtual host once at the top level, or not at all.
    vhost = content.get("original_vhost_name")
    if vhost:
        yield "vhosts", {"name": str(vhost), "metadata": content.get("metadata")}
    for section in model.SECTIONS:
        entries = content.get(section) or []
        if not isinstance(entries, list):
            raise Failed(f"{file}: {section}: must be a list")
        for index, entry in enumerate(entries):
            where = f"{file}: {section}[{index}]"
            if not isinstance(entry, Mapping):
                raise Failed(f"{where}: must be a mapping")
            complete = {"vhost": vhost, "routing_key": "", **entry}
            _check(where, section, complete)
            yield section, complete


def _check(where: str, section: str, entry: Mapping[str, Any]) -> None:
    names, defaults = model.SECTIONS[section]
    for name in names:
        if name != "arguments" and not isinstance(entry.get(name), str):
            advice = "; export the whole cluster, not one virtual host" if name == "vhost" else ""
            raise Failed(f"{where}.{name}: missing, or not a string{advice}")
    for name, default in {"arguments": {}, "metadata": {}, **defaults}.items():
        value = entry.get(name)
        types: Any = {"tags": (list, str), "value": object}.get(name, type(default))
        if value not in (None, []) and not isinstance(value, types):
            raise Failed(f"{where}.{name}: must be a {type(default).__name__}, not a {type(value).__name__}")


def _password(user: Mapping[str, Any]) -> Password:
    if user.get("password_hash"):
        return model.Hash(str(user["password_hash"]), str(user.get("hashing_algorithm") or model.SHA256))
    return str(user["password"]) if user.get("password") else None
