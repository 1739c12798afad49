# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Grafana teams and folders. No package registry has Grafana, so a fake server returns the documented responses."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from grafana_foundation_sdk.models.team import Team

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import Client
from ansible_collections.holdfast.platform.plugins.module_utils._grafana import teams
from tests.unit.plugins.conftest import Serve, Server

SHOP = {"shop": {"email": "shop@example.org", "folders": {"Shop": "edit", "Holdfast": "view"}}}
VIEWER = {"teamId": 0, "userId": 0, "role": "Viewer", "permission": 1, "inherited": False}
TEAM_PERMISSION = {
    "teamId": 1,
    "userId": 0,
    "team": "shop",
    "permission": 1,
    "permissionName": "View",
    "inherited": False,
}


def responses(**bodies: Any) -> dict[str, tuple[int, bytes]]:
    paths = {"teams": "/api/teams/search", "folders": "/api/folders", "made": "/api/teams"}
    paths |= {"holdfast": "/api/folders/h1/permissions", "shop": "/api/folders/s1/permissions"}
    return {paths[name]: (200, json.dumps(body).encode()) for name, body in bodies.items()}


def client(server: Server, certificate: Path) -> Client:
    return Client([server.url], username="admin", password="x", ca_path=str(certificate))


def test_nothing_is_written_when_teams_match_the_declaration(serve: Serve, certificate: Path) -> None:
    existing = responses(
        teams={"totalCount": 1, "teams": [{"id": 1, "name": "shop", "email": "shop@example.org"}]},
        folders=[{"id": 1, "uid": "h1", "title": "Holdfast"}, {"id": 2, "uid": "s1", "title": "Shop"}],
        holdfast=[TEAM_PERMISSION, {"role": "Admin", "permission": 4}],
        shop=[TEAM_PERMISSION | {"permission": 2}, VIEWER | {"inherited": True}],
    )
    server = serve(existing)
    assert teams.reconcile(client(server, certificate), SHOP, check=False) == []
    assert {call[0] for call in server.asked} == {"GET"}
    assert len(server.asked) == 4


@pytest.mark.parametrize("check", [True, False])
def test_team_email_and_folder_permissions_are_corrected(serve: Serve, certificate: Path, check: bool) -> None:
    existing = responses(
        teams={"teams": [{"id": 1, "name": "shop", "email": ""}]},
        folders=[{"id": 1, "uid": "h1", "title": "Holdfast"}, {"id": 2, "uid": "s1", "title": "Shop"}],
        holdfast=[VIEWER],
        shop=[TEAM_PERMISSION | {"permission": 2}, VIEWER | {"role": "", "userId": 7}],
    )
    server = serve({**existing, "/api/teams/1": (200, b"{}")})
    assert teams.reconcile(client(server, certificate), SHOP, check=check) == [
        "update the email address of team shop",
        "set team permissions on folder Holdfast",
        "set team permissions on folder Shop",
    ]
    written = [(call[0], call[1], json.loads(call[3])) for call in server.asked if call[0] != "GET"]
    expected = [
        ("PUT", "/api/teams/1", {"name": "shop", "email": "shop@example.org"}),
        ("POST", "/api/folders/h1/permissions", {"items": [{"teamId": 1, "permission": 1}]}),
        ("POST", "/api/folders/s1/permissions", {"items": [{"teamId": 1, "permission": 2}]}),
    ]
    assert written == ([] if check else expected)


def test_check_mode_reports_new_teams_and_folders_without_writing(serve: Serve, certificate: Path) -> None:
    server = serve(responses(teams={"teams": []}, folders=[]))
    assert teams.reconcile(client(server, certificate), {"shop": {"folders": {"Shop": "view"}}}, check=True) == [
        "create team shop",
        "create folder Shop",
        "set team permissions on folder Shop",
    ]
    assert {call[0] for call in server.asked} == {"GET"}


def test_team_request_body_matches_the_grafana_sdk_model(serve: Serve, certificate: Path) -> None:
    server = serve(responses(teams={"teams": []}, folders=[], made={}))
    teams.reconcile(client(server, certificate), {"shop": {"email": "shop@example.org"}}, check=False)
    body = next(json.loads(call[3]) for call in server.asked if call[0] == "POST")
    assert Team.from_json(body).to_json() == body


@pytest.mark.parametrize(
    ("team", "message"),
    [
        ({"folders": {"Shop": "write"}}, r"teams\.shop\.folders\.Shop: 'write' is neither view nor edit"),
        ({"folders": ["Shop"]}, r"teams\.shop: .* expected \{email"),
        ({"folder": {}}, r"teams\.shop: "),
        ("Shop", r"teams\.shop: "),
    ],
)
def test_invalid_team_declarations_are_rejected(team: Any, message: str) -> None:
    with pytest.raises(ValueError, match=message):
        teams.validate_teams({"shop": team})
