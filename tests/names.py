# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add the public names of this checkout, or of another one, to `names.txt`: ``python -m tests.names [DIRECTORY]``.

That file holds the names of all releases, and a convention test checks that each still works.
"""

from __future__ import annotations

import ast
import json
import re
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).parents[1]
RELEASED = Path(__file__).with_suffix(".txt")


def names(tree: Path) -> Iterator[str]:
    """Yield each public name, prefixed with its kind."""
    for kind in ("filter", "lookup", "modules"):
        for path in plugins(tree / "plugins" / kind):
            name = f"{kind.removesuffix('s')} {path.stem}"
            yield name
            document = documentation(path)
            for fragment in document.get("extends_documentation_fragment", []):
                file, *part = fragment.removeprefix("holdfast.platform.").split(".")
                yield from options(documentation(tree / f"plugins/doc_fragments/{file}.py", *part), name)
            yield from options(document, name)
            if kind == "modules":
                yield from (f"result {path.stem}.{key}" for key in documentation(path, "return"))
    for path in (tree / "roles").glob("[a-z]*/defaults/main.yml"):
        role = path.parts[-3]
        yield f"role {role}"
        # Includes the variables that a default reads, which is how a deprecated variable keeps working.
        text = re.sub(r"(^|\s)#.*", "", path.read_text(encoding="utf-8"))
        yield from (f"variable {name}" for name in re.findall(rf"(?<![\w./'-]){role}_\w+", text))
    for path in (tree / "roles").glob("*/meta/alerts.yml"):
        yield from (f"alert {name}" for name in re.findall(r"- alert: (\w+)", path.read_text(encoding="utf-8")))
    yield from (f"playbook {path.stem}" for path in (tree / "playbooks").glob("*.yml"))
    makefile = (tree / "Makefile").read_text(encoding="utf-8")
    for targets in re.findall(r"^([a-z][a-z -]*):(?!=)", makefile, re.MULTILINE):
        yield from (f"make {target}" for target in targets.split())
    for path in (tree / "plugins/plugin_utils").rglob("schemas/*.json"):
        schema = json.loads(path.read_text(encoding="utf-8"))
        yield from keys(schema, schema.get("$defs", {}), f"key {path.stem}")


def plugins(directory: Path) -> list[Path]:
    """List the file that documents each plugin: its Python file, or a sidecar for filters that share one."""
    files = sorted([*directory.glob("[a-z]*.py"), *directory.glob("[a-z]*.yml")])
    # A link is the sidecar of a deprecated name: ansible-doc does not follow a redirect to another sidecar.
    return [path for path in files if not path.is_symlink() and (directory.name != "filter" or documentation(path))]


def documentation(path: Path, part: str = "documentation") -> Mapping[str, Any]:
    """Parse a documentation section of a plugin, sidecar or fragment, without importing the file."""
    if path.suffix == ".yml":
        return dict(yaml.safe_load(path.read_text(encoding="utf-8")).get(part.upper()) or {})
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == part.upper():
            return dict(yaml.safe_load(ast.literal_eval(node.value)) or {})
    return {}


def options(entry: Mapping[str, Any], above: str) -> Iterator[str]:
    """Yield the options of a plugin or the suboptions of an option, with their aliases and choices."""
    for option, about in (entry.get("options") or entry.get("suboptions") or {}).items():
        for name in (option, *about.get("aliases", ())):
            yield f"{above}.{name}"
            yield from (f"{above}.{name}={choice}" for choice in about.get("choices", ()))
            yield from options(about, f"{above}.{name}")


def keys(schema: Mapping[str, Any], shared: Mapping[str, Any], above: str) -> Iterator[str]:
    """Yield the keys of a JSON Schema. `*` is a list item or a name that the user chooses."""
    schema = shared[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema
    for name, part in schema.get("properties", {}).items():
        yield f"{above}.{name}"
        yield from keys(part, shared, f"{above}.{name}")
    for word in ("items", "additionalProperties"):
        if isinstance(schema.get(word), dict):
            yield from keys(schema[word], shared, f"{above}.*")
    for word in ("then", "else"):
        if word in schema:
            yield from keys(schema[word], shared, above)


if __name__ == "__main__":
    known = {*RELEASED.read_text(encoding="utf-8").splitlines(), *names(Path(sys.argv[1]) if sys.argv[1:] else ROOT)}
    RELEASED.write_text("".join(f"{name}\n" for name in sorted(known)), encoding="utf-8")
