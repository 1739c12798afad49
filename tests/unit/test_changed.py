# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which scenarios a change affects, tested on a minimal fake checkout."""

from __future__ import annotations

import pytest

from tests.changed import Affected, explain, find_affected, main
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
    "plugins/filter/text.py": 'return {"wide": wide}',
    "plugins/filter/wide.yml": "",
    "plugins/filter/numbers.py": 'return {"even": even}',
    "plugins/filter/even.yml": "",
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
    "roles/queue/vars/main.yml": "{{ title | holdfast.platform.wide }}",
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
        pytest.param("roles/queue/tasks/main.yml", ["queue"], id="role"),
        pytest.param("roles/queue/files/gone", ["queue"], id="deleted file"),
        pytest.param("roles/cache/tasks/main.yml", ALL, id="role that others depend on"),
        pytest.param("roles/idle/tasks/main.yml", [], id="role in no scenario"),
        pytest.param("roles/ground/tasks/main.yml", ALL, id="role that runs on every host"),
        pytest.param("roles/cache/README.md", [], id="role README"),
        pytest.param("roles/cache/meta/service.yml", ALL, id="descriptor of a service in the default lab"),
        pytest.param("roles/queue/meta/service.yml", ["queue"], id="descriptor of a service in another site"),
        pytest.param(
            "plugins/modules/queue_state.py", ["queue"], id="module used by a playbook and in another's examples"
        ),
        pytest.param("plugins/module_utils/_cache.py", ALL, id="module_utils imported by a module"),
        pytest.param("plugins/module_utils/_cache/wire.py", ALL, id="script that a role installs"),
        pytest.param("plugins/lookup/queue.py", ["queue"], id="lookup plugin"),
        pytest.param("plugins/filter/short.py", ["queue"], id="filter plugin"),
        pytest.param("plugins/filter/text.py", ["queue"], id="file with several filters"),
        pytest.param("plugins/filter/numbers.py", [], id="file with filters that no role uses"),
        pytest.param("plugins/plugin_utils/_columns.py", ALL, id="import of the callback plugin"),
        pytest.param("playbooks/drain.yml", ["queue"], id="playbook that a test runs"),
        pytest.param("playbooks/parts/main.yml.j2", ["whole"], id="play template"),
        pytest.param("roles/_common/tasks/recorded.yml", ["whole"], id="shared tasks"),
        pytest.param("inventories/other/group_vars/all.yml", ["queue"], id="inventory"),
        pytest.param("molecule/cache/tests/test_new.py", ["cache"], id="scenario test"),
        pytest.param("tests/waiting.py", ["queue"], id="helper imported by tests"),
        pytest.param("molecule/shared/fresh.yml", ALL, id="shared scenario file"),
        pytest.param("ansible.cfg", ALL, id="Ansible configuration"),
        pytest.param("tests/lab/image/Dockerfile", ALL, id="lab image"),
        pytest.param("docs/site.md", [], id="docs"),
        pytest.param("tests/unit/test_changed.py", [], id="unit test"),
    ],
)
def test_change_selects_the_affected_scenarios(changed: str, scenarios: list[str]) -> None:
    assert list(find_affected([changed], FILES).scenarios) == scenarios


@pytest.mark.parametrize(
    "playbook",
    [
        "testinfra_scenarios: [other, cache]",
        "testinfra_site: true",
        "testinfra_directory: ../cache/tests/test_new.py",
        "import_playbook: ../cache/verify.yml",
    ],
)
def test_a_scenario_is_affected_by_the_tests_that_it_borrows(playbook: str) -> None:
    files = FILES | {"molecule/whole/verify.yml": playbook}
    assert list(find_affected(["molecule/cache/tests/test_new.py"], files).scenarios) == ["cache", "whole"]


def test_selection_reason_is_the_shortest_dependency_path() -> None:
    changed = ["plugins/module_utils/_cache.py", "docs/site.md"]
    assert find_affected(changed, FILES).scenarios["cache"] == (
        "plugins/module_utils/_cache.py, used by plugins/modules/cache_state.py, roles/cache"
    )
    assert (
        find_affected([*changed, "molecule/cache/verify.yml"], FILES).scenarios["cache"] == "molecule/cache/verify.yml"
    )
    assert find_affected([], FILES) == Affected({}, {})


@pytest.mark.parametrize(
    ("changed", "tests"),
    [
        pytest.param("tests/integration/test_deploy.py", ["test_deploy.py"], id="the test itself"),
        pytest.param("roles/cache/tasks/main.yml", ["test_deploy.py"], id="role of the deployed site"),
        pytest.param("roles/queue/tasks/main.yml", [], id="role of another site"),
        pytest.param("tests/integration/queue/play.yml", ["queue/test_queue.py"], id="file in the test directory"),
        pytest.param(
            "plugins/modules/queue_state.py",
            ["queue/test_queue.py"],
            id="module called by a file in the test directory",
        ),
        pytest.param("tests/integration/conftest.py", ["queue/test_queue.py", "test_deploy.py"], id="shared fixtures"),
        pytest.param("molecule/shared/fresh.yml", [], id="file used only by scenarios"),
    ],
)
def test_a_change_selects_integration_tests(changed: str, tests: list[str]) -> None:
    assert list(find_affected([changed], FILES).integration) == [f"tests/integration/{test}" for test in tests]


def test_listing_shows_scenario_durations_and_their_total(monkeypatch: pytest.MonkeyPatch) -> None:
    known = {"cache": Scenario("cache", 7), "queue": Scenario("queue"), "whole": Scenario("whole", 12)}
    monkeypatch.setattr("tests.scenarios.load", lambda: known)
    assert list(explain(Affected(dict.fromkeys(known, "a.yml"), {"test_x.py": "b.py"}))) == [
        "scenario cache (7 min): a.yml",
        "scenario queue (not measured): a.yml",
        "scenario whole (12 min): a.yml",
        "test_x.py: b.py",
        "3 scenarios, 19 min without the 1 that are not measured; 1 files of integration tests",
    ]


def test_error_names_the_unknown_revision(capsys: pytest.CaptureFixture[str]) -> None:
    assert main("no-such-revision") == 2
    assert "error: revision no-such-revision: " in capsys.readouterr().err
