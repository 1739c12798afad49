# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path
from types import CodeType
from typing import Any

import pytest
from ansible._internal._datatag._tags import Origin
from ansible._internal._templating._jinja_bits import AnsibleEnvironment
from ansible.parsing.dataloader import DataLoader
from ansible.plugins import loader
from ansible.template import Templar, trust_as_template

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import templates

ROLE = "/x/ansible_collections/holdfast/platform/roles/shop/vars/main.yml"


@pytest.fixture
def compiled(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[list[str]]:
    """The sources that Jinja compiled while the template cache is under tmp_path."""
    sources: list[str] = []
    original_compile: Callable[..., CodeType] = AnsibleEnvironment.compile

    def compile_(self: Any, source: Any, *args: Any, **options: Any) -> CodeType:
        sources.append(str(source))
        return original_compile(self, source, *args, **options)

    monkeypatch.setattr(AnsibleEnvironment, "compile", compile_)
    templates.enable_bytecode_cache(tmp_path)
    yield sources


def rendered(text: str, path: str, **variables: Any) -> Any:
    source = Origin(path=path).tag(trust_as_template(text))
    return Templar(DataLoader(), variables=variables).template(source)


def test_role_template_is_compiled_once(compiled: list[str]) -> None:
    for number in (1, 2, 3):
        assert rendered("{{ [number, 5] | max }}", ROLE, number=number) == 5
    assert compiled == ["{{ [number, 5] | max }}"]


def test_site_templates_are_never_cached(compiled: list[str], tmp_path: Path) -> None:
    for _ in range(2):
        assert rendered("{{ 1 }} of hunter22", "/site/inventories/x/group_vars/all.yml") == "1 of hunter22"
    assert len(compiled) == 2
    assert not [file for file in tmp_path.rglob("*") if file.is_file()]


def test_template_with_a_corrupt_cache_entry_is_recompiled(compiled: list[str], tmp_path: Path) -> None:
    assert rendered("{{ 1 + 1 }}", ROLE) == 2
    for file in tmp_path.rglob("*"):
        if file.is_file():
            file.write_bytes(b"half of it")
    assert rendered("{{ 1 + 1 }}", ROLE) == 2
    assert len(compiled) == 2


def test_unwritable_cache_directory_disables_the_cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    before = AnsibleEnvironment.compile
    monkeypatch.setattr(AnsibleEnvironment, "compile", before)
    (tmp_path / ".cache").write_text("a file")
    templates.enable_bytecode_cache(tmp_path)
    assert AnsibleEnvironment.compile is before


def test_preloading_filters_and_tests_does_not_change_their_results() -> None:
    text = (
        "{{ [3, 1] | sort | length }} {{ '2.1' is version('2.0', '>') }} {{ 4 is even }} {{ [[5]] | flatten | first }}"
    )
    before = rendered(text, ROLE)
    templates.preload_plugins(loader.filter_loader, "bool", [])
    templates.preload_plugins(loader.test_loader, "version", [])
    assert rendered(text, ROLE) == before == "2 True True 5"
