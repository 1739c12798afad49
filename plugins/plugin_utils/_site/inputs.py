# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of all roles, as people write them, in the form that `meta/argument_specs.yml` declares.

Ansible judges a role's variables by their specification, and for that alone it splits a text where a list belongs and
reads `no` as a truth. The role then reads what stands in the file, where `10.0.0.1` is a list of letters. So the site
plugin brings the variables into form where they enter. What only a run can know, templates and vaulted values, stays
as it is: roles read truths with `| bool` and lists with `| holdfast.platform.listed`.
"""

from __future__ import annotations

import contextlib
import re
from collections.abc import Callable, Container, Iterator, Mapping, MutableMapping, Sequence
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any

import yaml
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.template import trust_as_template

from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import ROLES, load
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import networks, quantities, templates
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import (
    InvalidError,
    Problem,
    UnfitError,
    misread,
    nearest,
    read,
)

Option = Mapping[str, Any]

#: Variables that several roles or the playbooks read, and that are in no role's specification.
_SITE: Mapping[str, Option] = {
    **{f"site_{name}": {"type": "networks"} for name in ("admin", "clients", "pod_network", "service_network")},
    **{f"site_{name}": {"type": "raw"} for name in ("adopt", "cni", "give_up", "network_policies", "ports", "secrets")},
    **{f"secrets_{name}": {"type": "raw"} for name in ("backend", "dir", "kv", "vault_password_file")},
}


def _written(value: Any, kind: type) -> Any:
    """Return the list or mapping that a text spells out, as `-e 'x=["a", "b"]'` hands it over; else the value."""
    if isinstance(value, str) and value.lstrip()[:1] in ("[", "{"):
        with contextlib.suppress(yaml.YAMLError):
            found = yaml.safe_load(value)
            return found if isinstance(found, kind) else value
    return value


def listed(value: Any) -> list[Any]:
    """Return a list as it is, and of a text its parts between commas: how inventories in INI write a list."""
    value = _written(value, list)
    if isinstance(value, str):
        return [part.strip() for part in value.split(",") if part.strip()]
    if value is None:
        return []
    return list(value) if isinstance(value, (list, tuple)) else [value]


def truth(value: Any) -> bool:
    """Return true or false for each word that Ansible knows for them. Raises TypeError for another."""
    return bool(boolean(value))


def shaped(value: Any, option: Option, key: str) -> Any:
    """Return a value in the form that an option of an argument specification declares.

    :raises UnfitError: it has none.
    """
    if _later(value):
        return value
    if "declared" in option:
        value = _checked(value, option, key)
    made = _SHAPES[option["type"]](value, option, key) if option["type"] in _SHAPES else value
    choices = option.get("choices") if option["type"] != "list" else None
    if choices and made not in choices:
        raise UnfitError(key, value, "not one of the possible values", nearest(made, map(str, choices), "possible"))
    return made


def _checked(value: Any, option: Option, key: str) -> Any:
    """Check a value against `types` of its descriptor.

    Only for an option of type int is the result converted. The role converts the others, with the filter `typed`.
    """
    if option["declared"]["type"] == "list":
        if value is None:
            raise UnfitError(key, None, "has no items", "write [] for an empty list, or remove it for the default")
        return value
    value = known = _written(value, dict)
    if isinstance(value, dict):
        # Only the key of a template can be checked now.
        fallback = option["declared"].get("values", {}).get("min", 0)
        known = {name: fallback if _later(one) else one for name, one in value.items()}
    converted = quantities.converted(known, option["declared"], key, option.get("default"))
    return converted if option["type"] == "int" else value


def _later(value: Any) -> bool:
    """Tell whether only a run can know the value: of a template, or of a vault."""
    if isinstance(value, str):
        return any(mark in value for mark in ("{{", "{%", "{#"))
    return value is not None and not isinstance(value, (bool, int, float, date, list, dict))


def _truth(value: Any, option: Option, key: str) -> bool:  # noqa: ARG001
    try:
        return truth(value)
    except TypeError:
        raise UnfitError(key, value, "neither true nor false", "write true or false") from None


def _number(value: Any, option: Option, key: str) -> int | float:
    kind = int if option["type"] == "int" else float
    with contextlib.suppress(TypeError, ValueError):
        number = kind(value)
        if not isinstance(value, bool) and number == float(value):
            return number
    raise UnfitError(key, value, f"not a {'whole ' * (kind is int)}number", "write it in digits")


def _text(value: Any, option: Option, key: str) -> Any:
    if isinstance(value, bool):
        same = [word for word in option.get("choices", ()) if word in _WORDS[value]]
        if not same:
            raise UnfitError(key, value, *misread(value))
        return trust_as_template(str(same[0]))
    if isinstance(value, (list, dict)):
        raise UnfitError(key, value, "must be a text", "write one value")
    return trust_as_template("" if value is None else str(value))  # like the texts beside it; it is no template


_WORDS = {True: ("yes", "on", "true"), False: ("no", "off", "false")}


def _list(value: Any, option: Option, key: str) -> list[Any]:
    value = _written(value, list)
    elements = option.get("elements", "raw")
    if isinstance(value, dict) or (elements == "dict" and value and not isinstance(value, list)):
        raise UnfitError(key, value, "must be a list", "write each item on a line of its own, after a dash")
    of_items = {name: one for name, one in option.items() if name != "declared"}
    # A password may hold a comma.
    items = [value] if option.get("no_log") and isinstance(value, str) else listed(value)
    return [shaped(item, {**of_items, "type": elements}, f"{key}[{number}]") for number, item in enumerate(items)]


def lines(value: Any) -> Any:
    """Return the lines of a text as a list: how files of keys are written."""
    return [line.strip() for line in value.splitlines() if line.strip()] if isinstance(value, str) else value


def words(value: Any, key: str) -> list[Any]:
    """Return a list, or the words of a text. They hold no commas but by mistake.

    :raises UnfitError: it is neither, or has a comma.
    """
    if isinstance(value, str) and "," in value:
        raise UnfitError(key, value, "a text with a comma; a list is needed", "write ['a:*', 'b:*']")
    if isinstance(value, (str, list, tuple)):
        return value.split() if isinstance(value, str) else list(value)
    raise UnfitError(key, value, "neither a list nor a text", "write each item on a line of its own, after a dash")


def _entries(value: Mapping[Any, Any], forms: Mapping[str, str], key: str) -> dict[Any, Any]:
    """Judge entries by name, each a mapping with keys of known forms."""
    made = {}
    for name, entry in value.items():
        given = entry if _later(entry) else shaped(entry, {"type": "dict"}, f"{key}.{name}")
        if not _later(given):
            if unknown := sorted(map(str, given.keys() - forms.keys())):
                raise UnfitError(f"{key}.{name}.{unknown[0]}", None, "unknown key", nearest(unknown[0], forms))
            given = {part: shaped(one, {"type": forms[part]}, f"{key}.{name}.{part}") for part, one in given.items()}
        made[name] = given
    return made


def _mapping(value: Any, option: Option, key: str) -> dict[Any, Any]:
    value = _written(value, dict)
    if not isinstance(value, dict):
        if value:
            raise UnfitError(key, value, "must be a mapping", "write names and values, a colon between them")
        return {}
    if "entries" in option:
        return _entries(value, option["entries"], key)
    known = option.get("options", {})
    return {
        name: shaped(given, known[name], f"{key}.{name}") if name in known else given for name, given in value.items()
    }


def _amount(value: Any, option: Option, key: str) -> str:  # noqa: ARG001
    """A size in bytes, or with K, M, G or T; people write `1 GB` and `20gb`, which systemd passes over."""
    found = re.fullmatch(r"\s*([0-9]+(?:\.[0-9]+)?)\s*(?:([KMGT])(?:I?B)?)?\s*", str(value).upper())
    if found is None:
        raise UnfitError(key, value, "not a size", "write it as 20G")
    return str(trust_as_template(f"{found[1]}{found[2] or ''}"))


def _networks(value: Any, option: Option, key: str) -> Any:  # noqa: ARG001
    """Netmasks and ranges in CIDR notation. A string stays a string, with commas between networks."""
    given = listed(value)
    found = [one for item in given for one in ([item] if _later(item) else networks.parse(item, key))]
    if found == given:
        return value
    return trust_as_template(",".join(found)) if isinstance(value, str) else found


_SHAPES: Mapping[str, Callable[[Any, Option, str], Any]] = {
    "bool": _truth,
    "bytes": _amount,
    "networks": _networks,
    "lines": lambda value, *_: lines(value),
    "words": lambda value, _, key: words(value, key),
    "int": _number,
    "float": _number,
    "str": _text,
    "path": _text,
    "list": _list,
    "dict": _mapping,
}


@cache
def _options(role: str) -> Mapping[str, Option]:
    """Return the options of a role's main entry point, by name, with the entries and types of its descriptor."""
    specifications = read(_roles()[role])["argument_specs"]
    service = load(check=False).services.get(role)
    described: dict[str, Mapping[str, Any]] = {}
    if service:
        verbatim = dict.fromkeys(service.verbatim, True)
        described = {"entries": service.inputs, "declared": service.types, "verbatim": verbatim}
    return {
        name: {"type": "str", **(option or {}), **{key: of[name] for key, of in described.items() if name in of}}
        for name, option in ((specifications.get("main") or {}).get("options") or {}).items()
    }


