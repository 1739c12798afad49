# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`holdfast init` and `holdfast validate`, with the real inventory plugin."""

from __future__ import annotations

import pytest
import yaml

from holdfast_cli.blueprint import Host

KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMvq81kMgQ0XtA0evNEU4LhCk7Gw4yibJpvLU3NQ6Wwm ada: #1"
INIT = (
    "init north --domain north.example.org --user ada --ssh-key key.pub --admin 198.51.100.20 --services redis "
    "--host db1:a:192.0.2.11 --host db2:b:192.0.2.12 --host db3:no:192.0.2.13 --backup-host store1:a:192.0.2.21"
).split()


@pytest.fixture(autouse=True)
def key(home):
    (home / "key.pub").write_text(f"{KEY}\n", encoding="utf-8")


@pytest.mark.ansible
def test_a_new_site_is_valid_until_it_is_broken(holdfast, home):
    assert holdfast(*INIT)[::2] == (0, "")
    file = home / "north/inventories/north/site.yml"
    text = file.read_text(encoding="utf-8")
    site = yaml.safe_load(text)
    assert (site["pools"]["data"]["services"], list(site["zones"])) == (["etcd", "redis"], ["a", "b", "no"])
    assert (file.parent / text.partition("$schema=")[2].split()[0]).read_text() == holdfast("schema")[1]
    assert yaml.safe_load((file.parent / "group_vars/all/base.yml").read_text())["base_users"]["ada"]["keys"] == [KEY]
    assert (home / ".north-vault-password").stat().st_mode & 0o777 == 0o600

    code, _, err = holdfast("--site", "north", "backup", "redsi")
    assert (code, err.count("\n")) == (64, 1)
    assert "did you mean 'redis'?" in err

    file.write_text(text.replace("redis", "redsi"), encoding="utf-8")
    assert holdfast(*INIT)[0] == 1
    code, _, err = holdfast("validate", "--site", "north")
    assert code == 1
    assert f"{file}: pools.data.services[1] (\"redsi\"): unknown service; did you mean 'redis'?" in err


@pytest.mark.ansible
def test_existing_files_are_kept(holdfast, home):
    (home / ".north-vault-password").write_text("mine\n")
    (home / "north").mkdir()
    (home / "north/.gitignore").write_text("notes")
    assert "Using the existing vault password" in holdfast(*INIT)[1]
    assert (home / ".north-vault-password").read_text() == "mine\n"
    assert (home / "north/.gitignore").read_text().startswith("notes\n.venv/\n")


@pytest.mark.ansible
def test_an_invalid_site_leaves_nothing(holdfast, home):
    code, _, err = holdfast(*INIT, "--host", "db4:a:192.0.2.11")
    assert code == 1
    assert "inventories/north/site.yml: pools.data.hosts[3].address" in err
    assert list(home.glob("*north*")) == []


@pytest.mark.parametrize(
    "more", ["--user root", "--name ../x", "--host db4", "--ssh-key private", "--vault-password-file north/password"]
)
def test_bad_answers_are_refused(holdfast, home, more):
    (home / "private").write_text("-----BEGIN OPENSSH PRIVATE KEY-----\nsecret\n")
    code, _, err = holdfast(*INIT, *more.split())
    assert (code, "secret" in err, list(home.glob("*north*"))) == (64, False, [])


@pytest.mark.parametrize("address", ["2001:db8::1", "[2001:db8::1]"])
def test_an_ipv6_address_keeps_its_colons(address):
    assert Host.parse(f"db1:a:{address}") == Host("db1", "a", "2001:db8::1")
