# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a copy of a Consul cluster into a directory: the program that `restic` starts on a server.

The role lays this file down on the servers, so that it needs nothing but the standard library and Consul's own program.
How the server is reached stands in CONSUL_* variables. Only the leader makes a copy; the others leave it to it.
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

NOT_MY_TURN = 75  # what `restic` takes for "another member makes the copy"
SNAPSHOT = "consul.snap"
ACCESS = "access.json"


def get(url: str, ca: str) -> Any:
    """Return the JSON that a server answers to a request without a token. Raises SystemExit without an answer."""
    handlers = (
        urllib.request.ProxyHandler({}),
        urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=ca)),
    )
    try:
        with urllib.request.build_opener(*handlers).open(url, timeout=10) as answer:
            return json.load(answer)
    except (OSError, ValueError) as error:
        raise SystemExit(f"{url} does not answer: {error}") from error


def ask(*argv: str) -> str:
    """What a program prints. Ends with what it complained of when it fails."""
    done = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=1800, check=False)
    if done.returncode:
        said = done.stderr.strip() or done.stdout.strip()
        raise SystemExit(f"{' '.join(argv)}: exit status {done.returncode}: {said[-1000:]}")
    return done.stdout


def save(file: Path) -> None:
    """Let Consul write its snapshot. It has to wait between a change of the servers and the next write."""
    end = time.monotonic() + 120
    while True:
        try:
            ask("consul", "snapshot", "save", str(file))
        except SystemExit as refusal:
            if "cannot take snapshot now" not in str(refusal) or time.monotonic() > end:
                raise
            time.sleep(5)
        else:
            return


def figures(inspected: dict[str, Any]) -> dict[str, Any]:
    """What is told of a copy, from `consul snapshot inspect`."""
    counts = {one["Name"]: one["Count"] for one in inspected.get("Stats") or ()}
    meta = inspected["Meta"]
    return {
        "index": meta["Index"],
        "bytes": meta["Size"],
        "keys": counts.get("KVS", 0),
        "tokens": counts.get("ACLToken", 0),
    }


def main() -> int:
    """Write the snapshot, and the token that lets one into what is restored from it: tokens are those of its time."""
    place, here = Path(sys.argv[-1]), os.environ
    api, ca = f"{here['CONSUL_HTTP_ADDR']}/v1", here["CONSUL_CACERT"]
    if get(f"{api}/status/leader", ca) != here["CONSUL_SERVER"]:
        return NOT_MY_TURN
    os.umask(0o077)
    save(place / SNAPSHOT)
    found = figures(json.loads(ask("consul", "snapshot", "inspect", "-format=json", str(place / SNAPSHOT))))
    # The trust domain is the cluster's ID, which a restore brings back. A backup without it is still a backup.
    with contextlib.suppress(SystemExit):
        found["cluster"] = get(f"{api}/connect/ca/roots", ca)["TrustDomain"].partition(".")[0]
    print(json.dumps(found))
    (place / ACCESS).write_text(json.dumps({"token": here["CONSUL_HTTP_TOKEN"]}), encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
