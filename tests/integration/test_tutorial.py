# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user who is not root types docs/first-site.md, outside the checkout, against hosts that are known by address only.

The first half runs on the package from a Git URL, the second on a wheel. Both are built from the last commit.
"""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.integration.conftest import new_lab
from tests.integration.newcomer import CONTAINERS, HOSTS, PASSWORD, Newcomer, Terminal, instructions
from tests.lab.running import ROOT, RunningLab

UID = 61000
PAGE = (ROOT / "docs/first-site.md").read_text(encoding="utf-8")
DEPLOY, OPERATE = PAGE.split("## Operate")
CLI = "/usr/local/lib/holdfast/redis/cli"
OWN_SERVICE = Path(__file__).with_name("ticker")


def typed(user: Newcomer, command: str, code: int = 0) -> str:
    status, user.outputs[command] = user.terminal.type(command)
    assert status == code, f"$ {command}\n{user.outputs[command]}"
    return user.outputs[command]


def status(user: Newcomer, query: str) -> object:
    return json.loads(typed(user, f'holdfast status --json --query "{query}" 2>/dev/null | cat'))


def prepare(lab: RunningLab, home: Path) -> None:
    """Provide what the page lists under `What you need`."""
    for host in lab.containers.keys() - set(HOSTS.values()):
        lab.stop(host)
    for host in HOSTS.values():
        add = "useradd -m -s /bin/bash -G sudo ada && cp -r ~deploy/.ssh ~ada/ && chown -R ada: ~ada/.ssh && chpasswd"
        lab.run(host, add, f"ada:{PASSWORD}\n")
    (home / ".ssh").mkdir(mode=0o700)
    for name in ("id_ed25519", "id_ed25519.pub"):
        shutil.copy(lab.lab.home / name, home / ".ssh")
    (home / ".gitconfig").write_text("[user]\nname = Ada\nemail = ada@example.org\n", encoding="utf-8")
    subprocess.run(["git", "clone", "--quiet", "--no-local", ROOT, home / "source"], check=True)
    subprocess.run(["chown", "-R", f"{UID}:{UID}", home], check=True)


@pytest.fixture(scope="module")
def user() -> Iterator[Newcomer]:
    """Somebody who has typed the page up to `Operate`."""
    with new_lab("tutorial") as lab, tempfile.TemporaryDirectory() as directory:
        home = Path(directory)
        prepare(lab, home)
        page = DEPLOY
        for text, own in {
            **{address: lab.address(host) for address, host in HOSTS.items()},
            "198.51.100.20": ",".join(lab.evaluate("site_admin")),
            "--services redis": "--services redis --backup-quota 1G",  # the hosts share one disk with other labs
            "<URL of this repository>": f"file://{home}/source",
        }.items():
            assert text in page
            page = page.replace(text, own)
        with Terminal(home, UID) as terminal:
            user = Newcomer(lab, home / "north", terminal)
            typed(user, "python3 -m venv .pipx && .pipx/bin/pip install -q pipx")
            typed(user, "mkdir -p .local/bin && ln -s ~/.pipx/bin/pipx .local/bin/")
            for host in HOSTS.values():
                typed(user, f"ssh ada@{lab.address(host)} true")
            for _, command in instructions(page):
                typed(user, command)
                if command.startswith("holdfast init"):
                    shutil.copy(CONTAINERS, user.directory / "inventories/north/group_vars/all/containers.yml")
            yield user


def test_five_commands_lead_to_a_healthy_site(user: Newcomer) -> None:
    commands = [command for _, command in instructions(DEPLOY)]
    assert commands.index("holdfast status") < 5
    assert typed(user, "id -u").strip() == str(UID)
    assert "Site north is healthy." in user.outputs["holdfast status"]
    assert "warning" not in user.outputs["holdfast deploy -K"].lower()
    tracked = typed(user, "git ls-files | cat").split()
    assert "inventories/north/secrets/pki.yml" in tracked
    assert not [name for name in tracked if re.search(r"\.lock|password", name)]


def test_the_wheel_operates_the_site(user: Newcomer) -> None:
    typed(user, "~/.pipx/bin/pip wheel -q --no-deps -w ~/wheels ~/source/cli && rm -rf ~/source")
    typed(user, "pipx uninstall holdfast && pipx install ~/wheels/holdfast-*.whl")
    assert ", 0 changed" in typed(user, "holdfast deploy")
    lab, names = user.lab, dict(zip(("db1", "db2", "db3"), HOSTS.values(), strict=False))

    def redis(command: str) -> str:
        return lab.run(names[str(status(user, "services[?name=='redis'].leader | [0]"))], f"{CLI} {command}").strip()

    def boots() -> dict[str, str]:
        return {host: lab.run(host, "cat /proc/sys/kernel/random/boot_id") for host in HOSTS.values()}

    redis("set order 1")
    before = boots()
    secrets = (user.directory / "inventories/north/secrets/redis.yml").read_bytes()
    for _, command in instructions(OPERATE):
        typed(user, command)
        if command == "holdfast backup redis":
            redis("set order 2")
    assert redis("get order") == "1"
    assert (user.directory / "inventories/north/secrets/redis.yml").read_bytes() != secrets
    assert [host for host, boot in boots().items() if boot != before[host]] == ["data-b1", "backup-b1"]
    assert status(user, "[state, services[?last_restore_test].name]") == ["healthy", ["redis"]]


def test_a_service_of_the_site_gets_the_operations_from_its_descriptor(user: Newcomer) -> None:
    shutil.copytree(OWN_SERVICE, user.directory / "inventories/north/roles/ticker")
    typed(user, r"sed -i 's/services: \[etcd, redis/&, ticker/' inventories/north/site.yml && holdfast deploy")
    leader = "services[?name=='ticker'].[state, leader] | [0]"
    assert status(user, leader) == ["healthy", "db1"]
    assert "8443 (web)" in typed(user, "holdfast connect ticker")
    typed(user, "holdfast switchover ticker --to db3")
    assert status(user, leader) == ["healthy", "db3"]
    typed(user, "holdfast restart ticker")
    assert status(user, leader) == ["healthy", "db1"]
    assert user.lab.run("data-c1", "cat /var/lib/ticker/maintenance").split() == ["begin", "end"]
    user.lab.run("data-b1", "systemctl stop ticker")
    assert "ticker on db2: ticker.service is inactive" in typed(user, "holdfast status", 1)
    assert "ticker is not serving on db2" in typed(user, "holdfast reboot --host db1", 2)
