# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Kubernetes API client with TLS from a kubeconfig, reused connections, and descriptive errors."""

from __future__ import annotations

import base64
import json
import re
import tempfile
import threading
import time
import urllib.parse
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import datetime, timezone
from http import HTTPStatus
from pathlib import Path
from ssl import SSLContext, SSLError
from typing import Any, TypeVar

from .._cluster import rest
from .._host.run import Failed, run

Object = dict[str, Any]
Item = TypeVar("Item")
Result = TypeVar("Result")

JSON = "application/json"
#: Server-side apply needs a YAML content type, and JSON is YAML (kubernetes.io, Server-Side Apply, "Serialization").
APPLY = "application/apply-patch+yaml"
MERGE = "application/merge-patch+json"

#: Seconds to keep retrying a server that is overloaded or starting.
RETRY_TIMEOUT = 30.0
_BUSY = (429, 503)
#: Concurrent requests. An API server handles 400 reads and 200 writes at once before it throttles clients
#: (kube-apiserver, --max-requests-inflight and --max-mutating-requests-inflight).
_CONCURRENCY = 8

#: The module options that the `kubernetes` doc fragment describes.
ARGUMENTS: dict[str, Any] = {"kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"}}


class UnreachableError(Failed):
    """No API server responds."""


class ApiError(Failed):
    """The API server rejected a request. status: the HTTP status; reason: the API's reason, such as NotFound."""

    def __init__(self, text: str, status: int, reason: str = "") -> None:
        """Store the server's message, status and reason."""
        super().__init__(text)
        self.status, self.reason = status, reason


@dataclass(frozen=True)
class Access:
    """The API server's URL and the credentials for it; certificates and keys are PEM."""

    server: str
    ca: str
    certificate: str = ""
    key: str = field(default="", repr=False)
    token: str = field(default="", repr=False)


@dataclass(frozen=True)
class Resource:
    """The API resource that serves a kind, under /api/v1/... or /apis/<group>/<version>/..."""

    api_version: str
    kind: str
    plural: str
    namespaced: bool

    @property
    def group(self) -> str:
        """The API group; empty for the core group."""
        return self.api_version.rpartition("/")[0]

    def path(self, namespace: str = "", name: str = "") -> str:
        """Return the path of one object, of the collection in a namespace, or of the cluster-wide collection."""
        parts = [_root(self.api_version)]
        if self.namespaced and namespace:
            parts += ["namespaces", namespace]
        return "/".join([*parts, self.plural, *([urllib.parse.quote(name, safe="")] if name else [])])


def to_yaml(value: object) -> str:
    """Return JSON that means the same as YAML, which has no surrogate pairs, and folds or rejects some characters."""
    text = json.dumps(value, ensure_ascii=False)
    return re.sub("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]", lambda found: f"\\u{ord(found[0]):04x}", text)


def _root(api_version: str) -> str:
    return f"/apis/{api_version}" if "/" in api_version else f"/api/{api_version}"


def parse_kubeconfig(document: Mapping[str, Any], where: str) -> Access:
    """Parse the output of `kubectl config view --raw --minify --flatten -o json`. Raises Failed for a missing key."""
    try:
        cluster, user = document["clusters"][0]["cluster"], document["users"][0]["user"]
        access = Access(
            cluster["server"],
            _decode_base64(cluster["certificate-authority-data"]),
            _decode_base64(user.get("client-certificate-data", "")),
            _decode_base64(user.get("client-key-data", "")),
            user.get("token", ""),
        )
    except (LookupError, TypeError) as error:
        raise Failed(f"{where}: the current context has no {error}; use a kubeconfig like kubeadm's") from None
    if not access.server.startswith("https://"):
        raise Failed(f"{where}: the server '{access.server}' must start with https://")
    return access


def _decode_base64(data: str) -> str:
    return base64.b64decode(data).decode()


def read_kubeconfig(path: str) -> Access:
    """Return the server and credentials from a kubeconfig file. Raises Failed."""
    if not Path(path).is_file():
        raise Failed(f"{path}: does not exist; kubeadm writes it on control plane nodes")
    output = run(["kubectl", "config", "view", "--raw", "--minify", "--flatten", "-o", "json", "--kubeconfig", path])
    return parse_kubeconfig(json.loads(output.out), path)


