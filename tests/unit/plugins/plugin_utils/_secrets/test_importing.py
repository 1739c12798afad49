# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.importing import check, merge_values, parse
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import (
    Journal,
    Policy,
    Secret,
    SecretsError,
    ssh_private_key,
)

KNOWN = ["etcd/root", "postgresql/app_rw", "a/b_c", "a_b/c"]
NOW = datetime(2026, 11, 21, 9, 0, tzinfo=UTC)


def read(text: str) -> dict[str, str]:
    return parse(text, "old.yml", KNOWN, lambda text: f"opened {text.strip()}")


@pytest.mark.parametrize(
    ("text", "values"),
    [
        ("etcd: {root: hunter2}", {"etcd/root": "hunter2"}),
        ('{"etcd": {"root": "hunter2"}, "x": {"y": "z"}}', {"etcd/root": "hunter2", "x/y": "z"}),
        ("etcd:\n  root: !vault |\n    $ANSIBLE_VAULT\n    66\n", {"etcd/root": "opened $ANSIBLE_VAULT\n66"}),
        ("# old\nETCD_ROOT=hunter2\n\nexport POSTGRESQL_APP_RW='a=b #c'\n", {"etcd/root": "hunter2"}),
        ('etcd_root="hunter2"', {"etcd/root": "hunter2"}),
        ("ETCD_ROOT = hunter2  \r\n", {"etcd/root": "hunter2"}),
        ("ETCD_ROOT=hunter2   # by Ann", {"etcd/root": "hunter2"}),
        ("ETCD_ROOT=hunter#2", {"etcd/root": "hunter#2"}),
        ("ETCD_ROOT=#2", {"etcd/root": "#2"}),
        ('ETCD_ROOT="hunter #2" # by Ann', {"etcd/root": "hunter #2"}),
        (r'ETCD_ROOT="pa\"ss\\word\$1"', {"etcd/root": r'pa"ss\word$1'}),
        (r"ETCD_ROOT='it\'s $HOME\n'", {"etcd/root": r"it's $HOME\n"}),
        ("ETCD_ROOT=pa\\ss$1", {"etcd/root": "pa\\ss$1"}),
        ('ETCD_ROOT="-----BEGIN\nx\n\n# no comment\n"\n# one\n', {"etcd/root": "-----BEGIN\nx\n\n# no comment\n"}),
        (r'ETCD_ROOT="a\nb\tc"', {"etcd/root": "a\nb\tc"}),
        ("etcd: {root: !unsafe 'a{{b'}", {"etcd/root": "a{{b"}),
        ('{\n\t"etcd": {\n\t\t"root": "hunter2"}}', {"etcd/root": "hunter2"}),
        (r'{"etcd": {"root": "schl\u00fcssel-\ud83d\udd11"}}', {"etcd/root": "schl\u00fcssel-\U0001f511"}),
        ("\n# x=1\n---\netcd:\r\n  root: a=b\r\n", {"etcd/root": "a=b"}),
    ],
)
def test_yaml_json_and_dotenv_files_are_parsed(text: str, values: dict[str, str]) -> None:
    if "APP_RW" in text:
        values = {**values, "postgresql/app_rw": "a=b #c"}
    assert read(text) == values


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("\n# nothing\n", "old.yml: is empty"),
        ("hunter2", "old.yml: must be a mapping of owners"),
        ("- hunter2", "old.yml: must be a mapping of owners"),
        ("etcd: hunter2\nx: {y: 5}", "etcd: must be a mapping of names to values; x/y: must be a non-empty string"),
        ("etcd: {root: 12345}", "etcd/root: must be a non-empty string (quote numbers)"),
        ("etcd: {root: hunter2", "old.yml: is neither YAML nor OWNER_NAME=value lines (line 1)"),
        ("etcd: {root: !secret hunter2}", "old.yml: is neither YAML nor OWNER_NAME=value lines"),
        ("ETCD_ROT=hunter2\nETCD_ROOT=x", "not a secret of this site: ETCD_ROT; the line format is OWNER_NAME=value"),
        ("ETCD_ROOT=\nPOSTGRESQL_APP_RW=hunter2", "old.yml: etcd/root: must be a non-empty string"),
        ("etcd: {root: ''}", "etcd/root: must be a non-empty string"),
        (
            "# x\nETCD_ROOT='hunter2';",
            "line 2: only a comment may follow the closing quote",
        ),
        ("ETCD_ROOT=hunter2;", "line 1: ends with a semicolon; remove it, or quote the value"),
        ('ETCD_ROOT="hunter2', "old.yml: line 1: only a comment may follow the closing quote"),
        ("ETCD_ROOT=hunter$HOME", "old.yml: line 1: $ would start a variable here; put the value in single quotes"),
        ('ETCD_ROOT="${hunter2}"', "$ would start a variable"),
        (
            "etcd:\n\troot: hunter2",
            "OWNER_NAME=value lines (line 2): starts with a tab, but YAML",
        ),
        ("ETCD_ROOT=hunter2\nhunter2", "old.yml: line 2: is not in the format OWNER_NAME=value"),
        ("ETCD_ROOT=hunter2\netcd_root=hunter2", "old.yml: etcd_root appears twice; keep one"),
        ("etcd:\n  root: hunter2\n  root: hunter2", "old.yml: duplicate key 'root' (line 3)"),
        ('{"etcd": {"root": "hunter2", "root": "x"}}', "old.yml: the key 'root' appears twice"),
        (r'{"etcd": {"root": "hunter2\ud83d"}}', "etcd/root: must be a non-empty string"),
        ("A_B_C=hunter2", "not a secret of this site: A_B_C (a/b_c or a_b/c?)"),
    ],
)
def test_malformed_import_file_is_rejected_without_showing_values(text: str, message: str) -> None:
    with pytest.raises(SecretsError) as error:
        read(text)
    assert message in str(error.value)
    assert "hunter2" not in str(error.value)


