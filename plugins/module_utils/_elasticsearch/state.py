# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the settings and objects of an Elasticsearch cluster, and reconcile them with the declared state."""

from __future__ import annotations

import re
import secrets
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from http import HTTPStatus
from typing import Any

from .._cluster.members import OutcomeUnknown, Refused
from .._host.run import Failed
from .._reconcile import ledger, run
from .._reconcile.plan import Change
from . import keys, removal
from . import plan as rules
from .client import CLUSTER_TIMEOUT, Client, accepts_login, ignore_status
from .plan import KINDS, LEDGER_KEY, Key, Objects

#: Maximum number of concurrent requests.
_CONCURRENCY = 8
#: Maximum number of results of a search.
MAX_USERS = 10_000


def _parallel_map(act: Callable[[Any], Any], items: Iterable[Any]) -> list[Any]:
    with ThreadPoolExecutor(_CONCURRENCY) as pool:
        return list(pool.map(act, items))


def _send(client: Client, member: str, method: str, endpoint: str, body: object = None) -> Any:
    return client.request_member(member, endpoint, method=method, body=body, seconds=CLUSTER_TIMEOUT)


def _read_section(client: Client, member: str, section: str) -> Objects:
    """Read all objects of a kind. Raises Failed if this distribution does not support the kind."""
    kind = KINDS[section]
    try:
        response = _send(client, member, "GET", kind.listing or kind.place)
    except Refused as error:
        if error.status == HTTPStatus.NOT_FOUND:
            return {}
        if error.status in (HTTPStatus.BAD_REQUEST, HTTPStatus.METHOD_NOT_ALLOWED):
            raise Failed(
                f"elasticsearch_{section}: this Elasticsearch distribution does not support {kind.words}s, so none "
                f"can be declared ({error}). The vendor's full distribution supports them"
            ) from error
        raise
    objects = {(section, name): body for name, body in kind.read(response).items()}
    if section == "settings":
        objects.update({(rules.TRANSIENT, name): value for name, value in response[rules.TRANSIENT].items()})
    return objects


def read(client: Client, member: str, wanted: Objects, place: Key = LEDGER_KEY) -> Objects:
    """Read all settings, and all objects of the kinds that are or were declared."""
    live = _read_section(client, member, LEDGER_KEY[0])
    sections = {"settings", *(key[0] for key in (*wanted, *rules.read_ledger(live, place)))} - {LEDGER_KEY[0]}
    for objects in _parallel_map(lambda section: _read_section(client, member, section), sorted(sections)):
        live.update(objects)
    return live


def rejected_users(client: Client, member: str, passwords: Mapping[str, str]) -> list[str]:
    """Return the users whose declared password is rejected."""
    url = client.members[member]
    results = _parallel_map(lambda name: accepts_login(url, client.ca, name, passwords[name]), passwords)
    return [name for name, accepted in zip(passwords, results) if not accepted]


def password_digests(client: Client, member: str, passwords: Mapping[str, str]) -> dict[str, str]:
    """Return, by user, a digest that binds the password to its stored hash.

    By design, a login costs a member 0.1 s of CPU time. A verified password is therefore recognized by its digest until
    the password or the hash changes. Users whose hash cannot be read are omitted.
    """
    query = {"size": MAX_USERS, "_source": ["username", "password"], "query": {"term": {"type": "user"}}}
    try:
        response = _send(client, member, "POST", "/.security/_search", query)
    except Refused:
        return {}
    hashes = {hit["_source"]["username"]: hit["_source"]["password"] for hit in response["hits"]["hits"]}
    return {name: rules.password_digest(hashes[name], passwords[name]) for name in passwords if name in hashes}


def revoke_keys(client: Client, member: str, user: str) -> None:
    """Invalidate all API keys of a user."""
    with ignore_status(HTTPStatus.BAD_REQUEST, HTTPStatus.NOT_FOUND):  # there are none
        _send(client, member, "DELETE", keys.API_KEY_PATH, {"username": user})


@contextmanager
def _revoking_keys(client: Client, member: str, user: str) -> Iterator[None]:
    """Invalidate the API keys of a user, if given, around its removal, because they would otherwise stay valid.

    Do it before, in case the run is interrupted, and again after, in case a key was created in between.
    """
    if user:
        revoke_keys(client, member, user)
    yield
    if user:
        revoke_keys(client, member, user)


def _overlapping(error: Refused) -> set[str]:
    """Return the index templates that a rejected one overlaps at the same priority; empty for any other error."""
    match = re.search(r"existing templates \[(.*?)\] with patterns .* same priority", str(error))
    return set(match[1].split(",")) if match else set()


def _put_templates(client: Client, member: str, planned: rules.Plan, templates: list[Change[Key]]) -> list[Change[Key]]:
    """Write the index templates. Returns those that must be written again after the removals.

    Elasticsearch refuses two templates with overlapping patterns and the same priority, which is what a rename needs.
    Deleting the old one first would leave new indices without a template, and is refused while a data stream uses it.
    So the new one gets the next higher priority until the old one is gone.
    """

    def put(template: Change[Key], **changes: int) -> set[str]:
        try:
            _send(client, member, "PUT", rules.object_path(template.key), {**template.desired, **changes})
        except Refused as error:
            if (others := _overlapping(error)) and not changes:
                return others
            raise Refused(f"{template.name}: {error}", error.status) from error
        return set()

    obsolete = {change.key[1] for change in planned.removals if change.key[0] == "index_templates"}
    # A second attempt, because another template may just have released the pattern.
    refused = [template for template, others in zip(templates, _parallel_map(put, templates)) if others]
    provisional = []
    for template in refused:
        others = put(template)
        if others - obsolete:
            raise Failed(
                f"{template.name}: its patterns overlap those of {', '.join(sorted(others - obsolete))} "
                "at the same priority; give one of them another priority"
            )
        if others:
            put(template, priority=int(template.desired.get("priority") or 0) + 1)
            provisional.append(template)
    return provisional


