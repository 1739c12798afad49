# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert role variables to the types that `meta/argument_specs.yml` declares.

Ansible validates a role's variables against their specification. It splits a string into a list and reads `no` as a
boolean, but only for that validation. The role then gets the original value, where `10.0.0.1` is a list of characters.
The site plugin therefore converts variables when it loads them. Templates and vaulted values are only known at run time
and stay unchanged, so roles read booleans with `| bool` and lists with `| holdfast.platform.listed`.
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

from .._compat.deprecated_names import DATA_LOSS_VARIABLE
from .._runs import ansible_internals
from .._services.catalogue import load
from . import distributions, networks, offsite, public_names, quantities, templates
from .problems import InvalidError, InvalidValueError, Problem, boolean_hint, nearest, read

Option = Mapping[str, Any]

#: Variables that several roles or the playbooks read, and that are in no role's specification.
_SITE: Mapping[str, Option] = {
    **{f"site_{name}": {"type": "networks"} for name in ("admin", "clients", "pod_network", "service_network")},
    **{f"site_{name}": {"type": "raw"} for name in ("adopt", "cni", "network_policies", "ports", "secrets", "sso")},
    offsite.VARIABLE: {"type": "offsite", "no_log": True},
    public_names.VARIABLE: {"type": "public_names", "no_log": True},
    "site_failover_hook": {"type": "path"},
    "site_distribution": {"type": "str", "choices": list(distributions.KNOWN)},
    **{name: {"type": "raw"} for name in ("site_confirm_data_loss", DATA_LOSS_VARIABLE)},
    **{f"secrets_{name}": {"type": "raw"} for name in ("backend", "dir", "kv", "vault_password_file")},
}


def _parse_literal(value: Any, kind: type) -> Any:
    """Parse a string that spells out a list or mapping, as from `-e 'x=["a", "b"]'`. Return other values unchanged."""
    if isinstance(value, str) and value.lstrip()[:1] in ("[", "{"):
        with contextlib.suppress(yaml.YAMLError):
            parsed = yaml.safe_load(value)
            return parsed if isinstance(parsed, kind) else value
    return value


def listed(value: Any) -> list[Any]:
    """Return a list unchanged, and split a string at commas, which is how INI inventories write lists."""
    value = _parse_literal(value, list)
    if isinstance(value, str):
        return [part.strip() for part in value.split(",") if part.strip()]
    if value is None:
        return []
    return list(value) if isinstance(value, (list, tuple)) else [value]


def to_bool(value: Any) -> bool:
    """Convert any boolean spelling that Ansible accepts. Raises TypeError for other values."""
    return bool(boolean(value))


def coerce(value: Any, option: Option, key: str) -> Any:
    """Convert a value to the type that an option of an argument specification declares.

    :raises InvalidValueError: the value cannot be converted.
    """
    if _is_deferred(value):
        return value
    if "declared" in option:
        value = _check_declared_type(value, option, key)
    result = _CONVERTERS[option["type"]](value, option, key) if option["type"] in _CONVERTERS else value
    choices = option.get("choices") if option["type"] != "list" else None
    if choices and result not in choices:
        raise InvalidValueError(
            key, value, "not one of the possible values", nearest(result, map(str, choices), "possible")
        )
    return result


def _check_declared_type(value: Any, option: Option, key: str) -> Any:
    """Check a value against `types` of its descriptor.

    The result is converted only for an option of type int. The role converts the others with the `typed` filter.
    """
    if option["declared"]["type"] == "list":
        if value is None:
            raise InvalidValueError(
                key, None, "has no items", "write [] for an empty list, or remove it to use the default"
            )
        return value
    value = checkable = _parse_literal(value, dict)
    if isinstance(value, dict):
        # If a value is a template, only its key can be checked now.
        fallback = option["declared"].get("values", {}).get("min", 0)
        checkable = {name: fallback if _is_deferred(one) else one for name, one in value.items()}
    converted = quantities.converted(checkable, option["declared"], key, option.get("default"))
    return converted if option["type"] == "int" else value


def _is_deferred(value: Any) -> bool:
    """Return whether a value is only known at run time, because it is a template or is vaulted."""
    if isinstance(value, str):
        return any(mark in value for mark in ("{{", "{%", "{#"))
    return value is not None and not isinstance(value, (bool, int, float, date, list, dict))


def _to_boolean(value: Any, option: Option, key: str) -> bool:  # noqa: ARG001
    try:
        return to_bool(value)
    except TypeError:
        raise InvalidValueError(key, value, "neither true nor false", "write true or false") from None


