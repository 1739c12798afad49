# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which scenarios a change concerns, in a checkout of a few lines."""

from __future__ import annotations

import pytest

from tests.changed import Concerned, concerned, explain, main
from tests.scenarios import Scenario

PLUGINS = "from ansible_collections.holdfast.platform.plugins"
FILES = {
    "ansible.cfg": "stdout_callback = holdfast.platform.progress",
    "plugins/callback/progress.py": f"{PLUGINS}.plugin_utils import (\n    _columns,\n    _progress,\n)",
    "plugins/plugin_utils/_columns.py": "",
    "plugins/modules/cache_state.py": f"X = '- holdfast.platform.queue_state:'\n{PLUGINS}.module_utils import _cache",
    "plugins/modules/queue_state.py": "",
    "plugins/module_utils/_cache.py": "",
    "plugins/module_utils/_cache/wire.py": "",
    "plugins/lookup/queue.py": f"{PLUGINS}.plugin_utils._columns import wide",
    "plugins/filter/short.py": "",
    "playbooks/site.yml": "import_playbook: \"{{ lookup('holdfast.platform.plays', 'main') }}\"",
    "playbooks/drain.yml": "- holdfast.platform.queue_state:",
    "plugins/lookup/plays.py": f"{PLUGINS}.plugin_utils._services import plays",
    "plugins/plugin_utils/_services/plays.py": "",
    "playbooks/parts/main.yml.j2": "name: holdfast.platform._common",
    "roles/_common/tasks/recorded.yml": "",
    "roles/ground/meta/service.yml": "everywhere: true",
    "roles/ground/tasks/main.yml": "",
    "roles/cache/meta/service.yml": "after: [ground]",
    "roles/cache/tasks/main.yml": "- holdfast.platform.cache_state:",
    "roles/cache/vars/main.yml": "{{ sources ~ '/_cache/wire.py' }}",
    "roles/cache/README.md": "holdfast.platform.queue_state",
    "roles/queue/meta/service.yml": "after: [cache]",
    "roles/queue/tasks/main.yml": "- {a.b.c: \"{{ lookup('holdfast.platform.queue') | holdfast.platform.short }}\"}",
    "roles/idle/meta/service.yml": "after: [ground]",
    "roles/idle/tasks/main.yml": "",
    "inventories/lab/site.yml": "pools: {data: {services: [cache]}, app: {}}",
    "inventories/other/site.yml": "pools: {data: {services: [queue]}}",
    "molecule/cache/molecule.yml": "",
    "molecule/cache/converge.yml": "roles:\n  - holdfast.platform.cache",
    "molecule/queue/molecule.yml": "--inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/other",
    "molecule/queue/converge.yml": "roles:\n  - holdfast.platform.queue",
    "molecule/queue/tests/test_queue.py": "from tests.clients import ask\nlab.play('drain')",
    "molecule/whole/molecule.yml": "",
    "molecule/whole/converge.yml": "import_playbook: ../../playbooks/site.yml",
    "molecule/shared/fresh.yml": "",
    "tests/clients.py": "from . import waiting",
    "tests/waiting.py": "",
    "tests/integration/test_deploy.py": "lab.make('site')",
    "tests/integration/queue/test_queue.py": "",
    "tests/integration/queue/play.yml": "- holdfast.platform.queue_state:",
    "tests/lab/hosts.py": "",
}
ALL = ["cache", "queue", "whole"]


