# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The registry's refusals, and the files with which Kubernetes nodes use it."""

from __future__ import annotations

import json
import subprocess
import sys
import tomllib
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.roles import ROOT, evaluate_in_role, site

pytestmark = pytest.mark.ansible

CI = {"ci": {"secret": "registry/ci"}}
ONE_MEMBER = {"registry_members": [{"name": "db1", "address": "10.0.1.11", "zone": "a"}]}
REFUSALS: list[tuple[dict[str, Any], str]] = [
    ({"registry_storage": {"s3": "images"}}, "registry_storage: must be"),
    ({"registry_storage": {"object_store": "images"}}, "registry_storage: must be"),
    ({"registry_users": CI}, "registry_users: a push would reach only one of the 3 members"),
    (ONE_MEMBER | {"registry_users": {"holdfast": CI["ci"]}}, "registry_users.holdfast: needs a name"),
    (ONE_MEMBER | {"registry_users": {"ci": {"secret": "shop/ci"}}}, "registry_users.ci: needs a name"),
    ({"registry_images": ["Shop"]}, "registry_images[0]"),
]
NODE_VARIABLES = {"kubernetes_node_registries": {"quay.io": "# the user's file"}}
OWN_QUAY = {"quay.io": {"content": "# the user's file"}}


def test_invalid_variables_are_refused(tmp_path: Path) -> None:
    def case(variables: dict[str, Any], message: str) -> dict[str, Any]:
        validate = {"name": "holdfast.platform.registry", "tasks_from": "main/validate.yml"}
        check = {"that": "message in ansible_failed_result | to_json"}
        return {
            "block": [{"ansible.builtin.include_role": validate}, {"ansible.builtin.fail": {"msg": "accepted"}}],
            "rescue": [{"ansible.builtin.assert": check}],
            "vars": variables | {"message": message},
        }

    (tmp_path / "site.yml").write_text(json.dumps(site("registry")))
    (tmp_path / "password").write_text("sesame\n")
    variables = {"secrets_vault_password_file": str(tmp_path / "password"), "site_secrets": {"registry": {"ci": {}}}}
    tasks = [case(*refusal) for refusal in [*REFUSALS, (ONE_MEMBER | {"registry_users": CI}, "accepted")]]
    play = {"hosts": "db1", "connection": "local", "gather_facts": False, "vars": variables, "tasks": tasks}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    argv = [Path(sys.executable).parent / "ansible-playbook", "--check", "-i", tmp_path / "site.yml"]
    run = subprocess.run([*argv, tmp_path / "play.yml"], cwd=ROOT, capture_output=True, text=True, check=False)
    assert run.returncode == 0, run.stdout + run.stderr


def node_files() -> str:
    """Return the expression for the files of a node's bundle, without those that every node has."""
    tasks = yaml.safe_load((ROOT / "roles/kubernetes_node/tasks/main.yml").read_text(encoding="utf-8"))
    files = next(task["holdfast.platform.bundle"]["files"] for task in tasks if "holdfast.platform.bundle" in task)
    return str(files).replace("__kubernetes_node_files", "{}")


def registries(files: dict[str, Any]) -> dict[str, Any]:
    return {path.removeprefix("/etc/containerd/certs.d/").removesuffix("/hosts.toml"): files[path] for path in files}


def test_nodes_prefer_their_zone_and_the_users_configuration(tmp_path: Path) -> None:
    variables = "{'template_destpath': '/docker.io/hosts.toml', 'inventory_hostname': 'db2'}"
    mirror = f"{{{{ lookup('ansible.builtin.template', '_hosts.toml.j2', template_vars={variables}) }}}}"
    inventory, templates = site("kubernetes_node", "registry"), {"files": node_files(), "mirror": mirror}
    found = evaluate_in_role(tmp_path, "kubernetes_node", inventory, templates, **NODE_VARIABLES)
    generated = ("registry.north.example.org:5043", "docker.io", "ghcr.io", "registry.k8s.io")
    assert registries(found["files"]) == {name: {"template": "_hosts.toml.j2"} for name in generated} | OWN_QUAY
    config = tomllib.loads(found["mirror"])
    assert list(config) == ["host"]
    assert list(config["host"]) == [f"https://10.0.{zone}.11:5043/v2/docker.io" for zone in (2, 1, 3)]


def test_nodes_of_a_site_without_a_registry_get_only_the_users_files(tmp_path: Path) -> None:
    found = evaluate_in_role(
        tmp_path, "kubernetes_node", site("kubernetes_node"), {"files": node_files()}, **NODE_VARIABLES
    )
    assert registries(found["files"]) == OWN_QUAY
