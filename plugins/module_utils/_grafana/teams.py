# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Grafana teams and their folder permissions.

Source: grafana.com/docs, "Team API", "Folder API" and "Folder permissions API".
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import Client

#: Grafana's numeric folder permission levels.
LEVELS = {"view": 1, "edit": 2}
_PAGE_SIZE = "1000"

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

    Raises UnavailableError, AbsentError and FailedError.
    """
    steps: list[str] = []
    url, existing = _teams(client)

    def apply_step(step: str, method: str, path: str, body: Mapping[str, Any]) -> None:
        steps.append(step)
        if not check:
            client.request(url, path, method=method, body=body)

    for name, team in teams.items():
        body = {"name": name, "email": team.get("email") or ""}
        if name not in existing:
            apply_step(f"create team {name}", "POST", "/api/teams", body)
        elif (existing[name].get("email") or "") != body["email"]:
            apply_step(f"update the email address of team {name}", "PUT", f"/api/teams/{existing[name]['id']}", body)
    titles = sorted({title for team in teams.values() for title in team.get("folders", {})})
    folders = _folders(client, url)
    for title in titles:
        if title not in folders:
            apply_step(f"create folder {title}", "POST", "/api/folders", {"title": title})
    if steps and not check:
        existing, folders = _teams(client)[1], _folders(client, url)
    ids = {name: existing[name]["id"] if name in existing else 0 for name in teams}
    for title in titles:
        desired = permissions(teams, title, ids)
        path = f"/api/folders/{folders.get(title)}/permissions"
        if title not in folders or not permissions_match(client.request(url, path), desired):
            apply_step(f"set team permissions on folder {title}", "POST", path, {"items": desired})
    return steps


def _teams(client: Client) -> tuple[str, dict[str, Any]]:
    url, response = client.first(f"/api/teams/search?perpage={_PAGE_SIZE}")
    return url, {team["name"]: team for team in response["teams"]}


def _folders(client: Client, url: str) -> dict[str, str]:
    return {folder["title"]: folder["uid"] for folder in client.request(url, f"/api/folders?limit={_PAGE_SIZE}")}
