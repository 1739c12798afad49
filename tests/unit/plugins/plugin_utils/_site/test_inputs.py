# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Coercion and validation of user variables. tests/unit/conventions runs every role spec through the same code."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader

from ansible_collections.holdfast.platform.plugins.plugin_utils._site import variable_files
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import (
    coerce,
    coerce_variables,
    listed,
    option_of,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, InvalidValueError

SWITCH = {"type": "str", "choices": ["quorum", "on", "off"]}
FLOWS = {"type": "list", "elements": "dict", "options": {"port": {"type": "int"}, "sources": {"type": "list"}}}


@pytest.mark.parametrize(
    ("yaml_text", "option", "value"),
    [
        ("no", {"type": "bool"}, False),
        ("'NO'", {"type": "bool"}, False),
        ("' off '", {"type": "bool"}, False),
        ("Yes", {"type": "bool"}, True),
        ("'y'", {"type": "bool"}, True),
        ("'1'", {"type": "bool"}, True),
        ("'5432'", {"type": "int"}, 5432),
        ("5432.0", {"type": "int"}, 5432),
        ("'0.5'", {"type": "float"}, 0.5),
        ("off", SWITCH, "off"),
        ("on", SWITCH, "on"),
        ("quorum", SWITCH, "quorum"),
        ("no", {"type": "str", "choices": ["no", "prohibit-password"]}, "no"),
        ("12", {"type": "str"}, "12"),
        ("20G", {"type": "bytes"}, "20G"),
        ("1.5 GB", {"type": "bytes"}, "1.5G"),
        ("20gib", {"type": "bytes"}, "20G"),
        ("500", {"type": "bytes"}, "500"),
        ("", {"type": "str"}, ""),
        ("' a '", {"type": "str"}, " a "),  # a string is not trimmed
        ("2026-11-21 14:03:00", {"type": "str"}, "2026-11-21 14:03:00"),
        ("a", {"type": "list", "elements": "str"}, ["a"]),
        ("'a, b,c '", {"type": "list", "elements": "str"}, ["a", "b", "c"]),
        ("a,b", {"type": "list", "elements": "str", "no_log": True}, ["a,b"]),
        ("7", {"type": "list", "elements": "str"}, ["7"]),
        ("'[\"a\", b]'", {"type": "list", "elements": "str"}, ["a", "b"]),  # from the command line
        ("'[::1]:53, [::2]:53'", {"type": "list", "elements": "str"}, ["[::1]:53", "[::2]:53"]),
        ("'[{\"port\": 80}]'", FLOWS, [{"port": 80}]),
        ("'{\"a\": 1}'", {"type": "dict"}, {"a": 1}),
        ("[7, b]", {"type": "list", "elements": "str"}, ["7", "b"]),
        ("", {"type": "list", "elements": "str"}, []),
        ("''", {"type": "list", "elements": "str"}, []),
        ("", {"type": "dict"}, {}),
        ("[{port: '80', sources: 10.0.0.1, x: no}]", FLOWS, [{"port": 80, "sources": ["10.0.0.1"], "x": False}]),
        ("'{{ x }}'", {"type": "bool"}, "{{ x }}"),  # evaluated at run time
        ("'{{ x }}'", FLOWS, "{{ x }}"),
        ("['{{ x }}', b]", {"type": "list", "elements": "int", "no_log": True}, InvalidValueError),
    ],
)
def test_value_is_coerced_to_the_option_type(yaml_text: str, option: dict[str, Any], value: Any) -> None:
    parsed = yaml.safe_load(yaml_text)
    if value is InvalidValueError:
        with pytest.raises(InvalidValueError):
            coerce(parsed, option, "x")
    else:
        result = coerce(parsed, option, "x")
        assert (result, result is value or isinstance(result, type(value))) == (value, True)


@pytest.mark.parametrize(
    ("variable", "value", "message"),
    [
        ("base_audit", "maybe", 'base_audit ("maybe"): neither true nor false; write true or false'),
        ("base_audit", None, "base_audit: neither true nor false"),
        ("etcd_client_port", "10G", 'etcd_client_port ("10G"): not a whole number; write it in digits'),
        ("etcd_client_port", 1.5, "not a whole number"),
        ("etcd_client_port", True, "not a whole number"),
        ("postgresql_drill_begun", "noon", "not a number"),
        ("backup_store_quota", "much", 'backup_store_quota ("much"): not a size; write it like 512MiB'),
        (
            "etcd_cluster_name",
            False,
            "etcd_cluster_name (false): YAML reads no and off as false; quote the value",
        ),
        ("etcd_cluster_name", ["a"], "must be a string"),
        ("base_ssh_root", True, "YAML reads yes and on as true"),
        ("redis_topology", "clustr", "not one of the possible values; did you mean 'cluster'?"),
        ("base_firewall_flows", "tcp/80", "must be a list; write each item on its own line"),
        ("base_time_servers", {"a": 1}, "must be a list"),
        ("base_users", ["ann"], "must be a mapping; write `key: value` pairs"),
        ("etcd_members", ["db1"], "etcd_members[0]: must be a mapping"),  # free-form settings may contain a password
        ("kong_plugins", "hunter2", "kong_plugins: must be a mapping"),
        ("redis_replica_password", ["hunter2"], "redis_replica_password: must be a string"),  # the value is not shown
    ],
)
def test_invalid_value_is_reported_without_leaking_secrets(variable: str, value: Any, message: str) -> None:
    variables = {variable: value}
    [problem] = coerce_variables(variables, "all.yml")
    assert message in str(problem)
    assert "hunter2" not in str(problem)
    assert variables == {variable: value}


@pytest.mark.parametrize(
    ("variable", "entry", "result"),
    [
        ("base_users", "{sudo: 'no', keys: ssh-ed25519 A}", {"sudo": False, "keys": ["ssh-ed25519 A"]}),
        (
            "base_users",
            "{keys: \"from='a,b' ssh-rsa A\\n\\nssh-rsa B\\n\"}",
            {"keys": ["from='a,b' ssh-rsa A", "ssh-rsa B"]},
        ),
        ("base_users", "", {}),
        ("base_users", "{sudo: perhaps}", 'base_users.x.sudo ("perhaps"): neither true nor false'),
        ("base_users", "{sudoo: no}", "base_users.x.sudoo: unknown key; did you mean 'sudo'? known: keys, sudo"),
        ("base_users", "ssh-ed25519 A", 'base_users.x ("ssh-ed25519 A"): must be a mapping'),
        ("base_users", "'{{ them }}'", "{{ them }}"),
        ("redis_users", "{secret: a/b, keys: 'shop:*'}", {"secret": "a/b", "keys": ["shop:*"]}),
        ("redis_users", "{commands: +@read -info}", {"commands": ["+@read", "-info"]}),
        (
            "redis_users",
            "{keys: 'a:*,b:*'}",
            'redis_users.x.keys ("a:*,b:*"): must be a list, not a string with a comma',
        ),
        ("redis_users", "{keys: {a: b}}", 'redis_users.x.keys ({"a": "b"}): neither a list nor a string'),
        ("base_repositories", "{uris: a b, suites: [c]}", {"uris": ["a", "b"], "suites": ["c"]}),
        ("postgresql_roles", "{login: 'no', member_of: 'a, b'}", {"login": False, "member_of": ["a", "b"]}),
        ("postgresql_roles", "{login: perhaps}", 'postgresql_roles.x.login ("perhaps"): neither true nor false'),
        ("postgresql_roles", "{password: [hunter2]}", "postgresql_roles.x.password: must be a string"),
    ],
)
def test_entries_of_a_mapping_are_coerced_or_reported(variable: str, entry: str, result: Any) -> None:
    variables = {variable: {"x": yaml.safe_load(entry)}}
    problems = [str(problem) for problem in coerce_variables(variables, "all.yml")]
    if problems:
        assert isinstance(result, str)
        assert problems[0].startswith(f"all.yml: {result}")
    else:
        assert variables == {variable: {"x": result}}


def test_non_role_variables_are_unchanged_and_reserved_ones_reported() -> None:
    variables = {"kubernetes_x": "no", "app": "a,b", "zone": "a", 5: "no", "_": 1}
    assert list(coerce_variables(variables, "all.yml")) == []
    assert variables == {"kubernetes_x": "no", "app": "a,b", "zone": "a", 5: "no", "_": 1}
    assert [problem.key for problem in coerce_variables(variables, "all.yml", own={"zone"})] == ["zone"]


@pytest.mark.parametrize(
    ("variable", "kind"),
    [("kubernetes_node_pull", "bool"), ("kubernetes_api_names", "list"), ("kubernetes_node_none", None), ("x", None)],
)
def test_option_of_finds_the_role_option_for_a_variable(variable: str, kind: str | None) -> None:
    option = option_of(variable)
    assert (option and option["type"]) == kind


@pytest.mark.parametrize(
    ("value", "items"),
    [(["a,b"], ["a,b"]), (("a",), ["a"]), ("a,b", ["a", "b"]), ("a b", ["a b"]), (" ", []), (None, []), (5, [5])],
)
def test_listed_converts_a_value_to_a_list(value: Any, items: list[Any]) -> None:
    assert listed(value) == items


def test_datetime_is_coerced_to_a_string() -> None:
    assert coerce(datetime(2026, 11, 21, 14, 3), {"type": "str"}, "x") == "2026-11-21 14:03:00"  # noqa: DTZ001


@pytest.mark.parametrize(
    ("text", "encoding", "message"),
    [
        pytest.param("base_audit: no\r\n", "utf-8-sig", [], id="BOM and CRLF"),
        pytest.param("", "utf-8", [], id="empty"),
        pytest.param("base_audit: no", "utf-16", "line 1: is not UTF-8; save the file as UTF-8", id="UTF-16"),
        pytest.param("a: 1\n# Gebäude", "cp1252", "line 2: is not UTF-8", id="cp1252"),
        pytest.param(
            "base_users:\n\tann: {}\n", "utf-8", "line 2: not valid YAML: starts with a tab", id="tab indentation"
        ),
        pytest.param(
            "a:\N{NO-BREAK SPACE}1\nb: 2\n",
            "utf-8",
            "line 2: not valid YAML: this line or the previous one contains a non-breaking space",
            id="non-breaking space",
        ),
        pytest.param("base_audit: !vault |\n  x\n", "utf-8", [], id="vaulted value"),
        pytest.param("base_ssh_rot: no", "utf-8", ["base_ssh_rot: did you mean base_ssh_root?"], id="typo"),
        pytest.param("Base_Users: {}", "utf-8", ["Base_Users: did you mean base_users?"], id="wrong letter case"),
        pytest.param("redis_exporter_x: 1\napp: 2\n5: 3", "utf-8", [], id="user-defined variables"),
    ],
)
def test_variable_files_are_checked_for_encoding_syntax_and_typos(
    tmp_path: Path, text: str, encoding: str, message: str | list[str]
) -> None:
    """Ansible itself reports neither the file nor the line when it cannot read a variable file."""
    file = tmp_path / "group_vars/all.yml"
    file.parent.mkdir()
    file.write_bytes(text.encode(encoding))
    if isinstance(message, str):
        with pytest.raises(InvalidError) as caught:
            variable_files.check(tmp_path, DataLoader(), ())
        assert str(caught.value).startswith(f"{file}: {message}")
    else:
        assert variable_files.check(tmp_path, DataLoader(), ()) == [f"{file}: {warning}" for warning in message]
