# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cache the results of steps whose state on a host is unchanged, so that they need no round trip.

A run's first round trip to a host fetches the host's cached results that are still valid. They are stored in the run's
private temporary directory until the run ends or something changes on that host. Steps run in separate processes, so
the cache uses files. The directory only exists if change_watcher.py watches for changes. See
docs/decisions/0030-settled.md for the rationale.
"""

from __future__ import annotations

import hashlib
import hmac
import json
import re
import secrets
import shutil
from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any

from ansible import constants as C

COLLECTION = Path(__file__).resolve().parents[3]


def _cache_directory() -> Path:
    return Path(C.DEFAULT_LOCAL_TMP, "holdfast-settled")


def enable() -> None:
    """Enable the cache for this run. The caller must then call `invalidate` for each change."""
    with suppress(OSError):
        _cache_directory().mkdir(mode=0o700)


def invalidate(host: str | None = None) -> None:
    """Invalidate the cached results of a host after a change, or those of all hosts if the host is unknown."""
    if host is None:
        shutil.rmtree(_cache_directory(), ignore_errors=True)
    else:
        _file(host).unlink(missing_ok=True)


def new_key() -> str:
    """Return a key for one host in one run, so that tags computed with it reveal nothing in a log."""
    return secrets.token_hex(16)


def store_results(host: str, key: str, answers: Mapping[str, Any]) -> None:
    """Store the results that module_utils/_host/result_cache.py returned for this key on the host."""
    if _cache_directory().is_dir():
        _file(host).touch(mode=0o600)
        _file(host).write_text(json.dumps({"key": key, "answers": answers}), encoding="utf-8")


def cache_key(name: str, request: Any) -> str:
    """Return the cache key for a module's result: a name that is unique to the step, and a digest of the request.

    The digest includes the module code, so a different release does not reuse the result.
    """
    digest = hashlib.sha256(code_digest().encode() + json.dumps(request, sort_keys=True, default=str).encode())
    return f"{re.sub(r'[^A-Za-z0-9_.-]', '_', name)} {digest.hexdigest()}"


def cached_result(host: str, mark: str) -> dict[str, Any] | None:
    """Return the host's cached result for a cache key, or None on a cache miss."""
    name, _, digest = mark.partition(" ")
    try:
        cached = json.loads(_file(host).read_text(encoding="utf-8"))
        entry = cached["answers"][name]
        matches = hmac.compare_digest(
            entry["tag"], hmac.new(cached["key"].encode(), digest.encode(), "sha256").hexdigest()
        )
    except (OSError, ValueError, KeyError):
        return None
    return {**entry["answer"], "changed": False} if matches else None


def execute_cached(
    action: Any, name: str, arguments: Mapping[str, Any], variables: Mapping[str, Any]
) -> dict[str, Any]:
    """Run an action's module on its host, or return the cached result with `round_trips` 0.

    name: identifies the step, and is unique for each object that the module manages on a host.
    """
    host, result_key = target(action, variables), cache_key(name, arguments)
    cached = cached_result(host, result_key)
    if cached is not None:
        return cached | {"round_trips": 0}
    result: dict[str, Any] = action._execute_module(module_args={**arguments, "mark": result_key}, task_vars=variables)
    if result.get("changed"):
        invalidate(host)  # the remaining items of a loop also use the cache
    return result


def target(action: Any, variables: Mapping[str, Any]) -> str:
    """Return the host that an action runs on."""
    return str(action._task.delegate_to or variables["inventory_hostname"])


def _file(host: str) -> Path:
    return _cache_directory() / hashlib.sha256(host.encode()).hexdigest()


@cache
def code_digest() -> str:
    """Return a digest of all code that runs on hosts. It does not depend on the location of the checkout."""
    digest = hashlib.sha256()
    for name in ("modules", "module_utils"):
        for file in sorted((COLLECTION / "plugins" / name).rglob("*.py")):
            digest.update(f"{file.relative_to(COLLECTION)} {hashlib.sha256(file.read_bytes()).hexdigest()}\n".encode())
    return digest.hexdigest()