POLICIES: dict[str, Policy | None] = {
    "etcd/root": Policy(),
    "etcd/hex": Policy(alphabet="hex"),
    "etcd/base64": Policy(alphabet="base64"),
    "etcd/uuid": Policy(alphabet="uuid"),
    "etcd/key": Policy(kind="ssh_key"),
    "pki/root_key": None,
}


@pytest.mark.parametrize(
    ("path", "value", "message"),
    [
        (
            "etcd/rot",
            "x",
            "etcd/rot: not a secret of this site. Declared: etcd/base64, etcd/hex, etcd/key, etcd/root, etcd/uuid, ",
        ),
        ("etcd/root", "hunter2\n", "etcd/root: contains a line break or another control character"),
        (
            "etcd/root",
            "hunter2\u00a0x",
            "etcd/root: has a non-breaking or invisible space, as if copied from a web page",
        ),
        ("etcd/root", "hunter2\u200b", "etcd/root: has a non-breaking or invisible space"),
        (
            "etcd/root",
            "\u201chunter2\u201d",
            "etcd/root: has typographic quotes around it, as if copied from a web page",
        ),
        ("etcd/hex", "hunter2", "etcd/hex: must be hexadecimal"),
        ("etcd/base64", "hunter2", "etcd/base64: must be base64"),
        ("etcd/uuid", "hunter2", "etcd/uuid: must be a UUID"),
        ("etcd/key", "hunter2", "etcd/key: must be an SSH private key"),
        ("pki/root_key", "hunter2", "pki/root_key: must be in PEM format"),
    ],
)
def test_invalid_values_are_rejected_without_being_shown(path: str, value: str, message: str) -> None:
    with pytest.raises(SecretsError) as error:
        check({path: value, "etcd/root": value}, POLICIES, "old.yml")
    assert message in str(error.value)
    assert "hunter2" not in str(error.value)


def test_values_that_match_their_policy_are_accepted() -> None:
    values = {
        "etcd/root": "it\u2019s \U0001f469\u200d\U0001f527",  # short and unusual, but already in use, so accepted
        "etcd/hex": "0aF",
        "etcd/base64": "aHVudGVyMg==",
        "etcd/uuid": "527347d3-9653-07dc-adc0-598b8f2b0f4d",
        "etcd/key": ssh_private_key(bytes(32)),
        "pki/root_key": "-----BEGIN PRIVATE KEY-----\n",
    }
    check(values, POLICIES, "old.yml")


def test_import_adds_new_secrets_and_replaces_changed_ones() -> None:
    policies: dict[str, Any] = {f"shop/{name}": Policy(length=40) for name in ("new", "same", "other")}
    same = Secret(current="same", created="x", policy=Policy())
    secrets = {"same": same, "other": Secret(current="old", created="x", slot="b"), "left": same}
    values = {"new": "one", "same": "same", "other": "two"}
    assert merge_values(secrets, "shop", values, policies, NOW) == (["shop/new"], ["shop/other"])
    stamp = "2026-11-21T09:00:00Z"
    assert secrets == {
        "new": Secret(current="one", created=stamp, policy=Policy(length=40)),
        "same": same,
        "other": Secret(current="two", created=stamp, policy=Policy(length=40), slot="b"),
        "left": same,
    }


def test_import_refuses_a_secret_with_a_rotation_in_progress() -> None:
    journal = Journal("1", "added", "x", "x", "ci3:4711", "x", 7)
    secrets = {"app": Secret(current="old", next="new", created="x", journal=journal)}
    with pytest.raises(SecretsError, match=r"shop/app: a rotation is in progress \('added' done\); finish or abort it"):
        merge_values(secrets, "shop", {"app": "other"}, {"shop/app": Policy()}, NOW)
