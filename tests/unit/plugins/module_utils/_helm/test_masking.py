# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import base64
import json

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._helm import masking


def test_values_are_secret_by_their_key() -> None:
    values = {
        "auth": {"adminPassword": "a", "user": "b"},
        "apiKey": "c",
        "tokens": "d",
        "all": [{"token": "e"}],
        "key": "f",
    }
    assert list(masking.secret_values(values)) == ["a", "c", "e"]


def test_a_secret_is_masked_as_text_in_json_and_in_base64() -> None:
    secret = 'two\n"lines"'
    result = {
        "msg": f"invalid: {secret}",
        "diff": [{"after": json.dumps({"a": secret, "b": "dHdvCiJsaW5lcyI="})}],
        "n": 1,
    }
    assert masking.mask(result, masking.forms([secret, "a"])) == {
        "msg": "invalid: (hidden)",
        "diff": [{"after": '{"a": "(hidden)", "b": "(hidden)"}'}],
        "n": 1,
    }


@pytest.mark.parametrize("before", ["", "a:", "me:", "user:", "users:x"])
def test_a_secret_is_found_within_a_longer_base64_text(before: str) -> None:
    text = base64.b64encode(f"{before}0123456789abcdefghij\n".encode()).decode()
    assert len(masking.mask(text, masking.forms(["0123456789abcdefghij"])).replace("(hidden)", "")) <= len(text) - 24
