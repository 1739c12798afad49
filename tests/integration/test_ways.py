# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ways to run Holdfast listed in docs/operations/ways.md, against the site from docs/first-site-playbooks.md."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.awx_inventory import write_awx_inventory
from tests.integration.conftest import ROOT
from tests.integration.newcomer import HOSTS, Newcomer, instructions
from tests.lab import engine

pytestmark = pytest.mark.full  # each test runs a playbook on five hosts

SITE = "ansible-playbook holdfast.platform.site --tags base,etcd"
#: The file that the page's readers write, and the command that they run.
(FILE, TEXT), (_, NAVIGATOR) = instructions((ROOT / "docs/operations/ways.md").read_text(encoding="utf-8"))


def run_unchanged(newcomer: Newcomer, command: str, hosts: int = 5) -> str:
    """Run a command, assert that it succeeds without changes, and return its output."""
    status, output = newcomer.terminal.type(command)
    assert status == 0, output
    assert re.findall(r"^total +(\d+) +(\d+)", output, re.MULTILINE) == [(str(hosts), "0")], output
    return output


def test_site_runs_with_additional_inventories(newcomer: Newcomer) -> None:
    others = newcomer.directory / "others.yml"
    others.write_text("all: {hosts: {localhost: {ansible_connection: local}, switch1: {ansible_host: 192.0.2.99}}}\n")
    run_unchanged(
        newcomer, f"{SITE} -i inventories/north/site.yml -i others.yml", hosts=6
    )  # localhost generates secrets


def test_site_runs_with_a_host_list_on_the_command_line(newcomer: Newcomer) -> None:
    status, output = newcomer.terminal.type(f"ansible all -i {newcomer.lab.address('data-a1')}, -a hostname")
    assert status == 0, output
    assert "db1" in output
    run_unchanged(newcomer, f"{SITE} -i inventories/north/site.yml -i localhost,", hosts=6)


def test_site_runs_with_several_vault_ids(newcomer: Newcomer) -> None:
    (newcomer.directory / "other").write_text("of another team", encoding="utf-8")
    run_unchanged(newcomer, f"ANSIBLE_VAULT_PASSWORD_FILE=other {SITE} --vault-id north@$HOME/.north-vault-password")


def job_inventory(newcomer: Newcomer, *hosts: str) -> Path:
    """Write the inventory of an AWX job that contains only these hosts."""
    newcomer.terminal.type("export ANSIBLE_ROLES_PATH=inventories/north/roles")  # other tests leave a custom role here
    status, output = newcomer.terminal.type("ansible-inventory --list --export --output listed.json")
    assert status == 0, output
    listed = (newcomer.directory / "listed.json").read_text(encoding="utf-8")
    return write_awx_inventory(listed, hosts, newcomer.directory / f"job-{hosts[0]}")


def test_disabled_awx_host_allows_deployment_but_blocks_rotation(newcomer: Newcomer) -> None:
    inventory = job_inventory(newcomer, "db1", "db2", "db3", "store1")
    run_unchanged(newcomer, f"{SITE} -i {inventory}", hosts=4)
    rotate = "ansible-playbook holdfast.platform.rotate -e rotate_secret=etcd/root"
    status, output = newcomer.terminal.type(f"{rotate} -i {inventory}")
    assert status != 0
    assert "this job's inventory lacks store2, which would be locked out" in output


def test_parallel_job_slices_restart_one_member_at_a_time(newcomer: Newcomer) -> None:
    jobs = [job_inventory(newcomer, *hosts) for hosts in (("db1", "store1"), ("db2", "store2"), ("db3",))]
    members = list(HOSTS.values())[:3]
    query = "systemctl show etcd --value -p ActiveExitTimestampMonotonic -p ActiveEnterTimestampMonotonic"

    def downtimes() -> list[list[int]]:
        """When each member stopped and became active again. The hosts of a lab share one clock."""
        return sorted(sorted(map(int, newcomer.lab.run(host, query).split())) for host in members)

    before = max(end for _, end in downtimes())
    run = f"xargs -n 1 -P 3 {SITE} -e etcd_quota_backend_bytes=1500000000 -i"
    try:
        status, output = newcomer.terminal.type(f"echo {' '.join(map(str, jobs))} | {run}")
        assert status == 0, output
        timestamps = [before, *(timestamp for downtime in downtimes() for timestamp in downtime)]
        assert timestamps == sorted(timestamps)
    finally:
        newcomer.terminal.type(SITE)


@pytest.mark.parametrize(
    "environment",
    [
        pytest.param("ANSIBLE_SSH_ARGS='-o ControlMaster=no'", id="no SSH multiplexing"),
        pytest.param("http_proxy=http://192.0.2.99:3128 https_proxy=http://192.0.2.99:3128", id="behind a proxy"),
        pytest.param("ANSIBLE_PIPELINING=false", id="without pipelining"),
        pytest.param("ANSIBLE_STRATEGY=free", id="free strategy"),
    ],
)
def test_site_runs_with_other_connection_and_strategy_settings(newcomer: Newcomer, environment: str) -> None:
    run_unchanged(newcomer, f"{environment} {SITE}")


