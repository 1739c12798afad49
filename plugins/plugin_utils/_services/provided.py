# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The databases, users and secrets that applications ask for by name, as entries of the services' own variables.

A request is `<service>/<name>`. The key `provides` of that service's descriptor says what it stands for. Requests are
in a descriptor's `needs`, or in the key `create` of the entries that a service `delivers`.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from string import Template
from typing import Any

from .._site.inventory import Inventory
from .._site.problems import InvalidValueError, plain
from .catalogue import Catalogue, requested_user

SECRETS = "site_secrets"


@dataclass(frozen=True)
class Provision:
    """What a request stands for. settings: what a client needs besides the login. variables: entries by variable."""

    user: str
    secret: str
    settings: Mapping[str, str]
    variables: Mapping[str, Mapping[str, Any]]


def resolve(catalogue: Catalogue, request: str, key: str) -> Provision:
    """Return what a request stands for. key: where it is written. Raises InvalidValueError."""
    service, _, name = request.partition("/")
    refusal, offer = catalogue.refusal(request), getattr(catalogue.services.get(service), "provides", None)
    if refusal or not offer:
        raise InvalidValueError(key, request, *(refusal or ()))
    user = requested_user(request)
    # The pattern allows no character that JSON would escape.
    text = Template(json.dumps([offer.settings, offer.variables]))
    settings, variables = json.loads(text.substitute(name=name, user=user, secret=f"{service}/{user}"))
    return Provision(user, f"{service}/{user}", settings, variables | {SECRETS: {service: {user: offer.secret}}})


def complete(catalogue: Catalogue, entry: Mapping[str, Any], key: str) -> dict[str, Any]:
    """Return a delivered entry, with the `secret`, `user` and `settings` that its `create` stands for."""
    if "create" not in entry:
        return dict(entry)
    provision = resolve(catalogue, str(entry["create"]), f"{key}.create")
    return {**entry, "secret": provision.secret, "user": provision.user, "settings": provision.settings}


def deliveries(catalogue: Catalogue, inventory: Inventory) -> Iterator[tuple[str, list[dict[str, Any]]]]:
    """Yield each service whose hosts can read a list of delivered entries, and that list. Raises InvalidValueError."""
    for service in catalogue.services.values():
        if (delivery := service.delivers) and delivery.to:
            entries = plain(inventory.setting_of(service.name, delivery.variable, []))
            if not isinstance(entries, list) or not all(isinstance(entry, dict) for entry in entries):
                raise InvalidValueError(delivery.variable, None, "not a list of mappings", "start each entry with `- `")
            keyed = ((entry, f"{delivery.variable}[{number}]") for number, entry in enumerate(entries))
            yield delivery.to, [complete(catalogue, entry, key) for entry, key in keyed]


def _requests(catalogue: Catalogue, inventory: Inventory) -> Iterator[str]:
    for service in catalogue.services.values():
        if service.needs and inventory.host_names(service.name, catalogue):
            yield from service.needs
    for _, entries in deliveries(catalogue, inventory):
        yield from (entry["create"] for entry in entries if "create" in entry)


def merge(catalogue: Catalogue, inventory: Inventory, variable: str, declared: Any) -> Any:
    """Return a variable with the entries that requests add. Raises InvalidValueError if the site declares one too."""
    merged = declared
    for request in dict.fromkeys(_requests(catalogue, inventory)):
        if added := resolve(catalogue, request, "needs").variables.get(variable):
            merged = _add(merged or {}, added, variable, request, depth=2 if variable == SECRETS else 1)
    return merged


def _add(declared: Any, added: Mapping[str, Any], key: str, request: str, depth: int) -> dict[str, Any]:
    if not isinstance(declared, Mapping):
        raise InvalidValueError(key, None, "not a mapping", "write its entries by name")
    merged = dict(declared)
    for name, entry in added.items():
        if depth > 1:
            merged[name] = _add(declared.get(name) or {}, entry, f"{key}.{name}", request, depth - 1)
        elif name in declared:
            fix = "remove it, or declare the user too and write `secret` instead of `create`"
            raise InvalidValueError(f"{key}.{name}", None, f"is also created by the request {request}", fix)
        else:
            merged[name] = entry
    return merged
