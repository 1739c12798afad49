# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every use of Ansible's undocumented objects. Each function fails on an ansible-core that it was not tested with.

To support a new release, run this file's unit tests on it. Then raise `NEWEST`, and `requires_ansible` in
meta/runtime.yml.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Mapping
from functools import wraps
from typing import Any, ParamSpec, TypeVar

from ansible import constants as C
from ansible.errors import AnsibleError
from ansible.inventory.helpers import get_group_vars
from ansible.release import __version__
from ansible.utils.vars import load_extra_vars

OLDEST, NEWEST = (2, 19), (2, 22)
#: The environment variable that names another release to try, such as `2.23`.
OVERRIDE = "HOLDFAST_UNTESTED_ANSIBLE"

_P = ParamSpec("_P")
_T = TypeVar("_T")


def check_version() -> None:
    """Raise AnsibleError unless this release of ansible-core is supported, or the user chose to try it."""
    major, minor = map(int, __version__.split(".")[:2])
    if not OLDEST <= (major, minor) <= NEWEST and os.environ.get(OVERRIDE) != f"{major}.{minor}":
        oldest, newest = (".".join(map(str, release)) for release in (OLDEST, NEWEST))
        raise AnsibleError(
            f"ansible-core {__version__} is not supported: this release of Holdfast is tested with {oldest} to "
            f"{newest}. Install one of those, or set {OVERRIDE}={major}.{minor} to try this one on a test site"
        )


def _checked(function: Callable[_P, _T]) -> Callable[_P, _T]:
    @wraps(function)
    def call(*args: _P.args, **kwargs: _P.kwargs) -> _T:
        check_version()
        return function(*args, **kwargs)

    return call


@_checked
def raw_variables(hostvars: Any, host: str) -> Any:
    """Return all variables of a host, with their templates unresolved."""
    return hostvars.raw_get(host)


@_checked
def inventory_variables(hostvars: Any, kind: str) -> Callable[[str], Mapping[str, Any]]:
    """Return a function from the name of a host or group to the variables that inventory plugins set on it.

    kind: `hosts` or `groups`. `hostvars[host]` merges and copies all variables of a host, which takes 0.3 ms, and a
    group without hosts has no other access. The result is empty for an unknown name, or if `hostvars` is a plain dict.
    """
    entries = {} if isinstance(hostvars, dict) else getattr(hostvars._inventory, kind)
    return lambda name: entries[name].vars if name in entries else {}


@_checked
def variables_in_groups(hostvars: Any, names: Iterable[str], own: Mapping[str, Any]) -> dict[str, Any]:
    """Return the variables that a host with its `own` variables would have in these groups, including extra vars."""
    all_groups = hostvars._inventory.groups
    direct = [all_groups[name] for name in names if name in all_groups]
    groups = {*direct, *(ancestor for group in direct for ancestor in group.get_ancestors())}
    return {**get_group_vars(groups), **own, **hostvars._variable_manager.extra_vars}


@_checked
def extra_variables(loader: Any) -> Any:
    """Return the extra vars. This is the run's only copy, so every host, role and template sees a change to it."""
    return load_extra_vars(loader)


@_checked
def file_variables(loader: Any, file: str) -> Any:
    """Return the content of a file in group_vars or host_vars. Like the extra vars, this is the run's only copy."""
    return loader.load_from_file(file, cache="all", unsafe=True, trusted_as_template=True)


@_checked
def vault_secrets(loader: Any) -> list[Any]:
    """Return the run's vault passwords, as (vault ID, secret)."""
    return list(loader._vault.secrets or [])


@_checked
def connection_variable_names(connection: Any) -> list[str]:
    """Return the names of the variables that configure a connection plugin."""
    return list(C.config.get_plugin_vars("connection", connection._load_name))


@_checked
def role_names(task: Any) -> list[str]:
    """Return the role of a task and of each block and include around it, innermost first."""
    names = []
    while task is not None:
        if (role := getattr(task, "_role", None)) is not None:
            names.append(role.get_name())
        task = getattr(task, "_parent", None)
    return names


@_checked
def delegate(result: Mapping[str, Any]) -> tuple[str | None, str | None]:
    """Return the name and the connection of the host that a task was delegated to. The name needs core 2.20."""
    variables = result.get("_ansible_delegated_vars") or {}
    return variables.get("ansible_delegated_host"), variables.get("ansible_connection")


@_checked
def is_message(result: Mapping[str, Any]) -> bool:
    """Return whether a result is meant to be shown at every verbosity, like that of `debug`."""
    return bool(result.get("_ansible_verbose_always"))
