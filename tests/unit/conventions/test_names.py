# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Released public names keep working, and the collection itself uses only the current ones."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import reduce
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._compat import deprecated_names as deprecated
from ansible_collections.holdfast.platform.plugins.plugin_utils._compat.keys import module_arguments, rename_keys
from tests.names import RELEASED, ROOT, documentation, names, options, plugins

ADVICE = """users write these names. Keep them working through _compat/deprecated_names.py, or give a role variable
a default that reads the old one (`role_new: "{{ role_old | default(5) }}"`)"""
ROUTING = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))["plugin_routing"]
SCHEMA_KEYS = {
    "service": deprecated.DESCRIPTOR_KEYS,
    "artifacts": deprecated.LOCK_KEYS,
    "dashboard": {old.replace(".", ".*."): new for old, new in deprecated.DASHBOARD_KEYS.items()},
}


def redirected(kind: str, plugin: str) -> str:
    route = ROUTING.get("modules" if kind in ("module", "result") else kind, {}).get(plugin, {})
    return route.get("redirect", plugin).rpartition(".")[2]


def current(name: str) -> str:
    """Translate a name of `names.txt` as a run would."""
    kind, _, rest = name.partition(" ")
    path, equals, value = rest.partition("=")
    owner, *keys = path.split(".")
    called, owner = owner, redirected(kind, owner)
    data: Any = reduce(lambda inner, key: {key: inner}, reversed(keys), value)
    if kind == "alert":
        owner = deprecated.ALERTS.get(owner, owner)
    elif kind == "module" and keys and called in deprecated.DRAIN_MODULES:
        data = module_arguments(called, data)
        del data["service"]
        data = data or ""  # an option that is accepted and ignored
        equals = equals if data else ""
    elif kind == "module" and keys:
        data = module_arguments(owner, data)
    elif kind in ("key", "result"):
        data = rename_keys(data, (SCHEMA_KEYS if kind == "key" else deprecated.RESULTS).get(owner, {}))
    while isinstance(data, dict):
        ((key, data),) = data.items()
        owner += f".{key}"
    return f"{kind} {owner}{equals}{data}"


def test_released_names_still_work() -> None:
    existing = set(names(ROOT))
    any_value = existing - {name.partition("=")[0] for name in existing if "=" in name}
    released = {name: current(name) for name in RELEASED.read_text(encoding="utf-8").splitlines()}
    removed = [old for old, new in released.items() if new not in existing and new.partition("=")[0] not in any_value]
    assert not removed, f"{', '.join(removed)}: {ADVICE}"


def test_modules_with_deprecated_names_are_routed_through_the_translation() -> None:
    routed = {module for module, route in ROUTING["modules"].items() if "action_plugin" in route}
    modules = {*deprecated.OPTIONS, *deprecated.VALUES, *deprecated.RESULTS, *deprecated.DRAIN_MODULES, "silence"}
    assert routed == {redirected("module", module) for module in modules}


def module_calls(data: Any) -> Iterator[tuple[str, dict[str, Any]]]:
    if isinstance(data, dict):
        for key, value in data.items():
            if str(key).startswith("holdfast.platform.") and isinstance(value, dict):
                yield key.rpartition(".")[2], value
    for child in data.values() if isinstance(data, dict) else data if isinstance(data, list) else ():
        yield from module_calls(child)


@pytest.mark.parametrize("directory", ["roles", "playbooks"])
def test_tasks_use_only_current_names(directory: str) -> None:
    calls = [
        (path, *call)
        for path in (ROOT / directory).rglob("*.yml")
        for call in module_calls(yaml.load(path.read_text(encoding="utf-8"), yaml.CBaseLoader))  # noqa: S506 - strings only
    ]
    assert len(calls) > 20
    for path, module, arguments in calls:
        assert (redirected("module", module), module_arguments(module, arguments)) == (module, arguments), path


def test_upgrade_page_lists_every_rename() -> None:
    page = set(re.findall(r"\w+", Path(ROOT, "docs/upgrading.md").read_text(encoding="utf-8")))
    tables = [
        *deprecated.OPTIONS.values(),
        *(values for by_option in deprecated.VALUES.values() for values in by_option.values()),
        *deprecated.RESULTS.values(),
        *SCHEMA_KEYS.values(),
        deprecated.ALERTS,
        deprecated.METRICS,
        *(
            {old: route["redirect"] for old, route in routes.items() if "redirect" in route}
            for routes in ROUTING.values()
        ),
    ]
    assert {name.rpartition(".")[2] for table in tables for pair in table.items() for name in pair} - page == set()


@pytest.mark.parametrize(("kind", "directory"), [("Module", "modules"), ("Lookup", "lookup"), ("Filter", "filter")])
def test_plugins_are_listed_as_public_or_marked_as_internal(kind: str, directory: str) -> None:
    (row,) = re.findall(rf"(?m)^\| {kind} \|(.*)", Path(ROOT, "docs/architecture.md").read_text(encoding="utf-8"))
    unmarked = {
        path.stem
        for path in plugins(ROOT / "plugins" / directory)
        if "holdfast.platform.internal" not in documentation(path).get("extends_documentation_fragment", ())
    }
    assert unmarked == set(re.findall(r"\w+", row))


def test_each_filter_is_registered_once_and_documented_under_its_name() -> None:
    directory, package = ROOT / "plugins/filter", "ansible_collections.holdfast.platform.plugins.filter"
    modules = [import_module(f"{package}.{path.stem}") for path in directory.glob("*.py")]
    registered = sorted(name for module in modules for name in module.FilterModule().filters())
    documented = [(path.stem, documentation(path)["name"]) for path in plugins(directory)]
    assert sorted(documented) == [(name, name) for name in registered]


def test_deprecated_filter_names_link_to_the_current_sidecar() -> None:
    for old in ROUTING["filter"]:
        assert (ROOT / f"plugins/filter/{old}.yml").readlink() == Path(f"{redirected('filter', old)}.yml")


def test_option_alias_preserves_the_old_name_and_its_suboptions() -> None:
    option = {"aliases": ["old"], "suboptions": {"path": {}}}
    assert set(options({"options": {"new": option}}, "module x")) == {
        "module x.new",
        "module x.new.path",
        "module x.old",
        "module x.old.path",
    }
