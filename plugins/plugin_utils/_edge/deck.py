# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert decK files to Kong's native declarative format.

The two formats differ in how entities reference each other, and decK has its own variables and metadata. The result
has one list for each entity kind. All references are by name, except those to certificates.
"""

from __future__ import annotations

import re
import uuid
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ...module_utils._kong.planner import KINDS, PARENTS, flatten
from .._site.problems import InvalidError, Problem, nearest
from . import redaction

Entities = dict[str, list[dict[str, Any]]]

#: The kinds that may be nested in each kind.
_NESTED = {
    "services": ("routes", "plugins"),
    "routes": ("plugins",),
    "upstreams": ("targets",),
    "certificates": ("snis",),
    "consumers": ("acls", "plugins", *(kind for kind in redaction.SECRET_FIELDS if kind != "certificates")),
}
_FIELDS = {"certificates": "certificate", **{kind: field for field, kind in PARENTS.items()}}
_METADATA = ("_format_version", "_transform", "_info", "_comment", "_ignore", "_workspace", "_konnect")
_VARIABLE = re.compile(r'\$\{\{-?\s*env\s+"(\w+)"\s*(?:\|\s*(toInt|toFloat|toBool)\s*)?-?\}\}')


def merge(declared: Entities, files: Iterable[Mapping[str, Any]], variables: Mapping[str, Any]) -> Entities:
    """Return Kong's entities with those of decK files added. files: {file, content}; variables: `kong_deck_env`.

    :raises InvalidError: a file has unsupported content, duplicates an entity, or references a missing one.
    """
    entries = [entry for item in files for entry in _read(str(item["file"]), item["content"], variables)]
    inventory_entities = flatten(declared)
    names = {
        (kind, item[KINDS[kind].key[0]]): item[KINDS[kind].key[0]]
        for kind in _FIELDS
        for item in inventory_entities[kind]
    }
    for _, _, kind, item in entries:
        if kind in _FIELDS:
            name = item[KINDS[kind].key[0]]
            names |= {(kind, name): name, (kind, item.get("id", name)): name}
    result = {kind: list(entities) for kind, entities in declared.items()}
    sources = {_key(kind, item): "the inventory" for kind in KINDS for item in inventory_entities[kind]}
    for file, key, kind, raw_entity in entries:
        item = _resolve_references(raw_entity, names, file, key)
        if _key(kind, item) == _key("plugins", {"name": "prometheus"}):
            # The role enables this plugin itself, for its metrics.
            builtin_plugin = next((plugin for plugin in result["plugins"] if plugin["name"] == "prometheus"), {})
            result["plugins"] = [plugin for plugin in result["plugins"] if plugin is not builtin_plugin]
            item["config"] = {**builtin_plugin.get("config", {}), **item.get("config", {})}
        elif _key(kind, item) in sources:
            raise _invalid(file, key, f"is also declared in {sources[_key(kind, item)]}", "keep one of them")
        sources[_key(kind, item)] = file
        result.setdefault(kind, []).append(item)
    return result


def _invalid(file: str, key: str, reason: str, fix: str) -> InvalidError:
    """Return an error without the value, because decK files contain credentials."""
    return InvalidError([Problem(file, key, None, reason, fix)])


def _key(kind: str, entity: Mapping[str, Any]) -> tuple[str, ...]:
    return (kind, *(str(entity.get(field) or "").strip() for field in KINDS[kind].key))


def _read(file: str, document: Any, variables: Mapping[str, Any]) -> Iterator[tuple[str, str, str, dict[str, Any]]]:
    """Yield file, key, kind and entity for each entity of a document."""
    if not isinstance(document, Mapping) or str(document.get("_format_version")) != "3.0":
        fix = 'it must be "3.0"; convert an older file with `deck file convert`'
        raise _invalid(file, "_format_version", "not a decK file for Kong 3", fix)
    info = document.get("_info")
    if isinstance(info, Mapping) and info.get("defaults"):
        raise _invalid(file, "_info.defaults", "is not supported", "set these values on the entities")
    if document.get("_transform") is False:
        raise _invalid(file, "_transform", "false is not supported", "remove it, and use plaintext passwords")
    for kind, entities in document.items():
        if kind in KINDS:
            for entry in _walk_entities(kind, _substitute_variables(entities, variables, file, kind), {}, file, kind):
                yield (file, *entry)
        elif kind not in _METADATA and entities:
            raise _invalid(file, str(kind), "is not supported", nearest(kind, KINDS, "supported"))


def _substitute_variables(value: Any, variables: Mapping[str, Any], file: str, key: str) -> Any:
    """Substitute `${{ env "DECK_X" }}`. Otherwise the literal text would become a guessable credential."""
    if isinstance(value, Mapping):
        return {name: _substitute_variables(item, variables, file, f"{key}.{name}") for name, item in value.items()}
    if isinstance(value, list):
        return [_substitute_variables(item, variables, file, f"{key}[{number}]") for number, item in enumerate(value)]
    if not isinstance(value, str) or "${{" not in value:
        return value
    if "${{" in _VARIABLE.sub("", value):
        raise _invalid(file, key, "has an unsupported decK template", 'only ${{ env "DECK_NAME" }} is supported')
    for name, _ in _VARIABLE.findall(value):
        if variables.get(name) is None:
            raise _invalid(file, key, f"{name} has no value", "set it in kong_deck_env")
    if (full_match := _VARIABLE.fullmatch(value)) and not isinstance(variables[full_match[1]], str):
        return variables[full_match[1]]
    if full_match and full_match[2]:
        raise _invalid(file, key, f"{full_match[1]} is a string", "set it to a number or boolean in kong_deck_env")
    return redaction.Hidden(_VARIABLE.sub(lambda match: str(variables[match[1]]), value))


def _walk_entities(
    kind: str, items: Any, parent: Mapping[str, str], file: str, parent_key: str
) -> Iterator[tuple[str, str, dict[str, Any]]]:
    """Yield key, kind and entity for each entity in a list, including nested entities."""
    if not isinstance(items or [], list):
        raise _invalid(file, parent_key, "must be a list", "start each entity with a dash")
    for number, item in enumerate(items or []):
        key, name = f"{parent_key}[{number}]", KINDS[kind].key[0]
        entity = {"name": item} if kind == "snis" and isinstance(item, str) else item
        if not isinstance(entity, Mapping):
            raise _invalid(file, key, "must be a mapping", "write the entity's keys and values")
        dropped = ("created_at", "updated_at", "_comment", "_ignore", *_NESTED.get(kind, ()))
        cleaned = {field: value for field, value in entity.items() if field not in dropped and value is not None}
        cleaned = redaction.mark_fields(kind, {**cleaned, **parent})
        if "config" in cleaned:
            cleaned["config"] = redaction.mark_settings(cleaned["config"])
        # Kong allows unnamed services and routes, but this code identifies entities by name.
        if name not in cleaned and kind in ("services", "routes", "certificates"):
            cleaned[name] = cleaned.get("id") or str(uuid.uuid5(uuid.NAMESPACE_OID, repr(sorted(cleaned.items()))))
        for field in (name, *(("group",) if kind == "acls" else ()), *(("target",) if kind == "targets" else ())):
            if field not in cleaned:
                raise _invalid(file, f"{key}.{field}", "missing", "set it; it identifies the entity")
            cleaned[field] = str(cleaned[field]) if isinstance(cleaned[field], int) else cleaned[field]
        if kind == "basicauth_credentials" and re.fullmatch("[0-9a-f]{40}", cleaned.get("password", "")):
            raise _invalid(file, f"{key}.password", "is a hash from a dump", "pass the password in a decK variable")
        yield key, kind, cleaned
        for child_kind in _NESTED.get(kind, ()):
            yield from _walk_entities(
                child_kind, entity.get(child_kind), {_FIELDS[kind]: cleaned[name]}, file, f"{key}.{child_kind}"
            )


def _resolve_references(
    entity: Mapping[str, Any], names: Mapping[tuple[str, Any], str], file: str, key: str
) -> dict[str, Any]:
    """Return an entity with normalized references. decK writes a reference as a name, an ID or a mapping."""
    result = dict(entity)
    for field, kind in {**PARENTS, "certificate": "certificates", "client_certificate": "certificates"}.items():
        if field in result:
            target = result[field]
            if isinstance(target, Mapping):
                target = target.get("name") or target.get("username") or target.get("id")
            if (name := names.get((kind, str(target)))) is None:
                fix = "declare it in a decK file or in the inventory"
                raise _invalid(file, f"{key}.{field}", f"there is no {KINDS[kind].title} {target}", fix)
            result[field] = {"id": name} if kind == "certificates" else name
    return result
