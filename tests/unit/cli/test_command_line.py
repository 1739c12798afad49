# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Arguments, confirmation and help, without starting Ansible."""

from __future__ import annotations

import json
import shlex

import click
import pytest

from holdfast_cli import prompts
from holdfast_cli.config import Config
from holdfast_cli.main import holdfast as root


@pytest.fixture(autouse=True)
def site(home):
    (home / "ansible.cfg").write_text("[defaults]\ninventory = hosts\n", encoding="utf-8")


def after_playbook(line):
    words = shlex.split(line)
    return words[next(number for number, word in enumerate(words) if word.startswith("holdfast.platform.")) :]


@pytest.mark.parametrize("text", ["--", "-v", "--check", "{{ x }}", "a\nb", "'$x\"", "007"])
def test_an_option_value_is_never_read_as_anything_else(holdfast, text):
    _, line, _ = holdfast("--show-command", "logs", "--text", text, "--", "-T", "5")
    _, _, variables, *rest = after_playbook(line)
    assert (json.loads(variables), rest) == ({"logs_text": {"__ansible_unsafe": text}}, ["-T", "5"])


@pytest.mark.parametrize("words", ["-Kl db1 backup", "backup -l db1 -K", "-K backup --limit=db1 create"])
def test_shared_options_work_in_any_position(holdfast, words):
    _, line, _ = holdfast(*words.split(), "--show-command")
    assert after_playbook(line) == ["holdfast.platform.backup", "--limit", "db1", "--ask-become-pass"]


@pytest.mark.parametrize(("words", "forks"), [("", "--forks 50"), ("-f 3", "--forks 3"), ("-- -f3", "-f3")])
def test_status_sets_forks_unless_the_user_does(holdfast, words, forks):
    _, line, _ = holdfast("status", "--show-command", *words.split())
    assert after_playbook(line)[3:] == forks.split()
    assert "site_result_file" not in line


@pytest.mark.parametrize(
    "words",
    [
        "nope",
        "status --nope",
        "status --query 'a['",
        "status --raw --json",
        "restore ''",
        "restore redis --to ''",
        "remove db1 --service ''",
        "reboot",
        "reboot --all --zone b",
        "reboot --needed --zone ''",
        "restart redis --host ''",
        "upgrade redis --to 9",
        "upgrade postgresql,etcd --rollback",
        "upgrade postgresql --to ''",
        "upgrade postgresql --to 18 --rollback",
        "upgrade postgresql --preflight",
        "rotate",
        "deploy -K",
        "deploy --become-password-file -",
        "init south",
    ],
)
def test_usage_errors_exit_with_64(holdfast, words):
    code, out, err = holdfast(*shlex.split(words))
    assert (code, out) == (64, "")
    assert "error" in err.lower()


@pytest.mark.parametrize(
    "words",
    [
        "restore redis",
        "remove db1",
        "rotate --due",
        "upgrade redis",
        "drain --zone b",
        "secrets import old.yml",
        "secrets move kv",
        "reboot --all",
        "restart redis",
        "switchover redis",
        "deploy --adopt db1/redis",
        "--raw deploy --confirm-data-loss namespace/shop",
    ],
)
def test_destructive_commands_refuse_without_a_terminal(holdfast, words):
    code, _, err = holdfast(*words.split())
    assert code == 77
    assert "Pass --yes" in err


def test_status_without_a_site_is_unknown(holdfast):
    assert holdfast("status", "--site", "nowhere")[0] == 3


def test_the_examples_in_the_help_are_valid(holdfast, home):
    (home / "inventories/south").mkdir(parents=True)
    commands = list(root.commands.values())
    commands += [sub for group in commands if isinstance(group, click.Group) for sub in group.commands.values()]
    examples = {line.strip() for command in commands for line in (command.epilog or "").splitlines()}
    others = ("holdfast init", "holdfast lab", "holdfast schema", "holdfast validate")
    for example in (line for line in examples if line.startswith("holdfast") and not line.startswith(others)):
        code, line, err = holdfast("--show-command", *shlex.split(example)[1:])
        assert (code, err) == (0, ""), example
        assert after_playbook(line)


@pytest.mark.parametrize(("typed", "offered"), [("rest", ["restart", "restore"]), ("-y restart red", ["redis"])])
def test_completion(holdfast, monkeypatch, typed, offered):
    monkeypatch.setenv("_HOLDFAST_COMPLETE", "bash_complete")
    monkeypatch.setenv("COMP_WORDS", f"holdfast {typed}")
    monkeypatch.setenv("COMP_CWORD", str(len(typed.split())))
    assert holdfast()[1].split() == [f"plain,{word}" for word in offered]


@pytest.mark.parametrize(
    ("options", "labels"),
    [
        (["-bKk"], ["SSH password", "BECOME password"]),
        (["--vault-id=a@prompt", "--vault-id", "b@file", "-J"], ["Vault password (a)", "Vault password"]),
        (["-e", "K=k", "-lkafka"], []),
    ],
)
def test_password_prompts(options, labels):
    assert list(prompts.password_prompts(options, Config(None))) == labels
