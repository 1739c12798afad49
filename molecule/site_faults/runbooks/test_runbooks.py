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
from tests.typed import ROOT, RUNBOOKS, run_by, typed

#: What only a lab has, and what needs a file of one's own.
ELSEWHERE = {"chaos", "lab", "mirror", "secrets-import", "zone-cut", "zone-heal", "zone-kill"}
READ_ONLY = {"assess", "check", "evidence", "secrets", "verify"}
#: Shown in a page together with the refusal; and nothing rotates here that could go back.
REFUSED = ("base_ssh_root=maybe", "postgresql_leader_port=70000", "rotate-abort")
#: Also where they stand for another site than the lab's: a moment, a copy.
TIME = re.compile(r"20\d\d-\d\d-\d\d[ T][\d:]+(Z|\+00:00)")
COMMANDS = sorted(
    {
        tuple(words)
        for page in RUNBOOKS
        for words in typed(page)
        if words[0] == "make" and words[1] not in ELSEWHERE and not any(word.startswith("SITE=") for word in words)
    }
)
#: One of each target, with most said: a page may name it alone, too, and others differ only in whom they concern.
TARGETS = {(words[1], "kubernetes" in " ".join(words)): words for words in COMMANDS}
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
    named = [word for word in words if word.startswith(("SERVICE=", "SECRET="))]
    tags = re.findall(r"--tags (\S+)", " ".join(words))
    wanted = {
        service.partition("/")[0] for text in [*named, *tags] for service in text.rpartition("=")[2].split(",")
    } - {"base", "pki"}
    if missing := wanted - services:
        pytest.skip(f"this site has no {', '.join(sorted(missing))}")
    for host in re.findall(r"\b(?:HOST=|LOST=|--limit )(\S+)", " ".join(words)):
        if host not in hosts:
            pytest.skip(f"this site has no {host}")
    now = datetime.now(UTC).strftime("%Y-%m-%d %H:%M:%S+00:00")
    typed = [TIME.sub(now, word) for word in words]
    if words[1] in READ_ONLY or "--check" in " ".join(words):
        return typed
    more = [word for word in typed if word.startswith("ARGS=")]
    return [*(word for word in typed if word not in more), f"{more[0] if more else 'ARGS='} --check"]


@pytest.mark.full
@pytest.mark.parametrize(("way", "words"), CASES, ids=lambda part: part if isinstance(part, str) else " ".join(part))
def test_a_command_of_the_runbooks(
    way: str, words: tuple[str, ...], lab: RunningLab, services: set[str], installed: Path
) -> None:
    command = here(words, services, set(lab.containers))
    if way == "checkout":
        done = lab.make(*command[1:])
    else:
        called = re.sub(r" -e \S+_drill_begun=\S+", "", run_by([*command[1:], f"SITE={lab.inventory}"]))  # of the shell
        called = re.sub(r"playbooks/(\w+)\.yml", r"holdfast.platform.\1", called)
        done = subprocess.run(
            [PROGRAMS / "ansible-playbook", *shlex.split(called)[1:]],
            cwd=installed,
            env=lab.environment(ANSIBLE_CONFIG=str(installed / "ansible.cfg"), ANSIBLE_COLLECTIONS_PATH=str(installed)),
            stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False, timeout=900,
        )  # fmt: skip
    refused = any(text in word for word in words for text in REFUSED)
    assert (done.returncode != 0) == refused, f"{shlex.join(command)}\n{done.stderr[-1500:]}\n{done.stdout[-3000:]}"
