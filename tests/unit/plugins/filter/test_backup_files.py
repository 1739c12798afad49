# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backup_files filter: the files that set up a service's backups."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.filter.backup import FilterModule
from ansible_collections.holdfast.platform.plugins.module_utils._backup import restic

STORE = {
    "name": "backup-a1",
    "address": "10.0.0.1",
    "port": 2222,
    "user": "kubernetes",
    "known_hosts": ["[10.0.0.1]:2222 ssh-ed25519 AAAA"],
    "every": 3600,
}
CONFIG: dict[str, Any] = {
    "service": "kubernetes",
    "title": "Kubernetes",
    "cluster": "north",
    "after": "kubelet.service",
    "produce": ["/usr/local/lib/holdfast/kubernetes/snapshot"],
    "environment": {"ETCDCTL_ENDPOINTS": "https://127.0.0.1:2379"},
    "repositories": [STORE],
    "passphrase": "xyzzy",
    "ssh_key": "KEY",
    "calendar": "hourly",
    "keep": {"hourly": 24},
}
backup_files = FilterModule().filters()["backup_files"]


def test_generated_settings_are_accepted_by_the_backup_script() -> None:
    files = backup_files(CONFIG)
    written = json.loads(files["/etc/holdfast/backup/kubernetes/settings.json"]["content"])
    settings = restic.Settings(**written)
    assert settings.repositories == {"backup-a1": "sftp:backup-a1:/data"}
    assert settings.every == 3600
    assert f"{settings.password_file}" in files
    assert f"{settings.ssh_config}" in files


def test_secrets_appear_only_in_files_with_mode_0600() -> None:
    files = backup_files(CONFIG)
    for path, file in files.items():
        if path.startswith("/etc/holdfast/"):
            assert file["mode"] == "0600"
        else:
            assert "xyzzy" not in file["content"]
            assert "KEY\n" not in file["content"]


def test_hosts_with_separate_data_get_separate_repositories() -> None:
    """Otherwise two hosts would initialize the same repository at once, and neither could read it."""
    files = backup_files({**CONFIG, "directory": "db1"})
    written = json.loads(files["/etc/holdfast/backup/kubernetes/settings.json"]["content"])
    assert written["repositories"] == {"backup-a1": "sftp:backup-a1:/data/db1"}


def test_without_repositories_there_are_no_files() -> None:
    assert backup_files({**CONFIG, "repositories": []}) == {}


@pytest.mark.parametrize("config", [{**CONFIG, "keeep": {}}, {key: CONFIG[key] for key in CONFIG if key != "after"}])
def test_missing_or_unknown_key_is_named_in_the_error(config: dict[str, Any]) -> None:
    with pytest.raises(AnsibleFilterError, match=r"^backup_files: (keeep|after): "):
        backup_files(config)


def test_service_with_its_own_backup_command_gets_only_unit_and_timer() -> None:
    files = backup_files({"service": "shop", "after": "shop.service", "program": "/usr/bin/shop copy"})
    assert sorted(files) == [f"/etc/systemd/system/holdfast-backup-shop.{kind}" for kind in ("service", "timer")]
    assert "\nExecStart=/usr/bin/shop copy\n" in files["/etc/systemd/system/holdfast-backup-shop.service"]["content"]
