# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The declared buckets and users work as they would on S3, and nothing but the S3 port is open."""

from __future__ import annotations

import io
import os
import re
from typing import Any

import pytest

from molecule.object_store.conftest import CURL, MEMBERS, PKI, Store, error_code, runbook
from tests.lab.running import ROOT
from tests.waiting import eventually

INTERNAL_PORTS = (9333, 9340, 9350, 18333, 19333, 19340, 19350, 9324, 9325, 9326)


@pytest.fixture(scope="module")
def shop(store: Store) -> Any:
    return store.client(store.shop())


def test_an_object_written_through_one_gateway_is_read_through_the_others(store: Store, shop: Any) -> None:
    body = os.urandom(12 << 20)  # a multipart upload
    shop.upload_fileobj(io.BytesIO(body), "uploads", "large")
    for member in MEMBERS[1:]:
        assert store.client(store.shop(), member).get_object(Bucket="uploads", Key="large")["Body"].read() == body


def test_keys_are_listed_in_byte_order(shop: Any) -> None:
    keys = ["order/B", "order/_", "order/a", "order/a-b", "order/é"]
    for key in reversed(keys):
        shop.put_object(Bucket="uploads", Key=key, Body=b"")
    pages = shop.get_paginator("list_objects_v2").paginate(Bucket="uploads", Prefix="order/", MaxKeys=2)
    assert [item["Key"] for page in pages for item in page["Contents"]] == keys


def test_users_have_only_the_permissions_of_their_policies(store: Store, shop: Any) -> None:
    auditor = store.client(store.lab.credential("object_store/auditor"))
    shop.put_object(Bucket="invoices", Key="2026/1", Body=b"paid")
    shop.put_object(Bucket="uploads", Key="private", Body=b"private")
    assert auditor.get_object(Bucket="invoices", Key="2026/1")["Body"].read() == b"paid"  # by the bucket policy
    assert error_code(auditor.put_object, Bucket="invoices", Key="2026/1", Body=b"") == "AccessDenied"
    assert error_code(auditor.get_object, Bucket="uploads", Key="private") == "AccessDenied"
    assert error_code(shop.put_object, Bucket="reports", Key="x", Body=b"") == "AccessDenied"
    assert error_code(shop.create_bucket, Bucket="undeclared") == "AccessDenied"
    wrong = store.client((store.shop()[0], "wrong"))
    assert error_code(wrong.get_object, Bucket="uploads", Key="private") == "SignatureDoesNotMatch"


def test_a_versioned_bucket_keeps_overwritten_and_deleted_objects(store: Store) -> None:
    admin = store.admin()
    first = admin.put_object(Bucket="reports", Key="daily", Body=b"first")["VersionId"]
    admin.put_object(Bucket="reports", Key="daily", Body=b"second")
    admin.delete_object(Bucket="reports", Key="daily")
    assert error_code(admin.get_object, Bucket="reports", Key="daily") == "NoSuchKey"
    assert admin.get_object(Bucket="reports", Key="daily", VersionId=first)["Body"].read() == b"first"


def test_no_key_deletes_a_locked_version(store: Store, shop: Any) -> None:
    version = {"Bucket": "invoices", "Key": "locked"}
    version["VersionId"] = shop.put_object(**version, Body=b"final")["VersionId"]
    assert shop.get_object_retention(**version)["Retention"]["Mode"] == "COMPLIANCE"
    for client in (shop, store.admin()):
        assert error_code(client.delete_object, **version, BypassGovernanceRetention=True) == "AccessDenied"
        assert error_code(client.delete_bucket, Bucket="invoices") == "BucketNotEmpty"
    assert shop.get_object(**version)["Body"].read() == b"final"


def varint(number: int) -> str:
    """Return a number in the encoding of Protocol Buffers, as hexadecimal digits."""
    return f"{number:02x}" if number < 128 else f"{number & 127 | 128:02x}{varint(number >> 7)}"


