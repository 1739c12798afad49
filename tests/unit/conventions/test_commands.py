# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands in the docs: `holdfast` commands, make targets and ansible-playbook calls."""

from __future__ import annotations

import json
import re
import shlex
from pathlib import Path

import click
import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import is_trusted_as_template, trust_as_template

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue, plays
from tests.documented_commands import (
    DOCS,
    ROOT,
    RUNBOOKS,
    is_only_mentioned,
    make_dry_run,
    make_playbook_command,
    page_commands,
    playbook_command,
    resolve_command,
)

PAGE = (ROOT / "docs/operations/commands.md").read_text(encoding="utf-8")
ROWS = re.findall(r"^\| `holdfast (.+?)` \| `make (.+?)` \| `(ansible-playbook .+?)` \|$", PAGE, re.MULTILINE)
TARGETS = {
    target
    for line in re.findall(r"^([a-z][a-z -]*):(?!=)", (ROOT / "Makefile").read_text(encoding="utf-8"), re.MULTILINE)
    for target in line.split()
}
NEED_A_VARIABLE = set(
    "backup-rollback connect drill failover reboot remove restart restore secrets-import secrets-move switchover "
    "upgrade".split()
)
#: Commands of `holdfast` that run no playbook.
NO_PLAYBOOK = {"completion", "init", "lab", "schema", "validate"}


def parsed(command: str) -> tuple[str, list[str], dict[str, str]]:
    """Split an ansible-playbook call into its playbook, its options except the inventory, and non-empty variables."""
    words = shlex.split(command.replace("$PWD", str(ROOT)))
    words = words[next(number for number, word in enumerate(words) if word.endswith("ansible-playbook")) + 1 :]
    playbook, options, variables = "", list[str](), dict[str, str]()
    while words:
        word = words.pop(0)
        if word == "-i":
            words.pop(0)
        elif word in ("-e", "--extra-vars"):
            text = words.pop(0)
            extra_vars = json.loads(text) if text[0] == "{" else dict(part.split("=", 1) for part in shlex.split(text))
            extra_vars = {
                key: raw["__ansible_unsafe"] if isinstance(raw, dict) else raw for key, raw in extra_vars.items()
            }
            # A lab run also passes the time at which its spare host was recreated.
            variables |= {
                key: str(value).lower()
                for key, value in extra_vars.items()
                if value not in ("", False) and not key.endswith("_drill_begun")
            }
        elif found := re.fullmatch(r"(?:playbooks/|holdfast\.platform\.)(\w+?)(?:\.yml)?", word):
            playbook = found[1]
        else:
            options.append(word)
    return playbook, options, variables


def unknown(command: str) -> list[str]:
    """Return the tags and variables of an ansible-playbook call that neither its playbook nor the roles define."""
    playbook, options, variables = parsed(command)
    text = (ROOT / f"playbooks/{playbook}.yml").read_text(encoding="utf-8")
    parts = re.findall(r"import_playbook: (parts/preflight\.yml)", text)
    text += "".join((ROOT / "playbooks" / part).read_text(encoding="utf-8") for part in parts)
    operations = set(re.findall(r"platform\.plays', '(\w+)'", text)) - {"restore_site", "failover", "refresh"}
    text += "".join(plays.text(operation, catalogue.load()) for operation in operations)
    tags = {tag for found in re.findall(r"tags: \[(.+)\]", text) for tag in found.split(", ")}
    requested = options[options.index("--tags") + 1].split(",") if "--tags" in options else []
    text += "".join(path.read_text(encoding="utf-8") for path in (ROOT / "roles").glob("*/defaults/main.yml"))
    services = set(variables.pop("site_service", "all").split(",")) - {"all", *catalogue.load().services}
    return [*services, *(tag for tag in requested if tag and tag not in tags), *(n for n in variables if n not in text)]


def normalized(command: str) -> tuple[str, list[str], dict[str, str]]:
    """Like `parsed`, but without variables that repeat a default or depend on the terminal."""
    playbook, options, variables = parsed(command)
    defaults = {("drain_state", "drained"), ("mirror_source", "release")}
    return playbook, options, {k: v for k, v in variables.items() if (k, v) not in defaults and k != "status_width"}


@pytest.mark.parametrize(("command", "make", "own"), ROWS, ids=[make for _, make, _ in ROWS])
def test_holdfast_make_and_ansible_playbook_columns_are_equivalent(command: str, make: str, own: str) -> None:
    assert (
        normalized(playbook_command(shlex.split(command)))
        == normalized(own)
        == normalized(make_playbook_command(shlex.split(make)))
    )
    application = {"shop"} if command.partition(" ")[0] in ("release", "rollback", "releases") else set()
    assert not set(unknown(own)) - application


