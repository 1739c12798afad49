# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Discovery of a bundle's files and validation of its settings."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import bundle_request as request


@pytest.fixture
def role(tmp_path: Path) -> Path:
    for name in (
        "templates/etc/x/main.conf.j2", "templates/etc/x/plain", "templates/_macros.j2", "templates/etc/_part/x",
        "files/etc/x/raw.j2", "files/usr/local/bin/tool",
    ):  # fmt: skip
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text("x")
    return tmp_path


def test_discover_maps_templates_and_files_to_destination_paths(role: Path) -> None:
    found = request.discover(role)
    assert sorted(found) == ["/etc/x/main.conf", "/etc/x/plain", "/etc/x/raw.j2", "/usr/local/bin/tool"]
    assert found["/etc/x/main.conf"].template == role / "templates/etc/x/main.conf.j2"
    assert found["/etc/x/raw.j2"].file == role / "files/etc/x/raw.j2"


def test_two_sources_for_one_path_are_rejected(role: Path) -> None:
    (role / "files/etc/x/main.conf").write_text("x")
    with pytest.raises(request.BundleError, match=r"/etc/x/main\.conf has two sources"):
        request.discover(role)


def assemble(role: Path, files: dict[str, Any], **defaults: Any) -> dict[str, request.Entry]:
    return request.assemble(request.discover(role), defaults, files, role)


@pytest.mark.parametrize(
    ("files", "path", "expected"),
    [
        ({}, "/etc/x/main.conf", ("root", 0o644, None, "none")),
        ({"/etc/*": {"mode": "0600"}}, "/etc/x/main.conf", ("root", 0o600, None, "none")),
        ({"/etc/*": {"mode": "0600"}, "*.conf": {"mode": "0640"}}, "/etc/x/main.conf", ("root", 0o640, None, "none")),
        ({"/etc/x/main.conf": {"mode": "0400"}, "*": {"mode": "0640", "owner": "o"}}, "/etc/x/main.conf",
         ("o", 0o400, None, "none")),
        ({"*": {"unit": "u"}}, "/etc/x/plain", ("root", 0o644, "u", "restart")),
        ({"*": {"unit": "u", "effect": "reload"}}, "/etc/x/plain", ("root", 0o644, "u", "reload")),
        ({"/etc/x/plain": None}, "/etc/x/plain", ("root", 0o644, None, "none")),
    ],
)  # fmt: skip
def test_file_settings_resolve_from_defaults_patterns_and_paths(
    role: Path, files: dict[str, Any], path: str, expected: tuple[Any, ...]
) -> None:
    want = assemble(role, files)[path].want
    assert (want["owner"], want["mode"], want["unit"], want["effect"]) == expected


def test_file_entries_add_replace_or_exclude_content(role: Path) -> None:
    files = {
        "/etc/text": {"content": "t\u00fc"},
        "/etc/bytes": {"base64": "AAE="},
        "/etc/again": {"template": "etc/x/plain"},
        "/etc/x/plain": {"content": "instead"},
        "/etc/not": {"content": "", "when": "no"},
        "/etc/empty": {"content": ""},
        "/usr/local/bin/tool": {"when": False},
    }
    entries = assemble(role, files)
    assert entries["/etc/text"].source.data == "t\u00fc".encode()
    assert entries["/etc/bytes"].source.data == b"\0\1"
    assert entries["/etc/again"].source.template == role / "templates/etc/x/plain"
    assert entries["/etc/x/plain"].source.data == b"instead"
    assert entries["/etc/empty"].source.data == b""
    assert not {"/etc/not", "/usr/local/bin/tool"} & set(entries)
    assert list(entries) == sorted(entries)


