# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real server on loopback, for the host code of the `keycloak` role. These tests need no lab."""

from __future__ import annotations

import os
import shutil
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, closing
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
import requests

from ansible_collections.holdfast.platform.plugins.module_utils._keycloak import cluster, state
from ansible_collections.holdfast.platform.plugins.module_utils._keycloak.client import Admin, temporary_account
from ansible_collections.holdfast.platform.plugins.module_utils._keycloak.writer import Object
from ansible_collections.holdfast.platform.plugins.plugin_utils._keycloak import declarations, settings
from tests.kv import certificate
from tests.lab import keycloak as release
from tests.waiting import eventually

#: It must survive keycloak.conf.
SECRET = "a$b ${c} $$ \\d ü#=:"


@dataclass
class Server:
    """secrets: the accepted values of the site's secrets."""

    url: str
    ca: str
    secrets: dict[str, list[str]] = field(default_factory=lambda: {"keycloak/service": [SECRET]})

    def apply(self, realms: dict[str, Any], *, check: bool = False, files: Any = ()) -> dict[str, Any]:
        """Do what the role does with `keycloak_realms`."""
        assert declarations.find_problems({"keycloak_realms": realms}, files=files) == ""
        accounts = [
            {"name": name, "passwords": self.secrets.get(name, [f"value of {name}"])}
            for name in declarations.secret_names(realms)
        ]
        objects = declarations.objects(realms, files=files, accounts=accounts)
        desired = {tuple(one.pop("names")): Object(**{"body": {}, **one}) for one in objects}
        with closing(self.admin()) as admin:
            return state.summary(state.Reconciler(admin, desired).converge(check=check))

    def admin(self) -> Admin:
        return Admin([self.url], self.ca, self.secrets["keycloak/service"], 120)

    def call(self, method: str, target: str, body: object = None) -> Any:
        with closing(self.admin()) as admin:
            admin.log_in()
            return admin.call(method, target, body)

    def oidc(self, realm: str, endpoint: str, **fields: str) -> requests.Response:
        with requests.Session() as session:
            session.trust_env, url = False, f"{self.url}/realms/{realm}/protocol/openid-connect/{endpoint}"
            return session.request("POST" if fields else "GET", url, data=fields, verify=self.ca, timeout=60)

    def token(self, realm: str, client: str, secret: str) -> str:
        """Return a service account's access token, or an empty string."""
        response = self.oidc(realm, "token", grant_type="client_credentials", client_id=client, client_secret=secret)
        return response.json().get("access_token", "")


@pytest.fixture(scope="module")
def keycloak(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """Return a server with only a temporary administrator."""
    if not shutil.which("java"):
        pytest.skip("Keycloak needs java")
    home: Path = tmp_path_factory.mktemp("keycloak")
    subprocess.run(["tar", "-xzf", release.ensure(), "-C", home, "--strip-components=1"], check=True)
    ca, key = certificate(home)
    with ExitStack() as stack:
        port, management = (stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in "ab")
    options = {
        **{"db": "dev-file", "cache": "local", "feature-client-secret-rotation": "enabled", "http-host": "127.0.0.1"},
        **{"https-port": port, "hostname": f"https://127.0.0.1:{port}", "server-async-bootstrap": False},
        **{"https-certificate-file": ca, "https-certificate-key-file": key, "http-management-port": management},
        **{"bootstrap-admin-client-id": temporary_account(SECRET), "bootstrap-admin-client-secret": SECRET},
    }
    (home / "conf/keycloak.conf").write_text(settings.render(options))
    environment = {**os.environ, "JAVA_OPTS_APPEND": "-XX:TieredStopAtLevel=1"}
    url = f"https://127.0.0.1:{port}"
    with (
        (home / "log").open("w") as log,
        subprocess.Popen([home / "bin/kc.sh", "start"], env=environment, stdout=log) as process,
    ):
        try:
            eventually(
                lambda: process.poll() is not None or "404" in cluster.query(url, str(ca)).problem, 900, "it starts"
            )
            assert process.poll() is None, (home / "log").read_text()
            yield Server(url, str(ca))
        finally:
            process.terminate()