class Client:
    """A thread-safe client for one API server."""

    def __init__(
        self,
        access: Access,
        timeout: float = 30,
        sleep: Callable[[float], None] = time.sleep,
        retry_for: float = RETRY_TIMEOUT,
    ) -> None:
        """Set up the client without connecting. timeout: seconds per response; retry_for: seconds to keep retrying."""
        self.access, self.timeout, self._sleep, self.retry_for = access, timeout, sleep, retry_for
        context = tls_context(access)
        self._transport = rest.Transport(lambda: context, keep_alive=True)
        self._lock = threading.Lock()
        self._served: dict[str, dict[str, Resource]] = {}

    def resource(self, api_version: str, kind: str, *, fresh: bool = False) -> Resource | None:
        """Return the resource for a kind, or None if it is not served. fresh: rediscover, in case a CRD was added."""
        with self._lock:
            if fresh or api_version not in self._served:
                self._served[api_version] = self._discover(api_version)
            return self._served[api_version].get(kind)

    def _discover(self, api_version: str) -> dict[str, Resource]:
        listed = (self.get(_root(api_version)) or {}).get("resources", ())
        return {
            entry["kind"]: Resource(api_version, entry["kind"], entry["name"], bool(entry["namespaced"]))
            for entry in listed
            if "/" not in entry["name"]
        }

    def get(self, path: str) -> Object | None:
        """Return an object, or None if it does not exist."""
        try:
            return self.request("GET", path)
        except ApiError as error:
            if error.status == HTTPStatus.NOT_FOUND:
                return None
            raise

    def items(self, path: str, **query: str) -> Iterator[Object]:
        """Yield the items of a list, in pages of 500. As in all API lists, items lack apiVersion and kind."""
        next_token = ""
        while True:
            page = self.request("GET", path, **query, limit="500", **({"continue": next_token} if next_token else {}))
            yield from page["items"]
            next_token = page["metadata"].get("continue", "")
            if not next_token:
                return

    def request(
        self, method: str, path: str, body: object | None = None, content_type: str = JSON, **query: str
    ) -> Object:
        """Return the decoded response, retrying for a while if the server is busy or the connection fails.

        Every request must be safe to repeat, as are a read, an apply, a delete by UID and a create by name.
        Raises UnreachableError and ApiError.
        """
        url = f"{path}?{urllib.parse.urlencode(query)}" if query else path
        response: Object = json.loads(self._send_with_retry(method, url, body, content_type) or b"{}")
        return response

    def request_unless_stale(self, method: str, path: str, body: object | None) -> Object | None:
        """Like `request`, but return None if the object was deleted, recreated or updated in the meantime."""
        try:
            return self.request(method, path, body)
        except ApiError as error:
            if error.status in (HTTPStatus.NOT_FOUND, HTTPStatus.CONFLICT):
                return None
            raise

    def text(self, path: str) -> str:
        """Return a plain-text response, such as metrics."""
        return self._send_with_retry("GET", path, None, JSON).decode()

    def _send_with_retry(self, method: str, url: str, body: object | None, content_type: str) -> bytes:
        data = None if body is None else to_yaml(body).encode()
        deadline, pause, ready = time.monotonic() + self.retry_for, 0.2, False

        def timed_out() -> bool:
            return time.monotonic() >= deadline

        while True:
            try:
                return self._send(method, url, data, content_type)
            except ApiError as api_error:
                if api_error.status == HTTPStatus.FORBIDDEN and not ready:
                    ready = self._is_ready()
                    if timed_out() and not ready:
                        raise UnreachableError(
                            f"{self.access.server}: the API server is starting and not ready"
                        ) from api_error
                elif api_error.status not in _BUSY or timed_out():
                    raise
            except (rest.UnreachableError, rest.TlsError) as error:
                # Other TLS errors are retried, because a server may exit during the handshake.
                if isinstance(error, rest.UntrustedError) or timed_out():
                    raise UnreachableError(str(error)) from error
            self._sleep(pause)
            pause = min(2 * pause, 3.0)

    def _is_ready(self) -> bool:
        """Return whether the server is ready. It denies requests during startup, but /readyz needs no permissions."""
        try:
            self._send("GET", "/readyz", None, JSON)
        except (ApiError, rest.UnreachableError, rest.TlsError):
            return False
        return True

    def _send(self, method: str, url: str, data: bytes | None, content_type: str) -> bytes:
        headers = {"Accept": f"{JSON}, */*;q=0.1", "Content-Type": content_type}
        if self.access.token:
            headers["Authorization"] = f"Bearer {self.access.token}"
        status, _, text = self._transport.send(
            self.access.server.rstrip("/"), url, method=method, data=data, headers=headers, timeout=self.timeout
        )
        if status >= HTTPStatus.BAD_REQUEST:
            raise _api_error(status, text)
        return text


