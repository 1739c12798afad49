# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading what an Elasticsearch cluster keeps about itself, and bringing it to what is declared."""

from __future__ import annotations

import re
import secrets
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from http import HTTPStatus
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import Refused, Unsure
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import keys, leaving
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import plan as rules
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import (
    ALL,
    Client,
    admits,
)
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.plan import (
    KINDS,
    LEDGER_KEY,
    Key,
    Objects,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock

#: Requests side by side.
_AT_ONCE = 8
#: What a search gives at most.
USERS = 10_000


def _all(act: Callable[[Any], Any], items: Iterable[Any]) -> list[Any]:
    with ThreadPoolExecutor(_AT_ONCE) as pool:
        return list(pool.map(act, items))


def _section(client: Client, member: str, section: str) -> Objects:
    """Read all objects of a kind. Raises Failed when this Elasticsearch does not have the kind."""
    kind = KINDS[section]
    try:
        said = client.ask(member, kind.all, seconds=ALL)
    except Refused as refusal:
        if refusal.status == HTTPStatus.NOT_FOUND:
            return {}
        if refusal.status in (HTTPStatus.BAD_REQUEST, HTTPStatus.METHOD_NOT_ALLOWED):
            raise Failed(
                f"elasticsearch_{section}: this Elasticsearch has no {kind.words}s, so that none can be declared "
                f"({refusal}). The vendor's full distribution has them"
            ) from refusal
        raise
    found = {(section, name): body for name, body in kind.read(said).items()}
    if section == "settings":
        found.update({(rules.TRANSIENT, name): value for name, value in said[rules.TRANSIENT].items()})
    return found


def read(client: Client, member: str, wanted: Objects, place: Key = LEDGER_KEY) -> Objects:
    """Read all objects of the kinds that are wanted, or were declared before; and all settings."""
    live = _section(client, member, LEDGER_KEY[0])
    known = {"settings", *(section for section, _ in (*wanted, *rules.read_ledger(live, place)))} - {LEDGER_KEY[0]}
    for found in _all(lambda section: _section(client, member, section), sorted(known)):
        live.update(found)
    return live


def strangers(client: Client, member: str, passwords: Mapping[str, str]) -> list[str]:
    """Name the users who can't log in with their passwords."""
    url = client.members[member]
    known = _all(lambda name: admits(url, client.ca, name, passwords[name]), passwords)
    return [name for name, right in zip(passwords, known) if not right]


def seals(client: Client, member: str, passwords: Mapping[str, str]) -> dict[str, str]:
    """Return by user what ties a password to the hash that Elasticsearch has of it.

    A login costs a member a tenth of a second of its processor, on purpose. So a password that was tried once is known
    by its seal, until one of the two has changed. Users are left out whose hash can't be read.
    """
    query = {"size": USERS, "_source": ["username", "password"], "query": {"term": {"type": "user"}}}
    try:
        said = client.ask(member, "/.security/_search", method="POST", body=query, seconds=ALL)
    except Refused:
        return {}
    held = {hit["_source"]["username"]: hit["_source"]["password"] for hit in said["hits"]["hits"]}
    return {name: rules.seal(held[name], passwords[name]) for name in passwords if name in held}


def revoke_keys(client: Client, member: str, user: str) -> None:
    """Invalidate all API keys of a user."""
    try:
        client.ask(member, keys.PLACE, method="DELETE", body={"username": user}, seconds=ALL)
    except Refused as refusal:
        if refusal.status not in (HTTPStatus.BAD_REQUEST, HTTPStatus.NOT_FOUND):  # there are none
            raise


@contextmanager
def _without_heirs(client: Client, member: str, user: str) -> Iterator[None]:
    """Take back the API keys of a user who goes, if any does: they would go on. Before it, for a run may die after it;
    and once more, for somebody may have made one meanwhile."""
    if user:
        revoke_keys(client, member, user)
    yield
    if user:
        revoke_keys(client, member, user)


def _overlapping(refusal: Refused) -> set[str]:
    """Name the index templates that a refused one overlaps at the same priority; empty for any other refusal."""
    found = re.search(r"existing templates \[(.*?)\] with patterns .* same priority", str(refusal))
    return set(found[1].split(",")) if found else set()


def _put_templates(client: Client, member: str, found: rules.Plan) -> list[Key]:
    """Write the index templates. Returns those that must be written again after the removals.

    Elasticsearch refuses two templates with overlapping patterns and the same priority, which is what a rename needs.
    Deleting the old one first would leave new indices without a template, and is refused while a data stream uses it.
    So the new one gets the next higher priority until the old one is gone.
    """

    def put(key: Key, **changes: int) -> set[str]:
        try:
            client.ask(member, rules.where(key), method="PUT", body={**found.writes[key], **changes}, seconds=ALL)
        except Refused as refusal:
            if (others := _overlapping(refusal)) and not changes:
                return others
            raise Refused(f"{rules.told(key)}: {refusal}", refusal.status) from refusal
        return set()

    templates = [key for key in found.writes if key[0] == "index_templates"]
    obsolete = {name for section, name in found.removes if section == "index_templates"}
    # A second attempt, because another template may just have released the pattern.
    refused = [key for key, others in zip(templates, _all(put, templates)) if others]
    provisional = []
    for key in refused:
        others = put(key)
        if others - obsolete:
            raise Failed(
                f"{rules.told(key)}: its patterns overlap those of {', '.join(sorted(others - obsolete))} at the "
                "same priority; give one of them another priority"
            )
        if others:
            put(key, priority=int(found.writes[key].get("priority") or 0) + 1)
            provisional.append(key)
    return provisional


def _write(client: Client, member: str, found: rules.Plan, passwords: Mapping[str, str], live: Objects) -> None:
    """Write and remove what the plan says. Each of it may be done again."""

    def put(key: Key) -> None:
        body = found.writes[key]
        goes = key[0] == "users" and not body["enabled"] and live.get(key, {}).get("enabled")
        if key[0] == "users" and key not in live:  # nobody knows the password of one who is not to log in
            body = {**body, "password": passwords.get(key[1]) or secrets.token_urlsafe(32)}
        try:
            with _without_heirs(client, member, key[1] if goes else ""):
                client.ask(member, rules.where(key), method="PUT", body=body, seconds=ALL)
        except Refused as refusal:
            raise Refused(f"{rules.told(key)}: {refusal}", refusal.status) from refusal

    def delete(key: Key) -> None:
        try:
            with _without_heirs(client, member, key[1] if key[0] == "users" else ""):
                client.ask(member, rules.where(key), method="DELETE", seconds=ALL)
        except Refused as refusal:
            if refusal.status != HTTPStatus.NOT_FOUND:
                raise Refused(f"cannot remove {rules.told(key)}: {refusal}", refusal.status) from refusal

    if found.rejoins:
        leaving.stay(client)
    settings = {name: body for (section, name), body in found.writes.items() if section == "settings"}
    settings.update({name: None for section, name in found.removes if section == "settings"})
    if settings or found.overrides:
        body = {"persistent": settings, rules.TRANSIENT: dict.fromkeys(found.overrides)}
        client.ask(member, KINDS["settings"].place, method="PUT", body=body, seconds=ALL)
    provisional: list[Key] = []
    for section in list(KINDS)[1:]:
        if section == "index_templates":
            provisional = _put_templates(client, member, found)
        else:
            _all(put, [key for key in found.writes if key[0] == section])
    for section in reversed(list(KINDS)[1:]):
        _all(delete, [key for key in found.removes if key[0] == section])
    _all(put, provisional)


def _remember(client: Client, member: str, wanted: Objects, passwords: Mapping[str, str], place: Key) -> None:
    """Write down what is declared, and what Elasticsearch made of it. Raises Failed for what it has not kept."""
    live = read(client, member, wanted, place)
    lost = [rules.told(key) for key in wanted if key not in live]
    if lost:
        raise Failed(f"Elasticsearch was told, and does not have it: {', '.join(lost)}")
    ledger = {key: (rules.fingerprint(body), rules.fingerprint(live[key])) for key, body in wanted.items()}
    sealed = seals(client, member, passwords) if passwords else {}
    if (ledger, sealed) != (rules.read_ledger(live, place), rules.read_seals(live, place)):
        body = rules.ledger_body(ledger, sealed)
        client.ask(member, rules.where(place), method="PUT", body=body, seconds=ALL)


def reconcile(
    client: Client,
    member: str,
    wanted: Objects,
    passwords: Mapping[str, str],
    *,
    check: bool = False,
    owner: str = "",
    seconds: float = ALL,
    clock: Clock = REAL,
) -> tuple[rules.Plan, Sequence[str]]:
    """Bring the cluster to what is wanted; return what was done, and whose passwords were set. Raises Failed.

    passwords: of wanted users who may log in. owner: the service that declares it, if that is not Elasticsearch itself.
    seconds: for which it is tried again when an answer is lost, or when the cluster has just begun and can't give one.
    """
    end, first, place = clock.now() + seconds, None, rules.ledger_of(owner)
    while True:
        try:
            live = read(client, member, wanted, place)
            now = rules.plan(wanted, live, place)
            known = {name: passwords[name] for name in passwords if ("users", name) in live}
            sealed, tried = (seals(client, member, known) if known else {}), rules.read_seals(live, place)
            untried = {name: known[name] for name in known if name not in sealed or sealed[name] != tried.get(name)}
            wrong = strangers(client, member, untried)
            first = first or (now, wrong)
            if not check and (now.due or wrong or set(untried) & set(sealed)):
                _write(client, member, now, passwords, live)
                for name in wrong:
                    where = f"{rules.where(('users', name))}/_password"
                    client.ask(member, where, method="PUT", body={"password": passwords[name]}, seconds=ALL)
                _remember(client, member, wanted, passwords, place)
        except (Refused, Unsure) as error:
            passing = not isinstance(error, Refused) or error.status == HTTPStatus.SERVICE_UNAVAILABLE
            if not passing or clock.now() >= end:
                raise
            clock.sleep(1)
        else:
            return first
