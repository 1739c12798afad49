# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import subprocess
from datetime import timedelta
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import (
    Secret,
    ssh_private_key,
    ssh_public_key,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.backup import Keys, login_checks, repositories

OLD, NEW, STORE, STORE_NEW = (ssh_private_key(bytes([number]) * 32) for number in range(4))
HOSTS = [{"name": "backup-a1", "address": "10.77.1.51"}, {"name": "backup-b1", "address": "10.77.2.51"}]
CLIENT, SERVER = ["etcd/backup_ssh"], ["backup_store/host_key"]


@pytest.mark.parametrize(
    ("phase", "paths", "client", "server", "accepted", "refused"),
    [
        ("added", CLIENT, Secret(OLD, "", next=NEW), Secret(STORE, ""), None, None),
        ("verified", CLIENT, Secret(OLD, "", next=NEW), Secret(STORE, ""), (NEW, [STORE]), None),
        ("verified", [], Secret(OLD, "", next=NEW), Secret(STORE, ""), None, None),
        ("verified", SERVER, Secret(OLD, ""), Secret(STORE, "", next=STORE_NEW), None, None),
        ("drained", SERVER, Secret(OLD, ""), Secret(STORE_NEW, "", previous=STORE), (OLD, [STORE_NEW]), None),
        ("retired", CLIENT, Secret(NEW, "", retired=OLD), Secret(STORE, ""), None, (OLD, [STORE])),
        ("retired", SERVER, Secret(OLD, ""), Secret(STORE_NEW, "", retired=STORE), None, (OLD, [STORE])),
        # The rotation was aborted before the new key was used, so the new key is the one that is rejected.
        ("retired", CLIENT, Secret(OLD, "", retired=NEW), Secret(STORE, ""), None, (NEW, [STORE])),
    ],
)
def test_each_rotation_phase_tests_the_expected_ssh_logins(  # noqa: PLR0917
    phase: str,
    paths: list[str],
    client: Secret,
    server: Secret,
    accepted: tuple[str, list[str]] | None,
    refused: tuple[str, list[str]] | None,
) -> None:
    logins = login_checks(Keys("etcd", client, server, paths), phase, HOSTS, 2222)
    for state, expected in (("accepted", accepted), ("refused", refused)):
        assert [(login["address"], login["user"]) for login in logins[state]] == (
            [("10.77.1.51", "backup-etcd"), ("10.77.2.51", "backup-etcd")] if expected else []
        )
        for login in logins[state] if expected else []:
            assert expected
            known_hosts = [f"[{login['address']}]:2222 {ssh_public_key(key)}" for key in expected[1]]
            assert (login["key"], login["known_hosts"]) == (expected[0], known_hosts)


@pytest.mark.parametrize(("port", "name"), [(22, "10.77.1.51"), (2222, "[10.77.1.51]:2222")])
def test_known_hosts_entry_of_a_backup_store_matches_the_ssh_lookup(tmp_path: Path, port: int, name: str) -> None:
    """Checked with ssh-keygen, which looks up hosts the same way as ssh."""
    key = ssh_public_key(STORE)
    (repository,) = repositories("etcd", [HOSTS[0] | {"zone": "a"}], port, [key], timedelta(hours=1))
    assert repository["known_hosts"] == [f"{name} {key}"]
    file = tmp_path / "known_hosts"
    file.write_text("\n".join(repository["known_hosts"]) + "\n")
    lookup_name = "10.77.1.51" if port == 22 else f"[10.77.1.51]:{port}"
    assert (
        subprocess.run(["ssh-keygen", "-F", lookup_name, "-f", file], capture_output=True, check=False).returncode == 0
    )