def connect(kubeconfig: str | Path) -> Client:
    """Return a client for the server and credentials in a kubeconfig file. Raises Failed."""
    return Client(read_kubeconfig(str(kubeconfig)))


def map_concurrently(
    function: Callable[[Item], Result], items: Iterable[Item], workers: int = _CONCURRENCY
) -> list[Result]:
    """Call a function on each item concurrently and return the results."""
    with ThreadPoolExecutor(workers) as pool:
        return list(pool.map(function, items))


#: Suffix of metrics API groups (including custom.metrics.k8s.io), which store nothing.
_METRICS_GROUP = "metrics.k8s.io"


def discover_kinds(client: Client) -> tuple[list[Resource], list[str]]:
    """Return every listable kind once, and the API versions whose discovery failed because their server is down."""
    resources: dict[tuple[str, str], Resource] = {}
    unavailable, versions = [], ["v1"]
    for group in (client.get("/apis") or {}).get("groups", ()):
        if not group["name"].endswith(_METRICS_GROUP):
            preferred = group["preferredVersion"]["groupVersion"]
            # Some kinds exist only in non-preferred versions.
            versions += [preferred, *(entry["groupVersion"] for entry in group["versions"])]
    for version in dict.fromkeys(versions):
        try:
            listed = (client.get(_root(version)) or {}).get("resources", ())
        except ApiError:
            unavailable.append(version)
            continue
        for entry in listed:
            if {"list", "get"} <= set(entry["verbs"]):
                resource = Resource(version, entry["kind"], entry["name"], bool(entry["namespaced"]))
                resources.setdefault((resource.group, resource.plural), resource)
    return list(resources.values()), unavailable


def conditions(obj: Mapping[str, Any]) -> dict[str, Object]:
    """Return the status conditions of an object by type, such as Ready."""
    return {condition["type"]: condition for condition in (obj.get("status") or {}).get("conditions") or ()}


def not_ready_reason(obj: Mapping[str, Any]) -> str:
    """Return why a node or pod is not ready, from its Ready condition; empty if it is ready."""
    ready = conditions(obj).get("Ready", {})
    if ready.get("status") == "True":
        return ""
    return str(ready.get("message") or ready.get("reason") or "no reason reported")


def parse_timestamp(text: str) -> float:
    """Convert an API timestamp, which has one-second resolution, to Unix time."""
    return datetime.strptime(text, "%Y-%m-%dT%H:%M:%SZ").replace(tzinfo=timezone.utc).timestamp()


def _api_error(status: int, text: bytes) -> ApiError:
    """Build an error from a Status object (kubernetes.io, API conventions, "Response Status Kind") or raw text."""
    try:
        body = json.loads(text)
        message, reason = str(body["message"]), str(body.get("reason", ""))
    except (ValueError, LookupError, TypeError):
        message, reason = text.decode(errors="replace").strip()[:500] or f"HTTP {status}", ""
    return ApiError(message, status, reason)


def tls_context(access: Access) -> SSLContext:
    """Return a TLS context that verifies the server. Raises Failed for an invalid certificate or key."""
    try:
        if not access.certificate:
            return rest.tls_context(ca_pem=access.ca)
        with tempfile.TemporaryDirectory(prefix="holdfast-kube-") as directory:  # ssl reads them from files only
            pair = Path(directory, "client.pem")
            pair.touch(mode=0o600)
            pair.write_text(f"{access.certificate}\n{access.key}\n", encoding="utf-8")
            return rest.tls_context(certificate=str(pair), ca_pem=access.ca)
    except (SSLError, ValueError) as error:
        raise Failed(f"{access.server}: the kubeconfig's CA, certificate or key is invalid: {error}") from error
