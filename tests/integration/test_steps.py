# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two steps of every role, on a real host: install packages without starting services, and start members."""

from __future__ import annotations

import json
import shlex
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.integration.conftest import RunningLab

HOST = "app-c1"
PACKAGE = "redis-server"  # starts its service on installation unless that is prevented
UNITS = {
    "steps-good": "[Service]\nExecStart=/bin/sleep infinity\nExecReload=/bin/true\n"
    "[Install]\nWantedBy=multi-user.target\n",
    "steps-bad": "[Service]\nType=notify\nExecStart=/bin/sh -c 'echo no such luck; exit 3'\n",
    "steps-web": "[Service]\nExecStart=/usr/bin/python3 -m http.server -b 127.0.0.1 -d /usr/share/doc 18080\n"
    "[Install]\nWantedBy=multi-user.target\n",
    "steps-idle": "[Unit]\nConditionPathExists=/no/such/path\n[Service]\nExecStart=/bin/sleep infinity\n",
}
#: Builds a package that ignores policy-rc.d and starts its service, as some vendor packages do. stdin: the unit file.
BUILD_EAGER_PACKAGE = r"""
set -e; mkdir -p /tmp/eager/{DEBIAN,usr/lib/systemd/system}; cd /tmp/eager
cat > usr/lib/systemd/system/eager.service
printf 'Package: eager\nVersion: 1\nArchitecture: all\nMaintainer: lab\nDescription: test\n' > DEBIAN/control
printf '#!/bin/sh\nset -e\nsystemctl enable eager\nsystemctl restart eager\n' > DEBIAN/postinst
chmod 755 DEBIAN/postinst; dpkg-deb -b . ../eager.deb
"""


class Step:
    """Runs one task on the host with -v. Returns the completed process and the number of changes."""

    def __init__(self, lab: RunningLab, directory: Path) -> None:
        self.lab, self.directory = lab, directory

    def __call__(self, module: str, *options: str, **arguments: Any) -> tuple[subprocess.CompletedProcess[str], int]:
        playbook, statistics_file = self.directory / "step.yml", self.directory / "stats.json"
        task = {"name": "Step", f"holdfast.platform.{module}": arguments}
        play = {"name": "step", "hosts": HOST, "gather_facts": False, "become": True, "tasks": [task]}
        playbook.write_text(f"---\n{yaml.safe_dump([play])}", encoding="utf-8")
        environment = self.lab.environment(HOLDFAST_STATS_FILE=str(statistics_file))
        argv = ["ansible-playbook", "-v", "-i", str(self.lab.inventory), str(playbook), *options]
        result = subprocess.run(argv, env=environment, capture_output=True, text=True, check=False, timeout=300)
        return result, json.loads(statistics_file.read_text(encoding="utf-8"))["services"]["step"]["changed"]


@pytest.fixture
def step(lab: RunningLab, tmp_path: Path) -> Step:
    return Step(lab, tmp_path)


@pytest.fixture
def without_package(lab: RunningLab) -> Iterator[None]:
    purge = f"sudo apt-get -qy purge {PACKAGE} redis-tools && sudo rm -rf /etc/steps.conf"
    lab.ssh(HOST, purge)
    yield
    lab.ssh(HOST, purge)


def test_package_install_is_idempotent_and_starts_no_service(
    lab: RunningLab, step: Step, without_package: None
) -> None:
    module_args = {"names": [PACKAGE], "before": {"/etc/steps.conf": "read me\n"}}
    checked, changed = step("packages", "--check", **module_args)
    assert (checked.returncode, changed) == (0, 1)
    assert lab.ssh(HOST, f"dpkg -s {PACKAGE} || test -e /etc/steps.conf", check=False).returncode != 0

    result, changed = step("packages", **module_args)
    assert (result.returncode, changed) == (0, 1), result.stdout
    assert lab.ssh(HOST, f"systemctl is-active {PACKAGE}", check=False).stdout.strip() == "inactive"
    assert lab.ssh(HOST, "cat /etc/steps.conf; ls /usr/sbin/policy-rc.d", check=False).stdout == "read me\n"

    lab.ssh(HOST, "sudo rm /etc/steps.conf")
    second_run, changed = step("packages", **module_args)
    assert (second_run.returncode, changed) == (0, 0)
    assert lab.ssh(HOST, "test -e /etc/steps.conf", check=False).returncode == 1, "file written without an install"


def test_package_that_ignores_policy_rc_d_starts_no_service(lab: RunningLab, step: Step) -> None:
    lab.run(HOST, BUILD_EAGER_PACKAGE, UNITS["steps-good"])
    try:
        result, _ = step("packages", names=["/tmp/eager.deb"])
        assert result.returncode == 0, result.stdout
        state = lab.run(HOST, "systemctl show -p ActiveState,UnitFileState,NeedDaemonReload eager").split()
        assert sorted(state) == ["ActiveState=inactive", "NeedDaemonReload=no", "UnitFileState=enabled"]
    finally:
        lab.run(HOST, "systemctl disable --now eager; dpkg --purge eager; rm -r /tmp/eager /tmp/eager.deb")


