# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copies of an Elasticsearch cluster: its own snapshots, in repositories that all members reach.

The role lays this file down on the members, with those that it imports, and a timer starts it there: the master makes
the copies, the others leave it to it. A copy says in its `metadata` which cluster it is of. What others have made, and
what is left of an older cluster in the same repository, is never removed.
"""

from __future__ import annotations

import json
import secrets
import sys
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import Unsure, path
from ansible_collections.holdfast.platform.plugins.module_utils._copies import restic
from ansible_collections.holdfast.platform.plugins.module_utils._copies.restic import Copy
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import Client, read, write
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

#: What a copy says of itself is below this name in its metadata.
MARK = "holdfast"
#: How often a copy is asked for whose answer is lost.
_TRIES = 5
#: Of each period the newest copy is kept, and this tells periods apart.
PERIODS = {
    "last": "%Y%m%d%H%M%S",
    "hourly": "%Y%m%d%H",
    "daily": "%Y%m%d",
    "weekly": "%G%V",
    "monthly": "%Y%m",
    "yearly": "%Y",
}
#: The cluster setting that lists the UUIDs of the clusters that this one was restored from. Snapshots repeat it.
REPLACES = "cluster.metadata.holdfast_replaces"


@dataclass(frozen=True)
class Settings:
    """Where the copies of a cluster go: the names of repositories, the seconds between two copies, and how many are
    kept of each period. `exclude` has the patterns of indices that are left out."""

    repositories: Sequence[str]
    every: int = 3600
    keep: Mapping[str, Any] = field(default_factory=dict)
    exclude: Sequence[str] = ()

    @property
    def shared(self) -> restic.Settings:
        """The same for what all services share: judging copies, telling Prometheus, one round at a time."""
        names = {name: name for name in self.repositories}
        return restic.Settings("elasticsearch", "", (), names, "", "", self.every, self.keep)


def identity(client: Client) -> str:
    """Tell this cluster from any other."""
    return str(read(client, "/_cluster/state/version")["cluster_uuid"])


def replaced(client: Client) -> list[str]:
    """Return the UUIDs of the clusters that this one was restored from."""
    return str(read(client, "/_cluster/settings?flat_settings=true")["persistent"].get(REPLACES, "")).split()


def listed(client: Client, repository: str) -> list[dict[str, Any]]:
    """Return all snapshots of a repository that Holdfast has made, as Elasticsearch describes them."""
    said = read(client, f"{path('_snapshot', repository)}/*")["snapshots"]
    return [one for one in said if MARK in (one.get("metadata") or {})]


def copies(repository: str, found: Sequence[Mapping[str, Any]]) -> list[Copy]:
    """Return those that are whole. found: as `listed` returns them."""
    return [
        Copy(repository, str(one["snapshot"]), one["start_time_in_millis"] / 1000)
        for one in found
        if one["state"] == "SUCCESS"
    ]


def all_copies(client: Client, settings: Settings, cluster: str = "") -> dict[str, list[Copy] | str]:
    """Return the copies in each repository, those of one cluster or all, or why it can't be read."""
    found: dict[str, list[Copy] | str] = {}
    for name in settings.repositories:
        try:
            kept = listed(client, name)
            found[name] = copies(name, [one for one in kept if cluster in ("", one["metadata"][MARK]["cluster"])])
        except Failed as error:
            found[name] = str(error)
    return found


def surplus(
    found: Sequence[Mapping[str, Any]], cluster: str, keep: Mapping[str, Any], repository: str, now: float
) -> list[str]:
    """Name the copies of this cluster that nobody wants any more: no period keeps them, or they failed.

    Those that somebody asked for count days. found: as `listed` returns them. The newest scheduled snapshot always
    stays, and all of them do when no period has a count. Raises Failed for an unknown period.
    """
    if unknown := sorted(set(keep) - set(PERIODS)):
        raise Failed(f"elasticsearch_backup_keep.{unknown[0]}: unknown period; use {', '.join(PERIODS)}")
    counts = {period: -1 if count == "unlimited" else int(count) for period, count in keep.items()}
    own = [one for one in found if one["metadata"][MARK]["cluster"] == cluster and one["state"] != "IN_PROGRESS"]
    whole = {copy.id: copy for copy in copies(repository, own)}
    demanded = {one["snapshot"] for one in own if one["metadata"][MARK]["demanded"]}
    kept = {name for name in demanded & set(whole) if now - whole[name].time < restic.DEMANDED_DAYS * 86400}
    timed = sorted((copy for name, copy in whole.items() if name not in demanded), key=lambda copy: copy.time)
    kept |= {copy.id for copy in (timed[-1:] if any(counts.values()) else timed)}
    for period, count in counts.items():
        newest = {time.strftime(PERIODS[period], time.gmtime(copy.time)): copy.id for copy in timed}
        kept |= set(list(newest.values())[::-1][: None if count < 0 else count])
    return sorted({str(one["snapshot"]) for one in own} - kept) if kept else []


