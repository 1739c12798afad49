# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconcile the realms with the declared objects. Only declared fields are compared, and users are never read."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from .._cluster import rest
from .._host.run import Failed
from .._reconcile import plan, run
from .._reconcile.ledger import fingerprint
from . import model
from .client import MASTER, TEMPORARY, Admin
from .model import Body, Key
from .realms import Realms
from .writer import Object, Writer

#: What a new realm has, as far as declarations may refer to it.
_BUILT_IN = {
    model.ROLE: "offline_access uma_authorization",
    model.CLIENT: "account broker realm-management",
    model.SCOPE: "acr address basic email microprofile-jwt offline_access organization phone profile role_list roles "
    "saml_organization service_account web-origins",
}


def compare(
    desired: Mapping[Key, Object], live: Mapping[Key, Body], has_members: Callable[[Key], bool]
) -> plan.Plan[Key]:
    """Plan the changes. has_members: whether people are in a group."""

    def matches(change: plan.Change[Key]) -> bool:
        if change.key[0] == model.SECRET:
            return bool(change.desired.secrets == change.current["values"])
        if change.key[0] == model.GRANTS and change.key[2] == model.GROUP:
            roles = change.desired.body["roles"]
            assigned = all(role in change.current["roles"] for role in roles)
            return assigned and model.recorded(change.key, live) == set(map(fingerprint, roles))
        return not model.differences(change.desired.body, change.current)

    def claim(key: Key, body: Body) -> plan.Claim:
        kind = key[0]
        if kind == model.SIGNING_KEY or (kind == model.CLIENT and key[1] == MASTER and key[2].startswith(TEMPORARY)):
            return plan.Claim.INTACT if key[2].startswith(model.KEY_PREFIX) else plan.Claim.NONE
        if not _is_owned(key, body) or (kind == model.PROVIDER and not body["enabled"]):
            return plan.Claim.NONE
        # Deleting a group also deletes its subgroups.
        below = (one for one in live if one[:2] == key[:2] and f"{one[2]}/".startswith(f"{key[2]}/"))
        if kind == model.GROUP and any(not _is_owned(one, live[one]) or has_members(one) for one in below):
            return plan.Claim.MODIFIED
        return plan.Claim.INTACT

    # A holder without roles has nothing to write.
    wanted = {key: one for key, one in desired.items() if key[0] != model.GRANTS or one.body["roles"] or key in live}
    # A group may outlive its declaration, but the roles that Holdfast gave it must not.
    for key in (key for key in live if key not in desired and model.recorded(key, live)):
        wanted[key] = Object({"roles": []})
    planned = plan.compare(wanted, live, name=model.name, matches=matches, claim=claim, order=model.KINDS)
    planned.removals.sort(key=lambda change: -change.key[2].count("/") if change.key[0] == model.GROUP else 0)
    return planned


def _is_owned(key: Key, body: Body) -> bool:
    return model.OWNED in (body.get(model.ATTRIBUTES.get(key[0], "")) or ())


def dangling(desired: Mapping[Key, Object], planned: plan.Plan[Key], live: Mapping[Key, Body]) -> Iterator[str]:
    """Yield an error for each role or client scope that is assigned, but would not exist."""
    existing = (live.keys() - {change.key for change in planned.removals}) | desired.keys()
    for key, declared in desired.items():
        realm, new = key[1], (model.REALM, key[1]) not in live
        roles = [(model.ROLE, realm, *role) for role in declared.body["roles"]] if key[0] == model.GRANTS else []
        scopes = [(model.SCOPE, realm, scope) for scope in declared.body["scopes"]] if key[0] == model.SCOPES else []
        for used in (*roles, *scopes):
            kind, first = (model.CLIENT, used[2]) if used[0] == model.ROLE and used[2] else (used[0], used[-1])
            expected = new and first in _BUILT_IN[kind].split()
            if used not in existing and not expected and used[-1] != "uma_protection":  # comes with its client
                yield f"keycloak_realms.{realm}: {' '.join(filter(None, key[2:]))}: {model.name(used)} is not declared"


def summary(planned: plan.Plan[Key]) -> dict[str, Any]:
    """Return a module's result. The diff has the fields that differ."""

    def render(change: plan.Change[Key], side: Any) -> str:
        declared = change.desired.body if change.desired else {}
        body = side.body if isinstance(side, Object) else side
        shown = {}
        for name in (one for one in model.differences(declared, change.current or {}) if model.FINGERPRINT not in one):
            section, _, inner = name.partition(".")
            shown[name] = (body.get(section) or {}).get(inner) if inner else body.get(section)
        return f"{change.name}: {json.dumps(shown, sort_keys=True)}"

    return {
        "changed": planned.due,
        "steps": [str(change) for change in planned.changes],
        "kept": [model.name(key) for key in planned.kept],
        "diff": plan.diff(planned.changes, render),
    }


def token_lifespan(live: Mapping[Key, Body]) -> int:
    """Return the lifespan of the longest access token, in seconds."""
    realms = [body.get("accessTokenLifespan", 0) for key, body in live.items() if key[0] == model.REALM]
    clients = [
        body.get("attributes", {}).get("access.token.lifespan") for key, body in live.items() if key[0] == model.CLIENT
    ]
    return max((int(seconds) for seconds in (*realms, *clients) if str(seconds).isdigit()), default=0)


class Reconciler:
    """One run."""

    def __init__(self, admin: Admin, desired: Mapping[Key, Object]) -> None:
        """Put the objects in the order in which they must be written."""
        self.realms = Realms(admin)
        self.desired = dict(sorted(desired.items(), key=lambda item: model.KINDS.index(item[0][0])))

    def converge(self, *, check: bool) -> plan.Plan[Key]:
        """Apply the changes, read them back, and return the first plan. Raises Failed and the errors of `rest`.

        Keycloak adds defaults to a new object, so a second round may be needed.
        """
        return run.converge(
            self._plan, self._send, check=check, lost=rest.UnreachableError, strict=False, explain=_explain
        )[0]

    def _plan(self) -> plan.Plan[Key]:
        realms = self.realms
        realms.admin.log_in()
        for realm in realms.admin.call("GET", "?briefRepresentation=true"):
            if (model.REALM, realm["realm"]) in self.desired:
                realms.read(realm["realm"])
        planned = compare(
            self.desired, realms.live, lambda key: bool(realms.admin.call("GET", f"{realms.item(key)}/members?max=1"))
        )
        if errors := list(dangling(self.desired, planned, realms.live)):
            raise Failed("\n".join(errors))
        return planned

    def _send(self, planned: plan.Plan[Key]) -> None:
        writer = Writer(self.realms)
        kinds = dict.fromkeys(model.KINDS, run.Kind(write=writer.write, delete=writer.delete))
        run.apply(kinds, planned.changes, (rest.FailedError, rest.UnreachableError))


def _explain(remaining: plan.Plan[Key], error: str) -> str:
    def fields(change: plan.Change[Key]) -> list[str]:
        return model.differences(change.desired.body, change.current) if change.desired and change.current else []

    return error or "Keycloak accepted these changes, but stored other values: " + "; ".join(
        f"{change} ({', '.join(fields(change))})" for change in remaining.changes[:10]
    )
