# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Following docs/first-site-playbooks.md gives a working site, using only the collection archive."""

from __future__ import annotations

import re
import tarfile

import pytest

from tests.integration.conftest import ROOT
from tests.integration.newcomer import Newcomer

EXCLUDED = (".ansible", ".cache", ".ci", ".config", ".git", ".lab", ".venv", "collections", "molecule", "tests")


def test_first_site_deploys_idempotently_without_warnings(newcomer: Newcomer) -> None:
    runs = [output for command, output in newcomer.outputs.items() if command.startswith("ansible-playbook")]
    changes = [int(re.findall(r"^total +5 +(\d+)", output, re.MULTILINE)[0]) for output in runs]
    assessed, check, first, verify, second_run = changes
    assert check > 0
    assert first > 0
    assert (assessed, verify, second_run) == (0, 0, 0)
    # ssh-copy-id warns if root already has the key, and ansible-galaxy warns about leftovers of an earlier collection.
    combined_output = "".join(output for command, output in newcomer.outputs.items() if "ssh-copy-id" not in command)
    assert re.findall(r"WARNING(?!\]: Collection at '\S+/holdfast/platform').*", combined_output) == []


def test_git_tracks_site_files_but_no_password_or_generated_files(newcomer: Newcomer) -> None:
    _, names = newcomer.terminal.type("git ls-files")
    assert {"ansible.cfg", "inventories/north/site.yml", "inventories/north/secrets/pki.yml"} <= set(names.split())
    assert not re.search(r"\.venv|\.tar|\.lock|password", names)


def test_archive_has_runtime_files_and_no_development_files_or_secrets(newcomer: Newcomer) -> None:
    with tarfile.open(next(newcomer.directory.glob("*.tar.gz"))) as tar:
        members = tar.getmembers()
    names = {member.name for member in members}
    assert not [member.name for member in members if not member.isfile() and not member.isdir()]
    assert not [name for name in names if name.split("/")[0] in EXCLUDED or "/secrets/" in name]
    services = {path.parent.parent.name for path in (ROOT / "roles").glob("*/meta/service.yml")}
    required = {f"roles/{service}/meta/service.yml" for service in services} | {
        "LICENSE",
        "README.md",
        "meta/runtime.yml",
        "playbooks/site.yml",
        "plugins/plugin_utils/_site/schemas/site.json",
        "plugins/modules/bundle.py",
    }
    assert required <= names, f"missing: {sorted(required - names)}"


def test_each_playbook_resolves_by_its_fully_qualified_name(newcomer: Newcomer) -> None:
    names = sorted(path.stem for path in (ROOT / "playbooks").glob("*.yml"))
    qualified_names = " ".join(f"holdfast.platform.{name}" for name in names)
    status, output = newcomer.terminal.type(f"ansible-playbook --list-tasks {qualified_names}")
    assert status == 0, output
    resolved = [line.rpartition("/")[2] for line in output.splitlines() if line.startswith("playbook: ")]
    assert resolved == [f"{name}.yml" for name in names]


@pytest.mark.full
def test_custom_role_is_deployed_as_a_service_of_the_site(newcomer: Newcomer) -> None:
    """Follows docs/own-services.md. The tests above cover the site without the custom service."""
    newcomer.follow((ROOT / "docs/own-services.md").read_text(encoding="utf-8"))
    second_run = newcomer.outputs["ansible-playbook holdfast.platform.site"]
    assert re.findall(r"^(shop|total) +\d +(\d+)", second_run, re.MULTILINE) == [("shop", "0"), ("total", "0")]
    probe = (
        "import ssl, urllib.request as u; trust = ssl.create_default_context(cafile='/etc/holdfast/ca.crt');"
        "print(u.urlopen('https://shop.north.example.org:8443', context=trust, timeout=10).read())"
    )
    assert "open" in newcomer.lab.run("backup-a1", f'python3 -c "{probe}"')
    assert newcomer.lab.run("data-a1", "stat -c '%U %a' /etc/shop/session.key").strip() == "www-data 600"
    assert 'comment "shop web"' in newcomer.lab.run("data-a1", "nft list chain inet holdfast declared")


@pytest.mark.full
def test_custom_service_data_is_restored_from_backup(newcomer: Newcomer) -> None:
    orders = "/var/lib/shop/orders"
    newcomer.lab.run("data-a1", f"echo 7 > {orders} && chown www-data {orders}")
    assert newcomer.terminal.type("ansible-playbook holdfast.platform.backup --tags shop")[0] == 0
    newcomer.lab.run("data-a1", f"rm {orders}")
    status, output = newcomer.terminal.type("ansible-playbook holdfast.platform.restore --tags shop")
    assert status == 0, output
    assert newcomer.lab.run("data-a1", f"cat {orders}; stat -c %U {orders}; systemctl is-active shop").split() == [
        "7",
        "www-data",
        "active",
    ]
