# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the documentation against the code: links, examples, messages and descriptor keys."""

from __future__ import annotations

import ast
import json
import re
from fnmatch import fnmatch
from functools import cache
from pathlib import Path

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs
from tests.documented_commands import DOCS

ROOT = Path(__file__).parents[3]
PAGES = sorted({*ROOT.glob("*.md"), *DOCS})
BUILD_IGNORE = yaml.safe_load((ROOT / "galaxy.yml").read_text(encoding="utf-8"))["build_ignore"]
# Variables that belong to the site or its secrets, not to a role.
SITE_VARIABLES = re.compile(r"site_|secrets_|ansible_|evidence_")


def name(path: Path) -> str:
    return str(path.relative_to(ROOT))


def is_shipped(path: Path) -> bool:
    """Return whether the collection's archive has this file."""
    relative = path.relative_to(ROOT)
    return not any(fnmatch(str(one), glob) for one in (relative, *relative.parents) for glob in BUILD_IGNORE)


def blocks(path: Path, language: str) -> list[str]:
    """Return a page's code blocks in the given language."""
    return re.findall(rf"^```{language}\n(.*?)^```$", path.read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL)


@cache
def prose(path: Path) -> str:
    """Return a page without its code blocks."""
    return re.sub(r"^ *```.*?^ *```$", "", path.read_text(encoding="utf-8"), flags=re.MULTILINE | re.DOTALL)


@cache
def anchors(path: Path) -> set[str]:
    """Return the anchors of a page's headings."""
    titles = re.findall(r"^#+ (.+)$", prose(path), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-") for title in titles}


@pytest.mark.parametrize("path", PAGES, ids=name)
def test_relative_links_and_anchors_resolve(path: Path) -> None:
    for link in re.findall(r"\]\(([^)\s]+)\)", prose(path)):
        if not link.startswith("https://"):
            file, _, section = link.partition("#")
            page = (path.parent / file).resolve() if file else path
            assert page.exists(), link
            assert not section or section in anchors(page), link
            assert is_shipped(page), link


@pytest.mark.parametrize("path", PAGES, ids=name)
def test_yaml_examples_set_known_variables_to_valid_values(path: Path) -> None:
    """In YAML blocks that set role variables, every variable exists and its value has the right type."""
    for block in blocks(path, "yaml"):
        for variables in yaml.safe_load_all(block):
            roles = {key for key in variables if inputs.option_of(key)} if isinstance(variables, dict) else set()
            if roles:
                assert [key for key in variables if key not in roles and not SITE_VARIABLES.match(key)] == []
                assert list(inputs.coerce_variables(variables, name(path))) == []


@pytest.mark.parametrize("path", sorted((ROOT / "roles").glob("[a-z]*/README.md")), ids=name)
def test_role_examples_use_the_playbooks_of_the_collection(path: Path) -> None:
    """A standalone play would fail, because the site's secrets and the `base` role must come first."""
    example = path.read_text(encoding="utf-8").partition("## Example\n")[2].partition("\n## ")[0]
    assert "$ ansible-playbook holdfast.platform." in example
    assert "hosts: " not in example.replace("    hosts:\n", "")


def test_all_descriptor_keys_are_documented() -> None:
    schema = json.loads((ROOT / "plugins/plugin_utils/_site/schemas/service.json").read_text(encoding="utf-8"))
    documented = re.findall(r"^\| `(\w+)` \|", prose(ROOT / "docs/descriptor.md"), re.MULTILINE)
    assert set(documented) == set(schema["properties"])


@cache
def source_strings() -> list[str]:
    """Return all strings in the code, with a NUL character in place of each interpolated value."""
    found = [" ".join(path.read_text(encoding="utf-8").split()) for path in (ROOT / "roles").rglob("tasks/**/*.yml")]
    scripts = [path for path in (ROOT / "roles").rglob("files/**/*") if path.is_file()]
    scripts = [path for path in scripts if re.match(r"#!.*python|# Copyright", path.read_text(encoding="utf-8"))]
    for path in [*(ROOT / "plugins").rglob("*.py"), *scripts]:
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            parts = node.values if isinstance(node, ast.JoinedStr) else [node]
            texts = [part.value if isinstance(part, ast.Constant) else "\0" for part in parts]
            if texts != ["\0"] and isinstance(texts[0], str):
                found.append("".join(map(str, texts)))
    return found


def messages(path: Path) -> list[str]:
    """Return the messages a page quotes: the first column of tables headed "says", "message" or "stops with"."""
    found, in_table = list[str](), False
    for line in path.read_text(encoding="utf-8").splitlines():
        first = re.split(r"(?<!\\)\|", line)[1].strip() if line.startswith("| ") else ""
        if in_table:
            found += [text for text in re.findall(r"`([^`]+)`", first) if " " in text]
        in_table = bool(re.search(r"says|message|stops with", first)) if not in_table else line.startswith("|")
    return found


@pytest.mark.parametrize("path", PAGES, ids=name)
def test_quoted_messages_exist_in_the_code(path: Path) -> None:
    for text in messages(path):
        pattern = re.compile(".*".join(re.escape(part.strip()) for part in text.split("...")), re.DOTALL)
        assert any(map(pattern.search, source_strings())), f"nothing says {text!r}"


def test_symptom_index_quotes_messages() -> None:
    assert len(messages(ROOT / "docs/operations/symptoms.md")) > 15


def test_choose_page_lists_the_tested_versions() -> None:
    cores = re.findall(r"ansible-core==(2\.\d+)", (ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    specs = yaml.safe_load((ROOT / "roles/postgresql/meta/argument_specs.yml").read_text(encoding="utf-8"))
    postgresql = specs["argument_specs"]["main"]["options"]["postgresql_version"]
    page = (ROOT / "docs/choose.md").read_text(encoding="utf-8")
    assert f"ansible-core {cores[0]} to {cores[-1]} |" in page
    assert f"| PostgreSQL | {postgresql['default']}, " in page
