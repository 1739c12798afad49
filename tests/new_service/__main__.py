# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scaffold a new service that works without any edits: ``python -m tests.new_service shop``.

The files in this directory are the templates; NAME in their content and paths is replaced by the service name. They are
here rather than in ``meta/`` because the collection archive excludes ``tests/``.
"""

from __future__ import annotations

import re
import sys
from pathlib import Path

import yaml

ROOT = Path(__file__).parents[2]
sys.path.insert(0, str(ROOT / "collections"))
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue, plays  # noqa: E402
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import facts  # noqa: E402

FILES = Path(__file__).parent
PARTS = ("roles", "molecule")
#: Names that Ansible or a site already uses for variables, tags and groups.
RESERVED = {"ansible", "localhost", *catalogue.RESERVED, *facts.SETTING_PREFIXES, *plays.SPECIAL_TAGS}
GROUPS = ("pool_", "tier_", "zone_")


def name_error(name: str, root: Path) -> str:
    """Return why a service cannot have this name in a checkout, or an empty string if it can."""
    if not name:
        return "name the service, such as NAME=shop"
    if not re.fullmatch("[a-z][a-z0-9_]*", name):
        return "a name must start with a letter and contain only lowercase letters, digits and _"
    if name in RESERVED:
        return "this name is reserved by Ansible or the site"
    if name.startswith(GROUPS):
        return f"these prefixes are reserved for the site's host groups: {', '.join(GROUPS)}"
    if yaml.safe_load(name) != name:
        return f"YAML reads it as {yaml.safe_load(name)}"
    taken = next((f"{part}/{name}" for part in PARTS if (root / part / name).exists()), None)
    return f"{taken} already exists" if taken else ""


def scaffold(name: str, root: Path) -> list[Path]:
    """Write the files of a new service into a checkout and return their relative paths."""
    created = []
    for part in PARTS:
        for source in sorted(path for path in (FILES / part).rglob("*") if path.is_file()):
            path = Path(str(source.relative_to(FILES)).replace("NAME", name))
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_text(source.read_text(encoding="utf-8").replace("NAME", name), encoding="utf-8")
            created.append(path)
    return created


def main(name: str, root: Path = ROOT) -> int:
    """Create the service, or print why it cannot be created and return 2."""
    if reason := name_error(name, root):
        print(f"error: NAME={name}: {reason}", file=sys.stderr)
        return 2
    print("\n".join(map(str, scaffold(name, root))))
    print(f"\nTry it: make test SCENARIO={name}")
    return 0


if __name__ == "__main__":
    sys.exit(main("".join(sys.argv[1:2])))
