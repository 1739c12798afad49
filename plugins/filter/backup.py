# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the files that back up a service to its repositories."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleFilterError

from ..module_utils._backup import restic
from ..module_utils._backup.bucket import restic_repository

SCRIPT = Path(restic.__file__)
REQUIRED_KEYS = frozenset({"service", "after", "produce", "repositories", "passphrase", "ssh_key"})
REQUIRED_KEYS_SELF_MANAGED = frozenset({"service", "after", "program"})
DEFAULT_RETENTION = {"hourly": 24, "daily": 7, "weekly": 4, "monthly": 12}

_UNIT = """# Ansible managed
[Unit]
Description=Back up {title}
After={after} network-online.target
# The member or a backup store may still be starting: try five times, two minutes apart.
StartLimitIntervalSec=30min
StartLimitBurst=5

[Service]
Type=oneshot
ExecStart={program}
Restart=on-failure
RestartSec=2min
Nice=10
PrivateTmp=true
NoNewPrivileges=true
"""
_TIMER = """# Ansible managed
[Unit]
Description=Back up {title}, {calendar}

[Timer]
OnCalendar={calendar}
RandomizedDelaySec=120
Persistent=true

[Install]
WantedBy=timers.target
"""
_HOST = "Host {name}\n  HostName {address}\n  Port {port}\n  User {user}\n"
_ALL = """Host *
  IdentityFile {place}/key
  IdentitiesOnly yes
  UserKnownHostsFile {place}/known_hosts
  GlobalKnownHostsFile none
  StrictHostKeyChecking yes
  BatchMode yes
  ConnectTimeout 10
  ServerAliveInterval 10
"""


def backup_files(spec: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Return file settings by path. Raises AnsibleFilterError for a missing or unknown key."""
    service = spec.get("service")
    defaults = {
        "title": service,
        "cluster": service,
        "environment": {},
        "calendar": "hourly",
        "keep": DEFAULT_RETENTION,
        "directory": "",
    }
    required = REQUIRED_KEYS_SELF_MANAGED if "program" in spec else REQUIRED_KEYS
    if invalid := (required - spec.keys()) | (spec.keys() - required - defaults.keys()):
        hint = f"required keys: {', '.join(sorted(required))}; optional keys: {', '.join(defaults)}"
        raise AnsibleFilterError(f"backup_files: {', '.join(sorted(invalid))}: {hint}")
    spec = {**defaults, **spec}
    if "program" in spec:
        return _systemd_units(spec)
    repositories = spec["repositories"]
    if not repositories:
        return {}
    config_dir, script_dir = f"/etc/holdfast/backup/{service}", f"/usr/local/lib/holdfast/{service}"
    names = {"place": config_dir, **spec}
    stores = [repository for repository in repositories if "bucket" not in repository]
    root = str(Path("/data", spec["directory"]))
    settings = {
        "service": service,
        "cluster": spec["cluster"],
        "produce": spec["produce"],
        "environment": spec["environment"],
        "repositories": {repository["name"]: f"sftp:{repository['name']}:{root}" for repository in stores},
        "password_file": f"{config_dir}/passphrase",
        "ssh_config": f"{config_dir}/ssh_config",
        "every": max(repository["every"] for repository in repositories),
        "keep": spec["keep"],
    }
    ca = {}
    for bucket in (repository for repository in repositories if "bucket" in repository):
        path = str(Path(bucket["path"], spec["directory"]))
        url, settings["s3"] = restic_repository(bucket, path, f"{config_dir}/offsite-ca.crt")
        settings["repositories"][bucket["name"]] = url
        ca = {"offsite-ca.crt": bucket["ca"]} if bucket["ca"] else {}
    hosts = [line for repository in stores for line in repository["known_hosts"]]
    ssh_config = "".join(_HOST.format(**repository) for repository in stores) + _ALL.format(**names)
    private = {
        **ca,
        "key": spec["ssh_key"] + "\n",
        "known_hosts": "\n".join(hosts) + "\n",
        "passphrase": spec["passphrase"] + "\n",
        "settings.json": json.dumps(settings, indent=4, sort_keys=True) + "\n",
        "ssh_config": f"# Ansible managed\n{ssh_config}",
    }
    return {
        **{f"{config_dir}/{name}": _file(text, mode="0600") for name, text in private.items()},
        f"{script_dir}/backup": _file(f"#!/usr/bin/python3\n{SCRIPT.read_text(encoding='utf-8')}", mode="0755"),
        **_systemd_units({**names, "program": f"{script_dir}/backup {config_dir}/settings.json"}),
    }


def _systemd_units(names: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Return the backup service unit and its timer."""
    timer = f"holdfast-backup-{names['service']}.timer"
    unit = {"unit": timer, "effect": "restart"}
    return {
        f"/etc/systemd/system/holdfast-backup-{names['service']}.service": {"content": _UNIT.format(**names), **unit},
        f"/etc/systemd/system/{timer}": {"content": _TIMER.format(**names), **unit},
    }


def _file(content: str, mode: str) -> dict[str, Any]:
    return {"content": content, "mode": mode, "unit": None, "effect": "none"}


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"backup_files": backup_files}
