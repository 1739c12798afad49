# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applications: read `apps/<name>.app.yml`, and derive the descriptor that makes it a service of the catalog.

`schemas/application.json` defines the file, and docs/applications.md explains it.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from .._site.problems import InvalidError, InvalidValueError, Problem, read, schema_problems
from .._site.quantities import converted

SUFFIX = ".app.yml"
#: The role that all applications share.
ROLE = "application"
#: An application with a port has two slots, so that a new version starts beside the old one.
SLOTS = ("blue", "green")

_SECONDS = {"type": "duration", "unit": "s", "min": "1s", "max": "7d"}
_QUANTITIES = {
    "memory": ("1GiB", {"type": "size", "unit": "B", "min": "16MiB"}),
    "start_timeout": ("1m", _SECONDS),
    "stop_timeout": ("30s", _SECONDS),
    "migrate_timeout": ("1h", _SECONDS),
}
_RELEASE_QUANTITIES = {
    "settle": ("5s", _SECONDS),
    "keep": ("1h", _SECONDS),
    "step": ("1m", _SECONDS),
    "max_latency": ("500ms", {"type": "duration", "unit": "ms", "min": "1ms"}),
}
_RELEASE = {"strategy": "rolling", "steps": [5, 25, 50, 100], "max_error_rate": 1, "min_requests": 20}


def files(roles: Path) -> dict[str, Path]:
    """Return the applications beside a role directory, by name. A symlink belongs to the site that has it."""
    site = roles.parent.resolve()
    return {path.name.removesuffix(SUFFIX): path for path in sorted(site.glob(f"apps/[!.]*{SUFFIX}"))}


def load(name: str, path: Path) -> dict[str, Any]:
    """Return an application with its defaults, and its `name`, `file` and `kind`: web, worker or job.

    Durations are in seconds, `max_latency` is in milliseconds, and `memory` is in bytes. Raises InvalidError.
    """
    file, declared = str(path), read(path)
    problems = schema_problems(declared, "application", file)
    if problems := problems or [Problem(file, *one) for one in _conflicts(name, declared)]:
        raise InvalidError(problems)
    try:
        release = {**_RELEASE, **_converted(declared.get("release", {}), _RELEASE_QUANTITIES, "release.")}
        application = _converted(declared, _QUANTITIES, "")
    except InvalidValueError as error:
        raise InvalidError([Problem(file, *error.args)]) from None
    return {
        "health": "/" if declared.get("static") else "/health",
        **{key: [] for key in ("smoke", "packages", "needs", "migrate")},
        **{key: {} for key in ("secrets", "env", "env_templates")},
        **application,
        "release": release | {"steps": sorted(release["steps"])},
        "name": name,
        "file": file,
        "kind": "web" if "port" in declared else "job" if "schedule" in declared else "worker",
    }


def _converted(declared: Mapping[str, Any], quantities: Mapping[str, Any], prefix: str) -> dict[str, Any]:
    values = {key: converted(declared.get(key, one[0]), one[1], prefix + key) for key, one in quantities.items()}
    return {**declared, **values}


def _conflicts(name: str, declared: Mapping[str, Any]) -> Iterator[tuple[str, Any, str, str]]:
    # With its prefix, the name is that of a system user.
    if not re.fullmatch("[a-z][a-z0-9_]{0,27}", name):
        yield "", name, "not a valid name", "rename the file: up to 28 lowercase letters, digits and _"
    if bool(declared.get("static")) == ("command" in declared):
        yield "command", None, "an application has either a command or static files", "set `command` or `static: true`"
    if "port" in declared and "schedule" in declared:
        yield "schedule", declared["schedule"], "a scheduled job has no port", "remove one of them"
    for key in ("static", "health", "smoke", "metrics", "route") if "port" not in declared else ():
        if declared.get(key):
            yield key, None, "needs a port", "set `port`"
    if "port" not in declared and (strategy := declared.get("release", {}).get("strategy", "rolling")) != "rolling":
        yield "release.strategy", strategy, "needs a port", "use rolling"
    providers = [request.partition("/")[0] for request in declared.get("needs", ())]
    for provider in sorted({one for one in providers if providers.count(one) > 1}):
        yield "needs", provider, "is listed more than once", "list each service once"


def units(application: Mapping[str, Any]) -> dict[str, str]:
    """Return the unit that runs the application in each slot."""
    prefix = f"app-{application['name']}"
    if application["kind"] == "web":
        return {slot: f"{prefix}-{slot}.service" for slot in SLOTS}
    return {"current": f"{prefix}.{'timer' if application['kind'] == 'job' else 'service'}"}


def descriptor(application: Mapping[str, Any], role: Path) -> dict[str, Any]:
    """Return the service descriptor of an application. role: the directory of the shared role."""
    name, is_web = application["name"], application["kind"] == "web"
    shared = json.loads(json.dumps(read(role / "meta/descriptor.yml")).replace("$name", name))
    slots, own = list(units(application).values()), f"app-{name}.service"
    helpers = ["migrate", *(["claim"] if application["kind"] == "job" else [])]
    document: dict[str, Any] = shared["all"] | {
        "title": name,
        "needs": application["needs"],
        "secrets": application["secrets"] | shared["all"]["secrets"],
        "certificates": {name: {"owner": "root", "usage": ["client"]}},
        "units": [own, *slots] if is_web else slots,
        "logs": {"units": [own, *(slots if is_web else ()), *(f"app-{name}-{one}.service" for one in helpers)]},
    }
    if not is_web:
        return document
    port, endpoints = application["port"], {"proxy": {"port": "metrics"}}
    if "metrics" in application:
        endpoints["own"] = {"port": "metrics", "path": "/own"}
    return {
        **document,
        **shared["web"],
        "ports": {
            "web": {"number": port},
            **{slot: {"number": port + offset, "closed": True} for offset, slot in enumerate(SLOTS, 1)},
            "metrics": {"number": port + len(SLOTS) + 1},
        },
        "certificates": {name: {"owner": "root", "names": [name.replace("_", "-")], "ports": ["web", "metrics"]}},
        "metrics": endpoints,
    }
