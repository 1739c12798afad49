# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's Vault as a single server for tests. It listens on loopback with TLS."""

from __future__ import annotations

import contextlib
import hashlib
import json
import socket
import subprocess
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import hvac
import requests

from tests.lab.vault import BINARY

from . import DATA, certificate


class Vault:
    """See tests.kv.Server. storage: a directory for its files."""

    def __init__(self, directory: Path, storage: Path) -> None:
        self.directory = directory
        self.ca_file, key = certificate(directory)
        with socket.socket() as free, socket.socket() as other:
            free.bind(("127.0.0.1", 0))
            other.bind(("127.0.0.1", 0))
            port, cluster = free.getsockname()[1], other.getsockname()[1]
        self.url = f"https://127.0.0.1:{port}"
        listener = {
            "address": f"127.0.0.1:{port}",
            "cluster_address": f"127.0.0.1:{cluster}",
            "tls_cert_file": str(self.ca_file),
            "tls_key_file": str(key),
        }
        settings = {
            "disable_mlock": True,
            "api_addr": self.url,
            "cluster_addr": f"https://127.0.0.1:{cluster}",
            "storage": {"raft": {"path": str(storage), "node_id": "one", "performance_multiplier": 1}},
            "listener": {"tcp": listener},
        }
        self.settings = directory / "vault.json"
        self.settings.write_text(json.dumps(settings))
        storage.mkdir()
        self.audit = directory / "audit.log"
        self.start()
        initialized = self._client("").sys.initialize(secret_shares=1, secret_threshold=1)
        self.key, self.root = initialized["keys"][0], initialized["root_token"]
        self.unseal()
        sys = self.admin.sys
        sys.enable_audit_device("file", options={"file_path": str(self.audit)})
        sys.enable_secrets_engine("kv", path="secret", options={"version": "2"})
        sys.enable_secrets_engine("kv", path="old", options={"version": "1"})
        sys.enable_auth_method("approle")
        self._policy("holdfast", DATA)
        self.admin.auth.approle.create_or_update_approle("holdfast", token_policies=["holdfast"], token_ttl="20m")
        self._until(self.admin.secrets.kv.v2.read_configuration)  # the engine upgrades itself on first start

    @property
    def admin(self) -> hvac.Client:
        return self._client(self.root)

    def start(self) -> None:
        """Start the server, which comes up sealed."""
        with (self.directory / "vault.log").open("ab") as log:
            argv = [str(BINARY), "server", f"-config={self.settings}"]
            self.process = subprocess.Popen(argv, stdout=log, stderr=log, stdin=subprocess.DEVNULL)
        self._until(self._client("").sys.is_initialized)

    def unseal(self) -> None:
        self._client("").sys.submit_unseal_key(self.key)
        self._until(lambda: self._client("").sys.read_leader_status()["is_self"] or 1 / 0)

    def token(self, paths: list[str]) -> str:
        name = hashlib.sha256(repr(paths).encode()).hexdigest()[:12]
        self._policy(name, paths)
        return str(self.admin.auth.token.create(policies=[name])["auth"]["client_token"])

    def role(self) -> Mapping[str, str]:
        role = self.admin.auth.approle
        return {
            "role_id": role.read_role_id("holdfast")["data"]["role_id"],
            "secret_id": role.generate_secret_id("holdfast")["data"]["secret_id"],
        }

    def revoke(self) -> None:
        self.admin.adapter.put("/v1/sys/leases/revoke-prefix/auth/approle/login", json={"sync": True})

    def delete(self, path: str) -> None:
        self.admin.secrets.kv.v2.delete_latest_version_of_secret(path, mount_point="secret")

    def seal(self) -> None:
        self.admin.sys.seal()

    def stop(self) -> None:
        self.process.kill()
        self.process.wait()

    def asked(self) -> int:
        return sum(json.loads(line)["type"] == "request" for line in self.audit.read_text().splitlines())

    def _client(self, token: str) -> hvac.Client:
        return hvac.Client(url=self.url, token=token, verify=str(self.ca_file))

    def _policy(self, name: str, paths: list[str]) -> None:
        rules = {path: {"capabilities": ["create", "read", "update", "delete", "list"]} for path in paths}
        self.admin.sys.create_or_update_policy(name, {"path": rules})

    def _until(self, done: Any, seconds: float = 60) -> None:
        deadline = time.monotonic() + seconds
        while True:
            with contextlib.suppress(requests.RequestException, hvac.exceptions.VaultError, ZeroDivisionError):
                done()
                return
            assert self.process.poll() is None, (self.directory / "vault.log").read_text()
            assert time.monotonic() < deadline, (self.directory / "vault.log").read_text()
            time.sleep(0.1)
