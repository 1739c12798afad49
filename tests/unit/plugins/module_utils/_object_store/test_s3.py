# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Request signatures and XML documents."""

from __future__ import annotations

import pytest
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from ansible_collections.holdfast.platform.plugins.module_utils._object_store import documents, s3


@pytest.mark.parametrize(
    ("method", "path", "body"),
    [("GET", "/", b""), ("PUT", "/up.loads", b""), ("PUT", "/uploads?object-lock", b"<a/>")],
)
def test_signature_equals_that_of_botocore(method: str, path: str, body: bytes) -> None:
    request = AWSRequest(method, f"https://10.0.1.11:8333{path}", data=body)
    S3SigV4Auth(Credentials("shop_a", "se/same+"), "s3", s3.REGION).add_auth(request)
    headers = s3.sign(s3.Key("shop_a", "se/same+"), method, request.url, body, request.headers["X-Amz-Date"])
    assert headers["Authorization"].replace(" ", "") == request.headers["Authorization"].replace(" ", "")


def test_a_key_does_not_show_its_secret() -> None:
    assert "sesame" not in repr(s3.Key("shop", "sesame"))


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
