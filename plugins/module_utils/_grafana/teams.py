# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Grafana teams and their folder permissions.

Source: grafana.com/docs, "Team API", "Folder API" and "Folder permissions API".
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from .._cluster.rest import Client, FailedError
from .._reconcile import run
from .._reconcile.plan import Change, compare

#: Grafana's numeric folder permission levels.
LEVELS = {"view": 1, "edit": 2}
_PAGE_SIZE = "1000"

Key = tuple[str, str]
Teams = Mapping[str, Mapping[str, Any]]


def validate_teams(teams: Teams) -> None:
    """Raise ValueError, naming the key, if a team definition is invalid."""
    for name, team in teams.items():
        folders = team.get("folders", {}) if isinstance(team, Mapping) else None
        if not isinstance(folders, Mapping) or team.keys() - {"email", "folders"}:
            raise ValueError(f"teams.{name}: {team!r}; expected {{email: shop@example.org, folders: {{Shop: edit}}}}")
        for title, level in folders.items():
            if level not in tuple(LEVELS):
                raise ValueError(f"teams.{name}.folders.{title}: {level!r} is neither view nor edit")


def permissions(teams: Teams, title: str, ids: Mapping[str, int]) -> list[dict[str, int]]:
    """Return a folder's permissions in API format, one for each team that lists it. ids: team IDs by name."""
    return [
        {"teamId": ids[name], "permission": LEVELS[team["folders"][title]]}
        for name, team in teams.items()
        if title in team.get("folders", {})
    ]


def permissions_match(there: Iterable[Mapping[str, Any]], wanted: Iterable[Mapping[str, int]]) -> bool:
    """Return whether a folder has exactly these permissions. Ignores administrators, who always have access."""
    actual = {
        (entry.get("teamId") or 0, entry.get("userId") or 0, entry.get("role") or "", entry["permission"])
        for entry in there
        if entry.get("role") != "Admin" and not entry.get("inherited")
    }
    return actual == {(entry["teamId"], 0, "", entry["permission"]) for entry in wanted}


def reconcile(client: Client, teams: Teams, *, check: bool) -> list[str]:
    """Reconcile teams and folders and return the steps. Undeclared teams and folders are left unchanged.

    Raises UnavailableError, UnreachableError and FailedError.
    """
    url = client.urls[0]

    def list_teams(_live: object) -> Iterable[tuple[Key, Any]]:
        found = client.first(f"/api/teams/search?perpage={_PAGE_SIZE}")[1]["teams"]
        return [(("team", team["name"]), team) for team in found]

    def list_folders(_live: object) -> Iterable[tuple[Key, Any]]:
        return [(("folder", one["title"]), one) for one in client.request(url, f"/api/folders?limit={_PAGE_SIZE}")]

    def write(change: Change[Key]) -> None:
        method, suffix = ("PUT", f"/{change.current['id']}") if change.current else ("POST", "")
        client.request(url, f"/api/{change.key[0]}s{suffix}", method=method, body=change.desired)

    kinds = {"team": run.Kind(list_teams, write), "folder": run.Kind(list_folders, write)}
    titles = sorted({title for team in teams.values() for title in team.get("folders", {})})
    desired = {("team", name): {"name": name, "email": team.get("email") or ""} for name, team in teams.items()}
    desired |= {("folder", title): {"title": title} for title in titles}
    live = run.read(kinds)
    writes = compare(desired, live, matches=_matches).writes
    steps = [f"{'update the email address of' if change.current else 'create'} {change.name}" for change in writes]
    if writes and not check:
        run.apply(kinds, writes, (FailedError,))
        live = run.read(kinds)
    # Permissions refer to the IDs that Grafana has just assigned.
    ids = {name: live["team", name]["id"] if ("team", name) in live else 0 for name in teams}
    for title in titles:
        folder, items = live.get(("folder", title), {}), permissions(teams, title, ids)
        path = f"/api/folders/{folder.get('uid')}/permissions"
        if not folder or not permissions_match(client.request(url, path), items):
            steps.append(f"set team permissions on folder {title}")
            if not check:
                client.request(url, path, method="POST", body={"items": items})
    return steps


def _matches(change: Change[Key]) -> bool:
    return all((change.current.get(name) or "") == value for name, value in change.desired.items())
