# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Format a member's storage. An empty directory alone never leads to a new cluster."""

from __future__ import annotations

import base64
import re
import secrets
from collections.abc import Collection, Mapping
from pathlib import Path

from .._cluster.data_loss import Loss, unconfirmed
from .._cluster.lock import Store
from .._host import directories
from .._host.run import Failed
from . import installation
from .client import Client

DATA = Path("/var/lib/kafka/data")
CONFIGURATION = "/etc/kafka/server.properties"
#: The key in etcd that outlives the members' disks.
RECORD = "/holdfast/kafka/cluster"


def cluster_id() -> str:
    """Return the cluster that this member's storage belongs to, or an empty string."""
    file = DATA / "meta.properties"
    match = re.search(r"(?m)^cluster\.id=(.+)", file.read_text(encoding="utf-8")) if file.exists() else None
    return match[1] if match else ""


def choose(found: Mapping[str, str | None], recorded: str, confirmed: Collection[str]) -> str:
    """Return the cluster that empty members join, or an empty string to bootstrap one. Raises Failed.

    found: each member's cluster, which is empty without data, and None if unknown. recorded: the cluster in etcd.
    """
    clusters = {name: one for name, one in found.items() if one}
    if len(set(clusters.values())) > 1:
        members = ", ".join(f"{name} to {one}" for name, one in sorted(clusters.items()))
        raise Failed(f"the members belong to different clusters: {members}. Empty {DATA} on those that are wrong")
    if clusters:
        return next(iter(clusters.values()))
    if unknown := sorted(name for name, one in found.items() if one is None):
        raise Failed(f"{', '.join(unknown)} may have cluster data. A bootstrap needs all members in one run")
    what = f"this site had the Kafka cluster {recorded}, but {DATA} is empty on all members. Check that it is mounted"
    if recorded and (refusals := unconfirmed([Loss(f"kafka/{recorded}", what)], confirmed)):
        raise Failed(refusals[0])
    return ""


def _query(client: Client, name: str) -> str | None:
    """Return the cluster of a running member."""
    listener, kind = ("controller", 2) if client.servers[name].controller else ("broker", 1)
    try:
        return str(client.call("DescribeCluster", name, listener, EndpointType=kind)["ClusterId"])
    except Failed:
        return None


def record(store: Store) -> None:
    """Note in etcd that the site has this member's cluster. Raises Failed."""
    if (own := cluster_id()) and (store.get(RECORD) or ("",))[0] != own:
        store.put(RECORD, own)


def ensure(client: Client, store: Store, surveyed: Mapping[str, str], confirmed: Collection[str] | None) -> bool:
    """Format empty storage, and return whether it was empty. surveyed: the clusters of the members in the run.

    Only one controller may be asked to while all members are empty: it becomes the only voter of a new cluster.
    confirmed: None in a restore, which is meant to replace a lost cluster.
    """
    with directories.locked(DATA.parent):
        if cluster_id():
            return False
        found = {name: surveyed[name] if name in surveyed else _query(client, name) for name in client.servers}
        cluster = choose(found, "" if confirmed is None else (store.get(RECORD) or ("",))[0], confirmed or ())
        # The first byte keeps the ID from starting with a dash, which tools take for an option.
        chosen = cluster or base64.urlsafe_b64encode(b"\x68" + secrets.token_bytes(15)).decode().rstrip("=")
        options = (f"--config={CONFIGURATION}", f"--cluster-id={chosen}")
        installation.tool(
            "kafka.tools.StorageTool", "format", *options, "--no-initial-controllers" if cluster else "--standalone"
        )
        record(store)
    return True
