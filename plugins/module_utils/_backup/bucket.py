# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The off-site bucket: check its access and protection, and roll its objects back to an earlier time."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any
from urllib.parse import quote
from xml.etree.ElementTree import Element

from .._cluster import rest, s3
from .restic import BackupError, format_time, parse_time

#: Timeouts in seconds. The server answers a copy only after it has copied the object.
TIMEOUT, COPY_TIMEOUT = 20, 900
#: The keys of a module option that takes a bucket from the lookup `offsite`.
OPTIONS: dict[str, Any] = {
    **{name: {"type": "str", "required": True} for name in ("endpoint", "bucket", "region", "prefix", "addressing")},
    "ca": {"type": "str", "required": True},
    "access_key": {"type": "str", "required": True, "no_log": False},
    "secret_key": {"type": "str", "required": True, "no_log": True},
}
#: The key of `site_offsite` that each error code of S3 points to.
_CAUSES = {
    "NoSuchBucket": "bucket",
    "InvalidAccessKeyId": "access_key",
    "SignatureDoesNotMatch": "secret_key",
    "AuthorizationHeaderMalformed": "region",
    "PermanentRedirect": "endpoint",
}


@dataclass(frozen=True)
class Version:
    """One version of an object, or a delete marker. time: Unix time."""

    key: str
    id: str
    time: float
    etag: str = ""
    deleted: bool = False
    latest: bool = False


class Bucket:
    """The site's prefix in the bucket. settings: as the lookup `offsite` returns them."""

    def __init__(self, settings: Mapping[str, str], timeout: float = TIMEOUT) -> None:
        """Store the settings without connecting."""
        self._timeout = timeout
        self.name, self.prefix = settings["bucket"], f"{settings['prefix']}/"
        virtual = settings["addressing"] == "virtual"
        self._url = settings["endpoint"].replace("://", f"://{self.name}.") if virtual else settings["endpoint"]
        self._root = "" if virtual else f"/{self.name}"
        self._credentials = s3.Credentials(settings["access_key"], settings["secret_key"], settings["region"])
        self._transport = rest.Transport(lambda: rest.tls_context(ca_pem=settings["ca"] or None), keep_alive=True)

    def __str__(self) -> str:
        return f"s3://{self.name}/{self.prefix}"

    def request(self, method: str, key: str, query: Mapping[str, str], **headers: str) -> Element:
        """Send a request for an object or, without a key, for the bucket. Raises the errors of `s3.send`."""
        request = s3.Request(method, f"{self._root}/{key}" if key else self._root or "/", query, headers)
        timeout = COPY_TIMEOUT if "x-amz-copy-source" in headers else self._timeout
        return s3.send(self._transport, self._url, self._credentials, request, timeout)

    def is_empty(self) -> bool:
        """Return whether the prefix has no current object.

        Raises BackupError if the settings are wrong, and UnreachableError if the endpoint is down or overloaded.
        """
        try:
            listing = self.request("GET", "", {"list-type": "2", "prefix": self.prefix, "max-keys": "1"})
        except rest.UntrustedError as error:
            raise BackupError(f"site_offsite.ca_file: the endpoint's certificate is not trusted: {error}") from error
        except s3.S3Error as error:
            if error.status >= HTTPStatus.INTERNAL_SERVER_ERROR or error.status == HTTPStatus.TOO_MANY_REQUESTS:
                raise rest.UnreachableError(str(error)) from error
            key = ".".join(filter(None, ["site_offsite", _CAUSES.get(error.code)]))
            raise BackupError(f"{key}: cannot list {self}: {error}") from error
        except rest.TlsError as error:
            raise rest.UnreachableError(str(error)) from error
        if listing.tag != "ListBucketResult":
            raise BackupError(f"site_offsite.endpoint: {self._url} is not an S3 endpoint")
        return listing.find("Contents") is None and listing.findtext("IsTruncated") != "true"

    def weaknesses(self) -> Iterator[str]:
        """Yield each reason why a compromised host could destroy backups. Raises UnreachableError."""
        expected = (
            ("versioning", "Status", "versioning"),
            ("object-lock", "Rule/DefaultRetention/Mode", "object lock with a default retention"),
        )
        for resource, path, feature in expected:
            try:
                if self.request("GET", "", {resource: ""}).findtext(path) in (None, "", "Suspended"):
                    yield f"{feature} is not enabled"
            except s3.S3Error as error:
                absent = error.status == HTTPStatus.NOT_FOUND
                yield f"{feature} is not enabled" if absent else f"cannot check {feature} ({error.code})"
        # Locks expire while a backup still needs the object, so the policy matters too. No tool writes this key.
        try:
            self.request("DELETE", f"{self.prefix}.permission-check", {"versionId": "null"})
        except s3.S3Error as error:
            if error.status != HTTPStatus.NOT_FOUND:
                return
        yield "the hosts' key may delete object versions (s3:DeleteObjectVersion)"

    def files(self, directory: str, *, recurse: bool) -> dict[str, float]:
        """Return the time of each current object in a directory below the prefix, by relative path."""
        start, files = f"{self.prefix}{directory}/", {}
        query = {"list-type": "2", "prefix": start, **({} if recurse else {"delimiter": "/"})}
        while True:
            page = self.request("GET", "", query)
            for entry in page.iterfind("Contents"):
                files[entry.findtext("Key", "")[len(start) :]] = parse_time(entry.findtext("LastModified", ""))
            if page.findtext("IsTruncated") != "true":
                return files
            query["continuation-token"] = page.findtext("NextContinuationToken", "")

    def versions(self) -> Iterator[Version]:
        """Yield all versions under the prefix, each key's newest first."""
        query = {"versions": "", "prefix": self.prefix}
        while True:
            page = self.request("GET", "", query)
            for entry in page:
                if entry.tag in ("Version", "DeleteMarker"):
                    yield Version(
                        entry.findtext("Key", ""),
                        entry.findtext("VersionId", "null"),
                        parse_time(entry.findtext("LastModified", "")),
                        entry.findtext("ETag", ""),
                        deleted=entry.tag == "DeleteMarker",
                        latest=entry.findtext("IsLatest") == "true",
                    )
            if page.findtext("IsTruncated") != "true":
                return
            query["key-marker"] = page.findtext("NextKeyMarker", "")
            query["version-id-marker"] = page.findtext("NextVersionIdMarker", "")

    def apply(self, restored: Iterable[Version], hidden: Iterable[str]) -> None:
        """Make these versions current, and add delete markers to these keys. No version is removed."""

        def restore(version: Version) -> None:
            source = f"/{self.name}/{quote(version.key)}?versionId={quote(version.id, safe='')}"
            # Without the directive, some servers refuse to copy a key onto itself, even from another version.
            self.request("PUT", version.key, {}, **{"x-amz-copy-source": source, "x-amz-metadata-directive": "REPLACE"})

        with ThreadPoolExecutor(8) as pool:
            list(pool.map(restore, restored))
            list(pool.map(lambda key: self.request("DELETE", key, {}), hidden))


