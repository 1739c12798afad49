# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List the files of a pgBackRest repository.

A bucket is listed directly. `pgbackrest repo-ls` first asks whether its path is a file, and SeaweedFS says so for every
directory of a versioned bucket. The role installs this file for its backup script, which runs it as a module.
"""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path

from .._backup.bucket import Bucket
from .._cluster.rest import FailedError, UnreachableError
from .._host.run import Failed, run

ALL_STORES_CONFIG = "/etc/pgbackrest/pgbackrest.conf"


def _bucket(config: str, repo: int) -> Bucket | None:
    """Return a repository of a configuration file as a bucket, or None if it is of another type."""
    options = dict(re.findall(rf"(?m)^repo{repo}-([\w-]+)=(.*)$", Path(config).read_text(encoding="utf-8")))
    if options.get("type") != "s3":
        return None
    ca_file = options.get("storage-ca-file")
    return Bucket(
        {
            "endpoint": f"https://{options['s3-endpoint']}",
            "bucket": options["s3-bucket"],
            "region": options["s3-region"],
            "prefix": options["path"].strip("/"),
            "addressing": "virtual" if options["s3-uri-style"] == "host" else "path",
            "ca": Path(ca_file).read_text(encoding="utf-8") if ca_file else "",
            "access_key": options["s3-key"],
            "secret_key": options["s3-key-secret"],
        }
    )


def list_files(config: str, repo: int, path: str, *, recurse: bool = False) -> dict[str, float]:
    """Return the modification time of each file in a directory, by relative path. Raises Failed.

    config: pgBackRest's configuration file. repo: the number of the repository in that file.
    """
    try:
        if bucket := _bucket(config, repo):
            return bucket.files(path, recurse=recurse)
    except (FailedError, UnreachableError, OSError) as error:
        raise Failed(f"cannot list {path}: {error}") from error
    options = [f"--config={config}", f"--repo={repo}", "--output=json", *(["--recurse"] if recurse else [])]
    quiet = ["--log-level-console=off", "--log-level-stderr=warn"]
    entries = json.loads(run(["pgbackrest", *options, *quiet, "repo-ls", path], user="postgres", timeout=120).out)
    return {name: float(entry["time"]) for name, entry in entries.items() if entry["type"] == "file"}


if __name__ == "__main__":
    try:
        print("\n".join(list_files(sys.argv[1], 1, sys.argv[2], recurse=True)))
    except Failed as failure:
        sys.exit(str(failure))
