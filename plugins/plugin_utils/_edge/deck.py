# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""decK files, converted to the declarative format that Kong itself reads.

The two formats differ in how entities refer to each other, and decK has variables and metadata of its own. The result
has one list for each kind of entity, and every reference is by name, except those to certificates.
"""

from __future__ import annotations

import re
import uuid
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._kong.stored import KINDS, PARENTS, flat
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge import hidden
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, Problem, nearest

Entities = dict[str, list[dict[str, Any]]]

#: The kinds that may be nested in each kind.
_NESTED = {
    "services": ("routes", "plugins"),
    "routes": ("plugins",),
    "upstreams": ("targets",),
    "certificates": ("snis",),
    "consumers": ("acls", "plugins", *(kind for kind in hidden.SECRETS if kind != "certificates")),
}
_FIELDS = {"certificates": "certificate", **{kind: field for field, kind in PARENTS.items()}}
_METADATA = ("_format_version", "_transform", "_info", "_comment", "_ignore", "_workspace", "_konnect")
_VARIABLE = re.compile(r'\$\{\{-?\s*env\s+"(\w+)"\s*(?:\|\s*(toInt|toFloat|toBool)\s*)?-?\}\}')


def merged(declared: Entities, files: Iterable[Mapping[str, Any]], variables: Mapping[str, Any]) -> Entities:
    """Return Kong's entities with those of decK files added. files: {file, content}; variables: `kong_deck_env`.

    :raises InvalidError: a file has what cannot be converted, repeats an entity, or refers to a missing one.
    """
    found = [entry for one in files for entry in _read(str(one["file"]), one["content"], variables)]
    known = flat(declared)
    names = {(kind, one[KINDS[kind].key[0]]): one[KINDS[kind].key[0]] for kind in _FIELDS for one in known[kind]}
    for _, _, kind, one in found:
        if kind in _FIELDS:
            name = one[KINDS[kind].key[0]]
            names |= {(kind, name): name, (kind, one.get("id", name)): name}
    made = {kind: list(entities) for kind, entities in declared.items()}
    sources = {_key(kind, one): "the inventory" for kind in KINDS for one in known[kind]}
    for file, key, kind, given in found:
        one = _linked(given, names, file, key)
        if _key(kind, one) == _key("plugins", {"name": "prometheus"}):
            # The role enables this plugin itself, for its metrics.
            own = next((plugin for plugin in made["plugins"] if plugin["name"] == "prometheus"), {})
            made["plugins"] = [plugin for plugin in made["plugins"] if plugin is not own]
            one["config"] = {**own.get("config", {}), **one.get("config", {})}
        elif _key(kind, one) in sources:
            raise _refused(file, key, f"is also declared in {sources[_key(kind, one)]}", "keep one of them")
        sources[_key(kind, one)] = file
        made.setdefault(kind, []).append(one)
    return made


def _refused(file: str, key: str, reason: str, fix: str) -> InvalidError:
    """Values are never shown: decK files hold credentials."""
    return InvalidError([Problem(file, key, None, reason, fix)])


def _key(kind: str, entity: Mapping[str, Any]) -> tuple[str, ...]:
    return (kind, *(str(entity.get(field) or "").strip() for field in KINDS[kind].key))


def _read(file: str, document: Any, variables: Mapping[str, Any]) -> Iterator[tuple[str, str, str, dict[str, Any]]]:
    """Yield file, key, kind and entity for each entity of a document."""
    if not isinstance(document, Mapping) or str(document.get("_format_version")) != "3.0":
        fix = 'it must be "3.0"; convert an older file with `deck file convert`'
        raise _refused(file, "_format_version", "not a decK file for Kong 3", fix)
    info = document.get("_info")
    if isinstance(info, Mapping) and info.get("defaults"):
        raise _refused(file, "_info.defaults", "is not supported", "set these values on the entities")
    if document.get("_transform") is False:
        raise _refused(file, "_transform", "false is not supported", "remove it, and give passwords in clear")
    for kind, entities in document.items():
        if kind in KINDS:
            for entry in _entities(kind, _substituted(entities, variables, file, kind), {}, file, kind):
                yield (file, *entry)
        elif kind not in _METADATA and entities:
            raise _refused(file, str(kind), "is not supported", nearest(kind, KINDS, "supported"))


def _substituted(value: Any, variables: Mapping[str, Any], file: str, key: str) -> Any:
    """Replace `${{ env "DECK_X" }}`: left as it is, it would become a credential that anybody can guess."""
    if isinstance(value, Mapping):
        return {name: _substituted(one, variables, file, f"{key}.{name}") for name, one in value.items()}
    if isinstance(value, list):
        return [_substituted(one, variables, file, f"{key}[{number}]") for number, one in enumerate(value)]
    if not isinstance(value, str) or "${{" not in value:
        return value
    if "${{" in _VARIABLE.sub("", value):
        raise _refused(file, key, "has an unsupported decK template", 'only ${{ env "DECK_NAME" }} is supported')
    for name, _ in _VARIABLE.findall(value):
        if variables.get(name) is None:
            raise _refused(file, key, f"{name} has no value", "set it in kong_deck_env")
    if (whole := _VARIABLE.fullmatch(value)) and not isinstance(variables[whole[1]], str):
        return variables[whole[1]]
    if whole and whole[2]:
        raise _refused(file, key, f"{whole[1]} is a string", "give it as a number or boolean in kong_deck_env")
    return hidden.Hidden(_VARIABLE.sub(lambda found: str(variables[found[1]]), value))


def _entities(
    kind: str, given: Any, parent: Mapping[str, str], file: str, where: str
) -> Iterator[tuple[str, str, dict[str, Any]]]:
    """Yield key, kind and entity for a list of entities and for all that are nested in them."""
    if not isinstance(given or [], list):
        raise _refused(file, where, "must be a list", "write each entity after a dash")
    for number, item in enumerate(given or []):
        key, name = f"{where}[{number}]", KINDS[kind].key[0]
        entity = {"name": item} if kind == "snis" and isinstance(item, str) else item
        if not isinstance(entity, Mapping):
            raise _refused(file, key, "must be a mapping", "write the entity's keys and values")
        dropped = ("created_at", "updated_at", "_comment", "_ignore", *_NESTED.get(kind, ()))
        one = {field: value for field, value in entity.items() if field not in dropped and value is not None}
        one = hidden.fields(kind, {**one, **parent})
        if "config" in one:
            one["config"] = hidden.settings(one["config"])
        # Kong allows services and routes without a name. Here the name is the identity.
        if name not in one and kind in ("services", "routes", "certificates"):
            one[name] = one.get("id") or str(uuid.uuid5(uuid.NAMESPACE_OID, repr(sorted(one.items()))))
        for field in (name, *(("group",) if kind == "acls" else ()), *(("target",) if kind == "targets" else ())):
            if field not in one:
                raise _refused(file, f"{key}.{field}", "missing", "give it; it identifies the entity")
            one[field] = str(one[field]) if isinstance(one[field], int) else one[field]
        if kind == "basicauth_credentials" and re.fullmatch("[0-9a-f]{40}", one.get("password", "")):
            raise _refused(file, f"{key}.password", "is a hash from a dump", "give the password, as a decK variable")
        yield key, kind, one
        for below in _NESTED.get(kind, ()):
            yield from _entities(below, entity.get(below), {_FIELDS[kind]: one[name]}, file, f"{key}.{below}")


def _linked(given: Mapping[str, Any], names: Mapping[tuple[str, Any], str], file: str, key: str) -> dict[str, Any]:
    """Return an entity whose references, which decK writes as a name, an id or a mapping, are in one form."""
    one = dict(given)
    for field, kind in {**PARENTS, "certificate": "certificates", "client_certificate": "certificates"}.items():
        if field in one:
            target = one[field]
            if isinstance(target, Mapping):
                target = target.get("name") or target.get("username") or target.get("id")
            if (name := names.get((kind, str(target)))) is None:
                fix = "declare it in a decK file or in the inventory"
                raise _refused(file, f"{key}.{field}", f"there is no {KINDS[kind].title} {target}", fix)
            one[field] = {"id": name} if kind == "certificates" else name
    return one
