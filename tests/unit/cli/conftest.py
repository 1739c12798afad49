# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures: an empty environment, and an installation with playbooks written by the test."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pexpect
import pytest

ROOT = Path(__file__).parents[3]
COMMAND = (sys.executable, "-m", "holdfast_cli")


@pytest.fixture(autouse=True)
def home(tmp_path, monkeypatch):
    """A home and working directory without any Ansible settings."""
    for name in [name for name in os.environ if name.startswith(("ANSIBLE_", "HOLDFAST_"))]:
        monkeypatch.delenv(name)
    home = tmp_path / "home"
    home.mkdir()
    monkeypatch.setenv("HOME", str(home))
    monkeypatch.chdir(home)
    return home


@dataclass
class Installed:
    """The command as a wheel installs it, in a site with two local hosts."""

    playbooks: Path
    site: Path
    runtime: Path

    def playbook(self, name, tasks):
        head = "- name: Shop\n  hosts: all\n  gather_facts: false\n  tasks:"
        (self.playbooks / f"{name}.yml").write_text(head + tasks, encoding="utf-8")

    def run(self, *words):
        return subprocess.run(
            [*COMMAND, *words], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False, timeout=90
        )

    def terminal(self, *words):
        return pexpect.spawn(COMMAND[0], [*COMMAND[1:], *words], encoding="utf-8", timeout=90)


@pytest.fixture
def installed(tmp_path, home, monkeypatch):
    package = shutil.copytree(ROOT / "cli/src/holdfast_cli", tmp_path / "lib/holdfast_cli")
    collection = package / "collections/ansible_collections/holdfast/platform"
    (collection / "playbooks").mkdir(parents=True)
    (collection / "plugins").symlink_to(ROOT / "plugins")
    (home / "ansible.cfg").write_text("[defaults]\ninventory = hosts\n", encoding="utf-8")
    hosts = f"db[1:2] ansible_connection=local ansible_python_interpreter={sys.executable}\n"
    (home / "hosts").write_text(hosts, encoding="utf-8")
    (runtime := tmp_path / "runtime").mkdir()
    monkeypatch.setenv("PYTHONPATH", str(package.parent))
    monkeypatch.setenv("XDG_RUNTIME_DIR", str(runtime))
    return Installed(collection / "playbooks", home, runtime)


@pytest.fixture
def holdfast(monkeypatch, capsys):
    """Run the command in this process. Returns its exit code, stdout and stderr."""
    from holdfast_cli.main import main

    def run(*words):
        monkeypatch.setattr(sys, "argv", ["holdfast", *words])
        with pytest.raises(SystemExit) as stop:
            main()
        return (stop.value.code or 0, *capsys.readouterr())

    return run
