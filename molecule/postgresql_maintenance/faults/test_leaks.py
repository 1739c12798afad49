# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Secret values do not leak, even from runs with verbose output and diffs."""

from __future__ import annotations

import base64
import subprocess
import time
from collections.abc import Callable, Iterable
from pathlib import Path

import pytest

from tests import leaks
from tests.integration.conftest import ROOT, RunningLab

SECRET = "postgresql/app_rw"
ROTATE = ("rotate", "-e", f"rotate_secret={SECRET}")
VERBOSE = ("-vvv", "--diff")


def find_leaks(lab: RunningLab, runs: Iterable[tuple[str, ...]], *, everything: bool) -> list[str]:
    """Run the playbooks, and search processes, output, logs and files for any old or new version of any secret."""
    secrets = leaks.values(lab)
    with leaks.private_directory() as directory:
        settings = {
            "ANSIBLE_LOG_PATH": str(directory / "controller.log"),
            "ANSIBLE_CACHE_PLUGIN": "ansible.builtin.jsonfile",
            "ANSIBLE_CACHE_PLUGIN_CONNECTION": str(directory / "facts"),
        }
        outputs = []
        with leaks.Watch(lab, directory / "samples") as watch:
            for playbook, *options in runs:
                result = lab.play(ROOT / f"playbooks/{playbook}.yml", *options, **settings)
                outputs.append((f"output of {playbook} {' '.join(options)}", result.stdout + result.stderr))
                assert result.returncode == 0, outputs[-1]
        for path, versions in leaks.values(lab).items():
            secrets.setdefault(path, set()).update(versions)
        assert len(secrets[SECRET]) > 1, "nothing was rotated"
        needles = leaks.needles(secrets)
        findings = [f"{source}: {path}" for source, text in outputs for path in sorted(leaks.within(text, needles))]
        assert (directory / "controller.log").stat().st_size > 0
        findings += leaks.in_processes(watch, needles)
        findings += leaks.on_hosts(lab, needles, everything=everything)
        lab_files = [path for path in lab.lab.home.iterdir() if path.name != "secrets"]
        findings += leaks.in_files([directory, *lab_files, ROOT / ".ansible", Path("~/.ansible").expanduser()], needles)
    return findings


def test_nothing_leaks_during_password_rotation(lab: RunningLab) -> None:
    assert find_leaks(lab, [(*ROTATE, *VERBOSE)], everything=False) == []


@pytest.mark.full
def test_nothing_leaks_in_full_runs(lab: RunningLab) -> None:
    runs = [(name, *options) for name in ("site", "verify", "backup") for options in ((), VERBOSE)]
    runs += [ROTATE, (*ROTATE, *VERBOSE)]
    assert find_leaks(lab, runs, everything=True) == []


def test_search_finds_planted_leaks(lab: RunningLab, tmp_path: Path) -> None:
    """Plant a value in a command line, an environment, the journal, a log and a readable file, plain and in base64."""
    value = "Planted0ValueOfNoSecret0123456789"
    needles = leaks.needles({"planted/value": [value]})
    encoded = base64.b64encode(f"user:{value}".encode()).decode()
    host = "app-c1"
    plant: Callable[[str], str] = lambda script: lab.run(host, f"value=$(cat); {script}", stdin=value)  # noqa: E731
    try:
        with leaks.Watch(lab, tmp_path / "samples") as watch:
            plant('sh -c "sleep 0.5; : $value"; HIDDEN=$value sleep 0.5')
            subprocess.run(["sleep", "0.5"], env={"HERE": value, "PATH": "/usr/bin:/bin"}, check=True)
        plant('logger "$value"; echo "$value" > /var/log/planted.log; chmod 600 /var/log/planted.log')
        plant(
            f"echo {encoded} > /etc/planted; chmod 644 /etc/planted; echo $value > /etc/hidden; chmod 600 /etc/hidden"
        )
        (tmp_path / "evidence").write_text(f"{{{encoded}}}")
        seen = "\n".join(leaks.in_processes(watch, needles))
        assert f"{host}: cmdline of process" in seen
        assert f"{host}: environ of process" in seen
        assert "controller: environ of process" in seen
        deadline = time.monotonic() + 30
        while True:  # the journal entry appears after a short delay
            findings = leaks.on_hosts(lab, needles, everything=False)
            if f"{host}: journal: planted/value" in findings or time.monotonic() > deadline:
                break
        places = ("journal", "/var/log/planted.log", "/etc/planted")
        assert {f"{host}: {place}: planted/value" for place in places} <= set(findings)
        assert leaks.in_journals(lab, needles) == [f"{host}: journal: planted/value"]
        assert not [line for line in findings if "/etc/hidden" in line]
        assert leaks.in_files([tmp_path], needles) == [f"controller: {tmp_path}/evidence: planted/value"]
    finally:
        lab.run(host, "rm -f /var/log/planted.log /etc/planted /etc/hidden; journalctl --rotate --vacuum-time=1s")