def _number(value: Any, option: Option, key: str) -> int | float:
    kind = int if option["type"] == "int" else float
    with contextlib.suppress(TypeError, ValueError):
        number = kind(value)
        if not isinstance(value, bool) and number == float(value):
            return number
    raise InvalidValueError(key, value, f"not a {'whole ' * (kind is int)}number", "write it in digits")


def _to_string(value: Any, option: Option, key: str) -> Any:
    if isinstance(value, bool):
        matching = [word for word in option.get("choices", ()) if word in _BOOLEAN_WORDS[value]]
        if not matching:
            raise InvalidValueError(key, value, *boolean_hint(value))
        return trust_as_template(str(matching[0]))
    if isinstance(value, (list, dict)):
        raise InvalidValueError(key, value, "must be a string", "write a single value")
    return trust_as_template("" if value is None else str(value))  # trusted like other strings; it is not a template


_BOOLEAN_WORDS = {True: ("yes", "on", "true"), False: ("no", "off", "false")}


def _list(value: Any, option: Option, key: str) -> list[Any]:
    value = _parse_literal(value, list)
    elements = option.get("elements", "raw")
    if isinstance(value, dict) or (elements == "dict" and value and not isinstance(value, list)):
        raise InvalidValueError(key, value, "must be a list", "write each item on its own line, after a dash")
    item_option = {name: one for name, one in option.items() if name != "declared"}
    # A password may contain a comma.
    items = [value] if option.get("no_log") and isinstance(value, str) else listed(value)
    return [coerce(item, {**item_option, "type": elements}, f"{key}[{number}]") for number, item in enumerate(items)]


def lines(value: Any) -> Any:
    """Split a string into a list of lines, which is the format of key files."""
    return [line.strip() for line in value.splitlines() if line.strip()] if isinstance(value, str) else value


def words(value: Any, key: str) -> list[Any]:
    """Return a list, or split a string at whitespace. A comma in the string is treated as a mistake.

    :raises InvalidValueError: the value is neither a list nor a string, or the string contains a comma.
    """
    if isinstance(value, str) and "," in value:
        raise InvalidValueError(key, value, "must be a list, not a string with a comma", "write ['a:*', 'b:*']")
    if isinstance(value, (str, list, tuple)):
        return value.split() if isinstance(value, str) else list(value)
    raise InvalidValueError(key, value, "neither a list nor a string", "write each item on its own line, after a dash")


def _entries(value: Mapping[Any, Any], forms: Mapping[str, str], key: str) -> dict[Any, Any]:
    """Validate and convert named entries. Each is a mapping whose keys have known types."""
    result = {}
    for name, entry in value.items():
        fields = entry if _is_deferred(entry) else coerce(entry, {"type": "dict"}, f"{key}.{name}")
        if not _is_deferred(fields):
            if unknown := sorted(map(str, fields.keys() - forms.keys())):
                raise InvalidValueError(f"{key}.{name}.{unknown[0]}", None, "unknown key", nearest(unknown[0], forms))
            fields = {part: coerce(one, {"type": forms[part]}, f"{key}.{name}.{part}") for part, one in fields.items()}
        result[name] = fields
    return result


def _mapping(value: Any, option: Option, key: str) -> dict[Any, Any]:
    value = _parse_literal(value, dict)
    if not isinstance(value, dict):
        if value:
            raise InvalidValueError(key, value, "must be a mapping", "write `key: value` pairs")
        return {}
    if "entries" in option:
        return _entries(value, option["entries"], key)
    suboptions = option.get("options", {})
    return {
        name: coerce(item, suboptions[name], f"{key}.{name}") if name in suboptions else item
        for name, item in value.items()
    }


def _to_size(value: Any, option: Option, key: str) -> str:  # noqa: ARG001
    """Normalize a size to bytes or a K, M, G or T suffix. Users write `1 GB` and `20gb`, which systemd ignores."""
    match = re.fullmatch(r"\s*([0-9]+(?:\.[0-9]+)?)\s*(?:([KMGT])(?:I?B)?)?\s*", str(value).upper())
    if match is None:
        raise InvalidValueError(key, value, "not a size", "write it as 20G")
    return str(trust_as_template(f"{match[1]}{match[2] or ''}"))


def _networks(value: Any, option: Option, key: str) -> Any:  # noqa: ARG001
    """Convert netmasks and ranges to CIDR notation. A string stays a string, with commas between networks."""
    items = listed(value)
    parsed = [one for item in items for one in ([item] if _is_deferred(item) else networks.parse(item, key))]
    if parsed == items:
        return value
    return trust_as_template(",".join(parsed)) if isinstance(value, str) else parsed