def restic_repository(bucket: Mapping[str, Any], path: str, ca_file: str) -> tuple[str, dict[str, Any]]:
    """Return the URL of a restic repository in a bucket, and its `Settings.s3`."""
    lookup = "dns" if bucket["addressing"] == "virtual" else "path"
    options = [f"--option=s3.region={bucket['region']}", f"--option=s3.bucket-lookup={lookup}"]
    return f"s3:{bucket['endpoint']}/{bucket['bucket']}{path}", {
        "options": [*options, *([f"--cacert={ca_file}"] if bucket["ca"] else [])],
        "environment": {"AWS_ACCESS_KEY_ID": bucket["access_key"], "AWS_SECRET_ACCESS_KEY": bucket["secret_key"]},
    }


def plan_rollback(versions: Iterable[Version], moment: float) -> tuple[list[Version], list[str]]:
    """Return the versions to make current and the keys to hide, so that the objects are as they were at `moment`.

    versions: each key's newest first, which decides between versions of the same second.
    Raises BackupError if no object existed then, because the rollback would only hide every backup.
    """
    current: dict[str, Version] = {}
    earlier: dict[str, Version] = {}
    for version in versions:
        if version.latest:
            current[version.key] = version
        if version.time <= moment and (version.key not in earlier or version.time > earlier[version.key].time):
            earlier[version.key] = version
    wanted = {key: version for key, version in earlier.items() if not version.deleted}
    if not wanted:
        raise BackupError(f"the bucket has no object version from before {format_time(moment)}; nothing was changed")
    present = {key: version.etag for key, version in current.items() if not version.deleted}
    return [one for key, one in wanted.items() if present.get(key) != one.etag], sorted(present.keys() - wanted.keys())
