# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write a Consul snapshot to a directory. The restic backup job runs this script on a server.

The role installs this file on the servers, so it depends only on the standard library and the Consul binary. The
CONSUL_* environment variables configure the connection. Only the leader takes a snapshot; followers skip it.
"""

from __future__ import annotations

import contextlib
import json
import os
import ssl
import subprocess
import sys
import time
import urllib.request
from pathlib import Path
from typing import Any

EXIT_SKIPPED = 75  # the exit status that `restic` treats as "another member takes the backup"
SNAPSHOT = "consul.snap"
ACCESS = "access.json"


def get(url: str, ca: str) -> Any:
    """Return the JSON response to a request without a token. Raises SystemExit if the request fails."""
    handlers = (
        urllib.request.ProxyHandler({}),
        urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=ca)),
    )
    try:
        with urllib.request.build_opener(*handlers).open(url, timeout=10) as response:
            return json.load(response)
    except (OSError, ValueError) as error:
        raise SystemExit(f"request to {url} failed: {error}") from error


def run_command(*argv: str) -> str:
    """Run a command and return its output. Raises SystemExit with the error output if the command fails."""
    result = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=1800, check=False)
    if result.returncode:
        output = result.stderr.strip() or result.stdout.strip()
        raise SystemExit(f"{' '.join(argv)}: exit status {result.returncode}: {output[-1000:]}")
    return result.stdout


def save(file: Path) -> None:
    """Save a snapshot, with retries: Consul cannot take one between a membership change and the next write."""
    deadline = time.monotonic() + 120
    while True:
        try:
            run_command("consul", "snapshot", "save", str(file))
        except SystemExit as refusal:
            if "cannot take snapshot now" not in str(refusal) or time.monotonic() > deadline:
                raise
            time.sleep(5)
        else:
            return


def snapshot_stats(inspected: dict[str, Any]) -> dict[str, Any]:
    """Return the snapshot statistics from the output of `consul snapshot inspect`."""
    counts = {entry["Name"]: entry["Count"] for entry in inspected.get("Stats") or ()}
    meta = inspected["Meta"]
    return {
        "index": meta["Index"],
        "bytes": meta["Size"],
        "keys": counts.get("KVS", 0),
        "tokens": counts.get("ACLToken", 0),
    }


def main() -> int:
    """Write the snapshot, and a token that is valid in it, which gives access to the cluster after a restore."""
    directory, env = Path(sys.argv[-1]), os.environ
    api, ca = f"{env['CONSUL_HTTP_ADDR']}/v1", env["CONSUL_CACERT"]
    if get(f"{api}/status/leader", ca) != env["CONSUL_SERVER"]:
        return EXIT_SKIPPED
    os.umask(0o077)
    save(directory / SNAPSHOT)
    stats = snapshot_stats(
        json.loads(run_command("consul", "snapshot", "inspect", "-format=json", str(directory / SNAPSHOT)))
    )
    # The trust domain is the cluster ID, which a restore preserves. It is optional: the backup is usable without it.
    with contextlib.suppress(SystemExit):
        stats["cluster"] = get(f"{api}/connect/ca/roots", ca)["TrustDomain"].partition(".")[0]
    print(json.dumps(stats))
    (directory / ACCESS).write_text(json.dumps({"token": env["CONSUL_HTTP_TOKEN"]}), encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
