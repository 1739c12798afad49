# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write a Raft snapshot of Vault to a directory. The restic backup job runs this script on every member.

The role installs this file on the members, so it depends only on the standard library. The VAULT_* environment
variables configure the connection. Only the active member takes a snapshot.
"""

from __future__ import annotations

import gzip
import hashlib
import http.client
import json
import os
import shutil
import ssl
import sys
import tarfile
import urllib.request
import zlib
from collections.abc import Callable
from pathlib import Path
from typing import Any

EXIT_SKIPPED = 75  # the exit status that `restic` treats as "another member takes the backup"
SNAPSHOT = "vault.snap"


def inspect(file: Path) -> dict[str, int]:
    """Verify a snapshot's checksums, and return its Raft index and size. Raises ValueError.

    If the server fails while it streams a snapshot, the response still has status 200, but lacks the sealed checksums.
    """
    digests, texts = {}, {}
    try:
        with gzip.open(file) as stream, tarfile.open(fileobj=stream, mode="r|") as archive:
            for entry in archive:
                content, digest, block = archive.extractfile(entry), hashlib.sha256(), b""
                while content and (more := content.read(2**20)):
                    digest.update(block := more)
                digests[entry.name], texts[entry.name] = digest.hexdigest(), block
            stream.read()  # verifies the end of the file, which the archive does not need
        recorded = {line.split()[1]: line.split()[0] for line in texts["SHA256SUMS"].decode().splitlines()}
        meta = json.loads(texts["meta.json"])
        intact = texts["SHA256SUMS.sealed"] and all(
            digests[name] == recorded[name] for name in ("meta.json", "state.bin")
        )
    except (tarfile.TarError, zlib.error, EOFError, OSError, LookupError) as error:
        raise ValueError(f"{file.name} is incomplete: {error!r}") from error
    if not intact:
        raise ValueError(f"{file.name} does not match its checksums")
    return {"index": meta["Index"], "bytes": meta["Size"]}


def count(get: Callable[[str], Any]) -> dict[str, int]:
    """Count the secrets engines and the policies. get: returns the `data` of a path."""
    return {"mounts": len(get("sys/mounts")), "policies": len(get("sys/policies/acl?list=true")["keys"])}


def take(file: Path) -> dict[str, Any] | None:
    """Save the snapshot and return its statistics, or None on a standby. Raises OSError, ValueError and the like."""
    context = ssl.create_default_context(cafile=os.environ["VAULT_CACERT"])
    opener = urllib.request.OpenerDirector()  # without proxies, and without redirects, which would carry the token
    for handler in (urllib.request.HTTPSHandler(context=context), urllib.request.HTTPDefaultErrorHandler()):
        opener.add_handler(handler)
    opener.add_handler(urllib.request.HTTPErrorProcessor())
    address = f"{os.environ['VAULT_ADDR']}/v1"

    def call(path: str, body: object = None) -> Any:
        with opener.open(f"{address}/{path}", json.dumps(body).encode() if body else None, 30) as response:
            return json.load(response)

    status = call("sys/seal-status")
    if status["sealed"] or not call("sys/leader").get("is_self"):
        return None
    login = {"role_id": os.environ["VAULT_ROLE_ID"], "secret_id": os.environ["VAULT_SECRET_ID"]}
    opener.addheaders = [("X-Vault-Token", call("auth/holdfast/login", login)["auth"]["client_token"])]
    before = count(lambda path: call(path)["data"])
    with opener.open(f"{address}/sys/storage/raft/snapshot", timeout=600) as response, file.open("wb") as output:
        shutil.copyfileobj(response, output)
    counts = before if before == count(lambda path: call(path)["data"]) else {}  # a drill compares them
    shares = call("holdfast/key_shares")["data"]["fingerprint"]  # a restore checks that the site has them
    return {**inspect(file), **counts, "cluster": status["cluster_id"], "key_shares": shares}


def main() -> int:
    """Write the snapshot to the directory in the last argument, and print its statistics."""
    os.umask(0o077)
    try:
        statistics = take(Path(sys.argv[-1], SNAPSHOT))
    except (OSError, ValueError, http.client.HTTPException) as error:
        print(f"cannot take a snapshot of {os.environ['VAULT_ADDR']}: {error}", file=sys.stderr)
        return 1
    if statistics is None:
        return EXIT_SKIPPED
    print(json.dumps(statistics))
    return 0


if __name__ == "__main__":
    sys.exit(main())
