# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages against what they speak of: links, examples, messages, the keys of a descriptor."""

from __future__ import annotations

import ast
import json
import re
from functools import cache
from pathlib import Path

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs

ROOT = Path(__file__).parents[3]
PAGES = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("roles/*/README.md")])
# Variables that are no role's: of the site and of its secrets.
OF_SITES = re.compile(r"site_|secrets_|ansible_|evidence_")


def name(path: Path) -> str:
    return str(path.relative_to(ROOT))


def blocks(path: Path, language: str) -> list[str]:
    """The blocks of code of a page in one language."""
    return re.findall(rf"^```{language}\n(.*?)^```$", path.read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL)


@cache
def prose(path: Path) -> str:
    """A page without its blocks of code."""
    return re.sub(r"^ *```.*?^ *```$", "", path.read_text(encoding="utf-8"), flags=re.MULTILINE | re.DOTALL)


@cache
def anchors(path: Path) -> set[str]:
    """What a link to a section of a page ends with."""
    titles = re.findall(r"^#+ (.+)$", prose(path), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-") for title in titles}


@pytest.mark.parametrize("path", PAGES, ids=name)
def test_links_lead_somewhere(path: Path) -> None:
    for link in re.findall(r"\]\(([^)\s]+)\)", prose(path)):
        if not link.startswith("https://"):
            file, _, section = link.partition("#")
            page = (path.parent / file).resolve() if file else path
            assert page.exists(), link
            assert not section or section in anchors(page), link


@pytest.mark.parametrize("path", PAGES, ids=name)
def test_examples_set_what_there_is(path: Path) -> None:
    """Blocks of YAML that set variables: each is known, and its value has the right form."""
    for block in blocks(path, "yaml"):
        for variables in yaml.safe_load_all(block):
            roles = {key for key in variables if inputs.option_of(key)} if isinstance(variables, dict) else set()
            if roles:
                assert [key for key in variables if key not in roles and not OF_SITES.match(key)] == []
                assert list(inputs.arrange(variables, name(path))) == []


@pytest.mark.parametrize("path", sorted((ROOT / "roles").glob("[a-z]*/README.md")), ids=name)
def test_examples_of_roles_work_alone(path: Path) -> None:
    """A play of one's own would fail: the site's secrets come first, and `base`."""
    example = path.read_text(encoding="utf-8").partition("## Example\n")[2].partition("\n## ")[0]
    assert "$ ansible-playbook holdfast.platform." in example
    assert "hosts: " not in example.replace("    hosts:\n", "")


def test_all_keys_of_a_descriptor_are_explained() -> None:
    schema = json.loads((ROOT / "plugins/plugin_utils/_site/schemas/service.json").read_text(encoding="utf-8"))
    explained = re.findall(r"^\| `(\w+)` \|", prose(ROOT / "docs/descriptor.md"), re.MULTILINE)
    assert set(explained) == set(schema["properties"])


@cache
def said() -> list[str]:
    """All texts of the code, with nothing in place of what a run fills in."""
    found = [" ".join(path.read_text(encoding="utf-8").split()) for path in (ROOT / "roles").rglob("tasks/**/*.yml")]
    programs = [path for path in (ROOT / "roles").rglob("files/**/*") if path.is_file()]
    programs = [path for path in programs if re.match(r"#!.*python|# Copyright", path.read_text(encoding="utf-8"))]
    for path in [*(ROOT / "plugins").rglob("*.py"), *programs]:
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            parts = node.values if isinstance(node, ast.JoinedStr) else [node]
            texts = [part.value if isinstance(part, ast.Constant) else "\0" for part in parts]
            if texts != ["\0"] and isinstance(texts[0], str):
                found.append("".join(map(str, texts)))
    return found


def messages(path: Path) -> list[str]:
    """The messages that a page explains: the first column of tables whose head ends with "says" or "message"."""
    found, told = list[str](), False
    for line in path.read_text(encoding="utf-8").splitlines():
        first = re.split(r"(?<!\\)\|", line)[1].strip() if line.startswith("| ") else ""
        if told:
            found += [text for text in re.findall(r"`([^`]+)`", first) if " " in text]
        told = bool(re.search(r"says|message|stops with", first)) if not told else line.startswith("|")
    return found


@pytest.mark.parametrize("path", PAGES, ids=name)
def test_messages_are_those_of_the_code(path: Path) -> None:
    for text in messages(path):
        wanted = re.compile(".*".join(re.escape(part.strip()) for part in text.split("...")), re.DOTALL)
        assert any(map(wanted.search, said())), f"nothing says {text!r}"


def test_the_index_of_symptoms_quotes_messages() -> None:
    assert len(messages(ROOT / "docs/operations/symptoms.md")) > 15


def test_the_page_for_a_choice_names_the_versions_that_are_tested() -> None:
    cores = re.findall(r"ansible-core==(2\.\d+)", (ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    postgresql = yaml.safe_load((ROOT / "roles/postgresql/defaults/main.yml").read_text(encoding="utf-8"))
    page = (ROOT / "docs/choose.md").read_text(encoding="utf-8")
    assert f"ansible-core {cores[0]} to {cores[-1]} |" in page
    assert f"| PostgreSQL | {postgresql['postgresql_version']}, " in page