def make(client: Client, repository: str, cluster: str, exclude: Sequence[str] = (), *, demanded: bool) -> str:
    """Make a copy, and wait until it is whole; its name. Raises Failed."""
    name = time.strftime("%Y%m%d%H%M%S", time.gmtime()) + secrets.token_hex(2)
    where = path("_snapshot", repository, name)
    body: dict[str, Any] = {
        "metadata": {MARK: {"cluster": cluster, "demanded": demanded, "replaces": replaced(client)}}
    }
    if exclude:
        body["indices"] = ["*", *(f"-{pattern}" for pattern in exclude)]
    for _ in range(_TRIES):
        refusal = Failed(f"somebody has removed copy {name} while it was made")
        try:
            write(client, where, "PUT", body)
        except Failed as error:
            refusal = error
        # Whatever came of the answer, its name tells whether it has begun.
        if found := read(client, f"{where}?ignore_unavailable=true")["snapshots"]:
            break
        if not isinstance(refusal, Unsure):
            raise refusal
    while found and found[0]["state"] == "IN_PROGRESS":
        time.sleep(1)
        found = read(client, f"{where}?ignore_unavailable=true")["snapshots"]
    if not found:
        raise refusal
    if found[0]["state"] != "SUCCESS":
        reasons = {str(one.get("reason")) for one in found[0].get("failures", ())}
        raise Failed(f"copy {name} is not whole: {'; '.join(sorted(reasons))[:500] or found[0]['state']}")
    return name


def size(client: Client, repository: str, name: str) -> int:
    """Return the bytes that a copy refers to, most of which it shares with others."""
    said = read(client, f"{path('_snapshot', repository, name)}/_status")
    return int(said["snapshots"][0]["stats"]["total"]["size_in_bytes"])


def backup(client: Client, settings: Settings, *, demanded: bool) -> dict[str, dict[str, Any]]:
    """One round: a copy into every repository, and what is not kept any more goes. One that fails keeps no other one
    from its copy.

    Returns for each repository `id`, `time`, `seconds`, `bytes` and `error`, and leaves the same for Prometheus.
    """
    outcome: dict[str, dict[str, Any]] = {}
    with restic.alone(settings.shared):
        cluster = identity(client)
        for repository in settings.repositories:
            result: dict[str, Any] = {"id": "", "time": time.time(), "bytes": 0, "error": ""}
            try:
                result["id"] = make(client, repository, cluster, settings.exclude, demanded=demanded)
                result["bytes"] = size(client, repository, result["id"])
                for old in surplus(listed(client, repository), cluster, settings.keep, repository, time.time()):
                    write(client, path("_snapshot", repository, old), "DELETE")
            except Failed as error:
                result["error"] = str(error)
            outcome[repository] = {**result, "seconds": round(time.time() - result["time"], 1)}
        restic.tell(settings.shared, outcome, max(result["bytes"] for result in outcome.values()))
    return outcome


def main() -> int:
    """What the timer starts, with the name of a JSON file: this member's `name`, `access` as Client takes it, and the
    fields of Settings. Its exit status is not 0 when a repository has no new copy."""
    given = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
    name, client = given.pop("name"), Client(**given.pop("access"))
    try:
        if read(client, "/_cat/master?format=json")[0]["node"] != name:
            print("the master makes the copy")
            return 0
        done = backup(client, Settings(**given), demanded=False)
    except (Failed, restic.BackupError) as error:
        print(f"no backup: {error}", file=sys.stderr)
        return 1
    for repository, result in done.items():
        print(f"{repository}: {result['error'] or 'copy ' + result['id']} ({result['seconds']} s)")
    return 1 if any(result["error"] for result in done.values()) else 0


if __name__ == "__main__":
    sys.exit(main())
