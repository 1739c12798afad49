# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Conversion of declared secure settings to keystore values."""

from __future__ import annotations

import json

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.keystore import format_value
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

FILE = {"type": "service_account", "private_key": "-----BEGIN\nabc\n-----END\n"}


@pytest.mark.parametrize(
    ("value", "expected"),
    [("a b ", "a b "), ("text\r\n", "text"), (12, "12"), (True, "true"), ("0", "0"), (0, "0")],
)
def test_scalar_value_becomes_a_single_line(value, expected):
    assert format_value("s3.client.default.access_key", value) == expected


@pytest.mark.parametrize("value", [FILE, json.dumps(FILE, indent=2), json.dumps(FILE)])
def test_json_file_is_serialized_to_a_single_line(value):
    text = format_value("gcs.client.default.credentials_file", value)
    assert "\n" not in text
    assert json.loads(text) == FILE


@pytest.mark.parametrize(
    ("value", "message"),
    [
        ({"client": {}}, "has nested keys"),
        ({}, "has nested keys"),
        (None, "has no value"),
        ("", "has no value"),
        ("a\nb", "has several lines"),
    ],
)
def test_nested_empty_or_multiline_values_are_rejected(value, message):
    with pytest.raises(Failed, match=f"elasticsearch_keystore: s3 {message}"):
        format_value("s3", value)
