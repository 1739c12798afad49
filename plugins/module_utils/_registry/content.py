# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the images and charts that a registry lacks, and push them with the OCI distribution API or with skopeo."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
from collections.abc import Mapping
from dataclasses import dataclass
from http import HTTPStatus
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urlsplit

from .._cluster import rest
from .._host.run import Failed, run

#: The kinds of items. Those of images are skopeo's transports.
UPSTREAM, DOCKER_ARCHIVE, OCI_ARCHIVE, CHART = "docker", "docker-archive", "oci-archive", "chart"
OCI_MANIFEST = "application/vnd.oci.image.manifest.v1+json"
#: Distribution converts or hides a manifest whose type the client does not list.
ACCEPT = (
    f"{OCI_MANIFEST}, application/vnd.oci.image.index.v1+json, application/vnd.docker.distribution.manifest.v2+json, "
    "application/vnd.docker.distribution.manifest.list.v2+json"
)
CHART_CONFIG = "application/vnd.cncf.helm.config.v1+json"
CHART_LAYER = "application/vnd.cncf.helm.chart.content.v1.tar+gzip"
#: Seconds for a request, and for the copy of one image.
REQUEST_TIMEOUT, COPY_TIMEOUT = 60, 3600


@dataclass(frozen=True)
class Item:
    """An image or a chart. key: its variable and index, for messages.

    tag: a tag, or a digest for an image without one. source: the upstream reference, or the file on the controller.
    digest: identifies the content. It is that of the manifest, of a docker-archive's configuration (the image ID) or of
    a chart's file; empty if any content will do. metadata: a chart's metadata, as JSON.
    """

    key: str
    kind: str
    repository: str
    tag: str
    source: str
    digest: str = ""
    metadata: str = ""

    @property
    def name(self) -> str:
        """The reference within the registry."""
        return f"{self.repository}{'@' if ':' in self.tag else ':'}{self.tag}"

    def matches(self, manifest: bytes) -> bool:
        """Return whether a manifest has this content."""
        document = json.loads(manifest)
        parts = [document.get("config", {}), *(document.get("layers") or ())]
        return not self.digest or self.digest in (digest_of(manifest), *(part.get("digest") for part in parts))


def digest_of(data: bytes) -> str:
    """Return `sha256:...`."""
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


@dataclass(frozen=True)
class Registry:
    """One member. pull, push: the URLs of its listeners. wait: seconds for which a listener may still be starting."""

    pull: str
    push: str
    ca: str
    user: str
    password: str
    wait: float = 0

    def has(self, item: Item) -> bool:
        """Return whether clients can pull the item. Raises Failed."""
        path = f"/v2/{item.repository}/manifests/{item.tag}"
        response = self._send("GET", self.pull, path, {"Accept": ACCEPT}, (HTTPStatus.OK, HTTPStatus.NOT_FOUND))
        return response.status == HTTPStatus.OK and item.matches(response.body)

    def check_login(self) -> None:
        """Raise Failed unless the push listener accepts the account."""
        self._send("GET", self.push, "/v2/", self._login, (HTTPStatus.OK,))

    def add(self, item: Item, file: str = "") -> None:
        """Push an item. file: its archive on this host, unless it comes from upstream. Raises Failed or OSError."""
        if item.kind == CHART:
            self._push_chart(item, Path(file).read_bytes())
        else:
            self._copy_image(item, file)
        if not self.has(item):
            raise Failed("after the push, the registry has other content under this name")

    @property
    def _login(self) -> dict[str, str]:
        return rest.basic_auth(self.user, self.password)

    def _copy_image(self, item: Item, file: str) -> None:
        target = urlsplit(self.push)
        source = f"docker://{item.source}" if item.kind == UPSTREAM else f"{item.kind}:{file}"
        # A docker-archive has no registry manifest, and so no digest to preserve.
        options = [] if item.kind == DOCKER_ARCHIVE else ["--all", "--preserve-digests"]
        direct = ",".join(filter(None, (os.environ.get("NO_PROXY") or os.environ.get("no_proxy"), target.hostname)))
        with TemporaryDirectory() as private:
            shutil.copyfile(self.ca, Path(private, "ca.crt"))
            auths = {target.netloc: {"auth": self._login["Authorization"].removeprefix("Basic ")}}
            Path(private, "auth.json").write_text(json.dumps({"auths": auths}), encoding="utf-8")
            options += [f"--dest-cert-dir={private}", f"--dest-authfile={private}/auth.json", "--retry-times=2"]
            argv = ["skopeo", "--insecure-policy", "copy", "--quiet", *options]
            argv += [source, f"docker://{target.netloc}/{item.name}"]
            result = run(argv, env={"NO_PROXY": direct}, proxies=True, timeout=COPY_TIMEOUT, check=False)
        if result.status:
            raise Failed(f"skopeo cannot copy {item.source}: {result.err.strip()[-1000:]}")

    def _push_chart(self, item: Item, archive: bytes) -> None:
        manifest = {
            "schemaVersion": 2,
            "mediaType": OCI_MANIFEST,
            "config": self._push_blob(item.repository, CHART_CONFIG, item.metadata.encode()),
            "layers": [self._push_blob(item.repository, CHART_LAYER, archive)],
        }
        self._put(f"/v2/{item.repository}/manifests/{item.tag}", OCI_MANIFEST, json.dumps(manifest).encode())

    def _push_blob(self, repository: str, media_type: str, data: bytes) -> dict[str, object]:
        """Upload a blob, and return its descriptor."""
        started = self._send("POST", self.push, f"/v2/{repository}/blobs/uploads/", self._login, (HTTPStatus.ACCEPTED,))
        upload, digest = urlsplit(started.headers["Location"]), digest_of(data)
        self._put(f"{upload.path}?{upload.query}&digest={digest}", "application/octet-stream", data)
        return {"mediaType": media_type, "digest": digest, "size": len(data)}

    def _put(self, path: str, media_type: str, data: bytes) -> None:
        self._send(
            "PUT", self.push, path, {**self._login, "Content-Type": media_type}, (HTTPStatus.CREATED,), data=data
        )

    def _send(
        self,
        method: str,
        url: str,
        path: str,
        headers: Mapping[str, str],
        expected: tuple[int, ...],
        *,
        data: bytes | None = None,
    ) -> rest.Response:
        transport = rest.Transport(lambda: rest.tls_context(self.ca))

        def attempt(member: str) -> rest.Response:
            return transport.send(member, path, method=method, data=data, headers=headers, timeout=REQUEST_TIMEOUT)

        try:
            response = rest.failover([url], attempt, idempotent=method == "GET", retry_for=self.wait)
        except (rest.UnavailableError, rest.UnreachableError) as error:
            raise Failed(str(error)) from error
        if response.status not in expected:
            reason = response.body[:500].decode(errors="replace").strip()
            if response.status >= HTTPStatus.INTERNAL_SERVER_ERROR:
                reason += "; check registry_storage, and see `journalctl -u 'docker-registry*'`"
            raise Failed(f"{method} {url}{path.partition('?')[0]}: HTTP {response.status}: {reason}")
        return response
