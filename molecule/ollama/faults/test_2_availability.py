# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lost host, a rolling restart and rotations, under requests."""

from __future__ import annotations

from molecule.ollama.conftest import MEMBERS, Models
from tests.runs import assert_succeeded
from tests.waiting import eventually


def test_a_killed_host_fails_no_request(models: Models) -> None:
    try:
        with models.asking("killed host", pause=0) as answers:
            models.lab.stop("app-b1")
            before = len(answers)
            eventually(lambda: len(answers) > before + 30, 180, "more answers")
    finally:
        models.lab.start("app-b1")
    models.holdfast.await_healthy(120)


def test_a_new_setting_restarts_the_members_without_a_failed_request(models: Models) -> None:
    environment = {"OLLAMA_KEEP_ALIVE": "24h", "NOTE": 'a $b "c" \\d'}
    with models.asking("rolling restart"):
        assert_succeeded(models.deploy(ollama_environment=environment))
    for member in MEMBERS:
        variables = models.lab.run(member, "runuser -u ollama -- cat /proc/$(systemctl show -P MainPID ollama)/environ")
        assert {f"{name}={value}" for name, value in environment.items()} < set(variables.split("\0"))


def test_a_rotation_fails_no_request(models: Models) -> None:
    old = models.key()
    with models.asking("rotation", pause=2):
        models.holdfast("rotate", "ollama/shop,ollama/admin", "--yes")
    assert {models.request("/api/tags", key=old)[0] for _ in MEMBERS} == {401}
    models.holdfast("verify", "ollama,credentials")
