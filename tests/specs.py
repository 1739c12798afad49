# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate the roles' argument specifications from `defaults/main.yml`: ``python -m tests.specs [ROLE ...]``.

Each variable is written once, with a comment. `meta/argument_specs.yml` gets the comment as the description, a type
inferred from the value, and a readable default. Existing entries are kept, except for their default.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

import yaml
from jinja2 import Environment

ROLES = Path(__file__).parents[1] / "roles"
ENVIRONMENT = Environment(autoescape=False)  # noqa: S701 - only evaluates expressions


class Dumper(yaml.SafeDumper):
    """A dumper that indents lists as yamllint requires."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:  # noqa: ARG002
        """Indent a list too."""
        super().increase_indent(flow, False)


@cache
def ports(descriptor: Path) -> Mapping[str, Any]:
    """Read the ports of a service."""
    declared: Mapping[str, Any] = yaml.safe_load(descriptor.read_text(encoding="utf-8"))["ports"]
    return declared


def documented_default(value: Any, option: Mapping[str, Any], given: Mapping[str, Any], roles: Path = ROLES) -> Any:
    """Convert a default for the specification, because `ansible-doc` cannot show a template.

    For a string, return the expression itself. For a number, boolean or choice, return its value when the site sets
    nothing. For a list, return None: its description states the default.
    """
    if not isinstance(value, str) or "{{" not in value:
        return value
    if option.get("type") in ("list", "dict"):
        return None
    text = " ".join(value.split())
    expression = re.fullmatch(r"{{ ((?:(?! }}).)+) }}", text)
    if expression is None or not (option.get("type") in ("int", "bool") or "choices" in option):
        return expression[1] if expression else re.sub(r"{{ (.+?) }}", r"<\1>", text)

    def port(_: str, service: str, name: str) -> int:
        return int(ports(roles / service / "meta/service.yml")[name]["number"])

    try:
        return ENVIRONMENT.compile_expression(expression[1])(given, lookup=port)
    except TypeError:  # the default depends on a computed list
        return None


def comments(text: str) -> dict[str, str]:
    """Return the comment above each variable, on one line."""
    text = re.sub(r"^#.*\n# ?-+\n", "", text, flags=re.MULTILINE)  # headings
    matches = re.findall(r"^((?:#.*\n)+)(\w+):", text, re.MULTILINE)
    return {name: " ".join(line.lstrip("# ") for line in above.splitlines()) for above, name in matches}


def infer_type(value: Any) -> str:
    """Infer the option type from a value; a template could have any type."""
    kinds = {bool: "bool", int: "int", list: "list", dict: "dict"}
    return kinds.get(type(value), "str")


def render_specification(role: Path) -> str:
    """Return the specification of a role, with all variables of its defaults and no others."""
    text = (role / "defaults/main.yml").read_text(encoding="utf-8")
    defaults, descriptions = yaml.safe_load(text) or {}, comments(text)
    specification = yaml.safe_load((role / "meta/argument_specs.yml").read_text(encoding="utf-8"))
    main = specification["argument_specs"]["main"]
    options = main.get("options") or {}
    main["options"] = {}
    for name, value in defaults.items():
        option = options.get(name) or {"description": descriptions.get(name, ""), "type": infer_type(value)}
        default = documented_default(value, option, defaults, role.parent)
        rest = {key: part for key, part in option.items() if key != "default"}
        main["options"][name] = rest | ({} if default is None else {"default": default})
    return "---\n" + yaml.dump(specification, Dumper=Dumper, sort_keys=False, width=120, allow_unicode=True)


def main() -> None:
    """Write the specifications of the named roles, or of all."""
    for role in [ROLES / name for name in sys.argv[1:]] or sorted(
        path.parents[1] for path in ROLES.glob("*/defaults/main.yml")
    ):
        (role / "meta/argument_specs.yml").write_text(render_specification(role), encoding="utf-8")


if __name__ == "__main__":
    main()
