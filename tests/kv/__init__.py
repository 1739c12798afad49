# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Key-value servers for tests: an in-process fake, a real Vault, and the contract tests that both must pass."""

from __future__ import annotations

import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Protocol

from ansible import constants

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import vault_kv
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.vault_kv import Settings, VaultKV

PATH = "holdfast/lab"
DATA = [f"secret/data/{PATH}/*", f"secret/metadata/{PATH}*"]


class Server(Protocol):
    """A server with a KV v2 engine at `secret`, a KV v1 engine at `old`, and an AppRole."""

    url: str
    ca_file: Path

    def token(self, paths: list[str]) -> str:
        """Return a token with full access to these paths only."""

    def role(self) -> Mapping[str, str]:
        """Return the role_id and secret_id of a role with full access to DATA."""

    def revoke(self) -> None:
        """Revoke every token of the role."""

    def delete(self, path: str) -> None:
        """Soft-delete the latest version of an entry."""

    def seal(self) -> None:
        """Seal the server."""

    def stop(self) -> None:
        """Stop the server abruptly, as SIGKILL would."""

    def asked(self) -> int:
        """Return the number of requests so far."""


def store(server: Server, token: str | None = None, **given: str) -> VaultKV:
    """Open the secrets backend on a server with empty caches, as a new process would."""
    vault_kv._cache.clear()
    vault_kv._owners.clear()
    vault_kv._tokens.clear()
    settings = Settings.of({"url": server.url, "ca_file": str(server.ca_file), **given}, "lab")
    for file in Path(str(constants.DEFAULT_LOCAL_TMP)).glob("holdfast-*"):
        file.unlink()
    return VaultKV(settings, {"VAULT_TOKEN": server.token(DATA) if token is None else token})


def certificate(directory: Path) -> tuple[Path, Path]:
    """Create a self-signed certificate and key for a server on 127.0.0.1."""
    names = directory / "server.crt", directory / "server.key"
    options = "-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=kv -addext".split()
    subprocess.run(
        ["openssl", "req", *options, "subjectAltName=IP:127.0.0.1", "-out", names[0], "-keyout", names[1]],
        capture_output=True,
        check=True,
    )
    return names
