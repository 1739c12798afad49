# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ways to run a site that docs/operations/ways.md names, each at the site of docs/first-site-playbooks.md."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.handed_out import handed_out
from tests.integration.conftest import ROOT
from tests.integration.newcomer import HOSTS, Newcomer, instructions
from tests.lab import engine

pytestmark = pytest.mark.full  # each is a run of five hosts

SITE = "ansible-playbook holdfast.platform.site --tags base,etcd"
#: What the page tells readers to write, and to type.
(FILE, TEXT), (_, NAVIGATOR) = instructions((ROOT / "docs/operations/ways.md").read_text(encoding="utf-8"))


def unchanged(newcomer: Newcomer, command: str, hosts: int = 5) -> str:
    """Type a run, which finds nothing to do; returns what it said."""
    status, said = newcomer.terminal.type(command)
    assert status == 0, said
    assert re.findall(r"^total +(\d+) +(\d+)", said, re.MULTILINE) == [(str(hosts), "0")], said
    return said


def test_with_further_inventories(newcomer: Newcomer) -> None:
    others = newcomer.directory / "others.yml"
    others.write_text("all: {hosts: {localhost: {ansible_connection: local}, switch1: {ansible_host: 192.0.2.99}}}\n")
    unchanged(newcomer, f"{SITE} -i inventories/north/site.yml -i others.yml", hosts=6)  # localhost makes secrets


def test_with_a_host_on_the_command_line(newcomer: Newcomer) -> None:
    status, said = newcomer.terminal.type(f"ansible all -i {newcomer.lab.address('data-a1')}, -a hostname")
    assert status == 0, said
    assert "db1" in said
    unchanged(newcomer, f"{SITE} -i inventories/north/site.yml -i localhost,", hosts=6)


def test_with_several_vault_ids(newcomer: Newcomer) -> None:
    (newcomer.directory / "other").write_text("of another team", encoding="utf-8")
    unchanged(newcomer, f"ANSIBLE_VAULT_PASSWORD_FILE=other {SITE} --vault-id north@$HOME/.north-vault-password")


def job(newcomer: Newcomer, *hosts: str) -> Path:
    """The inventory of a job of AWX that has these hosts."""
    newcomer.terminal.type("export ANSIBLE_ROLES_PATH=inventories/north/roles")  # where other tests left a service
    status, said = newcomer.terminal.type("ansible-inventory --list --export --output listed.json")
    assert status == 0, said
    listed = (newcomer.directory / "listed.json").read_text(encoding="utf-8")
    return handed_out(listed, hosts, newcomer.directory / f"job-{hosts[0]}")


def test_without_a_disabled_host(newcomer: Newcomer) -> None:
    inventory = job(newcomer, "db1", "db2", "db3", "store1")
    unchanged(newcomer, f"{SITE} -i {inventory}", hosts=4)
    rotate = "ansible-playbook holdfast.platform.rotate -e rotate_secret=etcd/root"
    status, said = newcomer.terminal.type(f"{rotate} -i {inventory}")
    assert status != 0
    assert "this job's inventory lacks store2, which would be locked out" in said


def test_slices_side_by_side_restart_one_member_at_a_time(newcomer: Newcomer) -> None:
    jobs = [job(newcomer, *hosts) for hosts in (("db1", "store1"), ("db2", "store2"), ("db3",))]
    members = list(HOSTS.values())[:3]
    ask = "systemctl show etcd --value -p ActiveExitTimestampMonotonic -p ActiveEnterTimestampMonotonic"

    def pauses() -> list[list[int]]:
        """When each member stopped, and served again; hosts of a lab have one clock."""
        return sorted(sorted(map(int, newcomer.lab.run(host, ask).split())) for host in members)

    before = max(end for _, end in pauses())
    run = f"xargs -n 1 -P 3 {SITE} -e etcd_quota_backend_bytes=1500000000 -i"
    try:
        status, said = newcomer.terminal.type(f"echo {' '.join(map(str, jobs))} | {run}")
        assert status == 0, said
        moments = [before, *(moment for pause in pauses() for moment in pause)]
        assert moments == sorted(moments)
    finally:
        newcomer.terminal.type(SITE)


@pytest.mark.parametrize(
    "environment",
    [
        pytest.param("ANSIBLE_SSH_ARGS='-o ControlMaster=no'", id="a connection for each step"),
        pytest.param("http_proxy=http://192.0.2.99:3128 https_proxy=http://192.0.2.99:3128", id="behind a proxy"),
        pytest.param("ANSIBLE_PIPELINING=false", id="without pipelining"),
        pytest.param("ANSIBLE_STRATEGY=free", id="free strategy"),
    ],
)
def test_with_other_settings(newcomer: Newcomer, environment: str) -> None:
    unchanged(newcomer, f"{environment} {SITE}")


