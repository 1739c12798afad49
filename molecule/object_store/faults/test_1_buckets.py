# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes to the declared buckets and users."""

from __future__ import annotations

from typing import Any

from molecule.object_store.conftest import Store, error_code
from tests.runs import assert_succeeded

RULE = {"ID": "all", "Status": "Enabled", "Filter": {}, "Expiration": {"Days": 3}}


def deny_deletes(bucket: str) -> dict[str, Any]:
    statement = {
        "Effect": "Deny",
        "Principal": "*",
        "Action": ["s3:DeleteObject"],
        "Resource": f"arn:aws:s3:::{bucket}/*",
    }
    return {"Version": "2012-10-17", "Statement": [statement]}


def test_an_invalid_bucket_is_refused_by_key(store: Store) -> None:
    refused = store.deploy(object_store_buckets={"uploads": {"lifecycle": [{**RULE, "Expiration": {"Day": 3}}]}})
    assert refused.returncode == 2
    assert "object_store_buckets.uploads.lifecycle[0].Expiration.Day (3): unknown key" in refused.stdout


def test_only_what_the_site_declared_is_removed(store: Store) -> None:
    admin, declared, processes = store.admin(), store.lab.evaluate("object_store_buckets"), store.processes()
    auditor = store.client(store.lab.credential("object_store/auditor"))
    admin.create_bucket(Bucket="foreign")
    admin.put_bucket_lifecycle_configuration(Bucket="foreign", LifecycleConfiguration={"Rules": [RULE]})
    added = {name: {"lifecycle": [RULE], "policy": deny_deletes(name)} for name in ("dropped", "edited", "empty")}
    users = {"shop": {"secret": "object_store/shop", "policies": "shop"}}
    assert_succeeded(store.deploy(object_store_buckets=declared | added, object_store_users=users))
    assert admin.get_bucket_lifecycle_configuration(Bucket="dropped")["Rules"][0]["Expiration"] == {"Days": 3}
    assert error_code(auditor.get_object, Bucket="invoices", Key="missing") == "InvalidAccessKeyId"

    admin.put_object(Bucket="dropped", Key="data", Body=b"data")
    admin.put_bucket_lifecycle_configuration(Bucket="edited", LifecycleConfiguration={"Rules": [{**RULE, "ID": "own"}]})
    output = assert_succeeded(store.deploy(object_store_buckets=declared | {"empty": {"state": "absent"}}))
    assert error_code(admin.get_bucket_lifecycle_configuration, Bucket="dropped") == "NoSuchLifecycleConfiguration"
    assert error_code(admin.get_bucket_policy, Bucket="dropped") == "NoSuchBucketPolicy"
    assert admin.get_object(Bucket="dropped", Key="data")["Body"].read() == b"data"
    for bucket, rule in (("edited", "own"), ("foreign", "all")):
        assert admin.get_bucket_lifecycle_configuration(Bucket=bucket)["Rules"][0]["ID"] == rule
    assert error_code(admin.head_bucket, Bucket="empty") == "404"
    assert store.lab.secret("object_store/admin") not in output
    assert store.processes() == processes

    refused = store.deploy(object_store_buckets=declared | {"dropped": {"state": "absent"}})
    assert refused.returncode == 2
    assert "BucketNotEmpty" in refused.stdout
