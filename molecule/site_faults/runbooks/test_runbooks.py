# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the runbooks let people type, on a site that stands: in a checkout, and where the collection was installed.

What would change the site runs in check mode.
"""

from __future__ import annotations

import re
import shlex
import subprocess
from datetime import UTC, datetime
from pathlib import Path

import pytest

from tests.integration.conftest import PROGRAMS, RunningLab
from tests.typed import ROOT, RUNBOOKS, only_named, resolved, shown, typed

#: What only a lab has, and what needs a file of one's own.
ELSEWHERE = ("lab", "mirror", "secrets import")
READ_ONLY = {"assess", "backup list", "check", "connect", "evidence", "secrets list", "status", "verify"}
#: Shown in a page together with the refusal; and nothing rotates here that could go back.
REFUSED = ("base_ssh_root=maybe", "postgresql_leader_port=70000", "--abort")
#: Also where they stand for another site than the lab's: a moment, a copy.
TIME = re.compile(r"20\d\d-\d\d-\d\d[ T][\d:]+(Z|\+00:00)")
COMMANDS = sorted(
    {
        tuple(words)
        for page in RUNBOOKS
        for called, *words in typed(page)
        if called == "holdfast"
        and "--site" not in words
        and not resolved(words)[0].startswith(ELSEWHERE)
        and not only_named(words)
    }
)
#: One of each command: the others differ only in whom they concern.
TARGETS = {(resolved(list(words))[0], "--abort" in words, "kubernetes" in " ".join(words)): words for words in COMMANDS}
CASES = [(way, words) for words in TARGETS.values() for way in ("checkout", "installed")]


@pytest.fixture(scope="module")
def services(lab: RunningLab) -> set[str]:
    """What the site has."""
    return {name for name, hosts in lab.evaluated("groups").items() if hosts}


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A directory with the collection's archive installed, as docs/first-site-playbooks.md has it."""
    directory = tmp_path_factory.mktemp("installed")
    galaxy = [str(PROGRAMS / "ansible-galaxy"), "collection"]
    subprocess.run([*galaxy, "build", ROOT, "--output-path", directory], check=True, capture_output=True)
    (archive,) = directory.glob("*.tar.gz")
    # By force, for the checkout has this collection, too.
    options = ["--no-deps", "--force", "-p", str(directory)]
    subprocess.run([*galaxy, "install", str(archive), *options], check=True, capture_output=True)
    page = (ROOT / "docs/first-site-playbooks.md").read_text(encoding="utf-8")
    settings = page.partition("`ansible.cfg`:\n\n```ini\n")[2].partition("```")[0]
    (directory / "ansible.cfg").write_text(
        re.sub(r"^(inventory|remote_user|vault_password_file) = .*\n", "", settings, flags=re.MULTILINE),
        encoding="utf-8",
    )
    return directory


def here(words: tuple[str, ...], services: set[str], hosts: set[str]) -> list[str]:
    """A command as one would type it for this site, in check mode where it changes something."""
    name, command, arguments = resolved(list(words))
    given = command.make_context(name, [*arguments]).params
    tags = re.findall(r"--tags (\S+)", " ".join(words))
    named = [text for text in (given.get("service"), given.get("secret"), *tags) if text]
    wanted = {service.partition("/")[0] for text in named for service in text.split(",")} - {"base", "pki"}
    if missing := wanted - services:
        pytest.skip(f"this site has no {', '.join(sorted(missing))}")
    limits = re.findall(r"--limit (\S+)", " ".join(words))
    target = given.get("to") if name == "switchover" else None
    for host in (given.get("host"), given.get("lost"), target, *limits):
        if host and host not in hosts:
            pytest.skip(f"this site has no {host}")
    now = datetime.now(UTC).strftime("%Y-%m-%d %H:%M:%S+00:00")
    typed = [TIME.sub(now, word) for word in words]
    return typed if name in READ_ONLY or "--check" in words else ["--check", *typed]


@pytest.mark.full
@pytest.mark.parametrize(("way", "words"), CASES, ids=lambda part: part if isinstance(part, str) else " ".join(part))
def test_a_command_of_the_runbooks(
    way: str, words: tuple[str, ...], lab: RunningLab, services: set[str], installed: Path
) -> None:
    command = ["--yes", "-i", str(lab.inventory), *here(words, services, set(lab.containers))]
    if way == "checkout":
        done = lab.command(PROGRAMS / "holdfast", *command)
    else:
        done = subprocess.run(
            [PROGRAMS / "ansible-playbook", *shlex.split(shown(command))[1:]],
            cwd=installed,
            env=lab.environment(ANSIBLE_CONFIG=str(installed / "ansible.cfg"), ANSIBLE_COLLECTIONS_PATH=str(installed)),
            stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False, timeout=900,
        )  # fmt: skip
    refused = any(text in word for word in words for text in REFUSED)
    assert (done.returncode != 0) == refused, (
        f"holdfast {shlex.join(command)}\n{done.stderr[-1500:]}\n{done.stdout[-3000:]}"
    )
