# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site with every add-on, and the releases that the real action makes of it. No host is contacted."""

from __future__ import annotations

import json
import os
import subprocess
from pathlib import Path
from typing import Any

from tests.lab.running import BIN_DIRECTORY, ROOT
from tests.lab.site import MIRROR
from tests.roles import site

OPTIONS: dict[str, dict[str, Any]] = {
    "cert-manager": {"role": "apps"},
    "metallb": {
        "layer2": {"a": ["10.0.1.240/28"], "b": ["10.0.2.240-10.0.2.249"]},
        "bgp": {
            "asn": 64512,
            "addresses": ["10.0.200.0/24"],
            "peers": {
                "rack-a": {"address": "10.0.1.1", "asn": 64513, "zone": "a", "secret": "network/bgp"},
                "core": {"address": "10.0.0.1", "asn": 4200000000},
            },
        },
    },
    "csi-driver-nfs": {"server": "10.0.1.60", "share": "/export/a b: #c"},
    "external-secrets": {"namespaces": ["shop", "123"]},
    "external-dns": {"server": "10.0.0.53", "zones": ["a.test", "b.test"], "key_name": "north", "secret": "dns/tsig"},
    "istio": {
        "namespaces": {
            "shop": {"allow": ["default"], "plaintext": {"web": {"labels": {"app": "web"}, "ports": [8080]}}},
            "default": {},
        }
    },
    "argo-cd": {
        "repository": "https://git.example.org/apps.git",
        "revision": "1.0",
        "login": {"username": "argo", "secret": "git/token"},
        "host": "argo.example.org",
        "issuer": "https://login.example.org/realms/staff",
        "admins": ["/ops"],
        "viewers": ["/sales/team leads"],
    },
}

_SERVICES = [
    *["etcd", "postgresql", "vault", "object_store", "keycloak", "prometheus"],
    *["kubernetes_node", "kubernetes", "kubernetes_content", "kubernetes_gateway", "kubernetes_apps", "velero"],
]
_SITE = site(*_SERVICES) | {"backups": False, "ports": {"etcd": {"client": 2479, "peer": 2480}}}
_VARIABLES = {
    "site_secrets": {
        "vault": {"cert_manager": {"rotation": "dual"}, "external_secrets": {"rotation": "dual"}},
        "keycloak": {"argo_cd": {"rotation": "dual"}},
        "dns": {"tsig": {"alphabet": "base64", "rotation": "none"}},
        "network": {"bgp": {"rotation": "none"}},
        "git": {"token": {"rotation": "none"}},
    },
}

#: The real action, which returns its payload instead of running the module.
_ACTION = """
from ansible_collections.holdfast.platform.plugins.action import helm_releases

class ActionModule(helm_releases.ActionModule):
    def _execute_module(self, module_args, task_vars):
        return {"payload": module_args["payload"]}
"""


def expand(directory: Path, cases: dict[str, dict[str, Any]]) -> dict[str, Any]:
    """Return the action's result, with `payload` or `msg`, for each value of `kubernetes_apps_addons`."""
    local = {
        "ansible_connection": "local",
        "ansible_become": False,
        "ansible_python_interpreter": str(BIN_DIRECTORY / "python"),
        "secrets_vault_password_file": str(directory / "password"),
        "mirror_directory": str(MIRROR),
    }
    tasks = [
        {
            "holdfast.platform.secrets": {
                "extra": "{{ lookup('holdfast.platform.provided', 'site_secrets', site_secrets) }}"
            }
        },
        {
            "expand": {"addons": "{{ kubernetes_apps_addons }}"},
            "vars": {"kubernetes_apps_addons": "{{ item }}"},
            "loop": list(cases.values()),
            "register": "expanded",
            "failed_when": False,
        },
        {"ansible.builtin.copy": {"content": "{{ expanded.results | to_json }}", "dest": f"{directory}/results.json"}},
    ]
    files = {
        "password": "for tests only",
        "action_plugins/expand.py": _ACTION,
        "inventory/site.yml": json.dumps(_SITE),
        "inventory/group_vars/all.yml": json.dumps(_VARIABLES),
        "local.json": json.dumps(local),
        "play.yml": json.dumps([{"hosts": "db1", "gather_facts": False, "tasks": tasks}]),
    }
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).touch(mode=0o600)
        (directory / name).write_text(text, encoding="utf-8")
    # Extra variables rank above the inventory's, so every connection is local.
    argv = ["-i", directory / "inventory", "-e", f"@{directory}/local.json", directory / "play.yml"]
    run = subprocess.run(
        [BIN_DIRECTORY / "ansible-playbook", *argv],
        cwd=ROOT,
        env=os.environ | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert run.returncode == 0, run.stdout[-3000:] + run.stderr[-3000:]
    return dict(zip(cases, json.loads((directory / "results.json").read_text(encoding="utf-8")), strict=True))
