# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a site declares in Consul and what Consul holds, in one form, and the mark by which a site knows its own.

A form is what Consul's interface takes and gives, without what is empty and what Consul computes itself. The mark is
part of the form: who declared it, and a digest of all the rest. So an object whose mark still fits was declared by this
site, and nobody has changed it since. It stands in the description; in `Meta` of a configuration entry; in the flags of
a key, which a write by anybody else sets to 0. A prepared query has no place for it: a key of the site holds the marks
of all.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from ansible_collections.holdfast.platform.plugins.module_utils._consul import entries, kv_export
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

Form = Mapping[str, Any]

#: Configuration entries in the order in which they build on each other.
ENTRIES = (
    "proxy-defaults",
    "mesh",
    "service-defaults",
    "service-resolver",
    "service-splitter",
    "service-router",
    "service-intentions",
    "ingress-gateway",
    "terminating-gateway",
    "exported-services",
)
#: The directory of the keys that Holdfast keeps for itself.
RESERVED = "holdfast/"
#: Bytes of a value: a transaction takes 512 KiB, in which it is written with four letters for three bytes.
LARGEST = 380 * 1024
_MARK = re.compile(r" ?\[holdfast (\S+) ([0-9a-f]{12})\]$")
_NAME = re.compile(r"[A-Za-z0-9_-]{1,128}")


class Key(NamedTuple):
    """What kind of object (policy, role, token, kv, or the kind of an entry), and its name."""

    kind: str
    name: str

    def __str__(self) -> str:
        """Tell it to a person."""
        return f"{self.kind} {self.name}"


@dataclass(frozen=True)
class Wishes:
    """Everything that is declared: forms with their marks. secrets: the tokens' values by the names of their keys;
    former: values that the site's secrets had, whose tokens go in any case; author: who wishes it, for the history;
    bodies: configuration entries as they were declared, which is how they are sent."""

    owner: str
    forms: Mapping[Key, Form]
    secrets: Mapping[str, str] = field(default_factory=dict, repr=False)
    former: frozenset[str] = field(default=frozenset(), repr=False)
    author: str = ""
    bodies: Mapping[Key, Form] = field(default_factory=dict)


def digest(form: Form, length: int = 12) -> str:
    """A short digest of a form, the same whatever the order of its keys."""
    return hashlib.sha256(json.dumps(form, sort_keys=True).encode()).hexdigest()[:length]


def flags(owner: str, name: str, value: str) -> int:
    """The flags of a key that the site has declared; 48 bits, which every reader of JSON keeps."""
    return int(digest({"owner": owner, "key": name, "value": value}), 16) or 1


def marked(key: Key, form: Form, owner: str) -> Form:
    """The form with the site's mark."""
    if key.kind == "kv":
        return {**form, "Flags": flags(owner, key.name, form["Value"])}
    if key.kind in ("policy", "role", "token"):
        text = f"{form.get('Description', '')} [holdfast {owner} {digest(form)}]".lstrip()
        return {**form, "Description": text}
    if key.kind == "query":
        return {**form, "Mark": f"{owner} {digest(form)}"}
    return {**form, "Meta": {**form.get("Meta", {}), "holdfast": f"{owner} {digest(form)}"}}


def plain(key: Key, form: Form) -> tuple[Form, str]:
    """The form without a mark, and who has marked it; nobody when it has none."""
    rest = dict(form)
    if key.kind in ("policy", "role", "token"):
        found = _MARK.search(rest.get("Description", ""))
        if found:
            rest["Description"] = rest["Description"][: found.start()]
        return full(rest), found[1] if found else ""
    if key.kind == "query":
        who = str(rest.pop("Mark", "")).partition(" ")[0]
        return full(rest), who
    rest["Meta"] = dict(rest.get("Meta", {}))
    mark = str(rest["Meta"].pop("holdfast", ""))
    return entries.normalized(rest), mark.partition(" ")[0]


def claimed(key: Key, form: Form, owner: str) -> bool:
    """Whether the object bears this site's mark, be it changed since or not. A key that was changed bears none."""
    return intact(key, form, owner) if key.kind == "kv" else plain(key, form)[1] == owner