@pytest.mark.parametrize(
    ("make", "options"),
    [
        (["run", "SERVICE=any-tag", "HOST=data-a1"], ["--tags", "any-tag", "--limit", "data-a1"]),
        (["verify", "ARGS=--tags loki,collector -T 5"], ["--tags", "loki,collector", "-T", "5"]),
        (["backup", "SERVICE=etcd", "ARGS=--tags redis"], ["--tags", "etcd", "--tags", "redis"]),
        (["remove", "HOST=data-a1", "ARGS=-t redis"], ["--tags", "never", "-t", "redis"]),
        (["site", "ARGS=--start-at-task 'A b'"], ["--start-at-task", "A b"]),
    ],
)
def test_make_forwards_tags_and_options(make: list[str], options: list[str]) -> None:
    _, passed, variables = parsed(make_playbook_command(make))
    assert (passed, variables.get("site_service")) == (options, None)


@pytest.mark.parametrize(
    "text", ["C:\\temp\\new", "no {{ zone }} {#4}", 'ann\'s "shop", a$b $(c)', "two\nlines\t", "007"]
)
def test_make_passes_strings_verbatim(text):
    words = shlex.split(make_playbook_command(["--old-file=venv", "logs", f"TEXT={text}", f"SERVICE={text}"]))
    words += shlex.split(make_playbook_command(["--old-file=venv", "silence", "HOST=data-a1", f"WHY={text}"]))
    extra_vars = {
        name: value
        for word in words
        if word[0] == "{"
        for name, value in DataLoader().load(trust_as_template(word)).items()
    }
    assert (extra_vars["logs_text"], extra_vars["logs_service"], extra_vars["silence_why"]) == (text, text, text)
    assert not is_trusted_as_template(extra_vars["logs_text"])


def test_documented_make_targets_exist_and_are_in_the_command_reference() -> None:
    text = "\n".join(path.read_text(encoding="utf-8") for path in DOCS)
    used = set(re.findall(r"(?:`|\$ |&& )make ([a-z][a-z-]*)", text))
    assert used <= TARGETS, f"no such target: {sorted(used - TARGETS)}"
    documented = {make.split()[0] for _, make, _ in ROWS} | set(re.findall(r"`(?:make )?([a-z-]+)(?: [^`]*)?`", PAGE))
    assert used <= documented, f"commands.md does not say what these are elsewhere: {sorted(used - documented)}"


def playbook_call(words: list[str]) -> str:
    """Parse `holdfast` arguments and return the ansible-playbook call, or "" if they run no playbook."""
    if words[0].startswith("-"):
        return playbook_command(words)
    if is_only_mentioned(words):
        return ""
    name, command, arguments = resolve_command(words)
    if name.split()[0] in NO_PLAYBOOK:
        command.make_context(name, arguments)
        return ""
    call = playbook_command(words)
    assert call, f"holdfast {shlex.join(words)} runs no playbook"
    return call


@pytest.mark.parametrize(
    "line", ["deplyo", "lab kill", "lab cut-zone a --way up", "verify --tag redis", "restore --to 2026-11-21"]
)
def test_mistyped_command_is_detected(line: str) -> None:
    with pytest.raises((AssertionError, click.UsageError)):
        playbook_call(line.split())


@pytest.mark.parametrize("line", ["verify rediss", "deploy --tags rediss", "restore redis -e redis_restore_tmie=1"])
def test_mistyped_service_tag_or_variable_is_detected(line: str) -> None:
    assert unknown(playbook_call(line.split()))


@pytest.mark.parametrize("path", DOCS, ids=lambda path: str(path.relative_to(ROOT)))
def test_every_documented_command_is_valid(path: Path) -> None:
    own = set(re.findall(r"`inventories/\w+/roles/(\w+)/meta/service", path.read_text(encoding="utf-8")))
    own |= set(re.findall(r"(?:holdfast release |/apps/)(\w+)", path.read_text(encoding="utf-8")))
    for executable, *words in page_commands(path):
        command = shlex.join([executable, *words])
        if executable == "holdfast":
            command = playbook_call(words)
        elif executable == "make":
            # LAB and DISTRO go through the environment, which a dry run does not show.
            settings = [word for word in words if re.match(r"(?!LAB=|DISTRO=)[A-Z_]+=", word)]
            for setting in settings:
                others = [word for word in words if word != setting]
                has_effect = setting.partition("=")[2] in make_dry_run(words) or make_dry_run(words) != make_dry_run(
                    others
                )
                assert has_effect, f"{command}: {setting} has no effect"
            # A page may name a target without the variable that it needs.
            command = "" if not settings and words[0] in NEED_A_VARIABLE else make_playbook_command(words)
            undocumented = [name for name, _, _ in (word.partition("=") for word in settings) if f"{name}=" not in PAGE]
            assert not command or not undocumented, f"commands.md does not say what {undocumented} are elsewhere"
        if command and "-m " not in command:
            assert set(unknown(command)) <= own, command


@pytest.mark.parametrize("path", RUNBOOKS, ids=[path.name for path in RUNBOOKS])
def test_runbooks_use_no_make_target_that_has_a_holdfast_command(path: Path) -> None:
    """An installed `holdfast` has no Makefile, so runbooks may need make only for a lab."""
    targets = set(
        re.findall(r"(?:`|\$ |^ *)make ([a-z][a-z-]*)(?= [A-Z]+=|`|$)", path.read_text(encoding="utf-8"), re.MULTILINE)
    )
    assert not targets & {make.split()[0] for _, make, _ in ROWS}
