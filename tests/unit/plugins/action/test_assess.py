# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The assess action, run by Ansible against this machine, for a custom service of the site."""

from __future__ import annotations

import json
import os
import re
import socket
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]
ROLE = {
    "meta/service.yml": """
tier: app
kind: stateless
after: [base]
ports: {{web: {{number: {port}}}}}
data: ["{data}/*.db"]
operations: [main, verify]
""",
    "tasks/main.yml": "[{{holdfast.platform.bundle: {{name: shop}}}}]",
    "defaults/main.yml": "shop_memory: 64",
    "vars/main.yml": """
__shop_requires: {{memory: "{{{{ shop_memory * 1024 }}}}", ports: [1]}}
""",
}
INVENTORY = {
    "shop": {
        "hosts": {"here": {"address": "127.0.0.1", "zone": "a", "ansible_connection": "local"}},
        "vars": {"ansible_python_interpreter": sys.executable, "ansible_become": False},
    }
}
Run = Callable[..., subprocess.CompletedProcess[str]]


@pytest.fixture
def run(tmp_path: Path) -> Run:
    """Run a playbook on this machine with the custom role `shop`. Takes the playbook, the role's port and options."""
    (tmp_path / "hosts.json").write_text(json.dumps(INVENTORY), encoding="utf-8")
    (tmp_path / "orders.db").write_text("x" * 2000, encoding="utf-8")

    def run(playbook: Path, port: int, *options: str) -> subprocess.CompletedProcess[str]:
        for name, text in ROLE.items():
            path = tmp_path / "roles/shop" / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text.format(port=port, data=tmp_path), encoding="utf-8")
        environment = {
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections"),
            "ANSIBLE_ROLES_PATH": str(tmp_path / "roles"),
        }
        executable = Path(sys.executable).parent / "ansible-playbook"
        argv = [executable, "-i", "hosts.json", playbook, "--tags", "shop", *options]
        return subprocess.run(
            argv, cwd=tmp_path, env=os.environ | environment, capture_output=True, text=True, check=False
        )

    return run