@pytest.mark.parametrize(
    ("changed", "scenarios"),
    [
        pytest.param("roles/queue/tasks/main.yml", ["queue"], id="a role"),
        pytest.param("roles/queue/files/gone", ["queue"], id="a file that is gone"),
        pytest.param("roles/cache/tasks/main.yml", ALL, id="what others come after"),
        pytest.param("roles/idle/tasks/main.yml", [], id="a role that no scenario has"),
        pytest.param("roles/ground/tasks/main.yml", ALL, id="what is everywhere"),
        pytest.param("roles/cache/README.md", [], id="a page"),
        pytest.param("roles/cache/meta/service.yml", ALL, id="a descriptor where the service is"),
        pytest.param("roles/queue/meta/service.yml", ["queue"], id="a descriptor elsewhere"),
        pytest.param(
            "plugins/modules/queue_state.py", ["queue"], id="a module of a playbook, and of another's examples"
        ),
        pytest.param("plugins/module_utils/_cache.py", ALL, id="what a module imports"),
        pytest.param("plugins/module_utils/_cache/wire.py", ALL, id="a program that a role lays down"),
        pytest.param("plugins/lookup/queue.py", ["queue"], id="a lookup"),
        pytest.param("plugins/filter/short.py", ["queue"], id="a filter"),
        pytest.param("plugins/plugin_utils/_columns.py", ALL, id="a part of the callback"),
        pytest.param("playbooks/drain.yml", ["queue"], id="a playbook that a test runs"),
        pytest.param("playbooks/parts/main.yml.j2", ["whole"], id="the text of plays"),
        pytest.param("roles/_common/tasks/recorded.yml", ["whole"], id="shared steps"),
        pytest.param("inventories/other/group_vars/all.yml", ["queue"], id="an inventory"),
        pytest.param("molecule/cache/tests/test_new.py", ["cache"], id="a scenario's test"),
        pytest.param("tests/waiting.py", ["queue"], id="what tests import"),
        pytest.param("molecule/shared/fresh.yml", ALL, id="what scenarios share"),
        pytest.param("ansible.cfg", ALL, id="settings"),
        pytest.param("tests/lab/image/Dockerfile", ALL, id="the lab"),
        pytest.param("docs/site.md", [], id="docs"),
        pytest.param("tests/unit/test_changed.py", [], id="a unit test"),
    ],
)
def test_a_change_concerns(changed: str, scenarios: list[str]) -> None:
    assert list(concerned([changed], FILES).scenarios) == scenarios


def test_the_reason_is_the_shortest_way() -> None:
    changed = ["plugins/module_utils/_cache.py", "docs/site.md"]
    assert concerned(changed, FILES).scenarios["cache"] == (
        "plugins/module_utils/_cache.py, used by plugins/modules/cache_state.py, roles/cache"
    )
    assert concerned([*changed, "molecule/cache/verify.yml"], FILES).scenarios["cache"] == "molecule/cache/verify.yml"
    assert concerned([], FILES) == Concerned({}, {})


@pytest.mark.parametrize(
    ("changed", "tests"),
    [
        pytest.param("tests/integration/test_deploy.py", ["test_deploy.py"], id="the test itself"),
        pytest.param("roles/cache/tasks/main.yml", ["test_deploy.py"], id="a role of the site that it deploys"),
        pytest.param("roles/queue/tasks/main.yml", [], id="a role of another site"),
        pytest.param("tests/integration/queue/play.yml", ["queue/test_queue.py"], id="a file beside it"),
        pytest.param("plugins/modules/queue_state.py", ["queue/test_queue.py"], id="a module that this file calls"),
        pytest.param("tests/integration/conftest.py", ["queue/test_queue.py", "test_deploy.py"], id="shared fixtures"),
        pytest.param("molecule/shared/fresh.yml", [], id="what only scenarios use"),
    ],
)
def test_a_change_selects_integration_tests(changed: str, tests: list[str]) -> None:
    assert list(concerned([changed], FILES).integration) == [f"tests/integration/{test}" for test in tests]


def test_the_listing_has_durations_and_their_sum(monkeypatch: pytest.MonkeyPatch) -> None:
    known = {"cache": Scenario("cache", 7), "queue": Scenario("queue"), "whole": Scenario("whole", 12)}
    monkeypatch.setattr("tests.scenarios.load", lambda: known)
    assert list(explain(Concerned(dict.fromkeys(known, "a.yml"), {"test_x.py": "b.py"}))) == [
        "scenario cache (7 min): a.yml",
        "scenario queue (not measured): a.yml",
        "scenario whole (12 min): a.yml",
        "test_x.py: b.py",
        "3 scenarios, 19 min without the 1 that are not measured; 1 files of integration tests",
    ]


def test_an_unknown_revision_is_named(capsys: pytest.CaptureFixture[str]) -> None:
    assert main("no-such-revision") == 2
    assert "error: revision no-such-revision: " in capsys.readouterr().err