def intact(key: Key, form: Form, owner: str) -> bool:
    """Whether the site has declared the object as it is, and nobody has changed it since."""
    if key.kind == "kv":
        return bool(form.get("Flags") == flags(owner, key.name, form["Value"]))
    rest, who = plain(key, form)
    return who == owner and marked(key, rest, owner) == form


def full(value: Any) -> Any:
    """A form without what is empty, at any depth: to a program in Go that is the same as what was never set."""
    if isinstance(value, Mapping):
        kept = {str(key): full(one) for key, one in value.items()}
        return {key: one for key, one in kept.items() if one not in (None, "", 0, [], {})}
    return [full(one) for one in value] if isinstance(value, (list, tuple)) else value


def entry_key(form: Form) -> Key:
    """What an entry is called; there is one of the kind `mesh`, without a name."""
    return Key(form["Kind"], form.get("Name", form["Kind"]))


def words(value: Any, where: str) -> list[str]:
    """A list of words, which a text may be as well."""
    found = value.replace(",", " ").split() if isinstance(value, str) else value or []
    if not isinstance(found, (list, tuple)) or not all(isinstance(one, str) and one for one in found):
        raise Failed(f"{where}: has to be a list of names")
    return sorted(set(found))


def text(value: Any, where: str) -> str:
    """A value of a key: a text as it is, all else as JSON."""
    if value is None:
        raise Failed(f'{where}: has no value; write "" for an empty one')
    made = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
    if len(encoded(made)) > LARGEST:
        raise Failed(f"{where}: has {len(encoded(made))} bytes, and Consul takes {LARGEST}")
    return made


def encoded(value: str) -> bytes:
    """Return the bytes of a key's value, which may be binary."""
    return value.encode(errors="surrogateescape")


def printable(value: str) -> str:
    """Return a key's value with a replacement character for each byte that is not UTF-8."""
    return encoded(value).decode(errors="replace")


def _grants(given: Mapping[str, Any], where: str, known: Iterable[str]) -> dict[str, Any]:
    """What a role or a token allows: policies, roles and services, as links."""
    unknown = sorted(set(given) - set(known))
    if unknown:
        raise Failed(f"{where}.{unknown[0]}: is not known; there are {', '.join(sorted(known))}")
    kinds = {
        "policies": ("Policies", "Name"),
        "roles": ("Roles", "Name"),
        "services": ("ServiceIdentities", "ServiceName"),
    }
    found = {
        name: [{label: one} for one in words(given[key], f"{where}.{key}")]
        for key, (name, label) in kinds.items()
        if given.get(key)
    }
    return {key: value for key, value in found.items() if value}


def _mapping(value: Any, where: str) -> Mapping[str, Any]:
    if not isinstance(value, Mapping):
        raise Failed(f"{where}: has to be a mapping")
    return value


def _policies(given: Mapping[str, Any]) -> Iterator[tuple[Key, Form]]:
    for name, one in given.items():
        where = f"policies.{name}"
        policy = _mapping(one, where)
        unknown = sorted(set(policy) - {"rules", "description"})
        if unknown or not isinstance(policy.get("rules"), str):
            raise Failed(f"{where}.{(unknown or ['rules'])[0]}: a policy has rules, a text in HCL, and a description")
        yield Key("policy", name), {"Rules": policy["rules"], "Description": policy.get("description") or ""}


def _roles(given: Mapping[str, Any]) -> Iterator[tuple[Key, Form]]:
    for name, one in given.items():
        role = dict(_mapping(one, f"roles.{name}"))
        description = role.pop("description", None) or ""
        yield (
            Key("role", name),
            {"Description": description, **_grants(role, f"roles.{name}", ("policies", "services"))},
        )