def test_the_lifecycle_job_deletes_only_expired_objects(store: Store, shop: Any) -> None:
    for key in ("legacy/dated", "tmp/aged", "tmp/new", "kept"):
        shop.put_object(Bucket="uploads", Key=key, Body=b"x")
    written = int(shop.head_object(Bucket="uploads", Key="tmp/aged")["LastModified"].timestamp())
    aged = f"decode(replace(encode(meta, 'hex'), '{varint(written)}', '{varint(written - 10 * 86400)}'), 'hex')"
    for member in MEMBERS:  # only PostgreSQL's leader accepts the write
        update = f"UPDATE uploads SET meta = {aged} WHERE name = 'aged'"  # noqa: S608 - only numbers are inserted
        store.lab.run(member, "cd /; runuser -u postgres -- psql object_store", update, check=False)
    store.lab.run(store.leader(), "systemctl start holdfast-object-store-lifecycle", timeout=180)
    for key in ("legacy/dated", "tmp/aged"):
        assert error_code(shop.get_object, Bucket="uploads", Key=key) == "NoSuchKey"
    for key in ("tmp/new", "kept"):
        assert shop.get_object(Bucket="uploads", Key=key)["Body"].read() == b"x"


def test_applications_reach_only_the_s3_port_and_need_a_key(store: Store) -> None:
    request = """
import http.client, ssl
tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
connection = http.client.HTTPSConnection("s3.objects.internal", 8333, context=tls, timeout=5)
connection.request("GET", "/uploads")
print(connection.getresponse().status)
"""
    assert store.lab.run("app-c1", "python3", request).strip() == "403"
    address, ports = store.lab.address(MEMBERS[0]), " ".join(map(str, (8333, *INTERNAL_PORTS)))
    connect = f'for port in {ports}; do timeout 2 bash -c "</dev/tcp/{address}/$port" && echo $port & done; wait'
    assert store.lab.run("app-c1", connect).split() == ["8333"]


def test_the_servers_listen_only_on_their_declared_ports(store: Store) -> None:
    sockets = store.lab.run(MEMBERS[0], "ss -Hltnp | awk '/\"weed\"/ {print $4}'").split()
    assert sorted(sockets) == sorted(f"{store.lab.address(MEMBERS[0])}:{port}" for port in (8333, *INTERNAL_PORTS))
    assert not store.lab.run(MEMBERS[0], "find /tmp -maxdepth 1 -name 'seaweedfs*'")


@pytest.mark.parametrize("port", [9333, 9340, 9350])
def test_internal_servers_require_a_client_certificate(store: Store, port: int) -> None:
    url = f"https://{store.lab.address(MEMBERS[0])}:{port}/healthz"
    store.lab.run(MEMBERS[1], f"{CURL} {url}")
    refusal = store.lab.run(MEMBERS[1], f"curl -sS -m 5 --cacert {PKI}/ca.crt {url} 2>&1", check=False)
    assert "certificate required" in refusal


def test_the_manual_shows_how_to_connect(store: Store) -> None:
    (connect,) = runbook("Connecting")
    output = store.holdfast(*connect)
    assert "s3.objects.internal" in output
    assert store.shop()[0] in output
    assert store.shop()[1] not in output


def test_the_leader_exports_every_metric_that_alerts_and_panels_use(store: Store) -> None:
    files = (ROOT / "roles/object_store/meta" / name for name in ("alerts.yml", "dashboard.yml"))
    used = {name for file in files for name in re.findall(r"SeaweedFS_\w+", file.read_text(encoding="utf-8"))}
    leader = store.leader()
    store.client(store.shop(), leader).put_object(Bucket="uploads", Key="counted", Body=b"x")
    scrape = f"curl -sS 'http://{store.lab.address(leader)}:[9324-9326]/metrics'"

    def exported() -> bool:
        assert not used - set(re.findall(r"^SeaweedFS_\w+", store.lab.run(leader, scrape), re.MULTILINE))
        return bool(used)

    eventually(exported, 30, "all metrics are exported")