def option_of(variable: str) -> Option | None:
    """Return the specification of a role's variable; None for what is none."""
    if variable in _SITE:
        return _SITE[variable]
    parts = variable.split("_")
    roles = ["_".join(parts[:number]) for number in range(len(parts) - 1, 0, -1)]
    return next((_options(role)[variable] for role in roles if role in _roles() and variable in _options(role)), None)


@cache
def variable_names() -> Sequence[str]:
    """Return the names of all variables of roles and of the site, sorted."""
    return sorted({*_SITE, *(name for role in _roles() for name in _options(role))})


@cache
def _roles() -> Mapping[str, Path]:
    """Return the specifications of all services that have some."""
    found = {name: ROLES.parent / file for name, file in load(check=False).files.items()}
    beside = {name: file.with_name("argument_specs.yml") for name, file in found.items()}
    return {name: file for name, file in beside.items() if file.is_file()}


def _untold(option: Option) -> bool:
    """Tell whether nobody may read a value.

    Free settings may hold a password. They are not marked `no_log`: Ansible takes each value in such a mapping for a
    secret, and hides every 5 that a run prints.
    """
    free = "dict" in (option.get("type"), option.get("elements")) and not option.keys() & {
        "entries",
        "options",
        "declared",
    }
    return free or bool(option.get("no_log"))


