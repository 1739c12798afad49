# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Sphinx extension that generates docs/reference/ from the collection before each build."""

from __future__ import annotations

import inspect
import json
import os
import re
import subprocess
import tempfile
import textwrap
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import click
import yaml
from sphinx.application import Sphinx
from sphinx.util import rst

from holdfast_cli.options import Shared

ROOT = Path(__file__).parents[2]
SCHEMAS = ROOT / "plugins/plugin_utils/_site/schemas"
#: In antsibull-docs' pages: a table of contents, which the theme provides, and the note on installing from Galaxy,
#: where the collection is not published.
UNWANTED = re.compile(r"^\.\. (?:contents::|note::\n +This [\w ]+ is part of the ).*\n(?: .*\n|\n)*", re.MULTILINE)


def heading(text: str, underline: str) -> str:
    return f"{text}\n{underline * len(text)}\n"


def alerts(roles: Path) -> Iterator[str]:
    """Yield the paragraphs of the alert reference: one section per role, and one entry per rule."""
    yield heading("Alert rules", "=")
    yield "The Prometheus rules that each role provides. Each links to its runbook.\n"
    for file in sorted(roles.glob("*/meta/alerts.yml")):
        yield heading(file.parents[1].name, "-")
        groups = yaml.safe_load(file.read_text(encoding="utf-8"))["groups"]
        for rule in (rule for group in groups for rule in group["rules"] if "alert" in rule):
            anchor = rule["annotations"]["runbook_url"].partition("#")[2]
            delay = f"after {rule['for']}" if "for" in rule else "immediately"
            yield f".. rubric:: {rule['alert']}\n"
            yield f"Severity ``{rule['labels']['severity']}``, fires {delay}."
            yield f"`Runbook <../operations/alerts.html#{anchor}>`__.\n"
            yield f"Summary: ``{' '.join(rule['annotations']['summary'].split())}``\n"
            yield ".. code-block:: text\n"
            yield textwrap.indent(rule["expr"].strip(), "   ") + "\n"


def keys(node: Mapping[str, Any], schema: Mapping[str, Any], path: str = "") -> Iterator[tuple[str, bool, str]]:
    """Yield each key below a node of a JSON Schema: its path, whether it is required, and its description."""

    def resolved(child: Mapping[str, Any]) -> Mapping[str, Any]:
        return {**schema["$defs"][child["$ref"].rpartition("/")[2]], **child} if "$ref" in child else child

    node = resolved(node)
    for name, child in node.get("properties", {}).items():
        key = f"{path}.{name}" if path else name
        yield key, name in node.get("required", []), resolved(child).get("description", "")
        yield from keys(child, schema, key)
    for keyword, suffix in (("additionalProperties", ".NAME"), ("items", "[]"), ("else", "")):
        if isinstance(node.get(keyword), dict):
            yield from keys(node[keyword], schema, path + suffix)


def schema_page(file: Path, title: str, guide: str) -> Iterator[str]:
    """Yield the lines of a page that lists all keys of a JSON Schema. guide: the page that explains them."""
    schema = json.loads(file.read_text(encoding="utf-8"))
    yield heading(title, "=")
    yield f"Every key and the values it accepts. For an introduction, see :doc:`{guide}`.\n"
    yield ".. list-table::\n   :header-rows: 1\n\n   * - Key\n     - Value"
    for key, required, description in keys(schema, schema):
        yield f"   * - ``{key}``{' (required)' if required else ''}\n     - {rst.escape(description)}"


def commands() -> Iterator[str]:
    yield heading("Commands", "=")
    yield "The options that all commands share are in the :doc:`CLI guide <../cli>`.\n"
    yield ".. click:: holdfast_cli.main:holdfast\n   :prog: holdfast\n   :nested: full"


def hide_shared_options(_app: Sphinx, context: click.Context, _lines: list[str]) -> None:
    """Leave out the options that every command has. Sphinx calls this before it lists a command's options."""
    for parameter in context.command.params:
        if isinstance(parameter, Shared):
            parameter.hidden = True


def examples(_app: Sphinx, context: click.Context, lines: list[str]) -> None:
    """Show a command's epilog, which is a list of examples, as a code block."""
    typed = inspect.cleandoc(context.command.epilog or "").splitlines()
    if typed:
        lines[:] = [".. rubric:: Examples", "", ".. code-block:: shell", "", *(f"   {line}" for line in typed), ""]


def included(name: str, *options: str) -> list[str]:
    """Return the lines that include a Markdown file of the repository's root in a page."""
    return [f"```{{include}} ../../{name}", ":relative-docs: docs/", *options, "```"]


def support() -> list[str]:
    return [
        "# Supported services",
        *included("README.md", ':start-after: "## Supported services"', ':end-before: "## "'),
    ]


def collection() -> dict[str, str]:
    """Return the pages of all roles, modules and other plugins, by file name."""
    with tempfile.TemporaryDirectory() as directory:
        options = ["--use-current", "--squash-hierarchy", "--fail-on-error", "--no-breadcrumbs"]
        subprocess.run(
            ["antsibull-docs", "collection", *options, "--dest-dir", directory, "holdfast.platform"],
            env={**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections")},
            check=True,
        )
        pages = {page.name: page.read_text(encoding="utf-8") for page in Path(directory).iterdir()}
    return {f"collection/{name}": UNWANTED.sub("", text) for name, text in pages.items()}


def generate(app: Sphinx) -> None:
    """Write the pages. An unchanged page keeps its modification time, so that Sphinx does not read it again."""
    own = {
        "alerts.rst": alerts(ROOT / "roles"),
        "application.rst": schema_page(SCHEMAS / "application.json", "Application keys", "../applications"),
        "changelog.md": included("CHANGELOG.md"),
        "commands.rst": commands(),
        "descriptor.rst": schema_page(SCHEMAS / "service.json", "Descriptor keys", "../descriptor"),
        "security-policy.md": included("SECURITY.md"),
        "site.rst": schema_page(SCHEMAS / "site.json", "Site file keys", "../site"),
        "support.md": support(),
    }
    texts = {name: "\n".join(lines) + "\n" for name, lines in own.items()} | collection()
    directory = app.srcdir / "reference"
    pages = {directory / name: text for name, text in texts.items()}
    for stale in set(directory.rglob("*.*")) - set(pages):
        stale.unlink()
    for page, text in pages.items():
        if not page.exists() or page.read_text(encoding="utf-8") != text:
            page.parent.mkdir(parents=True, exist_ok=True)
            page.write_text(text, encoding="utf-8")


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("builder-inited", generate)
    app.connect("sphinx-click-process-usage", hide_shared_options)
    app.connect("sphinx-click-process-epilog", examples)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
