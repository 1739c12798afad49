# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A declared release, and the revisions that Helm stored."""

from __future__ import annotations

import base64
import gzip
import json
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from .._kubernetes.client import Client, Object

#: The label on each revision that Holdfast made. It proves ownership, and its value identifies the chart.
CHART_LABEL = "platform.holdfast/chart"


@dataclass(frozen=True)
class Release:
    """A declared release.

    key: its place in the inventory. identity: changes whenever the chart does. timeout: in seconds.
    The chart is `archive` (base64), `files` (base64 by path), or the first of `sources` that can be pulled; each of
    those has `chart`, and may have `repository`, `version`, `digest`, `username` and `password`.
    """

    key: str
    name: str
    namespace: str
    identity: str
    archive: str = field(default="", repr=False)
    files: Mapping[str, str] = field(default_factory=dict, repr=False)
    sources: Sequence[Mapping[str, str]] = field(default=(), repr=False)
    values: Mapping[str, Any] = field(default_factory=dict, repr=False)
    pod_security: str = ""
    timeout: int = 300
    wait: bool = True
    force_conflicts: bool = False

    @property
    def id(self) -> str:
        """The name that is unique in a cluster."""
        return f"{self.namespace}/{self.name}"


class Revision:
    """One revision, from the Secret of type helm.sh/release.v1 in which Helm keeps it."""

    def __init__(self, secret: Object) -> None:
        """Read the labels. The content is decoded on first use."""
        labels = secret["metadata"]["labels"]
        self.namespace, self.name = secret["metadata"]["namespace"], labels["name"]
        self.number, self.status = int(labels["version"]), str(labels["status"])
        self.identity: str = labels.get(CHART_LABEL, "")
        self.secret = secret

    @cached_property
    def _content(self) -> Object:
        # The API adds one layer of base64 to Helm's own.
        content: Object = json.loads(
            gzip.decompress(base64.b64decode(base64.b64decode(self.secret["data"]["release"])))
        )
        return content

    @property
    def values(self) -> Object:
        """The values that the user supplied."""
        return self._content.get("config") or {}

    @property
    def manifest(self) -> str:
        """The rendered templates, without hooks."""
        return str(self._content.get("manifest") or "")

    @property
    def chart(self) -> str:
        """The chart's name."""
        return str(self._content["chart"]["metadata"]["name"])

    @property
    def installed(self) -> str:
        """When the release was first installed, in RFC 3339 format."""
        return str(self._content["info"].get("first_deployed", ""))

    def was_made_from(self, release: Release) -> bool:
        """Return whether the revision has a release's chart and values.

        A manual upgrade inherits the label, so the description, which is not inherited, must match too.
        """
        description = str(self._content["info"].get("description", ""))
        ours = description == describe(release) or description.startswith("Rollback to ")
        return ours and self.identity == release.identity and _canonical(self.values) == _canonical(release.values)


def describe(release: Release) -> str:
    """Return the description that `helm history` shows."""
    return f"Declared in {release.key}"


def _canonical(values: Mapping[str, Any]) -> str:
    """Return a comparable form. Helm reads every number as a float."""
    return json.dumps(json.loads(json.dumps(values), parse_int=float), sort_keys=True)


@dataclass(frozen=True)
class History:
    """A release's latest revision, and the latest one that succeeded."""

    latest: Revision
    deployed: Revision | None

    @property
    def is_pending(self) -> bool:
        """Whether Helm is at work on the release, or was interrupted."""
        return self.latest.status.startswith("pending-") or self.latest.status == "uninstalling"


def read_histories(client: Client) -> dict[str, History]:
    """Return the history of every installed release, by `namespace/name`."""
    revisions = defaultdict(list)
    query = {"labelSelector": "owner=helm,status!=superseded", "fieldSelector": "type=helm.sh/release.v1"}
    for revision in map(Revision, client.items("/api/v1/secrets", **query)):
        revisions[f"{revision.namespace}/{revision.name}"].append(revision)
    histories = {}
    for name, found in revisions.items():
        found.sort(key=lambda revision: -revision.number)
        if found[0].status != "uninstalled":
            histories[name] = History(found[0], next((one for one in found if one.status == "deployed"), None))
    return histories
