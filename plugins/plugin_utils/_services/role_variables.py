# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a variable of a role without running the role."""

from __future__ import annotations

from collections.abc import Container, Mapping
from pathlib import Path
from typing import Any

from .catalogue import Service


def defines(service: Service, name: str) -> bool:
    """Return whether the role's `vars/main.yml` has `__<service>_<name>`."""
    file = service.directory / "vars/main.yml"
    return file.is_file() and f"\n__{service.name}_{name}:" in "\n" + file.read_text(encoding="utf-8")


def read(
    service: Service,
    name: str,
    variables: Mapping[str, Any],
    templar: Any,
    loader: Any,
    *,
    without: Container[str] = (),
) -> Any:
    """Return `__<service>_<name>` as the role would see it on the current host, or None if it is not defined.

    without: keys of a mapping that are omitted without being evaluated.
    """
    if not defines(service, name):
        return None
    scope = _scope(service, variables, loader)
    scoped_templar, value = templar.copy_with_new_env(available_variables=scope), scope[f"__{service.name}_{name}"]
    if isinstance(value, Mapping):
        return {key: scoped_templar.template(item) for key, item in value.items() if key not in without}
    return scoped_templar.template(value)


def public(service: Service, name: str, variables: Mapping[str, Any], templar: Any, loader: Any) -> Any:
    """Return the value of a public variable, falling back to the role's default and then to None."""
    scope = _scope(service, variables, loader)
    return templar.copy_with_new_env(available_variables=scope).template(scope.get(name))


def _scope(service: Service, variables: Mapping[str, Any], loader: Any) -> dict[str, Any]:
    """Return a host's variables merged over the role's defaults and under its internal variables."""
    files = (service.directory / part / "main.yml" for part in ("defaults", "vars"))
    defaults, internal = (_load(file, loader) for file in files)
    return {**defaults, **variables, **internal}


def _load(file: Path, loader: Any) -> Mapping[str, Any]:
    # `unsafe` skips a deep copy that costs more than parsing. Nothing here changes the values.
    return (loader.load_from_file(str(file), unsafe=True, trusted_as_template=True) if file.is_file() else None) or {}
