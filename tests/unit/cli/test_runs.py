# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real playbooks on local hosts, through ansible-runner."""

from __future__ import annotations

import json
import os
import signal
import time
from pathlib import Path

import pexpect
import pytest
from ansible.parsing.vault import VaultLib, VaultSecret

pytestmark = pytest.mark.ansible

RESULT = """
    - copy: {content: "{{ result | to_json }}", dest: "{{ site_result_file }}"}
      run_once: true
      when: site_result_file is defined
      vars:
        result: %s
"""


def finish(child):
    child.expect(pexpect.EOF)
    child.close()
    return child.exitstatus


def test_text_arrives_as_typed_and_only_the_answer_is_on_stdout(installed):
    text = "--x 'a' \"b\" $HOME $(id) {{ 1 + 1 }} [red]ü[/red] \\n\nsecond line"
    installed.playbook(
        "logs",
        """
    - debug: {msg: "{{ logs_text }}"}
      run_once: true
    - assert:
        quiet: true
        that:
          - lookup('config', 'host_key_checking', plugin_type='connection', plugin_name='ssh')
          - (lookup('env', 'AWX_ISOLATED_DATA_DIR') ~ '/command') is not exists
    - {debug: {msg: hidden}, no_log: true}
    - block: [fail: {msg: rescued}]
      rescue: [set_fact: {a: 1}]
    - {fail: {msg: ignored}, ignore_errors: true}
    - add_host: {name: extra, groups: not-valid}
""",
    )
    done = installed.run("logs", "--text", text)
    assert (done.returncode, done.stdout) == (0, f"{text}\n")
    assert done.stderr.startswith("warning: Invalid characters")
    assert "rescued" not in done.stderr
    assert "ignored" not in done.stderr
    assert list(installed.runtime.iterdir()) == []


def test_a_failure_is_reported_once_with_its_hosts(installed):
    installed.playbook(
        "site",
        """
    - {name: Write the file, debug: {msg: written}, changed_when: true, run_once: true}
    - {fail: {msg: harmless}, ignore_errors: true}
    - {name: Start the shop, fail: {msg: "[red]disk of {{ inventory_hostname }} is full"}}
""",
    )
    done = installed.run("deploy")
    assert done.returncode == 2
    assert "failed: db1, db2\n  Shop: Start the shop\n    [red]disk of HOST is full\nnext: " in done.stderr
    assert "Changed:\n  Shop\n    Write the file (db1)" in done.stdout
    assert "harmless" not in done.stdout + done.stderr
    assert "\x1b" not in done.stdout + done.stderr


def test_a_loop_reports_its_failed_items(installed):
    installed.playbook(
        "site",
        """
    - {fail: {msg: harmless}, loop: [1], ignore_errors: true}
    - name: Check the disks
      assert: {that: item == 'a', fail_msg: "{{ item }} is full"}
      loop: [a, b, b, c]
""",
    )
    assert "  Shop: Check the disks\n    b is full\n    c is full\nnext: " in installed.run("deploy").stderr


def test_a_failed_item_of_a_task_with_no_log_stays_hidden(installed):
    installed.playbook("site", "\n    - {fail: {msg: '{{ item }}'}, loop: [hunter2], no_log: true}\n")
    done = installed.run("deploy")
    assert "no_log: true" in done.stderr
    assert "hunter2" not in done.stdout + done.stderr


def test_status_exits_with_the_state(installed):
    installed.playbook("status", RESULT % "{lines: [shop down], state: down}")
    done = installed.run("status", "--json")
    assert (done.returncode, json.loads(done.stdout), done.stderr) == (2, {"state": "down"}, "")
    installed.playbook("status", "\n    - no_such_module:\n")
    done = installed.run("status")
    assert (done.returncode, done.stdout, done.stderr.count("couldn't resolve")) == (3, "", 1)


def test_an_unknown_ansible_option_is_a_usage_error(installed):
    done = installed.run("status", "--", "--nope")
    assert (done.returncode, done.stderr) == (64, "error: unrecognized arguments: --nope\n")


def test_the_plan_is_confirmed_and_passwords_are_asked_once(installed):
    vault = VaultLib().encrypt("word: opened", VaultSecret(b"v@ult $1"), "prod")
    (installed.site / "vault.yml").write_bytes(vault)
    installed.playbook(
        "reboot",
        RESULT % "{lines: [Reboot db1 first], hosts: [db1]}"
        + """
    - debug: {msg: "really {{ word | length }}"}
      run_once: true
      when: site_plan_only is undefined
""",
    )
    child = installed.terminal("reboot", "--all", "-K", "--vault-id", "prod@prompt", "-e", "@vault.yml")
    for prompt, answer in (("BECOME password: ", "sud0"), ("Vault password (prod): ", "v@ult $1")):
        child.expect_exact(prompt)
        child.sendline(answer)
    child.expect_exact("Continue? [y/N]")
    assert "Reboot db1 first" in child.before
    assert "really" not in child.before
    child.sendline("y")
    assert finish(child) == 0
    assert "really 6" in child.before
    assert "v@ult" not in child.before
    assert "password" not in child.before


def test_a_prompt_fails_the_run_instead_of_hanging(installed):
    installed.playbook("site", "\n    - pause: {prompt: Go on}\n")
    done = installed.run("deploy")
    assert done.returncode == 1
    assert "waits for keyboard input" in done.stderr


def test_sigterm_stops_the_running_task(installed):
    file = installed.site / "pid"
    installed.playbook("site", f"\n    - {{shell: 'echo $$ > {file}; exec sleep 80', run_once: true}}\n")
    child = installed.terminal("deploy")
    deadline = time.monotonic() + 60
    while not (file.exists() and file.read_text()) and time.monotonic() < deadline:
        child.expect(pexpect.TIMEOUT, timeout=0.1)
    os.kill(child.pid, signal.SIGTERM)
    assert finish(child) == 143
    state = Path(f"/proc/{int(file.read_text())}/stat")
    assert not state.exists() or state.read_text().split()[2] == "Z"
    assert list(installed.runtime.iterdir()) == []


def test_a_detached_process_outlives_the_run_as_an_ssh_master_does(installed):
    file = installed.site / "alive"
    detached = f"setsid -f timeout 30 sh -c 'while [ ! -e {file}.go ]; do sleep 0.1; done; touch {file}'"
    installed.playbook("site", f'\n    - {{raw: "{detached} >/dev/null 2>&1; sleep 0.2", run_once: true}}\n')
    assert installed.run("deploy").returncode == 0
    file.with_suffix(".go").touch()
    deadline = time.monotonic() + 10
    while not file.exists() and time.monotonic() < deadline:
        time.sleep(0.1)
    assert file.exists()


def test_raw_has_the_output_and_exit_code_of_ansible(installed):
    installed.playbook("site", "\n    - no_such_module:\n")
    done = installed.run("--raw", "deploy")
    assert done.returncode == 4
    assert "[ERROR]: couldn't resolve" in done.stderr
