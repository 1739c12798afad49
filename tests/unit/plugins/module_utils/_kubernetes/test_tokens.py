# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which key signed a service account token, and which pods and Secrets hold tokens of a retired key."""

from __future__ import annotations

import base64
import json
import os
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import tokens

PUBLIC = """-----BEGIN PUBLIC KEY-----
MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEEVs/o5+uQbTjL3chynL4wXgUg2R9
q9UU8I5mEovUf86QZ7kOBIjJwqnzD1omageEHWwHdBO6B+dFabmdT9POxg==
-----END PUBLIC KEY-----
"""


def token(kid: str, subject: str = "system:serviceaccount:shop:default") -> str:
    parts = [json.dumps(item).encode() for item in ({"alg": "ES256", "kid": kid}, {"sub": subject})]
    return ".".join([*(base64.urlsafe_b64encode(part).rstrip(b"=").decode() for part in parts), "c2ln"])


def test_key_id_is_the_hash_of_the_der_encoding() -> None:
    # openssl pkey -pubin -outform DER | openssl dgst -sha256 -binary | basenc --base64url
    assert tokens.key_id(PUBLIC) == "pA8PLil03HaoLfb_4I7Q15lVx5560MINl66Pkkat4cE"


def test_key_that_is_not_pem_is_refused() -> None:
    with pytest.raises(Failed, match="must be in PEM format"):
        tokens.key_id("none")


@pytest.mark.parametrize(
    ("text", "signer"),
    [
        (token("k1"), "k1"),
        (token("k1") + "\n", "k1"),
        (token("k1", subject="somebody"), ""),
        ("not.a.token", ""),
        ("a certificate", ""),
    ],
)
def test_signing_key_id_is_read_from_service_account_tokens_only(text: str, signer: str) -> None:
    assert tokens.signing_key_id(text) == signer


def volume(root: Path, pod: str, text: str, age: float = 0) -> None:
    directory = root / pod / "volumes/kubernetes.io~projected/kube-api-access-x"
    directory.mkdir(parents=True, exist_ok=True)
    (directory / "token").write_text(text)
    mtime = (directory / "token").stat().st_mtime - age
    os.utime(directory / "token", (mtime, mtime))
    (directory / "ca.crt").write_text("a certificate")


def test_pods_with_a_token_of_a_retired_key_are_listed(tmp_path: Path) -> None:
    volume(tmp_path, "one", token("old"))
    volume(tmp_path, "two", token("new"))
    assert tokens.pods_with_old_tokens(["old"], tmp_path) == ["one"]
    assert tokens.pods_with_old_tokens(["older"], tmp_path) == []


def fake_clock() -> Clock:
    moments = iter(range(1000))
    return Clock(lambda: float(next(moments)), lambda _: None)


@pytest.mark.parametrize(
    ("key", "age", "reason"),
    [
        ("old", 500, "pods one still have tokens signed by the old key"),
        ("new", 10, "applications may not have read"),
        ("new", 500, ""),
    ],
)
def test_wait_fails_until_pods_have_had_time_to_read_new_tokens(
    tmp_path: Path, key: str, age: float, reason: str
) -> None:
    volume(tmp_path, "one", token(key), age)
    if reason:
        with pytest.raises(Failed, match=reason):
            tokens.wait(["old"], 5, tmp_path, fake_clock())
    else:
        tokens.wait(["old"], 5, tmp_path, fake_clock())


class Api:
    """A fake API with Secrets, and a controller manager that issues a token when a Secret has none."""

    def __init__(self, *keys: str) -> None:
        self.secrets = [
            {"metadata": {"namespace": "shop", "name": key}, "data": {"token": self.encoded(key)}} for key in keys
        ]

    @staticmethod
    def encoded(key: str) -> str:
        return base64.b64encode(token(key).encode()).decode()

    def items(self, _path: str, **_query: str) -> list[dict[str, Any]]:
        return self.secrets

    def request(self, _method: str, path: str, change: dict[str, Any], _type: str) -> None:
        assert change == {"data": {"token": None}}
        name = path.rpartition("/")[2]
        for item in self.secrets:
            if item["metadata"]["name"] == name:
                item["data"]["token"] = self.encoded("new")


def test_secret_tokens_signed_by_the_old_key_are_reissued() -> None:
    api: Any = Api("old", "new")
    assert tokens.reissue(api, ["old"], 5, check=True) == ["shop/secrets/old"]
    assert tokens.reissue(api, ["old"], 5, check=False) == ["shop/secrets/old"]
    assert tokens.reissue(api, ["old"], 5, check=False) == []
