# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""S3's XML documents as mappings."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._object_store import documents


def test_documents_are_normalized_as_xml_stores_them() -> None:
    content = {"One": [{"Days": 3}], "Two": [{"On": True}, {"Prefix": "a&b/"}], "Empty": {}}
    assert documents.normalize(content) == {
        "One": {"Days": "3"},
        "Two": [{"On": "true"}, {"Prefix": "a&b/"}],
        "Empty": "",
    }


def test_a_response_that_is_not_xml_is_an_error() -> None:
    with pytest.raises(ValueError, match="not XML"):
        documents.load(b"Bad Gateway")
