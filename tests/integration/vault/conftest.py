# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters of real servers on loopback, for the host code of the `vault` role. These tests need no lab."""

from __future__ import annotations

import json
import shutil
import socket
import subprocess
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._vault import cluster, keys, membership
from ansible_collections.holdfast.platform.plugins.module_utils._vault.client import Access, Server
from tests.kv import certificate
from tests.lab import vault, vendor
from tests.waiting import eventually


class Cluster:
    """Members without data. params: the options of the role's modules."""

    def __init__(self, product: str, binary: Path, home: Path, size: int, seal: dict[str, Any]) -> None:
        home.mkdir()
        self.binary, self.home, self.processes = binary, home, {}
        ca, key = certificate(home)
        with ExitStack() as stack:
            ports = [
                stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(2 * size)
            ]
        members = {}
        for name in "abc"[:size]:
            api, raft = (f"127.0.0.1:{ports.pop()}" for _ in range(2))
            listener = {"address": api, "cluster_address": raft, "tls_cert_file": str(ca), "tls_key_file": str(key)}
            settings = {
                "api_addr": f"https://{api}",
                "cluster_addr": f"https://{raft}",
                "listener": [{"tcp": listener}],
                "storage": {"raft": {"path": str(home / name), "node_id": name, "performance_multiplier": "1"}},
                "user_lockout": {"approle": {"disable_lockout": "true"}},
                **({"disable_mlock": True} if product == "vault" else {}),
                **({"seal": seal} if seal else {}),
            }
            (home / f"{name}.json").write_text(json.dumps(settings))
            members[name] = settings["api_addr"]
        self.params = {"members": members, "ca": str(ca), "product": product, "name": "a", "timeout": 60}
        self.params |= {"admin_secrets": ["admin-1"], "recovery_secrets": ["recovery-1"], "unseal_keys": []}
        self.pending, self._opened = home / "pending.json", []

    @property
    def access(self) -> Access:
        self._opened.append(Access.of(self.params))
        return self._opened[-1]

    def admin(self) -> Server:
        return cluster.connect(self.access, 60)

    def start(self, name: str) -> None:
        (self.home / name).mkdir(exist_ok=True)
        with (self.home / f"{name}.log").open("ab") as log:
            argv = [self.binary, "server", f"-config={self.home / name}.json"]
            self.processes[name] = subprocess.Popen(argv, stdout=log, stderr=log, stdin=subprocess.DEVNULL)
        process, server = self.processes[name], self.access.server(name)
        eventually(lambda: process.poll() is not None or not cluster.query(server).error, 60, f"{name} listens", 0.1)
        assert process.poll() is None, (self.home / f"{name}.log").read_text()

    def kill(self, name: str) -> None:
        self.processes[name].kill()
        self.processes.pop(name).wait()

    def wipe(self, name: str) -> None:
        self.kill(name)
        shutil.rmtree(self.home / name)
        self.start(name)

    def initialize(self) -> str:
        return keys.initialize(self.access, "a", self.pending, lambda: self.wipe("a"))

    def bootstrap(self) -> Cluster:
        """Take the steps of the role."""
        self.params["unseal_keys"].insert(0, self.initialize())
        keys.finish_initialization(self.access, self.params, self.pending)
        for name in list(self.params["members"])[1:]:
            membership.join(self.access, name, 60)
        for name in self.params["members"]:
            membership.wait_for_voter(self.access, name, 60)
        return self

    def rekey(self) -> None:
        self.params["unseal_keys"].insert(
            0, keys.start_rekey(self.admin(), self.params["product"], self.params["unseal_keys"])
        )
        keys.finish_rekey(self.admin(), self.params["product"], self.params["unseal_keys"][0])

    def close(self) -> None:
        for access in self._opened:
            access.close()
        for name in list(self.processes):
            self.kill(name)


@pytest.fixture(scope="session", params=["vault", "openbao"])
def product(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> tuple[str, Path]:
    """Return a product and its binary."""
    if request.param == "vault":
        return "vault", vault.ensure()
    if reason := vendor.unavailable_reason("openbao"):
        pytest.skip(f"openbao: {reason}")
    root = tmp_path_factory.mktemp("openbao")
    subprocess.run(["dpkg-deb", "-x", max(vendor.PACKAGES.glob("openbao_*.deb")), root], check=True)
    return "openbao", root / "usr/bin/bao"


@pytest.fixture
def start(
    product: tuple[str, Path], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Callable[..., Cluster]]:
    """Yield a function that starts an empty cluster."""
    monkeypatch.setattr(keys.model, "AUDIT_FILES", {name: str(tmp_path / name) for name in keys.model.AUDIT_FILES})
    clusters: list[Cluster] = []

    def create(size: int = 1, **seal: Any) -> Cluster:
        clusters.append(new := Cluster(*product, tmp_path / str(len(clusters)), size, seal))
        for name in new.params["members"]:
            new.start(name)
        return new

    yield create
    for one in clusters:
        one.close()