def test_missing_package_fails_and_is_named_in_the_output(step: Step) -> None:
    result, _ = step("packages", names=["no-such-package-anywhere"])
    assert result.returncode == 2
    assert "no-such-package-anywhere" in result.stdout


@pytest.fixture
def units(lab: RunningLab) -> Iterator[None]:
    """Installs the units. Afterwards removes them and the bundle state that records a pending restart."""
    for name, text in UNITS.items():
        lab.ssh(HOST, f"printf %s {shlex.quote(text)} | sudo tee /etc/systemd/system/{name}.service")
    lab.ssh(HOST, "sudo systemctl daemon-reload")
    yield
    for name in UNITS:
        lab.ssh(HOST, f"sudo systemctl disable --now {name}; sudo rm /etc/systemd/system/{name}.service", check=False)
    lab.ssh(
        HOST, "sudo systemctl daemon-reload; sudo systemctl reset-failed; sudo rm -rf /var/lib/holdfast/bundles/steps"
    )


def test_member_starts_once_and_reloads_or_restarts_on_request(lab: RunningLab, step: Step, units: None) -> None:
    module_args: dict[str, Any] = {"service": "steps", "units": ["steps-good.service"]}
    assert step("member", "--check", **module_args)[1] == 1
    assert lab.ssh(HOST, "systemctl is-active steps-good", check=False).stdout.strip() == "inactive"
    assert step("member", **module_args)[1] == 1
    assert lab.ssh(HOST, "systemctl is-active steps-good; systemctl is-enabled steps-good").stdout.split() == [
        "active",
        "enabled",
    ]
    assert step("member", **module_args)[1] == 0
    main_pid = lab.ssh(HOST, "systemctl show -P MainPID steps-good").stdout
    result, changed = step("member", **module_args, effects={"steps-good.service": "reload"})
    assert (changed, "reload steps-good.service" in result.stdout) == (1, True)
    assert lab.ssh(HOST, "systemctl show -P MainPID steps-good").stdout == main_pid
    assert step("member", **module_args, effects={"steps-good.service": "restart"})[1] == 1
    assert lab.ssh(HOST, "systemctl show -P MainPID steps-good").stdout != main_pid


@pytest.mark.parametrize(
    ("unit", "reason"),
    [
        ("steps-bad", "no such luck"),
        ("steps-idle", "was started but is not running"),
        ("steps-missing", "does not exist"),
    ],
)
def test_member_that_fails_to_start_reports_the_reason(step: Step, units: None, unit: str, reason: str) -> None:
    result, _ = step("member", service="steps", units=[f"{unit}.service"])
    assert result.returncode == 2
    assert reason in result.stdout


def test_only_if_down_defers_the_restart_of_a_member_that_is_up(lab: RunningLab, step: Step, units: None) -> None:
    unit, up, down = "steps-web.service", "http://127.0.0.1:18080/", "http://127.0.0.1:18080/missing"
    arguments = {"service": "steps", "units": [unit], "ready": {"url": up}}
    assert step("member", **arguments)[1] == 1
    process = lab.ssh(HOST, f"systemctl show -P InvocationID {unit}").stdout
    access = dict.fromkeys(("ca", "certificate", "key"), "/unused")
    for url, deferred in ((up, True), (down, False)):
        guard = {"kind": "replicas", "name": HOST, "members": {HOST: url, "other": down}, "access": access}
        result, changed = step("member", **arguments, effects={unit: "restart"}, guard=guard, only_if_down=True)
        assert (result.returncode, changed) == (0, int(not deferred)), result.stdout
        assert (lab.ssh(HOST, f"systemctl show -P InvocationID {unit}").stdout == process) is deferred


def test_restart_stays_pending_until_it_succeeds(lab: RunningLab, step: Step, units: None) -> None:
    pending = "/var/lib/holdfast/bundles/steps/pending.json"
    pending_json = json.dumps({"steps-bad.service": "restart"})
    directories = f"{Path(pending).parents[1]} {Path(pending).parent}"
    lab.ssh(HOST, f"sudo install -d -m 700 {directories} && echo '{pending_json}' | sudo tee {pending}")
    module_args = {"service": "steps", "bundles": ["steps"], "effects": {"steps-bad.service": "restart"}}
    assert step("member", **module_args, units=["steps-bad.service"])[0].returncode == 2
    assert json.loads(lab.ssh(HOST, f"sudo cat {pending}").stdout) == json.loads(pending_json)
    lab.ssh(
        HOST, "sudo sed -i 's/exit 3/systemd-notify --ready; exec sleep 999/' /etc/systemd/system/steps-bad.service"
    )
    result, _ = step("member", **module_args, units=["steps-bad.service"])
    assert result.returncode == 0, result.stdout
    assert "steps-bad" not in lab.ssh(HOST, f"sudo cat {pending} || true", check=False).stdout