def test_custom_service_is_assessed_without_changes_to_the_collection(run: Run, tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        result = run(ROOT / "playbooks/assess.yml", port)
    assert result.returncode == 0, result.stdout + result.stderr
    assert re.search(rf"^lost +here +python\S* listens on {port}, which Shop needs$", result.stdout, re.MULTILINE)
    assert f"Shop has unmanaged data on this host: {tmp_path}, " in result.stdout
    assert "Shop: the host has " in result.stdout
    assert "MiB of memory; 65536 MiB is required" in result.stdout
    assert re.search("^new +here +Shop$", result.stdout, re.MULTILINE)


def test_listener_on_a_port_the_site_does_not_use_is_no_conflict(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(ROLE, "meta/service.yml", ROLE["meta/service.yml"].replace("{port}", "{port}, beside: [redis]"))
    with socket.create_server(("127.0.0.1", 0)) as server:
        outcome = run(ROOT / "playbooks/assess.yml", server.getsockname()[1]).stdout
    assert "which Shop needs" not in outcome
    assert "Shop has unmanaged data" in outcome


def test_service_without_a_bundle_is_not_assessed(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(ROLE, "tasks/main.yml", "[]")
    result = run(ROOT / "playbooks/assess.yml", 1)
    assert result.returncode == 0, result.stdout + result.stderr
    assert "Shop" not in result.stdout


def test_node_exporter_is_not_listed_as_new_without_prometheus(run: Run) -> None:
    outcome = run(ROOT / "playbooks/assess.yml", 1, "--tags", "base,node_exporter,shop").stdout
    assert re.search("^new +here +Base, Shop$", outcome, re.MULTILINE), outcome


def test_deployment_over_existing_data_needs_data_loss_confirmation(run: Run, tmp_path: Path) -> None:
    plays = json.loads(json.dumps([{"import_playbook": str(ROOT / "playbooks/site.yml")}]))
    (tmp_path / "site.json").write_text(json.dumps(plays), encoding="utf-8")
    refused = run(tmp_path / "site.json", 1)
    assert refused.returncode != 0
    assert "nothing was changed: here/shop: Shop has unmanaged data on this host" in refused.stdout
    assert "rerun with site_confirm_data_loss=here/shop (holdfast: --confirm-data-loss here/shop)" in refused.stdout
    assert "Generate the missing secrets" not in refused.stdout
    outcome = run(tmp_path / "site.json", 1, "--extra-vars", "site_confirm_data_loss=here/shop", "--check")
    assert "Generate the missing secrets" in outcome.stdout
    assert re.search("^in the way +here +Shop: the host has ", outcome.stdout, re.MULTILINE)
    assert "has unmanaged data" not in outcome.stdout


def test_deployment_continues_when_existing_data_is_adopted(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(ROLE, "tasks/main.yml", ROLE["tasks/main.yml"] + " # {{{{ site_adopt }}}}")
    refused = run(ROOT / "playbooks/site.yml", 1)
    advice = "use site_adopt=here/shop (holdfast: --adopt here/shop) to adopt its data into the site"
    assert f"{advice}; to confirm this permanent loss" in refused.stdout
    outcome = run(ROOT / "playbooks/site.yml", 1, "--extra-vars", "site_adopt=here/shop", "--check")
    assert "Generate the missing secrets" in outcome.stdout
    assert "has unmanaged data" not in outcome.stdout


def test_deployment_is_refused_when_the_mirror_lacks_a_binary(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(ROLE, "meta/service.yml", ROLE["meta/service.yml"] + "binaries: [jaeger]\n")
    options = ("--extra-vars", "mirror_directory=/nonexistent site_confirm_data_loss=here/shop")
    refused = run(ROOT / "playbooks/site.yml", 1, *options)
    remedy = "populate the mirror: `holdfast mirror jaeger`"
    assert f"nothing was changed: the mirror has no jaeger for Shop; {remedy}" in refused.stdout
    assert "Generate the missing secrets" not in refused.stdout
    outcome = run(ROOT / "playbooks/assess.yml", 1, *options).stdout
    assert re.search("^in the way +here +the mirror has no jaeger for Shop$", outcome, re.MULTILINE), outcome
    skipped_output = run(ROOT / "playbooks/assess.yml", 1, "--tags", "base", "--skip-tags", "shop").stdout
    assert "Shop" not in skipped_output


@pytest.mark.parametrize(
    ("variables", "data", "expected"),
    [
        pytest.param("", "*.none", {"names": ["shop-64"], "before": {"/etc/shop": "x"}}, id="new service"),
        pytest.param("", "*.db", {"names": [], "before": {}}, id="host has existing data of the service"),
        pytest.param(
            "__shop_requires: {{memory: 1}}", "*.none", {"names": [], "before": {}}, id="role has requirements"
        ),
    ],
)
def test_packages_are_installed_early_only_where_no_role_could_refuse(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, *, variables: str, data: str, expected: dict
) -> None:
    packages = '__shop_packages: ["shop-{{{{ shop_memory }}}}"]\n__shop_before_packages: {{/etc/shop: x}}\n'
    monkeypatch.setitem(ROLE, "vars/main.yml", packages + variables)
    monkeypatch.setitem(ROLE, "meta/service.yml", ROLE["meta/service.yml"].replace("*.db", data))
    tasks = [
        {"holdfast.platform.assess": {"bootstrap": True}, "register": "found"},
        {"ansible.builtin.copy": {"content": "{{ found.packages | to_json }}", "dest": str(tmp_path / "packages")}},
    ]
    play = {"hosts": "shop", "gather_facts": False, "tags": ["shop"], "tasks": tasks}
    (tmp_path / "play.json").write_text(json.dumps([play]), encoding="utf-8")
    result = run(tmp_path / "play.json", 1)
    assert result.returncode == 0, result.stdout + result.stderr
    assert json.loads((tmp_path / "packages").read_text(encoding="utf-8")) == {**expected, "minimum": []}


def test_remedy_for_missing_binaries_is_a_download(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(ROLE, "meta/service.yml", ROLE["meta/service.yml"] + "binaries: [collector, jaeger]\n")
    refused = run(ROOT / "playbooks/site.yml", 1, "--extra-vars", "mirror_directory=/nonexistent").stdout
    assert "populate the mirror: `holdfast mirror collector,jaeger`" in refused


@pytest.mark.parametrize(
    ("version", "cause"),
    [("0.9.0", "has no pin for"), ("1.0.0", "pins the release, but the mirror has demo 1.0.0 only as a source build")],
)
def test_deployment_is_refused_when_a_pin_does_not_match(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, version: str, cause: str
) -> None:
    monkeypatch.setitem(ROLE, "meta/service.yml", ROLE["meta/service.yml"] + "binaries: [demo]\n")
    release = {"url": "https://127.0.0.1/{version}", "checksum": "https://127.0.0.1/sums"}
    document = {
        "go": "1.26.8",
        "artifacts": {"demo": {"version": "1.0.0", "install": ["demo"], "release": release}},
        "pins": {"demo": {f"https://127.0.0.1/{version}": f"sha256:{'0' * 64}"}},
    }
    (lock := tmp_path / "own.yml").write_text(json.dumps(document), encoding="utf-8")
    (built := tmp_path / "mirror/demo-1.0.0-amd64-key").mkdir(parents=True)
    (built / "record.json").write_text(json.dumps({"version": "1.0.0", "source": "build"}), encoding="utf-8")
    variables = f"mirror_lock={lock} mirror_directory={built.parent} site_confirm_data_loss=here/shop"
    refused = run(ROOT / "playbooks/site.yml", 1, "--extra-vars", variables, "--check").stdout
    assert f"nothing was changed: {lock}: pins.demo: {cause}" in refused
    assert "Generate the missing secrets" not in refused


def test_deployment_is_refused_for_an_invalid_version(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(ROLE, "meta/service.yml", ROLE["meta/service.yml"] + "binaries: [jaeger]\n")
    refused = run(ROOT / "playbooks/site.yml", 1, "--extra-vars", "jaeger_version=latest", "--check").stdout
    assert 'jaeger_version ("latest"): is not an exact version' in refused
    assert "Generate the missing secrets" not in refused
