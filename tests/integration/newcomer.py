# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new user with five fresh machines who follows docs/first-site-playbooks.md verbatim.

The machines are lab hosts, and the user knows only their addresses. The lab adds the following:

- root on each host accepts the user's key or has a password, as a hosting provider would set it up;
- the hosts install packages from the lab's cache;
- the hosts are containers that share a kernel, so the lab's settings for that (CONTAINERS) are added to the page's;
- the hosts share one disk with other labs, so backup quotas are smaller;
- the page clones this checkout, including uncommitted changes.
"""

from __future__ import annotations

import os
import re
import shutil
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Self

import pexpect
import pytest

from tests.lab.lab import SETUP_SCRIPTS
from tests.lab.running import ROOT, RunningLab

HOSTS = {
    "192.0.2.11": "data-a1",
    "192.0.2.12": "data-b1",
    "192.0.2.13": "data-c1",
    "192.0.2.21": "backup-a1",
    "192.0.2.22": "backup-b1",
}
CONTAINERS = ROOT / "inventories/lab/group_vars/all/base.yml"
PASSWORD = "a long one, with spaces"
ANSWERS = {
    "(yes/no/[fingerprint])? ": "yes",
    "New password: ": PASSWORD,
    "Retype new password: ": PASSWORD,
    "BECOME password: ": PASSWORD,
    "'s password: ": PASSWORD,
    "[y/N]: ": "y",
}
BLOCK = re.compile(r"(?:`(?P<file>[^`\n]+)`:\n\n)?^```\w+\n(?P<text>.*?)^```$", re.MULTILINE | re.DOTALL)
PROMPT = re.compile(r"\[status (\d+)\] ")
IGNORED_ENV_PREFIXES = ("ANSIBLE_", "HOLDFAST_", "PYTHON", "SSH_", "VIRTUAL_ENV")


def instructions(page: str) -> list[tuple[str, str]]:
    """Return a page's steps in order: ("", command), or (path, text) for a file to write.

    A file is a code block below a line that ends with its name, such as "`ansible.cfg`:". Commands start with "$ ".
    """
    steps: list[tuple[str, str]] = []
    for block in BLOCK.finditer(page):
        if block["file"]:
            steps.append((block["file"], block["text"]))
            continue
        commands = [("", line[2:]) for line in block["text"].replace("\\\n", "").splitlines() if line.startswith("$ ")]
        assert commands, f"code block has no commands and no file name on the line above it:\n{block['text']}"
        steps += commands
    return steps


class Terminal:
    """A shell in an empty home directory. Prompts are answered from ANSWERS.

    uid: that of the user ada, who owns the directory and uses the distribution's Python; 0 for root.
    """

    def __init__(self, home: Path, uid: int = 0) -> None:
        # SSH takes the home directory from passwd(5) and ignores HOME. The shell gets a copy of all of /etc, because a
        # mount on /etc/passwd alone is detached when another test installs a package that adds a user.
        account = f"{'ada' if uid else 'root'}:x:{uid}:{uid}::{home}:/bin/bash"
        private_etc = (
            "mount -t tmpfs tmpfs /mnt && cp -a /etc/. /mnt && mount --move /mnt /etc"
            f" && sed -i '1i {account}' /etc/passwd"
        )
        python = Path(sys.executable)
        path = [
            str(python.resolve().parent),
            *(part for part in os.environ["PATH"].split(":") if Path(part) != python.parent),
        ]
        drop = f"setpriv --reuid {uid} --regid {uid} --clear-groups" if uid else ""
        path = [f"{home}/.local/bin", "/usr/bin", "/bin"] if uid else path
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(IGNORED_ENV_PREFIXES)}
        self._shell = pexpect.spawn(
            "unshare",
            ["--mount", "sh", "-c", f"{private_etc} && exec {drop} bash --norc --noprofile --noediting"],
            env=inherited
            | {
                "HOME": str(home),
                "TERM": "dumb",
                "PS1": "[status $?] ",
                "VIRTUAL_ENV_DISABLE_PROMPT": "1",
                "PATH": ":".join(path),
            },
            cwd=str(home),
            encoding="utf-8",
            echo=False,
            timeout=900,
            dimensions=(50, 250),
        )
        self._shell.expect(PROMPT)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._shell.close(force=True)

    def type(self, command: str) -> tuple[int, str]:
        """Type a command and return its exit status and output."""
        self._shell.sendline(command)
        output = ""
        while True:
            matched = self._shell.expect([PROMPT, *map(re.escape, ANSWERS)])
            output += str(self._shell.before).replace("\r\n", "\n")
            if matched == 0:
                return int(self._shell.match[1]), output
            self._shell.sendline(list(ANSWERS.values())[matched - 1])


@dataclass(frozen=True)
class Newcomer:
    """The result of following the page: a site in `directory`, and the output of each command."""

    lab: RunningLab
    directory: Path
    terminal: Terminal
    outputs: dict[str, str] = field(default_factory=dict)

    def follow(self, page: str) -> None:
        """Follow a page's instructions. A failed command fails the test with its output."""
        before: list[str] = []
        for file, text in instructions(page):
            if file:
                path = self.directory / file
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(text, encoding="utf-8")
                if path.parent.name == "all":
                    shutil.copy(CONTAINERS, path.parent / "containers.yml")
            else:
                status, self.outputs[text] = self.terminal.type(text)
                assert status == 0, f"{''.join(before[-3:])}$ {text}\n{self.outputs[text]}"
                before.append(f"$ {text}\n{self.outputs[text][-300:]}")


@pytest.fixture(scope="session")
def newcomer(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Newcomer]:
    """A new user who has deployed a first site."""
    from tests.integration.conftest import new_lab

    with new_lab("first") as lab:
        for host in lab.containers.keys() - set(HOSTS.values()):
            lab.stop(host)
        bare, *keyed = HOSTS.values()
        lab.run(bare, f"ROOT_PASSWORD='{PASSWORD}' bash", (SETUP_SCRIPTS / "spare-b1").read_text(encoding="utf-8"))
        lab.run(bare, "SUDO_FORCE_REMOVE=yes dpkg --remove sudo")
        for host in keyed:
            lab.run(host, "install -D -m 600 ~deploy/.ssh/authorized_keys ~root/.ssh/authorized_keys")
        home = tmp_path_factory.mktemp("home")
        (home / ".ssh").mkdir(mode=0o700)
        for name in ("id_ed25519", "id_ed25519.pub"):
            shutil.copy(lab.lab.home / name, home / ".ssh")
        (home / ".gitconfig").write_text("[user]\nname = Ada\nemail = ada@example.org\n", encoding="utf-8")
        (home / ".ansible.cfg").write_text("[defaults]\ncollections_path = ~/older\n", encoding="utf-8")
        (home / ".ansible/collections/ansible_collections/holdfast/platform/playbooks").mkdir(parents=True)  # left over
        page = (ROOT / "docs/first-site-playbooks.md").read_text(encoding="utf-8")
        for text, replacement in {
            **{address: lab.address(host) for address, host in HOSTS.items()},
            "198.51.100.20": ", ".join(lab.evaluate("site_admin")),
            "ssh-ed25519 AAAA... ada@laptop": (home / ".ssh/id_ed25519.pub").read_text(encoding="utf-8").strip(),
            "backup_store_quota: 5G": "backup_store_quota: 1G",
            "git clone <this repository> holdfast": f"ln -s {ROOT} holdfast",
        }.items():
            assert text in page
            page = page.replace(text, replacement)
        with Terminal(home) as terminal:
            newcomer = Newcomer(lab, home / "north", terminal)
            newcomer.follow(page)
            yield newcomer