def test_site_runs_through_a_bastion(newcomer: Newcomer) -> None:
    """Hosts of the `data` pool are reached through a bastion that is itself a host of the site."""
    site = newcomer.directory / "inventories/north/site.yml"
    before = site.read_text(encoding="utf-8")
    text = TEXT
    for address, host in HOSTS.items():
        text = text.replace(address, newcomer.lab.address(host))
    (newcomer.directory / FILE).write_text(text, encoding="utf-8")
    bastion = newcomer.lab.address("backup-a1")
    try:
        site.write_text(re.sub(r"^admin: \[", f"admin: [{bastion}, ", before, flags=re.MULTILINE), encoding="utf-8")
        status, output = newcomer.terminal.type(SITE)
        assert status == 0, output
        logins = newcomer.lab.run(
            "data-a1", "journalctl -u ssh -o cat --since -5min | grep 'Accepted publickey for ada'"
        )
        assert f"from {bastion} " in logins
        run_unchanged(newcomer, SITE)
        run_unchanged(
            newcomer, f"{SITE} -i {job_inventory(newcomer, 'store1')}", hosts=1
        )  # a job slice with only the bastion
    finally:
        site.write_text(before, encoding="utf-8")
        (newcomer.directory / FILE).unlink()
        newcomer.terminal.type(SITE)


def test_site_runs_with_an_ssh_agent_that_has_many_keys(newcomer: Newcomer) -> None:
    add_keys = "for n in 1 2 3 4 5 6 7; do ssh-keygen -q -t ed25519 -N '' -f k$n; ssh-add -q k$n; done"
    assert newcomer.terminal.type(f'eval "$(ssh-agent)" && {add_keys}; ssh-add -q ~/.ssh/id_ed25519')[0] == 0
    try:
        run_unchanged(newcomer, f"{SITE} --private-key ~/.ssh/id_ed25519 --ssh-common-args '-o IdentitiesOnly=yes'")
    finally:
        newcomer.terminal.type('eval "$(ssh-agent -k)"; rm k? k?.pub')


@pytest.fixture
def no_artifacts(newcomer: Newcomer) -> Iterator[None]:
    """Assert that ansible-navigator leaves no playbook artifacts in this machine's or an image's collection paths."""
    directories = (newcomer.directory.parent / ".ansible", Path("/usr/share/ansible"))

    def artifacts() -> set[Path]:
        return {artifact for directory in directories for artifact in directory.rglob("*-artifact-*.json")}

    before = artifacts()
    yield
    assert artifacts() == before


@pytest.mark.usefixtures("no_artifacts")
def test_site_runs_with_ansible_navigator(newcomer: Newcomer) -> None:
    status, output = newcomer.terminal.type("pip install ansible-navigator")
    assert status == 0, output
    status, output = newcomer.terminal.type(f"{NAVIGATOR} --tags base,etcd")
    assert status == 0, output
    assert re.findall(r"changed=(\d+)", output) == ["0"] * 5, output  # ansible-navigator has its own output format


@pytest.fixture
def debian(newcomer: Newcomer) -> Iterator[str]:
    """A Debian 13 image that needs no registry: the lab's host image with this machine's CA certificates."""
    client, name = engine.ensure(), "holdfast-north-base:13"
    shutil.copy("/etc/ssl/certs/ca-certificates.crt", newcomer.directory / "trusted.crt")
    dockerfile = f"""
        FROM {newcomer.lab.containers["data-a1"].attrs["Config"]["Image"]}
        LABEL holdfast.image=environment
        COPY trusted.crt /etc/
        ENV PIP_CERT=/etc/trusted.crt
        ENTRYPOINT []
    """
    (newcomer.directory / "Dockerfile").write_text(dockerfile, encoding="utf-8")
    status, output = newcomer.terminal.type(f"tar -c Dockerfile trusted.crt | docker build --tag {name} -")
    assert status == 0, output
    yield name
    client.images.prune({"label": "holdfast.image=environment", "dangling": False})


@pytest.mark.usefixtures("no_artifacts")
def test_site_runs_in_an_execution_environment(newcomer: Newcomer, debian: str) -> None:
    page = (ROOT / "docs/operations/awx.md").read_text(encoding="utf-8")
    newcomer.follow(page.replace("docker.io/library/debian:13", debian))
    (output,) = [output for command, output in newcomer.outputs.items() if "--eei" in command]
    assert re.findall(r"changed=(\d+)", output) == ["0"] * 5, output
    run_unchanged(newcomer, "ansible-playbook site.yml --tags base,etcd")
