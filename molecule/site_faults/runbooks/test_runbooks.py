# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the runbook commands on a deployed site, both from a checkout and from the installed collection.

Commands that would change the site run in check mode.
"""

from __future__ import annotations

import re
import shlex
import subprocess
from datetime import UTC, datetime
from pathlib import Path

import pytest

from tests.documented_commands import (
    ROOT,
    RUNBOOKS,
    is_only_mentioned,
    page_commands,
    playbook_command,
    resolve_command,
)
from tests.integration.conftest import BIN_DIRECTORY, RunningLab

#: Skipped: commands that are specific to the lab, or need a user-supplied file, an off-site bucket or a second site.
SKIPPED_COMMANDS = ("lab", "mirror", "secrets import", "backup rollback", "failover", "refresh")
READ_ONLY = {"assess", "backup list", "check", "connect", "evidence", "secrets list", "status", "verify"}
#: Expected to fail: the docs show these with their error, and there is no rotation in progress to abort.
REFUSED = ("base_ssh_root=maybe", "postgresql_leader_port=70000", "--abort")
#: Matches timestamps in the docs (recovery targets, backups), which refer to a site other than the lab.
TIME = re.compile(r"20\d\d-\d\d-\d\d[ T][\d:]+(Z|\+00:00)")
COMMANDS = sorted(
    {
        tuple(words)
        for page in RUNBOOKS
        for called, *words in page_commands(page)
        if called == "holdfast"
        and "--site" not in words
        and not resolve_command(words)[0].startswith(SKIPPED_COMMANDS)
        and not is_only_mentioned(words)
        and not (words[0] == "upgrade" and {"--to", "--rollback"} & set(words))  # needs another postgresql_version
    }
)


def variant(words: tuple[str, ...]) -> str:
    """Return a name that is the same for commands that differ only in their targets."""
    marks = [mark for mark in ("--abort", "kubernetes") if mark in " ".join(words)]
    return " ".join([resolve_command(list(words))[0], *marks])


@pytest.fixture(scope="module")
def services(lab: RunningLab) -> set[str]:
    """The site's non-empty inventory groups."""
    return {name for name, hosts in lab.evaluate("groups").items() if hosts}


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A directory with the collection archive installed as described in docs/first-site-playbooks.md."""
    directory = tmp_path_factory.mktemp("installed")
    galaxy = [str(BIN_DIRECTORY / "ansible-galaxy"), "collection"]
    subprocess.run([*galaxy, "build", ROOT, "--output-path", directory], check=True, capture_output=True)
    (archive,) = directory.glob("*.tar.gz")
    # --force is needed because the checkout also provides this collection.
    options = ["--no-deps", "--force", "-p", str(directory)]
    subprocess.run([*galaxy, "install", str(archive), *options], check=True, capture_output=True)
    page = (ROOT / "docs/first-site-playbooks.md").read_text(encoding="utf-8")
    settings = page.partition("`ansible.cfg`:\n\n```ini\n")[2].partition("```")[0]
    (directory / "ansible.cfg").write_text(
        re.sub(r"^(inventory|remote_user|vault_password_file) = .*\n", "", settings, flags=re.MULTILINE),
        encoding="utf-8",
    )
    return directory


def missing_targets(words: tuple[str, ...], services: set[str], hosts: set[str]) -> set[str]:
    """Return the services and hosts that a command names and this site lacks."""
    name, command, arguments = resolve_command(list(words))
    parameters = command.make_context(name, [*arguments]).params
    tags = re.findall(r"--tags (\S+)", " ".join(words))
    named = [text for text in (*map(parameters.get, ("service", "secret", "app")), *tags) if text]
    required = {service.partition("/")[0] for text in named for service in text.split(",")} - {"base", "pki"}
    limits = re.findall(r"--limit (\S+)", " ".join(words))
    target = parameters.get("to") if name == "switchover" else None
    selected = {host for host in (parameters.get("host"), parameters.get("lost"), target, *limits) if host}
    return (required - services) | {str(host) for host in selected - hosts}


def adapt_command(words: tuple[str, ...]) -> list[str]:
    """Adapt a command to this site, adding check mode if it would change anything."""
    name = resolve_command(list(words))[0]
    now = datetime.now(UTC).strftime("%Y-%m-%d %H:%M:%S+00:00")
    typed = [TIME.sub(now, word) for word in words]
    return typed if name in READ_ONLY or "--check" in words else ["--check", *typed]


@pytest.mark.full
@pytest.mark.parametrize("way", ["checkout", "installed"])
@pytest.mark.parametrize("name", sorted(set(map(variant, COMMANDS))))
def test_runbook_command(way: str, name: str, lab: RunningLab, services: set[str], installed: Path) -> None:
    missing = {one: missing_targets(one, services, set(lab.containers)) for one in COMMANDS if variant(one) == name}
    words = min(reversed(missing), key=lambda one: len(missing[one]))
    if missing[words]:
        pytest.skip(f"this site has no {', '.join(sorted(missing[words]))}")
    command = ["--yes", "-i", str(lab.inventory), *adapt_command(words)]
    if way == "checkout":
        result = lab.command(BIN_DIRECTORY / "holdfast", *command)
    else:
        result = subprocess.run(
            [BIN_DIRECTORY / "ansible-playbook", *shlex.split(playbook_command(command))[1:]],
            cwd=installed,
            env=lab.environment(ANSIBLE_CONFIG=str(installed / "ansible.cfg"), ANSIBLE_COLLECTIONS_PATH=str(installed)),
            stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False, timeout=900,
        )  # fmt: skip
    refused = any(text in word for word in words for text in REFUSED)
    assert (result.returncode != 0) == refused, (
        f"holdfast {shlex.join(command)}\n{result.stderr[-1500:]}\n{result.stdout[-3000:]}"
    )
