# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and write buckets and their configuration through the S3 API."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from .._cluster import rest
from .._host.run import Failed
from .._reconcile import run
from .._reconcile.plan import Change, Plan, diff
from . import documents, plan, s3

TAG_PREFIX = "holdfast:"
#: Seconds to wait for a write to become visible. A gateway's cache can briefly return a bucket's previous settings.
CACHE_DELAY = 3
#: By kind, the subresource of a bucket and the root element of its document.
_DOCUMENTS = {
    "versioning": ("versioning", "VersioningConfiguration"),
    "object_lock": ("object-lock", "ObjectLockConfiguration"),
    "lifecycle": ("lifecycle", "LifecycleConfiguration"),
}
_ERRORS = (rest.FailedError, rest.UnreachableError, rest.UnavailableError)


class Buckets:
    """The requests for each kind of object."""

    def __init__(self, client: s3.Client, declared: Mapping[str, Mapping[str, Any]]) -> None:
        """Store the client and the declarations by bucket name."""
        self._client, self._declared = client, declared

    def kinds(self) -> dict[str, run.Kind]:
        """Return the kinds, dependencies first."""
        return {
            "bucket": run.Kind(lambda _: [(("bucket", name), {}) for name in self._client.buckets()], self._bucket),
            "marker": run.Kind(self._read_markers, self._write_marker),
            **{kind: run.Kind(partial(self._read, kind), self._write_document) for kind in _DOCUMENTS},
            "policy": run.Kind(partial(self._read, "policy"), self._write_policy),
        }

    def _bucket(self, change: Change[plan.Key]) -> None:
        self._client.request("DELETE" if change.desired is None else "PUT", f"/{change.key[1]}")

    def _tags(self, bucket: str) -> dict[str, str]:
        document = self._client.get(f"/{bucket}?tagging")
        tags = documents.items(documents.load(document), "TagSet", "Tag") if document else []
        return {tag["Key"]: tag.get("Value", "") for tag in tags}

    def _read_markers(self, live: Mapping[plan.Key, Any]) -> Iterator[tuple[plan.Key, str]]:
        for _, bucket in live:
            tags = self._tags(bucket)
            yield from (
                (("marker", bucket, kind), tags[TAG_PREFIX + kind]) for kind in plan.MARKED if TAG_PREFIX + kind in tags
            )

    def _write_marker(self, change: Change[plan.Key]) -> None:
        _, bucket, kind = change.key
        merged = {**self._tags(bucket), TAG_PREFIX + kind: change.desired}
        if tags := [{"Key": key, "Value": value} for key, value in merged.items() if value is not None]:
            self._client.request("PUT", f"/{bucket}?tagging", documents.dump("Tagging", {"TagSet": {"Tag": tags}}))
        else:
            self._client.request("DELETE", f"/{bucket}?tagging")

    def _read(self, kind: str, live: Mapping[plan.Key, Any]) -> Iterator[tuple[plan.Key, Any]]:
        for bucket in (key[1] for key in live if key[0] == "bucket"):
            if bucket not in self._declared and ("marker", bucket, kind) not in live:
                continue
            if kind == "policy":
                body = plan.policy_body(json.loads(self._client.get(f"/{bucket}?policy") or "{}"))
            else:
                body = documents.load(self._client.get(f"/{bucket}?{_DOCUMENTS[kind][0]}") or b"<None/>")
            if body:
                yield (kind, bucket), body

    def _write_document(self, change: Change[plan.Key]) -> None:
        subresource, root = _DOCUMENTS[change.key[0]]
        self._write(f"/{change.key[1]}?{subresource}", change.desired and documents.dump(root, change.desired))

    def _write_policy(self, change: Change[plan.Key]) -> None:
        bucket = change.key[1]
        self._write(f"/{bucket}?policy", change.desired and json.dumps(self._declared[bucket]["policy"]).encode())

    def _write(self, path: str, document: bytes | None) -> None:
        self._client.request("PUT" if document else "DELETE", path, document or b"")


def reconcile(client: s3.Client, declared: Mapping[str, Mapping[str, Any]], *, check: bool) -> Plan[plan.Key]:
    """Make the buckets match their declarations, read them back, and return the plan. Raises Failed."""
    kinds = Buckets(client, declared).kinds()
    grace_period = 0

    def read() -> Plan[plan.Key]:
        deadline = time.monotonic() + grace_period
        while (pending := plan.changes(declared, run.read(kinds))).due and time.monotonic() < deadline:
            time.sleep(0.5)
        return pending

    def send(pending: Plan[plan.Key]) -> None:
        nonlocal grace_period
        grace_period = CACHE_DELAY
        run.apply(kinds, pending.changes, _ERRORS)

    try:
        # Not strict: a marker that was merged into outdated tags has to be written again.
        return run.converge(read, send, check=check, lost=rest.ResponseLostError, strict=False)[0]
    except (*_ERRORS, ValueError) as error:
        raise Failed(f"object_store_buckets: {error}") from error


def summary(planned: Plan[plan.Key]) -> dict[str, Any]:
    """Return a module's result."""
    changes = plan.visible(planned.changes)
    return {
        "changed": planned.due,
        "steps": [str(change) for change in changes],
        "kept": [" ".join(key) for key in planned.kept],
        "diff": diff(changes, lambda change, body: f"{change.name}: {json.dumps(body, sort_keys=True)}"),
    }
