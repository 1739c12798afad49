# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Request signing, against the examples in AWS's "Signature Calculations for the Authorization Header"."""

from __future__ import annotations

from datetime import datetime

import pytest
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import s3

CREDENTIALS = s3.Credentials("AKIAIOSFODNN7EXAMPLE", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY")
MAY_24_2013 = 1369353600


@pytest.mark.parametrize(
    ("request_", "signature"),
    [
        (
            s3.Request("GET", "/test.txt", headers={"Range": "bytes=0-9"}),
            "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41",
        ),
        (s3.Request("GET", "/", {"lifecycle": ""}), "fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543"),
        (
            s3.Request("GET", "/", {"prefix": "J", "max-keys": "2"}),
            "34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7",
        ),
    ],
)
def test_signature(request_: s3.Request, signature: str) -> None:
    headers = s3.sign(CREDENTIALS, "examplebucket.s3.amazonaws.com", request_, MAY_24_2013)
    assert headers["authorization"].endswith(f"Signature={signature}")


def test_keys_stay_text() -> None:
    assert s3.Request("GET", "/b/a b+c?d", {"prefix": "x/&y"}).encoded == ("/b/a%20b%2Bc%3Fd", "prefix=x%2F%26y")


@pytest.mark.parametrize(
    "own",
    [
        s3.Request("GET", "/"),
        s3.Request("PUT", "/up.loads/a b+c"),
        s3.Request("PUT", "/b", {"object-lock": ""}, body=b"<a/>"),
    ],
)
def test_signature_equals_that_of_botocore(own: s3.Request) -> None:
    request = AWSRequest(own.method, "https://10.0.1.11:8333{}?{}".format(*own.encoded), data=own.body)
    S3SigV4Auth(Credentials("shop_a", "se/same+"), "s3", "us-east-1").add_auth(request)
    now = datetime.strptime(request.headers["X-Amz-Date"], "%Y%m%dT%H%M%S%z").timestamp()
    headers = s3.sign(s3.Credentials("shop_a", "se/same+"), "10.0.1.11:8333", own, now)
    assert headers["authorization"] == request.headers["Authorization"]


def test_credentials_do_not_show_their_secret() -> None:
    assert "sesame" not in repr(s3.Credentials("shop", "sesame"))