def _offsite(value: Any, option: Option, key: str) -> Any:  # noqa: ARG001
    parsed = _parse_literal(value, dict)
    offsite.validate(parsed, key, _is_deferred)
    return parsed


def _public_names(value: Any, option: Option, key: str) -> Any:  # noqa: ARG001
    parsed = _parse_literal(value, dict)
    public_names.validate(parsed, key, _is_deferred)
    return parsed


_CONVERTERS: Mapping[str, Callable[[Any, Option, str], Any]] = {
    "bool": _to_boolean,
    "bytes": _to_size,
    "networks": _networks,
    "offsite": _offsite,
    "public_names": _public_names,
    "lines": lambda value, *_: lines(value),
    "words": lambda value, _, key: words(value, key),
    "int": _number,
    "float": _number,
    "str": _to_string,
    "path": _to_string,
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
    """Return the specification of a role variable, or None for any other variable."""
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
    """Return the argument specification file of each service that has one."""
    services = load(check=False).services
    specifications = {name: service.directory / "meta/argument_specs.yml" for name, service in services.items()}
    return {name: file for name, file in specifications.items() if file.is_file()}


def _is_sensitive(option: Option) -> bool:
    """Return whether a value must be hidden in messages.

    Free-form settings may contain a password. They are not marked `no_log`, because Ansible would treat every value in
    such a mapping as a secret, and mask every 5 that a run prints.
    """
    structured = option.keys() & {"entries", "options", "declared"}
    free_form = "dict" in (option.get("type"), option.get("elements")) and not structured
    return free_form or bool(option.get("no_log"))


def coerce_variables(
    variables: MutableMapping[str, Any], file: str, key: str = "", *, own: Container[str] = (), secret: bool = False
) -> Iterator[Problem]:
    """Convert the variables of one source in place, and yield a problem for each invalid one.

    file, key: their location. own: names that cannot be set there. secret: whether to hide values in messages.
    """
    for name, value in list(variables.items()):
        if name in own:
            yield Problem(file, f"{key}{name}", value, "the site file already defines this", "remove the variable")
        option = option_of(name) if isinstance(name, str) else None
        if option is None:
            continue
        for where in templates.invalid_templates(value, f"{key}{name}"):
            yield Problem(file, where, None, "not a valid Jinja template", templates.UNSAFE_HINT)
        try:
            result = coerce(value, option, f"{key}{name}")
        except InvalidValueError as error:
            where, invalid, reason, fix = error.args
            hidden = secret or _is_sensitive(option) or where.endswith(".password")
            yield Problem(file, where, None if hidden else invalid, reason, fix)
            continue
        if result is not value and result != value:  # a vaulted value cannot be compared without its password
            variables[name] = result


def find_inline_comments(variables: Mapping[str, Any]) -> Iterator[Problem]:
    """Find strings with a trailing comment, which INI files treat as part of the value."""
    for name, value in variables.items():
        if not isinstance(value, str) or not re.match(r"\S+\s+[#;]", value):
            continue
        option = option_of(name) or {}
        if option.get("type") in ("str", "path", "list") and "choices" not in option and not _is_sensitive(option):
            reason = "has a comment, which an INI file treats as part of the value"
            yield Problem("inventory", name, value, reason, "move the comment to its own line")


def validate_inventory(variables: Mapping[str, Any]) -> None:
    """Validate the host variables of an ordinary inventory before anything changes, because no site plugin has.

    variables: the task variables of one host.

    :raises InvalidError: with every problem, reported once for all hosts.
    """
    if "site_directory" in variables:
        return
    problems: dict[str, Problem] = {}
    for name in variables["groups"]["all"]:
        host = dict(ansible_internals.raw_variables(variables["hostvars"], name))
        host_problems = list(coerce_variables(host, "inventory"))
        if "\ufeff" in name:
            file = str(host["inventory_file"])
            host_problems.append(Problem(file, "", None, "starts with a byte-order mark", "save the file without it"))
        domain = host.get("site_domain")
        if not _is_deferred(domain) and re.search(r"[^\w.-]", str(domain)):
            host_problems.append(
                Problem("inventory", "site_domain", domain, "not a valid domain", "write only the name")
            )
        host_problems += find_inline_comments(host)
        problems |= {str(problem): problem for problem in host_problems}
    if problems:
        raise InvalidError(problems.values())
