# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of each test tier, and its behavior on a machine that cannot run a lab."""

from __future__ import annotations

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock
from tests import scenarios
from tests.tiers import __main__ as command
from tests.tiers import plan, runner, steps
from tests.tiers.report import Result


def names(planned):
    return [step.name for step in planned]


def test_each_tier_includes_the_previous_tier():
    assert names(plan.default())[: len(plan.fast())] == names(plan.fast())
    assert names(plan.ci()) == [*names(plan.default()), "scenario full"]
    assert set(names(plan.ci())) < set(names(plan.everything()))


def test_fast_tier_needs_no_lab_and_default_tier_builds_no_mirror():
    assert not any(step.lab for step in plan.fast())
    assert not any("mirror" in argv for step in plan.default() for argv in step.commands)


def test_everything_tier_includes_all_scenarios_and_integration_tests():
    expected = {f"scenario {path.parent.name}" for path in scenarios.MOLECULE.glob("*/converge.yml")}
    assert expected | {"integration"} <= set(names(plan.everything()))


def test_scenario_list_names_existing_scenarios_and_artifacts():
    declared = yaml.safe_load((scenarios.MOLECULE / "scenarios.yml").read_text())
    assert set(declared["scenarios"]) <= set(scenarios.load())
    assert {name for scenario in scenarios.load().values() for name in scenario.mirror} <= set(lock.load().artifacts)
    selected = [scenario.name for scenario in scenarios.select(["edge", "nginx"])]
    assert selected == ["nginx", "kong", "kong_database", "kong_hybrid"]


@pytest.mark.parametrize(
    "directory",
    [*(scenarios.MOLECULE / name for name in scenarios.load()), steps.ROOT / "tests/new_service/molecule/NAME"],
    ids=lambda directory: directory.name,
)
def test_every_step_of_a_scenario_has_its_playbook(directory):
    """Molecule skips a step whose default playbook is missing, even one that names another playbook, and passes."""
    files = (steps.ROOT / ".config/molecule/config.yml", directory / "molecule.yml")
    shared, own = (yaml.safe_load(file.read_text()) for file in files)
    sequence = (shared["scenario"] | own["scenario"])["test_sequence"]
    playbooks = own.get("ansible", {}).get("playbooks", {})
    for action in {step.split()[0] for step in sequence} & {"side_effect", "verify"}:
        assert (directory / playbooks.get(action, f"{action}.yml")).is_file(), action


def test_unknown_scenario_is_rejected(capsys):
    assert command.main(["molecule", "--scenario", "postgres"]) == 2
    assert "error: SCENARIO=postgres is unknown; known: alerts, applications, " in capsys.readouterr().err


def test_host_scripts_are_found_by_suffix_or_shebang(tmp_path):
    files = {"a.py": "", "bin/b": "#!/usr/bin/python3\n", "c": "#!/bin/sh\npython3 x\n", "d.conf": "python = 3\n"}
    for name, text in files.items():
        (path := tmp_path / "roles/shop/files" / name).parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    assert steps.host_scripts(tmp_path) == ["roles/shop/files/a.py", "roles/shop/files/bin/b"]


@pytest.fixture
def not_root(monkeypatch):
    """Steps that need no lab are stubbed, because they would run these tests recursively."""
    monkeypatch.setattr("os.geteuid", lambda: 1000)
    execute = runner._execute
    monkeypatch.setattr(
        runner, "_execute", lambda step, *rest: execute(step, *rest) if step.lab else Result(step.name, 1)
    )


@pytest.mark.usefixtures("not_root")
def test_default_tier_without_root_skips_and_reports_the_lab_step(capsys):
    assert command.main(["default"]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert lines[-3] == "  SKIPPED 1: a lab needs root"
    assert lines[-1] == f"{len(plan.without_lab())} passed, 0 failed, 1 skipped"


@pytest.mark.usefixtures("not_root")
@pytest.mark.parametrize("argv", [["ci"], ["molecule", "--scenario", "base"]])
def test_ci_tier_and_scenarios_fail_without_root(argv, capsys):
    assert command.main(argv) == 2
    assert capsys.readouterr().err == "error: a lab needs root\n"
