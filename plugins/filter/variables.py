# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters that convert and check the variables of any role."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ..module_utils._postgresql.guc import same
from ..plugin_utils._site import inputs, quantities
from ..plugin_utils._site.problems import InvalidValueError, Problem


def typed(value: Any, variable: str) -> Any:
    """Return the converted value. Raises AnsibleFilterError with key and cause."""
    option = inputs.option_of(variable) or {}
    if "declared" not in option:
        raise AnsibleFilterError(f"{variable}: no descriptor declares it under `types`")
    try:
        return quantities.converted(value, option["declared"], variable, option.get("default"))
    except InvalidValueError as error:
        raise AnsibleFilterError(str(Problem("inventory", *error.args))) from None


def unreserved(settings: Mapping[str, Any], variable: str, own: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the settings. Raises AnsibleFilterError if any of them conflicts with a reserved setting."""
    reserved = {str(name).lower(): value for name, value in own.items()}
    conflicts = [
        f"{variable}.{name}"
        for name, value in settings.items()
        if str(name).lower() in reserved and not same(value, reserved[str(name).lower()])
    ]
    conflicts += [
        f"{variable}.{path}"
        for name, value in settings.items()
        for path in _dotted_names(name, value)
        if path.lower() in reserved
    ]
    if conflicts:
        raise AnsibleFilterError(
            f"{', '.join(conflicts)}: reserved by the role, which requires its own value; remove it"
        )
    return settings


def _dotted_names(name: Any, value: Any) -> Iterator[str]:
    """Yield the dotted names nested in a setting: `path: {data: x}` is equivalent to `path.data`."""
    for key, child in value.items() if isinstance(value, Mapping) else ():
        yield f"{name}.{key}"
        yield from _dotted_names(f"{name}.{key}", child)


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {"listed": inputs.listed, "typed": typed, "unreserved": unreserved}