def test_through_a_bastion(newcomer: Newcomer) -> None:
    """Hosts of the pool `data` are reached through a host of the site, and let nobody in who comes straight."""
    site = newcomer.directory / "inventories/north/site.yml"
    before = site.read_text(encoding="utf-8")
    text = TEXT
    for address, host in HOSTS.items():
        text = text.replace(address, newcomer.lab.address(host))
    (newcomer.directory / FILE).write_text(text, encoding="utf-8")
    bastion = newcomer.lab.address("backup-a1")
    try:
        site.write_text(re.sub(r"^admin: \[", f"admin: [{bastion}, ", before, flags=re.MULTILINE), encoding="utf-8")
        status, said = newcomer.terminal.type(SITE)
        assert status == 0, said
        came = newcomer.lab.run("data-a1", "journalctl -u ssh -o cat --since -5min | grep 'Accepted publickey for ada'")
        assert f"from {bastion} " in came
        unchanged(newcomer, SITE)
        unchanged(newcomer, f"{SITE} -i {job(newcomer, 'store1')}", hosts=1)  # a slice without those behind it
    finally:
        site.write_text(before, encoding="utf-8")
        (newcomer.directory / FILE).unlink()
        newcomer.terminal.type(SITE)


def test_with_an_agent_that_has_many_keys(newcomer: Newcomer) -> None:
    made = "for n in 1 2 3 4 5 6 7; do ssh-keygen -q -t ed25519 -N '' -f k$n; ssh-add -q k$n; done"
    assert newcomer.terminal.type(f'eval "$(ssh-agent)" && {made}; ssh-add -q ~/.ssh/id_ed25519')[0] == 0
    try:
        unchanged(newcomer, f"{SITE} --private-key ~/.ssh/id_ed25519 --ssh-common-args '-o IdentitiesOnly=yes'")
    finally:
        newcomer.terminal.type('eval "$(ssh-agent -k)"; rm k? k?.pub')


@pytest.fixture
def no_record(newcomer: Newcomer) -> Iterator[None]:
    """ansible-navigator leaves nothing where this machine, or an image, has its collections."""
    places = (newcomer.directory.parent / ".ansible", Path("/usr/share/ansible"))

    def records() -> set[Path]:
        return {record for place in places for record in place.rglob("*-artifact-*.json")}

    before = records()
    yield
    assert records() == before


@pytest.mark.usefixtures("no_record")
def test_with_ansible_navigator(newcomer: Newcomer) -> None:
    status, said = newcomer.terminal.type("pip install ansible-navigator")
    assert status == 0, said
    status, said = newcomer.terminal.type(f"{NAVIGATOR} --tags base,etcd")
    assert status == 0, said
    assert re.findall(r"changed=(\d+)", said) == ["0"] * 5, said  # it shows runs in its own way


@pytest.fixture
def debian(newcomer: Newcomer) -> Iterator[str]:
    """An image of Debian 13 that needs no registry: the hosts', which trusts whom this machine trusts."""
    client, name = engine.ensure(), "holdfast-north-base:13"
    shutil.copy("/etc/ssl/certs/ca-certificates.crt", newcomer.directory / "trusted.crt")
    recipe = f"""
        FROM {newcomer.lab.containers["data-a1"].attrs["Config"]["Image"]}
        LABEL holdfast.image=environment
        COPY trusted.crt /etc/
        ENV PIP_CERT=/etc/trusted.crt
        ENTRYPOINT []
    """
    (newcomer.directory / "Dockerfile").write_text(recipe, encoding="utf-8")
    status, said = newcomer.terminal.type(f"tar -c Dockerfile trusted.crt | docker build --tag {name} -")
    assert status == 0, said
    yield name
    client.images.prune({"label": "holdfast.image=environment", "dangling": False})


@pytest.mark.usefixtures("no_record")
def test_in_an_execution_environment(newcomer: Newcomer, debian: str) -> None:
    page = (ROOT / "docs/operations/awx.md").read_text(encoding="utf-8")
    newcomer.follow(page.replace("docker.io/library/debian:13", debian))
    (said,) = [said for command, said in newcomer.said.items() if "--eei" in command]
    assert re.findall(r"changed=(\d+)", said) == ["0"] * 5, said
    unchanged(newcomer, "ansible-playbook site.yml --tags base,etcd")