def arrange(
    variables: MutableMapping[str, Any], file: str, key: str = "", *, own: Container[str] = (), secret: bool = False
) -> Iterator[Problem]:
    """Bring the variables of one place into form, in place, and tell what can't be.

    file, key: where they stand. own: names that can't be set there. secret: whether values must not be told.
    """
    for name, value in list(variables.items()):
        if name in own:
            yield Problem(file, f"{key}{name}", value, "the site file says this itself", "take the variable out")
        option = option_of(name) if isinstance(name, str) else None
        if option is None:
            continue
        for where in templates.broken(value, f"{key}{name}"):
            yield Problem(file, where, None, "not a valid Jinja template", templates.UNSAFE)
        try:
            made = shaped(value, option, f"{key}{name}")
        except UnfitError as error:
            where, given, reason, fix = error.args
            hidden = secret or _untold(option) or where.endswith(".password")
            yield Problem(file, where, None if hidden else given, reason, fix)
            continue
        if made is not value and made != value:  # a vaulted one can't be compared without its password
            variables[name] = made


def commented(variables: Mapping[str, Any]) -> Iterator[Problem]:
    """Tell which texts have a comment behind them, which INI files take for a part of the value."""
    for name, value in variables.items():
        if not isinstance(value, str) or not re.match(r"\S+\s+[#;]", value):
            continue
        option = option_of(name) or {}
        if option.get("type") in ("str", "path", "list") and "choices" not in option and not _untold(option):
            reason = "has a comment, which an INI file takes for a part of the value"
            yield Problem("inventory", name, value, reason, "write the comment on a line of its own")


def insist(variables: Mapping[str, Any]) -> None:
    """Judge what an ordinary inventory says of its hosts, before anything changes: no site plugin has read it.

    variables: of one host, as a task has them.

    :raises InvalidError: with every problem that was found, told once for all hosts.
    """
    if "site_directory" in variables:
        return
    problems: dict[str, Problem] = {}
    for name in variables["groups"]["all"]:
        host = dict(variables["hostvars"].raw_get(name))
        found = list(arrange(host, "inventory"))
        if "\ufeff" in name:
            file = str(host["inventory_file"])
            found.append(Problem(file, "", None, "begins with a byte-order mark", "save it without"))
        domain = host.get("site_domain")
        if not _later(domain) and re.search(r"[^\w.-]", str(domain)):
            found.append(Problem("inventory", "site_domain", domain, "no domain", "write the name alone"))
        found += commented(host)
        problems |= {str(problem): problem for problem in found}
    if problems:
        raise InvalidError(problems.values())
