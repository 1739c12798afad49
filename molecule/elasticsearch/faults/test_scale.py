# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With many unchanged objects, a run changes nothing. The test prints how long that takes."""

from __future__ import annotations

import time
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import plan, state
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import Client
from molecule.elasticsearch.conftest import MEMBERS, Search

pytestmark = pytest.mark.full

TEMPLATES, USERS = 500, 200


def test_500_templates_and_200_users_converge(
    search: Search, client: Client, capsys: pytest.CaptureFixture[str]
) -> None:
    """Reconcile in one call, as the module does, with the ledger temporarily emptied."""
    before = state.read(client, MEMBERS[0], {})[plan.LEDGER_KEY]
    declared: dict[str, dict[str, Any]] = {
        "index_templates": {
            f"scale-{n}": {"index_patterns": [f"scale-{n}-*"], "template": {"settings": {"number_of_replicas": 1}}}
            for n in range(TEMPLATES)
        },
        "roles": {
            f"scale-{n}": {"indices": [{"names": [f"scale-{n}-*"], "privileges": ["read"]}]} for n in range(USERS)
        },
        "users": {f"scale-{n}": {"roles": [f"scale-{n}"], "full_name": "", "enabled": True} for n in range(USERS)},
    }
    desired = plan.declared(declared)
    passwords = {f"scale-{n}": f"{n}-{search.admin[1]}" for n in range(USERS)}
    client.request_member(MEMBERS[0], plan.object_path(plan.LEDGER_KEY), method="PUT", body=plan.ledger_body({}))
    try:
        changes, _ = state.reconcile(client, MEMBERS[0], desired, passwords)
        assert len(changes.steps) == TEMPLATES + 2 * USERS
        start = time.monotonic()
        again, outdated = state.reconcile(client, MEMBERS[0], desired, passwords)
        seconds = time.monotonic() - start
        with capsys.disabled():
            print(f"\n{len(desired)} objects with nothing to change took {seconds:.2f} s")
        assert (again.steps, list(outdated)) == ([], [])
        passwords["scale-7"] = "a different password"
        assert state.reconcile(client, MEMBERS[0], desired, passwords, check=True)[1] == ["scale-7"]
    finally:
        state.reconcile(client, MEMBERS[0], {}, {})
        client.request_member(MEMBERS[0], plan.object_path(plan.LEDGER_KEY), method="PUT", body=before)
