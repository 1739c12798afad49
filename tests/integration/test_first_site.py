# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What docs/first-site-playbooks.md leads to: a site that works, by the collection's archive alone."""

from __future__ import annotations

import re
import tarfile

import pytest

from tests.integration.conftest import ROOT
from tests.integration.newcomer import Newcomer

NEVER = (".ansible", ".cache", ".ci", ".config", ".git", ".lab", ".venv", "collections", "molecule", "tests")


def test_the_site_stands(newcomer: Newcomer) -> None:
    runs = [said for command, said in newcomer.said.items() if command.startswith("ansible-playbook")]
    changes = [int(re.findall(r"^total +5 +(\d+)", said, re.MULTILINE)[0]) for said in runs]
    assessed, check, first, verify, again = changes
    assert check > 0
    assert first > 0
    assert (assessed, verify, again) == (0, 0, 0)
    # ssh-copy-id warns where root has the key already, and ansible-galaxy of what was left of an earlier collection.
    heard = "".join(said for command, said in newcomer.said.items() if "ssh-copy-id" not in command)
    assert re.findall(r"WARNING(?!\]: Collection at '\S+/holdfast/platform').*", heard) == []


def test_what_is_kept(newcomer: Newcomer) -> None:
    _, names = newcomer.terminal.type("git ls-files")
    assert {"ansible.cfg", "inventories/north/site.yml", "inventories/north/secrets/pki.yml"} <= set(names.split())
    assert not re.search(r"\.venv|\.tar|\.lock|password", names)


def test_the_archive_holds_what_users_run_and_nothing_else(newcomer: Newcomer) -> None:
    with tarfile.open(next(newcomer.directory.glob("*.tar.gz"))) as tar:
        members = tar.getmembers()
    names = {member.name for member in members}
    assert not [member.name for member in members if not member.isfile() and not member.isdir()]
    assert not [name for name in names if name.split("/")[0] in NEVER or "/secrets/" in name]
    services = {path.parent.parent.name for path in (ROOT / "roles").glob("*/meta/service.yml")}
    wanted = {f"roles/{service}/meta/service.yml" for service in services} | {
        "LICENSE",
        "README.md",
        "meta/runtime.yml",
        "playbooks/site.yml",
        "plugins/plugin_utils/_site/schemas/site.json",
        "plugins/modules/bundle.py",
    }
    assert wanted <= names, f"missing: {sorted(wanted - names)}"


def test_each_playbook_starts_by_its_name(newcomer: Newcomer) -> None:
    names = sorted(path.stem for path in (ROOT / "playbooks").glob("*.yml"))
    called = " ".join(f"holdfast.platform.{name}" for name in names)
    status, said = newcomer.terminal.type(f"ansible-playbook --list-tasks {called}")
    assert status == 0, said
    started = [line.rpartition("/")[2] for line in said.splitlines() if line.startswith("playbook: ")]
    assert started == [f"{name}.yml" for name in names]


@pytest.mark.full
def test_a_role_beside_the_site_is_a_service_of_it(newcomer: Newcomer) -> None:
    """What docs/own-services.md leads to. All above is of the site without it."""
    newcomer.follow((ROOT / "docs/own-services.md").read_text(encoding="utf-8"))
    again = newcomer.said["ansible-playbook holdfast.platform.site"]
    assert re.findall(r"^(shop|total) +\d +(\d+)", again, re.MULTILINE) == [("shop", "0"), ("total", "0")]
    ask = (
        "import ssl, urllib.request as u; trust = ssl.create_default_context(cafile='/etc/holdfast/ca.crt');"
        "print(u.urlopen('https://shop.north.example.org:8443', context=trust, timeout=10).read())"
    )
    assert "open" in newcomer.lab.run("backup-a1", f'python3 -c "{ask}"')
    assert newcomer.lab.run("data-a1", "stat -c '%U %a' /etc/shop/session.key").strip() == "www-data 600"
    assert 'comment "shop web"' in newcomer.lab.run("data-a1", "nft list chain inet holdfast declared")


@pytest.mark.full
def test_its_data_come_back(newcomer: Newcomer) -> None:
    orders = "/var/lib/shop/orders"
    newcomer.lab.run("data-a1", f"echo 7 > {orders} && chown www-data {orders}")
    assert newcomer.terminal.type("ansible-playbook holdfast.platform.backup --tags shop")[0] == 0
    newcomer.lab.run("data-a1", f"rm {orders}")
    status, said = newcomer.terminal.type("ansible-playbook holdfast.platform.restore --tags shop")
    assert status == 0, said
    assert newcomer.lab.run("data-a1", f"cat {orders}; stat -c %U {orders}; systemctl is-active shop").split() == [
        "7",
        "www-data",
        "active",
    ]
