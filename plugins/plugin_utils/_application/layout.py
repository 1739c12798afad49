# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where an application is on a host, and the files that run it. No I/O."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

from .._services import applications
from .._services.catalogue import Catalogue, Service

Application = Mapping[str, Any]
CA = "/etc/holdfast/ca.crt"  # role base
UNITS = "/etc/systemd/system"


def specification(service: Service, catalogue: Catalogue, overrides: Mapping[str, Mapping[str, int]]) -> dict[str, Any]:
    """Return what the templates and the module `application` need. It has no secrets and no environment.

    Each slot has its `unit`, `port`, `command` in systemd's syntax, and the `inputs` that it reads when it starts.
    """
    name, application = service.name, service.application or {}
    ports = {port: catalogue.port(name, port, overrides) for port in service.ports}
    config = f"/etc/holdfast/apps/{name}"
    slots = {}
    for slot, unit in applications.units(application).items():
        own = [f"{config}/{slot}.conf"] if application.get("static") else []
        command = application.get("command") or ["/usr/sbin/nginx", "-e", "stderr", "-c", *own]
        files = dict.fromkeys([unit, unit.replace(".timer", ".service")])
        inputs = [*(f"{UNITS}/{file}" for file in files), f"{config}/environment", CA, *own]
        port = ports.get(slot, 0)
        slots[slot] = {"unit": unit, "port": port, "command": command_line(command, port), "inputs": inputs}
    if application["migrate"]:
        unit, command = f"app-{name}-migrate.service", command_line(application["migrate"], 0)
        slots["migrate"] = {"unit": unit, "port": 0, "command": command, "inputs": []}
    shared = (
        "name",
        "kind",
        "health",
        "smoke",
        "release",
        "memory",
        "start_timeout",
        "stop_timeout",
        "migrate_timeout",
    )
    return {
        **{key: application[key] for key in shared},
        **{key: application.get(key) for key in ("static", "schedule", "metrics", "cpus")},
        "user": f"app-{name}",
        "directory": f"/opt/holdfast/apps/{name}",
        "state": f"/var/lib/holdfast/apps/{name}",
        "config": config,
        "proxy": f"app-{name}.service" if ports else "",
        "socket": f"/run/app-{name}-proxy/master.sock",
        "ports": ports,
        "slots": slots,
    }


def bundle_files(spec: Mapping[str, Any], environment: Mapping[str, str]) -> dict[str, dict[str, Any]]:
    """Return the option `files` of the module `bundle`. The module `application` restarts the slots itself."""
    files: dict[str, dict[str, Any]] = {
        f"{spec['config']}/environment": {"content": environment_file(environment), "mode": "0600"}
    }
    for name, slot in spec["slots"].items():
        files[f"{UNITS}/{slot['unit'].replace('.timer', '.service')}"] = {"template": f"_slots/{name}.service.j2"}
        if slot["unit"].endswith(".timer"):
            files[f"{UNITS}/{slot['unit']}"] = {"template": "_job.timer.j2"}
        if spec["static"] and slot["port"]:
            files[f"{spec['config']}/{name}.conf"] = {"template": f"_slots/{name}.conf.j2"}
    if proxy := spec["proxy"]:
        files[f"{UNITS}/{proxy}"] = {"template": "_proxy.service.j2", "unit": proxy, "effect": "reload"}
        files[f"{spec['config']}/haproxy.cfg"] = {"template": "_haproxy.cfg.j2", "unit": proxy, "effect": "reload"}
    return files


def claim_files(spec: Mapping[str, Any], etcd: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Return the further files of a job, which let only one host run it. etcd: the access to etcd."""
    settings = {**etcd, "name": spec["name"], "schedule": spec["schedule"]}
    return {
        f"{spec['config']}/claim.json": {"content": json.dumps(settings), "mode": "0600"},
        f"{spec['config']}/claim.py": {"template": "_claim.py.j2"},
        f"{UNITS}/app-{spec['name']}-claim.service": {"template": "_claim.service.j2"},
    }


def packages(application: Application) -> list[str]:
    """Return the Debian packages that a host needs."""
    names = [*application["packages"], *(["haproxy"] if application["kind"] == "web" else [])]
    names += ["nginx"] if application.get("static") else []
    names += ["python3-pip"] if application["artifact"].endswith(".whl") else []
    return list(dict.fromkeys(names))


def command_line(command: Sequence[str | int], port: int) -> str:
    """Return arguments for `ExecStart`. Only `${PORT}` is replaced: see "Command lines" in systemd.service(5)."""
    escapes = str.maketrans({"\\": "\\\\", '"': '\\"', "\n": "\\n", "\t": "\\t", "%": "%%", "$": "$$"})
    words = (str(word).replace("${PORT}", str(port)) if port else str(word) for word in command)
    return " ".join(f'"{word.translate(escapes)}"' for word in words)


def environment_file(environment: Mapping[str, str]) -> str:
    """Return an `EnvironmentFile`, from which systemd reads every value as it is."""
    escaped = {name: re.sub(r'(["\\`$])', r"\\\1", value) for name, value in sorted(environment.items())}
    return "".join(f'{name}="{value}"\n' for name, value in escaped.items())