def _write(client: Client, member: str, planned: rules.Plan, passwords: Mapping[str, str]) -> None:
    """Apply the plan's writes and removals, all of which are idempotent."""

    def put(change: Change[Key]) -> None:
        (section, name), body = change.key, change.desired
        disabling = section == "users" and not body["enabled"] and (change.current or {}).get("enabled")
        if section == "users" and change.current is None:  # a disabled user gets a random password
            body = {**body, "password": passwords.get(name) or secrets.token_urlsafe(32)}
        with _revoking_keys(client, member, name if disabling else ""):
            _send(client, member, "PUT", rules.object_path(change.key), body)

    def delete(change: Change[Key]) -> None:
        user = change.key[1] if change.key[0] == "users" else ""
        with ignore_status(HTTPStatus.NOT_FOUND), _revoking_keys(client, member, user):
            _send(client, member, "DELETE", rules.object_path(change.key))

    def label(change: Change[Key]) -> str:
        return f"cannot remove {change.name}" if change.desired is None else change.name

    if planned.rejoins:
        removal.clear_exclusions(client)
    settings = {change.key[1]: change.desired for change in planned.changes if change.key[0] == "settings"}
    if planned.reallocates:
        settings[rules.ALLOCATION] = None
    if settings or planned.overrides:
        body = {"persistent": settings, rules.TRANSIENT: dict.fromkeys(planned.overrides)}
        _send(client, member, "PUT", KINDS["settings"].place, body)
    provisional: list[Change[Key]] = []
    kinds = dict.fromkeys(KINDS, run.Kind(write=put, delete=delete))
    kinds["index_templates"] = run.Kind(
        delete=delete, bulk=lambda templates: provisional.extend(_put_templates(client, member, planned, templates))
    )
    objects = [change for change in planned.changes if change.key[0] != "settings"]
    run.apply(kinds, objects, (Refused,), label, _parallel_map)
    run.apply({"index_templates": run.Kind(write=put)}, provisional, (Refused,), label, _parallel_map)


def _update_ledger(client: Client, member: str, wanted: Objects, passwords: Mapping[str, str], place: Key) -> None:
    """Record the declared and stored objects in the ledger. Raises Failed if an object was not stored."""
    live = read(client, member, wanted, place)
    missing = [rules.display_name(key) for key in wanted if key not in live]
    if missing:
        raise Failed(f"Elasticsearch accepted these objects but did not store them: {', '.join(missing)}")
    marks: ledger.Ledger = {key: (rules.fingerprint(wanted[key]), rules.fingerprint(live[key])) for key in wanted}
    digests = password_digests(client, member, passwords) if passwords else {}
    if (marks, digests) != (rules.read_ledger(live, place), rules.read_password_digests(live, place)):
        _send(client, member, "PUT", rules.object_path(place), rules.ledger_body(marks, digests))


def _is_transient(error: Exception) -> bool:
    unavailable = isinstance(error, Refused) and error.status == HTTPStatus.SERVICE_UNAVAILABLE
    return unavailable or isinstance(error, OutcomeUnknown)


def reconcile(
    client: Client,
    member: str,
    wanted: Objects,
    passwords: Mapping[str, str],
    *,
    check: bool = False,
    owner: str = "",
    seconds: float = CLUSTER_TIMEOUT,
) -> tuple[rules.Plan, list[str]]:
    """Apply the desired state, and return the plan and the users whose password was set. Raises Failed.

    passwords: of the enabled users. owner: the service that declares the objects, if not Elasticsearch itself.
    seconds: how long to retry if a response is lost, or if a new cluster is not available yet.
    """
    place = rules.ledger_of(owner)

    def plan() -> tuple[rules.Plan, list[str], bool]:
        live = read(client, member, wanted, place)
        planned, verified = rules.plan(wanted, live, place), rules.read_password_digests(live, place)
        existing = {name: passwords[name] for name in passwords if ("users", name) in live}
        digests = password_digests(client, member, existing) if existing else {}
        unverified = [name for name in existing if name not in digests or digests[name] != verified.get(name)]
        outdated = rejected_users(client, member, {name: passwords[name] for name in unverified})
        return planned, outdated, bool(planned.due or outdated or digests.keys() & unverified)

    def send(found: tuple[rules.Plan, list[str], bool]) -> None:
        planned, outdated, due = found
        if due and not check:
            _write(client, member, planned, passwords)
            for name in outdated:
                endpoint = f"{rules.object_path(('users', name))}/_password"
                _send(client, member, "PUT", endpoint, {"password": passwords[name]})
            _update_ledger(client, member, wanted, passwords, place)

    return run.converge_within(seconds, plan, send, _is_transient)[:2]