@pytest.mark.parametrize(
    ("files", "defaults", "message"),
    [
        (
            {"/etc/x/mian.conf": {}},
            {},
            r"files\[/etc/x/mian.conf\]: there is no template .*did you mean /etc/x/main.conf",
        ),
        ({"/nothing/*": {}}, {}, "the pattern matches no file"),
        ({"*": {"content": "x"}}, {}, "a pattern cannot define content"),
        ({"*": {"mdoe": "0600"}}, {}, "unknown key mdoe .did you mean mode"),
        ({}, {"unti": "x"}, "defaults: unknown key unti .did you mean unit"),
        ({"*": {"comments": ""}}, {}, "comments is ''; it must be one of # ;"),
        ({"*": {"comments": True}}, {}, "comments is True"),
        ({}, {"comments": "#"}, "defaults: unknown key comments"),
        ({"*": {"mode": 420}}, {}, "mode is 420; it must be a quoted octal number"),
        ({"*": {"mode": "u=rw"}}, {}, "mode is 'u=rw'"),
        ({"*": {"mode": "0999"}}, {}, "mode is '0999'"),
        ({"*": {"effect": "reload"}}, {}, "effect is reload but unit is not set"),
        ({"*": {"effect": "kick", "unit": "u"}}, {}, "effect is 'kick'; it must be one of none, reload, restart"),
        ({"etc/x": {"content": "x"}}, {}, "the path must be absolute"),
        ({"/etc/../x": {"content": "x"}}, {}, "the path must be absolute"),
        ({"/etc/x/": {"content": "x"}}, {}, "the path must be absolute"),
        ({"/etc/n": {"content": "x", "base64": "eA=="}}, {}, "content and base64 are mutually exclusive"),
        ({"/etc/n": {"content": {"a": 1}}}, {}, "content is a dict; it must be a string"),
        ({"/etc/n": {"base64": "?"}}, {}, "base64 cannot be decoded"),
        ({"/etc/n": {"template": "nope"}}, {}, "template nope is not in"),
        ({"/etc/n": {"content": None}}, {}, "content is empty"),
        ({"*": {"when": "perhaps"}}, {}, "when is 'perhaps'; it must be true or false"),
        ({"*": "0600"}, {}, "must be a mapping"),
    ],
)
def test_invalid_file_settings_are_rejected(
    role: Path, files: dict[str, Any], defaults: dict[str, Any], message: str
) -> None:
    with pytest.raises(request.BundleError, match=message):
        assemble(role, files, **defaults)


def test_directories_are_sorted_get_defaults_and_reject_content() -> None:
    found = request.directories({"/etc/x": {"mode": "0750", "owner": "o"}, "/etc/a": None})
    assert list(found) == ["/etc/a", "/etc/x"]
    assert (found["/etc/x"]["mode"], found["/etc/x"]["owner"], found["/etc/a"]["mode"]) == (0o750, "o", 0o755)
    with pytest.raises(request.BundleError, match="unknown key content"):
        request.directories({"/etc/x": {"content": "x"}})


OPTIONS: dict[str, Any] = {"keep": 5, "confirm_within": None, "activate": [], "generation": None, "state": "present"}


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"keep": 0}, "keep is 0"),
        ({"confirm_within": 1}, "confirm_within is 1; it must be between 5 and 3600"),
        ({"activate": [["x"]]}, "activate requires confirm_within"),
        ({"generation": 3}, "generation requires state: rolled_back"),
    ],
)
def test_out_of_range_or_inconsistent_options_are_rejected(options: dict[str, Any], message: str) -> None:
    with pytest.raises(request.BundleError, match=message):
        request.check_limits({**OPTIONS, **options})
    request.check_limits(OPTIONS)


def test_commands_and_bundle_names_are_validated() -> None:
    assert request.commands("validate", [["a", 1]]) == [["a", "1"]]
    invalid_commands: list[list[Any]] = [["a b"], [[]]]
    for invalid_command in invalid_commands:
        with pytest.raises(request.BundleError, match=r"validate\[0\]"):
            request.commands("validate", invalid_command)
    assert request.name("a-b_1") == "a-b_1"
    for invalid_name in ("", "A", "../x", "-a", "a" * 65):
        with pytest.raises(request.BundleError):
            request.name(invalid_name)
