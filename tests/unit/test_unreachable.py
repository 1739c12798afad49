# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operation that reaches none of its hosts does not report success."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.roles import ROOT

pytestmark = pytest.mark.ansible

ZONES = {"a": "192.0.2", "b": "198.51.100", "c": "203.0.113"}
SITE = {
    "plugin": "holdfast.platform.site",
    "name": "shop",
    "domain": "shop.internal",
    "zones": {zone: {"cidr": f"{prefix}.0/24"} for zone, prefix in ZONES.items()},
    "pools": {
        "data": {
            "tier": "data",
            "services": ["etcd", "elasticsearch", "logs"],
            "hosts": [
                {"name": f"db-{zone}", "zone": zone, "address": f"{prefix}.11"} for zone, prefix in ZONES.items()
            ],
        },
        "ops": {
            "tier": "ops",
            "services": ["prometheus", "alertmanager"],
            "hosts": [{"name": "ops-a", "zone": "a", "address": "192.0.2.21"}],
        },
    },
}
HOSTS = [host["name"] for pool in SITE["pools"].values() for host in pool["hosts"]]
SECRETS = {"holdfast.platform.secrets": {"confirm_data_loss": [f"secrets/{host}" for host in HOSTS]}}
GENERATE_SECRETS = [{"hosts": "db-a", "gather_facts": False, "tasks": [SECRETS]}]


def play(directory: Path, playbook: Path, *options: str, **variables: str) -> subprocess.CompletedProcess[str]:
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "HOLDFAST_"))}
    environment |= {
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_VAULT_PASSWORD_FILE": str(directory / "password"),
        "ANSIBLE_SSH_EXECUTABLE": str(directory / "ssh"),
    }
    executable = Path(sys.executable).with_name("ansible-playbook")
    argv = [executable, "-i", directory / "site", playbook, "-e", json.dumps(variables), *options]
    return subprocess.run(argv, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def directory(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a directory with a site, its secrets, and an `ssh` that fails without opening a connection."""
    directory = tmp_path_factory.mktemp("unreachable")
    (directory / "site").mkdir()
    (directory / "site/site.yml").write_text(json.dumps(SITE))
    (directory / "password").write_text("sesame\n")
    (directory / "ssh").write_text("#!/bin/sh\necho 'No route to host' >&2\nexit 255\n")
    (directory / "ssh").chmod(0o700)
    (directory / "secrets.yml").write_text(json.dumps(GENERATE_SECRETS))
    generated = play(directory, directory / "secrets.yml")
    assert generated.returncode == 0, generated.stdout + generated.stderr
    return directory


@pytest.mark.parametrize(
    ("playbook", "variables", "message"),
    [
        ("logs", {}, "cannot query the logs, because none of db-a, db-b, db-c is reachable"),
        ("evidence", {}, "no host is reachable, so the audit log was not checked"),
        ("remove", {"site_service": "etcd", "remove_host": "db-b"}, "is reachable; nothing was removed"),
    ],
)
def test_a_run_that_reaches_no_host_fails(
    directory: Path, playbook: str, variables: dict[str, str], message: str
) -> None:
    result = play(directory, ROOT / f"playbooks/{playbook}.yml", **variables)
    assert result.returncode == 2, result.stdout + result.stderr
    assert message in " ".join(result.stdout.split())


def test_a_rotation_does_not_continue_on_the_hosts_outside_the_service(directory: Path) -> None:
    result = play(directory, ROOT / "playbooks/rotate.yml", rotate_secret="etcd/root")
    assert "the phase 'added' did not complete on db-a, db-b, db-c" in result.stdout, result.stdout + result.stderr
    assert "'added' next" in play(directory, ROOT / "playbooks/secrets.yml").stdout


def test_a_rotation_refuses_a_limit_that_excludes_the_service(directory: Path) -> None:
    result = play(directory, ROOT / "playbooks/rotate.yml", "--limit", "ops-a", rotate_secret="etcd/root")
    assert result.returncode == 2, result.stdout + result.stderr
    assert "nothing was changed: the limit excludes every member of etcd" in result.stdout


def test_an_upgrade_that_loses_its_first_host_is_recorded_as_failed(directory: Path) -> None:
    result = play(directory, ROOT / "playbooks/upgrade.yml", site_service="etcd")
    assert "upgrade of etcd failed on this host; the audit log records it" in result.stdout, result.stdout


def test_a_rolling_operation_stops_after_losing_a_host(directory: Path, tmp_path: Path) -> None:
    """The play of a reboot or restart, with a ping in place of each host's steps."""
    _, rolling = yaml.safe_load((ROOT / "playbooks/parts/rollout.yml").read_text())
    rolling["hosts"] = "etcd"
    rolling["tasks"] = [{"ping": {}} if "ansible.builtin.import_role" in task else task for task in rolling["tasks"]]
    (tmp_path / "rolling.yml").write_text(json.dumps([rolling]))

    result = play(directory, tmp_path / "rolling.yml", rollout_operation="reboot")

    assert "The reboot stopped at db-a." in result.stdout, result.stdout + result.stderr
    assert result.stdout.count("No route to host") == 1
