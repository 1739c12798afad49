# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's registry on loopback, started from the files that the role renders. These tests need no lab."""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack
from dataclasses import asdict
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import member, rest
from ansible_collections.holdfast.platform.plugins.modules import registry_content
from ansible_collections.holdfast.platform.plugins.plugin_utils._registry import declarations
from tests.integration.kubernetes.conftest import free_ports
from tests.kv import certificate
from tests.lab import machine
from tests.roles import evaluate_in_role, site
from tests.waiting import eventually

UNITS = {"pull": "docker-registry.service.d/10-holdfast.conf", "push": "docker-registry-push.service"}


def template(path: str, variables: str = "{}") -> str:
    return f"{{{{ lookup('ansible.builtin.template', 'etc/{path}.j2', template_vars={variables}) }}}}"


@pytest.fixture(scope="session")
def rendered(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    """The role's files and values on the host db1, with placeholders for the secrets."""
    machine.require({"docker-registry": "docker-registry", "skopeo": "skopeo"})
    templates = {
        "content": "{{ __registry_content }}",
        "s3_key": "{{ __registry_s3_key }}",
        "ci": "{{ lookup('holdfast.platform.credentials', [registry_users.ci]) | first }}",
        "htpasswd": template("holdfast/registry/htpasswd"),
        "htpasswd without users": template("holdfast/registry/htpasswd", "{'registry_users': {} }"),
    }
    for listener, unit in UNITS.items():
        config = f"holdfast/registry/{listener}.yml"
        templates[f"{listener} unit"] = template(f"systemd/system/{unit}")
        templates[f"{listener} disk"] = template(config)
        templates[f"{listener} s3"] = template(config, "{'registry_storage': {'object_store': 'images'} }")
    return evaluate_in_role(
        tmp_path_factory.mktemp("rendered"),
        "registry",
        site("etcd", "postgresql", "object_store", "registry"),
        templates,
        registry_users={"ci": {"secret": "registry/ci"}},
        site_secrets={"registry": {"ci": {"rotation": "alternate"}}},
    )


class Member:
    """Both listeners of a member, with the role's paths and addresses moved. s3: the object store's address."""

    def __init__(self, home: Path, rendered: Mapping[str, Any], tls: tuple[Path, Path], s3: str) -> None:
        self.home, self.ca, self.rendered, self.s3 = home, tls[0], rendered, s3
        self.pull, self.push = (f"127.0.0.1:{port}" for port in free_ports(2))
        self._moved = {
            "10.0.1.11:5043": self.pull,
            "10.0.1.11:5044": self.push,
            "s3.north.example.org:8333": s3,
            "/etc/holdfast/pki/registry/ca.crt": tls[0],
            "/etc/holdfast/pki/registry/registry.crt": tls[0],
            "/etc/holdfast/pki/registry/registry.key": tls[1],
            "/etc/holdfast/registry": home,
            "/var/lib/docker-registry": home / "data",
        }
        self.options = {key: self.move(value) for key, value in rendered["content"].items() if isinstance(value, str)}
        self.login = rest.basic_auth(self.options["user"], self.options["password"])

    def move(self, text: str) -> str:
        for old, new in self._moved.items():
            text = text.replace(old, str(new))
        return text

    def start(self, stack: ExitStack) -> None:
        (self.home / "data").mkdir(parents=True)
        (self.home / "htpasswd").write_text(self.rendered["htpasswd"])
        for listener in UNITS:
            config = self.rendered[f"{listener} {'s3' if self.s3 else 'disk'}"]
            (self.home / f"{listener}.yml").write_text(self.move(config))
            unit = self.move(self.rendered[f"{listener} unit"])
            (command,) = re.findall(r"(?m)^ExecStart=(.+)", unit)
            environment = dict(re.findall(r"(?m)^Environment=(\w+)=(.+)", unit))
            log = stack.enter_context((self.home / f"{listener}.log").open("ab"))
            process = stack.enter_context(subprocess.Popen(command.split(), env=environment, stdout=log, stderr=log))
            stack.callback(process.terminate)
        for address, status in ((self.pull, 200), (self.push, 401)):
            ready = member.Ready(f"https://{address}/v2/", str(self.ca), statuses=[status])
            eventually(lambda ready=ready: not member.probe(ready), 30, f"{address} listens; see {self.home}", 0.1)

    def request(self, address: str, path: str, **options: Any) -> rest.Response:
        return rest.Transport(lambda: rest.tls_context(str(self.ca))).send(f"https://{address}", path, **options)

    def apply(self, images: Any = (), charts: Any = (), *, state: str = "present", **options: str) -> dict[str, Any]:
        """Run the module's code, with the files already in place. Relative paths start at the test's directory."""
        items = declarations.items(images, charts, self.home.parent, self.options["name"])
        payload = {"items": [asdict(item) for item in items], "files": {item.source: item.source for item in items}}
        return registry_content.perform(self.options | options | {"state": state, "payload": payload}, check=False)


@pytest.fixture(scope="session")
def tls(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, Path]:
    """The certificate and key of all servers."""
    return certificate(tmp_path_factory.mktemp("tls"))


@pytest.fixture
def start(
    tmp_path: Path, rendered: dict[str, Any], tls: tuple[Path, Path], monkeypatch: pytest.MonkeyPatch
) -> Iterator[Callable[..., Member]]:
    """Start members. Clients that use the system's CAs trust them, as they would trust an upstream registry."""
    monkeypatch.setenv("SSL_CERT_FILE", str(tls[0]))
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    with ExitStack() as stack:

        def started(name: str = "member", s3: str = "") -> Member:
            one = Member(tmp_path / name, rendered, tls, s3)
            one.start(stack)
            return one

        yield started