def _entries(given: Iterable[Any], intentions: Mapping[str, Any]) -> Iterator[tuple[Key, Form]]:
    for number, one in enumerate(given):
        where = f"config_entries[{number}]"
        form = entries.body(_mapping(one, where), where)
        yield entry_key(form), form
    for name, sources in intentions.items():
        where = f"intentions.{name}"
        wrong = {
            source: action for source, action in _mapping(sources, where).items() if action not in ("allow", "deny")
        }
        if wrong or not sources:
            raise Failed(f"{where}.{next(iter(wrong), '')}: name who may connect, each with allow or deny")
        listed = [{"Name": source, "Action": action} for source, action in sources.items()]
        yield Key("service-intentions", name), {"Kind": "service-intentions", "Name": name, "Sources": listed}


def _queries(given: Mapping[str, Any]) -> Iterator[tuple[Key, Form]]:
    for name, one in given.items():
        query = _mapping(one, f"queries.{name}")
        if not isinstance(query.get("Service"), Mapping) or not query["Service"].get("Service"):
            raise Failed(f"queries.{name}: needs Service, as Consul's interface takes it: {{Service: shop}}")
        unknown = sorted(set(full(query)) - {"Name", "Service", "DNS", "Template"})
        if unknown:
            raise Failed(f"queries.{name}.{unknown[0]}: cannot be declared; a query has Service, DNS and Template")
        yield Key("query", name), {**query, "Name": name}


def _kv(given: Mapping[str, Any], exports: Iterable[Mapping[str, Any]], owner: str) -> dict[Key, Form]:
    """Return the keys with their marks. One that has flags of its own keeps them, and so has no mark."""
    listed = [(f"kv.{name}", name, value, 0) for name, value in given.items()]
    listed += [
        (f"{export['file']}: {pair.key}", *pair)
        for export in exports
        for pair in kv_export.pairs(export["file"], export["content"])
        if not pair.key.startswith(RESERVED)
    ]
    forms: dict[Key, Form] = {}
    origins: dict[str, str] = {}
    for where, name, value, own_flags in listed:
        if not name or name.startswith(("/", RESERVED)):
            raise Failed(f"{where}: a key must not be empty or begin with / or {RESERVED}")
        if name in origins:
            raise Failed(f"{where}: is declared twice, also as {origins[name]}")
        key, form = Key("kv", name), {"Value": text(value, where)}
        origins[name] = where
        forms[key] = {**form, "Flags": own_flags} if own_flags else marked(key, form, owner)
    return forms


def declared(given: Mapping[str, Any], owner: str) -> Wishes:
    """Read what a module was told: policies, roles, tokens, config_entries, intentions, queries, kv, kv_exports.

    Raises Failed that names key, what is wrong and what would be right. Values of tokens are in no message.
    """
    forms = _kv(given["kv"], given.get("kv_exports", ()), owner)
    bodies: dict[Key, Form] = {}
    parts = (
        *_policies(given["policies"]),
        *_roles(given["roles"]),
        *_entries(given["config_entries"], given["intentions"]),
        *_queries(given["queries"]),
    )
    for key, form in parts:
        if key in forms:
            raise Failed(f"{key}: is declared twice")
        if key.kind in ("policy", "role") and _NAME.fullmatch(key.name) is None:
            raise Failed(f"{key}: a name has letters, digits, - and _, 128 at most")
        if key.kind in ("policy", "role", "query"):
            forms[key] = marked(key, full(form), owner)
        else:
            forms[key] = marked(key, entries.normalized(form), owner)
            bodies[key] = {**form, "Meta": forms[key]["Meta"]}
    secrets: dict[str, str] = {}
    former: set[str] = set()
    for token in given["acl_tokens"]:
        name = token["name"]
        grants = {key: token[key] for key in ("policies", "roles", "services")}
        form = {"Description": name, **_grants(grants, f"tokens.{name}", grants)}
        for number, secret in enumerate(token["secrets"]):
            key = Key("token", name if not number else f"{name} ({number + 1})")
            twin = next((other for other, value in secrets.items() if value == secret.lower()), "")
            if twin:
                raise Failed(f"tokens.{name}.secret: token {twin} has the same value; give each token its own secret")
            forms[key] = marked(key, form, owner)
            secrets[key.name] = secret.lower()
        former |= {secret.lower() for secret in token["former"]}
    retired = frozenset(former) - set(secrets.values())
    return Wishes(owner, forms, secrets, retired, str(given.get("author", "")), bodies)
