# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The progress callback in real runs over local connections: what the output must and must not contain."""

from __future__ import annotations

import json
import os
import pty
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]

PLAY = """
- name: Converge demo
  hosts: all
  gather_facts: false
  roles: [demo]
"""
TASKS = """
- name: Change something
  ansible.builtin.command: /bin/echo hi
- name: Change items
  ansible.builtin.command: "/bin/echo {{ item }}"
  loop: [one, two]
  changed_when: item == 'two'
- name: Run with no_log
  ansible.builtin.command: /bin/echo CONFIDENTIAL
  no_log: true
- name: Write a file
  ansible.builtin.copy: {content: "hello\\n", dest: "{{ directory }}/{{ inventory_hostname }}", mode: '0644'}
- name: Print a message
  ansible.builtin.debug: {msg: "good morning {{ inventory_hostname }}"}
- name: Rescue
  block:
    - name: Fail temporarily
      ansible.builtin.fail: {msg: broken}
  rescue:
    - name: Recover
      ansible.builtin.ping:
- name: Run on the controller
  ansible.builtin.command: /bin/true
  changed_when: false
  delegate_to: localhost
- name: Fail permanently
  ansible.builtin.command: sh -c 'echo the reason >&2; exit 3'
  when: inventory_hostname == 'two'
- name: Fail with no_log
  ansible.builtin.command: sh -c 'echo CONFIDENTIAL; exit 3'
  no_log: true
  when: inventory_hostname == 'two'
"""


@pytest.fixture
def site(tmp_path: Path) -> Path:
    """A directory with a play of one role and three hosts: two local and one unreachable."""
    (tmp_path / "roles/demo/tasks").mkdir(parents=True)
    (tmp_path / "roles/demo/tasks/main.yml").write_text(f"---{TASKS}")
    (tmp_path / "play.yml").write_text(f"---{PLAY}")
    (tmp_path / "ansible.cfg").touch()
    (tmp_path / "job").mkdir()
    (tmp_path / "hosts").write_text(
        "[all]\none ansible_connection=local\ntwo ansible_connection=local\n"
        "three ansible_host=127.0.0.1 ansible_port=1\n"
        f"[all:vars]\nansible_python_interpreter={sys.executable}\ndirectory={tmp_path}\n"
    )
    return tmp_path


def environment(site: Path) -> dict[str, str]:
    """An environment that finds this checkout's collection and ignores the caller's configuration."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "HOLDFAST_"))}
    return kept | {
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections"),
        "ANSIBLE_CONFIG": str(site / "ansible.cfg"),
        "ANSIBLE_STDOUT_CALLBACK": "holdfast.platform.progress",
        "HOLDFAST_STATS_FILE": str(site / "stats.json"),
        "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        "TERM": "xterm",
    }


def command(*options: str) -> list[str]:
    return [sys.executable, "-m", "ansible", "playbook", "-i", "hosts", "play.yml", *options]


def run(site: Path, *options: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        command(*options), cwd=site, env=environment(site), capture_output=True, text=True, check=False, timeout=120
    )


def test_output_without_a_terminal_is_plain_and_honors_no_log(site: Path) -> None:
    result = run(site, "--diff")
    out = result.stdout
    assert result.returncode in (4, 6), result.stderr
    for text in (
        "== demo: Converge demo\n",
        "  changed      one  Change items: two\n",
        "+hello\n",
        "  message      one  Print a message\n      good morning one\n",
        "  failed       two  Fail permanently\n",
        "      | the reason\n",
        "/roles/demo/tasks/main.yml:",
        "  unreachable  three  Change something\n",
    ):
        assert text in out, out
    assert "CONFIDENTIAL" not in out + result.stderr
    assert "\033" not in out
    assert "invocation" not in out
    table = out[out.rindex("service ") :].splitlines()
    assert "UNREACHABLE three (Change something); FAILED two (Fail permanently)" in table[1]
    statistics = json.loads((site / "stats.json").read_text())
    # echo, two items, secret, copy (2), ping
    assert statistics["services"]["demo"]["round_trips"] == {"one": 7, "two": 8, "three": 0}
    assert statistics["services"]["demo"]["changed"] == 9


def test_verbose_check_mode_shows_results_and_honors_no_log(site: Path) -> None:
    out = run(site, "--check", "-v", "--limit", "one").stdout
    assert "== demo: Converge demo (check mode)" in out
    assert '"ping": "pong"' in out
    assert "CONFIDENTIAL" not in out


@pytest.mark.parametrize(
    ("variables", "written"),
    [
        (["HOLDFAST_STATS_FILE"], "HOLDFAST_STATS_FILE"),
        (["HOLDFAST_FIGURES"], "HOLDFAST_FIGURES"),
        (["HOLDFAST_FIGURES", "HOLDFAST_STATS_FILE"], "HOLDFAST_STATS_FILE"),
    ],
    ids=["current", "deprecated", "both"],
)
def test_statistics_file_is_set_by_the_current_or_deprecated_variable(
    site: Path, variables: list[str], written: str
) -> None:
    (site / "roles/demo/tasks/main.yml").write_text("- ansible.builtin.command: /bin/true\n")
    base = {name: value for name, value in environment(site).items() if name != "HOLDFAST_STATS_FILE"}
    files = {name: str(site / f"{name}.json") for name in variables}
    result = subprocess.run(
        command("--limit", "one"), cwd=site, env=base | files, capture_output=True, text=True, check=False, timeout=120
    )
    assert result.returncode == 0, result.stdout + result.stderr
    (file,) = site.glob("*.json")
    assert file.stem == written
    assert json.loads(file.read_text())["services"]["demo"]["changed"] == 1


def test_a_terminal_shows_the_running_task(site: Path) -> None:
    master_fd, slave_fd = pty.openpty()
    with subprocess.Popen(
        command("--limit", "one"),
        cwd=site,
        env=environment(site),
        stdout=slave_fd,
        stderr=slave_fd,
        stdin=subprocess.DEVNULL,
    ) as process:
        os.close(slave_fd)
        output = b""
        while True:
            try:
                chunk = os.read(master_fd, 65536)
            except OSError:  # the other end is closed
                break
            if not chunk:
                break
            output += chunk
    os.close(master_fd)
    text = output.decode()
    assert process.returncode == 0, text
    assert "Run on the controller (1 done)\r\033[2K" in text
    assert "changed      one  Change something" in text
    assert text.rindex("\033[2K") < text.rindex("service ")


def test_output_under_ansible_runner_has_no_status_line_or_secrets(site: Path) -> None:
    runner = pytest.importorskip("ansible_runner")
    result = runner.run(
        private_data_dir=str(site / "job"),
        project_dir=str(site),
        playbook="play.yml",
        inventory=str(site / "hosts"),
        limit="one",
        envvars=environment(site),
        quiet=True,
    )
    text = "\n".join(event["stdout"] for event in result.events)
    assert (result.status, result.rc) == ("successful", 0), text
    assert "changed      one  Change something" in text
    assert "service  " in text
    assert "\033[2K" not in text
    assert "CONFIDENTIAL" not in text
