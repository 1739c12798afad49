# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Selection of the lab, and the variables that its hosts get."""

from __future__ import annotations

import json
import shlex
import shutil
import socket
import subprocess
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._site import lab as site_lab
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


@pytest.mark.parametrize(
    ("environment", "name", "directory"),
    [
        ({}, "holdfast", site_lab.CHECKOUT / ".lab" / "holdfast"),
        ({"HOLDFAST_LAB": ""}, "holdfast", site_lab.CHECKOUT / ".lab" / "holdfast"),
        ({"HOLDFAST_LAB": "second"}, "second", site_lab.CHECKOUT / ".lab" / "second"),
        ({"HOLDFAST_LAB": "x", "HOLDFAST_LAB_HOME": "/nowhere/labs"}, "x", Path("/nowhere/labs/x")),
    ],
)
def test_environment_selects_the_lab_name_and_directory(
    environment: dict[str, str], name: str, directory: Path
) -> None:
    lab = site_lab.find(environment)
    assert (lab.name, lab.directory) == (name, directory)


@pytest.mark.parametrize("name", ["../other", "A", "-x", "a b", "a/b"])
def test_invalid_lab_name_is_rejected(name: str) -> None:
    with pytest.raises(InvalidError, match="HOLDFAST_LAB"):
        site_lab.find({"HOLDFAST_LAB": name})


@pytest.mark.parametrize(
    ("state", "proxy"),
    [
        ({"network": "10.78.0.0/16"}, None),
        ({"network": "10.78.0.0/16", "packages_proxy": None}, None),
        ({"network": "10.78.0.0/16", "packages_proxy": "http://192.0.2.1:3142"}, "http://192.0.2.1:3142"),
    ],
)
def test_lab_variables_come_from_its_directory_and_state(
    tmp_path: Path, state: dict[str, Any], proxy: str | None
) -> None:
    home = tmp_path / "a lab's home"
    (home / "two").mkdir(parents=True)
    (home / "two" / "lab.json").write_text(json.dumps(state), encoding="utf-8")
    lab = site_lab.find({"HOLDFAST_LAB": "two", "HOLDFAST_LAB_HOME": str(home)})
    assert lab.state == state
    variables = lab.variables()
    assert variables.pop("lab_packages_proxy", None) == proxy
    assert variables == {
        "lab_name": "two",
        "ansible_user": "deploy",
        "ansible_ssh_private_key_file": f"{home}/two/id_ed25519",
        "ansible_ssh_extra_args": f"-o UserKnownHostsFile='{tmp_path}/a lab'\"'\"'s home/two/known_hosts'"
        " -o StrictHostKeyChecking=yes -o IdentitiesOnly=yes",
        "secrets_dir": f"{home}/two/secrets",
        "secrets_vault_password_file": f"{home}/two/vault-password",
    }


@pytest.mark.skipif(not shutil.which("ssh"), reason="needs ssh")
def test_ssh_connects_to_no_host_of_a_lab_that_is_not_running(tmp_path: Path) -> None:
    options = site_lab.find({"HOLDFAST_LAB_HOME": str(tmp_path)}).variables()["ansible_ssh_extra_args"]
    with socket.create_server(("127.0.0.1", 0)) as server:
        argv = ["ssh", *shlex.split(options), "-p", str(server.getsockname()[1]), "127.0.0.1"]
        run = subprocess.run(argv, capture_output=True, text=True, timeout=30, check=False)
        server.setblocking(False)  # noqa: FBT003
        with pytest.raises(BlockingIOError):
            server.accept()
    assert "the lab holdfast is not running" in run.stderr


@pytest.mark.parametrize("text", ["", "{", "[]", '"lab"'])
def test_invalid_lab_state_file_is_rejected(tmp_path: Path, text: str) -> None:
    (tmp_path / "holdfast").mkdir()
    (tmp_path / "holdfast" / "lab.json").write_text(text, encoding="utf-8")
    with pytest.raises(InvalidError, match="start the lab again"):
        site_lab.find({"HOLDFAST_LAB_HOME": str(tmp_path)})
